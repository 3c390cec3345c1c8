//! Tests the recorded calls of a step, and the search for a call.
use crate::support::{current_state, faulty_run, new_timeline};
use cluster::event::{Event, NodeEvent};
use cluster::view::HostStage;
use raft_core::calls::{self, Call};
use raft_core::{NONE, NodeId};
use timeline::{Direction, Timeline};

/// Returns the calls of every step, indexed by the position that the step leads to.
fn all_calls(timeline: &Timeline) -> Vec<Vec<Call>> {
    let mut timeline = timeline.clone();
    timeline.seek(0);
    let later = (0..timeline.len()).map(|_| calls::record(|| timeline.step()).1);
    std::iter::once(Vec::new()).chain(later).collect()
}

fn position_of(calls: &[Call], name: &str, node: Option<NodeId>) -> Option<usize> {
    let is_target = |call: &Call| call.function.etcd == name && node.is_none_or(|n| n == call.node);
    calls.iter().position(is_target)
}

#[test]
fn recording_changes_nothing() {
    for seed in 0..4 {
        let mut plain = faulty_run(seed, 600);
        plain.seek(0);
        let mut recorded = plain.clone();
        while plain.position() < plain.len() {
            plain.step();
            calls::record(|| recorded.step());
            assert!(current_state(&plain) == current_state(&recorded), "seed {seed}");
        }
    }
}

/// Views take a Ready from a copy of a node, and the invariants read its log.
#[test]
fn a_step_has_only_the_calls_that_its_nodes_made() {
    let is_ready = |event: &&Event| {
        matches!(event, Event::Node(NodeEvent::StageDone { stage: HostStage::TakeReady, .. }))
    };
    for seed in 0..4 {
        let mut timeline = faulty_run(seed, 1_500);
        for (position, calls) in all_calls(&timeline).iter().enumerate() {
            timeline.seek(position);
            let readies = calls.iter().filter(|call| call.function.etcd == "Ready");
            let taken = timeline.events().iter().filter(is_ready);
            assert_eq!(readies.count(), taken.count(), "seed {seed} at {position}");
            let stray = calls.iter().find(|call| call.node == NONE);
            assert_eq!(stray, None, "seed {seed} at {position}");
        }
    }
}

#[test]
fn the_calls_of_a_position_are_those_of_the_step_that_led_to_it() {
    let mut timeline = faulty_run(1, 600);
    for (position, calls) in all_calls(&timeline).iter().enumerate().step_by(37) {
        timeline.seek(position);
        assert_eq!(&timeline.calls(), calls, "at {position}");
    }
}

#[test]
fn a_search_finds_the_nearest_call_within_its_limit() {
    let mut timeline = new_timeline(2);
    timeline.set_checkpoint_gap(25);
    (0..300).for_each(|_| assert!(timeline.step()));
    let calls = all_calls(&timeline);
    for (name, node) in [("becomeLeader", None), ("wal.Save", Some(2)), ("commitTo", None)] {
        let is_on_node = |calls: &[Call]| node.is_none_or(|id| id == calls[calls.len() - 1].node);
        let found_at = |at: usize| Some((at, position_of(&calls[at], name, node)?));
        assert!((0..=300).any(|at| found_at(at).is_some()), "{name}");
        for (start, limit) in (0..=240usize).step_by(13).flat_map(|at| [(at, 1), (at, 60)]) {
            let next = (start + 1..=start + limit).find_map(found_at);
            let previous = (start.saturating_sub(limit)..start).rev().find_map(found_at);
            for (direction, expected) in [(Direction::Next, next), (Direction::Previous, previous)]
            {
                timeline.seek(start);
                let found = timeline.find_call(name, &is_on_node, direction, limit);
                let position = expected.map_or(start, |(at, _)| at);
                let expected = (position, expected.map(|(_, call)| call));
                assert_eq!((timeline.position(), found), expected, "{name} from {start}");
            }
        }
    }
}

#[test]
fn a_search_finds_a_part_of_an_etcd_function_by_its_rust_name() {
    let mut timeline = new_timeline(3);
    let found = timeline.find_call("step_vote", &|_| true, Direction::Next, usize::MAX);
    let call = &timeline.calls()[found.expect("a node receives a vote request")];
    assert_eq!((call.function.etcd, call.function.name), ("", "step_vote"));
}

#[test]
fn a_search_keeps_new_steps_only_if_it_finds_the_call() {
    let mut timeline = new_timeline(3);
    assert_eq!(timeline.find_call("restore", &|_| true, Direction::Next, usize::MAX), None);
    assert_eq!(timeline.len(), 0);
    let found = timeline.find_call("becomeLeader", &|_| true, Direction::Next, usize::MAX);
    let call = &timeline.calls()[found.expect("a node is elected")];
    assert_eq!(call.function.etcd, "becomeLeader");
    assert_eq!(timeline.position(), timeline.len());
}
