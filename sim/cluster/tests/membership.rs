//! Tests membership changes with snapshots, removed leaders, members without a host, and invalid
//! changes.
use crate::support::*;
use cluster::input::{Input, InputError, NodeInput, Setting};
use raft_core::ConfChangeTransition::{
    self, ConfChangeTransitionAuto as Auto, ConfChangeTransitionJointExplicit as Explicit,
};
use raft_core::{ConfChangeV2, NodeId, conf_changes_from_str};

/// Returns the input that proposes a change written in etcd's notation, such as `v4 l5 r1`.
fn propose_change(node: NodeId, operations: &str, transition: ConfChangeTransition) -> Input {
    let change = ConfChangeV2 {
        transition,
        changes: conf_changes_from_str(operations).expect("the change is valid"),
        ..ConfChangeV2::default()
    };
    Input::Node(node, NodeInput::ProposeConfChange { change })
}

#[test]
fn a_machine_that_joins_a_compacted_cluster_gets_a_snapshot_with_its_membership() {
    let (mut cluster, leader) = cluster_with_leader(2, |c| c.snapshot_every = 3);
    for at in 0..8 {
        propose(&mut cluster, leader, &format!("x={at}"));
        run_for(&mut cluster, 400);
    }
    assert!(node(&cluster, leader).log.first > 1);
    cluster.apply(&Input::AddNode);
    cluster.apply(&propose_change(leader, "l4", Auto));
    let events = run_until_x_is(&mut cluster, [4], "7");
    assert_eq!(count_containing(&events, "n4 installs a snapshot"), 1);
    let view = node(&cluster, 4);
    assert_eq!((view.is_learner, view.config.learners), (true, vec![4]));
    assert_eq!(cluster.violations(), []);
}

/// Tests the commit quorum, not elections: the learner's acknowledgement does not commit an entry
/// while one of the two voters is down.
#[test]
fn learners_receive_the_log_but_do_not_vote() {
    let (mut cluster, leader) = cluster_with_leader(1, |c| {
        c.voters = vec![1, 2];
        c.learners = vec![3];
    });
    assert_ne!(leader, 3);
    cluster.apply(&Input::Node(3 - leader, NodeInput::Crash));
    propose(&mut cluster, leader, "x=1");
    run_for(&mut cluster, 5_000);
    assert_eq!(
        value(&cluster, 3, "x"),
        None,
        "one of two voters is not a quorum"
    );
    cluster.apply(&Input::Node(3 - leader, NodeInput::Restart));
    run_until_x_is(&mut cluster, [3], "1");
    assert!(node(&cluster, 3).is_learner);
    assert_eq!(cluster.violations(), []);
}

#[test]
fn a_removed_leader_steps_down_if_configured() {
    for step_down_on_removal in [true, false] {
        let (mut cluster, leader) =
            cluster_with_leader(2, |c| c.step_down_on_removal = step_down_on_removal);
        run_for(&mut cluster, 500);
        cluster.apply(&propose_change(leader, &format!("r{leader}"), Auto));
        run_until(&mut cluster, "the removal", |c| {
            !node(c, leader).config.voters.contains(&leader)
        });
        let leads = node(&cluster, leader).role == raft_core::StateType::Leader;
        assert_eq!(leads, !step_down_on_removal);
        run_for(&mut cluster, 3_000);
        assert_eq!(cluster.violations(), []);
    }
}

#[test]
fn an_invalid_change_ends_every_process_as_in_etcd() {
    let (mut cluster, leader) = cluster_with_leader(2, |c| c.disable_conf_change_validation = true);
    cluster.apply(&propose_change(leader, "r1 r2 r3", Explicit));
    let events = run_for(&mut cluster, 2_000);
    let panic = "panics, as etcd would: removed all voters";
    assert!(cluster.nodes().iter().all(|node| !node.up));
    assert_eq!(count_containing(&events, panic), 3);

    // A supervisor does not help, because the entry is committed and is applied again.
    cluster.apply(&Input::Set(Setting::Supervisor(100)));
    let events = run_for(&mut cluster, 5_000);
    assert!(count_containing(&events, panic) > 1);
}

#[test]
fn a_restart_uses_the_configuration_of_its_snapshot() {
    let (mut cluster, leader) = cluster_with_leader(2, |c| c.snapshot_every = 2);
    let removed = leader % 3 + 1;
    cluster.apply(&propose_change(leader, &format!("r{removed}"), Auto));
    run_for(&mut cluster, 500);
    for at in 0..4 {
        propose(&mut cluster, leader, &format!("x={at}"));
        run_for(&mut cluster, 400);
    }
    restart(&mut cluster, leader);
    assert!(!node(&cluster, leader).config.voters.contains(&removed));
    assert_eq!(cluster.violations(), []);
}

#[test]
fn member_ids_and_the_number_of_nodes_are_limited() {
    let (mut cluster, leader) = stable_cluster(3, 2);
    for node in [0, 10] {
        let error = expect_rejected(&cluster, propose_change(leader, &format!("v{node}"), Auto));
        assert_eq!(error, InputError::NoSuchMember { node, limit: 9 });
    }
    for _ in 4..=9 {
        cluster.apply(&Input::AddNode);
    }
    let error = expect_rejected(&cluster, Input::AddNode);
    assert_eq!(error, InputError::TooManyNodes { limit: 9 });
}

#[test]
fn a_member_without_a_host_behaves_like_one_that_never_responds() {
    let (mut cluster, leader) = stable_cluster(3, 2);
    cluster.apply(&propose_change(leader, "v7", Auto));
    run_for(&mut cluster, 3_000);
    assert_eq!(node(&cluster, leader).config.voters, [1, 2, 3, 7]);
    propose(&mut cluster, leader, "x=1");
    run_until_x_is(&mut cluster, [leader], "1");
    assert_eq!(cluster.violations(), []);
}
