//! Tests of how the narration responds to the selection and to the Step button.
use super::*;
use crate::store::Store;
use crate::store::base::prefs::{Motion, StopAt};

#[test]
fn a_shortcut_that_would_hit_another_node_comes_with_an_instruction_to_select() {
    let mut store = store(&[]);
    let leader = store.run.leader().expect("the page opens with a leader");
    store.reduce(Select::Node(Some(leader % 3 + 1)));
    store.reduce(Client::ProposeDraft);
    let instruction = format!("Select n{leader} before you press C.");
    assert!(sentences(&store).contains(&instruction));
    store.reduce(Select::Node(Some(leader)));
    assert!(!sentences(&store).contains("Select"));
}

fn at_end_of(script: &str) -> Store {
    let mut store = store(&[]);
    store.open_script_text(script);
    assert_eq!(store.view.script.error, None);
    store.reduce(Time::Seek(usize::MAX));
    store
}

#[test]
fn space_is_suggested_only_if_it_lets_time_pass() {
    assert!(sentences(&at_end_of("cluster\ntick 1")).contains("Space"));
    let mut store = at_end_of("cluster clock=off\ntick 1");
    assert!(!sentences(&store).contains("Space"));
    store.reduce(Input::Node(1, NodeInput::Tick));
    assert!(sentences(&store).contains("Space"), "after an input, playing starts the clock");
}

#[test]
fn a_read_only_run_suggests_no_command() {
    assert!(sentences(&store(&[])).contains("proposes a value"));
    assert!(!sentences(&store(&[("readonly", "")])).contains("proposes a value"));
}

#[test]
fn skipping_to_a_rejection_is_offered_only_if_one_follows() {
    for (command, is_rejected) in [("", true), ("snapshot 1", false), ("isolate 3", false)] {
        let mut store = at_end_of(&format!(
            "cluster inflight=2\ncampaign 1\nrun until quiet\ncrash 3
            repeat 5 propose 1 x={{n}}\nrun 500ms\n{command}\nrun 100ms\nrestart 3"
        ));
        let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        assert_eq!(vm.offer == Some(Offer::SkipToRejection), is_rejected, "{command}");
        store.reduce(Time::SkipToRejection);
        let is_missed = store.notice_keys().contains(&keys::NOTICE_NONE_AHEAD);
        assert_eq!(is_missed, !is_rejected, "{command}");
    }
}

/// Steps to the next headline and finishes the animation. Returns the headlines shown meanwhile.
fn press_step(store: &mut Store) -> Vec<RichText> {
    store.view.prefs.stop = StopAt::Headline;
    store.playback.motion = Motion::Full;
    store.reduce(Time::Step);
    let mut shown = Vec::new();
    while store.playback.is_playing() {
        shown.push(
            narration(store.scene(), store.screen(), &store.playback, &store.selection).headline,
        );
        store.reduce(Time::Elapsed(16.0));
    }
    shown
}

#[test]
fn a_step_does_not_run_on_while_the_cluster_waits() {
    let mut store = store(&[]);
    let follower = store.run.leader().expect("the page opens with a leader") % 3 + 1;
    store.reduce(Input::Node(follower, NodeInput::StallDisk { on: true }));
    store.reduce(Client::ProposeDraft);
    for _ in 0..25 {
        let before_ms = store.lab().now_ms();
        press_step(&mut store);
        assert!(store.lab().now_ms() - before_ms < 300);
        assert_eq!(store.position(), store.run.timeline.len());
    }
    assert_eq!(headline(store.scene()), "x=1 is committed and applied on n2, n3.");
}

#[test]
fn the_narration_does_not_change_until_a_step_arrives() {
    let mut store = store(&[]);
    store.reduce(Client::ProposeDraft);
    for _ in 0..6 {
        let before =
            narration(store.scene(), store.screen(), &store.playback, &store.selection).headline;
        let shown = press_step(&mut store);
        assert!(!shown.is_empty() && shown.iter().all(|headline| *headline == before));
        assert_ne!(
            narration(store.scene(), store.screen(), &store.playback, &store.selection).headline,
            before
        );
    }
}

#[test]
fn the_other_reports_of_a_step_follow_the_headline() {
    let mut store = store(&[]);
    store.reduce(Input::Set(cluster::input::Setting::Client { timeout_ms: 1_000, retries: 0 }));
    store.reduce(Client::ProposeDraft);
    store.reduce(Command::OnSelected(Shortcut::Crash));
    let also = narration(store.scene(), store.screen(), &store.playback, &store.selection).after;
    assert_eq!(also.len(), 1);
    assert!(rich_text::plain(&also[0]).contains("client"));
}

#[test]
fn the_details_list_a_cause_before_its_effect() {
    let mut store = store(&[("scenario", "figure-7")]);
    let is_rejection = |store: &Store| {
        store.run.describe_step(store.screen().depth()).headline == keys::TOLD_TOO_SHORT
    };
    assert!((0..2_000).any(|_| {
        store.reduce(Time::Step);
        is_rejection(&store)
    }));
    let cause = narration::events::describe_event(Locale::EN, &store.run.timeline.events()[0]);
    let events = details(store.scene()).events;
    assert!(events.len() > 1);
    assert_eq!(events[0], cause.text);
}

#[test]
fn the_details_of_a_rejection_name_the_terms_as_the_view_does() {
    for (depth, expected) in [
        ("etcd", ["MsgApp.LogTerm", "MsgAppResp.LogTerm"]),
        ("paper", ["prevLogTerm", "hint term"]),
    ] {
        let mut store = store(&[("scenario", "follower-into-snapshot"), ("depth", depth)]);
        let is_rejection = |store: &Store| {
            store.run.describe_step(store.screen().depth()).headline == keys::TOLD_TOO_SHORT
        };
        assert!(seek_until(&mut store, is_rejection));
        let fields = details(store.scene()).fields;
        assert_eq!([&fields[1].name, &fields[3].name], expected);
    }
}

#[test]
fn a_restart_that_makes_a_rejection_certain_offers_to_skip_to_it() {
    let mut store = store(&[]);
    store.open_script_text(
        "cluster nodes=3\ncampaign 1\nrun until quiet\ncrash 3\npropose 1 a=1\nrun 1s\nrestart 3\n",
    );
    store.reduce(Time::End);
    let vm =
        |store: &Store| narration(store.scene(), store.screen(), &store.playback, &store.selection);
    assert_eq!(vm(&store).offer, Some(Offer::SkipToRejection));
    store.reduce(Time::SkipToRejection);
    assert_eq!(vm(&store).nodes.first(), Some(&3));
    assert_eq!(store.run.describe_step(store.screen().depth()).headline, keys::TOLD_TOO_SHORT);
}

#[test]
fn outside_a_tour_a_caption_does_not_replace_the_explanation() {
    let store = store(&[("scenario", "joint-auto-leave"), ("mark", "joint")]);
    let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
    let reasons = store.run.explain_step(store.screen().shown()).render_reasons(Locale::EN);
    assert!(vm.caption.is_some());
    assert_eq!(vm.explanation, reasons);
}
