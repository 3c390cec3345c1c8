//! Tests input files as editors and operating systems save them.
use super::support::{empty_dir, path_str, raftglass, stderr, stdout};
use std::fs;

const SCRIPT: &str = "# An election\n# zh：一次选举\ncluster nodes=3 seed=7\nrun until leader\n";

/// Runs `check` on a file with this content. Returns whether it passed, and its output.
fn check(name: &str, content: &[u8]) -> (bool, String) {
    // Tests run in parallel and each directory starts empty, so each file needs its own.
    let file = empty_dir(&format!("people-{name}")).join(name);
    fs::write(&file, content).expect("the directory exists");
    let output = raftglass(&["check", path_str(&file)]);
    (output.status.success(), stdout(&output) + &stderr(&output))
}

#[test]
fn utf8_and_utf16_files_are_read_and_other_encodings_are_rejected() {
    let windows = SCRIPT.replace('\n', "\r\n");
    let wide = windows.encode_utf16().flat_map(u16::to_le_bytes);
    let wide: Vec<u8> = [0xff, 0xfe].into_iter().chain(wide).collect();
    let (_, expected) = check("plain.raft", SCRIPT.as_bytes());
    for content in [format!("\u{feff}{windows}").into_bytes(), wide] {
        let (passed, printed) = check("plain.raft", &content);
        assert!(passed && printed == expected, "{printed}");
    }
    let (passed, printed) = check("old.raft", b"# \xd2\xbb\xb4\xce\ncluster\n");
    assert!(!passed && printed.contains("save it as UTF-8"), "{printed}");
}

#[test]
fn fmt_leaves_a_file_in_a_code_page_as_it_is() {
    let (path, script) = (empty_dir("code-page").join("a.raft"), b"# Plze\xf2\nCLUSTER\n");
    fs::write(&path, script).expect("a file can be written");
    let output = raftglass(&["fmt", path_str(&path)]);
    assert!(!output.status.success(), "{}", stdout(&output));
    assert_eq!(fs::read(path).expect("the file is still there"), script);
}

#[test]
fn unrelated_files_in_a_lesson_directory_are_ignored() {
    let lesson = empty_dir("lesson-of-a-mac");
    for name in ["lesson.raft", "en.md", "zh.md"] {
        let from =
            format!("{}/../lessons/01-one-leader-one-log/{name}", env!("CARGO_MANIFEST_DIR"));
        fs::copy(from, lesson.join(name)).expect("it is a lesson");
        fs::write(lesson.join(format!("._{name}")), b"\0\x05\x16\x07")
            .expect("a file can be written");
    }
    fs::write(lesson.join("README.md"), "# Mine\n").expect("a file can be written");
    let printed = stdout(&raftglass(&["check", path_str(&lesson)]));
    assert!(printed.ends_with("1 passed, 0 failed\n"), "{printed}");
}

#[test]
fn a_stalled_trace_passes_and_names_the_stall() {
    let trace = [
        r#"{"ms":0,"node":1,"term":1,"what":"append","entries":[{"index":1,"term":1}]}"#,
        r#"{"ms":10,"node":1,"term":1,"what":"commit","index":1}"#,
        r#"{"ms":7010,"node":1,"term":30,"what":"role","role":"StateCandidate"}"#,
    ];
    let (passed, printed) = check("stalled.jsonl", trace.join("\n").as_bytes());
    let stall = "no progress: nothing was committed for 7 s, from line 2 to line 3";
    assert!(passed && printed.contains(stall), "{printed}");
}

#[test]
fn a_trace_with_a_misspelt_event_does_not_pass() {
    let head = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":2}]}"#;
    let leads = |node| format!(r#"{{"node":{node},"term":1,"what":"Role","role":"StateLeader"}}"#);
    let trace = [head.to_owned(), leads(1), leads(2)].join("\n");
    let (passed, printed) = check("misspelt.jsonl", trace.as_bytes());
    assert!(
        !passed
            && printed.contains("misspelt.jsonl:2: ")
            && printed.contains("did you mean `role`?"),
        "{printed}"
    );
}

#[test]
fn escape_sequences_in_values_do_not_reach_the_terminal() {
    let script =
        "cluster nodes=1\nrun until leader\npropose 1 \"\\u{1b}[2J\"\nrun 1s\nraft-log 1\n";
    let (passed, printed) = check("escape.raft", script.as_bytes());
    assert!(passed && printed.contains("[2J") && !printed.contains('\u{1b}'), "{printed}");
}

#[test]
fn submissions_are_found_in_lms_exports() {
    let released = include_str!("../../../tests/released/4d8aadc/results.txt");
    let link = released.split(' ').next().expect("it begins with a link");
    let lines = [
        "name,link",
        &format!(r#""Müller, Zoë","https://a.example/{link}",7"#),
        &format!("{link};李雷"),
        ",",
        "Dan,",
    ];
    let file = empty_dir("results-of-a-table").join("results.csv");
    fs::write(&file, lines.join("\r\n")).expect("the directory exists");
    let printed = stdout(&raftglass(&["check", "--links", path_str(&file), "--csv"]));
    let none = "refused,,,no link found on this line,,0";
    let expected = [
        "who,challenge,result,inputs,par,why,score,points,name",
        r#""Müller, Zoë",01-two-leaders,reached,1,1,same link as 李雷,,100,"#,
        r#"李雷,01-two-leaders,reached,1,1,"same link as Müller, Zoë",,100,"#,
        &format!("Dan,,{none},Dan"),
    ];
    assert_eq!(printed.lines().collect::<Vec<_>>(), expected);
}
