//! Tests that the quorum and confchange scripts, both ours and etcd's, produce their recorded
//! outputs, and that `rewrite` preserves them.
use etcd_scripts::suites::{self, Suite};
use etcd_scripts::{Directive, Form};
use expect_test::expect_file;
use raft_core::ProbeStrategy;
use script::{ScriptKind, kind_of, rewrite};
use test_support::corpus::{self, ScriptFile};
use test_support::recorded_errors;

const SUITES: [(Suite, ScriptKind, &str); 2] = [
    (Suite::Quorum, ScriptKind::Quorum, "quorum"),
    (Suite::ConfChange, ScriptKind::ConfChange, "confchange"),
];

fn directives(text: &str) -> Vec<Directive> {
    etcd_scripts::parse(text, Form::Strict).expect("the script should parse")
}

fn assert_passes(suite: Suite, scripts: &[ScriptFile]) {
    for (path, text) in scripts {
        let verdict = suites::verify(suite, &directives(text));
        assert_eq!(verdict, Ok(None), "{}", path.display());
    }
}

#[test]
fn our_scripts_match_their_recorded_outputs() {
    for (suite, _, directory) in SUITES {
        let scripts = corpus::own_scripts(directory);
        assert!(scripts.len() >= 4, "{} {directory} scripts", scripts.len());
        assert_passes(suite, &scripts);
    }
}

#[test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
fn etcd_scripts_match_their_recorded_outputs() {
    for (suite, _, directory) in SUITES {
        assert_passes(suite, &corpus::etcd_scripts(directory));
    }
}

/// Asserts that each script is recognized as `kind`, and that rewriting it changes nothing.
fn assert_recognized_and_preserved(kind: ScriptKind, scripts: &[ScriptFile]) {
    for (path, text) in scripts {
        assert_eq!(kind_of(&directives(text)), kind, "{}", path.display());
        let new = rewrite(text, ProbeStrategy::default()).expect("the script should run");
        assert_eq!(text.trim_end(), new.trim_end(), "{}", path.display());
    }
}

#[test]
fn our_scripts_are_recognized_and_survive_rewriting() {
    assert_recognized_and_preserved(ScriptKind::Interaction, &corpus::own_scripts(""));
    for (_, kind, directory) in SUITES {
        assert_recognized_and_preserved(kind, &corpus::own_scripts(directory));
    }
}

#[test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
fn etcd_scripts_are_recognized_and_survive_rewriting() {
    let interactions = corpus::etcd_scripts("interaction");
    assert_recognized_and_preserved(ScriptKind::Interaction, &interactions);
    for (_, kind, directory) in SUITES {
        assert_recognized_and_preserved(kind, &corpus::etcd_scripts(directory));
    }
}

#[test]
fn the_kind_of_a_script_follows_from_its_commands() {
    let kind = |text: &str| {
        kind_of(&etcd_scripts::parse(text, Form::Loose).expect("the script should parse"))
    };
    assert_eq!(kind("fly\ncommitted"), ScriptKind::Quorum);
    assert_eq!(kind("status 1\nleave-joint\nsimple"), ScriptKind::ConfChange);
    assert_eq!(kind("campaign 1\nvote"), ScriptKind::Interaction);
    assert_eq!(kind("cluster\ncampaign 1\npropose 1 x"), ScriptKind::Scenario);
    assert_eq!(kind("fly"), ScriptKind::Unknown);
}

#[test]
fn rewriting_a_scenario_changes_nothing() {
    let text = "cluster nodes=3\nrun until leader\n";
    assert_eq!(rewrite(text, ProbeStrategy::default()).as_deref(), Ok(text));
}

#[test]
fn missing_outputs_are_recorded() {
    let text = "# Why.\nsimple\nv1\n----\n\n\n# And then.\nfly\n----\nold\n";
    let new = rewrite(text, ProbeStrategy::default()).expect("the script should run");
    let expected = "# Why.\nsimple\nv1\n----\nvoters=(1)\n1: StateProbe match=0 next=1\n\n\n# And then.\nfly\n----\n\
                    unknown command\n";
    assert_eq!(new, expected);
}

/// Returns the error at the first difference in a confchange script.
fn error_at_difference(text: &str) -> String {
    let difference =
        suites::verify(Suite::ConfChange, &directives(text)).expect("the script should parse");
    let error = difference.expect("the output should differ").error;
    error.expect("the difference should have an error").to_string()
}

#[test]
fn invalid_commands_are_reported_if_the_output_differs() {
    assert_eq!(
        error_at_difference(
            "simple\nv1\n----\nvoters=(1)\n1: StateProbe match=0 next=1\n\nfly\n----\nok\n"
        ),
        "line 7: unknown command `fly`"
    );
    assert_eq!(error_at_difference("simple\nx1\n----\nok\n"), "line 1: unknown input: x1");
    assert_eq!(
        error_at_difference("simple\nv1\n\nsimple\nv2\n----\nok\n"),
        "line 1: expected `----` after `v1`, found `simple`"
    );
}

#[test]
fn arguments_that_stop_etcds_tests_are_errors() {
    recorded_errors::check(&expect_file!["suites.txt"], |command| {
        let rewritten = rewrite(&format!("{command}----\n"), ProbeStrategy::default());
        rewritten.err().into_iter().collect()
    });
}
