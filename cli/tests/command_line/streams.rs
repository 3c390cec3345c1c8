//! Standard input, pipes, write errors, and control characters in the output.
use crate::support::{TestDir, assert_like, repo_path, stderr, stdout};
use std::fs::{self, File};

const PASSES: &str = "cluster nodes=3\nrun until leader\n";
const FAILS: &str = "cluster nodes=3\nrun until leader\nrun 5s\nexpect count(leaders) == 2\n";

/// Each command that reads a file, with `…` for the file, and a file that it accepts.
const READERS: [(&str, &str); 16] = [
    ("run …", "a.raft"),
    ("check …", "a.raft"),
    ("tell …", "a.raft"),
    ("calls …", "a.raft"),
    ("questions …", "a.raft"),
    ("link …", "a.raft"),
    ("poster …", "a.raft"),
    ("trace … --format jsonl", "a.raft"),
    ("conformance …", "a.raft"),
    ("fmt --check …", "a.raft"),
    ("solve …", "puzzle.txt"),
    ("worksheet … --level easy --out sheets", "names.txt"),
    ("check --links …", "results.txt"),
    ("logs …", "etcd.log"),
    ("wal …", "m1.wal"),
    ("wal … --format json", "m1.wal"),
];

fn inputs(name: &str) -> TestDir {
    let dir = TestDir::new(name);
    dir.write("a.raft", PASSES);
    dir.write("fails.raft", FAILS);
    dir.write("puzzle.txt", "1 1 2 / 1 1 / 1");
    dir.write("names.txt", "Ada\nBen\n");
    let results = include_str!("../../../tests/released/4d8aadc/results.txt");
    let link = results.split(' ').next().expect("it begins with a link");
    dir.write("results.txt", format!("Ada {link}\n"));
    let line = "2026-03-04 05:06:07.891234 I | raft: a1 became leader at term 7\n";
    dir.write("etcd.log", line);
    let wal = "split/m1/member/wal/0000000000000000-0000000000000000.wal";
    let wal = fs::read(repo_path("tests/recordings/wal/faults").join(wal));
    dir.write("m1.wal", wal.expect("the recording exists"));
    dir
}

/// Returns the output without the lines that can name the input.
fn without_names(text: &str, names: &[&str]) -> String {
    let is_kept = |line: &&str| !names.iter().any(|name| line.contains(name));
    let lines = text.lines().filter(|line| !line.contains("<svg ") && !line.contains("<title"));
    lines.filter(is_kept).collect()
}

#[test]
fn a_dash_reads_standard_input_in_every_command() {
    for (line, file) in READERS {
        let expected = inputs("streams-dash").exits(0, &line.replace('…', file)).out;
        let dir = inputs("streams-dash");
        let input = File::open(dir.0.join(file)).expect("the file exists");
        let output = dir.command(&line.replace('…', "-")).stdin(input).output();
        let output = output.expect("the binary runs");
        assert_eq!(output.status.code(), Some(0), "{line}: {}", stderr(&output));
        let found = without_names(&stdout(&output), &["<stdin>", " -:"]);
        assert_eq!(found, without_names(&expected, &[file]), "{line}");
    }
}

#[cfg(unix)]
#[test]
fn a_pipe_is_read_like_a_file_in_every_command() {
    for (line, file) in READERS {
        let expected = inputs("streams-pipe").exits(0, &line.replace('…', file)).out;
        let dir = inputs("streams-pipe");
        let piped = line.replace('…', "/dev/fd/0");
        let found = dir.shell(0, &format!("cat {file} | $RAFTGLASS {piped}")).out;
        let found = without_names(&found, &["/dev/fd/0"]);
        assert_eq!(found, without_names(&expected, &[file]), "{line}");
    }
}

#[cfg(unix)]
#[test]
fn commands_can_be_chained() {
    let dir = inputs("streams-chain");
    let checked = dir.shell(0, "$RAFTGLASS link a.raft | $RAFTGLASS check -");
    assert_like(&checked.out, "<stdin>: link: engine …1 passed, 0 failed\n");
    let twice = dir.shell(1, "$RAFTGLASS check - - < a.raft").out;
    assert_like(&twice, "…pass `-` only once\n1 passed, 1 failed\n");
    let split = repo_path("tests/recordings/wal/faults/split");
    let archive = format!("tar -C '{}' -czf - m1 m2 m3", split.display());
    let report = dir.shell(0, &format!("{archive} | $RAFTGLASS wal -")).out;
    assert_like(&report, "m2 and m3 have the newest log.…");
    let endless = dir.shell(2, "yes | $RAFTGLASS run -").err;
    assert_like(&endless, "…<stdin>: the input exceeds the limit of 256 MiB\n…");
}

#[cfg(unix)]
#[test]
fn commands_that_rewrite_files_filter_standard_input() {
    let dir = TestDir::new("streams-filter");
    let format = |code, text| dir.shell(code, &format!("echo '{text}' | $RAFTGLASS fmt -"));
    assert_eq!(format(0, "cluster   nodes=3").out, "cluster nodes=3\n");
    assert_eq!(format(0, "cluster nodes=3").out, "cluster nodes=3\n");
    let invalid = format(1, "cluster nodes=x");
    assert_eq!(invalid.out, "");
    assert_like(&invalid.err, "<stdin>:1:…");
    let rewrite = r"printf 'log-level none\n----\nold\n' | $RAFTGLASS conformance --rewrite -";
    assert_eq!(dir.shell(0, rewrite).out, "log-level none\n----\nok\n");
    assert_eq!(dir.names(), [""; 0]);
}

#[test]
fn a_built_in_scenario_works_wherever_a_script_does() {
    let dir = TestDir::new("streams-built-in");
    for (line, file) in READERS {
        if file == "a.raft" {
            dir.exits(0, &line.replace('…', "split-vote"));
        }
    }
    assert_like(&dir.exits(0, "fmt split-vote").out, "…\ncluster …");
    // A scenario is not a list of names.
    dir.exits(2, "worksheet split-vote --out sheets");
    assert_eq!(dir.names(), [""; 0]);
}

#[test]
fn a_closed_pipe_does_not_change_the_exit_code() {
    let dir = inputs("streams-closed");
    // The difference is found only while the output is printed, long after the first write.
    let commands = "status 1\n----\n\n".repeat(3000);
    let differs =
        format!("add-nodes 1 voters=(1) index=2\n----\n\n{commands}tick-election 1\n----\nno\n");
    dir.write("differs.txt", differs);
    for (code, line) in [
        (0, "run a.raft --format events"),
        (0, "--help"),
        (1, "run fails.raft"),
        (1, "run fails.raft --format events"),
        (1, "run fails.raft --format jsonl"),
        (1, "run differs.txt --format events"),
        (1, "calls fails.raft"),
        (1, "tell fails.raft"),
        (1, "trace fails.raft --format jsonl"),
        (1, "check fails.raft"),
    ] {
        let expected = dir.exits(code, line).err;
        let (reader, writer) = std::io::pipe().expect("a pipe can be created");
        drop(reader);
        let output = dir.command(line).stdout(writer).output();
        let output = output.expect("the binary runs");
        assert_eq!(output.status.code(), Some(code), "{line}");
        assert_eq!(stderr(&output), expected, "{line}");
    }
}

#[cfg(unix)]
#[test]
fn a_full_disk_is_an_error_in_every_command() {
    let dir = inputs("streams-full");
    let readers = READERS.map(|(line, file)| line.replace('…', file));
    let readers = readers.iter().map(String::as_str);
    let others = [
        "find 'up(1)' --seeds 0..1",
        "swarm --seeds 0..1",
        "check fails.raft",
        "fmt split-vote",
        "reference",
        "completions bash",
        "man",
        "--help",
        "--version",
    ];
    // One of these prints nothing, and the other fails earlier, when it writes its files.
    let prints = |line: &&str| !line.starts_with("fmt") && !line.starts_with("worksheet");
    for line in readers.filter(prints).chain(others) {
        // With a file size limit of zero, every write fails as it does on a full disk.
        let script = format!("trap '' XFSZ; ulimit -f 0; $RAFTGLASS {line} > out");
        assert_like(&dir.shell(2, &script).err, "…cannot write to stdout: …");
    }
}

/// Characters that change a terminal's state, or the order in which it shows text.
const CONTROLS: [char; 4] = ['\x1b', '\x07', '\u{9b}', '\u{202e}'];

#[test]
fn control_characters_in_values_are_escaped_in_every_format() {
    let dir = TestDir::new("streams-values");
    let value = r#""a\u{1b}[2J\u{9b}\u{7}z""#;
    let script = format!("{PASSES}propose leader {value}\nrun 1s\n");
    dir.write("a.raft", script);
    for line in [
        "run a.raft",
        "run a.raft --format events",
        "run a.raft --format jsonl",
        "tell a.raft",
        "calls a.raft",
        "calls a.raft --format json",
        "trace a.raft --format jsonl",
        "trace a.raft --format shiviz",
        "poster a.raft",
    ] {
        assert!(!dir.exits(0, line).out.contains(CONTROLS), "{line}");
    }
    let json = dir.exits(0, "run a.raft --format jsonl").out;
    let has_value = |line: &str| {
        let event: serde_json::Value = serde_json::from_str(line).expect("a line is JSON");
        event["data"] == "a\x1b[2J\u{9b}\x07z"
    };
    assert!(json.lines().any(has_value), "JSON keeps the value");
}

#[cfg(unix)]
#[test]
fn control_characters_in_paths_are_escaped_in_every_message() {
    let dir = TestDir::new("streams-paths");
    let name = "a\x1b]0;x\x07\n\u{9b}\u{202e}";
    let escaped = r"a\u{1b}]0;x\u{7}\u{a}\u{9b}\u{202e}";
    dir.write(&format!("{name}.raft"), FAILS);
    let printed = |line: &str| {
        let output = dir.run(line);
        let printed = stdout(&output) + &stderr(&output);
        assert!(!printed.contains(CONTROLS), "{line}: {printed}");
        printed
    };
    for (line, file) in READERS {
        let missing = printed(&line.replace('…', &format!("\"{name}\"")));
        assert!(missing.contains(escaped), "{line}: {missing}");
        let failing = printed(&line.replace('…', &format!("\"{name}.raft\"")));
        if file == "a.raft" && !line.starts_with("fmt") {
            assert!(failing.contains(escaped), "{line}: {failing}");
        }
    }
    printed(&format!("reference \"{name}\""));
    let out = printed(&format!("poster split-vote --out \"{name}/a.svg\""));
    assert!(out.contains(escaped), "{out}");
}
