//! The branches that show the harm of a misconception.
use crate::support::{all_questions, open};
use cluster::input::{Input, Setting};
use predict::{Depth, Misconception, harm};

const TWO_CANDIDATES: &str = "cluster nodes=3 clock=off
campaign 1
campaign 3
stabilize";

/// n2's entry 2 has a different term from the leader's.
const DIVERGED: &str = "cluster nodes=3 clock=off
disk 1 1: 3: term=3
disk 2 1: 2: term=3
disk 3 1: 3: term=3
campaign 1
stabilize";

/// A copy of a `MsgApp` reaches n2 after n2 has acknowledged a later entry.
const LATE_APPEND: &str = "cluster nodes=3 clock=off
campaign 1
stabilize
propose 1 x=1
stabilize 1
duplicate to=2
hold to=2 last
propose 1 y=2
stabilize 1
stabilize 2
release all
stabilize";

/// Tries `misconception` at the first question to which it applies. If there is a branch, plays it
/// and returns the rule that it switches off and the invariant that fails in its last step.
fn show(script: &str, misconception: Misconception) -> Option<(&'static str, &'static str)> {
    let mut all = all_questions(script, Depth::Etcd).into_iter();
    let found = all.find(|(_, it)| it.misconceptions.iter().any(|it| it.0 == misconception));
    let (step, question) = found.expect("the misconception applies");
    let mut timeline = open(script);
    timeline.seek(step - 1);
    let inputs = harm(&timeline, &question, misconception)?;
    let Input::Set(Setting::Rule { rule, on: false }) = inputs[0] else {
        panic!("the branch starts with {:?}", inputs[0]);
    };
    assert_eq!(timeline.inputs().get(step - 1).as_ref(), inputs.get(1));
    for input in inputs {
        assert_eq!(timeline.lab().violations(), []);
        timeline.push(input).expect("the input is valid");
    }
    Some((rule.name(), timeline.lab().violations()[0].invariant))
}

#[test]
fn a_second_vote_elects_two_leaders() {
    let expected = Some(("one-vote-per-term", "election-safety"));
    assert_eq!(show(TWO_CANDIDATES, Misconception::VotesTwice), expected);
}

#[test]
fn checking_only_the_index_breaks_log_matching() {
    let expected = Some(("log-matching-check", "log-matching"));
    assert_eq!(show(DIVERGED, Misconception::IndexOnly), expected);
}

#[test]
fn truncating_without_a_conflict_loses_an_acknowledged_entry() {
    let expected = Some(("truncate-only-on-conflict", "match-is-held"));
    assert_eq!(show(LATE_APPEND, Misconception::AlwaysTruncates), expected);
}

#[test]
fn a_branch_also_plays_while_the_clock_runs() {
    let script = "cluster nodes=3\ncampaign 1\ncampaign 3\nrun 500ms";
    let expected = Some(("one-vote-per-term", "election-safety"));
    assert_eq!(show(script, Misconception::VotesTwice), expected);
}

#[test]
fn there_is_no_branch_if_no_invariant_fails() {
    let script = "cluster nodes=3 clock=off
campaign 1
campaign 3
stabilize 1
crash 1
stabilize";
    assert_eq!(show(script, Misconception::VotesTwice), None);
}

#[test]
fn there_is_no_branch_for_a_misconception_without_a_switch() {
    assert_eq!(show(DIVERGED, Misconception::RejectsConflict), None);
}
