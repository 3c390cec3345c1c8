//! Tests the command `load`.

use cluster::input::Input;
use script::{Allowed, OpenOptions, command_text, open, parse_command_text, write};

#[test]
fn a_written_run_has_the_one_command_and_replays_unchanged() {
    let source = "cluster nodes=3 seed=1\ncampaign 1\nrun 500ms\nload 30/s\nrun 1s\nload 5/s 2\nrun 1s\nload off\nrun 1s\n";
    let run = open(source, &OpenOptions::default()).unwrap();
    assert_eq!(run.lab().finished_request_count(), 35);
    assert_eq!(write(&run), source);
    for (_, input) in run.inputs().interventions() {
        assert_eq!(parse_command_text(&command_text(input)).as_ref(), Some(input));
    }
}

#[test]
fn a_bad_rate_gets_an_error_that_names_the_range() {
    for rate in
        ["", "fast", "101", "101/s", "-1/s", "2.5/s", "5/m", "5/day", "99999999999999999999/s"]
    {
        let error = open(&format!("cluster nodes=3\nload {rate}"), &OpenOptions::default());
        let error = error.err().map(|it| it.to_string()).unwrap_or_default();
        assert!(error.contains("1/s to 100/s"), "{rate:?}: {error}");
    }
}

#[test]
fn no_goal_permits_steady_writes() {
    assert!(!Allowed { rules: true, settings: true }.permits(&Input::load(5, None)));
}
