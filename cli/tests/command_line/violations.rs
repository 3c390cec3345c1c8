//! Tests that violations are listed unless the script names them.
use crate::support::{TestDir, assert_like};
use serde_json::Value;
use std::collections::BTreeSet;

/// Violates three invariants, but names only the first.
const SPLIT: &str = "cluster nodes=4 clock=off rules-off=quorum-size
partition (1,2) (3,4)
campaign 1
stabilize
expect violated(committed-is-durable)
campaign 3
stabilize
propose 1 x=1
propose 3 x=2
stabilize
";
const UNNAMED: [&str; 3] = ["election-safety", "log-matching", "state-machine-safety"];

/// Returns the invariants that the warnings in `text` are about.
fn listed(text: &str) -> BTreeSet<&str> {
    let warnings = text.split("warning: ").skip(1);
    warnings.filter_map(|it| it.split(' ').next()).collect()
}

#[test]
fn unnamed_violations_are_listed_without_failing_the_script() {
    let dir = TestDir::new("violations-listed");
    dir.write("a.raft", SPLIT);
    for command in ["check", "run", "conformance"] {
        let warnings = dir.exits(0, &format!("{command} a.raft")).err;
        assert_eq!(listed(&warnings), UNNAMED.into(), "{command}");
    }
    let link = dir.exits(0, "link a.raft").out;
    let report = dir.exits(0, &format!("check {link}")).out;
    assert_eq!(listed(&report), UNNAMED.into());

    let expects = UNNAMED.map(|name| format!("expect violated({name})\n"));
    dir.write("a.raft", SPLIT.to_owned() + &expects.concat());
    assert_eq!(dir.exits(0, "check a.raft").err, "");
}

#[test]
fn a_failing_script_lists_its_other_violations() {
    let dir = TestDir::new("violations-failing");
    dir.write("a.raft", SPLIT.replace("expect", "# expect"));
    let printed = dir.exits(1, "check a.raft");
    assert_like(&printed.out, "a.raft: committed-is-durable is violated…");
    assert_eq!(listed(&printed.err), UNNAMED.into());
}

#[test]
fn a_violated_event_says_whether_the_script_names_it() {
    let dir = TestDir::new("violations-json");
    dir.write("a.raft", SPLIT);
    let mut seen = BTreeSet::new();
    for line in dir.exits(0, "run a.raft --format jsonl").out.lines() {
        let event: Value = serde_json::from_str(line).expect("a line is JSON");
        if let Some(invariant) = event["violation"]["invariant"].as_str() {
            assert_eq!(event["named"], !UNNAMED.contains(&invariant), "{line}");
            seen.insert(invariant.to_owned());
        }
    }
    assert_eq!(seen.len(), UNNAMED.len() + 1);
}

#[test]
fn responses_that_are_not_fully_checked_are_reported_in_every_output() {
    let dir = TestDir::new("violations-unchecked");
    let script = |writes: usize| {
        let start = "cluster clock=off\ncampaign 1\nstabilize\nput 1 y=1";
        format!("{start}\nrepeat {writes} put 1 x={{n}}\nstabilize\n")
    };
    let warning = "…warning: linearizable-history is not fully checked for 9 responses, \
                   because too many requests overlapped for: x\n…";
    dir.write("a.raft", script(9));
    assert_like(&dir.exits(0, "check a.raft").err, warning);
    let link = dir.exits(0, "link a.raft").out;
    assert_like(&dir.exits(0, &format!("check {link}")).out, warning);
    let events = dir.exits(0, "run a.raft --format jsonl");
    assert_like(&events.err, warning);
    assert_eq!(events.out.matches("\"unchecked\":true").count(), 9);

    dir.write("a.raft", script(3));
    assert_eq!(dir.exits(0, "check a.raft").err, "");
    assert!(!dir.exits(0, "run a.raft --format jsonl").out.contains("unchecked"));
}
