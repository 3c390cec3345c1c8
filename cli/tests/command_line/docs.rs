//! Runs the examples in `docs/command-line.md`, and generates its table of events from the doc
//! comments of the event types. `UPDATE_EXPECT=1 cargo test -p raftglass docs` updates both.
use crate::support::{TestDir, exits, repo_path, stderr, stdout};
use expect_test::expect_file;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;

const PAGE: &str = include_str!("../../../docs/command-line.md");
const YOUR_OWN: &str = include_str!("../../../docs/your-own.md");
const EVENTS: [&str; 6] = [
    include_str!("../../../sim/cluster/src/event/node.rs"),
    include_str!("../../../sim/cluster/src/event/log.rs"),
    include_str!("../../../sim/cluster/src/event/machine.rs"),
    include_str!("../../../sim/cluster/src/event/network.rs"),
    include_str!("../../../sim/cluster/src/event/client.rs"),
    include_str!("../../../sim/cluster/src/event/lab.rs"),
];

/// The events whose doc comments say little more than their names and fields.
const SELF_EXPLANATORY: &str = "term-changed vote-cast stage-done transfer-asked forget-asked \
    unreachable-reported snapshot-reported truncated committed conf-change-proposed \
    conf-change-dropped proposal-dropped snapshot-taken snapshot-installed compacted restarted \
    process-paused disk-lost disk-stalled sent delivered lost held released delayed link-cut \
    link-restored link-held link-set partitioned isolated healed request-sent request-answered \
    setting-changed client-set probe-set rule-set clock-set violated";

#[test]
fn the_command_line_page_shows_the_current_outputs() {
    let page = regenerate(PAGE, &example_dir(), "");
    expect_file!["../../../docs/command-line.md"].assert_eq(&page);
}

/// Runs the examples in `docs/your-own.md` on the traces that the same page contains.
#[test]
fn the_page_about_traces_shows_the_current_outputs() {
    let page = regenerate(YOUR_OWN, &TestDir::new("your-raft"), "");
    expect_file!["../../../docs/your-own.md"].assert_eq(&page);
}

/// Returns a Markdown page with its console outputs and its event table regenerated. A code block
/// with a file name is first written to that file below `files`.
pub(crate) fn regenerate(old: &str, dir: &TestDir, files: &str) -> String {
    let mut page = String::new();
    let mut lines = old.lines();
    while let Some(line) = lines.next() {
        page.push_str(line);
        page.push('\n');
        let info = line.strip_prefix("```").filter(|info| !info.is_empty());
        if let Some(info) = info {
            let block: Vec<_> = lines.by_ref().take_while(|line| *line != "```").collect();
            let mut text = block.join("\n") + "\n";
            if let Some(options) = info.strip_prefix("console") {
                text = run_example(block[0], options, dir);
            } else if let Some((_, name)) = info.split_once(' ') {
                dir.write(&format!("./{files}/{name}"), &text);
            }
            page.push_str(&text);
            page.push_str("```\n");
        }
        if line == "<!-- events -->" {
            let end = "<!-- end of events -->";
            lines.by_ref().find(|line| *line == end);
            let _ = writeln!(page, "\n{}\n{end}", event_tables());
        }
    }
    page
}

/// Creates the directory in which the examples run, with the files that they use.
fn example_dir() -> TestDir {
    let root = TestDir::new("page");
    let copy = |from, to: String| root.write(&to, fs::read(from).expect("the file exists"));
    let logs = fs::read_dir(repo_path("tests/recordings/logs/faults/paused"));
    let logs = logs.expect("the directory exists").flatten();
    for file in logs.filter(|entry| entry.path().is_file()) {
        copy(file.path(), format!("etcd/{}", file.file_name().display()));
    }
    for member in ["m1", "m2", "m3"] {
        let data = repo_path("tests/recordings/wal/faults/split").join(member);
        let log = data.join("member/wal/0000000000000000-0000000000000000.wal");
        copy(log, format!("members/{member}.wal"));
    }
    let test_script = repo_path("sim/tests/testdata/election.txt");
    copy(test_script, "election.txt".to_owned());
    root
}

/// Runs the command in `line` and returns it with its output, as a console block shows them. The
/// option `first=N` limits the output to N lines.
fn run_example(line: &str, options: &str, dir: &TestDir) -> String {
    let words = line.strip_prefix("$ raftglass");
    let output = dir.run(words.expect("a block begins with a command"));
    let printed = stdout(&output) + &stderr(&output);
    let first = options.trim().strip_prefix("first=");
    let first: usize = first.map_or(usize::MAX, |count| count.parse().expect("a number"));
    // The page lists the exit codes only once.
    let printed = if line.ends_with("--help") {
        printed.split("\nExit codes:").next().unwrap_or_default()
    } else {
        &printed
    };
    let mut text = format!("{line}\n");
    // Progress depends on the speed of the machine.
    let is_progress = |line: &&str| {
        line.contains(" of ") && line.contains(" seeds, ") && line.contains(" events, ")
    };
    for line in printed.lines().filter(|line| !is_progress(line)).take(first) {
        text.push_str(line.trim_end());
        text.push('\n');
    }
    if printed.lines().count() > first {
        text.push_str("…\n");
    }
    text
}

/// Returns the kind, the JSON fields and the doc comment of every event, parsed from the source.
pub(crate) fn parse_events() -> Vec<(String, Vec<String>, String)> {
    let lines = EVENTS.iter().flat_map(|file| {
        let (_, body) = file.split_once("Event {\n").expect("an enum of events");
        body.lines().take_while(|line| *line != "    }")
    });
    let mut events: Vec<(String, Vec<String>, String)> = Vec::new();
    let (mut comment, mut renamed) = (String::new(), None);
    for line in lines {
        let indent = line.len() - line.trim_start().len();
        let line = line.trim();
        if let Some((_, name)) = line.split_once("rename = \"") {
            renamed = name.split_once('"').map(|(name, _)| name.to_string());
        }
        match (indent, line.strip_prefix("/// ")) {
            (8, Some(text)) => comment = format!("{comment} {text}").trim().to_string(),
            (8, None) if line.starts_with(char::is_uppercase) => {
                let (name, rest) = line.split_once(' ').expect("a text follows");
                let fields = rest.split("=>").next().unwrap_or_default();
                let fields = fields.split(['{', ',']).filter_map(json_field_name).collect();
                events.push((to_kebab_case(name), fields, std::mem::take(&mut comment)));
            }
            (12, None) => {
                if let Some(name) = json_field_name(line) {
                    let (_, fields, _) = events.last_mut().expect("a field has an event");
                    fields.push(renamed.take().unwrap_or(name));
                }
            }
            _ => {}
        }
    }
    events
}

/// Returns the JSON name of a field declared as `name: Type`.
fn json_field_name(text: &str) -> Option<String> {
    let (name, _) = text.trim().split_once(": ")?;
    let is_name = name.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    is_name.then(|| to_camel_case(name))
}

/// Returns the Markdown tables of events. Self-explanatory events with the same fields share a row.
fn event_tables() -> String {
    let mut text = String::from("| `kind` | Fields | Description |\n|---|---|---|\n");
    let mut groups: Vec<(Vec<String>, String)> = Vec::new();
    for (kind, fields, comment) in parse_events() {
        let fields = Vec::from_iter(fields.iter().map(|field| format!("`{field}`"))).join(", ");
        if !SELF_EXPLANATORY.split_whitespace().any(|it| it == kind) {
            let _ = writeln!(text, "| `{kind}` | {fields} | {comment} |");
        } else if let Some((kinds, _)) = groups.iter_mut().find(|(_, other)| *other == fields) {
            kinds.push(kind);
        } else {
            groups.push((vec![kind], fields));
        }
    }
    text.push_str("\nThe other events are described by their names:\n\n");
    text.push_str("| `kind` | Fields |\n|---|---|\n");
    for (kinds, fields) in groups {
        let _ = writeln!(text, "| `{}` | {fields} |", kinds.join("`, `"));
    }
    text
}

fn to_kebab_case(name: &str) -> String {
    let mut text = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !text.is_empty() {
            text.push('-');
        }
        text.extend(letter.to_lowercase());
    }
    text
}

fn to_camel_case(name: &str) -> String {
    let mut parts = name.split('_');
    let mut text = parts.next().unwrap_or_default().to_string();
    for part in parts {
        text.push_str(&part[..1].to_uppercase());
        text.push_str(&part[1..]);
    }
    text
}

#[test]
fn events_have_the_documented_fields() {
    let documented: BTreeMap<_, _> =
        parse_events().into_iter().map(|(kind, fields, _)| (kind, fields)).collect();
    let mut seen = 0;
    for name in ["flaky-network", "membership", "compaction", "retry-once", "torn-tail", "transfer"]
    {
        let text = exits(0, &format!("run {name} --format jsonl")).out;
        for line in text.lines() {
            let event: Value = serde_json::from_str(line).expect("a line is JSON");
            let kind = event["kind"].as_str().expect("it has a kind");
            let own = event.as_object().expect("it is an object").keys();
            let own: BTreeSet<_> = own.map(String::as_str).collect();
            let mut fields = BTreeSet::from(["position", "ms", "kind"]);
            fields.extend(documented.get(kind).expect(kind).iter().map(String::as_str));
            assert_eq!(own, fields, "{kind}");
            seen += 1;
        }
    }
    assert!(seen > 1_000);
}
