//! Tests step summaries, stops, branches and the chronicle.
use crate::support::*;
use cluster::event::{Event, LogEvent, LossReason, NetworkEvent, NodeEvent};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput};
use cluster::view::NodeView;
use timeline::{Fate, Kinds, StepMark, Stop, Timeline};

/// Returns the timeline of an idle cluster that has elected a leader, and the leader's id.
fn calm_timeline() -> (Timeline, u64) {
    let mut timeline = unstarted(1);
    let is_calm = |node: &NodeView| node.log.applied == 1 && node.host.stage.is_none();
    while !timeline.lab().nodes().iter().all(is_calm) {
        assert!(timeline.step());
    }
    let leader = timeline.lab().nodes()[0].lead;
    (timeline, leader)
}

/// Pushes an input that the test expects to be accepted.
#[track_caller]
fn act(timeline: &mut Timeline, input: Input) {
    timeline.push(input).expect("it is possible");
}

fn steps(timeline: &mut Timeline, count: usize) {
    (0..count).for_each(|_| assert!(timeline.step()));
}

fn proposal(node: u64, data: &str) -> Input {
    Input::Node(node, NodeInput::Propose { data: data.into() })
}

fn isolation(node: u64) -> Input {
    Input::Network(NetworkInput::Isolate { node })
}

/// Drops a `MsgApp` that is in flight to node `to`, or runs one step if there is none.
fn lose_appends(timeline: &mut Timeline, to: u64) {
    let mut messages = timeline.lab().messages().into_iter();
    match messages.find(|m| m.to == to && m.kind == raft_core::MessageType::MsgApp) {
        Some(message) => act(timeline, Input::Message(message.id, MessageInput::Drop)),
        None => assert!(timeline.step()),
    }
}

#[test]
fn a_new_timeline_is_at_its_start() {
    let mut timeline = unstarted(1);
    assert_eq!((timeline.position(), timeline.len()), (0, 0));
    assert!(timeline.is_empty() && timeline.events().is_empty());
    assert!(!timeline.back() && !timeline.back_until(Stop::Event));
    assert_eq!(timeline.marks().len(), 1);
    assert_eq!(timeline.last_input(), None);
}

#[test]
fn marks_count_the_steps_that_are_not_quiet() {
    let (timeline, _) = calm_timeline();
    let marks = timeline.marks();
    assert_eq!(marks.len(), timeline.len() + 1);
    for pair in marks.iter().collect::<Vec<_>>().windows(2) {
        let quiet = pair[1].kinds.contains(Kinds::QUIET);
        assert_eq!(pair[1].ordinal, pair[0].ordinal + usize::from(!quiet));
        assert!(pair[0].at_ms <= pair[1].at_ms);
    }
    assert!(marks.iter().any(|mark| mark.kinds.contains(Kinds::ROLE)));
    assert!(marks.iter().any(|mark| mark.kinds.contains(Kinds::COMMIT)));
}

#[test]
fn an_idle_cluster_is_quiet_except_for_occasional_heartbeats() {
    let (mut timeline, _) = calm_timeline();
    steps(&mut timeline, 20);
    let from = timeline.position();
    steps(&mut timeline, 300);
    let has = |kinds| move |mark: &StepMark| mark.kinds.contains(kinds);
    let marks = timeline.marks().range(from + 1..timeline.len() + 1);
    let (quiet, events): (Vec<_>, Vec<_>) = marks.partition(has(Kinds::QUIET));
    assert!(quiet.len() >= 280 && events.len() > 5);
    assert!(quiet.iter().any(has(Kinds::HEARTBEAT | Kinds::DELIVERED)));
    assert!(quiet.iter().any(has(Kinds::TICK)));
    assert!(events.iter().all(has(Kinds::HEARTBEAT)));
    for pair in events.windows(2) {
        assert!((100..300).contains(&(pair[1].at_ms - pair[0].at_ms)));
    }
}

#[test]
fn a_heartbeat_that_commits_is_not_quiet() {
    let (mut timeline, leader) = calm_timeline();
    let behind = leader % 3 + 1;
    act(&mut timeline, proposal(leader, "x=1"));
    // The follower acknowledges the entry but never gets the `MsgApp` with the new commit index.
    let appended = |t: &Timeline| t.lab().nodes()[behind as usize - 1].log.last == 2;
    while !appended(&timeline) {
        timeline.step();
    }
    let committed = |t: &Timeline, id: u64| t.lab().nodes()[id as usize - 1].log.committed;
    while committed(&timeline, behind) < 2 {
        lose_appends(&mut timeline, behind);
    }
    let mark = timeline.mark_at(timeline.position());
    assert!(
        mark.kinds.contains(Kinds::HEARTBEAT | Kinds::COMMIT),
        "{:?}",
        timeline.events()
    );
    assert!(!mark.kinds.contains(Kinds::QUIET));
}

#[test]
fn in_an_idle_cluster_a_step_goes_to_the_next_occasional_heartbeat() {
    let (mut timeline, _) = calm_timeline();
    steps(&mut timeline, 20);
    for _ in 0..10 {
        let before = timeline.mark_at(timeline.position());
        assert!(timeline.step_until(Stop::Event));
        let after = timeline.mark_at(timeline.position());
        assert!(after.kinds.contains(Kinds::HEARTBEAT | Kinds::DELIVERED));
        assert_eq!(after.ordinal, before.ordinal + 1);
        assert!(after.at_ms - before.at_ms < 300, "{before:?} {after:?}");
    }
}

#[test]
fn longer_steps_stop_where_they_should() {
    let (mut timeline, leader) = calm_timeline();
    act(&mut timeline, proposal(leader, "x=1"));
    assert!(timeline.step_until(Stop::Interesting));
    let mark = timeline.mark_at(timeline.position());
    assert!(
        mark.kinds.contains(Kinds::COMMIT),
        "the proposal commits on the leader first"
    );
    assert_eq!(mark.node, leader);
    let committed = timeline.position();
    assert!(timeline.step_until(Stop::Message));
    let moved = |event: &Event| {
        matches!(
            event,
            Event::Network(NetworkEvent::Delivered { .. } | NetworkEvent::Lost { .. })
        )
    };
    assert!(timeline.events().iter().any(moved));
    assert!(timeline.step_until(Stop::Stage));
    let staged = |event: &Event| matches!(event, Event::Node(NodeEvent::StageDone { .. }));
    assert!(timeline.events().iter().any(staged));
    while timeline.position() > committed {
        assert!(timeline.back_until(Stop::Event));
    }
    assert_eq!(timeline.position(), committed);
    assert!(timeline.back_until(Stop::Input));
    assert_eq!(timeline.position(), committed - 1);
}

#[test]
fn a_step_until_without_a_match_changes_nothing() {
    let (mut timeline, leader) = calm_timeline();
    steps(&mut timeline, 20);
    let (from, lab) = (timeline.position(), timeline.lab().clone());
    assert!(timeline.back());
    assert!(
        !timeline.step_until(Stop::Interesting),
        "a calm cluster stays calm"
    );
    assert_eq!((timeline.position(), timeline.len()), (from - 1, from));
    assert_eq!(timeline.marks().len(), from + 1);
    assert!(timeline.step());
    assert_eq!(*timeline.lab(), lab);
    for node in 1..=3 {
        act(&mut timeline, Input::Node(node, NodeInput::Crash));
    }
    while timeline.step() {}
    assert!(!timeline.step_until(Stop::Input), "nothing is scheduled");
    assert!(timeline.push(proposal(leader, "x=1")).is_err());
}

#[test]
fn acting_in_the_past_keeps_the_old_future() {
    let (mut timeline, leader) = calm_timeline();
    let fork = timeline.position();
    act(&mut timeline, proposal(leader, "x=old"));
    steps(&mut timeline, 200);
    timeline.name_position("end");
    let old = timeline.clone();

    timeline.seek(fork);
    act(&mut timeline, Input::Node(leader, NodeInput::Crash));
    assert_eq!((timeline.len(), &**timeline.line()), (fork + 1, "b1"));
    let branch = &timeline.branches()[0];
    assert_eq!(
        (&*branch.name, branch.at, branch.len()),
        ("main", fork, old.len() - fork)
    );
    assert!(timeline.names().is_empty());

    steps(&mut timeline, 100);
    let new = timeline.lab().clone();
    assert!(timeline.switch(0));
    assert_eq!(&**timeline.line(), "main");
    assert_eq!(timeline.marks(), old.marks());
    assert_eq!(timeline.chronicle(), old.chronicle());
    assert_eq!(timeline.named("end"), Some(old.len()));
    timeline.seek(usize::MAX);
    assert_eq!(timeline.lab(), old.lab());

    assert!(timeline.switch(0));
    assert_eq!(&**timeline.line(), "b1");
    timeline.seek(usize::MAX);
    assert_eq!(timeline.lab(), &new);
    assert!(!timeline.switch(7));
}

#[test]
fn a_branch_of_a_branch_is_kept_when_both_are_left() {
    let (mut timeline, leader) = calm_timeline();
    let start = timeline.position();
    steps(&mut timeline, 60);
    let main = timeline.lab().clone();
    timeline.seek(start + 40);
    act(&mut timeline, Input::Node(leader, NodeInput::Crash));
    steps(&mut timeline, 10);
    let first = timeline.lab().clone();
    timeline.seek(start + 20);
    act(&mut timeline, isolation(leader));
    let branches = timeline.branches().iter();
    let found: Vec<_> = branches.map(|b| (&*b.name, b.at, b.len())).collect();
    assert_eq!(found, [("main", start + 20, 40), ("b1", start + 20, 31)]);
    for (name, lab) in [("b1", first), ("main", main)] {
        let index = timeline.branches().iter().position(|b| &*b.name == name);
        assert!(timeline.switch(index.expect("it is kept")));
        timeline.seek(usize::MAX);
        assert_eq!(timeline.lab(), &lab, "{name}");
    }
    assert_eq!(timeline.branches().len(), 2);
}

#[test]
fn repeating_the_recorded_input_does_not_fork() {
    let (mut timeline, leader) = calm_timeline();
    act(&mut timeline, proposal(leader, "x=1"));
    let len = timeline.len();
    timeline.back();
    act(&mut timeline, proposal(leader, "x=1"));
    assert_eq!((timeline.position(), timeline.len()), (len, len));
    assert!(timeline.branches().is_empty());
}

#[test]
fn the_chronicle_contains_roles_and_flights_of_the_whole_line() {
    let (mut timeline, leader) = calm_timeline();
    let crash = timeline.len() + 1;
    act(&mut timeline, Input::Node(leader, NodeInput::Crash));
    steps(&mut timeline, 300);
    let chronicle = timeline.chronicle();
    assert_eq!(chronicle.nodes().collect::<Vec<_>>(), [1, 2, 3]);
    for id in 1..=3 {
        let spans = chronicle.spans(id);
        assert_eq!(spans[0].from, 0);
        assert!(
            spans.windows(2).all(|pair| pair[0].from < pair[1].from),
            "n{id}: {spans:?}"
        );
        let now = &timeline.lab().nodes()[id as usize - 1];
        let last = spans[spans.len() - 1];
        assert_eq!(
            (last.role, last.term, last.up),
            (now.role, now.term, now.up),
            "n{id}"
        );
    }
    let (spans, flights) = (chronicle.spans(leader), chronicle.flights());
    assert!(spans.iter().any(|span| span.from == crash && !span.up));
    let open = flights.iter().filter(|flight| flight.end.is_none()).count();
    assert_eq!(open, timeline.lab().messages().len());
    let mut ends = flights.iter().filter_map(|flight| flight.end);
    assert!(ends.any(|(_, fate)| fate == Fate::Lost(LossReason::Down)));

    let mut again = timeline.clone();
    again.seek(crash - 1);
    act(&mut again, isolation(leader));
    let flights = again.chronicle().flights();
    assert!(
        flights
            .iter()
            .all(|f| f.sent <= crash && f.end.is_none_or(|(at, _)| at <= crash))
    );
    let open = flights.iter().filter(|flight| flight.end.is_none()).count();
    assert_eq!(open, again.lab().messages().len());
}

#[test]
fn names_can_be_found_and_moved() {
    let (mut timeline, _) = calm_timeline();
    timeline.name_position("a");
    let first = timeline.position();
    timeline.step();
    timeline.name_position("b");
    assert_eq!(timeline.named("a"), Some(first));
    timeline.name_position("a");
    assert_eq!(timeline.named("a"), Some(first + 1));
    assert_eq!(timeline.names().len(), 2);
    assert_eq!(timeline.named("c"), None);
}

#[test]
fn a_heartbeat_answer_that_triggers_an_append_is_not_quiet() {
    let (mut timeline, leader) = calm_timeline();
    let behind = leader % 3 + 1;
    act(&mut timeline, proposal(leader, "x=1"));
    // Every `MsgApp` to the follower is lost, so only a heartbeat response makes the leader retry.
    let resumed = |event: &Event| matches!(event, Event::Log(LogEvent::Resumed { leader: l, follower }) if (*l, *follower) == (leader, behind));
    for _ in 0..2_000 {
        lose_appends(&mut timeline, behind);
        if timeline.events().iter().any(resumed) {
            let mark = timeline.mark_at(timeline.position());
            assert!(mark.kinds.contains(Kinds::HEARTBEAT | Kinds::DELIVERED));
            assert!(!mark.kinds.contains(Kinds::QUIET));
            return;
        }
    }
    panic!("the leader never tried again");
}

#[test]
fn the_recorded_future_can_be_set_aside_so_that_the_run_continues_by_itself() {
    let (mut timeline, leader) = calm_timeline();
    assert!(!timeline.part(), "there is no future yet");
    let here = timeline.position();
    act(&mut timeline, Input::Node(leader, NodeInput::Crash));
    timeline.seek(here);
    assert!(timeline.part());
    assert_eq!((timeline.position(), timeline.len()), (here, here));
    steps(&mut timeline, 50);
    assert!(timeline.lab().nodes().iter().all(|node| node.up));
    let kept = &timeline.branches()[0];
    assert_eq!((kept.at, kept.len()), (here, 1));
    assert_eq!(
        kept.first_action(),
        Some(&Input::Node(leader, NodeInput::Crash))
    );
}

#[test]
fn a_search_without_a_match_changes_nothing() {
    let (mut timeline, leader) = calm_timeline();
    let (here, len) = (timeline.position(), timeline.len());
    assert!(!timeline.search(|_| false));
    assert_eq!((timeline.position(), timeline.len()), (here, len));
    act(&mut timeline, proposal(leader, "x=1"));
    let applied = |event: &Event| matches!(event, Event::Log(LogEvent::Applied { .. }));
    assert!(timeline.search(|events| events.iter().any(applied)));
    assert!(timeline.events().iter().any(applied));
}
