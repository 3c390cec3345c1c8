//! Edge cases of membership changes, where ports of etcd's raft tend to differ from it.

use crate::cluster::*;
use raft_core::{ConfChange, EntryType, MemoryStorage, MessageType::*, RawNode, StateType::*};

/// Parses one operation in etcd's notation as a V1 change.
fn v1(change: &str) -> ConfChange {
    let single = v2(change).changes[0];
    ConfChange {
        change_type: single.change_type,
        node_id: single.node_id,
        ..ConfChange::default()
    }
}

/// Returns node `id`'s active configuration as text, such as `voters=(1 2 3)`.
fn config_text(cluster: &Cluster, id: u64) -> String {
    cluster.node(id).raft().trk().config().to_string()
}

/// Returns a cluster of voters 1 to `voters`, led by node 1. The remaining nodes up to `all` know
/// the configuration but are not members.
fn with_spares(voters: u64, all: u64) -> Cluster {
    let storages = (1..=all).map(|id| (id, storage_with_log(voters, &[], 0)));
    let mut cluster = Cluster::from_storages(storages, |_| ());
    cluster.elect(1);
    cluster
}

#[test]
fn a_new_member_is_probed_from_the_last_entry_and_counts_as_active() {
    let mut cluster = with_spares(1, 1);
    cluster.propose(1, "x");
    cluster.propose_conf_change(1, v1("v2"));
    let progress = progress(cluster.node(1), 2);
    assert_eq!(
        (progress.matched, progress.next, progress.recent_active),
        (0, 3, true)
    );
}

#[test]
fn an_added_voter_catches_up_and_counts_towards_the_quorum() {
    let mut cluster = with_spares(2, 3);
    cluster.propose(1, "before");
    cluster.propose_conf_change(1, v1("v3"));
    assert_eq!(cluster.applied_data(3), ["before"]);
    assert_eq!(config_text(&cluster, 3), "voters=(1 2 3)");
    cluster.isolated.insert(2);
    cluster.propose(1, "after");
    assert_eq!(cluster.applied_data(3), ["before", "after"]);
}

/// Section 6: the cluster moves from the old configuration through the joint one to the new one.
#[test]
fn several_changes_use_a_joint_configuration_that_is_left_automatically() {
    let mut cluster = with_spares(1, 3);
    cluster.node_mut(1).take_events();
    cluster.propose_conf_change(1, v2("v2 v3"));
    assert!((1..=3).all(|id| config_text(&cluster, id) == "voters=(1 2 3)"));
    let logged = take_log_lines(cluster.node_mut(1)).join("\n");
    let joint = "voters=(1 2 3)&&(1) autoleave";
    let entering = format!("1 switched to configuration {joint}");
    assert!(logged.contains(&entering), "{logged}");
    let leaving = format!("initiating automatic transition out of joint configuration {joint}");
    assert!(logged.contains(&leaving), "{logged}");
}

/// Section 6: in joint consensus, elections and commits need a majority of the old voters and a
/// majority of the new voters.
#[test]
fn a_joint_configuration_needs_both_majorities_to_commit_and_to_elect() {
    let mut cluster = with_spares(3, 6);
    cluster.propose_conf_change(1, explicit_joint("r2 r3 v4 v5 v6"));
    assert_eq!(config_text(&cluster, 1), "voters=(1 4 5 6)&&(1 2 3)");
    for cut in [[2, 3], [5, 6]] {
        let mut cut_off = cluster.clone();
        cut_off.isolated.extend(cut);
        let before = cut_off.committed(1);
        cut_off.propose(1, "x");
        assert_eq!(cut_off.committed(1), before, "without {cut:?}");
        cut_off.isolated.insert(1);
        cut_off.node_mut(4).campaign().unwrap();
        cut_off.run();
        assert_ne!(cut_off.state(4), Leader, "without {cut:?}");
    }
    cluster.propose(1, "x");
    assert_eq!(cluster.applied_data(4), ["x"]);
}

#[test]
fn a_second_change_while_one_is_pending_becomes_a_no_op_entry() {
    let mut cluster = with_spares(3, 3);
    let node = cluster.node_mut(1);
    node.propose_conf_change(v1("v4")).unwrap();
    node.take_events();
    node.propose_conf_change(v1("r3")).unwrap();
    let line = "1 ignoring conf change transition:ConfChangeTransitionAuto \
                changes:{type:ConfChangeRemoveNode node_id:3} at config voters=(1 2 3): \
                possible unapplied conf change at index 2 (applied to 1)";
    assert_eq!(node.take_events()[0].to_string(), line);
    let last = node.raft().log().unstable().entries().last().unwrap();
    assert_eq!(
        (last.entry_type, last.type_set),
        (EntryType::EntryNormal, true)
    );
    assert!(last.data.is_nil());
}

#[test]
fn auto_leave_is_retried_after_a_transfer() {
    let mut cluster = with_spares(2, 3);
    cluster.isolated.insert(2);
    cluster
        .node_mut(1)
        .propose_conf_change(v2("v3 l2"))
        .unwrap();
    take_messages(cluster.node_mut(1));
    cluster.step(ack(2, 2));
    cluster.node_mut(1).transfer_leader(2);
    cluster.node_mut(1).take_events();
    cluster.handle_ready(1);
    let logged = |cluster: &mut Cluster| {
        let mut lines = take_log_lines(cluster.node_mut(1));
        lines.retain(|line| line.contains("initiating"));
        lines
    };
    let leaving = "initiating automatic transition out of joint configuration \
                   voters=(1 3)&&(1 2) learners_next=(2) autoleave";
    let dropped = format!("DEBUG not {leaving}: raft proposal dropped");
    assert_eq!(logged(&mut cluster), [dropped]);
    cluster.tick(1, 10);
    assert_eq!(cluster.node(1).raft().lead_transferee(), 0);
    cluster.node_mut(1).propose("something to apply").unwrap();
    take_messages(cluster.node_mut(1));
    cluster.step(ack(2, 3));
    cluster.step(ack(3, 3));
    cluster.handle_ready(1);
    assert_eq!(logged(&mut cluster), [format!("INFO {leaving}")]);
}

#[test]
fn a_committed_change_that_is_not_applied_stops_a_campaign() {
    let change = v1("v4").encode();
    let mut entry = raft_core::Entry::with_type(EntryType::EntryConfChange, change);
    (entry.term, entry.index) = (1, 1);
    let mut node = RawNode::new(config(1), storage_with_log(3, &[entry], 1)).unwrap();
    node.take_events();
    node.campaign().unwrap();
    assert_eq!(
        node.take_events()[0].to_string(),
        "1 cannot campaign at term 1 since there are still pending configuration changes to apply"
    );
    assert_eq!(node.raft().state(), Follower);
}

/// Section 6: a leader may manage a cluster that it is not a member of, until it steps down.
#[test]
fn a_removed_leader_drops_proposals_and_steps_down_only_if_configured() {
    for (steps_down, state) in [(true, Follower), (false, Leader)] {
        let mut cluster =
            Cluster::with_config(3, |config| config.step_down_on_removal = steps_down);
        cluster.elect(1);
        cluster.propose_conf_change(1, v1("r1"));
        assert_eq!(cluster.state(1), state);
        assert!(cluster.node_mut(1).propose("x").is_err());
    }
}

/// Section 6: a new member can catch up as a non-voter first.
#[test]
fn a_learner_gets_the_log_but_is_not_in_the_quorum_and_cannot_become_leader() {
    let mut cluster = with_spares(1, 2);
    cluster.propose_conf_change(1, v1("l2"));
    cluster.propose(1, "x");
    assert_eq!(cluster.applied_data(2), ["x"]);
    assert!(cluster.node(2).raft().is_learner());
    cluster.node_mut(2).campaign().unwrap();
    assert_eq!(cluster.state(2), Follower);
    cluster.node_mut(1).transfer_leader(2);
    assert_eq!(cluster.node(1).raft().lead_transferee(), 0);
    cluster.isolated.insert(2);
    cluster.propose(1, "alone");
    assert_eq!(cluster.applied_data(1), ["x", "alone"]);
}

#[test]
fn a_node_demoted_during_its_pre_vote_logs_a_warning_and_campaigns() {
    let mut cluster = Cluster::with_config(3, |config| config.pre_vote = true);
    let node = cluster.node_mut(1);
    node.campaign().unwrap();
    node.apply_conf_change(v2("l1"));
    node.take_events();
    for from in [2, 3] {
        node.step(message(MsgPreVoteResp, from, 1, 1)).unwrap();
    }
    let lines: Vec<_> = node.take_events().iter().map(ToString::to_string).collect();
    let line = "1 is unpromotable; campaign() should have been called";
    assert!(lines.contains(&line.to_owned()), "{lines:?}");
    assert_eq!(node.raft().state(), Candidate);
}

#[test]
fn removing_the_target_ends_a_transfer() {
    let mut cluster = Cluster::with_leader(3);
    cluster.node_mut(1).propose_conf_change(v1("r3")).unwrap();
    cluster.isolated.insert(3);
    cluster.node_mut(1).transfer_leader(3);
    assert_eq!(cluster.node(1).raft().lead_transferee(), 3);
    cluster.run();
    assert_eq!(cluster.node(1).raft().lead_transferee(), 0);
}

#[test]
fn a_change_that_cannot_be_applied_is_an_error_and_keeps_the_configuration() {
    let mut cluster = with_spares(1, 1);
    let error = cluster
        .node_mut(1)
        .try_apply_conf_change(v1("r1"))
        .unwrap_err();
    assert_eq!(error.to_string(), "removed all voters");
    assert_eq!(config_text(&cluster, 1), "voters=(1)");
}

#[test]
fn a_bootstrapped_node_finds_its_peers_in_its_log() {
    let storages = (1..=3).map(|id| (id, MemoryStorage::new()));
    let mut cluster = Cluster::from_storages(storages, |_| ());
    for id in 1..=3 {
        cluster.node_mut(id).bootstrap(&[1, 2, 3]).unwrap();
    }
    cluster.run();
    cluster.elect(1);
    cluster.propose(1, "x");
    for id in 1..=3 {
        assert_eq!(cluster.applied_data(id), ["x"]);
        assert_eq!(config_text(&cluster, id), "voters=(1 2 3)");
    }
    let error = cluster.node_mut(1).bootstrap(&[1]).unwrap_err();
    assert_eq!(error.to_string(), "can't bootstrap a nonempty Storage");
}

/// The leader's disk is slow, so nodes 2 and 3 persist entry 3 before it does. Removing the leader
/// makes those two a majority. The next acknowledgement then commits entry 3, even though it is for
/// an earlier entry.
#[test]
fn a_removed_leader_recomputes_the_commit_index_on_the_next_acknowledgement() {
    let mut cluster = Cluster::with_leader(4);
    cluster.isolated.insert(4);
    let node = cluster.node_mut(1);
    node.propose_conf_change(v2("r1")).unwrap();
    take_messages(node);
    node.step(ack(2, 2)).unwrap();
    node.step(ack(3, 2)).unwrap();
    node.propose("x").unwrap();
    let ready = persist_ready(node);
    node.step(ack(2, 3)).unwrap();
    node.step(ack(3, 3)).unwrap();
    assert_eq!(node.raft().log().committed(), 2);
    apply_conf_change(node, &ready.committed_entries[0]);
    assert_eq!(node.raft().log().committed(), 2);
    node.step(ack(4, 2)).unwrap();
    assert_eq!(node.raft().log().committed(), 3);
}
