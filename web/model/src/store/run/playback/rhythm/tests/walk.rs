//! Steps through a run in both directions, and checks its stops against its events.
use super::shown;
use crate::action::{Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Motion, StopAt};
use crate::view_model::rich_text::plain;
use cluster::event::{Event, LogEvent, NodeEvent, TruncateReason};
use raft_core::StateType::Leader;
use std::collections::{BTreeMap, BTreeSet};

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
    store.run.outline.take();
    for (position, text) in stops.iter().rev() {
        assert_eq!((store.position(), &visible_text(store)), (*position, text));
        store.reduce(Time::Back);
    }
    let stray = Vec::from_iter(waits.iter().filter(|it| !stops.contains_key(it)));
    assert!(stray.is_empty(), "Play has waited at {stray:?}, but the stops are {stops:#?}");
    check_events_are_told(store, &stops, end);
}

fn check_events_are_told(store: &Store, stops: &BTreeMap<usize, String>, end: usize) {
    let mut run = store.run.timeline.clone();
    run.seek(0);
    // The leaders whose last commit a later stop has yet to sum up.
    let mut untold = BTreeSet::new();
    while run.position() < end && run.step() {
        let text = stops.get(&run.position()).map_or("", String::as_str);
        for event in run.events() {
            let words = match *event {
                Event::Log(LogEvent::Committed { node, .. })
                    if run.lab().cluster().unwrap().role(node) == Some(Leader) =>
                {
                    untold.insert(node);
                    untold.retain(|id| *id != node || !text.contains("committed"));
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
        let is_over = text.contains("All quiet") || text.contains("crashes");
        assert!(!is_over || untold.is_empty(), "a commit before step {} is untold", run.position());
    }
}
