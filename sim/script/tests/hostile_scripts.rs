//! Tests that huge or absurd scripts, which anyone can paste into the web app, either open quickly
//! or are rejected with a reason.
use script::{OpenOptions, open};

/// Returns the number of steps in the run, or the error message.
fn count_steps(text: &str) -> Result<usize, String> {
    let timeline = open(text, &OpenOptions::default()).map_err(|error| error.to_string())?;
    Ok(timeline.len())
}

fn assert_rejected(text: &str, reason: &str) {
    let error = count_steps(text).expect_err(reason);
    assert!(error.contains(reason), "{error:?} does not contain {reason:?}");
}

#[test]
fn very_long_invalid_lines_are_rejected() {
    assert_rejected(&format!("cluster {}", "a ".repeat(200_000)), "found `a`");
    assert_rejected(&"cluster \\\n".repeat(100_000), "found `cluster`");
    assert_rejected(
        &format!("cluster voters=({}", "(".repeat(200_000)),
        "expected nodes such as 1 or (1,3), found `(`",
    );
    let many = "1,".repeat(200_000);
    assert_rejected(&format!("cluster\ndrop from=({many}"), "expected nodes such as");
    assert_rejected(
        &format!("cluster\npropose 1 \"{}", "\\n".repeat(200_000)),
        "expected a closing",
    );
    let long = format!("cluster\npropose 1 {}", "x".repeat(2_000));
    assert_rejected(&long, "line 2, column 11: expected a command of 1 to");
    let error = count_steps(&format!("cluster\nput 1 x={}", "a".repeat(1_199))).unwrap_err();
    assert!(error.contains("a…` is not possible") && error.len() < 300, "{error}");
}

#[test]
fn depth_and_length_of_conditions_are_limited() {
    let expect = |condition: String| format!("cluster clock=off\nexpect {condition}");
    assert_rejected(&expect("(".repeat(200_000)), "no more than 64 levels");
    assert_rejected(&expect("!".repeat(200_000)), "no more than 64 levels");
    assert_rejected(&expect("term(".repeat(200_000)), "no more than 64 levels");
    assert_rejected(
        &expect("up(1) && ".repeat(100_000) + "up(1)"),
        "at most 4096 bytes, found 900005 bytes",
    );
    assert_rejected(&expect("up(1) && ".repeat(100_000)), "expected a condition");
    assert_eq!(count_steps(&expect("!".repeat(62) + "up(1)")), Ok(0));
    let deepest = "(".repeat(63) + "up(1)" + &")".repeat(63);
    assert_eq!(count_steps(&expect(deepest)), Ok(0));
}

#[test]
fn nested_calls_are_resolved_once() {
    for (call, inner) in [("true == at(m,", "true"), ("at(m,", "term-at(1,9)")] {
        let nested = call.repeat(60) + inner + &")".repeat(60);
        assert_eq!(count_steps(&format!("cluster\nmark m\nprint {nested}")), Ok(0));
    }
}

#[test]
fn the_number_of_errors_is_limited() {
    let errors =
        script::play(&format!("cluster\n{}", "foo\n".repeat(100_000)), &OpenOptions::default());
    assert_eq!(errors.unwrap_err().len(), script::ERROR_LIMIT);
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn scripts_with_very_many_lines_open_or_are_rejected() {
    assert_rejected(&"foo\n".repeat(100_000), "unknown command `foo`");
    assert_rejected(&"----\n".repeat(100_000), "unknown command `----`");
    let captions = format!("cluster\n{}", "# why\n\nheal\n".repeat(33_000));
    assert_eq!(count_steps(&captions), Ok(33_000));
    let campaigns = format!("cluster nodes=3\n{}", "campaign 1\n".repeat(50_000));
    assert_eq!(count_steps(&campaigns), Ok(50_000));
}

#[test]
fn numbers_out_of_range_are_rejected() {
    assert_rejected("cluster nodes=999999999999", "expected 1 to 9");
    assert_rejected("cluster nodes=3 delay=99999999s", "delay");
    assert_rejected("cluster nodes=3 tick=0ms", "expected tick from 1");
    assert_rejected(
        "cluster clock=off\ntick 1 18446744073709551615",
        "line 2: the script exceeds the limit of 200000 actions",
    );
    assert_rejected("cluster\nrun 18446744073709551616ms", "expected a duration");
    assert_rejected("cluster seed=18446744073709551616", "expected a number up to");
    assert_rejected("cluster\ncrash 18446744073709551615", "a node from 1 to 3");
    assert_rejected("cluster\ndelay by=18446744073709551615s all", "duration");
    assert_rejected(
        "cluster\ndisk 1 1:a snapshot=18446744073709551615",
        "at most 4611686018427387904",
    );
    let marks: String = (0..1_001).map(|mark| format!("mark m{mark}\n")).collect();
    assert_rejected(&format!("cluster nodes=3\n{marks}"), "more than 1000 marks");
    assert_rejected(
        "add-nodes 1 voters=(1) index=18446744073709551615\n\nstabilize",
        "at most 4611686018427387904",
    );
    let voters: Vec<String> = (1..=201).map(|id| id.to_string()).collect();
    let crowd = format!("add-nodes 1 voters=({}) index=2\n\nstabilize", voters.join(","));
    assert_rejected(&crowd, "at most 200 members");
}

#[test]
fn too_many_marks_are_rejected_before_anything_runs() {
    let marks: String = (0..100_000).map(|mark| format!("mark m{mark}\n")).collect();
    assert_rejected(
        &format!("cluster\nexpect false\n{marks}"),
        "line 1003, column 6: expected no more than 1000 marks",
    );
}

#[test]
fn too_many_actions_are_rejected_without_reading_the_rest() {
    for commands in
        ["heal\ntick 1 199999\nstep 5\nheal", "heal\nrepeat 2 tick leader 99999\nheal\nheal"]
    {
        assert_rejected(
            &format!("cluster\nexpect false\n{commands}\nnot a command"),
            "line 6: the script exceeds the limit of 200000 actions",
        );
    }
}

#[test]
fn actions_that_are_skipped_do_not_count() {
    let panic =
        "cluster nodes=1 clock=off\ncampaign 1\nstabilize\npropose-conf-change 1 r1\nstabilize";
    let steps = count_steps(panic).expect("the script runs");
    assert_eq!(count_steps(&format!("{panic}\ntick 1 300000")), Ok(steps));
    let saved = script::play_lenient("cluster\ncrash 1\ntick 1 300000\ncrash 2");
    assert_eq!(saved.expect("a saved run opens").timeline.len(), 2);
}

#[test]
fn a_repeated_command_can_start_far_into_its_line() {
    let spaces = " ".repeat(70_000);
    assert_eq!(count_steps(&format!("cluster\nrepeat 2{spaces}heal")), Ok(2));
}

#[test]
fn repeated_commands_are_limited_in_total() {
    let reason = "line 52, column 8: expected no more than 16 MB of repeated commands";
    assert_rejected(&format!("cluster\n{}", "repeat 10000 run 1s\n".repeat(60)), reason);
}

#[test]
fn printed_output_is_limited() {
    let value = "v".repeat(1_000);
    let log = format!("cluster\nrun until leader\nrepeat 100 propose leader x={value}\nrun 1s");
    assert_rejected(
        &format!("{log}\nrepeat 200 raft-log 1"),
        "line 5: the scenario prints more than 16 MB",
    );
}

#[test]
fn a_member_with_the_id_of_a_storage_thread_stops_the_script() {
    let script = "add-nodes 1 voters=(1,18446744073709551615) index=2\n----\n\n\
                  campaign 1\n----\n\nstabilize\n----\n";
    let error = script::rewrite(script, Default::default()).expect_err("the script should fail");
    assert_eq!(error.reason.to_string(), "node 1 sends a MsgVote to a storage thread");
}
