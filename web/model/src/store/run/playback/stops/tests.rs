use crate::action::{Run, Time, View};
use crate::store::Store;
use crate::store::base::prefs::{Depth, StopAt};
use crate::store::screen::sizes::Size;
use crate::view_model::log_diagram::log_diagram;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use diagram::Group;
use expect_test::expect;

const PANE: Size = Size::new(1000.0, 600.0);

const NO_LEADER: &str = "cluster nodes=3\nrepeat 12 put 1 x={n}\n";

fn at_start(script: &str) -> Store {
    let mut store = Store::fresh();
    store.open_script_text(script);
    store.reduce(View::StepSize(StopAt::Headline));
    store.reduce(Time::Seek(0));
    store
}

/// Takes some steps, and returns the position and the headline of each stop.
fn stops(store: &mut Store, count: usize, step: Time) -> Vec<String> {
    let stop = |_| {
        store.reduce(step.clone());
        let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        format!("{}: {}", store.position(), plain(&vm.headline))
    };
    (0..count).map(stop).collect()
}

#[test]
fn the_rest_of_a_series_is_one_stop_in_both_directions() {
    let mut store = at_start(&format!("{NO_LEADER}crash 2"));
    let mut forward = stops(&mut store, 4, Time::Step);
    expect![[r#"
        1: The proposal x=1 waits at n1.
        2: The proposal x=2 waits at n1.
        12: 10 more proposals (x=3 to x=12) wait at n1.
        13: n2 crashes. The data on its disk is intact."#]]
    .assert_eq(&forward.join("\n"));
    forward.pop();
    forward.reverse();
    assert_eq!(stops(&mut store, 3, Time::Back), forward);
}

#[test]
fn a_series_ends_at_a_mark_a_fault_and_another_node() {
    for (between, expected) in [
        ("", [1, 2, 10, 0]),
        ("mark here", [1, 2, 5, 6]),
        ("crash 3", [1, 2, 5, 6]),
        ("put 2 z=1", [1, 2, 5, 6]),
    ] {
        let script =
            format!("cluster nodes=3\nrepeat 5 put 1 x={{n}}\n{between}\nrepeat 5 put 1 y={{n}}");
        let mut store = at_start(&script);
        for position in expected.into_iter().filter(|it| *it > 0) {
            store.reduce(Time::Step);
            assert_eq!(store.position(), position, "{between}");
        }
    }
}

#[test]
fn a_finer_step_size_stops_within_a_series() {
    let mut store = at_start(NO_LEADER);
    store.repeat(3, Time::Step);
    store.reduce(View::StepSize(StopAt::Event));
    expect!["11: The proposal x=11 waits at n1."].assert_eq(&stops(&mut store, 1, Time::Back)[0]);
}

fn at_mark_from(script: &str) -> Store {
    let mut store = at_start(script);
    store.reduce(View::Depth(Depth::Etcd));
    store.reduce(Time::Seek(store.run.timeline.named("from").unwrap()));
    store
}

#[test]
fn further_commits_and_applies_are_summed_up() {
    let mut store = at_mark_from(include_str!("later-commits-are-skipped.raft"));
    expect![[r#"
        90: n1 knows that entries 2–3 are committed.
        91: n1 knows that x=3 is committed.
        99: n1 moves applied to 4.
        102: n2 learns that x=3 is committed.
        110: n2 moves applied to 4.
        115: n3 moves applied to 4.
        121: x=1, x=2, x=3 are committed and applied on every node."#]]
    .assert_eq(&stops(&mut store, 7, Time::Step).join("\n"));
}

#[test]
fn a_stop_has_the_same_sentence_and_picture_after_a_reload() {
    let mut store = at_mark_from(include_str!("burst.raft"));
    let screen = |store: &Store| {
        let vm = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        let diagram = log_diagram(store, PANE);
        let groups = diagram.drawings().flat_map(|drawing| &drawing.groups);
        (vm.headline, vm.explanation, Vec::from_iter(groups.map(Group::words)))
    };
    let mut told = Vec::new();
    while !told.last().is_some_and(|it: &String| it.contains("on every node")) {
        told.extend(stops(&mut store, 1, Time::Step));
        let mut reloaded = Store::with_options(&[("depth", "etcd")]);
        assert!(reloaded.resume(&store.work().text_for_reload().unwrap().unwrap()));
        assert_eq!(screen(&reloaded), screen(&store));
    }
    expect![[r#"
        131: n1 appends x=1 to its log as entry 2.
        132: n1 appends x=2 to its log as entry 3.
        170: n1 appends 38 more values to its log: x=3 to x=40.
        174: n1 appends entries 2–41 to Storage.
        175: n1 sends entries 2–9 to n2, n3.
        176: Entries 2–41 leave n1’s unstable.
        177: n3’s MsgHeartbeatResp makes n1 check on that follower’s log.
        200: Entries 2–3 are on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet.
        236: n1 knows that x=1 is committed.
        239: n1 sends entries 10–41 to n2.
        240: The client receives the response to x=1.
        247: n1 knows that x=2 is committed.
        254: The client receives the responses to 4 writes: x=2 to x=5.
        268: n1 knows that entries 2–9 are committed.
        280: The client receives the responses to 3 more writes: x=6, x=7, x=8.
        282: n2 learns that x=1 is committed.
        294: Entries 10–41 are on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet.
        295: n2 appends entries 10–41 to Storage.
        298: n2 moves applied to 2.
        311: n3 appends entries 2–41 to Storage.
        340: n1, n2, n3 move applied to 9.
        346: n1 knows that entries 10–41 are committed.
        351: The client receives the responses to 32 writes: x=9 to x=40.
        352: n1 moves applied to 41.
        376: n3 moves applied to 41.
        377: n2 learns that entries 10–41 are committed.
        382: n2 moves applied to 41.
        394: x=1 to x=40 are committed and applied on every node."#]]
    .assert_eq(&told.join("\n"));
}

#[test]
fn each_marker_of_a_write_is_highlighted_at_its_own_stop() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    store.reduce(View::StepSize(StopAt::Headline));
    let stop = |_| {
        let headline = stops(&mut store, 1, Time::Step).remove(0);
        let diagram = log_diagram(&store, PANE);
        let groups = diagram.drawings().flat_map(|drawing| &drawing.groups);
        let lit = Vec::from_iter(groups.filter(|it| it.has_class("lit")).map(Group::words));
        format!("{headline} {lit:?}")
    };
    expect![[r#"
        53: n1 appends x=1 to Storage. ["Storage 1–7"]
        54: n1 sends x=1 to n2. []
        55: x=1 leaves n1’s unstable. ["unstable none"]
        56: n2 appends x=1 in memory (unstable). ["unstable from 7"]
        59: x=1 is on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet. []
        60: n2 appends x=1 to Storage. ["Storage 1–7"]
        62: x=1 leaves n2’s unstable. ["unstable none"]
        63: n1 knows that x=1 is committed. ["committed 7", "Inflights 0/8", "Match 7"]
        68: n1 moves applied to 7. ["applied 7"]
        69: n2 learns that x=1 is committed. ["committed 7"]
        74: n2 moves applied to 7. ["applied 7"]
        75: x=1 is committed and applied on n1, n2. []"#]]
    .assert_eq(&Vec::from_iter((0..12).map(stop)).join("\n"));
}

#[test]
fn the_arrows_move_from_caption_to_caption_in_the_transitions() {
    let mut store = at_start(NO_LEADER);
    store.reduce(Run::WatchTransitions);
    let mut forward = stops(&mut store, 9, Time::Step);
    for (number, stop) in (2..).zip(&forward) {
        assert!(stop.contains(&format!(": {number}/10 · ")), "{stop}");
    }
    forward.pop();
    forward.reverse();
    assert_eq!(stops(&mut store, 8, Time::Back), forward);
}

#[test]
fn play_narrates_the_rest_of_a_series_at_its_end() {
    let mut store = at_start(&format!("{NO_LEADER}clock off"));
    store.reduce(Time::TogglePlay);
    let told = store.watch_playback();
    let waits = Vec::from_iter(told.iter().filter(|it| it.contains(" at n1")).cloned());
    expect![[r#"
        The proposal x=1 waits at n1.
        The proposal x=2 waits at n1.
        10 more proposals (x=3 to x=12) wait at n1."#]]
    .assert_eq(&waits.join("\n"));
}

#[test]
fn preparing_a_step_back_ends_and_changes_no_stop() {
    let script = "cluster nodes=3\nrun until leader\nrepeat 9 put leader x={n}\nrun 9s\ncrash 2";
    let [mut prepared, mut unprepared] = [(); 2].map(|()| at_start(script));
    for store in [&mut prepared, &mut unprepared] {
        store.reduce(Time::Seek(store.run.timeline.len()));
    }
    assert!(prepared.can_prepare_step_back());
    while prepared.position() > 0 {
        for _ in 0..prepared.position() {
            prepared.prepare_step_back();
        }
        assert!(!prepared.can_prepare_step_back());
        assert_eq!(stops(&mut prepared, 1, Time::Back), stops(&mut unprepared, 1, Time::Back));
    }
}
