//! The role of a node as the diagram names it.

use cluster::view::NodeView;
use i18n::{Key, keys};
use raft_core::StateType;

/// Returns whether a node is missing from the voters of its own configuration, including the
/// outgoing ones. Returns `false` if the node has no configuration yet.
fn is_non_member(view: &NodeView) -> bool {
    let config = &view.config;
    let mut members = config.voters.iter().chain(&config.voters_outgoing);
    !config.voters.is_empty() && !members.any(|member| *member == view.id)
}

/// Returns the key of the name of a node's role, which also covers learners, non-members and nodes
/// that are down.
pub fn role_key(view: &NodeView) -> Key {
    match view.role {
        _ if !view.up => keys::ROLE_DOWN,
        StateType::Follower if view.is_learner => keys::ROLE_LEARNER,
        StateType::Follower if is_non_member(view) => keys::ROLE_OUTSIDE,
        StateType::Follower => keys::ROLE_FOLLOWER,
        StateType::Candidate => keys::ROLE_CANDIDATE,
        StateType::Leader => keys::ROLE_LEADER,
        StateType::PreCandidate => keys::ROLE_PRE_CANDIDATE,
    }
}
