//! Steps through a run in both directions, and checks its stops against its events.
use super::shown;
use crate::action::{Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Motion, StopAt};
use crate::view_model::rich_text::plain;
use cluster::event::{Event, LogEvent, MachineEvent, NodeEvent, TruncateReason};
use raft_core::StateType::Leader;
use std::collections::{BTreeMap, BTreeSet};

/// The number of stops within which a summary must tell a commit.
const MAX_STOPS_TO_SUMMARY: usize = 30;

pub(super) fn visible_text(store: &Store) -> String {
    let vm = shown(store);
    let texts = vm.cause.iter().chain([&vm.headline, &vm.explanation]).chain(&vm.after);
    Vec::from_iter(texts.map(|it| plain(it)).filter(|it| !it.is_empty())).join(" ")
}

/// `waits` has the positions at which Play has waited.
pub(super) fn check_stops(store: &mut Store, waits: &BTreeSet<usize>) {
    let end = store.run.timeline.len();
    store.playback.motion = Motion::Reduced;
    store.reduce(View::StepSize(StopAt::Headline));
    store.reduce(Time::Seek(0));
    let mut stops = BTreeMap::new();
    while store.position() < end {
        store.reduce(Time::Step);
        stops.insert(store.position(), visible_text(store));
    }
    // The way back must not depend on what the way forward has stored.
    store.run.readers.outline.take();
    for (position, text) in stops.iter().rev() {
        assert_eq!((store.position(), &visible_text(store)), (*position, text));
        store.reduce(Time::Back);
    }
    let stray = Vec::from_iter(waits.iter().filter(|it| !stops.contains_key(it)));
    assert!(stray.is_empty(), "Play has waited at {stray:?}, but the stops are {stops:#?}");
    check_events_are_told(store, &stops, end);
}

fn check_events_are_told(store: &mut Store, stops: &BTreeMap<usize, String>, end: usize) {
    let mut run = store.run.timeline.clone();
    run.seek(0);
    // The step of the first commit that a later stop has yet to sum up.
    let mut untold = None;
    while run.position() < end && run.step() {
        let text = stops.get(&run.position()).map_or("", String::as_str);
        for event in run.events() {
            let words = match *event {
                Event::Log(LogEvent::Committed { node, .. })
                    if run.lab().cluster().unwrap().role(node) == Some(Leader) =>
                {
                    untold.get_or_insert(run.position());
                    continue;
                }
                Event::Node(NodeEvent::RoleChanged { to: Leader, .. }) => "becomes the leader",
                Event::Node(NodeEvent::RoleChanged { from: Leader, .. }) => "steps down",
                Event::Log(LogEvent::RejectHandled { stale: false, .. }) => "rejected the",
                Event::Log(LogEvent::Truncated {
                    reason: TruncateReason::Conflict { .. }, ..
                }) => "discards",
                _ => continue,
            };
            assert!(text.contains(words), "step {} has {event}, but says {text:?}", run.position());
        }
        if tells_commit(text) {
            untold = None;
        }
        // A summary ends at the latest where an index can come to mean another entry.
        let ends_summary = |event: &Event| {
            matches!(
                event,
                Event::Machine(MachineEvent::Crashed { .. })
                    | Event::Node(NodeEvent::RoleChanged { .. })
            )
        };
        if run.events().iter().any(ends_summary) {
            assert_eq!(
                untold,
                None,
                "the commit of this step is untold at step {}",
                run.position()
            );
        }
    }
    // The last summary can be at a stop after the recorded steps.
    if let Some(position) = untold {
        let is_told = |store: &mut Store| {
            store.reduce(Time::Step);
            tells_commit(&visible_text(store))
        };
        store.reduce(Time::Seek(end));
        assert!(
            (0..MAX_STOPS_TO_SUMMARY).any(|_| is_told(store)),
            "the commit of step {position} is untold"
        );
    }
}

/// Returns whether a text says that a leader has committed entries, and does not deny a commit. A
/// result also counts, because it can replace the headline.
fn tells_commit(text: &str) -> bool {
    let says_committed = |sentence: &str| {
        let is_of_follower = sentence.contains("learns that") || sentence.contains("learn that");
        let phrases = [" is committed", " are committed", " has committed", "as committed"];
        let is_denied =
            [" not ", " no node", "never", "until"].iter().any(|it| sentence.contains(it));
        phrases.iter().any(|it| sentence.contains(it)) && !is_denied && !is_of_follower
    };
    text.split(". ").any(says_committed)
}

#[test]
fn a_denied_commit_is_not_a_told_one() {
    assert!(tells_commit("n1 knows that x=1 is committed. It tells n2."));
    assert!(!tells_commit("The entry was not committed, so no acknowledged write is lost."));
    assert!(!tells_commit("n1 has not marked that entry as committed."));
}
