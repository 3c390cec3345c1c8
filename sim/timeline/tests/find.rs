//! Tests finding the next and the previous step that matches a filter.
use crate::support::*;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use raft_core::MessageType;
use timeline::{Direction, Kind, Kinds};

/// Returns whether any of a step's events matches `filter`.
fn is_of(kind: Kind, events: &[Event]) -> bool {
    events.iter().any(|event| match (kind, event) {
        (Kind::Election, Event::Node(NodeEvent::RoleChanged { to, .. })) => {
            *to == raft_core::StateType::Leader
        }
        (Kind::Commit, Event::Log(LogEvent::Committed { .. })) => true,
        (
            Kind::Rejection,
            Event::Log(LogEvent::AppRejected { .. }) | Event::Log(LogEvent::RejectHandled { .. }),
        ) => true,
        (Kind::Truncation, Event::Log(LogEvent::Truncated { .. })) => true,
        (Kind::Crash, Event::Machine(MachineEvent::Crashed { .. })) => true,
        (Kind::Restart, Event::Machine(MachineEvent::Restarted { .. })) => true,
        (Kind::Message(kind), Event::Network(NetworkEvent::Sent { message }))
        | (Kind::Message(kind), Event::Network(NetworkEvent::Delivered { message }))
        | (Kind::Message(kind), Event::Network(NetworkEvent::Lost { message, .. })) => {
            message.kind == kind
        }
        _ => false,
    })
}

const KINDS: [Kind; 8] = [
    Kind::Election,
    Kind::Commit,
    Kind::Rejection,
    Kind::Truncation,
    Kind::Crash,
    Kind::Restart,
    Kind::Message(MessageType::MsgVote),
    Kind::Message(MessageType::MsgAppResp),
];

#[test]
fn find_visits_every_matching_step_once_in_both_directions() {
    for seed in 1..4 {
        let mut timeline = faulty_run(seed, 1_500);
        let end = timeline.len();
        for kind in KINDS {
            timeline.seek(0);
            let mut expected = Vec::new();
            while timeline.position() < end {
                timeline.step();
                if is_of(kind, timeline.events()) {
                    expected.push(timeline.position());
                }
            }
            let mut back = Vec::new();
            let last = expected.last() == Some(&end);
            while timeline.find(kind, Direction::Previous) {
                back.insert(0, timeline.position());
            }
            back.extend(last.then_some(end));
            assert_eq!(back, expected, "{kind:?} backwards, seed {seed}");
            timeline.seek(0);
            let mut forward = Vec::new();
            while forward.last() != expected.last() && timeline.find(kind, Direction::Next) {
                forward.push(timeline.position());
            }
            assert_eq!(forward, expected, "{kind:?} forwards, seed {seed}");
            assert_eq!(timeline.len(), end);
        }
    }
}

#[test]
fn find_continues_with_new_steps_after_the_record() {
    let mut timeline = unstarted(1);
    assert!(timeline.find(Kind::Election, Direction::Next));
    assert_eq!(timeline.position(), timeline.len());
    assert!(is_of(Kind::Election, timeline.events()));
    assert!(timeline.marks().last().kinds.contains(Kinds::ELECTION));
    assert!(timeline.find(Kind::Message(MessageType::MsgHeartbeat), Direction::Next));
}

#[test]
fn find_without_a_match_changes_nothing() {
    let mut timeline = faulty_run(5, 1_500);
    timeline
        .push(Input::SetClock { on: true })
        .expect("it is always possible");
    timeline.seek(700);
    let before = (moment(&timeline), timeline.len());
    let (marks, chronicle) = (timeline.marks().clone(), timeline.chronicle().clone());
    for kind in [
        Kind::Violation,
        Kind::Membership,
        Kind::Message(MessageType::MsgTransferLeader),
    ] {
        for direction in [Direction::Next, Direction::Previous] {
            assert!(!timeline.find(kind, direction), "{kind:?}");
            assert_eq!((moment(&timeline), timeline.len()), before);
            assert_eq!(timeline.marks(), &marks);
            assert_eq!(timeline.chronicle(), &chronicle);
        }
    }
    assert!(timeline.branches().is_empty());
    for node in 1..=3 {
        let _down_already = timeline.push(Input::Node(node, NodeInput::Crash));
    }
    while timeline.step() {}
    let end = timeline.len();
    assert!(
        !timeline.find(Kind::Election, Direction::Next),
        "nothing is scheduled"
    );
    assert_eq!((timeline.position(), timeline.len()), (end, end));
}
