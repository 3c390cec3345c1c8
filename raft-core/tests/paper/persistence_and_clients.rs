//! The paper's claims about persistence, snapshots, client reads and crash recovery.

use crate::cluster::*;
use raft_core::{MessageType::*, StateType::*};

/// Section 5.5: a duplicated request has no further effect.
#[test]
fn a_repeated_append_does_no_harm() {
    let mut cluster = Cluster::new(3);
    let request = append(2, 1, 1, id(0, 0), &[1, 1]);
    let first = cluster.step_and_take_messages(request.clone());
    cluster.step(request);
    assert_eq!(take_messages(cluster.node_mut(1)), first);
    assert_eq!(cluster.log_terms(1), [1, 1]);
}

/// Figure 2: the term, vote and log are persisted before a node responds.
#[test]
fn term_vote_and_entries_must_be_persisted_before_the_response_is_sent() {
    let mut cluster = Cluster::new(3);
    let node = cluster.node_mut(1);
    node.step(message(MsgVote, 2, 1, 1)).unwrap();
    let ready = node.ready();
    let stored = ready.hard_state.map(|state| (state.term, state.vote));
    assert_eq!(
        (stored, ready.must_sync, ready.messages.len()),
        (Some((1, 2)), true, 1)
    );
    node.advance(ready);
    node.step(append(2, 1, 1, id(0, 0), &[1])).unwrap();
    let ready = node.ready();
    assert_eq!(
        (ready.entries.len(), ready.must_sync, ready.messages.len()),
        (1, true, 1)
    );
    node.storage_mut().append(&ready.entries).unwrap();
    node.advance(ready);
    node.step(append(2, 1, 1, id(1, 1), &[])).unwrap();
    assert!(!node.ready().must_sync, "a response alone needs no write");
}

/// Section 7: a follower that needs compacted entries receives a snapshot.
#[test]
fn a_follower_that_needs_compacted_entries_gets_a_snapshot() {
    let mut cluster = Cluster::with_leader(3);
    cluster.isolated.insert(3);
    ["a", "b"].iter().for_each(|data| cluster.propose(1, data));
    let metadata = cluster.node(1).snapshot_metadata(3).unwrap();
    let storage = cluster.node_mut(1).storage_mut();
    storage.create_snapshot(metadata, "ab").unwrap();
    storage.compact(3).unwrap();
    cluster.isolated.clear();
    // The first heartbeat response shows that the follower is active. The second makes the leader
    // retry.
    for _ in 0..2 {
        cluster.tick(1, 1);
        cluster.run();
    }
    assert_eq!(cluster.count_delivered(|m| m.msg_type == MsgSnap), 1);
    cluster.propose(1, "c");
    assert_eq!(cluster.node(3).storage().all_entries().len(), 1);
    assert_eq!(cluster.applied_data(3), ["c"]);
}

/// Section 8: a new leader starts its term with a no-op entry, to learn which entries are
/// committed.
#[test]
fn a_new_leader_commits_a_no_op_entry() {
    let mut cluster = Cluster::with_logs(&[&[1, 1], &[1, 1], &[1]], |_| ());
    cluster.elect(1);
    assert_eq!(cluster.log_terms(1), [1, 1, 2]);
    assert_eq!(cluster.committed(1), 3);
    assert!(cluster.applied[&1][2].data.is_empty());
}

/// Section 8: a leader confirms its leadership before it serves a read.
#[test]
fn a_read_waits_for_a_majority_so_a_deposed_leader_never_serves_it() {
    let mut cluster = Cluster::with_leader(3);
    cluster.isolated.insert(1);
    cluster.node_mut(1).read_index("old");
    cluster.run();
    cluster.elect(2);
    cluster.node_mut(2).read_index("new");
    cluster.run();
    let [(2, read)] = &cluster.reads[..] else {
        panic!("{:?}", cluster.reads);
    };
    assert_eq!(read.request_ctx.as_slice(), b"new");
    assert_eq!(read.index, cluster.committed(2));
}

/// Section 5.4.3: a partitioned leader cannot commit, and its uncommitted entries are overwritten.
#[test]
fn a_partitioned_leader_cannot_commit() {
    let mut cluster = Cluster::with_leader(5);
    cluster.isolated.extend([1, 2]);
    cluster.propose(1, "lost");
    assert_eq!(cluster.committed(1), 1);
    cluster.elect(3);
    cluster.propose(3, "kept");
    cluster.isolated.clear();
    cluster.tick(3, 1);
    cluster.run();
    cluster.propose(3, "after");
    for node in 1..=5 {
        assert_eq!(cluster.applied_data(node), ["kept", "after"], "node {node}");
    }
}

/// Section 5.4.3: committed entries survive a restart of every node.
#[test]
fn committed_entries_survive_a_cluster_restart() {
    let mut cluster = Cluster::with_leader(3);
    ["a", "b"].iter().for_each(|data| cluster.propose(1, data));
    (1..=3).for_each(|node| cluster.restart(node));
    assert!((1..=3).all(|node| cluster.state(node) == Follower));
    cluster.elect(2);
    for node in 1..=3 {
        assert_eq!(cluster.applied_data(node), ["a", "b"]);
        assert_eq!(cluster.term(node), 2);
    }
}
