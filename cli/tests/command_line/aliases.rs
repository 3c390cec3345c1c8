//! Aliases of commands, options and script words.
use crate::support::{TestDir, exits, repo_path};
use course::link::Link;

#[test]
fn an_alias_prints_the_same_as_the_original_name() {
    let logs = repo_path("tests/recordings/logs/faults/paused");
    let logs = format!("logs \"{}\" … zh", logs.display());
    for (code, line, original, alias) in [
        (0, "… split-vote", "tell", "narrate"),
        (0, "tell split-vote … zh", "--locale", "--language"),
        (0, "… --seeds 0..2", "swarm", "fuzz"),
        (1, "swarm --seeds 0..20 --jobs 1 … quorum-size", "--rule-off", "--disable-rule"),
        (0, "find up(1) --seeds 0..1 … quorum-size", "--rule-off", "--disable-rule"),
        (1, "check … results.txt", "--links", "--submissions"),
        (0, &logs, "--language", "--locale"),
    ] {
        let output = |name| {
            let dir = TestDir::new("aliases");
            dir.write("results.txt", "Ada #r1.eNpN\n");
            dir.exits(code, &line.replace('…', name)).out
        };
        let expected = output(original);
        assert!(!expected.is_empty(), "{line}");
        assert_eq!(output(alias), expected, "{alias}");
    }
}

#[test]
fn the_help_lists_the_command_aliases() {
    let help = exits(0, "--help").out;
    assert!(help.contains("narrate]") && help.contains("fuzz]"), "{help}");
}

#[test]
fn a_link_keeps_the_aliases_and_fmt_writes_the_standard_names() {
    let dir = TestDir::new("script-aliases");
    dir.write("a.raft", "cluster\nlink 1->2 whole\nexpect stale-answers == 0\n");
    let standard = "cluster\nlink 1->2 up\nexpect stale-reads == 0\n";
    let link = Link::parse(&dir.exits(0, "link a.raft").out).expect("the link is valid");
    assert_eq!(link.script, dir.read("a.raft"));
    dir.exits(0, "fmt a.raft");
    assert_eq!(dir.read("a.raft"), standard);
}
