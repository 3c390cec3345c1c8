//! Practice sets.
use predict::{Kinds, PracticeSet};

#[test]
fn a_set_has_a_question_for_each_misconception() {
    let set = PracticeSet::new(4711, Kinds::ALL);
    assert_eq!(set.items.len(), 25);
}
