//! Tests that no JSON object has a key twice, because parsers disagree about which value counts.
use crate::docs::parse_events;
use crate::support::{TestDir, exits};
use serde_json::Value;
use std::collections::BTreeSet;

/// Causes the events that few built-in scenarios have.
const RARE_EVENTS: &str = include_str!("rare-events.raft");

/// Makes a node panic by removing the last voter.
const PANIC: &str = "cluster nodes=1\ncampaign 1\nstabilize\npropose-conf-change 1 r1\nstabilize";

/// Has a proposal that is cancelled, others that a follower drops, and a read that waits in vain.
const DROPPED: &str = "cluster host=etcdserver forwarding=false client-timeout=100ms
put 2 x=1\nrun 200ms\ncampaign 1\nrun 1s\nput 2 x=2\npropose-conf-change 2 l4
set client-timeout=20s\nisolate 3\nget 3 x\nrun 8s";

/// Parses JSON, and asserts that parsing dropped no key.
#[track_caller]
fn parse_unique(text: &str) -> Value {
    let unescaped = text.replace("\\\\", "").replace("\\\"", "");
    let outside_strings = unescaped.split('"').step_by(2);
    let written: usize = outside_strings.map(|it| it.matches(':').count()).sum();
    let value = serde_json::from_str(text).expect("the output is JSON");
    assert_eq!(count_keys(&value), written, "a key is repeated in {text}");
    value
}

fn count_keys(value: &Value) -> usize {
    match value {
        Value::Array(items) => items.iter().map(count_keys).sum(),
        Value::Object(fields) => fields.len() + fields.values().map(count_keys).sum::<usize>(),
        _ => 0,
    }
}

#[test]
fn no_kind_of_event_has_a_key_twice() {
    let dir = TestDir::new("json-keys-events");
    dir.write("rare.raft", RARE_EVENTS);
    dir.write("panic.raft", PANIC);
    dir.write("etcd.txt", include_str!("../../../sim/tests/testdata/snapshot_reports.txt"));
    dir.write("violation.raft", include_str!("../../../sim/scenarios/modified/quorum-size.raft"));
    dir.write("dropped.raft", DROPPED);
    let files = ["rare.raft", "panic.raft", "dropped.raft", "etcd.txt", "violation.raft"];
    let built_in = ["compaction", "follower-into-snapshot", "lost-tail", "membership", "transfer"];
    let mut unseen: BTreeSet<_> = parse_events().into_iter().map(|(kind, ..)| kind).collect();
    for script in files.iter().chain(&built_in) {
        for command in ["run", "trace"] {
            let printed = dir.exits(0, &format!("{command} {script} --format jsonl"));
            for line in printed.out.lines() {
                unseen.remove(parse_unique(line)["kind"].as_str().unwrap_or_default());
            }
        }
    }
    assert!(unseen.is_empty(), "no script has the events {unseen:?}");
}

#[test]
fn no_report_has_a_key_twice() {
    for command in [
        "calls split-vote",
        "logs tests/recordings/logs/faults/paused",
        "wal tests/recordings/wal/faults/split",
    ] {
        parse_unique(&exits(0, &format!("{command} --format json")).out);
    }
    let dir = TestDir::new("json-keys-puzzles");
    for logs in ["n1: 1 1 2\nn2: 1 1\nn3: 1\n", "n1: 2 1\nn2: 1\nn3: 1\n"] {
        dir.write("logs.txt", logs);
        parse_unique(&dir.exits(0, "solve logs.txt --format json").out);
    }
}
