//! Tests that scripts from earlier versions still run, with warnings about questionable commands.
use super::*;
use expect_test::expect_file;

fn warnings(source: &str) -> Vec<String> {
    let run = play_ok(source);
    run.remarks.iter().map(ScriptError::to_string).collect()
}

#[test]
fn commands_without_a_matching_message_have_no_effect() {
    for (command, verb) in [
        ("deliver type=MsgSnap", "deliver"),
        ("drop from=2", "drop"),
        ("hold to=(1,2) type=MsgApp", "hold"),
        ("release to=3", "release"),
        ("duplicate type=MsgSnap", "duplicate"),
        ("delay by=5ms type=MsgSnap", "delay"),
    ] {
        let start = "cluster clock=off\ncampaign 1\n";
        let rest = "stabilize\nexpect leader == 1\n";
        let found = warnings(&format!("{start}{command}\n{rest}"));
        assert_eq!(found.len(), 1, "{command}: {found:?}");
        let expected = format!("line 3: nothing to {verb}: ");
        assert!(found[0].starts_with(&expected), "{found:?}");
        assert!(warnings(&format!("{start}{command} if-any\n{rest}")).is_empty());
    }
}

#[test]
fn misleading_commands_produce_the_recorded_warnings() {
    recorded_errors::check(&expect_file!["warnings.txt"], warnings);
}

#[test]
fn a_disk_outside_the_configuration_stays_empty_and_its_warning_leads_to_a_loaded_one() {
    let disk = "disk 2 1: 1+v2 commit=2";
    let ignored =
        warnings(&format!("cluster nodes=2 voters=1 simulator=4\n{disk}\nexpect last(2) == 0"));
    assert!(ignored.iter().any(|it| it.starts_with("line 2,")), "{ignored:?}");

    let advised = format!("cluster nodes=2\ndisk 1 voters=1\n{disk} voters=1");
    let learner = format!("cluster voters=1 learners=2\n{disk}");
    for start in [advised, learner] {
        let found = warnings(&format!("{start}\nexpect last(2) == 2 && count(voters(1)) == 1"));
        assert!(found.is_empty(), "{found:?}");
    }
}

/// Older scripts were written when an etcd panic did not stop the node.
#[test]
fn a_run_continues_after_a_panic() {
    let source = "cluster nodes=1 clock=off\ncampaign 1\nstabilize\npropose-conf-change 1 r1\nstabilize\npropose 1 x=1\n";
    let run = play(source, &OpenOptions::default()).expect("the script should run to its end");
    assert!(!run.timeline.lab().nodes()[0].up);
    let departures: Vec<_> = run.departures.iter().map(|it| it.line).collect();
    assert_eq!((departures, run.remarks), (vec![6], Vec::new()));

    let expects = format!("{source}expect up(1)\nrestart 1\nmark end\n");
    let errors = play(&expects, &OpenOptions::default()).expect_err("the expectation should fail");
    assert_eq!(errors[0].line, 7);
    let run = play_lenient(&expects).expect("the script should parse");
    let departures: Vec<_> = run.departures.iter().map(|it| it.line).collect();
    assert_eq!(departures, [6, 7]);
    assert!(run.timeline.named("end").is_some());

    // An interactive command must report its failure instead of being skipped silently.
    let (_, result) = play_commands(
        open_ok("cluster nodes=1 clock=off\ncampaign 1\nstabilize\n"),
        "propose-conf-change 1 r1\nstabilize\npropose 1 x=1\n",
    );
    assert_eq!(result.expect_err("the proposal should be rejected")[0].line, 3);

    let crashed = first_error("cluster clock=off\ncrash 1\npropose 1 x=1\n");
    assert!(crashed.contains("`propose 1 x=1` is not possible"));
}
