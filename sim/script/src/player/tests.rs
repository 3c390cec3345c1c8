//! Tests that the work of a scenario is counted and limited.
use super::*;
use crate::OpenOptions;
use crate::file::Parser;

/// Plays commands after an election with only `left` operations to spend, and returns the error.
fn error_with(left: usize, commands: &str) -> Option<String> {
    let options = OpenOptions::default();
    let elected = crate::open("cluster\ncampaign 1\nrun until quiet", &options).unwrap();
    let source = format!("cluster\n{commands}");
    let mut player = Player::new(elected, 1);
    player.operations.set(OPERATION_LIMIT - left);
    let error = player.play_steps(&mut Parser::new(&source, &options)).err();
    error.map(|error| error.to_string())
}

#[test]
fn few_steps_that_do_much_work_reach_the_operation_limit() {
    let entries = "repeat 300 propose 1 x=1\nrun 1s\n";
    let held = "link 1->2 hold\nrun 30s\n";
    let restarts = "crash 2\nrestart 2\nrun 200ms\n".repeat(400);
    for (setup, heavy) in [
        (entries, restarts.as_str()),
        (held, "expect held(from=1) > 0 for=10s"),
        (held, "repeat 400 drop from=3 if-any"),
    ] {
        assert_eq!(error_with(100_000, setup), None);
        let error = error_with(100_000, &format!("{setup}{heavy}")).expect("the limit is reached");
        assert!(error.contains("more than 50000000 operations"), "{error}");
    }
}

#[test]
fn a_log_that_is_resent_after_a_burst_of_heartbeat_responses_counts_once() {
    let probed = "crash 2\nreport-unreachable 1 2\nrepeat 500 propose 1 x=1\nrun 1s\n";
    let burst = "link 2->1 hold\nrestart 2\nrun 30s\nheal\nrun 1s";
    assert_eq!(error_with(200_000, &format!("{probed}{burst}")), None);
}
