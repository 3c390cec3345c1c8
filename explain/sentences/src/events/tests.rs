//! Tests the descriptions of individual events.
use super::*;
use cluster::event::{LabEvent, MachineEvent, NodeEvent, Violation};
use raft_core::{ProbeStrategy, ProgressState};

/// Describes a leader that handles a rejection with `strategy`.
fn describe_handled_rejection(strategy: ProbeStrategy) -> EventDescription {
    let event = Event::Log(LogEvent::RejectHandled {
        leader: 1,
        follower: 4,
        rejected: 8,
        hint: 8,
        hint_term: 3,
        search: 3,
        state: ProgressState::Probe,
        next_before: 9,
        next_after: 4,
        strategy,
        rejections: 2,
        stale: false,
    });
    describe_event(Locale::EN, &event)
}

/// Returns the sentence for a follower that rejects a `MsgApp`.
fn rejection_text(follower_term: Option<u64>, hint_term: u64) -> String {
    let event = Event::Log(LogEvent::AppRejected {
        follower: 4,
        leader: 1,
        index: 8,
        leader_term: 6,
        follower_term,
        hint: 8,
        hint_term,
    });
    describe_event(Locale::EN, &event).text
}

#[test]
fn a_rejection_names_both_terms_and_the_hint() {
    assert_eq!(
        rejection_text(Some(3), 3),
        "n4 rejects n1’s MsgApp: its entry 8 has term 3, not 6. The RejectHint is 8, with term 3."
    );
}

#[test]
fn a_rejection_says_when_the_log_is_too_short() {
    assert_eq!(
        rejection_text(None, 0),
        "n4 rejects n1’s MsgApp: it has no entry 8. The RejectHint is 8."
    );
}

#[test]
fn each_strategy_has_its_own_sentence() {
    for (strategy, part) in [
        (ProbeStrategy::Decrement, "goes back by one"),
        (ProbeStrategy::LastIndex, "the smaller of 8 and hint + 1 = 9"),
        (ProbeStrategy::TermHint, "with term 3 or less and stops at 3"),
    ] {
        let text = describe_handled_rejection(strategy).text;
        assert!(text.contains(part) && text.contains("from 9 to 4"), "{text}");
    }
}

#[test]
fn only_the_term_hint_strategy_refers_to_find_conflict_by_term() {
    for strategy in ProbeStrategy::ALL {
        let function =
            describe_handled_rejection(strategy).source.map_or("", |source| source.function);
        assert!(function.starts_with("Progress::maybe_decr_to"), "{function}");
        let searches = function.contains("find_conflict_by_term");
        assert_eq!(searches, strategy == ProbeStrategy::TermHint);
    }
}

#[test]
fn a_violation_is_the_headline_and_the_others_keep_their_order() {
    let violation = Violation {
        invariant: "log-matching",
        section: "5.3",
        evidence: "n1 and n2 at 4".to_owned(),
    };
    let events = [
        Event::Node(NodeEvent::Ticked { node: 1 }),
        Event::Machine(MachineEvent::DiskLost { node: 2 }),
        Event::Lab(LabEvent::Violated { violation }),
        Event::Lab(LabEvent::ClockSet { on: true }),
    ];
    let descriptions = describe_events(Locale::EN, &events);
    let weights: Vec<u8> = descriptions.iter().map(|description| description.weight).collect();
    assert_eq!(weights, [100, 1, 96, 60]);
    assert_eq!(descriptions[0].source.map(|source| source.section), Some("5.3"));
}

#[test]
fn an_applied_membership_change_has_one_description() {
    let (node, index) = (1, 2);
    let events = [
        Event::Log(LogEvent::Applied { node, index, text: "".into() }),
        Event::Log(LogEvent::ConfChanged { node, index, config: Default::default() }),
    ];
    assert_eq!(describe_events(Locale::EN, &events).len(), 1);
}
