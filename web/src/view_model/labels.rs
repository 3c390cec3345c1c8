//! Labels and types that several view models share.
use crate::action::Action;
use crate::i18n::{Locale, args};
pub(crate) use ::story::words::{
    Depth, Field, entries, message, node, node_or_none, nodes, progress_state, range, stage, time,
    with_messages,
};
use cluster::view::NodeView;
use raft_core::StateType;

/// An option in a drop-down list or a segmented control.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Choice {
    pub label: String,
    pub selected: bool,
    pub action: Action,
}

/// Describes the votes that a candidate has, such as `1 of 5 votes`.
pub(crate) fn votes(locale: Locale, view: &NodeView) -> String {
    let have = view.votes.iter().filter(|(_, granted)| *granted).count();
    locale.fill("fold.votes", args![have, all = view.config.voters.len()])
}

/// Returns whether a node is not a voter in its own configuration. A node without a configuration
/// does not count.
fn is_non_member(view: &NodeView) -> bool {
    let config = &view.config;
    let mut members = config.voters.iter().chain(&config.voters_outgoing);
    !config.voters.is_empty() && !members.any(|member| *member == view.id)
}

/// Returns the name of a node's role, which also covers learners, non-members and nodes that are
/// down.
pub(crate) fn role(locale: Locale, view: &NodeView) -> String {
    let key = match view.role {
        _ if !view.up => "role.down",
        StateType::Follower if view.is_learner => "role.learner",
        StateType::Follower if is_non_member(view) => "role.outside",
        StateType::Follower => "role.follower",
        StateType::Candidate => "role.candidate",
        StateType::Leader => "role.leader",
        StateType::PreCandidate => "role.pre_candidate",
    };
    locale.text(key).into_owned()
}
