//! Simulated learners, who take their answers from the [model](crate::model).
use crate::model::{self, Decision};
use crate::support::{answer, before};
use predict::{Answer, Grade, Item, Kinds, Misconception, PracticeSet};
use std::ops::Range;
use test_support::sweep;

/// Returns the model's decision for an item's question.
fn decide(item: &Item) -> Decision {
    let mut timeline = before(item);
    let earlier = timeline.lab().clone();
    timeline.step();
    let input = timeline.last_input().expect("a step was played");
    let decisions = model::decisions(&earlier, &input, timeline.events(), timeline.lab());
    let question = &item.question;
    let is_asked = |it: &Decision| it.kind == question.kind.name() && it.peer == question.peer;
    let decision = decisions.into_iter().find(is_asked);
    decision.expect("the model has the decision")
}

/// Returns the answers of a learner who follows the rules, except for the misconception `held`.
fn answers(decisions: &[Decision], held: Option<Misconception>) -> Vec<Option<Answer>> {
    let held = held.map(Misconception::name);
    let answer_to = |decision: &Decision| {
        let mistake = decision.mistakes.iter().find(|it| Some(it.0) == held);
        Some(answer(mistake.map_or(&decision.answer, |it| &it.1)))
    };
    decisions.iter().map(answer_to).collect()
}

fn check_learners(seeds: Range<u64>) {
    sweep::for_each(seeds, |seed| {
        let set = PracticeSet::new(1, seed, Kinds::ALL);
        let decisions = Vec::from_iter(set.items.iter().map(decide));
        let full_marks = Grade { right: 25, count: 25, misconceptions: Vec::new() };
        let grade = set.grade(&answers(&decisions, None));
        assert_eq!(grade, full_marks, "set {seed}");
        for held in Misconception::ALL {
            let grade = set.grade(&answers(&decisions, Some(held)));
            let is_diagnosed = grade.misconceptions.contains(&held) && grade.right < 25;
            assert!(is_diagnosed, "set {seed}, {held:?}: {grade:?}");
        }
    });
}

#[test]
fn every_learner_is_diagnosed_in_each_set() {
    check_learners(sweep::seeds(100));
}
