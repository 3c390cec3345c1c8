//! `raftglass conformance`, `check`, `fmt` and `reference`.
use crate::support::{Printed, TestDir, assert_like, exits};

const PASSING: &str = "log-level none\n----\nok\n\nadd-nodes 3 voters=(1,2,3) index=2\n----\nok\n";
const FAILING: &str = "log-level none\n----\nok\n\nadd-nodes 1\n----\nfine\n";

#[test]
fn files_and_directories_are_run_and_counted() {
    let dir = TestDir::new("counted");
    dir.write("b.txt", PASSING);
    dir.write("inner/a.txt", FAILING);
    dir.write("notes.md", "no script");
    let out = dir.exits(1, "conformance .").out;
    assert_like(&out, "…a.txt:5: add-nodes 1\n…! fine     | ok\n…");
    assert_like(&out, "…\n1 passed, 1 failed\n");
    let out = dir.exits(0, "conformance b.txt").out;
    assert_eq!(out, "1 passed, 0 failed\n");
}

#[test]
fn a_path_without_scripts_fails() {
    let dir = TestDir::new("nowhere");
    let out = dir.exits(1, "conformance . missing.txt").out;
    assert_like(&out, "…no *.txt or *.raft files found in this directory…");
    assert_like(&out, "…\n0 passed, 2 failed\n");
}

#[test]
fn an_invalid_command_line_exits_with_2() {
    for line in ["conformance", "conformance x --probe=guess", "fly", ""] {
        exits(2, line);
    }
}

#[test]
fn invalid_scripts_are_reported_with_file_line_and_reason() {
    let dir = TestDir::new("wrong");
    for (script, expected) in [
        ("", ":1: the file contains no commands"),
        (
            "log-level none\n----\nok\n\ncampaign one\n----\nok\n",
            ":5:10: expected a node id, found `one`",
        ),
        ("vote\n----\nVoteWon\n\nfly\n----\nok\n", ":5: unknown command `fly`"),
    ] {
        dir.write("wrong.txt", script);
        let out = dir.exits(1, "conformance wrong.txt").out;
        assert_like(&out, &format!("…wrong.txt{expected}…"));
    }
}

#[test]
fn a_different_strategy_prints_different_hints() {
    let conflicts = "conformance sim/tests/testdata/conflicts.txt";
    exits(0, conflicts);
    let out = exits(1, &format!("{conflicts} --probe=decrement")).out;
    assert_like(&out, "…Rejected (Hint: 0)…");
}

#[test]
fn rewriting_records_the_current_outputs() {
    let old = "# Why.\nfly\n----\n----\nold\n\nold\n----\n----\n\nadd-nodes 0\n----\nold\n";
    let new = "# Why.\nfly\n----\nunknown command\n\nadd-nodes 0\n----\nok\n";
    let dir = TestDir::new("rewrite");
    dir.write("a.txt", old);
    dir.exits(0, "conformance --rewrite a.txt");
    assert_eq!(dir.read("a.txt"), new);
    dir.exits(0, "conformance a.txt");
}

const QUORUM: &str = "vote cfg=(1,2) votes=(y,n)\n----\nVoteLost\n";
const CONFCHANGE: &str = "simple\nv1\n----\nvoters=(1)\n1: StateProbe match=0 next=1\n";

#[test]
fn scripts_of_all_kinds_are_recognized_by_their_commands() {
    let dir = TestDir::new("kinds");
    dir.write("confchange.txt", QUORUM);
    dir.write("quorum.txt", CONFCHANGE);
    dir.write("scenario.txt", PASSING);
    dir.write("interaction.raft", "cluster nodes=3\nrun until leader\n");
    dir.write("wrong.txt", QUORUM.replace("Lost", "Won"));
    let out = dir.exits(1, "conformance .").out;
    assert_like(&out, "…wrong.txt:1: vote cfg=(1,2) votes=(y,n)\n…");
    assert_like(&out, "…  ! VoteWon  | VoteLost\n…\n4 passed, 1 failed\n");
}

#[test]
fn scripts_of_all_kinds_are_rewritten() {
    let dir = TestDir::new("rewrite-kinds");
    let comment = "# A comment.\n\n";
    for (name, script) in [("a.txt", QUORUM), ("b.txt", CONFCHANGE), ("c.txt", PASSING)] {
        let separator = script.find("----").expect("it records an output");
        dir.write(name, format!("{comment}{}----\n", &script[..separator]));
        dir.exits(0, &format!("conformance --rewrite {name}"));
        let now = dir.read(name);
        let first = script.split("\n\n").next().expect("it has a command");
        assert_eq!(now.trim_end(), format!("{comment}{}", first.trim_end()));
    }
}

#[test]
fn scenarios_are_checked() {
    let check = "check sim/scenarios/first-light.raft sim/scenarios/figure-8.raft";
    let out = exits(0, check).out;
    assert_like(&out, "…5 marks, 11 expectations, 1 question\n…");
    assert_like(&out, "…\n2 passed, 0 failed\n");
    let dir = TestDir::new("scenarios");
    dir.write("a.raft", "cluster nodes=3\ncrash 1\ncrash 1\n");
    let out = dir.exits(1, "check a.raft").out;
    assert_like(&out, "a.raft:3: `crash 1` is not possible: n1 is down…");
}

#[test]
fn every_invalid_line_of_a_scenario_is_reported() {
    let dir = TestDir::new("every-line");
    dir.write("a.raft", "cluster nodes=3\ncrush 1\n\nput 9 x=1\n");
    let expected = "a.raft:2:1: unknown command `crush` (did you mean `crash`?)…\
                    a.raft:4:5: expected a node from 1 to 3, found `9`…";
    for line in ["check a.raft", "fmt a.raft", "fmt --check a.raft"] {
        assert_like(&dir.exits(1, line).out, expected);
    }
}

#[test]
fn tell_prints_the_history_with_its_counts_in_either_language() {
    let dir = TestDir::new("history");
    dir.write("a.raft", include_str!("../../../explain/history/tests/history/split.raft"));
    let printed = dir.exits(0, "tell a.raft --history --details").out;
    assert!(printed.contains(" 461  ✕ x=1 can never commit\n"), "{printed}");
    assert!(printed.ends_with("\n5 writes: 3 committed, 2 never will, 0 undecided\n"), "{printed}");
    let result = printed.lines().nth_back(1).unwrap();
    assert!(result.starts_with("Result: x=5 was lost with n1, but x=4 survived."), "{result}");
    let chinese = dir.exits(0, "tell a.raft --history --details --language zh").out;
    assert_eq!(chinese.lines().count(), printed.lines().count());
    assert!(chinese.contains("x=1 永远无法提交"), "{chinese}");
}

#[test]
fn tell_prints_the_heartbeats_of_an_idle_cluster_once() {
    let dir = TestDir::new("tell-idle");
    for options in ["", "checkquorum=true"] {
        let [short, long] = ["1s", "10s"].map(|time| {
            dir.write("a.raft", format!("cluster {options}\ncampaign 1\nrun {time}\n"));
            dir.exits(0, "tell a.raft --details").out
        });
        assert!(short.contains("MsgHeartbeat resets"), "{short}");
        assert_eq!(long, short);
    }
}

#[test]
fn tell_reports_script_errors_in_its_language() {
    let dir = TestDir::new("chinese-errors");
    dir.write("a.raft", "cluster nodes=3\ncrush 1\nput 9 x=1\n");
    assert_eq!(
        dir.exits(1, "tell a.raft --language zh").err,
        "a.raft:2:1: 未知命令 `crush`（是否想输入 `crash`？）\n\
         a.raft:3:5: 预期：1 到 3 之间的节点；实际：`9`\n"
    );
    let english = dir.exits(1, "tell a.raft").err;
    assert_like(&english, "a.raft:2:1: unknown command `crush`…");
    dir.write("a.raft", "cluster clock=off\nexpect leader == 1\n");
    assert_eq!(
        dir.exits(1, "tell a.raft --language zh").err,
        "a.raft:2: `leader == 1` 不成立：leader 为 0\n"
    );
}

#[test]
fn a_failed_expectation_is_reported_with_current_values() {
    let dir = TestDir::new("expectation");
    dir.write("a.raft", "cluster clock=off\nexpect leader == 1\n");
    let out = dir.exits(1, "check a.raft").out;
    assert_like(&out, "a.raft:2: `leader == 1` does not hold: leader is 0…");
}

#[test]
fn typos_in_etcd_test_scripts_get_suggestions() {
    let dir = TestDir::new("typos");
    let start = "log-level none\n----\nok\n\nadd-nodes 3 voters=(1,2,3) index=2";
    for (name, script, expected) in [
        (
            "recorded",
            format!("{start}\n----\nok\n\ncampain 1\n----\nok\n"),
            "unknown command `campain` (did you mean `campaign`?)",
        ),
        (
            "plain",
            "add-nodes 1 voters=(1) index=2\n\ncampain 1\n".to_string(),
            "plain.txt:3: unknown command `campain` (did you mean `campaign`?)",
        ),
        (
            "argument",
            format!("{start} prevoet=true\n----\nfine\n"),
            "(did you mean `prevote`?), found `prevoet=true`",
        ),
    ] {
        dir.write(&format!("{name}.txt"), script);
        for command in ["check", "run"] {
            let Printed { out, err } = dir.exits(1, &format!("{command} {name}.txt"));
            assert_like(&(out + &err), &format!("…{expected}…"));
        }
    }
}

#[test]
fn fmt_rewrites_a_script_and_its_check_option_only_reports() {
    let dir = TestDir::new("layout");
    let unformatted = "\n\n#why\ncluster   seed=2 nodes=3\n\n\n\n  run   1000ms\n\n";
    dir.write("a.raft", unformatted);
    dir.exits(1, "fmt --check a.raft");
    assert_eq!(dir.read("a.raft"), unformatted);
    dir.exits(0, "fmt a.raft");
    let new = dir.read("a.raft");
    assert_eq!(new, "# why\ncluster nodes=3 seed=2\n\nrun 1s\n");
    dir.exits(0, "fmt --check a.raft");
}

#[test]
fn the_reference_is_printed() {
    assert_like(&exits(0, "reference").out, "# The script language\n…");
}

#[test]
fn check_warns_about_a_look_at_an_unknown_function() {
    let dir = TestDir::new("look-call");
    let looks = "look call=bogus\nlook call=hup\nlook call=maybeCommit\n";
    dir.write("a.raft", format!("cluster clock=off\ncampaign 1\n{looks}"));
    assert_eq!(
        dir.exits(0, "check a.raft").err,
        "a.raft:3: warning: there is no function `bogus`\n\
         a.raft:5: warning: there is no function `maybeCommit` (did you mean `raft.maybeCommit`?)\n"
    );
}

#[test]
fn a_routine_write_is_told_in_at_most_120_words() {
    let dir = TestDir::new("routine-write");
    let write = |key| format!("put 1 {key}=1\nrun until quiet\n");
    let writes = ["a", "b"].map(write).concat();
    dir.write("a.raft", format!("cluster nodes=3\ncampaign 1\nrun until quiet\n{writes}"));
    let narration = dir.exits(0, "tell a.raft").out;
    let second = Vec::from_iter(narration.lines().skip_while(|line| !line.contains("b=1")));
    let text = second.join("\n");
    assert!(text.contains("n2, n3 learn that b=1 is committed."), "{text}");
    assert!(text.split_whitespace().count() <= 120, "{text}");
}

#[test]
fn a_scenario_names_its_seed_if_the_web_app_uses_another() {
    let dir = TestDir::new("seed-note");
    for command in ["tell", "run", "calls", "questions"] {
        let note = dir.exits(0, &format!("{command} first-light")).err;
        assert!(note.contains("?scenario=first-light&seed=7"), "{note}");
    }
    dir.write("first-light", "cluster nodes=3 seed=7\n");
    assert_eq!(dir.exits(0, "tell first-light").err, "");
}

#[test]
fn tell_prints_each_mark_between_the_events_around_it() {
    let dir = TestDir::new("tell-marks");
    let script = "cluster\nmark start\ncrash 1\nmark one\nmark same\ncrash 2\nrun 50ms\nmark end\n";
    dir.write("a.raft", script);
    for options in ["", " --details", " --language zh"] {
        let narration = dir.exits(0, &format!("tell a.raft{options}")).out;
        let lines = Vec::from_iter(narration.lines());
        assert_eq!(lines[0], "0.000 s  mark start");
        assert!(lines[1].contains("n1") && lines[4].contains("n2"), "{narration}");
        assert_eq!(lines[2..4], ["0.000 s  mark one", "0.000 s  mark same"]);
        assert_eq!(lines.last(), Some(&"0.050 s  mark end"));
    }
}
