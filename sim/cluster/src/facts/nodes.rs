//! Which node works, and how far a follower is.

use crate::view::NodeView;
use raft_core::{NodeId, StateType};

/// Returns whether a node handles the messages that it receives.
pub fn is_responsive(node: &NodeView) -> bool {
    node.up && !node.paused
}

/// Returns whether a node can also persist entries and votes.
pub fn works(node: &NodeView) -> bool {
    is_responsive(node) && !node.host.disk_stalled
}

/// Returns the running leader with the highest term.
pub fn leader(nodes: &[NodeView]) -> Option<&NodeView> {
    let leads = |node: &&NodeView| node.up && node.role == StateType::Leader;
    nodes.iter().filter(leads).max_by_key(|node| node.term)
}

/// Returns whether `leader` replicates its log to a node, or counts its own copy.
pub fn is_member(node: NodeId, leader: &NodeView) -> bool {
    leader.progress.iter().any(|row| row.follower == node)
}

/// Returns whether a running node's log ends with the leader's last entry. A snapshot counts once
/// it is installed.
pub fn ends_like_leader(node: &NodeView, leader: &NodeView) -> bool {
    let (snapshot_index, _) = node.log.snapshot;
    node.up
        && (node.log.last, node.log.last_term) == (leader.log.last, leader.log.last_term)
        && node.log.machine >= snapshot_index
}

/// Returns whether the leader knows that a node has its whole log.
pub fn has_acknowledged(node: NodeId, leader: &NodeView) -> bool {
    leader
        .progress
        .iter()
        .any(|row| row.follower == node && row.matched == leader.log.last)
}

/// Returns whether a node has caught up, has said so, and has executed every entry.
pub fn is_level(node: &NodeView, leader: &NodeView) -> bool {
    ends_like_leader(node, leader)
        && has_acknowledged(node.id, leader)
        && node.log.machine == leader.log.last
}

/// Returns whether a node is level and nothing is left to change on it: it is in the leader's term,
/// and its `applied` has moved too.
pub fn is_in_sync(node: &NodeView, leader: &NodeView) -> bool {
    is_level(node, leader) && node.term == leader.term && node.log.applied == leader.log.last
}
