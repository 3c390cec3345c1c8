//! Edge cases of elections, leases, leadership transfers and reads, where ports of etcd's raft tend
//! to differ from it.

use std::assert_matches;

use crate::cluster::*;
use raft_core::{
    ConfState, Config, Error, Message, MessageType::*, NONE, RaftEvent, ReadOnlyOption, Snapshot,
    StateType::*, Storage, Term,
};

fn pre_vote(config: &mut Config) {
    config.pre_vote = true;
}

fn check_quorum(config: &mut Config) {
    config.check_quorum = true;
}

#[test]
fn granting_a_pre_vote_keeps_the_term_vote_and_election_timer() {
    let mut cluster = Cluster::with_config(3, pre_vote);
    cluster.node_mut(1).campaign().unwrap();
    assert_eq!((cluster.state(1), cluster.term(1)), (PreCandidate, 0));
    let requests = take_messages(cluster.node_mut(1));
    assert!(
        requests
            .iter()
            .all(|m| m.msg_type == MsgPreVote && m.term == 1)
    );
    cluster.tick(2, 1);
    let response = cluster
        .step_and_take_messages(requests[0].clone())
        .remove(0);
    assert_eq!((response.term, response.reject), (1, false));
    let voter = cluster.node(2).raft();
    assert_eq!(
        (voter.term(), voter.vote(), voter.election_elapsed()),
        (0, NONE, 1)
    );
    cluster.step(response);
    assert_eq!((cluster.state(1), cluster.term(1)), (Candidate, 1));
}

#[test]
fn a_candidate_that_loses_becomes_a_follower() {
    for configure in [pre_vote as fn(&mut Config), |_| ()] {
        let mut cluster = Cluster::with_logs(&[&[1], &[1, 1], &[1, 1]], configure);
        cluster.node_mut(1).campaign().unwrap();
        cluster.run();
        assert_eq!(cluster.state(1), Follower);
        let logged = take_log_lines(cluster.node_mut(1)).join("\n");
        assert!(logged.contains("and 2 vote rejections"), "{logged}");
    }
}

#[test]
fn a_node_that_knows_a_leader_rejects_votes_in_that_term() {
    let mut cluster = Cluster::new(3);
    cluster.step_and_take_messages(append(2, 1, 3, id(0, 0), &[]));
    let request = message(MsgVote, 3, 1, 3);
    assert!(cluster.step_and_take_messages(request.clone())[0].reject);
    cluster.node_mut(1).forget_leader().unwrap();
    assert!(!cluster.step_and_take_messages(request)[0].reject);
}

/// Section 6: a node that hears from a leader ignores vote requests, so that removed nodes cannot
/// disrupt the cluster.
#[test]
fn within_the_lease_vote_requests_are_ignored_except_for_a_transfer() {
    let mut cluster = Cluster::with_config(3, check_quorum);
    cluster.elect(1);
    take_log_lines(cluster.node_mut(2));
    let request = Message {
        log_term: 9,
        index: 9,
        ..message(MsgVote, 3, 2, 5)
    };
    cluster.step(request.clone());
    assert_eq!(cluster.term(2), 1);
    assert_eq!(
        take_log_lines(cluster.node_mut(2)),
        [
            "INFO 2 [logterm: 1, index: 1, vote: 1] ignored MsgVote from 3 [logterm: 9, index: 9] \
             at term 1: lease is not expired (remaining ticks: 10)"
        ]
    );
    let forced = Message {
        context: "CampaignTransfer".into(),
        ..request.clone()
    };
    let mut other = cluster.clone();
    other.step(forced);
    assert_eq!(other.node(2).raft().vote(), 3);
    cluster.tick(2, 10);
    assert_eq!(
        cluster.term(2),
        1,
        "the timeout is longer than the lease with this seed"
    );
    cluster.step(request);
    assert_eq!(cluster.node(2).raft().vote(), 3);
}

#[test]
fn a_leader_without_a_quorum_steps_down_after_an_election_timeout() {
    let mut cluster = Cluster::with_config(3, check_quorum);
    cluster.elect(1);
    cluster.isolated.insert(1);
    cluster.tick(1, 10);
    assert_eq!(
        cluster.state(1),
        Leader,
        "the followers were active in this interval"
    );
    cluster.tick(1, 10);
    assert_eq!((cluster.state(1), cluster.term(1)), (Follower, 1));
}

#[test]
fn a_stale_leader_gets_a_response_with_check_quorum_or_pre_vote() {
    for (configure, expected_count) in [
        (check_quorum as fn(&mut Config), 1),
        (pre_vote, 1),
        (|_: &mut Config| (), 0),
    ] {
        let mut cluster = Cluster::with_logs(&[&[5], &[], &[]], configure);
        let responses = cluster.step_and_take_messages(message(MsgHeartbeat, 2, 1, 4));
        assert_eq!(responses.len(), expected_count);
        assert!(
            responses
                .iter()
                .all(|m| m.msg_type == MsgAppResp && m.term == 5)
        );
    }
}

#[test]
fn a_pre_vote_from_an_earlier_term_gets_an_explicit_rejection() {
    let mut cluster = Cluster::with_logs(&[&[5], &[], &[]], |_| ());
    let response = cluster
        .step_and_take_messages(message(MsgPreVote, 2, 1, 3))
        .remove(0);
    assert_eq!(response.msg_type, MsgPreVoteResp);
    assert_eq!((response.term, response.reject), (5, true));
}

/// Returns a `MsgSnap` to node 1 with a snapshot at index 5 and term 1.
fn snapshot_message(message_term: Term) -> Message {
    let mut snapshot = Snapshot::default();
    snapshot.metadata.conf_state = ConfState::from_voters([1, 2, 3]);
    (snapshot.metadata.index, snapshot.metadata.term) = (5, 1);
    Message {
        snapshot: Some(Box::new(snapshot)),
        ..message(MsgSnap, 2, 1, message_term)
    }
}

#[test]
fn a_follower_with_a_snapshot_to_install_does_not_campaign() {
    let mut cluster = Cluster::new(3);
    cluster.step(snapshot_message(1));
    cluster.node_mut(1).campaign().unwrap();
    assert_eq!(cluster.state(1), Follower);
    cluster.handle_ready(1);
    assert_eq!(cluster.node(1).storage().last_index(), Ok(5));
    cluster.node_mut(1).campaign().unwrap();
    assert_eq!(cluster.state(1), Candidate);
}

#[test]
fn a_snapshot_with_a_later_term_than_its_message_is_accepted() {
    // A bootstrap snapshot has term 1 while its node is still in term 0.
    let mut cluster = Cluster::new(3);
    cluster.step(snapshot_message(0));
    assert_eq!(cluster.committed(1), 5);
}

#[test]
fn a_transfer_moves_leadership_and_drops_proposals_meanwhile() {
    let mut cluster = Cluster::with_config(3, |config| {
        check_quorum(config);
        pre_vote(config);
    });
    cluster.elect(1);
    cluster.node_mut(1).transfer_leader(2);
    assert_eq!(cluster.node(1).raft().lead_transferee(), 2);
    assert!(cluster.node_mut(1).propose("x").is_err());
    cluster.run();
    assert_eq!((cluster.state(1), cluster.state(2)), (Follower, Leader));
    assert_eq!(
        cluster.term(2),
        2,
        "no pre-vote, and the lease did not stop it"
    );
}

#[test]
fn a_transfer_waits_for_a_lagging_target_and_aborts_after_an_election_timeout() {
    let mut cluster = Cluster::with_leader(3);
    cluster.isolated.insert(3);
    cluster.propose(1, "x");
    cluster.node_mut(1).transfer_leader(3);
    cluster.run();
    cluster.tick(1, 9);
    assert_eq!(cluster.node(1).raft().lead_transferee(), 3);
    let mut waiting = cluster.clone();
    cluster.tick(1, 1);
    assert_eq!(cluster.node(1).raft().lead_transferee(), NONE);
    cluster.node_mut(1).propose("y").unwrap();
    waiting.isolated.clear();
    waiting.run();
    assert_eq!(waiting.state(3), Leader);
}

#[test]
fn ignored_and_aborted_transfers_are_logged() {
    let mut cluster = Cluster::with_leader(3);
    cluster.isolated.insert(3);
    cluster.propose(1, "x");
    take_log_lines(cluster.node_mut(1));
    [1, 3, 3, 2]
        .iter()
        .for_each(|&target| cluster.node_mut(1).transfer_leader(target));
    let logged = take_log_lines(cluster.node_mut(1));
    assert_eq!(
        logged,
        [
            "DEBUG 1 is already leader. Ignored transferring leadership to self",
            "INFO 1 [term 1] starts to transfer leadership to 3",
            "INFO 1 [term 1] transfer leadership to 3 is in progress, ignores request to same \
             node 3",
            "INFO 1 [term 1] abort previous transferring leadership to 3",
            "INFO 1 [term 1] starts to transfer leadership to 2",
            "INFO 1 sends MsgTimeoutNow to 2 immediately as 2 already has up-to-date log",
        ]
    );
}

#[test]
fn followers_forward_proposals_and_transfers_and_reads() {
    let mut cluster = Cluster::with_leader(3);
    cluster.propose(2, "through 2");
    assert_eq!(cluster.applied_data(3), ["through 2"]);
    cluster.node_mut(2).read_index("read");
    let read = take_messages(cluster.node_mut(2)).remove(0);
    assert_eq!(
        (read.msg_type, read.to, read.from, read.term),
        (MsgReadIndex, 1, 2, 0)
    );
    cluster.node_mut(2).transfer_leader(3);
    cluster.run();
    assert_eq!(cluster.state(3), Leader);
}

#[test]
fn without_forwarding_or_a_leader_proposals_are_dropped() {
    let mut cluster = Cluster::with_config(3, |config| config.disable_proposal_forwarding = true);
    assert!(cluster.node_mut(2).propose("x").is_err());
    cluster.elect(1);
    take_log_lines(cluster.node_mut(2));
    assert!(cluster.node_mut(2).propose("x").is_err());
    assert_eq!(
        take_log_lines(cluster.node_mut(2)),
        ["INFO 2 not forwarding to leader 1 at term 1; dropping proposal"]
    );
}

#[test]
fn a_read_waits_for_the_first_commit_of_the_term() {
    let mut cluster = Cluster::with_logs(&[&[1, 1], &[1, 1], &[]], |_| ());
    cluster.node_mut(1).campaign().unwrap();
    take_messages(cluster.node_mut(1));
    cluster.step(message(MsgVoteResp, 2, 1, 2));
    cluster.node_mut(1).read_index("r");
    let is_heartbeat = |m: &Message| m.msg_type == MsgHeartbeat;
    assert!(!take_messages(cluster.node_mut(1)).iter().any(is_heartbeat));
    let ack = Message {
        term: 2,
        ..ack(2, 3)
    };
    let heartbeat = cluster
        .step_and_take_messages(ack)
        .into_iter()
        .find(is_heartbeat);
    let context = heartbeat
        .expect("the read now triggers a heartbeat")
        .context;
    assert_eq!(context.as_slice(), 1u64.to_le_bytes());
    let response = Message {
        context,
        ..message(MsgHeartbeatResp, 2, 1, 2)
    };
    cluster.step(response);
    let reads = cluster.node_mut(1).ready().read_states;
    assert_eq!(
        (reads[0].index, reads[0].request_ctx.as_slice()),
        (3, b"r".as_slice())
    );
}

#[test]
fn lease_based_reads_are_served_at_once() {
    let mut cluster = Cluster::with_config(3, |config| {
        config.check_quorum = true;
        config.read_only_option = ReadOnlyOption::LeaseBased;
    });
    cluster.elect(1);
    cluster.node_mut(1).read_index("r");
    assert_eq!(cluster.node_mut(1).ready().read_states[0].index, 1);
}

#[test]
fn malformed_messages_are_rejected_and_leave_the_log_unchanged() {
    let mut cluster = Cluster::with_logs(&[&[1, 1], &[], &[]], |_| ());
    cluster.step_and_take_messages(with_commit(1, append(2, 1, 1, id(1, 2), &[])));
    let mut gap = append(2, 1, 1, id(1, 1), &[1, 1]);
    gap.entries = gap.entries[1..].into();
    let cases = [
        (message(MsgVote, 2, 1, 0), "it has no term"),
        (append(1, 1, 1, id(0, 0), &[]), "the sender is this node"),
        (
            message(MsgHeartbeatResp, 1, 1, 1),
            "the sender is this node",
        ),
        (
            Message {
                reject: true,
                ..message(MsgAppResp, 1, 1, 1)
            },
            "the sender is this node",
        ),
        (gap, "its entries have inconsistent indexes or terms"),
        (
            with_commit(9, message(MsgHeartbeat, 2, 1, 1)),
            "tocommit(9) is out of range [lastIndex(2)]. Was the raft log corrupted, truncated, \
             or lost?",
        ),
        (message(MsgProp, 2, 1, 0), "it has 0 entries"),
    ];
    for (request, problem) in cases {
        let node = cluster.node_mut(1);
        node.take_events();
        let log = node.raft().log().clone();
        let error = node.step(request).unwrap_err().to_string();
        assert!(error.ends_with(problem), "{error}");
        assert_matches!(node.take_events()[..], [RaftEvent::MalformedMessage(_)]);
        assert_eq!(node.raft().log(), &log);
    }
}

#[test]
fn local_messages_and_responses_from_unknown_peers_are_rejected() {
    let mut cluster = Cluster::new(3);
    let node = cluster.node_mut(1);
    let mut error = |kind, from| node.step(message(kind, from, 1, 0)).unwrap_err();
    let (local, unknown_peer) = (error(MsgHup, 2), error(MsgAppResp, 9));
    assert_eq!(local.to_string(), "raft: cannot step raft local message");
    assert_eq!(
        unknown_peer.to_string(),
        "raft: cannot step as peer not found"
    );
}

/// An append thread that persisted an all-zero hard state would make the node forget its vote.
#[test]
fn an_append_thread_is_given_a_hard_state_only_when_it_changes() {
    let mut cluster = Cluster::with_config(3, |config| config.async_storage_writes = true);
    let node = cluster.node_mut(1);
    let to_store = |node: &mut Node| node.ready().messages[0].hard_state();
    node.step(message(MsgVote, 2, 1, 5)).unwrap();
    let state = to_store(node).expect("the vote is new");
    assert_eq!((state.term, state.vote), (5, 2));
    node.step(append(2, 1, 5, id(0, 0), &[5])).unwrap();
    assert_eq!(to_store(node), None);
}

#[test]
fn a_message_for_another_node_or_with_an_impossible_term_is_rejected() {
    let mut cluster = Cluster::new(3);
    let node = cluster.node_mut(1);
    let misaddressed = node.step(message(MsgHeartbeat, 2, 3, 5));
    assert_eq!(misaddressed, Err(Error::WrongReceiver { to: 3 }));
    let last_term = node.step(message(MsgHeartbeat, 2, 1, u64::MAX));
    assert_matches!(last_term, Err(Error::MalformedMessage { .. }));
    assert_eq!(node.raft().term(), 0);
}
