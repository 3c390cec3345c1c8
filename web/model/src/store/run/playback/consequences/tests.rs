mod shortcuts;

use crate::action::{
    Action, Client, Command, Direction, Panel, Predict, Run, Select, Shortcut, StartAction, Study,
    Time, View,
};
use crate::store::Store;
use crate::store::base::prefs::Depth;
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use cluster::input::Input;
use cluster::input::NodeInput;

const FRAME_MS: f64 = 100.0;

/// The time within which each action of these tests has played to its end.
const MAX_REAL_MS: f64 = 40_000.0;

fn free_play(options: &[(&str, &str)]) -> Store {
    Store::with_options(&[options, &[("nodes", "5")]].concat())
}

fn paper() -> Store {
    free_play(&[("depth", "paper")])
}

fn crash(node: u64) -> Action {
    Input::Node(node, NodeInput::Crash).into()
}

/// Applies a user's action, and lets time pass until playback pauses. Returns the real time that
/// passed.
fn click_and_watch(store: &mut Store, action: impl Into<Action>) -> f64 {
    store.reduce_from_user(action.into());
    let mut real_ms = 0.0;
    while store.playback.is_playing() {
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
fn a_second_click_starts_again_but_an_input_from_the_host_page_pauses() {
    let mut store = paper();
    store.reduce_from_user(Client::ProposeDraft.into());
    store.reduce(Time::Elapsed(FRAME_MS));
    click_and_watch(&mut store, Client::ProposeDraft);
    assert!(store.lab().nodes().iter().all(|node| node.log.machine == 3));
    store.reduce_from_user(Client::ProposeDraft.into());
    store.reduce(Client::ProposeDraft);
    assert!(!store.playback.is_playing());
}

#[test]
fn after_a_step_an_action_starts_no_playback_until_the_user_presses_play() {
    let mut store = paper();
    store.reduce(Time::Back);
    assert_eq!(click_and_watch(&mut store, Client::ProposeDraft), 0.0);
    store.reduce(Time::TogglePlay);
    store.reduce(Time::TogglePlay);
    assert!(click_and_watch(&mut store, Client::ProposeDraft) > 0.0);
}

#[test]
fn a_click_plays_in_both_views_and_in_a_presentation() {
    for options in [&[("depth", "etcd")][..], &[("depth", "paper"), ("present", "")]] {
        let mut store = free_play(options);
        click_and_watch(&mut store, Client::ProposeDraft);
        assert!(store.lab().nodes().iter().all(|node| node.log.machine == 2), "{options:?}");
    }
}

#[test]
fn the_wait_for_the_first_consequence_passes_while_the_action_is_read() {
    let mut store = paper();
    let leader = store.run.leader().unwrap();
    store.reduce_from_user(crash(leader));
    let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
    let words: usize =
        [vm.headline, vm.explanation].iter().map(|it| plain(it).split(' ').count()).sum();
    let mut real_ms = 0.0;
    while store.lab().nodes().iter().all(|node| node.term == 1) {
        store.reduce(Time::Elapsed(FRAME_MS));
        real_ms += FRAME_MS;
    }
    let beyond_reading_ms = real_ms - words as f64 * 200.0;
    assert!((0.0..=2.0 * FRAME_MS).contains(&beyond_reading_ms), "{real_ms} ms for {words} words");
}

#[test]
fn a_restart_plays_until_the_follower_has_its_snapshot() {
    let mut store = Store::with_options(&[("nodes", "3"), ("depth", "etcd")]);
    let leader = store.run.leader().unwrap();
    let follower = leader % 3 + 1;
    click_and_watch(&mut store, crash(follower));
    store.repeat(9, Client::ProposeDraft);
    click_and_watch(&mut store, Client::ProposeDraft);
    click_and_watch(&mut store, Input::Node(leader, NodeInput::TakeSnapshot));
    click_and_watch(&mut store, Input::Node(follower, NodeInput::Restart));
    assert_eq!(store.run.node(follower).unwrap().log.snapshot.0, 11);
}

#[test]
fn the_strips_follow_a_new_leader_until_the_old_one_is_selected_again() {
    let mut store = paper();
    let old = store.run.leader().unwrap();
    let is_follower_in_strips = |store: &Store| {
        let vm = log_diagram(store, diagram::PaneSize::new(903.0, 596.0));
        vm.lane(old).words(diagram::Role::Progress).contains("nextIndex 2")
    };
    click_and_watch(&mut store, Command::OnSelected(Shortcut::Isolate));
    assert!(is_follower_in_strips(&store));
    store.reduce(Select::ClickNode(old));
    assert!(!is_follower_in_strips(&store));
}

#[test]
fn the_selection_stays_on_the_node_that_the_user_has_acted_on() {
    let mut store = paper();
    let leader = store.run.leader();
    click_and_watch(&mut store, Command::OnSelected(Shortcut::Isolate));
    assert_ne!(store.run.leader(), leader);
    assert_eq!(store.selection.node, leader);
    store.reduce(Command::CauseRejection);
    store.reduce(Run::Undo);
    assert_eq!(store.selection.node, leader);
    store.reduce(Run::SetNodes(3));
    store.reduce(Run::Undo);
    assert_eq!(store.selection.node, leader);
}

#[test]
fn an_election_whose_messages_are_lost_does_not_make_playback_wait() {
    let mut store = free_play(&[("depth", "etcd")]);
    let leader = store.run.leader().unwrap();
    let down = Vec::from_iter((1..=5).filter(|id| *id != leader % 5 + 1));
    for node in &down {
        click_and_watch(&mut store, crash(*node));
    }
    for node in &down {
        store.reduce_from_user(Input::Node(*node, NodeInput::Restart).into());
    }
    let term = |store: &Store| store.lab().nodes().iter().map(|node| node.term).max();
    let (old_term, mut waited_ms) = (term(&store), 0.0);
    while term(&store) == old_term {
        store.reduce(Time::Elapsed(FRAME_MS));
        waited_ms += if store.playback.is_holding() { 0.0 } else { FRAME_MS };
        assert!(waited_ms < 6_000.0);
    }
}

#[test]
fn opening_share_pauses_so_that_the_link_stays_the_same() {
    let mut store = paper();
    store.reduce_from_user(Client::ProposeDraft.into());
    store.reduce(View::Open(Panel::Share));
    assert!(!store.playback.is_playing());
}

#[test]
fn nothing_plays_in_predict_or_in_a_script_without_a_clock() {
    let text = "cluster nodes=3 clock=off\ncampaign 1\nstabilize".to_owned();
    for action in [Action::from(Predict::Toggle), Run::ScriptLoaded { text, open_now: true }.into()]
    {
        let mut store = paper();
        store.reduce(Time::End);
        store.reduce(action.clone());
        let before = store.position();
        store.reduce_from_user(Client::ProposeDraft.into());
        assert!(store.position() > before && !store.playback.is_playing(), "{action:?}");
    }
}

#[test]
fn actions_wait_after_a_step_until_the_run_plays_or_is_replaced() {
    let ends: [Action; 5] = [
        Time::TogglePlay.into(),
        Command::CauseRejection.into(),
        Run::SetNodes(3).into(),
        Run::StartOver.into(),
        Run::Reset.into(),
    ];
    for end in ends {
        let mut store = paper();
        store.reduce_from_user(Client::ProposeDraft.into());
        assert!(!store.actions_wait());
        store.reduce_from_user(Time::Back.into());
        assert!(store.actions_wait());
        store.reduce_from_user(end.clone());
        assert!(!store.actions_wait(), "{end:?}");
    }
}

#[test]
fn continuing_after_a_predict_question_resumes_playback() {
    let mut store = free_play(&[("keys", "page"), ("predict", "")]);
    store.reduce_from_user(Client::ProposeDraft.into());
    store.reduce(Study::ShowSolution);
    store.reduce(Study::TurnCard(Direction::Next));
    assert!(store.playback.is_playing());
}

#[test]
fn no_action_stops_a_playing_run() {
    let starts: [Action; 4] = [
        Time::TogglePlay.into(),
        Client::ProposeDraft.into(),
        Command::CauseRejection.into(),
        Command::Start(StartAction::FollowProposal).into(),
    ];
    let tick = Input::Node(2, NodeInput::Tick);
    for action in [crash(1), crash(3), Command::Heal.into(), tick.into(), Input::AddNode.into()] {
        for start in &starts {
            let mut store = Store::with_options(&[("keys", "page")]);
            store.reduce_from_user(start.clone());
            store.reduce_from_user(action.clone());
            assert!(store.playback.is_playing_on(), "{start:?}, {action:?}");
        }
    }
}

#[test]
fn a_run_plays_on_after_an_action_from_which_nothing_follows() {
    let mut store = paper();
    store.reduce_from_user(Command::OnSelected(Shortcut::Isolate).into());
    store.reduce_from_user(Command::Heal.into());
    let healed = store.position();
    store.watch_playback();
    assert!(store.position() > healed + 1);
}

#[test]
fn a_playing_run_without_a_clock_plays_on_after_an_action() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=3 clock=off\ncampaign 1\nstabilize\n");
    store.reduce(Time::Seek(1));
    store.reduce(Time::TogglePlay);
    store.reduce_from_user(crash(2));
    store.repeat(100, Time::Elapsed(FRAME_MS));
    assert!(store.playback.is_playing() && store.lab().now_ms() > 0);
}

#[test]
fn a_seek_cancels_the_wait_at_a_headline() {
    let mut store = paper();
    store.reduce_from_user(Client::ProposeDraft.into());
    store.reduce(Time::TogglePlay);
    store.reduce(Time::Seek(0));
    store.reduce(Time::TogglePlay);
    store.reduce(Time::Elapsed(FRAME_MS));
    assert!(store.playback.display_ms > 0.0);
}

#[test]
fn the_latest_write_is_told_and_not_one_that_is_already_in_progress() {
    let mut told = String::new();
    for (depth, steps) in [(Depth::Etcd, 0), (Depth::Paper, 0), (Depth::Paper, 3)] {
        let mut store = Store::with_options(&[("keys", "page")]);
        store.reduce(View::Depth(depth));
        assert!(store.run.is_start_run());
        (0..steps).for_each(|_| assert!(store.run.timeline.step()));
        store.reduce(Client::Draft("city=Oslo".to_owned()));
        store.reduce_from_user(Client::ProposeDraft.into());
        told += &(store.watch_playback().join("\n") + "\n\n");
    }
    expect_test::expect![[r#"
        n1 appends city=Oslo to its log as entry 8.
        n1 appends entries 7–8 to Storage.
        n1 sends entries 7–8 to n2.
        Entries 7–8 leave n1’s unstable.
        n2 appends city=Oslo in memory (unstable).
        Entries 7–8 are on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet.
        n2 appends entries 7–8 to Storage.
        Entries 7–8 leave n2’s unstable.
        n1 knows that city=Oslo is committed.
        The client receives the response to city=Oslo.
        n1 moves applied to 8.
        n2 learns that city=Oslo is committed.
        n2 moves applied to 8.
        n3 starts an election for term 3.
        n3 is behind, and messages between it and n1 are blocked in at least one direction.

        n1 appends city=Oslo to its log as entry 8.
        n1 has persisted entries 7–8.
        n1 sends entries 7–8 to n2.
        n2 appends city=Oslo in memory.
        Entries 7–8 are committed: a quorum has persisted them. No node knows that yet.
        n1 knows that city=Oslo is committed.
        The client receives the response to city=Oslo.
        n2 learns that city=Oslo is committed.
        n2 applies city=Oslo.
        n3 starts an election for term 3.
        n3 is behind, and messages between it and n1 are blocked in at least one direction.

        n1 appends city=Oslo to its log as entry 8.
        n1 has persisted city=Oslo.
        n1 sends city=Oslo to n2.
        n2 appends city=Oslo in memory.
        Entries 7–8 are committed: a quorum has persisted them. No node knows that yet.
        n1 knows that city=Oslo is committed.
        The client receives the response to city=Oslo.
        n2 learns that city=Oslo is committed.
        n2 applies city=Oslo.
        n3 starts an election for term 3.
        n3 is behind, and messages between it and n1 are blocked in at least one direction.

    "#]].assert_eq(&told);
}
