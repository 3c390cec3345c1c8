//! Reads in a configuration with one voter, with etcd's two fixes and without them.

use crate::cluster::*;
use raft_core::{Index, MessageType::*, NodeId, StateType::*};

/// Requests a read, and returns the read indexes in the node's next `Ready`.
fn read(cluster: &mut Cluster, id: NodeId) -> Vec<Index> {
    cluster.node_mut(id).read_index("r");
    take_read_indexes(cluster, id)
}

fn take_read_indexes(cluster: &mut Cluster, id: NodeId) -> Vec<Index> {
    let ready = persist_ready(cluster.node_mut(id));
    let indexes = ready.read_states.iter().map(|read| read.index).collect();
    cluster.node_mut(id).advance(ready);
    indexes
}

/// Returns the only voter as a new leader, which has two entries but knows of no commit.
fn new_leader() -> Cluster {
    let mut cluster = Cluster::with_logs(&[&[1, 1]], |_| ());
    cluster.node_mut(1).campaign().unwrap();
    take_read_indexes(&mut cluster, 1);
    assert_eq!((cluster.state(1), cluster.committed(1)), (Leader, 0));
    cluster
}

/// Returns two nodes, of which the leader n1 is no longer a voter.
fn leader_without_vote(change: &str) -> Cluster {
    let mut cluster = Cluster::with_leader(2);
    cluster.propose_conf_change(1, v2(change));
    assert_eq!(cluster.state(1), Leader);
    cluster
}

#[test]
fn the_only_voter_serves_a_read_after_its_first_commit_and_then_at_once() {
    let mut cluster = new_leader();
    assert_eq!(read(&mut cluster, 1), [0; 0]);
    assert_eq!(take_read_indexes(&mut cluster, 1), [3]);
    assert_eq!(read(&mut cluster, 1), [3]);
}

#[test]
fn a_leader_that_is_not_the_only_voter_waits_for_its_confirmation() {
    for change in ["r1", "l1"] {
        let mut cluster = leader_without_vote(change);
        assert_eq!(read(&mut cluster, 1), [0; 0], "{change}");
        let mut response = message(MsgHeartbeatResp, 2, 1, 1);
        response.context = 1u64.to_le_bytes().into();
        cluster.step(response);
        assert_eq!(take_read_indexes(&mut cluster, 1), [2], "{change}");
    }
}

#[cfg(feature = "laboratory")]
#[test]
fn without_the_fixes_both_leaders_serve_a_read_at_once() {
    for (mut cluster, index) in [(new_leader(), 0), (leader_without_vote("r1"), 2)] {
        cluster.node_mut(1).raft_mut().set_read_fixes(false);
        assert_eq!(read(&mut cluster, 1), [index]);
    }
}
