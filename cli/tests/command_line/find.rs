//! `raftglass find`.
use crate::support::{Printed, TestDir, assert_like, exits};

#[test]
fn the_script_is_printed_and_replays() {
    let find = r#"find "count(leaders) == 2""#;
    let Printed { out, err } = exits(0, find);
    assert_like(&out, "…expect count(leaders) == 2\n");
    assert_like(&err, "found with seed … seeds, …");
    let dir = TestDir::new("find-printed");
    dir.write("found.raft", &out);
    dir.exits(0, "check found.raft");
    // The result does not depend on the number of threads.
    assert_eq!(exits(0, &format!("{find} --jobs 3")).out, out);
}

#[test]
fn the_script_is_written_to_a_file() {
    let dir = TestDir::new("find-file");
    let Printed { out, err } = dir.exits(0, r#"find "rejections(3) >= 2" --out found.raft"#);
    assert_eq!(out, "");
    assert_like(&err, "…written to …");
    assert_like(&dir.read("found.raft"), "…expect rejections(3) >= 2\n");
    let instead = dir.exits(2, "find leader --out found.raft/inside").out;
    assert_like(&instead, "…expect leader\n");
}

#[test]
fn a_condition_that_never_holds_is_not_found() {
    let err = exits(1, r#"find "leader == 1 && leader == 2" --seeds 0..9"#).err;
    assert_like(&err, "not found: leader == 1 && leader == 2 (9 seeds, …");
    exits(1, "find violated --minutes 0.001 --seeds 0..100000");
}

#[test]
fn the_script_contains_the_rule_that_is_off() {
    let find = "find violated --rule-off quorum-size --nodes 4 --seeds 0..200";
    let script = exits(0, find).out;
    assert_like(&script, "…cluster nodes=4 …rules-off=quorum-size…");
}

#[test]
fn a_condition_that_holds_initially_is_reported() {
    let err = exits(0, r#"find "count(nodes) == 3""#).err;
    assert_like(&err, "…already holds before the first step…");
}

#[test]
fn an_invalid_condition_is_reported_with_its_column() {
    for (condition, expected) in [
        ("count(leader) == 2", "column 7: expected nodes"),
        ("leaders ==", "column 11: expected "),
        ("comitted(1) > 2", "(did you mean `committed`?)"),
        ("", "column 1: expected "),
    ] {
        let err = exits(2, &format!("find {condition:?}")).err;
        assert!(err.contains(expected), "{err}");
    }
}

#[test]
fn a_condition_that_refers_to_marks_is_rejected() {
    let err = exits(2, r#"find "term(1) > at(elected,term(1))""#).err;
    assert_like(&err, "…a random run has no marks…");
}
