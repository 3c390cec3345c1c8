//! `raftglass wal`, with recordings of real clusters.
use crate::support::{raftglass, stderr, stdout};
use script::OpenOptions;

/// The simulator starts from the logs that etcd wrote, and the members converge on one log.
#[test]
fn the_scenario_of_each_recording_converges() {
    for (recording, end) in [
        (
            "split",
            "log(1) == log(2) && entry(1,23) == \"\" && kv(1,city) == \"Riga\"",
        ),
        (
            "members",
            "log(2) == log(4) && voters(3) == (2,3,4) && entry(2,32) == \"lost1=x\"",
        ),
    ] {
        let dir = format!("etcd-wal/tests/recordings/{recording}");
        let output = raftglass(&["wal", &dir, "--format", "script", "--values"]);
        let source = format!(
            "{}run until leader\nrun 1s\nexpect !violated && {end}\n",
            stdout(&output)
        );
        let played = script::play(&source, &OpenOptions::default());
        played.unwrap_or_else(|errors| panic!("{source}: {}", errors[0]));
    }
}

#[test]
fn directories_without_a_member_fail_and_missing_ones_are_usage_errors() {
    for (dir, code, reason) in [
        ("etcd-logs/tests/recordings/paused", 1, "no etcd WAL found"),
        ("etcd-wal/src", 2, "no *.wal"),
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
    let report = stdout(&in_chinese("etcd-wal/tests/recordings/split"));
    assert!(report.starts_with("m2、m3 的日志最新。"), "{report}");
    // A Chinese character is as wide as two Latin ones.
    let table =
        "成员  任期  投票  提交索引  快照  日志条目\nm1    2     m1    22        16    1 至 25\n";
    assert!(report.contains(table), "{report}");
    let error = stderr(&in_chinese("etcd-logs/tests/recordings/paused"));
    assert!(error.contains("没有找到 etcd 的 WAL"), "{error}");
}
