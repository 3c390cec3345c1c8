//! `raftglass logs`, with recordings of real clusters.
use crate::support::{TestDir, assert_like, command, exits, stderr};
use std::fs;
use std::io::Write;
use std::process::Stdio;

const PAUSED: &str = "tests/recordings/logs/faults/paused";

#[test]
fn standard_input_is_read_and_a_closed_pipe_is_not_an_error() {
    let text = "2026-03-04 05:06:07.891234 I | raft: a1 became leader at term 7\n";
    let mut child = command(&["logs", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the binary runs");
    drop(child.stdout.take());
    let mut input = child.stdin.take().expect("a pipe");
    input.write_all(text.as_bytes()).expect("it reads");
    drop(input);
    let output = child.wait_with_output().expect("the process exits");
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(stderr(&output), "");
}

#[test]
fn files_without_etcd_log_lines_are_named() {
    let err = exits(0, &format!("logs {PAUSED} LICENSE")).err;
    assert_eq!(err, "LICENSE: no etcd log entries found\n");
}

#[test]
fn the_logs_of_two_clusters_get_no_diagnosis() {
    let other = "tests/recordings/logs/etcd-3.5/hand-over";
    for format in ["text", "json"] {
        let run = exits(1, &format!("logs {PAUSED} {other} --format {format}"));
        assert_eq!(run.out, "");
        for expected in ["2 different clusters", PAUSED, other, "cluster ID cc9f34ff3fe6ac9c"] {
            assert!(run.err.contains(expected), "{expected}: {}", run.err);
        }
    }
}

#[test]
fn a_file_with_only_a_panic_of_etcd_is_not_named_as_lacking_entries() {
    let dir = TestDir::new("logs-panic");
    dir.write(
        "panic.log",
        "panic: invalid freelist page: 3\n\ngoroutine 1 [running]:\ngo.etcd.io/bbolt.Open()\n",
    );
    dir.write("other.log", "panic: nil map\n\ngoroutine 1 [running]:\nmain.main()\n");
    let run = dir.exits(0, "logs panic.log other.log");
    assert!(run.out.contains("invalid freelist page"), "{}", run.out);
    assert_eq!(run.err, "other.log: no etcd log entries found\n");
}

#[test]
fn other_logs_fail_and_missing_files_are_usage_errors() {
    let dir = TestDir::new("logs-other");
    dir.write("other.log", "one\ntwo\n");
    let err = dir.exits(1, "logs other.log").err;
    assert_like(&err, "no etcd log entries found in 2 lines…");
    exits(2, "logs");
    exits(2, "logs nowhere.log");
}

#[test]
fn without_timestamps_only_the_last_leader_lasts_until_the_logs_end() {
    let dir = TestDir::new("logs-untimed");
    dir.write("m.log", "a1 became leader at term 2\na1 became leader at term 3\n");
    let out = dir.exits(0, "logs m.log").out;
    let leaders = "term 2\n-  a1 is the leader in term 3 until the logs end\n";
    assert!(out.contains(leaders), "{out}");
}

/// The logs page offers a scenario for most findings.
#[test]
fn every_scenario_of_a_finding_runs() {
    let mut played = 0;
    let recordings = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/recordings/logs/faults");
    for recording in user_files::list(recordings).expect("the recordings are there") {
        let mut reader = etcd_logs::Reader::default();
        for file in user_files::list(recording).expect("a readable directory") {
            reader.open(&file.to_string_lossy(), None);
            reader.push(&fs::read(file).expect("a file"));
        }
        reader.close();
        let analysis = reader.analysis();
        for finding in &analysis.findings {
            let Some(script) = analysis.scenario(finding) else {
                continue;
            };
            let run = script::play(&script, &script::OpenOptions::default());
            assert!(run.is_ok(), "{:?}: {script}\n{:?}", finding.kind, run.err());

            played += 1;
        }
    }
    assert!(played > 30, "{played}");
}

#[test]
fn a_single_line_gets_an_answer() {
    let dir = TestDir::new("logs-excerpt");
    dir.write("fatal.log", "open wal error: wal: file not found");
    let out = dir.exits(0, "logs fatal.log").out;
    assert!(out.contains("wal: file not found") && !out.contains("1970"), "{out}");
    dir.write("symptom.log", "etcdserver: publish error: etcdserver: request timed out");
    for options in ["", " --format json", " --language zh"] {
        let out = dir.exits(0, &format!("logs symptom.log{options}")).out;
        assert!(out.contains("symptom.log:1") && out.contains("--previous"), "{out}");
    }
}
