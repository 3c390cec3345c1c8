//! The head of a lane: the node, its role, its term and one status.
use super::labels;
use super::rows::Row;
use super::side::Panel;
use super::style::RoleStyle;
use super::values::Value;
use crate::context::Context;
use crate::request::highlights::Highlight;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
use causes::evidence::Decision;
use causes::why::Variable;
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::view::NodeView;
use i18n::{Key, args, keys};
use raft_core::{ConfState, NodeId, StateType, Term};

pub(crate) struct Head {
    /// The node's name, such as `n1`.
    pub name: String,
    pub style: RoleStyle,
    pub current_term: Term,
    pub role: Value,
    pub term: Value,
    pub status: Option<Status>,
    /// The elapsed part of the election timeout in percent, if the ring is shown.
    pub timer: Option<i32>,
}

pub(crate) struct Status {
    /// Longest first.
    pub wordings: Vec<String>,
    /// Whether the status is highlighted: the node is the picked or the correct answer to a
    /// question, or a card names its vote.
    pub is_lit: bool,
}

impl Head {
    pub(crate) fn new(context: &Context, row: &Row, side: &[Panel]) -> Self {
        let node = row.node;
        let (mut has_new_role, mut has_new_term) = (false, false);
        for event in context.run.events {
            match *event {
                Event::Node(NodeEvent::RoleChanged { node: id, .. })
                | Event::Machine(
                    MachineEvent::Crashed { node: id, .. }
                    | MachineEvent::Restarted { node: id, .. },
                ) => has_new_role |= id == node.id,
                Event::Node(NodeEvent::TermChanged { node: id, .. }) => {
                    has_new_term |= id == node.id;
                }
                _ => {}
            }
        }
        let value = |text, target, has_changed, variable| Value {
            text,
            is_lit: context.is_lit(node.id, target, has_changed),
            is_inspected: context.inspected.has(node.id, target),
            ..Value::with_causes(context, node.id, variable)
        };
        let style = context.role_style(node);
        let has_ring = context.shows(Layer::Election) && style != RoleStyle::Learner;
        let term = context.fill(keys::PICTURE_HEAD_TERM, args![term = node.term]);
        Head {
            name: labels::node(node.id),
            style,
            current_term: node.term,
            role: value(
                context.text(context.run.role_key(node)),
                Target::Role,
                has_new_role,
                Variable::Role,
            ),
            term: value(term, Target::Term, has_new_term, Variable::Term),
            status: answer(context, node.id)
                .or_else(|| named_vote(context, node))
                .or_else(|| Some(Status { wordings: status(context, row, side)?, is_lit: false })),
            timer: if has_ring { context.run.election_timer_percent(node) } else { None },
        }
    }
}

pub(crate) fn answer(context: &Context, node: NodeId) -> Option<Status> {
    let highlight = context.highlights.node(node)?;
    let key = match highlight {
        Highlight::Picked => keys::PICTURE_HEAD_PICKED,
        Highlight::Correct => keys::PICTURE_HEAD_ANSWER,
        Highlight::Incorrect => keys::PICTURE_HEAD_WRONG_ANSWER,
    };
    Some(Status {
        wordings: vec![context.fill(key, args![node = labels::node(node)])],
        is_lit: highlight != Highlight::Incorrect,
    })
}

fn named_vote(context: &Context, node: &NodeView) -> Option<Status> {
    let is_named = context.highlights.named.has(node.id, Target::Vote);
    is_named.then(|| Status { wordings: vote_wordings(context, node), is_lit: true })
}

fn vote_wordings(context: &Context, node: &NodeView) -> Vec<String> {
    if node.vote == raft_core::NONE {
        return vec![context.text(keys::PICTURE_HEAD_NOT_VOTED)];
    }
    let keys = [keys::PICTURE_HEAD_VOTED, keys::PICTURE_HEAD_VOTED_SHORT];
    keys.map(|key| context.fill(key, args![vote = node.vote])).to_vec()
}

/// Returns alternative texts for the most important fact about a node that the rest of its lane
/// does not show.
fn status(context: &Context, row: &Row, side: &[Panel]) -> Option<Vec<String>> {
    let node = row.node;
    let word = |key| Some(vec![context.text(key)]);
    // Any other removed node needs no status, because its role already says "Non-member".
    if (!node.up || node.role == StateType::Leader) && is_removed(context, node) {
        word(keys::PICTURE_HEAD_REMOVED)
    } else if node.up && node.paused {
        word(keys::FOLD_PAUSED)
    } else if node.up && node.host.disk_stalled {
        word(keys::PICTURE_HEAD_STALLED)
    } else if node.up && node.lead_transferee != raft_core::NONE {
        Some(vec![
            context.fill(keys::PICTURE_HEAD_TRANSFERS_TO, args![target = node.lead_transferee]),
        ])
    } else if context.is_at_subject() && super::client::has_read_by_lease(context, node) {
        word(keys::PICTURE_HEAD_LEASE)
    } else if let Some(wordings) = vote(context, node, side) {
        Some(wordings)
    } else if let Some(wordings) = membership(context, node) {
        Some(wordings)
    } else if row.is_cut_off {
        word(keys::PICTURE_LOGS_PARTITIONED)
    } else if let Some(wordings) = cut_link(context, node.id) {
        Some(wordings)
    } else if node.up && context.run.impairments.slow_disks.contains(&node.id) {
        word(keys::PICTURE_HEAD_SLOW_DISK)
    } else {
        None
    }
}

/// Describes the votes that a candidate has received, unless a side panel counts them. For a
/// follower, describes its vote while a panel counts that election or it still awaits the leader.
fn vote(context: &Context, node: &NodeView, side: &[Panel]) -> Option<Vec<String>> {
    let is_counted = |id: NodeId| {
        side.iter().flat_map(Panel::counts).any(|column| match column.decision {
            Some(Decision::Election { candidate, term, is_pre_vote }) => {
                candidate == id
                    && term == node.term + u64::from(is_pre_vote)
                    && is_pre_vote == (node.role == StateType::PreCandidate)
            }
            _ => false,
        })
    };
    let is_active = |other: &NodeView| {
        other.id == node.vote
            && other.up
            && other.term == node.term
            && other.role != StateType::Follower
            // On a card, showing this one vote would suggest that the leader received no other.
            && !(other.role == StateType::Leader && context.is_at_subject())
    };
    let awaits_leader = node.lead == 0 && context.run.nodes.iter().any(is_active);
    match node.role {
        _ if !node.up => None,
        StateType::Candidate | StateType::PreCandidate
            if context.disclosure.verdicts && !is_counted(node.id) =>
        {
            Some(vec![labels::votes(context.locale, context.look.depth, node)])
        }
        StateType::Follower if is_counted(node.vote) || awaits_leader => {
            Some(vote_wordings(context, node))
        }
        _ => None,
    }
}

/// Names the nodes that `node` cannot send to although no partition separates them from it.
fn cut_link(context: &Context, node: NodeId) -> Option<Vec<String>> {
    let sides = super::partition::partition_sides(context);
    let ids = |side: &Vec<usize>| Vec::from_iter(side.iter().map(|at| context.run.nodes[*at].id));
    let mut peers = sides.iter().map(ids).find(|side| side.contains(&node))?;
    peers.retain(|peer| context.run.cuts.contains(&(node, *peer)));
    if peers.is_empty() {
        return None;
    }
    let nodes = labels::nodes(context.locale, &peers);
    let keys = [keys::PICTURE_HEAD_CANNOT_SEND, keys::PICTURE_HEAD_CUT_TO, keys::PICTURE_HEAD_CUT];
    Some(keys.map(|key| context.fill(key, args![nodes = nodes])).to_vec())
}

/// Returns whether `node` is missing from the leader's configuration. The node's own configuration
/// is not enough, because a node that is down might never learn of its removal.
fn is_removed(context: &Context, node: &NodeView) -> bool {
    context.run.leaders().first().is_some_and(|leader| {
        let config = &leader.config;
        let members = [&config.voters, &config.voters_outgoing, &config.learners];
        !config.voters.is_empty() && !members.iter().any(|ids| ids.contains(&node.id))
    })
}

/// Says whether a node is an old voter, a new voter or both in a joint configuration. If only the
/// leader knows that, or only the leader knows that the node is a learner, the text names the
/// leader.
pub(crate) fn membership(context: &Context, node: &NodeView) -> Option<Vec<String>> {
    // A crashed node has only the configuration in its snapshot.
    if node.up
        && let Some(half) = joint_half(&node.config, node.id)
    {
        return Some(vec![context.text(half)]);
    }
    let leader = *context.run.leaders().first()?;
    let name = labels::node(leader.id);
    if context.run.role_key(node) == keys::ROLE_LEARNER && !node.is_learner {
        return Some(vec![context.fill(keys::PICTURE_HEAD_IN_VIEW, args![node = name])]);
    }
    let text = context.text(joint_half(&leader.config, node.id)?);
    Some(vec![context.fill(keys::PICTURE_HEAD_STATUS_IN_VIEW, args![name, text])])
}

fn joint_half(config: &ConfState, node: NodeId) -> Option<Key> {
    match [&config.voters, &config.voters_outgoing].map(|half| half.contains(&node)) {
        _ if config.voters_outgoing.is_empty() => None,
        [true, true] => Some(keys::PICTURE_HEAD_BOTH_VOTER),
        [true, false] => Some(keys::PICTURE_HEAD_NEW_VOTER),
        [false, true] => Some(keys::PICTURE_HEAD_OLD_VOTER),
        [false, false] => None,
    }
}
