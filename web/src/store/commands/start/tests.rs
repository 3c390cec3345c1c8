//! Tests of the start page's run and its three actions.
use crate::action::{Client, Command, Run, StartAction, Time, View};
use crate::store::Store;
use crate::store::prefs::{Depth, StopAt};
use cluster::input::{Input, NodeInput};
use expect_test::expect;

fn start_page() -> Store {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(View::StepSize(StopAt::Headline));
    store
}

fn watch(store: &mut Store, action: StartAction) -> String {
    store.reduce(Command::Start(action));
    let headlines = store.watch_playback().join("\n");
    assert_eq!(store.finished_start_action(), Some(action));
    headlines
}

/// Returns the headline and the reasons of the current step.
fn narration(store: &Store) -> String {
    let (step, locale) = (store.describe_step(), store.locale());
    let reasons = story::rich_text::plain(&step.render_reasons(locale));
    format!("{} | {reasons}", step.headline_text(locale))
}

#[test]
fn only_a_page_without_released_parameters_opens_the_start_run() {
    let opens = |option| Store::with_options(&[("keys", "page"), option]).is_start_run();
    for option in [
        ("locale", "zh"),
        ("theme", "dark"),
        ("utm_source", "x"),
        ("base", "app/"),
    ] {
        assert!(opens(option), "{option:?}");
    }
    let others = [
        ("nodes", "3"),
        ("seed", "1"),
        ("depth", "etcd"),
        ("speed", "1"),
        ("present", ""),
        ("controls", "full"),
        ("home", "/"),
        ("keys", "inside"),
    ];
    for option in others {
        assert!(!opens(option), "{option:?}");
    }
    assert!(!Store::fresh().is_start_run());
    assert_eq!(start_page().suggested_proposal(), "x=2");
}

#[test]
fn following_the_proposal_ends_when_it_is_applied() {
    let mut store = start_page();
    expect![[""]].assert_eq(&watch(&mut store, StartAction::FollowProposal));
    assert!(!store.run.has_user_input);
}

#[test]
fn reconnecting_plays_one_rejection_and_ends_when_the_logs_match() {
    expect![[""]].assert_eq(&watch(&mut start_page(), StartAction::Reconnect));
}

#[test]
fn crashing_the_leader_loses_the_proposal_and_ends_with_an_election() {
    let mut store = start_page();
    expect![[""]].assert_eq(&watch(&mut store, StartAction::CrashLeader));
    for node in 1..=3 {
        let log = store.lab().entries(node, 1..=9);
        assert!(log.iter().all(|entry| &*entry.text != "x=1"), "n{node}");
    }
}

#[test]
fn each_action_plays_the_same_after_the_others_and_after_own_inputs() {
    let all = [
        StartAction::CrashLeader,
        StartAction::Reconnect,
        StartAction::FollowProposal,
    ];
    let mut store = start_page();
    for action in all.into_iter().chain(all.into_iter().rev()) {
        assert_eq!(watch(&mut store, action), watch(&mut start_page(), action));
        assert_eq!(store.notice_keys(), []);
    }
    for action in all {
        store.reduce(Time::Seek(3));
        store.reduce(Input::Node(2, NodeInput::Crash));
        let own = store.lab().clone();
        assert_eq!(watch(&mut store, action), watch(&mut start_page(), action));
        store.reduce(Run::Undo);
        assert!(*store.lab() == own, "{action:?}");
    }
}

#[test]
fn playback_resumes_after_a_pause_and_ends_at_an_input_without_a_branch() {
    let mut store = start_page();
    store.reduce(Command::Start(StartAction::FollowProposal));
    store.repeat(40, Time::Elapsed(100.0));
    store.repeat(2, Time::TogglePlay);
    store.watch_playback();
    assert!(store.finished_start_action().is_some());

    let mut store = start_page();
    store.reduce(Command::Start(StartAction::FollowProposal));
    store.repeat(40, Time::Elapsed(100.0));
    store.reduce(Client::ProposeDraft);
    assert!(!store.is_playing() && store.run.timeline.branches().is_empty());
}

#[test]
fn the_default_step_stops_four_times_in_a_rejection_in_both_directions() {
    let mut text = Vec::new();
    for depth in [Depth::Etcd, Depth::Paper] {
        let mut store = start_page();
        store.reduce(View::Depth(depth));
        store.reduce(Command::Start(StartAction::Reconnect));
        // The first step shows n3 following the leader.
        store.reduce(Time::Step);
        let mut stops = Vec::new();
        for _ in 0..4 {
            store.reduce(Time::Step);
            assert!(store.offers_comparison());
            stops.push(store.position());
            text.push(narration(&store));
        }
        store.reduce(Time::Step);
        for stop in stops.into_iter().rev() {
            store.reduce(Time::Back);
            assert_eq!(store.position(), stop);
        }
    }
    expect![[""]].assert_eq(&text.join("\n"));
}

#[test]
fn a_rejection_outranks_the_change_of_term_in_its_step() {
    let mut store = start_page();
    store.open_script_text(
        "cluster nodes=3 clock=off\ndisk 1 1: 1:a=1\ndisk 2 1: 1:a=1\ndisk 3 1:\ncampaign 1\n\
         stabilize 1\ndrop to=3\nstabilize 1 2\ndeliver to=3 type=MsgApp\n",
    );
    expect![[""]].assert_eq(&narration(&store));
}
