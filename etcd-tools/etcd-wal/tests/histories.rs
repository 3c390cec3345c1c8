//! Tests of recoveries, membership changes, damage and requests, with generated WAL files.

use crate::builder::{
    ADD_LEARNER, ADD_VOTER, REMOVE, UPDATE, Wal, bytes, descriptions, number, put, read, read_with,
    report, snap_file, v2,
};

const NEVER_COMMITTED: [&str; 2] = ["never committed", "从未提交"];

#[track_caller]
pub(crate) fn assert_mentions(text: &str, present: &[&str], absent: &[&str]) {
    for part in present {
        assert!(text.contains(part), "expected {part:?} in:\n{text}");
    }
    for part in absent {
        assert!(!text.contains(part), "unexpected {part:?} in:\n{text}");
    }
}

#[test]
fn a_snapshot_replaces_conflicting_entries_wherever_they_end() {
    let history = Wal::new(3).in_term(3).puts("kept", 16).commit();
    for (stale, later) in [(5, 2), (16, 2), (30, 2), (5, 0), (16, 0), (30, 0)] {
        let isolated = Wal::new(3).change(REMOVE, 1, 0).puts("lost", stale - 1);
        let caught_up = isolated.in_term(3).snapshot(20, &[1, 2, 3]);
        let [history, caught_up] =
            [history.clone(), caught_up].map(|wal| wal.puts("new", later).commit());
        let cluster = read(&[history.file(1), history.file(2), caught_up.file(3)]);
        assert_eq!((cluster.newest().len(), cluster.agree), (3, 20 + later), "{stale} {later}");
        assert_eq!(cluster.members[2].first(), 21);
        assert_mentions(&cluster.script(), &[], &["lost", "+r"]);
    }
}

#[test]
fn an_entry_that_a_forced_start_overwrote_might_have_been_committed() {
    let old = Wal::new(3).puts("city", 1);
    let forced = Wal::new(3).force(&[1, 2]).in_term(3).request(&[]).commit();
    let cluster = read(&[old.file(1), old.file(2), forced.file(3)]);
    assert_mentions(
        &report(&cluster),
        &["might have been committed", "可能已经提交"],
        &NEVER_COMMITTED,
    );
    assert_mentions(&cluster.script(), &["voters=(3)"], &["+r"]);
}

#[test]
fn a_forced_start_is_a_fork_before_its_commit_index_is_saved() {
    let majority = Wal::new(3).in_term(3).puts("new", 3).commit();
    let forced = Wal::new(3).force(&[1, 2]);
    let cluster = read(&[majority.file(1), majority.file(2), forced.file(3)]);
    assert_mentions(&report(&cluster), &["Do not start these members together"], &NEVER_COMMITTED);
}

/// Figure 8 of the Raft paper: the members that were not read decide.
#[test]
fn never_committed_needs_a_committed_rival_or_a_majority_without_the_entry() {
    let (old, rival) = (Wal::new(5).puts("a", 1), Wal::new(5).in_term(3).puts("b", 1));
    let undecided = report(&read(&[old.file(1), rival.file(2)]));
    assert_mentions(&undecided, &["conflicts with the newest log"], &NEVER_COMMITTED);
    let outvoted = read(&[old.file(1), rival.file(2), Wal::new(5).file(3), Wal::new(5).file(4)]);
    assert_mentions(&report(&outvoted), &NEVER_COMMITTED, &[]);
    let replaced = read(&[old.file(1), rival.commit().file(2)]);
    assert_mentions(&report(&replaced), &NEVER_COMMITTED, &[]);
}

#[test]
fn entries_after_a_removal_might_be_committed_by_the_smaller_cluster() {
    let shared = Wal::new(2).change(REMOVE, 2, 0);
    let cluster = read(&[shared.clone().puts("alone", 1).file(1), shared.file(2)]);
    assert_mentions(&report(&cluster), &["put alone0"], &["did not reach a quorum"]);
}

#[test]
fn rejected_membership_changes_have_no_effect() {
    let wal = Wal::new(1)
        .change(ADD_VOTER, 2, 1)
        .change(REMOVE, 9, 0)
        .change(ADD_LEARNER, 3, 3)
        .change(ADD_LEARNER, 4, 4)
        .change(UPDATE, 1, 3)
        .change(UPDATE, 1, 5)
        .change(ADD_VOTER, 6, 1)
        .commit();
    let cluster = read(&[wal.file(1)]);
    assert_eq!(
        descriptions(&cluster, 3),
        [
            "add voter 2 (rejected)",
            "remove 9 (rejected)",
            "add learner 3",
            "add learner 4 (probably rejected)",
            "update m1 (rejected)",
            "update m1",
            "add voter 6"
        ]
    );
    assert_eq!(cluster.absent(), [6, 3]);
    assert_mentions(&cluster.script(), &["nodes=3"], &[]);
    assert_mentions(&report(&cluster), &["--max-learners"], &[]);
    assert_eq!(read(&[wal.publish(4, "m4").file(1)]).absent(), [6, 3, 4]);
}

#[test]
fn a_snapshot_supplies_the_peer_urls_of_a_compacted_log() {
    let store = r#"{"Path":"/0/members/1/raftAttributes","Value":"{\"peerURLs\":[\"http://[::1]:2380\"]}"}"#;
    let wal = Wal::default().in_term(2).snapshot(50, &[1]).change(ADD_VOTER, 2, 1).commit();
    assert_eq!(read(&[wal.file(1), snap_file(1, 50, 2, &[1], store)]).absent(), []);
    assert_eq!(read(&[wal.snapshot(51, &[1]).file(1)]).absent(), []);
}

#[test]
fn a_replaced_member_is_distinguished_from_its_replacement() {
    let before = Wal::new(2).publish(1, "a").publish(2, "b");
    let after = before.change(REMOVE, 2, 0).change(ADD_VOTER, 3, 2).publish(3, "b").commit();
    let cluster = read(&[after.file(1), after.file(3)]);
    assert_eq!(descriptions(&cluster, 6), ["remove b (2)", "add voter b", "name b"]);
    assert_mentions(&report(&cluster), &["a and b have the same log"], &["removed"]);
}

#[test]
fn a_member_that_is_still_joining_is_not_reported_as_removed() {
    let cluster = read(&[Wal::new(1).change(ADD_VOTER, 2, 2).file(1), Wal::default().file(2)]);
    assert_mentions(&report(&cluster), &[], &["removed"]);
}

#[test]
fn a_script_has_at_most_nine_nodes_however_many_members_were_replaced() {
    for last in [9, 10, 30] {
        let replace = |wal: Wal, id| wal.change(REMOVE, id - 1, 0).change(ADD_VOTER, id, 3);
        let wal = (4..=last).fold(Wal::new(3), replace).commit();
        let script = read(&[Wal::new(3).file(1), wal.file(2)]).script();
        let nodes = if last == 9 { "nodes=9 " } else { "nodes=3 " };
        assert_mentions(&script, &[nodes], &[]);
    }
}

#[test]
fn a_compacted_log_might_predate_a_restore() {
    let restored = Wal::default().in_term(1).change(ADD_VOTER, 1, 1).change(ADD_VOTER, 2, 2);
    let restored = restored.snapshot(2, &[1, 2]).in_term(2).puts("a", 2).commit();
    let compacted = Wal::default().in_term(7).snapshot(900, &[1, 2]).puts("b", 1);
    let text = report(&read(&[restored.file(1), compacted.file(2)]));
    assert_mentions(&text, &["predate the restore"], &[]);
    let joined = Wal::default().in_term(1).snapshot(2, &[1, 2]).in_term(2).puts("a", 2);
    assert_mentions(&report(&read(&[restored.file(1), joined.file(2)])), &[], &["predate"]);
}

#[test]
fn zeros_before_committed_records_are_damage_at_every_position() {
    let wal = (0..60).fold(Wal::new(1), |wal, n| wal.puts(&format!("k{n}-"), 1).commit());
    let (path, intact) = wal.file(1);
    for start in (512..intact.len() - 2048).step_by(8) {
        let mut contents = intact.clone();
        contents[start..start + 600].fill(0);
        let cluster = read(&[(path.clone(), contents)]);
        let member = &cluster.members[0];
        assert!(member.damage.is_some() && member.torn.is_none(), "{start}");
        assert_mentions(&report(&cluster), &["put k59-0"], &["secret"]);
    }
}

#[test]
fn zeros_before_committed_records_are_damage_at_every_size() {
    let before = Wal::new(1).puts("a", 9).commit();
    let boundary = before.file(1).1.len() - 1024;
    let (path, intact) = before.puts("b", 9).commit().file(1);
    // The zeros start between two records, or after a length field.
    for (start, size) in [(0, 256 << 10), (0, 768 << 10), (8, 768 << 10), (0, (70 << 20) + 8)] {
        let (head, tail) = intact.split_at(boundary + start);
        let cluster = read(&[(path.clone(), [head, &vec![0; size], tail].concat())]);
        let expected = ["is damaged in the middle", "12 to 20", "put b8"];
        assert_mentions(&report(&cluster), &expected, &["This is normal"]);
    }
}

#[test]
fn a_later_copy_of_a_file_takes_the_place_of_an_earlier_one() {
    let earlier = Wal::new(1).puts("a", 2).commit();
    let later = earlier.clone().puts("b", 2).commit();
    let cluster = read(&[earlier.file(1), later.file(1)]);
    let member = &cluster.members[0];
    assert_eq!((member.last().index, &member.damage), (later.index, &None));
}

#[test]
fn a_damaged_length_field_is_not_a_torn_write() {
    let (path, intact) = Wal::new(1).puts("k", 9).commit().file(1);
    let record = Wal::new(1).file(1).1.len() - 1024;
    for byte in 1..7 {
        let mut contents = intact.clone();
        contents[record + byte] = 4;
        assert!(read(&[(path.clone(), contents)]).members[0].damage.is_some(), "{byte}");
    }
}

#[test]
fn an_unwritten_sector_within_the_last_write_is_a_torn_write() {
    let (path, mut contents) = Wal::new(1).puts("k", 60).file(1);
    contents[512..1024].fill(0);
    let cluster = read(&[(path, contents)]);
    assert!(cluster.members[0].torn.is_some() && cluster.members[0].damage.is_none());
}

#[test]
fn a_log_that_ends_before_its_snapshot_file_proves_nothing() {
    let (short, long) = (Wal::new(3), Wal::new(3).puts("k", 2));
    let mut files = vec![long.file(1), short.file(2), short.file(3)];
    assert_mentions(&report(&read(&files)), &["did not reach a quorum"], &[]);
    files.push(snap_file(2, 6, 2, &[1, 2, 3], ""));
    assert_mentions(&report(&read(&files)), &["had more entries"], &["did not reach a quorum"]);
}

#[test]
fn etcd_3_7_starts_from_a_snapshot_record_without_a_file() {
    for (version, snapshot) in [("3.6.0", 3), ("3.7.0", 5)] {
        let wal = Wal::new(1).request(&bytes(1300, bytes(1, version))).snapshot(3, &[1]);
        let wal = wal.puts("k", 2).snapshot(5, &[1]);
        let cluster = read(&[wal.file(1), snap_file(1, 3, 2, &[1], "")]);
        assert_eq!(cluster.members[0].snapshot.index, snapshot, "{version}");
    }
}

#[test]
fn describes_requests_and_shows_values_only_on_request() {
    let txn = |operation| [bytes(1, bytes(7, "secret")), bytes(2, operation)].concat();
    let requests = [
        (v2("PUT", "/1/db", "secret"), "put /1/db"),
        (bytes(2, v2("POST", "/1/queue", "secret")), "post /1/queue"),
        (v2("PUT", "/0/members/1/attributes", "secret"), "put /0/members/1/attributes"),
        (bytes(6, txn(bytes(4, txn(put(2, "k", "secret"))))), "txn txn put k"),
        (v2("SYNC", "", ""), "sync"),
        (put(1012, "root", "secret"), "auth"),
        (put(1100, "root", "secret"), "auth"),
        (bytes(1302, [number(1, 1), bytes(2, "3.5.0")].concat()), "enable downgrade to 3.5.0"),
        (bytes(1302, ""), "cancel downgrade"),
        (put(77, "k", "secret"), "unknown request 77"),
    ];
    let wal = requests.iter().fold(Wal::new(3), |wal, (data, _)| wal.request(data));
    let cluster = read(&[wal.file(1)]);
    assert_eq!(descriptions(&cluster, 5), requests.map(|(_, text)| text));
    assert_mentions(&(report(&cluster) + &cluster.script()), &["cannot decode"], &["secret"]);
    let with_values = descriptions(&read_with(true, &[wal.file(1)]), 5);
    assert_eq!(with_values[0], "put /1/db=secret");
    assert_eq!(with_values[5], "auth");
}

#[test]
fn an_unknown_entry_type_is_reported_and_deep_nesting_is_cut() {
    let nested = (0..3000).fold(Vec::new(), |inner, _| bytes(2, bytes(4, inner)));
    let cluster = read(&[Wal::new(1).entry(2, b"\x08\x01").request(&bytes(6, nested)).file(1)]);
    let texts = descriptions(&cluster, 3);
    assert!(texts[0] == "unknown request" && texts[1].ends_with("txn …"), "{texts:?}");
}

#[test]
fn control_characters_in_names_keys_and_paths_are_shown_as_text() {
    let hostile = "\x1b]0;x\x07\n\u{9b}\u{202e}";
    let wal = Wal::new(3).publish(1, hostile).puts(hostile, 1);
    let wal = wal.request(&v2("PUT", &format!("/{hostile}"), "\u{9b}"));
    let (path, contents) = wal.file(2);
    let files = [
        wal.file(1),
        (format!("x{hostile}{path}"), contents),
        (format!("{hostile}/a.wal"), vec![]),
    ];
    let cluster = read_with(true, &files);
    assert_eq!(cluster.name(1), r"\u{1b}]0;x\u{7}\u{a}\u{9b}\u{202e}");
    let all = report(&cluster) + &cluster.script() + &descriptions(&cluster, 1).concat();
    assert_mentions(&all, &["a.wal"], &["\x1b", "\x07", "\u{9b}", "\u{202e}"]);
}
