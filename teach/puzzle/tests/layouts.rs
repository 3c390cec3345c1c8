//! Tests that text around the logs and gaps within them are never misread silently.
use std::assert_matches;

use puzzle::parse::{Cause, Fault, Reading, Remark, parse, parse_picture};
use puzzle::report::{self, Language};

const LOGS: &str = "S1: 1 1 2\nS2: 1 1\nS3: 1";

/// Returns the logs, one per line, and the notes.
#[track_caller]
fn read(text: &str) -> (String, Vec<Remark>) {
    let parsed = parse_picture(text).unwrap_or_else(|error| panic!("{text}: {error:?}"));
    let mut lines = Vec::new();
    for (position, node) in parsed.picture.puzzle().nodes.iter().enumerate() {
        let mut words = vec![format!("{}:", node.label)];
        words.extend(node.log.iter().map(u64::to_string));
        words.extend(parsed.picture.is_unknown(position).then(|| "?".to_owned()));
        lines.push(words.join(" "));
    }
    let notes = parsed.notes.into_iter().map(|note| note.reading);
    (lines.join("\n"), notes.collect())
}

#[track_caller]
fn fault(text: &str) -> Fault {
    let fault = parse_picture(text).expect_err(text).cause;
    for language in Language::ALL {
        assert!(!report::fault(&fault, language).contains('{'), "{text}");
    }
    assert!(parse(text).is_err(), "{text}");
    fault
}

#[track_caller]
fn assert_skips(text: &str, lines: &[&str]) {
    let notes = lines.iter().map(|&line| Remark::Skipped(line.to_owned()));
    assert_eq!(read(text), (LOGS.to_owned(), notes.collect()), "{text}");
    assert_eq!(parse(text).expect(text).puzzle.nodes.len(), 3, "{text}");
}

#[test]
fn a_remark_after_a_log_is_skipped_with_a_note() {
    let (logs, notes) = read("S1: [1][1][2]   ← has term 2\nS2: [1][1] (crashed)\nS3: [1] <- slow");
    assert_eq!(logs, "S1: 1 1 2\nS2: 1 1\nS3: 1");
    let skipped = ["← has term 2", "(crashed)", "<- slow"];
    assert_eq!(notes, skipped.map(|text| Remark::Skipped(text.to_owned())));
}

#[test]
fn an_index_and_a_term_need_no_brackets() {
    assert_eq!(read("S1: 1:t1 2:t1 3:t2\nS2: 1:t1 2:t1\nS3: 1:t1").0, "S1: 1 1 2\nS2: 1 1\nS3: 1");
}

#[test]
fn titles_and_footers_are_skipped_with_a_note() {
    for title in
        ["Quiz 2", "Question 3:", "Week: 5", "Midterm 2026", "Sheet 4:", "HW3", "Übung 3", "作业 3"]
    {
        assert_skips(&format!("{title}\n{LOGS}"), &[title]);
    }
    let text = format!("Lab 3\nPart 2\n{LOGS}\nPage 7");
    assert_skips(&text, &["Lab 3", "Part 2", "Page 7"]);
    assert_eq!(read("Quiz 2\nAda 1 2\nBen 1").0, "Ada: 1 2\nBen: 1");
    assert_eq!(read("Part 2\n1122\n11").0, "n1: 1 1 2 2\nn2: 1 1");
    let (logs, notes) = read(&format!("Part 2\n    1 2 3\n{LOGS}"));
    assert_eq!((&*logs, &notes[1]), (LOGS, &Remark::Read(Reading::Header)));
}

#[test]
fn a_first_row_of_indexes_under_an_odd_label_is_a_header_or_gets_a_note() {
    let logs = "S1,1,1,2\nS2,1,1,\nS3,1,,";
    let header = vec![Remark::Read(Reading::Header)];
    assert_eq!(read(&format!("Follower,1,2,3\n{logs}")), (LOGS.to_owned(), header));
    for label in ["Leader", "Machine", "Position"] {
        let with_row = format!("{label}: 1 2 3\n{LOGS}");
        let note = vec![Remark::Read(Reading::Log)];
        assert_eq!(read(&format!("{label},1,2,3\n{logs}")), (with_row, note));
    }
    for text in ["S0: 1 2 3\nS1: 1 2\nS2: 1", "Follower: 1 2 3\nLeader: 1 2\nCandidate: 1"] {
        assert_eq!(read(text), (text.to_owned(), vec![]));
    }
}

#[test]
fn a_header_is_found_below_a_title_and_among_the_logs() {
    let table = "node,1,2,3,term\nS1,1,1,2,2\nS2,1,1,,2\nS3,1,,,2";
    assert_skips(&format!("Quiz report,,,,\n,,,,\n{table}"), &["Quiz report"]);
    assert_skips(&format!("sep=,\n{table}"), &["sep="]);
    assert_skips(&format!("{table}\nnode,1,2,3,term"), &["node|1|2|3|term"]);
    assert_skips(&format!("Logs\n  index 1 2 3\n{LOGS}"), &["Logs"]);
    assert_skips(&format!("{LOGS}\nindex 1 2 3"), &["index 1 2 3"]);
}

#[test]
fn the_logs_in_a_report_can_be_read_again() {
    let text = "leader: 1 12 12 term=12\na: 1 commit=1\nb: -\nc: ?";
    let picture = parse_picture(text).expect(text).picture;
    for language in Language::ALL {
        let report = report::picture_text(&picture, &picture.solve(), language);
        let (logs, _) = report.split_once("\n\n").expect("several sections");
        assert_eq!(parse_picture(logs).expect(logs).picture, picture);
    }
}

#[test]
fn a_row_with_an_unusual_label_gets_a_note() {
    for row in ["Points: 10", "votedFor: 2", "Leader: 2", "Quiz 2: 1 1", "2 2", "Total 3 2"] {
        let (logs, notes) = read(&format!("{LOGS}\n{row}"));
        assert_eq!(logs.lines().count(), 4, "{row}");
        assert_eq!(notes, [Remark::UnusualRow(row.to_owned())]);
    }
    for text in [
        "leader 1\n(a) 1\n(b) 1",
        "Ada 1\nBen 1 2\nChi 1",
        "primary: 1\nreplica: -\nwitness: 1",
        "S1 (leader): 1\nS2: 1\nS3 term=2",
        "old leader: term=2\nS2: 1\nS10: 1",
    ] {
        let (logs, notes) = read(text);
        assert_eq!((logs.lines().count(), notes), (3, Vec::new()), "{text}");
    }
}

#[test]
fn a_term_or_commit_index_needs_a_node() {
    for row in [
        "Current term: 3",
        "term: 3",
        "commitIndex: 2",
        "commit index: 2",
        "Leader term = 3",
        "当前任期：3",
    ] {
        let expected = Fault::FieldWithoutNode(row.replace('：', ":"));
        assert_eq!(fault(&format!("{LOGS}\n{row}")), expected);
        assert_eq!(fault(&format!("{row}\n{LOGS}")), expected);
    }
    let note = Remark::UnusualRow("term=3".to_owned());
    assert_eq!(read("1 / term=3"), ("n1: 1\nn2:".to_owned(), vec![note]));
}

#[test]
fn a_header_that_starts_later_is_rejected() {
    let (expected, found) = (1, 10);
    for text in [
        "    10 11 12\nS1:  3\nS2:  3  3  4",
        "Quiz 2\n10 11\nS1: 3",
        "| 10 | 11 |\n|-|-|\n| 3 | 3 |",
        "S1: 3 3\nindex 10 11",
    ] {
        let cause = Cause::WrongIndex { expected, found };
        assert_eq!(fault(text), Fault::Syntax(cause), "{text}");
    }
}

#[test]
fn a_row_that_might_be_a_later_header_gets_a_note() {
    assert_eq!(read("10 11\n3\n3 3").1, [Remark::Read(Reading::Log)]);
    assert_eq!(read("2 3\n2\n2 2").1, []);
}

#[test]
fn an_error_in_a_spreadsheet_cell_is_not_a_comment() {
    let cause = Cause::NotATerm("#REF!".to_owned());
    assert_eq!(fault("S1,1,#REF!,2"), Fault::Syntax(cause));
    assert_eq!(read("S1,1,#ref,2").0, "S1: 1");
}

#[test]
fn json_and_csv_can_have_any_layout() {
    let logs = serde_json::json!([[1, 1, 2], [], [1]]);
    let indented = format!("{logs:#}");
    let expected = ("n1: 1 1 2\nn2:\nn3: 1".to_owned(), Vec::new());
    for text in [
        &indented,
        &indented.replace("  ", "\t"),
        &indented.replace("[]", "[\n]"),
        "[[1,1,\n2],\n[],[1]]",
        "1;1;2\n-;;\n1;;",
        "[1][1][2]\n[ ][ ][ ]\n[1][ ][ ]",
    ] {
        assert_eq!(read(text), expected, "{text}");
    }
    let object = serde_json::json!({"S1": [1, 1, 2], "S2": [1, 1], "S3": [1]});
    for text in [&format!("{object:#}"), "S1;1;1;2\nS2;1;1;\nS3;1;;"] {
        assert_skips(text, &[]);
    }
    assert_eq!(read("1; 1; 2").0, "n1: 1\nn2: 1\nn3: 2");
}

#[test]
fn a_gap_is_a_gap_in_every_format() {
    for text in [
        "S1: 1,1,,2",
        "S1: [1, 1, , 2]",
        "S1;1;1;;2",
        "S1: [1][1][ ][2]",
        "[1][1][][2]",
        "S1\t1\t1\t\t2",
        "index\t1\t2\t3\nS1\t1\t\t2",
        "index 1 2 3 4\nS1:   1 1   2",
        "    1 2 3 4\nS1: 1 1   2",
        "S1: 1 1 1 2\nS2: 1 1   2",
        "索引：  1 2 3\n节点1： 1   2",
        "S1,1,1\nS2,,1",
        "index,1,2\nS1,,1",
        "S1\t1\t1\nS2\t\t1",
        "1,1\n,1",
        "1\t1\n\t1",
        "| 1 | 1 |\n| | 1 |",
        "S1: 1 1 2\nS2:   1 2",
    ] {
        assert_eq!(fault(text), Fault::Syntax(Cause::Gap), "{text}");
    }
}

#[test]
fn padding_is_not_a_gap() {
    for text in [
        "S1\t\t1\t\t1\t\t2\nS2\t\t1\t\t1\nS3\t\t1",
        "S1: 1 1   2\nS2: 1  1\nS3: 1",
        "S1: 1 1 2\n  S2: 1 1\n    S3: 1",
        "S1,1,1,2,,\nS2,1,1,,,\nS3,1,,,,",
        "index 1 2 3 4\nS1:     1 1 2\nS2:     1 1\nS3:     1",
    ] {
        assert_skips(text, &[]);
    }
    assert_eq!(read("leader\t1\t1\na\t\t1").0, "leader: 1 1\na: 1");
    assert_eq!(read("1 1 2\n  1 1").0, "n1: 1 1 2\nn2: 1 1");
}

#[test]
fn a_picture_can_have_unknown_logs_and_a_size() {
    for text in [
        "S1: 1 2\nS2: ?\nS3: ？",
        "S1: 1 2, S2: ?, S3: unknown",
        "nodes=3\nindex 1 2\nS1: 1 2",
        "3 servers\nS1: 1 2\nS2: ?",
        "S1: 1 2 / 节点数：3",
        "nodes=3,,\nnode,1,2\nS1,1,2\nS2,?,?",
    ] {
        let expected = ("S1: 1 2\nS2: ?\nS3: ?".to_owned(), Vec::new());
        assert_eq!(read(text), expected, "{text}");
        assert!(parse(text).is_err(), "{text}");
    }
    for (text, expected) in [
        ("1 ?", Fault::PartlyUnknown),
        ("1 / ? commit=1", Fault::PartlyUnknown),
        ("1 / 1 / nodes=1", Fault::ClusterSize { logs: 2 }),
        ("1 / nodes=3 / nodes=5", Fault::ClusterSize { logs: 1 }),
        ("1 / nodes=4000000000", Fault::Syntax(Cause::TooManyLogs)),
        ("? / nodes=3", Fault::Syntax(Cause::NoLogs)),
    ] {
        assert_eq!(fault(text), expected, "{text}");
    }
}

#[test]
fn logs_can_be_part_of_a_sentence() {
    assert_skips("The logs are: S1 [1, 1, 2], S2 [1, 1], S3 [1].", &["The logs are"]);
    assert_skips("Given: S1: 1 1 2; S2: 1 1; and S3: 1.", &["Given"]);
    assert_skips("S1: 1 1 2, S2: 1 1 and S3: 1", &[]);
    assert_skips("S1 [1, 1, 2], S2 [1, 1] 和 S3 [1]", &[]);
    assert_eq!(read("Server 1 and Server 2: 1 2").0, "Server 1 and Server 2: 1 2");
    // With one log, the words could be its label, and `S1` a mistyped term.
    assert_matches!(fault("The log is: S1 1 2"), Fault::Syntax(Cause::NotATerm(_)));
}

#[test]
fn an_entry_can_have_its_index_and_a_command() {
    for (text, reading) in [
        ("S1: [1:t1] [2:t1] [3:t2]\nS2: [1:t1] [2:t1]\nS3: [1:t1]", Reading::IndexThenTerm),
        (
            "S1: <1,1,add> <1,2,x=1> <2,3,shl>\nS2: <1,1,add> <1,2,x=1>\nS3: <1,1,add>",
            Reading::TermThenIndex,
        ),
        (
            "S1: (1, 1, add) (2, 1, no op) (3, 2, c)\nS2: (1,1,add) (2,1,b)\nS3: (1,1,add)",
            Reading::IndexThenTerm,
        ),
    ] {
        assert_eq!(read(text), (LOGS.to_owned(), vec![Remark::Read(reading)]), "{text}");
    }
    // The `t` marks the term, so the other order is not tried.
    let swapped = fault("S1: [2:t1] [2:t2]");
    assert_matches!(swapped, Fault::Syntax(Cause::WrongPair { .. }));
}
