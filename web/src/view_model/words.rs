//! Texts and values that several view models share.
use crate::action::Action;
use crate::i18n::{Locale, args};
pub use ::story::words::*;
use cluster::view::NodeView;
use raft_core::StateType;

/// An option of a picker.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub label: String,
    pub selected: bool,
    pub action: Action,
}

/// The votes of a candidate: `1 of 5 votes`.
pub fn votes(locale: Locale, view: &NodeView) -> String {
    let have = view.votes.iter().filter(|(_, granted)| *granted).count();
    locale.fill("fold.votes", args![have, all = view.config.voters.len()])
}

/// Whether a node is not a member of its own configuration.
fn is_outside(view: &NodeView) -> bool {
    let config = &view.config;
    let mut members = config.voters.iter().chain(&config.voters_outgoing);
    !config.voters.is_empty() && !members.any(|member| *member == view.id)
}

pub fn role(locale: Locale, view: &NodeView) -> String {
    let key = match view.role {
        _ if !view.up => "role.down",
        StateType::Follower if view.is_learner => "role.learner",
        StateType::Follower if is_outside(view) => "role.outside",
        StateType::Follower => "role.follower",
        StateType::Candidate => "role.candidate",
        StateType::Leader => "role.leader",
        StateType::PreCandidate => "role.pre_candidate",
    };
    locale.text(key).into_owned()
}
