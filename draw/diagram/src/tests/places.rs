//! Tests of the `unstable`, `Storage` and WAL rows of an opened lane.
use super::random::{PANES, random_input};
use super::*;
use crate::request::disclosure::Disclosure;
use cluster::prng::Prng;
use cluster::view::{EntryView, NodeView, WalRecordView};
use std::collections::BTreeSet;
use test_support::sweep;

/// A pane that is large enough to show every entry of the random runs.
const HUGE: PaneSize = PaneSize::new(4000.0, 2000.0);

/// n3 has fsynced y=2 of term 1, and has just received the no-op of term 2 at the same index.
const OVERTAKEN: &str = "cluster nodes=5 seed=35 clock=off\ncampaign 1\nstabilize\n\
    propose 1 y=2\nstabilize 1\ndrop to=(2,4,5)\ndeliver to=3\nstage 3 3\ncrash 1\ncampaign 2\n\
    stage 2 5\ndrop to=3\nstabilize 2 4 5\ndeliver to=3 type=MsgApp\n";

fn opened(run: &Timeline, node: u64) -> Request<'_> {
    let mut request = of_run(run);
    request.look.diagram = crate::request::look::Diagram::Storage;
    request.look.focus = vec![node];
    request
}

/// A drawn entry.
#[derive(Debug, PartialEq)]
struct Drawn {
    row: usize,
    index: u64,
    term: u64,
    variant: &'static str,
}

fn cells(lane: &Drawing) -> Vec<Drawn> {
    let cells = lane.groups.iter().filter(|it| matches!(it.role, Role::Cell | Role::DeletedCell));
    let drawn = |cell: &Group| Drawn {
        row: cell.row,
        index: cell.id,
        term: cell.texts().next().unwrap().words.parse().unwrap(),
        variant: cell.variant,
    };
    cells.map(drawn).collect()
}

fn describe_rows(request: &Request, node: u64) -> String {
    let vm = checked(request, PaneSize::new(903.0, 644.0));
    let lane = vm.lane(node);
    let cell =
        |it: &Drawn| format!("row {}: {} of term {}, {}\n", it.row, it.index, it.term, it.variant);
    let words = [Role::Value, Role::Disk, Role::Caption].map(|role| lane.words(role) + "\n");
    cells(lane).iter().map(cell).chain(words).collect()
}

#[test]
fn a_stale_entry_is_drawn_under_its_replacement() {
    let run = run_to_end(OVERTAKEN);
    expect![[r#"
        row 0: 2 of term 2, cell--unstable
        row 1: 1 of term 1, cell--stored
        row 2: 1 of term 1, cell--stored
        row 2: 2 of term 1, is-stale
        Storage 1–1 | unstable, offset 2* | committed 1 | applied 1
        WAL 1–2 | memory | lost in a crash | disk | keeps fsynced data | HardState: Term 1, Vote n1, Commit 1
        replaced y=2 | overridden by unstable from index 2 | stale: still on disk, no longer in the log | Next 2: checks entry 1
    "#]].assert_eq(&describe_rows(&opened(&run, 3), 3));
}

#[test]
fn a_repeated_index_starts_another_row_of_the_wal() {
    let run = run_to_end(&format!("{OVERTAKEN}stabilize 2 3 4 5\n"));
    expect![[r#"
        row 1: 1 of term 1, cell--stored
        row 1: 2 of term 2, cell--stored
        row 2: 1 of term 1, cell--stored
        row 2: 2 of term 1, is-stale
        row 3: 2 of term 2, cell--stored
        Storage 1–2 | unstable, offset 3 | committed 2 | applied 2
        WAL 1–2 | memory | lost in a crash | disk | keeps fsynced data | HardState: Term 2, Vote none, Commit 1 (not yet fsynced: Commit 2) | empty
        stale: a later record replaces it
    "#]]
    .assert_eq(&describe_rows(&opened(&run, 3), 3));
}

#[test]
fn a_crash_leaves_only_the_fsynced_records() {
    let written = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\npropose 1 x=1\nstage 1 2\n";
    let [before, after] = [written, &format!("{written}crash 1\n")].map(run_to_end);
    expect![[r#"
        row 0: 2 of term 1, cell--unstable
        row 1: 1 of term 1, cell--stored
        row 2: 1 of term 1, cell--stored
        row 2: 2 of term 1, cell--written
        Storage 1–1 | unstable, offset 2 | committed 1 | applied 1
        WAL 1–2 | memory | lost in a crash | disk | keeps fsynced data | HardState: Term 1, Vote n1, Commit 0 (not yet fsynced: Commit 1)

    "#]]
    .assert_eq(&describe_rows(&opened(&before, 1), 1));
    expect![[r#"
        row 0: 2 of term 1, is-struck
        row 2: 1 of term 1, cell--stored
        Storage none | unstable none
        WAL 1–1 | memory | lost in a crash | disk | keeps fsynced data | HardState: Term 1, Vote n1, Commit 0 | empty
        lost: never fsynced | a crash empties the memory
    "#]]
    .assert_eq(&describe_rows(&opened(&after, 1), 1));
}

#[test]
fn an_open_question_hides_which_copy_of_an_entry_is_stale() {
    let run = run_to_end(OVERTAKEN);
    let mut request = opened(&run, 3);
    request.disclosure = Disclosure::NO_VERDICTS;
    let vm = checked(&request, APP);
    assert_eq!(vm.all(Role::Shadow).chain(vm.all(Role::DeletedCell)).count(), 0);
    assert!(!vm.text.nodes.rows[2].concat().contains("stale"));
}

#[test]
fn a_screen_reader_gets_each_row() {
    let run = run_to_end(OVERTAKEN);
    let vm = checked(&opened(&run, 3), APP);
    expect!["Its state machine is empty. Ready: send 1 MsgAppResp. unstable: entry 2 (term 2, no-op). replaced y=2. Storage: entry 1 (term 1, no-op). overridden by unstable from index 2. WAL: entry 1 (term 1, no-op), stale entry 2 (term 1, y=2). stale: still on disk, no longer in the log. HardState: Term 1, Vote n1, Commit 1. Next 2: checks entry 1."].assert_eq(vm.text.nodes.rows[2].last().unwrap());
}

/// Compares the `unstable` and `Storage` rows with the fields that the inspector shows.
fn check_memory(run: &Timeline, node: u64, lane: &Drawing) {
    let drawn = |row: usize| {
        let cells = cells(lane).into_iter().filter(|it| it.row == row && it.variant != "is-struck");
        Vec::from_iter(cells.map(|it| (it.index, it.term)))
    };
    let has_snapshot = |row: usize| lane.all(Role::Snapshot).any(|it| it.row == row);
    let ids = |entries: &[EntryView]| Vec::from_iter(entries.iter().map(|it| (it.index, it.term)));
    let Some(state) = run.lab().internals(node) else {
        return assert!((0..2).all(|row| drawn(row).is_empty() && !has_snapshot(row)));
    };
    let log = run.lab().nodes().into_iter().find(|it| it.id == node).unwrap().log;
    assert_eq!(drawn(0).len() as u64, log.last + 1 - log.unstable_offset);
    assert!(drawn(0).ends_with(&ids(&state.unstable.last_entries)));
    assert_eq!(has_snapshot(0), state.unstable.snapshot.is_some());
    let stored = ids(&state.storage.last_entries);
    let count = stored.last().map_or(0, |(index, _)| index - state.storage.dummy.index);
    assert!(drawn(1).ends_with(&stored) && drawn(1).len() as u64 == count);
    assert_eq!(has_snapshot(1), state.storage.dummy.index > 0);
    for cell in cells(lane).iter().filter(|it| it.row == 1) {
        let is_in_log =
            ids(&run.lab().entries(node, cell.index..=cell.index)) == [(cell.index, cell.term)];
        assert_eq!(cell.variant == "is-stale", !is_in_log, "{cell:?}");
    }
}

/// Compares the WAL rows with the node's WAL records, newest first. Stops at a snapshot or at the
/// third overwrite, because the diagram omits older records.
fn check_disk(node: &NodeView, lane: &Drawing) {
    let mut drawn = Vec::from_iter(cells(lane).into_iter().filter(|it| it.row >= 2));
    let torn = drawn.pop_if(|it| it.variant == "is-torn");
    assert!(torn.is_none() || node.host.wal_torn);
    assert_eq!(lane.words(Role::Caption).contains("torn"), node.host.wal_torn);
    assert!(
        drawn.last().is_none_or(|it| it.index == node.host.wal_last)
            || lane.all(Role::Snapshot).count() > 0
    );

    let has_snapshot =
        |(record, _): &(WalRecordView, bool)| matches!(record, WalRecordView::Snapshot { .. });
    let records = node.host.wal_records.rsplit(has_snapshot).next().unwrap();
    let (mut lowest_later, mut later, mut overwrites) = (u64::MAX, u64::MAX, 0);
    for &(record, is_synced) in records.iter().rev() {
        let WalRecordView::Entry { index, term } = record else { continue };
        overwrites += usize::from(later <= index);
        if overwrites > 2 || node.host.snapshots.iter().any(|file| index <= file.index) {
            break;
        }
        let cell = drawn.pop().unwrap_or_else(|| panic!("{record:?} has no cell"));
        assert_eq!((cell.index, cell.term), (index, term));
        if lowest_later <= index {
            assert_eq!(cell.variant, "is-stale");
        } else if cell.variant != "is-stale" {
            assert_eq!(cell.variant, if is_synced { "cell--stored" } else { "cell--written" });
        }
        (lowest_later, later) = (lowest_later.min(index), index);
    }
}

fn writing_node(event: &Event) -> Option<u64> {
    match event {
        Event::Node(NodeEvent::StageDone { node, work, .. }) => {
            (work.entries.is_some() || work.snapshot.is_some()).then_some(*node)
        }
        _ => None,
    }
}

#[test]
fn in_random_runs_with_crashes_the_rows_are_the_real_unstable_storage_and_disk() {
    let settings = [
        "",
        "torn-tail=true",
        "async-writes=true",
        "snapshots=3/1 torn-tail=true",
        "host=etcdserver snapshots=3/1",
        "bootstrap=true torn-tail=true",
    ];
    // In these runs, the state machine is beyond a replaced entry, two leaders have queued appends,
    // and a Ready waits for the apply thread.
    let seen = sweep::map(sweep::seeds(200).chain([622, 786, 1_252]), |seed| {
        let setting = settings[seed as usize % settings.len()];
        let mut seen = BTreeSet::new();
        let (mut rng, mut oracle) = (Prng::stream(seed, 1), Oracle::default());
        let mut run =
            run_to_end(&format!("cluster nodes=3 seed={seed} {setting}\ncampaign 1\nrun 200ms\n"));
        for step in 0..600 {
            let node = 1 + rng.below(3);
            let is_writing = run
                .lab()
                .nodes()
                .iter()
                .any(|it| it.id == node && it.host.wal_last > it.host.wal_synced);
            let input = match rng.below(20) {
                0..3 if is_writing => Input::Node(node, NodeInput::Crash),
                0..8 => random_input(&mut rng, &run, 3),
                8 if step % 2 == 0 => Input::Node(node, NodeInput::Propose { data: "x=1".into() }),
                9 if step % 4 == 0 => Input::Node(node, NodeInput::Restart),
                10 if step % 8 == 0 => Input::Node(node, NodeInput::Campaign),
                _ => Input::Next,
            };
            if run.push(input).is_err() {
                continue;
            }
            // Few steps write to a disk, so the picture is of the node that does.
            let writer = run.events().iter().find_map(writing_node).filter(|_| step % 3 == 0);
            let Some(node) = writer.or((step % 12 == 0).then_some(node)) else { continue };
            let mut request = opened(&run, node);
            let vm = checked(&request, HUGE);
            check_memory(&run, node, vm.lane(node));
            check_disk(Context::new(&request).run.node(node).unwrap(), vm.lane(node));
            seen.extend(cells(vm.lane(node)).iter().map(|it| (it.row.min(3), it.variant)));
            seen.extend(vm.lane(node).all(Role::Snapshot).map(|it| (it.row.min(3), "snapshot")));
            seen.extend(vm.lane(node).all(Role::Move).map(|it| (0, it.variant)));
            assert_eq!(oracle.faults(&run, &vm), [""; 0], "seed {seed}: {:?}", run.events());

            request.locale = [Locale::EN, Locale::ZH][rng.below(2) as usize];
            match rng.below(4) {
                0 => request.look.focus.clear(),
                2 => (request.room.fit, request.room.prefers_commands) = (Fit::Tight, true),
                1 => {
                    about_subject(&mut request);
                    request.details.focus_only_opens = true;
                }
                _ => {}
            }
            checked(&request, PANES[rng.below(PANES.len() as u64) as usize]);
        }
        seen
    });
    let seen = BTreeSet::from_iter(seen.into_iter().flatten());
    let in_memory = [(0, "cell--unstable"), (0, "snapshot"), (1, "is-stale"), (1, "snapshot")];
    let on_disk = [(2, "cell--written"), (2, "is-torn"), (2, "is-stale"), (3, "cell--stored")];
    let arrows = [(0, "is-write"), (0, "is-fsync"), (0, "is-copy")];
    for kind in in_memory.into_iter().chain(on_disk).chain(arrows) {
        assert!(
            seen.contains(&kind) || !sweep::has_known_coverage(),
            "{kind:?} is not among {seen:?}"
        );
    }
}
