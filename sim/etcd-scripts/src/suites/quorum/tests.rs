//! Tests for the quorum suite's argument handling and cross-checks.

use super::*;
use crate::Form;

fn run_script(source: &str) -> Result<Vec<String>, String> {
    let directives = crate::parse(source, Form::Strict).map_err(|error| error.to_string())?;
    let outputs = run_all(&directives).map_err(|error| error.to_string())?;
    Ok(outputs.iter().map(CommandOutput::recorded).collect())
}

/// Runs a script of one command and returns its output.
fn run_command(command: &str) -> Result<String, String> {
    run_script(&format!("{command}\n----\n")).map(|texts| texts.concat())
}

#[test]
fn values_belong_to_voters_in_order_of_first_appearance() {
    let text =
        run_command("committed cfg=(3,1) cfgj=(1,2) idx=(30,10,20)").expect("the command is valid");
    assert_eq!(
        text,
        "       idx\n>       10    (id=1)\nx>      20    (id=2)\nxx>     30    (id=3)\n10\n"
    );
    let repeated_id =
        run_command("committed cfg=(1,1,2) cfg=3 idx=(5,_,7)").expect("the command is valid");
    assert!(
        repeated_id.ends_with("?        0    (id=2)\nxx>      7    (id=3)\n5\n"),
        "{repeated_id}"
    );
}

#[test]
fn a_wrong_number_of_values_prints_the_same_error_as_etcd() {
    assert_eq!(
        run_command("committed cfg=(2,10) idx=(18446744073709551615)").as_deref(),
        Ok("error: mismatched input (explicit or _) for voters map[2:{} 10:{}]: [∞]\n")
    );
    assert_eq!(
        run_command("vote cfgj=(1) votes=(y,n,_)").as_deref(),
        Ok("error: mismatched input (explicit or _) for voters map[1:{}]: [2 1 0]\n")
    );
    assert_eq!(
        run_command("fly cfg=(1)").as_deref(),
        Ok("error: mismatched input (explicit or _) for voters map[1:{}]: []\n")
    );
}

#[test]
fn arguments_without_values_are_ignored() {
    assert_eq!(run_command("vote cfgj whatever").as_deref(), Ok("VoteWon\n"));
    assert_eq!(run_command("committed").as_deref(), Ok("<empty majority quorum>∞\n"));
    assert_eq!(run_command("committed cfgj=zero").as_deref(), Ok("<empty majority quorum>∞\n"));
}

#[test]
fn an_unknown_command_is_an_error() {
    let error = run_command("fly").expect_err("the suite has no such command");
    assert_eq!(error, "line 1: unknown command `fly`");
}

#[test]
fn too_many_voters_are_rejected() {
    let ids = |count: u64| (1..=count).map(|id| format!("{id},")).collect::<String>();
    let command = |count| format!("vote cfg=({}0)", ids(count));
    assert!(
        run_command(&command(999))
            .expect("1000 voters are allowed")
            .starts_with("error: mismatched")
    );
    assert!(
        run_command(&command(1000))
            .expect_err("1001 voters are too many")
            .contains("at most 1000 voters")
    );
}

#[test]
fn an_invalid_command_fails_the_whole_script() {
    let error =
        run_script("vote\n----\nwrong\n\nvote cfg=(x)\n----\n").expect_err("line 5 is invalid");
    assert!(error.starts_with("line 5"), "{error}");
}

/// Returns a configuration of three voters and the indexes that they have acknowledged.
fn three_voters(acked: [Index; 3]) -> (MajorityConfig, Acked) {
    ([1, 2, 3].into_iter().collect(), (1..).zip(acked).collect())
}

#[test]
fn a_wrong_commit_index_is_detected_by_counting_and_by_joint_quorums() {
    let fns = QuorumFns {
        majority: |_, acked| acked.values().copied().max().unwrap_or(0),
        ..QuorumFns::RAFT
    };
    let (config, acked) = three_voters([5, 6, 12]);
    let text = describe_majority_committed(&fns, &config, &acked);
    let checks = "6 <-- via alternative computation\n6 <-- via zero-joint quorum\n6 <-- via self-joint quorum\n12";
    assert!(text.ends_with(checks), "{text}");
}

#[test]
fn a_result_that_depends_on_lower_indexes_is_detected() {
    let fns = QuorumFns { majority: |_, acked| acked.values().sum(), ..QuorumFns::RAFT };
    let (config, acked) = three_voters([5, 6, 12]);
    let text = checks::check_majority(&fns, &config, &acked, 23);
    let overlays = "22 <-- overlaying 1->518 <-- overlaying 1->022 <-- overlaying 2->617 <-- overlaying 2->0\
                    22 <-- overlaying 3->1211 <-- overlaying 3->0";
    assert!(text.ends_with(overlays), "{text}");
}

#[test]
fn an_ignored_half_is_detected_when_the_halves_are_swapped() {
    let fns = QuorumFns {
        joint: |config, acked| config.incoming.committed_index(acked),
        vote: |config, votes| config.incoming.vote_result(votes),
        ..QuorumFns::RAFT
    };
    let config =
        JointConfig { incoming: [1].into_iter().collect(), outgoing: [2].into_iter().collect() };
    let text = describe_joint_committed(&fns, &config, &[(1, 7), (2, 3)].into());
    assert!(text.ends_with("3 <-- via symmetry\n7"), "{text}");
    let text = describe_joint_vote(&fns, &config, &[(1, true), (2, false)].into());
    assert_eq!(text, "VoteLost <-- via symmetry\nVoteWon");
}
