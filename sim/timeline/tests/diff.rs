//! Checks the first difference between two runs against a naive comparison.
use crate::support::*;
use proptest::prelude::*;
use timeline::{Timeline, diff};

/// Returns the first position at which two runs differ, by comparing every step.
fn naive(left: &Timeline, right: &Timeline) -> Option<usize> {
    let (mut left, mut right) = (left.clone(), right.clone());
    left.seek(0);
    right.seek(0);
    loop {
        if (left.lab(), left.events()) != (right.lab(), right.events()) {
            return Some(left.position());
        }
        if left.position() == left.len() || right.position() == right.len() {
            return None;
        }
        left.step();
        right.step();
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, ..ProptestConfig::default() })]

    #[test]
    fn the_first_difference_of_two_branches_is_really_the_first(seed: u64, at in 0usize..300, other: u64) {
        let mut timeline = faulty_run(seed, 300);
        timeline.seek(at);
        act_at_random(&mut timeline, other, 60, 70);
        for branch in 0..timeline.branches().len() {
            let right = timeline.on_branch(branch).expect("it exists");
            let found = diff::runs(&timeline, &right);
            prop_assert_eq!(found.as_ref().map(|first| first.position), naive(&timeline, &right));
            if let Some(first) = found {
                prop_assert!(first.position > timeline.branches()[branch].at);
            }
        }
    }
}

#[test]
fn a_run_does_not_differ_from_itself() {
    let timeline = faulty_run(1, 50);
    assert_eq!(diff::runs(&timeline, &timeline), None);
}

#[test]
fn other_seeds_differ_from_the_beginning() {
    let first = diff::runs(&unstarted(1), &unstarted(2));
    assert_eq!(first.map(|first| first.position), Some(0));
}
