//! Tests the diagram's text for screen readers.
use crate::action::{Command, Time, View};
use crate::store::Store;
use crate::store::base::prefs::Depth;
use crate::view_model::log_diagram::log_diagram;
use diagram::{DiagramVm, PaneSize, TableVm};
use expect_test::expect;

fn diagram(store: &Store) -> DiagramVm {
    log_diagram(store, store.view.sizes.logs)
}

fn lines(table: &TableVm) -> String {
    let rows = std::iter::once(&table.columns).chain(&table.rows);
    rows.map(|row| row.join(" | ") + "\n").collect()
}

#[test]
fn the_start_page_is_described_in_the_terms_of_each_view() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    expect![[r#"
        Node | Role | Term and vote | Markers | The leader’s view | Faults and notes
        n1 | Leader | term 4, voted for n1 | Storage 1–6, unstable from 7, committed 6, applied 6 |  | It is cut off from n3. Its state machine has a=1, b=2, c=3. Ready: persist entry 7, send 1 MsgApp.
        n2 | Follower, election timer at 0 of 11 ticks | term 4, voted for n1 | Storage 1–6, unstable none, committed 6, applied 6 | n1’s Progress for n2: Replicate, Match (matchIndex) 6, Next (nextIndex) 8. 1 of at most 8 appends are unacknowledged. | It is cut off from n3. Its state machine has a=1, b=2, c=3.
        n3 | Follower, election timer at 0 of 10 ticks | term 2, has not voted | Storage 1–4, unstable none, committed 2, applied 2 | n1’s Progress for n3: Probe, Match (matchIndex) 0, Next (nextIndex) 6. Paused: the leader is waiting for the response to a probe. | It is cut off from n1, n2. Its state machine has a=1. Next 6: checks entry 5.
    "#]].assert_eq(&lines(&diagram(&store).text.nodes));
    store.reduce(View::Depth(Depth::Paper));
    let text = diagram(&store).text;
    expect![[r#"
        Node | Role | Term and vote | Markers | The leader’s view | Faults and notes
        n1 | Leader | term 4, voted for n1 | commitIndex 6, lastApplied 6 |  | It is cut off from n3. Its state machine has a=1, b=2, c=3.
        n2 | Follower, election timer at 0 of 11 ticks | term 4, voted for n1 | commitIndex 6, lastApplied 6 | n1 has matchIndex 6 and nextIndex 8. | It is cut off from n3. Its state machine has a=1, b=2, c=3.
        n3 | Follower, election timer at 0 of 10 ticks | term 2, has not voted | commitIndex 2, lastApplied 2 | n1 has matchIndex 0 and nextIndex 6. | It is cut off from n1, n2. Its state machine has a=1. nextIndex 6: checks entry 5.
        index | n1 | n2 | n3
        1 | term 1, no-op | term 1, no-op | term 1, no-op
        2 | term 1, a=1 | term 1, a=1 | term 1, a=1
        3 | term 3, no-op | term 3, no-op | term 2, no-op
        4 | term 3, b=2 | term 3, b=2 | term 2, z=9
        5 | term 3, c=3 | term 3, c=3 | none
        6 | term 4, no-op | term 4, no-op | none
        7 | term 4, x=1, only in memory | none | none
    "#]].assert_eq(&(lines(&text.nodes) + &lines(&text.entries)));
}

#[test]
fn the_summary_of_a_node_names_a_pause_a_stalled_disk_and_a_cut_link() {
    let mut store = Store::fresh();
    store.open_script_text(
        "cluster nodes=5\nrun until leader\npause 1\nstall-disk 2 on\ncut 3->4\n",
    );
    let summaries = diagram(&store).lanes.into_iter().map(|lane| lane.head.summary.clone() + "\n");
    expect![[r#"
        n1: Follower, term 1. Its process is paused. Its log is empty. Committed up to 0. Applied up to 0.
        n2: Follower, term 1. Its disk is stalled. Its log is empty. Committed up to 0. Applied up to 0.
        n3: Leader, term 1. It cannot send to n4. Its log covers indexes 1 to 1. Committed up to 0. Applied up to 0.
        n4: Follower, term 1. It cannot receive from n3. Its log is empty. Committed up to 0. Applied up to 0.
        n5: Follower, term 1. Its log is empty. Committed up to 0. Applied up to 0.
    "#]].assert_eq(&String::from_iter(summaries));
}

#[test]
fn each_message_in_flight_is_listed_with_its_fields() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    assert_eq!(diagram(&store).text.messages, [""; 0]);
    while store.lab().messages().is_empty() {
        store.reduce(Time::Step);
    }
    expect![[r#"
        [
            "MsgApp from n1 to n2, Term 4, Index 6, LogTerm 4, Entries [7], Commit 6",
        ]
    "#]]
    .assert_debug_eq(&diagram(&store).text.messages);
}

#[test]
fn the_rows_of_a_long_log_cover_each_index_once() {
    let mut store = Store::fresh();
    let proposals = "propose leader x=1\n".repeat(90);
    store.open_script_text(&format!(
        "cluster nodes=3\nrun until leader\n{proposals}run until quiet\n"
    ));
    let table = diagram(&store).text.entries.clone();
    let indexes = table.rows.iter().flat_map(|row| {
        let (first, last) = row[0].split_once('–').unwrap_or((&row[0], &row[0]));
        first.parse().unwrap()..=last.parse().unwrap()
    });
    assert_eq!(Vec::<u64>::from_iter(indexes), Vec::from_iter(1..=91));
    assert!(table.rows.len() < 40);
}

#[test]
fn the_election_timers_show_which_node_times_out_first() {
    let mut store = Store::fresh();
    store.open_script_text("cluster nodes=3 seed=3\nrun until now >= 900ms\n");
    let nodes = diagram(&store).text.nodes.clone();
    let timers = Vec::from_iter(nodes.rows.iter().map(|row| row[1].as_str()));
    expect![[r#"
        Follower, election timer at 10 of 17 ticks
        Follower, election timer at 9 of 11 ticks
        Follower, election timer at 9 of 17 ticks"#]]
    .assert_eq(&timers.join("\n"));
}

#[test]
fn a_log_repair_has_the_same_notes_in_every_window() {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    store.reduce(Command::Heal);
    let mut notes = Vec::new();
    while store.run.node(3).unwrap().log.applied < 7 {
        store.reduce(Time::Step);
        let nodes = diagram(&store).text.nodes.clone();
        let phone = PaneSize { width: 320.0, height: 220.0 };
        assert_eq!(log_diagram(&store, phone).text.nodes, nodes);
        notes.push(nodes.rows[2][5].clone() + "\n");
    }
    notes.dedup();
    notes.retain(|note| note != "\n");
    expect![[r#"
        Its state machine has a=1. Next 6: checks entry 5.
        Its state machine has a=1. Ready: persist HardState. Next 6: checks entry 5.
        Its state machine has a=1. Next 6: checks entry 5.
        Its state machine has a=1. Ready: send 1 MsgAppResp. Appends were rejected at these indexes: 5. no entry 5. RejectHint 4, LogTerm 2. Next 6: checks entry 5.
        Its state machine has a=1. Appends were rejected at these indexes: 5. no entry 5. RejectHint 4, LogTerm 2. Next 6: checks entry 5.
        Its state machine has a=1. Appends were rejected at these indexes: 5. no entry 5. RejectHint 4, LogTerm 2. Next 6 → 3.
        Its state machine has a=1. Ready: persist entries 3–7 and HardState, send 1 MsgAppResp, apply entries 3–7. Appends were rejected at these indexes: 5. Storage still holds the old entry 3 (term 2, no-op). Storage still holds the old entry 4 (term 2, z=9). logs agreed up to 2. stale in Storage.
        Its state machine has a=1. Ready: send 1 MsgAppResp, apply entries 3–7. Appends were rejected at these indexes: 5. Storage still holds the old entry 3 (term 2, no-op). Storage still holds the old entry 4 (term 2, z=9). logs agreed up to 2. stale in Storage. entry 7: on disk (fsynced).
        Its state machine has a=1. Ready: send 1 MsgAppResp, apply entries 3–7. Appends were rejected at these indexes: 5. The old entry 3 (term 2, no-op) was removed. The old entry 4 (term 2, z=9) was removed. logs agreed up to 2. old entries, deleted.
        Its state machine has a=1. Ready: apply entries 3–7. Appends were rejected at these indexes: 5. The old entry 3 (term 2, no-op) was removed. The old entry 4 (term 2, z=9) was removed. logs agreed up to 2. old entries, deleted.
        Its state machine has a=1, b=2, c=3, x=1. Ready: call Advance. Appends were rejected at these indexes: 5. The old entry 3 (term 2, no-op) was removed. The old entry 4 (term 2, z=9) was removed. logs agreed up to 2. old entries, deleted. the state machine has applied up to 7, but raft has not heard of that yet.
        Its state machine has a=1, b=2, c=3, x=1. Appends were rejected at these indexes: 5. The old entry 3 (term 2, no-op) was removed. The old entry 4 (term 2, z=9) was removed. logs agreed up to 2. old entries, deleted.
    "#]]
    .assert_eq(&notes.concat());
}

#[test]
fn a_folded_range_lists_its_terms() {
    let mut store = Store::fresh();
    let few_terms = "1:a ".repeat(10) + &"3:b ".repeat(30);
    let many_terms = String::from_iter((1..=20).map(|term| format!("{term}:a {term}:b ")));
    store.open_script_text(&format!(
        "cluster nodes=2 clock=off\ndisk 1 {few_terms}\ndisk 2 {many_terms}\n"
    ));
    let text = diagram(&store).text;
    let folded = text.entries.rows.iter().filter(|row| row[0].contains('–'));
    let rows = String::from_iter(folded.map(|row| row.join(" | ") + "\n"));
    expect![[r#"
        1–2 | 1–2 of term 1 | 1–2 of term 1
        4–24 | 4–10 of term 1, 11–24 of term 3 | Entries 4 to 8 are folded. 9–10 of term 5, 11–12 of term 6, 13–14 of term 7, 15–16 of term 8, 17–18 of term 9, 19–20 of term 10, 21–22 of term 11, 23–24 of term 12
    "#]].assert_eq(&rows);
}
