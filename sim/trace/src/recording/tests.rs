//! Tests that parse and play small handwritten traces.
use std::assert_matches;

use super::Recording;
use cluster::event::{Event, LabEvent, LossReason, NetworkEvent, NodeEvent};
use cluster::input::Input;
use expect_test::expect_file;
use raft_core::StateType;
use serde_json::json;
use test_support::recorded_errors;

const HEADER: &str =
    r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":2},{"node":3}]}"#;

/// Opens a trace that consists of `header` and `lines`, and panics if it is invalid.
fn open_with_header(header: &str, lines: &[&str]) -> Recording {
    let text = [&[header], lines].concat().join("\n");
    Recording::open(&text).unwrap_or_else(|errors| panic!("{}", errors[0]))
}

/// Opens a trace of three nodes with these records.
fn open(lines: &[&str]) -> Recording {
    open_with_header(HEADER, lines)
}

/// Formats each finding as its line, invariant and evidence.
fn findings(recording: &Recording) -> Vec<String> {
    let finding = |finding: &super::Finding| {
        let violation = &finding.violation;
        format!("{} {}: {}", finding.line, violation.invariant, violation.evidence)
    };
    recording.findings().iter().map(finding).collect()
}

#[test]
fn a_minimal_trace_can_be_played() {
    let mut recording = open(&[
        r#"{"node":1,"term":1,"what":"role","role":"StateCandidate"}"#,
        r#"{"node":1,"term":1,"what":"vote","candidate":1}"#,
        r#"{"node":1,"term":1,"what":"send","message":{"type":"MsgVote","from":1,"to":2,"term":1}}"#,
        r#"{"node":2,"term":1,"what":"receive","message":{"type":"MsgVote","from":1,"to":2,"term":1}}"#,
        r#"{"node":2,"term":1,"what":"vote","candidate":1}"#,
        r#"{"node":2,"term":1,"what":"send","message":{"type":"MsgVoteResp","from":2,"to":1,"term":1}}"#,
        r#"{"node":1,"term":1,"what":"receive","message":{"type":"MsgVoteResp","from":2,"to":1,"term":1}}"#,
        r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#,
        r#"{"node":1,"term":1,"what":"append","entries":[{"index":1,"term":1},{"index":2,"term":1,"data":"x=1"}]}"#,
        r#"{"node":2,"term":1,"what":"append","entries":[{"index":1,"term":1}]}"#,
        r#"{"node":1,"term":1,"what":"commit","index":1}"#,
        r#"{"node":1,"term":1,"what":"apply","index":1}"#,
    ]);
    assert_eq!(findings(&recording), [] as [&str; 0]);
    assert_eq!(recording.steps(), 12);
    assert!(!recording.is_timed());
    let mut events = Vec::new();
    for _ in 0..3 {
        events.extend(recording.apply(&Input::Next));
    }
    assert!(events.contains(&Event::Node(NodeEvent::TermChanged { node: 1, from: 0, to: 1 })));
    assert_eq!(recording.messages().len(), 1);
    let (line, text) = recording.last_step().swap_remove(0);
    assert!(line == 4 && text.contains("MsgVote"));
    while !recording.apply(&Input::Next).is_empty() {}
    let nodes = recording.nodes();
    assert_eq!((nodes[0].role, nodes[0].lead, nodes[0].vote), (StateType::Leader, 1, 1));
    assert_eq!((nodes[0].log.last, nodes[0].log.committed, nodes[0].log.applied), (2, 1, 1));
    assert_eq!((nodes[1].term, nodes[1].vote), (1, 1));
    assert_eq!(&*recording.entries(1, 1..=9)[1].text, "x=1");
    assert_eq!(recording.now_ms(), 12 * super::STEP_MS);
    assert_eq!(nodes[2].config.voters, [1, 2, 3]);
}

#[test]
fn invalid_records_produce_the_expected_errors() {
    recorded_errors::check(&expect_file!["errors.txt"], |records| {
        let opened = Recording::open(&format!("{HEADER}\n{records}"));
        opened.err().unwrap_or_default()
    });
}

#[test]
fn header_errors_are_reported() {
    let cases = [
        (
            r#"{"level":"info","msg":"ready"}"#,
            r#"line 1: expected a trace: `{"trace":"raftglass","version":1,"nodes":[{"node":1},…]}` followed by one line per event"#,
        ),
        (
            r#"{"trace":"other","version":1,"nodes":[]}"#,
            "line 1: `trace`: expected \"raftglass\", found \"other\"",
        ),
        (
            r#"{"trace":"raftglass","version":2,"nodes":[]}"#,
            "line 1: `version`: expected 1, the only supported format version, found 2",
        ),
        (
            r#"{"trace":"raftglass","version":1}"#,
            "line 1: `nodes` is missing: expected the initial nodes",
        ),
        (
            r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":1}]}"#,
            "line 1: `nodes`: n1 is listed twice",
        ),
    ];
    for (text, expected) in cases {
        let errors = Recording::open(text).expect_err(text);
        assert_eq!(errors[0].to_string(), expected);
    }
}

#[test]
fn unknown_fields_and_kinds_are_ignored_with_a_warning() {
    let header = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1}],"by":{"team":[0]}}"#;
    let warnings = |lines: &[&str]| {
        let recording = open_with_header(header, lines);
        let warnings = recording.warnings().iter().map(ToString::to_string);
        (warnings.collect::<Vec<_>>(), recording.has_likely_typos())
    };
    let by = "line 1: `by` is unknown: skipped and not checked";
    let (found, has_likely_typos) = warnings(&[
        r#"{"what":"lunch","node":"all"}"#,
        r#"{"node":1,"term":1,"what":"term","why":{"deep":[1,2]}}"#,
        r#"{"what":"lunch","node":"all"}"#,
        "PASS",
    ]);
    assert_eq!(
        found,
        [
            by,
            r#"line 2: the event "lunch" is unknown: skipped and not checked (2 times)"#,
            "line 3: `why` is unknown: skipped and not checked",
            "line 5: skipped this line because it is not an event",
        ]
    );
    assert!(!has_likely_typos);
    assert!(warnings(&[r#"{"node":1,"term":1,"what":"ｒｏｌｅ"}"#]).1);
    let (found, has_likely_typos) = warnings(&[
        r#"{"node":1,"term":1,"what":"Role","role":"StateLeader"}"#,
        r#"{"node":1,"term":1,"what":"append","entries":[{"index":1,"term":1,"command":"x=1"}]}"#,
    ]);
    assert_eq!(
        found[1..],
        [
            r#"line 2: the event "Role" is unknown (did you mean `role`?): skipped and not checked"#,
            "line 3: `entries[0].command` is unknown (did you mean `data`?): skipped and not checked",
        ]
    );
    assert!(has_likely_typos);
}

#[test]
fn the_fields_of_a_logger_are_not_typos() {
    let is_typo = |fields: &str| {
        let line = format!(r#"{{"node":1,"term":1,"index":1,{fields}}}"#);
        open(&[&line]).has_likely_typos()
    };
    for name in ["msg", "level", "ts", "time", "date", "ns", "caller"] {
        assert!(!is_typo(&format!(r#""what":"apply","{name}":1"#)), "{name}");
    }
    assert!(is_typo(r#""what":"apply","dat":1"#));
    assert!(is_typo(r#""what":"append","entries":[{"index":1,"term":1,"date":1}]"#));
}

/// Covers an array, objects over several lines, test output between records, a logger's prefix, a
/// missing header, and the output of `go test -json`.
#[test]
fn records_are_found_in_every_supported_layout() {
    let events = [
        r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#,
        r#"{"node":2,"term":1,"what":"role","role":"StateLeader"}"#,
    ];
    let lines = [HEADER, events[0], events[1]];
    // `go test -json` splits long lines into pieces.
    let pieces = lines.iter().flat_map(|line| {
        let (begin, end) = line.split_at(4);
        [begin.to_owned(), format!("{end}\n")]
    });
    let recorded = pieces.map(|piece| json!({"Action": "output", "Output": piece}).to_string());
    let texts = [
        lines.join("\n"),
        lines.join("\r\n"),
        format!("[{}]", lines.join(",\n")),
        format!("[\n  {}\n]", lines.join(",\n  ").replace(",\"", ",\n    \"")),
        format!(
            "=== RUN   TestElection\n{}\n--- PASS: TestElection {{0.1s}}\nok",
            lines.join("\n")
        ),
        lines.map(|line| format!("2024/05/06 07:08:09 node.go:12: {line}")).join("\n"),
        events.join("\n"),
        format!("go: downloading x v1\n{}", recorded.collect::<Vec<_>>().join("\n")),
    ];
    for text in texts {
        assert!(crate::is_trace(&text), "{text}");
        let recording =
            Recording::open(&text).unwrap_or_else(|errors| panic!("{text}: {}", errors[0]));
        let found = findings(&recording);
        assert!(found.len() == 1 && found[0].contains("election-safety"), "{text}: {found:?}");
    }
    let commented = open(&[&format!("# {}", events[0]), &format!("// {}", events[0])]);
    assert_eq!((commented.steps(), commented.warnings().len()), (0, 1));
    assert!(!crate::is_trace("cluster nodes=3\npropose leader {\"what\":1}"));
}

/// Each machine writes its own file, and their clocks differ.
#[test]
fn traces_of_several_machines_are_merged() {
    let header =
        |node| format!(r#"{{"trace":"raftglass","version":1,"nodes":[{{"node":{node}}}]}}"#);
    let message = r#""message":{"type":"MsgVote","from":1,"to":2,"term":1}"#;
    let traces = [
        header(1),
        r#"{"node":1,"term":1,"ms":1766448000050,"what":"role","role":"StateCandidate"}"#
            .to_owned(),
        format!(r#"{{"node":1,"term":1,"ms":1766448000060,"what":"send",{message}}}"#),
        header(2),
        format!(r#"{{"node":2,"term":1,"ms":1766448000010,"what":"receive",{message}}}"#),
        r#"{"node":2,"term":1,"ms":1766448000070,"what":"vote","candidate":1}"#.to_owned(),
    ];
    let mut recording =
        Recording::open(&traces.join("\n")).expect("the concatenated traces are valid");
    let mut lines = Vec::new();
    while recording.check(&Input::Next).is_ok() {
        recording.apply(&Input::Next);
        lines.push((recording.last_step()[0].0, recording.now_ms()));
    }
    assert_eq!(lines, [(2, 0), (3, 10), (5, 10), (6, 20)]);
    assert_eq!(recording.nodes().len(), 2);
}

#[test]
fn unix_timestamps_become_relative_to_the_first_record() {
    let mut recording = open(&[
        r#"{"node":1,"term":1,"ms":1766448000000.5,"what":"term"}"#,
        r#"{"node":"1","term":2.0,"ms":"1766448000020","what":"term"}"#,
    ]);
    assert!(recording.is_timed());
    recording.apply(&Input::Next);
    assert_eq!(recording.now_ms(), 0);
    recording.apply(&Input::Next);
    assert_eq!((recording.now_ms(), recording.nodes()[0].term), (20, 2));
}

#[test]
fn violations_in_a_trace_are_detected() {
    recorded_errors::check(&expect_file!["findings.txt"], |records| findings(&open(&[records])));
}

#[test]
fn a_finding_is_reported_in_the_step_that_shows_it() {
    let mut recording = open(&[
        r#"{"node":1,"term":1,"what":"role","role":"StateLeader"}"#,
        r#"{"node":2,"term":1,"what":"role","role":"StateLeader"}"#,
        r#"{"node":3,"term":1,"what":"term"}"#,
    ]);
    recording.apply(&Input::Next);
    assert_eq!(recording.violations(), []);
    let events = recording.apply(&Input::Next);
    assert_matches!(events.last(), Some(Event::Lab(LabEvent::Violated { .. })));
    assert_eq!(recording.violations().len(), 1);
    assert_eq!(recording.findings()[0].position, 2);
}

/// Many Raft implementations do not record which messages the network loses.
#[test]
fn a_message_without_a_recorded_end_is_lost_when_a_later_one_arrives() {
    let send = |index: u64| {
        format!(
            r#"{{"node":1,"term":1,"what":"send","message":{{"type":"MsgApp","from":1,"to":2,"term":1,"index":{index}}}}}"#
        )
    };
    let receive = r#"{"node":2,"term":1,"what":"receive","message":{"type":"MsgApp","from":1,"to":2,"term":1,"index":2}}"#;
    let (first, second) = (send(1), send(2));
    let mut recording = open(&[&first, &second, receive]);
    recording.apply(&Input::Next);
    recording.apply(&Input::Next);
    assert_eq!(recording.messages().len(), 2);
    let events = recording.apply(&Input::Next);
    let lost = |event: &Event| {
        matches!(event, Event::Network(NetworkEvent::Lost { reason: LossReason::Unrecorded, .. }))
    };
    assert!(events.iter().any(lost));
    assert_eq!(recording.messages(), []);
}

#[test]
fn a_trace_can_start_in_the_middle_of_a_run() {
    let header = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1,"term":4,"role":"StateLeader","last":7,"commit":6},{"node":2,"term":4,"last":5,"commit":5}]}"#;
    let recording = open_with_header(
        header,
        &[
            r#"{"node":2,"term":4,"what":"append","entries":[{"index":6,"term":3,"data":"a"},{"index":7,"term":4,"data":"b"}]}"#,
            r#"{"node":2,"term":4,"what":"commit","index":6}"#,
            r#"{"node":2,"term":4,"what":"apply","index":6,"data":"a"}"#,
            r#"{"node":1,"term":4,"what":"append","entries":[{"index":8,"term":4,"data":"c"}]}"#,
            r#"{"node":2,"term":4,"what":"role","role":"StateLeader"}"#,
        ],
    );
    assert_eq!(
        findings(&recording),
        ["6 election-safety: n2 is the leader in term 4, but n1 was already elected in that term"]
    );
    assert_eq!(recording.nodes()[0].log.first, 8);
}

#[test]
fn a_trace_with_a_billion_unknown_entries_can_be_opened() {
    let header = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1,"last":1000000000,"commit":1000000000}]}"#;
    let recording = open_with_header(
        header,
        &[r#"{"node":1,"term":1,"what":"truncate","first":5,"last":1000000000}"#],
    );
    assert_eq!(recording.nodes()[0].log.last, 1_000_000_000);
}
