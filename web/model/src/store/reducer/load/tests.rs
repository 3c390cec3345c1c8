//! Tests a cluster that runs by itself: its switch, Play and *Skip 10 s*.

use crate::action::{Command, Run, Shortcut, Time, View};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::prefs::{Motion, StopAt, Tab};
use crate::store::base::speed::Speed;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::view_model::toolbar::steady_writes;
use crate::view_model::{history, narration};
use ::narration::rich_text::plain;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use test_support::sweep;

fn running() -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.reduce_from_user(Run::LetItRun.into());
    store
}

fn headline(store: &Store) -> String {
    let vm = narration::narration(store.scene(), store.screen(), &store.playback, &store.selection);
    plain(&vm.headline)
}

/// Plays for some virtual time. Returns each new headline, and whether Play has waited at it.
fn play_for(store: &mut Store, ms: u64) -> Vec<(bool, String)> {
    let (end_ms, mut seen) = (store.lab().now_ms() + ms, Vec::new());
    while store.lab().now_ms() < end_ms {
        assert!(store.playback.is_playing(), "{seen:?}");
        seen.push((store.playback.is_holding(), headline(store)));
        store.reduce(Time::Elapsed(100.0));
    }
    seen.dedup();
    seen
}

#[test]
fn play_waits_only_at_turning_points_and_otherwise_shows_the_state() {
    let mut store = running();
    assert_eq!((store.lab().nodes().len(), store.screen().tab()), (5, Tab::Network));
    assert!(store.screen().has_chart_as_timeline() && store.lab().finished_request_count() > 10);
    let mut seen = play_for(&mut store, 3_000);
    store.reduce_from_user(Command::OnSelected(Shortcut::Crash).into());
    seen.extend(play_for(&mut store, 5_000));
    store.reduce_from_user(Command::OnSelected(Shortcut::Restart).into());
    seen.extend(play_for(&mut store, 2_000));
    let line = |(waits, text): (bool, String)| {
        format!("{} {text}\n", if waits { "waits" } else { "plays" })
    };
    expect_test::expect![[r#"
        plays Writes commit, with n3 as the leader.
        waits n3 crashes and loses G=1.
        plays n3 crashes and loses G=1.
        plays Writes find no leader, because n3 crashed at step 4768.
        waits n1 becomes the leader in term 2, with 3 of 5 votes.
        plays n1 becomes the leader in term 2, with 3 of 5 votes.
        plays n1 is the leader, and has a quorum for the writes.
        plays Writes commit, with n1 as the leader.
        waits The client gives up on H=1.
        plays The client gives up on H=1.
        plays Writes commit, with n1 as the leader.
        waits n3 restarts with last log index 30.
        plays n3 restarts with last log index 30.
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
    assert_eq!(
        steady_writes::skip_label(store.scene(), &store.playback),
        Some(format!("{percent}%"))
    );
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
    assert_eq!((store.position(), steady_writes::switches(store.scene())), (before, None));
}

#[test]
fn without_room_below_the_logs_the_chart_opens_with_a_run_under_load_and_closes_with_any_other() {
    let mut store = Store::with_scenario("failover");
    assert_eq!(store.screen().tab(), Tab::Network);
    store.reduce(View::Resized(MeasuredPane::Page, Size::new(390.0, 664.0)));
    assert_eq!((store.screen().tab(), store.screen().has_chart_as_timeline()), (Tab::Chart, false));
    store.reduce(Run::SetNodes(3));
    assert_eq!(store.screen().tab(), Tab::Network);
}

#[test]
fn a_pause_and_a_skip_keep_the_summary_and_a_step_or_a_seek_tells_one_message() {
    let (mut store, summary) = (running(), "Writes commit, with n3 as the leader.");
    for ms in 1..8 {
        play_for(&mut store, 10 * ms);
        store.reduce(Time::TogglePlay);
        assert_eq!(headline(&store), summary);
        assert!(store.playback.is_streaming(&store.run));
        store.reduce(Time::TogglePlay);
    }
    store.reduce(Time::TogglePlay);
    store.complete(Time::Skip);
    assert_eq!(headline(&store), summary);
    store.complete(Time::Seek(store.position()));
    assert!(!store.playback.is_streaming(&store.run));
}

#[test]
fn a_scenario_with_steady_writes_has_one_numbered_caption_for_each_step() {
    for id in ["pipelining", "slow-node", "failover"] {
        let mut store = Store::fresh();
        (store.playback.motion, store.view.prefs.stop) = (Motion::Reduced, StopAt::default());
        store.reduce(Run::OpenScenario(id.to_owned()));
        let count = store.run.marks().count();
        for number in 1..=count {
            assert!(
                headline(&store).starts_with(&format!("{number}/{count} · ")),
                "{}",
                headline(&store)
            );
            store.complete(Time::Step);
        }
    }
}

#[test]
fn the_requests_reach_back_to_the_writes_that_have_failed() {
    let mut store = running();
    store.reduce_from_user(Command::OnSelected(Shortcut::Crash).into());
    store.complete(Time::Skip);
    store.complete(Time::Skip);
    let rows = history::history(store.scene(), Tab::Clients, false).requests;
    assert!(rows.iter().any(|it| it.fate.contains("never")), "{rows:?}");
}

#[test]
fn the_cause_of_any_period_ends_the_list_at_its_start() {
    let mut store = running();
    store.reduce(Command::ToggleRandomFaults);
    (0..9).for_each(|_| store.complete(Time::Skip));
    let starts = store.run.with_whole_history(store.screen().depth(), |history| {
        Vec::from_iter(history.measurements.periods.all().map(|it| it.start))
    });
    let listed = history::recent(store.scene()).rows.len();
    assert!(starts.len() > listed, "{starts:?}");
    for start in starts {
        store.complete(Time::Seek(start));
        let rows = history::recent(store.scene()).rows;
        let last = rows.last().unwrap();
        assert!(last.is_current && last.target == start && last.reason.is_some());
    }
}

/// Set `RAFTGLASS_SWEEP` for more runs, and pass `--nocapture` to see the share.
#[test]
fn under_random_faults_few_bad_periods_lack_a_cause() {
    let (all, unexplained) = (AtomicUsize::new(0), AtomicUsize::new(0));
    sweep::for_each(sweep::seeds(10), |seed| {
        let mut store = Store::fresh();
        let (nodes, rate) = (3 + 2 * (seed % 3), [5, 10][seed as usize % 2]);
        store.open_script_text(&format!(
            "cluster nodes={nodes} seed={seed}\nrun until leader\nload {rate}/s"
        ));
        store.reduce(Command::ToggleRandomFaults);
        (0..3).for_each(|_| store.complete(Time::Skip));
        store.run.with_whole_history(store.screen().depth(), |history| {
            for period in history.measurements.periods.all() {
                all.fetch_add(1, Relaxed);
                unexplained.fetch_add(usize::from(!period.has_cause()), Relaxed);
            }
        });
    });
    let (all, unexplained) = (all.into_inner(), unexplained.into_inner());
    println!("{unexplained} of {all} bad periods have no cause");
    assert!(50 * unexplained < all, "{unexplained} of {all}");
}
