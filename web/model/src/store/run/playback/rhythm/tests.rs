//! Tests playback with simulated real time: which headlines it shows, for how long, and what the
//! diagram shows beside them.
mod agreement;
mod faults;
mod times;
mod walk;

use crate::action::{Action, Client, Command, Time};
use crate::store::Store;
use crate::store::base::prefs::Motion;
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::narration::{NarrationVm, narration};
use crate::view_model::rich_text::plain;
use causes::evidence::Decision;
use cluster::input::{Input, NodeInput};
use raft_core::{NodeId, ProgressState};

const FRAME_MS: f64 = 20.0;

fn shown(store: &Store) -> NarrationVm {
    narration(store.scene(), store.screen(), &store.playback, &store.selection)
}

fn etcd_view(nodes: &str) -> Store {
    let mut store = Store::with_options(&[("nodes", nodes), ("depth", "etcd")]);
    store.playback.motion = Motion::Full;
    store
}

fn a_follower(store: &Store) -> NodeId {
    if store.run.leader() == Some(1) { 2 } else { 1 }
}

/// The headlines of one playback.
#[derive(Debug, Default)]
struct Film {
    /// Each headline, with the real time for which it was shown while the run was at that
    /// headline's step.
    headlines: Vec<(String, f64)>,
    real_ms: f64,
}

impl Film {
    /// Applies a user's action, and records the headlines until playback pauses.
    fn of_click(store: &mut Store, action: impl Into<Action>) -> Self {
        let mut film = Film::default();
        store.reduce_from_user(action.into());
        while store.playback.is_playing() {
            film.record(store);
            store.reduce(Time::Elapsed(FRAME_MS));
            film.real_ms += FRAME_MS;
            assert!(film.real_ms < 120_000.0, "{film:#?}");
        }
        film.record(store);
        film
    }

    fn record(&mut self, store: &Store) {
        let narration = shown(store);
        let text = plain(&narration.headline);
        match self.headlines.last_mut() {
            Some((last, total_ms)) if *last == text => *total_ms += FRAME_MS,
            _ => self.headlines.push((text, FRAME_MS)),
        }
    }

    fn count(&self, words: &str) -> usize {
        self.headlines.iter().filter(|(text, _)| text.contains(words)).count()
    }

    /// Asserts that headlines with these words come in this order, each for 1.5 s or more.
    #[track_caller]
    fn assert_dwells_on(&self, sequence: &[&str]) {
        let mut rest = self.headlines.iter().filter(|(_, ms)| *ms >= 1_500.0);
        for words in sequence {
            assert!(rest.any(|(text, _)| text.contains(words)), "{words}: {self:#?}");
        }
    }
}

#[test]
fn a_restart_plays_the_rejection_the_backoff_the_append_and_replicate_within_40_seconds() {
    for nodes in ["3", "5"] {
        let mut store = etcd_view(nodes);
        let follower = a_follower(&store);
        store.reduce_from_user(Input::Node(follower, NodeInput::Crash).into());
        for _ in 0..4 {
            store.reduce_from_user(Client::ProposeDraft.into());
            store.repeat(15, Time::Elapsed(FRAME_MS));
        }
        let outage = Film::of_click(&mut store, Client::ProposeDraft);
        assert_eq!(outage.count("does not reach"), 0, "{outage:#?}");

        let repair = Film::of_click(&mut store, Input::Node(follower, NodeInput::Restart));
        repair.assert_dwells_on(&[
            "rejects the MsgApp",
            "moves Next back",
            "(unstable)",
            "Replicate",
        ]);
        assert!(repair.real_ms <= 40_000.0, "{repair:#?}");
        assert_eq!(repair.count("rejects the MsgApp"), 1, "{repair:#?}");
        assert_eq!(repair.count("MsgHeartbeatResp"), 0, "{repair:#?}");
        assert!(shown(&store).is_quiet, "{repair:#?}");
    }
}

#[test]
fn play_waits_at_the_append_storage_commit_and_apply_of_a_proposal() {
    let film = Film::of_click(&mut etcd_view("5"), Client::ProposeDraft);
    film.assert_dwells_on(&[
        "(unstable)",
        "to Storage",
        "knows that x=1",
        "learns that",
        "moves applied",
    ]);
    for words in ["(unstable)", "knows that x=1", "learns that"] {
        assert_eq!(film.count(words), 1, "{words}: {film:#?}");
    }
}

#[test]
fn cause_a_rejection_plays_on_to_replicate() {
    let mut store = etcd_view("3");
    let film = Film::of_click(&mut store, Command::CauseRejection);
    film.assert_dwells_on(&["rejects the MsgApp", "moves Next back"]);
    let mut rows = store.lab().nodes().into_iter().flat_map(|node| node.progress);
    assert!(rows.all(|row| row.state == ProgressState::Replicate), "{film:#?}");
}

#[test]
fn stepping_reaches_the_headlines_that_play_leaves_out() {
    let mut store = etcd_view("3");
    let follower = a_follower(&store);
    store.reduce(Input::Node(follower, NodeInput::Crash));
    store.reduce(Client::ProposeDraft);
    store.playback.motion = Motion::Reduced;
    let mut film = Film::default();
    for _ in 0..30 {
        store.reduce(Time::Step);
        film.record(&store);
    }
    assert!(film.count("does not reach") > 0, "{film:#?}");
}

#[test]
fn the_side_panel_counts_a_partitioned_nodes_votes_only_if_the_headline_names_it() {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(Input::Node(2, NodeInput::Crash));
    store.repeat(5, Client::ProposeDraft);
    store.reduce(Input::Node(3, NodeInput::Campaign));
    let counted = |store: &Store| {
        Vec::from_iter(
            store
                .screen()
                .illustration()
                .evidence(&store.playback)
                .counts
                .iter()
                .map(|it| it.decision),
        )
    };
    let is_election = |it: &Decision| matches!(it, Decision::Election { .. });
    assert!(is_election(&counted(&store)[0]));
    store.repeat(60, Input::Next);
    store.reduce(Input::Node(2, NodeInput::Restart));
    while store.run.node(1).unwrap().log.committed < 12 {
        let headline = plain(&shown(&store).headline);
        assert!(headline.contains("n3") || !counted(&store).iter().any(is_election), "{headline}");
        store.reduce(Input::Next);
    }
    let logs = log_diagram(&store, diagram::PaneSize::new(903.0, 596.0));
    let heading = logs.lane(1).words(diagram::Role::Result);
    assert!(heading.contains("entry 12"), "{heading}");
    assert!(logs.lane(2).groups.iter().all(|it| it.role != diagram::Role::Backoff));
}

#[test]
fn the_last_of_three_proposals_gets_its_result() {
    for frames_between in [0, 250, 400] {
        let mut store = etcd_view("3");
        for _ in 0..2 {
            store.reduce_from_user(Client::ProposeDraft.into());
            store.repeat(frames_between, Time::Elapsed(FRAME_MS));
        }
        let film = Film::of_click(&mut store, Client::ProposeDraft);
        let is_result = |text: &str| text.contains("receives the response") && text.contains("x=3");
        assert!(
            film.headlines.iter().any(|(text, ms)| is_result(text) && *ms >= 1_500.0),
            "{film:#?}"
        );
    }
}
