//! Tests of the parser and of the report.
use puzzle::parse::{Cause, MAX_BYTES, MAX_LOGS, Reading, parse, parse_picture};
use puzzle::report::{self, Language};
use puzzle::{Node, solve};

/// Returns the puzzle in one canonical line, and the notes.
#[track_caller]
fn read(text: &str) -> (String, Vec<Reading>) {
    let parsed = parse(text).unwrap_or_else(|error| panic!("{text}: {error:?}"));
    let describe = |node: &Node| {
        let mut words = vec![format!("{}:", node.label)];
        words.extend(node.log.iter().map(u64::to_string));
        words.extend(node.term.map(|term| format!("term={term}")));
        words.extend(node.commit.map(|commit| format!("commit={commit}")));
        words.join(" ")
    };
    let nodes = Vec::from_iter(parsed.puzzle.nodes.iter().map(describe));
    let notes = parsed.notes.into_iter().map(|note| note.reading);
    (nodes.join(" / "), notes.collect())
}

#[track_caller]
fn assert_all_read_as(expected: &str, texts: &[&str]) {
    for text in texts {
        assert_eq!(read(text), (expected.to_owned(), Vec::new()), "{text}");
    }
}

#[test]
fn reads_logs_without_labels() {
    assert_all_read_as(
        "n1: 1 1 2 / n2: 1 / n3:",
        &[
            "1 1 2\n1\n-\n",
            "\u{feff}1\t1\t2\r\n1\r\n\r\n[]\r\n",
            "1 1 2 / 1 / -",
            "`1 1 2` / `1` / `-`.",
            "1,1,2; 1; ∅;",
            "[1, 1, 2] [1] []",
            "[[1,1,2],[1],[]]",
            "[\n  [1,1,2],\n  [1],\n  []\n]",
            "[1][1][2]\n[1]\nempty",
            "１，１、２；【１】；—",
            "# Question 3\n```\n1 1 2 # the leader\n1 - -\n- - -\n```",
            "index 1 2 3\n1 1 2\n1\n-",
            "`1 1 2`, `1` and `-`.",
            "`1`, `1`, `2` / `1` / `-`",
            "\u{200e}1\u{a0}1\u{202f}2\u{2028}1\u{b}\u{2011}",
            "T1 T1 T2\nt1\n-",
            "[T1, T1, T2] [T1] []",
            "term1 term1 term2 / term1 / -",
            "[term 1] [term 1] [term 2]\n[term 1]\n[]",
            "(term=1), (term=1), (term=2)\n(term=1)\n-",
        ],
    );
}

#[test]
fn reads_labels_headers_and_tables() {
    assert_all_read_as(
        "S1: 1 2 2 / S2: 1 2 / S3:",
        &[
            "S1: 1 2 2\nS2: 1 2\nS3: -",
            "S1 1 2 2\nS2 1 2\nS3 []",
            "- S1 1 2 2\n- S2 1 2\n- S3 -",
            "S1 = [1, 2, 2]\nS2 = [1, 2]\nS3 = []",
            "S1: 1 2 2, S2: 1 2, S3: -",
            "S1 `1 2 2`, S2 `1 2`, S3 `-`",
            "- **S1**: 1 2 2\n- **S2**: 1 2\n- **S3**: -",
            "索引：1 2 3\nS1：1，2，2\nS2：1，2\nS3：空",
            "S1: T1 T2 T2, S2: T1 T2, S3: -",
            "| S1 | T1 | T2 | T2 |\n| S2 | T1 | T2 | |\n| S3 | | | |",
            "Server\t1\t2\t3\nS1\t1\t2\t2\nS2\t1\t2\t\nS3\t\t\t",
            "index\t1\t2\t3\nS1\t\t1\t2\t2\nS2\t\t1\t2\nS3\t\t-",
            "node,1,2,3\nS1,1,2,2\nS2,1,2,\nS3,,,",
            "node;1;2;3\nS1;1;2;2\nS2;1;2;\nS3;;;",
            "Question 3:\nServer 1 2 3\nS1 1 2 2\nS2 1 2\nS3 -",
            "log index: 1 2 3\nS1: 1 2 2\nS2: 1 2\nS3: -",
            "| Server | 1 | 2 | 3 |\n|:--|-|-|-|\n| S1 | 1 | 2 | 2 |\n| S2 | 1 | 2 | |\n| S3 | | | |",
            "| node | log |\n|---|---|\n| S1 | 1 2 2 |\n| S2 | [1, 2] |\n| S3 | - |",
            "| S1 | 1 | 2 | 2 |\n+----+---+---+---+\n| S2 | 1 | 2 |\n| S3 |",
        ],
    );
}

#[test]
fn keeps_labels() {
    for (text, expected) in [
        ("leader: 1 2\n(a) 1\nb) 1", "leader: 1 2 / (a): 1 / b): 1"),
        ("(a) 1 2 (b) 1", "(a): 1 2 / (b): 1"),
        ("leader for term 8: 1 2", "leader for term 8: 1 2"),
        ("S1 (leader): 1 2", "S1 (leader): 1 2"),
        ("Server 1 1 2\nServer 2: 1", "Server 1: 1 2 / Server 2: 1"),
        ("| Server 1 | 1 | 2 |", "Server 1: 1 2"),
        ("1: 1 2\n2. 1 1", "1: 1 2 / 2: 1 1"),
        ("Server 1 2\nServer 2 2", "Server 1: 2 / Server 2: 2"),
        ("T1 1 2\nT2 -", "T1: 1 2 / T2:"),
        ("T1: T1 T2\nS2 (T3): T1", "T1: 1 2 / S2 (T3): 1"),
        ("（a）1 2（b）1", "(a): 1 2 / (b): 1"),
        ("Server 1(leader): 1", "Server 1(leader): 1"),
        ("1:1 2\n2:-", "1: 1 2 / 2:"),
        ("(1, 2)\n(1)", "n1: 1 2 / n2: 1"),
    ] {
        assert_all_read_as(expected, &[text]);
    }
}

#[test]
fn reads_terms_and_commit_indexes() {
    assert_all_read_as(
        "n1: 1 2 term=3 commit=2 / n2: 1",
        &[
            "1 2 term=3 commit=2 / 1",
            "1 2 term: 3 commit: 2 / 1",
            "n1 1 2 term: 3 commit: 2 / 1",
            "n1: [1, 2] (currentTerm = 3, commitIndex = 2)\nn2: [1]",
            "n1 (term 3, commit 2): 1 2\nn2: 1",
            "n1: T1 T2 term=3 commit=2\nn2: T1",
            "n1: [term 1] [term 2] term=3 commit=2\nn2: [term 1]",
            "n1: 1 2 [term 3] commit=2\nn2: 1",
            "node\tterm\tcommit\tlog\nn1\t3\t2\t1 2\nn2\t\t\t1",
            "node,log,term,commit\nn1,\"1,2\",3,2\nn2,1,,",
            "n1: term=3 commit=2 log=[1,2]\nn2: 1",
            "| node | term | log | commit |\n|-|-|-|-|\n| n1 | 3 | 1 2 | 2 |\n| n2 | | 1 | - |",
        ],
    );
}

#[test]
fn says_how_ambiguous_text_was_read() {
    let renamed = Reading::Renamed("f-2".to_owned());
    let empty = Reading::EmptyLog("Title".to_owned());
    for (text, expected, reading) in [
        ("   1 2\nS1 1 1", "S1: 1 1", Reading::Header),
        ("| | 1 | 2 |\n|-|-|-|\n| a | 1 | |", "a: 1", Reading::Header),
        ("1 2 3 4 5\n1", "n1: 1 2 3 4 5 / n2: 1", Reading::Log),
        ("1\na: 1 1", "n1: 1 / a: 1 1", Reading::Log),
        ("index 0 1\na 1 1", "a: 1 1", Reading::IndexesFromOne),
        ("1122 / 1", "n1: 1 1 2 2 / n2: 1", Reading::Digits),
        ("12 / 1", "n1: 12 / n2: 1", Reading::WholeNumbers),
        ("f: 1\nf: 1", "f: 1 / f-2: 1", renamed),
        ("Title\na: 1", "Title: / a: 1", empty),
    ] {
        assert_eq!(read(text), (expected.to_owned(), vec![reading]), "{text}");
    }
}

#[test]
fn reads_entries_with_commands_or_indexes() {
    for (text, reading) in [
        ("1:x 1:y 3:z\n2:x", Reading::Commands),
        ("n1: [1:x=1, 1:y←2, 3:z=3], n2: [2:x=4]", Reading::Commands),
        ("1(x) 1(y=2) 3(set z 3) / 2(x)", Reading::Commands),
        ("[(1, x), (1, \"y=2\"), (3, z)]\n[(2, x)]", Reading::Commands),
        ("T1:x T1(y) T3:z / T2:x", Reading::Commands),
        ("| n1 | 1:x | 1:y | 3:z |\n| n2 | 2:x |", Reading::Commands),
        ("1.1 2.1 3.3\n1.2", Reading::IndexThenTerm),
        ("n1: (1,1) (2,1) (3,3)\nn2: (1,2)", Reading::IndexThenTerm),
        ("1.1, 1.2, 3.3 / 2.1.", Reading::TermThenIndex),
        ("⟨1,1⟩⟨1,2⟩⟨3,3⟩; ⟨2,1⟩", Reading::TermThenIndex),
    ] {
        let expected = ("n1: 1 1 3 / n2: 2".to_owned(), vec![reading]);
        assert_eq!(read(text), expected, "{text}");
    }
    let (logs, _) = read("disk 1 1: 1:x=1 2: term=3");
    assert_eq!(logs, "disk 1: 1 1 2 term=3");
}

#[test]
fn errors_name_the_position_and_the_cause() {
    let not_a_term = |text: &str| Cause::NotATerm(text.to_owned());
    let wrong_pair = |expected, found: &str| Cause::WrongPair { expected, found: found.to_owned() };
    let (expected, found) = (1, 20);
    for (text, line, column, cause) in [
        (" \n# nothing", 1, 1, Cause::NoLogs),
        ("1 2\n\nS2: 1 x 3", 3, 7, not_a_term("x")),
        ("a: 1 a 3", 1, 6, not_a_term("a")),
        ("term 1 1 2", 1, 8, Cause::EntryAfterField("1".into())),
        ("1 -2", 1, 3, not_a_term("-2")),
        ("1.1 2 2", 1, 1, not_a_term("1.1")),
        ("a: 1(2) 2(2)", 1, 4, not_a_term("1(2)")),
        ("a: 1 2 T3", 1, 8, not_a_term("T3")),
        ("1.1 3.1", 1, 5, wrong_pair(2, "3.1")),
        ("(1,1) (2,1)\n(2,1)", 2, 1, wrong_pair(1, "(2,1)")),
        ("node term log\na 2 1", 1, 6, Cause::UnclearColumn("term".into())),
        ("1 2 ...", 1, 5, not_a_term("...")),
        ("| S1 | 1 | x |", 1, 12, not_a_term("x")),
        ("1 0", 1, 3, Cause::TermZero),
        ("1 4294967296", 1, 3, Cause::TooLarge("4294967296".into())),
        ("| a | 1 | | 2 |", 1, 13, Cause::Gap),
        ("1 - 2", 1, 5, Cause::Gap),
        ("1 term=", 1, 3, Cause::MissingValue("term".into())),
        ("term=1 term=2", 1, 8, Cause::RepeatedField("term".into())),
        ("1 vote=2", 1, 3, Cause::UnknownField("vote".into())),
        ("trem=2", 1, 1, Cause::UnknownField("trem".into())),
        ("1 term=2 1", 1, 10, Cause::EntryAfterField("1".into())),
        ("index 20 21\n2", 1, 7, Cause::WrongIndex { expected, found }),
        (&"1\n".repeat(99), MAX_LOGS + 1, 1, Cause::TooManyLogs),
        (&"1".repeat(MAX_BYTES + 1), 1, 1, Cause::TooLong),
    ] {
        let error = parse(text).expect_err(text);
        assert_eq!((error.line, error.column), (line, column), "{text}");
        assert_eq!(error.cause, cause, "{text}");
        for language in Language::ALL {
            assert!(!report::error(&cause, language).contains('{'), "{text}");
        }
    }
}

#[test]
fn random_text_gives_an_error_or_a_complete_report() {
    const PARTS: [&str; 32] = [
        "1 ", "1 ", "2 ", "2 ", "3 ", "0", "\n", "\n", "/", "|", ":", "=", "[", "]", "(", ")", "-",
        ",", ".", "#", "S1 ", "term=", "commit=", "索引 ", "T1", "x", "`", "\t", "1", "?", ";",
        "nodes=",
    ];
    let mut state = 1_u64;
    let mut next = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % bound
    };
    let mut reports = 0;
    for _ in 0..5_000 {
        let text = String::from_iter((0..next(12)).map(|_| PARTS[next(PARTS.len())]));
        let Ok(parsed) = parse_picture(&text) else {
            continue;
        };
        let solution = parsed.picture.solve();
        for language in Language::ALL {
            let report = report::picture_text(&parsed.picture, &solution, language);
            assert!(!report.contains('{'), "{text:?}\n{report}");
        }
        reports += 1;
    }
    assert!(reports > 500, "{reports}");
}

#[test]
fn the_report_explains_why_logs_cannot_arise() {
    for (text, expected) in [
        ("a: 1 3 2", "entry 3 of a has term 2 and follows an entry of term 3."),
        ("a: 1 3 term=2", "a is in term 2 but has an entry of term 3."),
        ("a: 1 commit=2", "a has commit index 2, but its log has 1 entry."),
        ("1 1 3 / 1 2 3", "both have term 3 at index 3, but differ at index 2."),
        ("1 2 / 1 1 2", "start at index 2 on n1 and at index 3 on n2."),
        ("1 1 1 1 / 1 1 2 2 / 1 1 3", "The leader of term 3 had the log `1 1` as"),
        ("2 / - term=1 / - term=1", "n3 is still in term 1."),
        ("1 commit=1 / - / -", "n1 cannot have commit index 1."),
    ] {
        let puzzle = parse(text).expect(text).puzzle;
        let solution = solve(&puzzle);
        let [english, chinese] = Language::ALL.map(|it| report::text(&puzzle, &solution, it));
        assert!(english.contains(expected), "{english}");
        assert!(chinese.contains("不能。") && !chinese.contains('{'), "{chinese}");
    }
}

#[test]
fn every_row_that_a_script_writes_is_read_as_it_was_meant() {
    for log in [&[][..], &[1], &[12], &[123], &[1, 2, 3], &[123, 456]] {
        let text = format!("{}\nn2: -", script::puzzle_row(1, log));
        let parsed = puzzle::parse::parse(&text).unwrap();
        assert_eq!(parsed.puzzle.nodes[0].log, log);
    }
}
