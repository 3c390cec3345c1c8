//! Tests the export of runs as traces and as ShiViz logs.
use crate::support::run_script;
use std::collections::BTreeMap;
use trace::{Record, Trace, shiviz};

/// Runs a script and returns the trace of the whole run.
fn trace(script: &str) -> Trace {
    run_script(script).trace(0, usize::MAX)
}

const SCRIPT_WITH_FAULTS: &str = "cluster nodes=3 clock=off
campaign 1
stage 1 4
drop to=3
stabilize 1 2
propose 1 x=<1>
stabilize 1 2
crash 2
";

#[test]
fn the_vector_clocks_for_shiviz_are_valid() {
    let text = shiviz(&trace(SCRIPT_WITH_FAULTS));
    let mut lines = text.lines();
    assert_eq!(
        lines.next(),
        Some(r"(?<ms>\d+)ms step (?<step>\d+): (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})")
    );
    assert_eq!(lines.next(), Some(""));
    let mut counts_by_host = BTreeMap::new();
    let mut received = false;
    while let (Some(event), Some(clock)) = (lines.next(), lines.next()) {
        assert!(event.starts_with("0ms step "), "{event}");
        let (host, clock) = clock.split_once(' ').expect("the line has a host and a clock");
        let counts: BTreeMap<&str, u64> = clock
            .trim_matches(['{', '}'])
            .split(',')
            .map(|pair| {
                let (name, count) =
                    pair.split_once(':').expect("a clock item has a name and a count");
                (name.trim_matches('"'), count.parse().expect("the count is a number"))
            })
            .collect();
        let last = counts_by_host.entry(host.to_string()).or_insert(0);
        *last += 1;
        assert_eq!(counts[host], *last, "the host's own count grows by one");
        if event.contains("receives 1->2 MsgVote") {
            received = true;
            assert!(counts["n1"] >= 4, "{clock}");
        }
    }
    assert!(received);
}

#[test]
fn a_partial_trace_starts_with_the_state_of_its_nodes() {
    let script =
        "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nmark led\npropose 1 x=1\nstabilize\n";
    let mut timeline = run_script(script);
    let led = timeline.named("led").expect("the script sets the mark");
    let trace = timeline.trace(led, usize::MAX);
    let leader = trace.nodes[0];
    assert_eq!((leader.term, leader.last, leader.commit), (1, 1, 1));
    for record in trace.records {
        assert!(record.position > led && record.term == 1, "{record:?}");
    }
}

#[test]
fn on_a_cut_link_the_first_send_is_recorded_before_the_first_loss() {
    let trace = trace("cluster nodes=3 clock=off\nisolate 1\ncampaign 1\nstabilize\n");
    let position_of = |what: &str| {
        let is_kind = |record: &Record| format!("{:?}", record.what).starts_with(what);
        trace.records.iter().position(is_kind).expect("the trace has such a record")
    };
    assert!(position_of("Send") < position_of("Lose"));
}
