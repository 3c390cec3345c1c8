//! What Play shows of typical actions, and when. Real time is only a number that the tests pass in.
use super::walk::visible_text;
use crate::action::{Action, Client, Command, StartAction, Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Motion, StopAt};
use cluster::input::{Input, NetworkInput, NodeInput};
use expect_test::expect_file;
use raft_core::StateType;

const FRAME_MS: usize = 20;

/// The texts of a playback, each with the real time at which it appears.
struct Watched(Vec<(usize, String)>);

impl Watched {
    fn ms_until(&self, words: &str) -> usize {
        let found = self.0.iter().find(|(_, text)| text.contains(words));
        found.unwrap_or_else(|| panic!("no text has {words:?}:\n{}", self.lines())).0
    }

    fn lines(&self) -> String {
        let line =
            |(ms, text): &(usize, String)| format!("{:5.1} s  {text}\n", *ms as f64 / 1000.0);
        self.0.iter().map(line).collect()
    }
}

/// Plays an action to its end, and checks that each text stays long enough to be read.
fn watch(store: &mut Store, action: impl Into<Action>) -> Watched {
    store.playback.motion = Motion::Full;
    store.reduce_from_user(action.into());
    let (mut texts, mut now_ms) = (vec![(0, visible_text(store))], 0);
    while store.playback.is_playing() {
        let position = store.position();
        store.reduce(Time::Elapsed(FRAME_MS as f64));
        now_ms += FRAME_MS;
        if store.position() != position {
            texts.push((now_ms, visible_text(store)));
        }
    }
    texts.dedup_by(|next, text| next.1 == text.1);
    for ((from_ms, text), (to_ms, _)) in texts.iter().zip(&texts[1..]) {
        let (ms, words) = (to_ms - from_ms, text.split(' ').count());
        let characters = text.chars().filter(|it| *it != ' ').count();
        let needed_ms = if text.contains('。') { characters * 100 } else { words * 200 };
        assert!(ms >= needed_ms.max(1_500) && words <= 60, "{ms} ms for {text}");
    }
    Watched(texts)
}

fn five_nodes() -> Store {
    Store::with_options(&[("nodes", "5"), ("depth", "etcd")])
}

fn leader(store: &Store) -> u64 {
    store.lab().nodes().iter().find(|it| it.up && it.role == StateType::Leader).unwrap().id
}

#[test]
fn in_a_presentation_the_same_action_takes_about_the_same_time() {
    let mut store = Store::with_options(&[("nodes", "5"), ("depth", "etcd"), ("present", "")]);
    store.playback.motion = Motion::Full;
    let [first, _, third] = [2, 3, 4].map(|index| {
        store.reduce(Client::ProposeDraft);
        store.reduce(Time::TogglePlay);
        let applied_ms = (0..60_000_usize).step_by(FRAME_MS).find(|_| {
            store.reduce(Time::Elapsed(FRAME_MS as f64));
            store.lab().node_summaries().iter().all(|node| node.log.applied >= index)
        });
        store.playback.pause();
        applied_ms.unwrap()
    });
    assert!(first.abs_diff(third) <= first / 4, "{first} ms, then {third} ms");
}

#[test]
fn the_first_write_has_every_marker_and_later_ones_are_quick() {
    let mut store = five_nodes();
    let [first, _, third] = [(); 3].map(|()| watch(&mut store, Client::ProposeDraft));
    let crash = Input::Node(leader(&store), NodeInput::Crash);
    let crash = watch(&mut store, crash);
    expect_file!["times/writes.txt"]
        .assert_eq(&[&first, &third, &crash].map(Watched::lines).join("\n"));
    assert!(first.ms_until("applied on every node") <= 30_000);
    assert!(third.ms_until("applied on every node") <= 5_000);
    assert!(crash.ms_until("is the new leader") <= 22_000);
}

#[test]
fn the_demonstrations_can_be_read_in_both_languages() {
    let actions = [StartAction::FollowProposal, StartAction::Reconnect, StartAction::CrashLeader];
    let [english, _] = ["en", "zh"].map(|locale| {
        let options = [("scenario", "stale-tail"), ("depth", "etcd"), ("locale", locale)];
        let mut store = Store::with_options(&options);
        actions.map(|action| watch(&mut store, Command::Start(action)).lines()).join("\n")
    });
    expect_file!["times/demonstrations.txt"].assert_eq(&english);
}

#[test]
fn a_healed_partition_plays_to_the_repair() {
    let mut store = five_nodes();
    let old = leader(&store);
    let (minority, majority) = (1..=5).partition(|id| [old, old % 5 + 1].contains(id));
    store.reduce_from_user(
        Input::Network(NetworkInput::Partition { groups: vec![minority, majority] }).into(),
    );
    let split = watch(&mut store, Client::ProposeDraft);
    let healed = watch(&mut store, Input::Network(NetworkInput::Heal));
    expect_file!["times/partition.txt"].assert_eq(&[split.lines(), healed.lines()].join("\n"));
    assert!(healed.ms_until("discards x=1") < healed.ms_until("x=1 can never commit"));
}

#[test]
fn a_minority_campaigns_once_and_is_told_what_it_lacks() {
    let mut store = five_nodes();
    let groups = vec![vec![1, 2, 3], vec![4, 5]];
    watch(&mut store, Input::Network(NetworkInput::Partition { groups }));
    assert!(visible_text(&store).contains("n4, n5 are still cut off"), "{}", visible_text(&store));
    let write = watch(&mut store, Client::ProposeDraft).lines();
    assert!(write.contains("response to x=1") && !write.contains("starts"), "{write}");
}

#[test]
fn a_restarted_follower_is_seen_to_catch_up() {
    let mut store = five_nodes();
    watch(&mut store, Client::ProposeDraft);
    watch(&mut store, Input::Node(1, NodeInput::Crash));
    watch(&mut store, Client::ProposeDraft);
    let watched = watch(&mut store, Input::Node(1, NodeInput::Restart));
    assert!(watched.ms_until("n1 appends x=2") < watched.ms_until("n1 has caught up"));
}

#[test]
fn writes_under_loss_play_to_their_result_and_a_rejection_names_the_loss() {
    let mut store = five_nodes();
    store.open_script_text("cluster nodes=5 seed=1\ncampaign 1\nrun until quiet\nset loss=20%");
    store.repeat(3, Client::ProposeDraft);
    let watched = watch(&mut store, Client::ProposeDraft);
    expect_file!["times/loss.txt"].assert_eq(&watched.lines());
    assert!(watched.ms_until("did not reach it") < watched.ms_until("applied on every node"));
    assert!(store.lab().open_requests().is_empty());
}

#[test]
fn key_steps_shorten_play_and_a_slower_speed_keeps_every_stop() {
    let choices: [Action; 3] = [
        View::StepSize(StopAt::KeyStep).into(),
        View::StepSize(StopAt::Headline).into(),
        Time::Slower.into(),
    ];
    let [key_steps, usual, slow] = choices.map(|choice| {
        let mut store = five_nodes();
        store.reduce(choice);
        Vec::from_iter(watch(&mut store, Client::ProposeDraft).0.into_iter().map(|it| it.1))
    });
    for (fewer, more) in [(&key_steps, &usual), (&usual, &slow)] {
        assert!(fewer.len() < more.len() && fewer.iter().all(|it| more.contains(it)), "{fewer:#?}");
    }
}

#[test]
fn a_cluster_that_cannot_settle_pauses_and_says_what_is_missing() {
    for (settings, faults, missing) in [
        ("client-retries=3", "crash 2\ncrash 3", "x=1 waits for a quorum"),
        // The leader checks n3's log so often that a message is always in flight.
        (
            "async-writes=true delay=150ms..200ms",
            "stall-disk 3 on",
            "The disk of n3 is still stalled",
        ),
    ] {
        let mut store = five_nodes();
        store
            .open_script_text(&format!("cluster nodes=3 {settings}\ncampaign 1\nrun 3s\n{faults}"));
        assert_eq!(store.view.script.error, None);
        let watched = watch(&mut store, Client::ProposeDraft);
        assert!(visible_text(&store).contains(missing), "{}", watched.lines());
        assert!(store.lab().open_requests().is_empty(), "{}", watched.lines());
    }
}
