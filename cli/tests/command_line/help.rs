//! The help, the completions, the man pages and the global `--language` option.
use crate::support::{TestDir, assert_like, command, exits, stdout};

/// Returns the commands that the main help lists, except `help`.
fn commands() -> Vec<String> {
    let help = exits(0, "--help").out;
    let (_, list) = help.split_once("Commands:\n").expect("it lists commands");
    let lines = list.lines().take_while(|line| !line.is_empty());
    let names = lines.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names = names.filter(|name| !["", "help"].contains(name));
    let names = Vec::from_iter(names.map(str::to_owned));
    assert!(names.len() > 15, "{help}");
    names
}

fn width(text: &str) -> usize {
    let widths = text.lines().map(|line| line.chars().count());
    widths.max().unwrap_or(0)
}

#[test]
fn every_help_is_wrapped_and_has_examples() {
    for name in commands().iter().map(String::as_str).chain([""]) {
        for flag in ["-h", "--help"] {
            let help = exits(0, &format!("{name} {flag}")).out;
            assert!(width(&help) <= 100, "{help}");
            assert_like(&help, "…\nExamples:\n  # …raftglass …\nExit codes:\n…");
        }
    }
    let narrow = command(&["check", "--help"]).env("COLUMNS", "60").output();
    let narrow = stdout(&narrow.expect("the binary runs"));
    assert!(width(&narrow) <= 60, "{narrow}");
}

#[test]
fn a_missing_file_exits_with_1_only_if_the_command_accepts_several() {
    let dir = TestDir::new("help-missing-file");
    for name in ["check", "conformance", "fmt"] {
        assert_like(&dir.exits(1, &format!("{name} nope")).out, "nope: …");
    }
    let printed = dir.exits(1, "check nope split-vote").out;
    assert_like(&printed, "nope: …\n1 passed, 1 failed\n");
    for line in ["run nope", "check --links nope"] {
        assert_like(&dir.exits(2, line).err, "nope: …");
    }
}

#[test]
fn the_help_and_the_error_for_an_unknown_name_list_every_scenario() {
    let dir = TestDir::new("help-scenarios");
    let names = [script::library::ALL, script::library::STORIES].concat().join(", ");
    let help = Vec::from_iter(exits(0, "--help").out.split_whitespace().map(String::from));
    assert_like(&help.join(" "), &format!("…Built-in scenarios…: {names} Examples:…"));
    let error = format!("nope: no such file or built-in scenario. The scenarios are: {names}\n…");
    assert_like(&dir.exits(2, "tell nope").err, &error);
    assert_like(&dir.exits(1, "check nope").out, &error);
    for path in ["nope.raft", "./nope"] {
        let error = dir.exits(2, &format!("tell {path}")).err;
        assert!(!error.contains("scenario"), "{error}");
    }
}

#[test]
fn completions_know_every_command_and_its_options() {
    let commands = commands();
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let script = exits(0, &format!("completions {shell}")).out;
        for word in commands.iter().map(String::as_str).chain(["rule-off"]) {
            assert!(script.contains(word), "{shell}: {word}");
        }
    }
}

#[test]
fn every_command_has_a_man_page() {
    let dir = TestDir::new("help-man");
    dir.exits(0, "man --out .");
    let main = dir.exact_stdout("man");
    assert_eq!(dir.read("raftglass.1"), main);
    for name in commands() {
        assert!(main.contains(&format!("raftglass\\-{name}(1)")), "{name}");
        let page = dir.read(&format!("raftglass-{name}.1"));
        assert_like(&page, "….SH OPTIONS…language….SH EXAMPLES….SH \"EXIT STATUS\"…");
    }
    assert_eq!(dir.exact_stdout("man swarm"), dir.read("raftglass-swarm.1"));
    assert_like(&dir.exits(2, "man x").err, "expected one of …, found `x`\n");
}

#[test]
fn one_option_selects_the_language_before_or_after_any_command() {
    let dir = TestDir::new("help-language");
    dir.write("puzzle.txt", "1 1 2 / 1 1 / 1");
    let solve = format!("solve \"{}\"", dir.0.join("puzzle.txt").display());
    for line in [
        "tell split-vote",
        "logs tests/recordings/logs/faults/paused",
        "wal tests/recordings/wal/faults/split",
        &solve,
    ] {
        let chinese = exits(0, &format!("{line} --language zh")).out;
        assert_ne!(chinese, exits(0, line).out);
        assert_eq!(exits(0, &format!("--language zh {line}")).out, chinese);
    }
    dir.exits(0, "--language zh worksheet --students 1 --level easy --out a");
    assert!(dir.read("a/worksheet.html").contains("日志"));
    exits(0, "check split-vote --language zh");
}
