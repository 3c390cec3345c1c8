//! `raftglass wal`, with recordings of real clusters.
#[cfg(unix)]
mod live;
mod manual;

use crate::support::{Printed, TestDir, raftglass, repo_path, stderr, stdout};
use script::OpenOptions;
use serde_json::{Value, json};

const FORMATS: [&str; 3] = ["text", "json", "script"];

/// The simulator starts from the logs that etcd wrote, and the members converge on one log.
#[test]
fn the_scenario_of_each_recording_converges() {
    for (recording, end) in [
        ("split", "log(1) == log(2) && entry(1,23) == \"\" && kv(1,city) == \"Riga\""),
        ("members", "log(2) == log(4) && voters(3) == (2,3,4) && entry(2,32) == \"lost1=x\""),
    ] {
        let dir = format!("tests/recordings/wal/faults/{recording}");
        let output = raftglass(&["wal", &dir, "--format", "script", "--values"]);
        let source =
            format!("{}run until leader\nrun 1s\nexpect !violated && {end}\n", stdout(&output));
        let played = script::play(&source, &OpenOptions::default());
        played.unwrap_or_else(|errors| panic!("{source}: {}", errors[0]));
    }
}

#[test]
fn directories_without_a_member_fail_and_missing_ones_are_usage_errors() {
    for (dir, code, reason) in [
        ("tests/recordings/logs/faults/paused", 1, "no etcd WAL found"),
        ("etcd-tools/etcd-wal/src", 2, "no *.wal"),
        ("nowhere", 2, "nowhere"),
    ] {
        let output = raftglass(&["wal", dir]);
        assert_eq!(output.status.code(), Some(code), "{dir}");
        assert!(stderr(&output).contains(reason), "{}", stderr(&output));
    }
}

#[test]
fn the_report_its_tables_and_its_errors_can_be_in_chinese() {
    let in_chinese = |dir| raftglass(&["wal", dir, "--language", "zh"]);
    let report = stdout(&in_chinese("tests/recordings/wal/faults/split"));
    assert!(report.starts_with("m2、m3 的日志最新。"), "{report}");
    // A Chinese character is as wide as two Latin ones.
    let table =
        "成员  任期  投票  提交索引  快照  日志条目\nm1    2     m1    22        16    1 至 25\n";
    assert!(report.contains(table), "{report}");
    let error = stderr(&in_chinese("tests/recordings/logs/faults/paused"));
    assert!(error.contains("没有找到 etcd 的 WAL"), "{error}");
}

/// Writes m2 and m3 of the recording `split`, with a damaged record in the WAL of m2.
fn damaged_cluster(name: &str) -> TestDir {
    let dir = TestDir::new(name);
    for member in ["m2", "m3"] {
        let file = format!("{member}/member/wal/{0:016x}-{0:016x}.wal", 0);
        let path = repo_path("tests/recordings/wal/faults/split").join(&file);
        let mut wal = std::fs::read(path).expect("the recording exists");
        if member == "m2" {
            let at = wal.windows(4).position(|bytes| bytes == b"pear");
            wal[at.expect("the WAL contains the value")] ^= 1;
        }
        dir.write(&file, wal);
    }
    dir
}

#[test]
fn every_format_shows_values_only_with_the_flag() {
    let damaged = damaged_cluster("wal-values");
    let intact = TestDir(repo_path("tests/recordings/wal/faults/split"));
    for (dir, format) in [&damaged, &intact].into_iter().flat_map(|dir| FORMATS.map(|it| (dir, it)))
    {
        let printed = |flag: &str| {
            let Printed { out, err } = dir.exits(0, &format!("wal . --format {format} {flag}"));
            out + &err
        };
        let (without, with) = (printed(""), printed("--values"));
        assert!(without.contains("city") && with.contains("city=Riga"), "{without}\n{with}");
        for value in ["Riga", "pear", "plum", "lost1=x"] {
            assert!(!without.contains(value), "{value}: {without}");
        }
    }
}

/// The report refers to the JSON output for the writes at risk that it has no room for.
#[test]
fn json_has_the_writes_after_damage() {
    let dir = damaged_cluster("wal-after-damage");
    let printed = dir.exits(0, "wal m2 m3 --format json --values").out;
    let printed: Value = serde_json::from_str(&printed).expect("the output is JSON");
    let (damaged, intact) = (&printed["members"][0], &printed["members"][1]);
    let array = |value: &Value| value.as_array().expect("the value is an array").clone();
    let mut entries = array(&intact["entries"]).into_iter();
    let write = entries.find(|entry| entry[2] == "put city=Riga");
    let write = write.expect("m3 has the write");
    assert!(!array(&damaged["entries"]).contains(&write));
    let expected = json!([write[0], write[2]]);
    assert!(array(&damaged["after_damage"]).contains(&expected), "{damaged}");
    assert_eq!(intact.get("after_damage"), None);
}
