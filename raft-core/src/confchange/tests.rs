//! Tests for rejected changes and for the text form of configurations. The results of valid changes
//! are tested in `tests/confchange.rs`.

use super::*;
use crate::raftpb::{ConfState, conf_changes_from_str};

/// Runs the `Changer` method that `mode` names on the operations in `text`.
fn run_change(
    tracker: &ProgressTracker,
    mode: &str,
    text: &str,
) -> Result<Change, ConfChangeError> {
    let changer = Changer {
        tracker,
        last_index: 10,
    };
    let changes = conf_changes_from_str(text).unwrap();
    match mode {
        "simple" => changer.simple(&changes),
        "enter" => changer.enter_joint(false, &changes),
        "leave" => changer.leave_joint(),
        other => panic!("no mode {other}"),
    }
}

/// Applies steps such as `simple v1`. Returns the last step's configuration or error as text.
fn run(steps: &[&str]) -> String {
    let mut tracker = ProgressTracker::new(10, 0);
    let mut outcome = String::new();
    for step in steps {
        let (mode, text) = step.split_once(' ').unwrap_or((step, ""));
        outcome = match run_change(&tracker, mode, text) {
            Ok((config, progress)) => {
                tracker.set_config(config, progress);
                format!("{}\n{}", tracker.config, tracker.progress)
            }
            Err(error) => error.to_string(),
        };
    }
    outcome
}

#[test]
fn unsafe_changes_are_rejected() {
    let cases = [
        (&["simple l1"][..], "removed all voters"),
        (&["simple v1", "simple r1"], "removed all voters"),
        (
            &["simple v1 v2"],
            "more than one voter changed without entering joint config",
        ),
        (&["enter v1"], "can't make a zero-voter config joint"),
        (&["simple v1", "leave"], "can't leave a non-joint config"),
        (
            &["simple v1", "enter v2", "enter v3"],
            "config is already joint",
        ),
        (
            &["simple v1", "enter v2", "simple v3"],
            "can't apply simple config change in joint config",
        ),
    ];
    for (steps, error) in cases {
        assert_eq!(run(steps), error, "{steps:?}");
    }
}

#[test]
fn ids_print_in_hexadecimal_and_progress_in_decimal() {
    let text = run(&["simple v10", "simple v11"]);
    assert!(text.starts_with("voters=(a b)\n10: StateProbe"), "{text}");
}

#[test]
fn an_inconsistent_conf_state_is_rejected() {
    let tracker = ProgressTracker::new(10, 0);
    let both = ConfState {
        learners: vec![1],
        ..ConfState::from_voters([1, 2])
    };
    assert_eq!(
        restore(&tracker, 1, &both),
        Err(ConfChangeError::NotEquivalent)
    );
    let learners_only = ConfState {
        learners: vec![1],
        ..ConfState::default()
    };
    assert_eq!(
        restore(&tracker, 1, &learners_only),
        Err(ConfChangeError::RemovedAllVoters)
    );
}
