//! Tests that a line does what it says or is an error, and that earlier versions read it as before.
use std::assert_matches;

use super::*;

fn under_version_4(source: &str) -> String {
    pin_to_version(source, cluster::SimulatorVersion::V4)
}

fn printed(source: &str) -> Vec<String> {
    play_ok(source).prints.into_iter().map(|print| print.text).collect()
}

#[test]
fn a_part_that_would_be_ignored_is_an_error_that_names_the_cause() {
    for (source, cause) in [
        ("cluster nodes=4 voters=(1,2,3)\ndisk 4 1 1 2", "a voter or learner"),
        ("cluster\ndisk 1 1 1\ndisk 1 term=5", "an earlier `disk` line"),
        ("cluster nodes=2 voters=(1,2,3)", "nodes=3 or more"),
        ("cluster\nset node=2 fsync=50ms prevote=true", "only fsync= or tick="),
        ("cluster\nrepeat 2 set node={n} tick=50ms loss=5%", "only fsync= or tick="),
        ("cluster group-commit=true\nrun 1s", "async-writes=true"),
    ] {
        let error = first_error(source);
        assert!(error.contains(cause), "{source}: {error}");
        play_ok(&under_version_4(source));
    }
    play_ok("cluster group-commit=true\nset async-writes=true");
}

#[test]
fn a_fault_that_changes_nothing_gets_one_warning() {
    for command in ["partition (1,2)", "stall-disk 1 off", "repeat 3 link 1->2 up"] {
        let remarks = play_ok(&format!("cluster\n{command}")).remarks;
        let texts = Vec::from_iter(remarks.iter().map(ToString::to_string));
        assert_matches!(&texts[..], [text] if text.ends_with("changes nothing"));
    }
}

#[test]
fn values_are_read_as_they_were_meant() {
    let value_after =
        |command: &str| format!("cluster\nrun until leader\n{command}\nrun 1s\nprint kv(1,x)\n");
    for write in ["x＝ab", "x=\"ab\"", "x='ab'", "x=ab;", "x=\"ab\";", "x=“ab”"] {
        for command in ["propose leader", "put leader", "repeat 2 propose 1"] {
            let source = value_after(&format!("{command} {write}"));
            assert_eq!(printed(&source), ["kv(1,x) is \"ab\""], "{command} {write}");
        }
    }
    assert_eq!(printed(&value_after("put leader x＝{1:2};")), ["kv(1,x) is \"{1:2}\""]);
    let literal = ["kv(1,x) is \"ab;\""];
    assert_eq!(printed(&under_version_4(&value_after("put leader x=ab;"))), literal);
    let quoted = value_after("put leader \"x=ab;\"");
    assert_eq!(printed(&quoted), literal);
    let written = write(&open_ok(&quoted));
    assert_eq!(printed(&format!("{written}print kv(1,x)")), literal);
}

#[test]
fn one_client_setting_keeps_the_other() {
    let policy = |source: &str| open_ok(source).lab().cluster().unwrap().retry_policy();
    let start = "cluster client-timeout=10s client-retries=3\n";
    assert_eq!(policy(&format!("{start}set client-retries=1")), (10_000, 1));
    assert_eq!(policy(&format!("{start}set client-timeout=1s")), (1_000, 3));
    assert_eq!(policy(&under_version_4(&format!("{start}set client-retries=1"))), (2_000, 1));
}

#[test]
fn asynchronous_writes_have_a_group_commit_unless_it_is_turned_off() {
    let has_one = |source: &str| {
        let saved = write(&open_ok(source));
        open_ok(&saved).lab().cluster().unwrap().has_group_commit(1)
    };
    assert!(has_one("cluster async-writes=true"));
    assert!(has_one("cluster\nset async-writes=true\ncrash 1\nrestart 1"));
    assert!(!has_one("cluster async-writes=true group-commit=false"));
    assert!(!has_one(&under_version_4("cluster async-writes=true")));
}

#[test]
fn common_guesses_get_a_hint_and_stay_errors() {
    for (line, hint) in [
        ("slow-disk 1 500ms", "set node=1 fsync=500ms"),
        ("stop 2", "crash"),
        ("kill 2", "crash"),
        ("start 2", "restart"),
        ("timeout 2", "campaign"),
        ("wait 2s", "run"),
        ("transfer 1 2", "transfer-leadership"),
        ("remove-node 3", "propose-conf-change"),
        ("pre-vote on", "set prevote=true"),
        ("expect leader != 0 and term(1) > 0", "&&"),
        ("run until leader or up(1)", "||"),
        ("expect commit(1) > 0", "committed"),
        ("expect match(1,2) > 0", "progress(1,2).match"),
    ] {
        let error = first_error(&format!("cluster\n{line}"));
        assert!(error.contains(&format!("did you mean `{hint}`")), "{line}: {error}");
    }
}

#[test]
fn the_rules_that_etcd_lacks_need_version_5() {
    for source in
        ["cluster rules-off=one-unapplied-change", "cluster\nrule persist-before-campaign on"]
    {
        play_ok(source);
        assert!(first_error(&under_version_4(source)).contains("version"), "{source}");
    }
}
