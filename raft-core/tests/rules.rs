//! Runs a scenario for each safety rule, to show that the unsafe behaviour occurs only when the
//! rule is disabled.

use crate::cluster::*;
use raft_core::{Config, MessageType::*, Rule, Rules, StateType::*};

/// Returns the results of `scenario` with all rules enabled and with `rule` disabled.
fn with_and_without<T>(rule: Rule, scenario: impl Fn(Rules) -> T) -> (T, T) {
    (scenario(Rules::default()), scenario(Rules::without(rule)))
}

/// Returns a function that sets `rules` in a node's config.
fn with_rules(rules: Rules) -> impl Fn(&mut Config) {
    move |config| config.rules = rules
}

#[test]
fn own_term_commit_never_commits_an_entry_of_an_earlier_term_on_its_own() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_logs(&[&[1, 2], &[1], &[1]], |config| {
            config.rules = rules;
            config.max_size_per_msg = 0;
        });
        cluster.isolated.insert(3);
        cluster.node_mut(1).campaign().unwrap();
        let mut seen = Vec::new();
        while cluster.round() {
            seen.push(cluster.committed(1));
        }
        seen.contains(&2)
    };
    assert_eq!(
        with_and_without(Rule::OwnTermCommit, scenario),
        (false, true)
    );
}

#[test]
fn log_matching_check_rejects_a_mismatching_previous_entry() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_logs(&[&[1, 1], &[], &[]], with_rules(rules));
        cluster.step_and_take_messages(append(2, 1, 3, id(2, 2), &[3]));
        cluster.log_terms(1)
    };
    let (with, without) = with_and_without(Rule::LogMatchingCheck, scenario);
    assert_eq!((with, without), (vec![1, 1], vec![1, 1, 3]));
}

#[test]
fn up_to_date_vote_rejects_a_candidate_with_an_outdated_log() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_logs(&[&[1, 1], &[], &[]], with_rules(rules));
        cluster.step_and_take_messages(message(MsgVote, 2, 1, 5))[0].reject
    };
    assert_eq!(
        with_and_without(Rule::UpToDateVote, scenario),
        (true, false)
    );
}

#[test]
fn one_vote_per_term_rejects_a_second_candidate() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_config(3, with_rules(rules));
        let mut response =
            |from| cluster.step_and_take_messages(message(MsgVote, from, 1, 1))[0].reject;
        (response(2), response(3))
    };
    let (with, without) = with_and_without(Rule::OneVotePerTerm, scenario);
    assert_eq!((with, without), ((false, true), (false, false)));
}

#[test]
fn quorum_size_needs_more_than_half() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_config(4, with_rules(rules));
        cluster.isolated.extend([3, 4]);
        cluster.node_mut(1).campaign().unwrap();
        cluster.run();
        (cluster.state(1) == Leader, cluster.committed(1))
    };
    let (with, without) = with_and_without(Rule::QuorumSize, scenario);
    assert_eq!((with, without), ((false, 0), (true, 1)));
}

#[test]
fn joint_quorum_needs_a_majority_of_the_old_voters_too() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_config(5, with_rules(rules));
        cluster.elect(1);
        cluster.propose_conf_change(1, explicit_joint("r3 r4 r5"));
        let before = cluster.committed(1);
        cluster.isolated.extend([3, 4, 5]);
        cluster.propose(1, "x");
        cluster.committed(1) > before
    };
    assert_eq!(with_and_without(Rule::JointQuorum, scenario), (false, true));
}

#[test]
fn read_quorum_round_confirms_leadership_before_a_read() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_config(3, with_rules(rules));
        cluster.elect(1);
        cluster.isolated.insert(1);
        cluster.node_mut(1).read_index("r");
        cluster.node_mut(1).ready().read_states.len()
    };
    assert_eq!(with_and_without(Rule::ReadQuorumRound, scenario), (0, 1));
}

#[test]
fn read_after_own_commit_waits_for_the_first_commit_of_the_term() {
    let scenario = |mut rules: Rules| {
        rules.set(Rule::ReadQuorumRound, false);
        let mut cluster = Cluster::with_config(3, with_rules(rules));
        cluster.node_mut(1).campaign().unwrap();
        while cluster.state(1) != Leader {
            assert!(cluster.round(), "the votes are still in flight");
        }
        cluster.node_mut(1).read_index("r");
        cluster.node_mut(1).ready().read_states.len()
    };
    assert_eq!(with_and_without(Rule::ReadAfterOwnCommit, scenario), (0, 1));
}

#[test]
fn heartbeat_commit_limit_caps_the_commit_index_at_match() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_config(3, with_rules(rules));
        cluster.elect(1);
        cluster.isolated.insert(3);
        cluster.propose(1, "x");
        cluster.tick(1, 1);
        let heartbeats = take_messages(cluster.node_mut(1));
        Vec::from_iter(heartbeats.iter().map(|m| (m.to, m.commit)))
    };
    let (with, without) = with_and_without(Rule::HeartbeatCommitLimit, scenario);
    assert_eq!(with, [(2, 2), (3, 1)]);
    assert_eq!(without, [(2, 2), (3, 2)]);
}

#[test]
fn truncate_only_on_conflict_keeps_entries_after_a_delayed_append() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_logs(&[&[1, 1, 1], &[], &[]], with_rules(rules));
        cluster.step(append(2, 1, 2, id(1, 1), &[1]));
        cluster.log_terms(1).len()
    };
    assert_eq!(
        with_and_without(Rule::TruncateOnlyOnConflict, scenario),
        (3, 2)
    );
}

#[test]
fn append_commit_limit_caps_the_commit_index_at_the_last_matching_entry() {
    let scenario = |rules| {
        let mut cluster = Cluster::with_logs(&[&[1, 1, 1], &[], &[]], with_rules(rules));
        cluster.step(with_commit(3, append(2, 1, 2, id(1, 1), &[])));
        cluster.committed(1)
    };
    assert_eq!(with_and_without(Rule::AppendCommitLimit, scenario), (1, 3));
}
