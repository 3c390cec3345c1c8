//! Tests a cluster that runs by itself: its switch, Play and *Skip 10 s*.

use crate::action::{Command, Run, Shortcut, Time};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::base::speed::Speed;
use crate::view_model::{load, narration};
use story::rich_text::plain;

fn running() -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.reduce_from_user(Run::LetItRun.into());
    store
}

/// Plays for some virtual time. Returns each new headline, and whether Play has waited at it.
fn play_for(store: &mut Store, ms: u64) -> Vec<(bool, String)> {
    let (end_ms, mut seen) = (store.lab().now_ms() + ms, Vec::new());
    while store.lab().now_ms() < end_ms {
        assert!(store.playback.is_playing(), "{seen:?}");
        let vm =
            narration::narration(store.scene(), store.screen(), &store.playback, &store.selection);
        seen.push((store.playback.is_holding(), plain(&vm.headline)));
        store.reduce(Time::Elapsed(100.0));
    }
    seen.dedup();
    seen
}

#[test]
fn play_waits_only_at_turning_points_and_otherwise_shows_the_state() {
    let mut store = running();
    assert_eq!((store.lab().nodes().len(), store.screen().tab()), (5, Tab::Chart));
    let mut seen = play_for(&mut store, 3_000);
    store.reduce_from_user(Command::OnSelected(Shortcut::Crash).into());
    seen.extend(play_for(&mut store, 5_000));
    store.reduce_from_user(Command::OnSelected(Shortcut::Restart).into());
    seen.extend(play_for(&mut store, 2_000));
    let line = |(waits, text): (bool, String)| {
        format!("{} {text}\n", if waits { "waits" } else { "plays" })
    };
    expect_test::expect![[r#"
        plays n3 is the leader, and has a quorum for the writes.
        plays Writes commit, with n3 as the leader.
        waits n3 crashes and loses o=1.
        plays n3 crashes and loses o=1.
        plays Writes wait for a leader that has a quorum.
        waits n1 becomes the leader in term 2, with 3 of 5 votes.
        plays n1 becomes the leader in term 2, with 3 of 5 votes.
        plays n1 is the leader, and has a quorum for the writes.
        waits n4 drops v=1 because it knows of no leader.
        plays n4 drops v=1 because it knows of no leader.
        plays n1 is the leader, and has a quorum for the writes.
        plays Writes commit, with n1 as the leader.
        waits n3 restarts with last log index 15.
        plays n3 restarts with last log index 15.
        plays Writes commit, with n1 as the leader.
    "#]]
    .assert_eq(&String::from_iter(seen.into_iter().map(line)));
}

#[test]
fn one_undo_reverts_the_switch_with_all_its_writes() {
    let mut store = running();
    store.complete(Time::Skip);
    store.reduce(Run::Undo);
    assert!(!store.run.is_under_load());
    assert_eq!((store.lab().nodes().len(), store.lab().finished_request_count()), (5, 0));
}

#[test]
fn the_next_run_has_the_default_speed_again_unless_the_user_has_chosen_one() {
    let mut store = running();
    assert_eq!(store.playback.speed(&store.run).label(), "1/8×");
    store.reduce(Run::Reset);
    assert_eq!(store.playback.speed(&store.run).label(), "1/16×");

    store.reduce(Run::LetItRun);
    store.reduce(Run::Undo);
    assert_eq!(store.playback.speed(&store.run).label(), "1/16×");

    store.reduce(Time::Faster);
    store.reduce(Command::Load(5));
    store.reduce(Run::Reset);
    assert_eq!(store.playback.speed(&store.run).label(), "1/8×");

    let mut store = running();
    store.reduce(Time::SetSpeed(Speed::new(0)));
    store.reduce(Run::Reset);
    assert_eq!(store.playback.speed(&store.run).label(), "1×");
}

#[test]
fn a_skip_shows_its_progress_plays_on_and_ends_at_a_seek() {
    let mut store = running();
    store.reduce(Command::Load(10));
    let start_ms = store.lab().now_ms();
    store.reduce(Time::Skip);
    store.reduce(Time::ContinueSkip);
    let percent = (store.lab().now_ms() - start_ms) / 100;
    assert_eq!(load::skip_label(store.scene(), &store.playback), Some(format!("{percent}%")));
    store.complete(Time::ContinueSkip);
    assert_eq!((store.lab().now_ms(), store.playback.is_playing()), (start_ms + 10_000, true));
    store.reduce(Time::Skip);
    store.complete(Time::Seek(500));
    assert_eq!(store.position(), 500);
}

#[test]
fn play_and_a_skip_pause_at_the_same_violation() {
    let script = "cluster nodes=4 seed=1 rules-off=quorum-size\ncampaign 1\nrun 500ms\nload 5/s\npartition (1,2) (3,4)";
    let [mut played, mut skipped] = [Store::fresh(), Store::fresh()];
    skipped.open_script_text(script);
    skipped.complete(Time::Skip);
    played.open_script_text(script);
    played.reduce(Time::SetSpeed(Speed::new(1)));
    played.reduce(Time::TogglePlay);
    played.watch_playback();
    assert_eq!((played.position(), played.lab().violations().len()), (skipped.position(), 1));
}

#[test]
fn at_the_limit_of_actions_the_run_stops_with_a_notice_and_keeps_its_steps() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=1\ntick 1 199998");
    store.reduce(Command::Load(5));
    store.reduce(Command::ToggleRandomFaults);
    store.complete(Time::Skip);
    assert_eq!(store.notice_keys(), [keys::REFUSAL_TOO_MANY_ACTIONS]);
    assert!(!store.playback.is_playing() && !store.run.random_faults.is_on);
    assert_eq!(store.run.timeline.inputs().actions().len(), timeline::ACTION_LIMIT);
}

#[test]
fn a_read_only_embed_has_neither_switch() {
    let mut store = Store::with_options(&[("readonly", "true")]);
    let before = store.position();
    store.reduce(Command::Load(5));
    store.reduce(Command::ToggleRandomFaults);
    assert_eq!((store.position(), load::switches(store.scene())), (before, None));
}

#[test]
fn the_chart_opens_with_a_run_under_load_and_closes_with_any_other() {
    let mut store = Store::with_scenario("failover");
    assert_eq!(store.screen().tab(), Tab::Chart);
    store.reduce(Run::SetNodes(3));
    assert_eq!(store.screen().tab(), Tab::Network);
}
