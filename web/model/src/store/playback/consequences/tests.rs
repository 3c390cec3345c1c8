use super::*;
use crate::action::{Client, Predict, Time};

const FRAME_MS: f64 = 100.0;

fn free_play(options: &[(&str, &str)]) -> Store {
    Store::with_options(&[options, &[("nodes", "5")]].concat())
}

fn paper() -> Store {
    free_play(&[("depth", "paper")])
}

fn crash(node: u64) -> Action {
    Input::Node(node, NodeInput::Crash).into()
}

/// Clicks, and lets time pass until playback pauses. Returns the real time.
fn click_and_watch(store: &mut Store, action: impl Into<Action>) -> f64 {
    store.reduce_click(action.into());
    let mut real_ms = 0.0;
    while store.playback.playing {
        store.reduce(Time::Elapsed(FRAME_MS));
        real_ms += FRAME_MS;
        assert!(real_ms <= MAX_REAL_MS + FRAME_MS);
    }
    real_ms
}

#[test]
fn a_proposal_plays_until_every_node_has_applied_it() {
    let mut store = paper();
    let start_ms = store.lab().now_ms();
    assert!(click_and_watch(&mut store, Client::ProposeDraft) < MAX_REAL_MS);
    assert!(store.lab().nodes().iter().all(|node| node.log.machine == 2));
    assert!(store.lab().now_ms() < start_ms + 500, "no idle heartbeats are played");
    assert!(store.run.timeline.branches().is_empty());
}

#[test]
fn a_crash_of_the_leader_plays_until_there_is_another() {
    let mut store = paper();
    let old = store.run.leader().unwrap();
    assert!(click_and_watch(&mut store, crash(old)) < MAX_REAL_MS);
    assert!(store.run.leader().is_some_and(|new| new != old));
}

#[test]
fn without_a_quorum_it_stops_after_the_first_failed_election() {
    let mut store = paper();
    let leader = store.run.leader().unwrap();
    for follower in (1..=5).filter(|id| *id != leader).take(2) {
        click_and_watch(&mut store, crash(follower));
    }
    assert!(click_and_watch(&mut store, crash(leader)) < MAX_REAL_MS);
    assert_eq!(store.lab().nodes().iter().map(|node| node.term).max(), Some(2));
}

#[test]
fn a_second_click_starts_again_but_a_key_pauses() {
    let mut store = paper();
    store.reduce_click(Client::ProposeDraft.into());
    store.reduce(Time::Elapsed(FRAME_MS));
    click_and_watch(&mut store, Client::ProposeDraft);
    assert!(store.lab().nodes().iter().all(|node| node.log.machine == 3));
    store.reduce_click(Client::ProposeDraft.into());
    store.reduce(Client::ProposeDraft);
    assert!(!store.playback.playing);
}

#[test]
fn a_user_who_steps_keeps_control_until_they_press_play() {
    let mut store = paper();
    store.reduce(Time::Back);
    assert_eq!(click_and_watch(&mut store, Client::ProposeDraft), 0.0);
    store.reduce(Time::TogglePlay);
    store.reduce(Time::TogglePlay);
    assert!(click_and_watch(&mut store, Client::ProposeDraft) > 0.0);
}

#[test]
fn nothing_plays_in_the_etcd_view_a_presentation_predict_or_without_a_clock() {
    let after = |action: Action| {
        let mut store = paper();
        store.reduce(action);
        store
    };
    let stores = [
        free_play(&[("depth", "etcd")]),
        free_play(&[("depth", "paper"), ("present", "")]),
        after(Predict::Toggle.into()),
        after(Input::SetClock { on: false }.into()),
    ];
    for (at, mut store) in stores.into_iter().enumerate() {
        let before = store.position();
        store.reduce_click(Client::ProposeDraft.into());
        assert!(store.position() > before && !store.playback.playing, "{at}");
    }
}
