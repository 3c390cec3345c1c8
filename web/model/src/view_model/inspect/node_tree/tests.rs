//! Tests of the Node tab on real runs.
use super::*;
use crate::action::{Client, Command, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use cluster::event::{Event, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::view::HostStage;
use script::library;
use std::collections::BTreeSet;

/// An etcd test script with asynchronous storage writes, in which the leader has a pending Ready at
/// some steps.
const INTERACTION: &str = "add-nodes 2 voters=(1,2) index=2 async-storage-writes=true\n\n\
                           campaign 1\n\nstabilize\n\npropose 1 a\n\nstabilize\n";

/// Returns every row of the tab, after expanding all branches.
fn all_rows(store: &mut Store) -> Vec<RowVm> {
    let node = store.screen().inspected_node().expect("there is a node");
    for field in fields::tree(store.lab(), node, store.screen().depth()) {
        let (path, expand) = (field.path, Some(true));
        store.reduce(Select::FieldRow { path, expand });
    }
    tab(store).rows
}

fn tab(store: &Store) -> NodeTreeVm {
    node_tree(store.scene(), store.screen(), &store.playback, &store.selection, &store.view)
        .expect("there is a node")
}

/// Returns a row's value as it is shown, with `*` if it is new and `•` if it hides a change.
fn shown(rows: &[RowVm], path: &str) -> String {
    let row = rows.iter().find(|row| row.path == path);
    let row = row.unwrap_or_else(|| panic!("no row {path}"));
    match &row.change {
        RowChange::None => row.value.clone(),
        RowChange::Hidden => format!("•{}", row.value),
        RowChange::New => format!("*{}", row.value),
        RowChange::From(old) => format!("{old} → {}", row.value),
    }
}

#[track_caller]
fn assert_rows(rows: &[RowVm], expected: &[(&str, &str)]) {
    for (path, value) in expected {
        assert_eq!(shown(rows, path), *value, "{path}");
    }
}

fn roots(store: &Store) -> Vec<String> {
    let roots = tab(store).rows.into_iter().filter(|row| row.depth == 0);
    roots.map(|row| row.path).collect()
}

/// Returns a store whose leader has just accepted a proposal, and the leader.
fn proposed() -> (Store, u64) {
    let mut store = Store::fresh();
    store.reduce(Client::ProposeDraft);
    expand_loop(&mut store);
    let leader = store.run.leader().expect("there is a leader");
    (store, leader)
}

fn expand_loop(store: &mut Store) {
    store.reduce(Select::Field(Some("host".to_owned())));
    store.reduce(Select::Field(None));
}

fn run_to(store: &mut Store, node: u64, stage: HostStage) {
    store.reduce(Time::RunToStage { node, stage });
}

fn at_mark(scenario: &str, mark: &str, node: u64) -> Store {
    let mut store = Store::with_scenario(scenario);
    let position = store.run.timeline.named(mark).expect("the mark exists");
    store.reduce(Time::Seek(position));
    store.reduce(Select::Inspect(Some(node)));
    expand_loop(&mut store);
    store
}

fn selected_target(store: &Store) -> Option<(u64, Target)> {
    let (node, field) = selected_field(store.scene(), store.screen(), &store.selection)?;
    Some((node, field.target?))
}

#[test]
fn a_proposal_changes_unstable_and_the_pending_ready() {
    let (store, leader) = proposed();
    let tab = tab(&store);
    assert_eq!(tab.node, labels::node(leader));
    assert_rows(
        &tab.rows,
        &[
            ("raftLog.lastIndex", "1 → 2"),
            ("raftLog.committed", "1"),
            ("raftLog.unstable.offset", "2"),
            ("raftLog.unstable.entries", "[] → [2]"),
            ("raftLog.Storage", "dummy 0, [1]"),
            ("Ready", "not taken yet"),
            ("Ready.Entries", "[] → [2]"),
            ("Ready.Messages", "[] → [MsgApp ×2]"),
            ("Ready.MustSync", "false → true"),
            ("host.TakeReady", "next"),
            ("host.WalSync", "to do"),
            ("host.Apply", "not needed"),
            // The HardState that committed entry 1 needed no fsync.
            ("WAL", "1 not fsynced"),
        ],
    );
    assert!(shown(&tab.rows, "raft").starts_with('•'), "msgs changed");
    assert!(shown(&tab.rows, "trk").starts_with('•'), "Next changed");
}

#[test]
fn a_ready_keeps_its_fields_until_advance() {
    let (mut store, leader) = proposed();
    run_to(&mut store, leader, HostStage::WalSave);
    assert_rows(
        &all_rows(&mut store),
        &[
            ("raft.msgs", "[]"),
            ("host.TakeReady", "done"),
            ("host.WalSave", "*just ran"),
            ("host.WalSync", "next"),
            ("host.outbox", "[MsgApp ×2]"),
            ("WAL.records.i2t1", "*written"),
        ],
    );
    run_to(&mut store, leader, HostStage::WalSync);
    assert_rows(&tab(&store).rows, &[("WAL.records.i2t1", "written → fsynced")]);
    run_to(&mut store, leader, HostStage::Send);
    assert_rows(
        &tab(&store).rows,
        &[
            ("Ready", "being handled"),
            ("Ready.Messages", "[MsgApp ×2]"),
            ("host.outbox", "[MsgApp ×2] → []"),
        ],
    );
    run_to(&mut store, leader, HostStage::Advance);
    assert_rows(
        &tab(&store).rows,
        &[("raftLog.unstable.offset", "2 → 3"), ("host.Advance", "*just ran")],
    );
    run_to(&mut store, leader, HostStage::Apply);
    assert_rows(&all_rows(&mut store), &[("Ready.CommittedEntries", "[2]"), ("kvStore.kx", "*1")]);
}

#[test]
fn the_tab_follows_the_acting_node_until_one_is_pinned() {
    let (mut store, leader) = proposed();
    let mut seen = BTreeSet::new();
    for _ in 0..20 {
        store.reduce(Time::Step);
        seen.insert(tab(&store).node);
    }
    assert_eq!(seen.len(), 3);
    store.reduce(Select::Inspect(Some(leader)));
    for _ in 0..20 {
        store.reduce(Time::Back);
        assert_eq!(tab(&store).node, labels::node(leader));
    }
    store.reduce(Select::Inspect(None));
    assert!(tab(&store).choices[0].selected);
}

#[test]
fn selecting_a_field_expands_its_ancestors_and_gives_its_target_in_the_diagram() {
    let (mut store, leader) = proposed();
    let follower = leader % 3 + 1;
    let path = format!("trk.Progress.{follower}.Next");
    store.reduce(Select::Field(Some(path.clone())));
    let rows = tab(&store).rows;
    assert_eq!(shown(&rows, &path), "2 → 3");
    let selected = rows.iter().filter(|row| row.is_selected);
    assert_eq!(Vec::from_iter(selected.map(|row| &row.path)), [&path]);
    assert_eq!(selected_target(&store), Some((leader, Target::Next(follower))));
    store.reduce(Select::Field(Some("no.such.field".to_owned())));
    assert_eq!(selected_target(&store), None);
}

#[test]
fn a_restart_shows_what_it_read_and_the_commit_index_that_it_lost() {
    let (mut store, leader) = proposed();
    run_to(&mut store, leader, HostStage::Apply);
    store.reduce(Input::Node(leader, NodeInput::Crash));
    assert_eq!(roots(&store), ["replayWAL", "WAL"]);
    assert!(tab(&store).inside.unwrap().note.is_some_and(|note| note.contains("down")));
    store.reduce(Input::Node(leader, NodeInput::Restart));
    assert_rows(
        &tab(&store).rows,
        &[
            ("replayWAL.snapshot", "nil"),
            ("replayWAL.ents", "[1–2]"),
            ("replayWAL.committed", "1 (2 before the crash)"),
            ("raftLog.committed", "*1"),
        ],
    );
}

#[test]
fn the_dummy_entry_has_the_position_of_the_snapshot_after_a_restart() {
    let rows = all_rows(&mut at_mark("restart", "replayed", 3));
    assert_rows(
        &rows,
        &[
            ("replayWAL.snapshot", "Index 3, Term 1"),
            ("raftLog.Storage.ents.dummy", "*Index 3, Term 1"),
            ("raftLog.Storage.FirstIndex", "*4"),
        ],
    );
}

#[test]
fn storage_threads_have_their_own_stages_and_queues() {
    let rows = tab(&at_mark("async-writes", "written", 1)).rows;
    assert_rows(
        &rows,
        &[
            ("host.appendThread.queue", "[MsgStorageAppend]"),
            ("host.appendThread.WalSave", "*just ran"),
            ("host.appendThread.WalSync", "next"),
            ("host.applyThread", "idle"),
        ],
    );
    assert!(rows.iter().all(|row| row.path != "host.Advance"));
}

#[test]
fn a_membership_change_is_marked_conf_in_the_wal_and_sets_pending_conf_index() {
    let mut store = Store::fresh();
    let leader = store.run.leader().expect("there is a leader");
    store.reduce(Command::ChangeMembership(format!("r{}", leader % 3 + 1)));
    run_to(&mut store, leader, HostStage::WalSave);
    let rows = all_rows(&mut store);
    let record = rows.iter().find(|row| row.path == "WAL.records.i2t1");
    assert_eq!(record.map(|row| &*row.detail), Some("Index 2, Term 1, conf"));
    assert_eq!(shown(&rows, "raft.pendingConfIndex"), "2");
}

#[test]
fn scripts_traces_and_the_paper_view_have_only_their_own_parts() {
    let mut store = Store::fresh();
    store.open_script_text(INTERACTION);
    store.repeat(2, Time::Step);
    let parts = ["raft", "raftLog", "Ready", "host", "trk", "readOnly", "History"];
    assert_eq!(roots(&store), parts);
    assert!(tab(&store).note.is_some_and(|note| note.contains("no WAL")));
    store.open_script_text(r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#);
    store.reduce(Time::End);
    assert!(!roots(&store).iter().any(|root| root == "Ready" || root == "WAL"));
    assert!(shown(&tab(&store).rows, "raft.state").ends_with("StateLeader"));
    assert!(tab(&store).note.is_some_and(|note| note.contains("trace")));
    let (mut store, _) = proposed();
    store.reduce(View::Depth(Depth::Paper));
    assert_eq!(
        roots(&store).join(" "),
        "currentTerm votedFor log commitIndex lastApplied nextIndex matchIndex kvStore"
    );
}

/// Calls `visit` at every position of some runs that together use every field, with the node that
/// acted in the step.
fn for_each_step(mut visit: impl FnMut(&timeline::Timeline, u64)) {
    let scenarios = [
        "async-writes",
        "compaction",
        "follower-into-snapshot",
        "joint-auto-leave",
        "etcd-server",
        "figure-8",
        "pause",
        "restart",
        "torn-tail",
    ];
    let sources = scenarios.map(|id| library::source(id).expect("the scenario is built in"));
    let reads = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nget 1 x read=index\nstabilize\n";
    let trace = r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#;
    let long = "cluster nodes=1 clock=off\ncampaign 1\nstabilize\n".to_owned()
        + &"propose 1 x=1\n".repeat(20);
    for source in sources.into_iter().chain([reads, INTERACTION, trace, &long]) {
        let mut store = Store::fresh();
        store.open_script_text(source);
        let timeline = &mut store.run.timeline;
        timeline.play_to(usize::MAX);
        timeline.seek(0);
        while timeline.position() < timeline.len() {
            timeline.step();
            visit(timeline, timeline.summary_at(timeline.position()).node);
        }
    }
}

#[test]
fn every_field_has_a_usable_path_and_an_explanation_in_every_language() {
    let mut used = BTreeSet::new();
    for_each_step(|timeline, node| {
        for view in [Depth::Etcd, Depth::Paper] {
            let mut paths = BTreeSet::new();
            for field in fields::tree(timeline.lab(), node, view) {
                let is_plain = |letter: char| letter.is_ascii_alphanumeric() || letter == '.';
                assert!(field.path.chars().all(is_plain), "{}", field.path);
                assert!(paths.insert(field.path.clone()), "{} twice", field.path);
                used.insert(field.explanation);
            }
        }
    });
    for locale in Locale::all() {
        let texts = tables::texts(Table::Fields, locale).expect("the table exists");
        let explained: BTreeSet<String> = texts.keys().cloned().collect();
        let differing = Vec::from_iter(explained.symmetric_difference(&used));
        assert!(differing.is_empty(), "{}: {differing:?}", locale.tag());
    }
}

#[test]
fn the_pending_ready_is_the_one_that_the_host_then_takes() {
    let mut count = 0;
    for_each_step(|timeline, node| {
        let is_taken = |event: &Event| {
            matches!(event, Event::Node(NodeEvent::StageDone { stage: HostStage::TakeReady, .. }))
        };
        if !timeline.events().iter().any(is_taken) || timeline.lab().is_script() {
            return;
        }
        let before = timeline.previous_lab().expect("a step has run");
        let unchanged = before.clone();
        let mut pending = before.internals(node).and_then(|view| view.ready);
        assert!(before == unchanged, "looking at a Ready changes nothing");
        // With asynchronous writes, a Ready without messages is finished at once.
        if let Some(taken) = timeline.lab().internals(node).and_then(|view| view.ready) {
            pending.iter_mut().for_each(|ready| ready.stages_done += 1);
            assert_eq!(pending, Some(taken));
            count += 1;
        }
    });
    assert!(count > 100, "{count}");
}
