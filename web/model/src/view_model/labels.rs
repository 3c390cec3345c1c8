//! Labels and types that several view models share.
use crate::action::Action;
use crate::i18n::{Locale, args, keys};
pub use ::story::format::{
    Depth, Field, entries, event_text, message, node, nodes, progress_state, range, time,
};
use cluster::view::NodeView;
use raft_core::StateType;

/// An option in a drop-down list or a segmented control.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub label: String,
    pub selected: bool,
    pub action: Action,
}

/// Describes the votes that a candidate has, such as `1 of 5 votes`.
pub(crate) fn votes(locale: Locale, view: &NodeView) -> String {
    let have = view.votes.iter().filter(|(_, granted)| *granted).count();
    locale.format(
        keys::FOLD_VOTES,
        args![have, all = view.config.voters.len()],
    )
}

/// Returns whether a node is missing from the voters of its own configuration, including the
/// outgoing ones. Returns `false` if the node has no configuration yet.
fn is_non_member(view: &NodeView) -> bool {
    let config = &view.config;
    let mut members = config.voters.iter().chain(&config.voters_outgoing);
    !config.voters.is_empty() && !members.any(|member| *member == view.id)
}

/// Returns the name of a node's role, which also covers learners, non-members and nodes that are
/// down.
pub fn role(locale: Locale, view: &NodeView) -> String {
    let key = match view.role {
        _ if !view.up => keys::ROLE_DOWN,
        StateType::Follower if view.is_learner => keys::ROLE_LEARNER,
        StateType::Follower if is_non_member(view) => keys::ROLE_OUTSIDE,
        StateType::Follower => keys::ROLE_FOLLOWER,
        StateType::Candidate => keys::ROLE_CANDIDATE,
        StateType::Leader => keys::ROLE_LEADER,
        StateType::PreCandidate => keys::ROLE_PRE_CANDIDATE,
    };
    locale.get(key).into_owned()
}

/// Formats a range of log indexes as a list, so that it is not mistaken for a count: `[5–7]`.
pub(crate) fn index_list(indexes: Option<(u64, u64)>) -> String {
    format!("[{}]", indexes.map(range).unwrap_or_default())
}
