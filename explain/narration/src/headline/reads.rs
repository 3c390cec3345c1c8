//! Headline rules for ReadIndex: a read reaches the leader, a quorum confirms the leadership, and
//! the read index returns to the node that serves the read.

use super::action::Action;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::view::{Internals, MessageView, NodeView};
use i18n::keys::*;
use raft_core::{Message, MessageType, NodeId, RaftEvent, ReadOnlyOption, Rule, StateType};

/// Describes the arrival of a forwarded read, of the heartbeat response that confirms a read, or of
/// a read index.
pub(super) fn read_message_delivered(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    let node = step.node(message.to)?;
    let draft = |headline| Draft::new(headline, typed_args![node = node.id, from = message.from]);
    match message.kind {
        MessageType::MsgReadIndex => {
            let draft = draft(TOLD_READ_ARRIVES);
            let action = Action::containing(step, event);
            Some(if action.has_logged(|line| matches!(line, RaftEvent::NoLeaderForRead { .. })) {
                draft.reason(TOLD_READ_LEADERLESS)
            } else if action.later.is_empty() {
                with_branch(step, draft, node)
            } else {
                with_outcome(step, draft, message.text.message(), action)
            })
        }
        MessageType::MsgReadIndexResp => Some(
            draft(TOLD_READ_INDEX_ARRIVES)
                .with_args(typed_args![index = message.index, applied = node.log.machine])
                .at(&[message.index, node.log.machine])
                .reason_if(node.log.machine < message.index, TOLD_PENDING_APPLY),
        ),
        MessageType::MsgHeartbeatResp => {
            let holders = confirming_quorum(step, node, message)?;
            let draft = draft(TOLD_READ_CONFIRMED).reason(TOLD_READ_CONFIRMED_WHY);
            Some(draft.with_args(typed_args![holders]))
        }
        _ => None,
    }
}

/// Adds what has become of `read` by the end of a step in which its receiver handles further
/// messages. The read is recognized by its sender and its context, which is in its only entry.
/// The context alone is not enough, because a client can retry the read on another node.
fn with_outcome(step: &StepContext, draft: Draft, read: &Message, action: Action) -> Draft {
    let Some((node, internals)) = step.node(read.to).zip(step.lab.internals(read.to)) else {
        return draft;
    };
    let is_same = |other: &Message| {
        let reader = match other.msg_type {
            MessageType::MsgReadIndex => other.from,
            _ => other.to,
        };
        reader == read.from && other.entries == read.entries
    };
    if let Some(sent) = step.lab.outgoing(node.id).iter().find(|it| is_same(it)) {
        let draft =
            draft.with_args(typed_args![leader = sent.to, index = sent.index]).at(&[sent.index]);
        return draft.reason(match sent.msg_type {
            MessageType::MsgReadIndex => TOLD_READ_FORWARDED,
            _ => TOLD_READ_RETURNED,
        });
    }
    let mut deferred = internals.pending_read_index_messages.iter();
    let is_deferred = deferred.any(|it| it.from == read.from);
    let former_role = action.later.iter().find_map(|event| match event {
        Event::Node(NodeEvent::RoleChanged { node: id, from, .. }) if *id == node.id => Some(*from),
        _ => None,
    });
    let draft = draft.with_args(typed_args![leader = node.id]);
    match former_role.unwrap_or(node.role) {
        // raft's `reset` clears the reads that await a heartbeat round, but not the deferred ones.
        StateType::Leader if former_role.is_some() => {
            draft.reason(TOLD_READ_INTERRUPTED).reason_if(!is_deferred, TOLD_READ_DISCARDED)
        }
        StateType::Leader if is_deferred => draft.reason(TOLD_READ_DEFERRED),
        StateType::Leader => {
            let mut unconfirmed = internals.read_only.unconfirmed.iter();
            let is_waiting = unconfirmed.any(|(from, _)| *from == read.from);
            draft.reason_if(is_waiting, TOLD_READ_AWAITS_ROUND)
        }
        _ => draft,
    }
}

/// Returns the voters that confirmed a read, if the heartbeat `response` completed their quorum.
fn confirming_quorum(
    step: &StepContext,
    leader: &NodeView,
    response: &MessageView,
) -> Option<Vec<NodeId>> {
    // The context is the number of the latest read. It is empty in an ordinary heartbeat.
    let context = response.text.message().context.as_slice();
    let read = u64::from_le_bytes(context.try_into().ok()?);
    let internals = step.lab.internals(leader.id)?;
    let holders = acknowledged(step, leader, &internals, read);
    let mut others = holders.clone();
    others.retain(|id| *id != response.from);
    let is_decisive = response.term == leader.term
        && internals.read_only.confirmed == read
        && has_read_index(&internals)
        && !step.count_voters(leader, &others).is_quorum;
    is_decisive.then_some(holders)
}

/// Returns the voters that have acknowledged the read with the number `read`.
fn acknowledged(
    step: &StepContext,
    leader: &NodeView,
    internals: &Internals,
    read: u64,
) -> Vec<NodeId> {
    let (acks, config) = (&internals.read_only.acks, &leader.config);
    step.node_ids_where(&|node| {
        (config.voters.contains(&node.id) || config.voters_outgoing.contains(&node.id))
            && acks.iter().any(|(id, latest)| *id == node.id && *latest >= read)
    })
}

/// Returns whether a read index is waiting for the node's next `Ready`.
fn has_read_index(internals: &Internals) -> bool {
    let mut messages = internals.msgs.iter();
    !internals.read_states.is_empty()
        || messages.any(|message| message.kind == MessageType::MsgReadIndexResp)
}

/// Adds the branch that raft took for the `MsgReadIndex` that `node` has just stepped. raft logs
/// none of them, so this follows `step_read_index` on the state that it left.
pub(super) fn with_branch(step: &StepContext, draft: Draft, node: &NodeView) -> Draft {
    let Some(internals) = step.lab.internals(node.id) else {
        return draft;
    };
    let (leader, voters, index) = (node.lead, node.config.voters.to_vec(), node.log.committed);
    let draft =
        draft.with_args(typed_args![leader, voters, index]).at(&[index]).about(&[node.id, leader]);
    let is_deferred = !internals.pending_read_index_messages.is_empty()
        && step.is_rule_enabled(Rule::ReadAfterOwnCommit);
    let has_fixes = step.lab.cluster().is_some_and(|it| it.config().version.has_read_fixes());
    let has_one_voter = internals.tracker.is_singleton();
    let is_voter = node.config.voters.contains(&node.id);
    match node.role {
        StateType::Leader if has_one_voter && !has_fixes => {
            draft.reason(TOLD_READ_SOLE_VOTER).reason_if(!is_voter, TOLD_READ_NOT_VOTER)
        }
        StateType::Leader if is_deferred => draft.reason(TOLD_READ_DEFERRED),
        StateType::Leader if has_one_voter && is_voter => draft.reason(TOLD_READ_SOLE_VOTER),
        StateType::Leader if internals.read_only.option == ReadOnlyOption::LeaseBased => {
            draft.reason(TOLD_READ_LEASE)
        }
        StateType::Leader if !step.is_rule_enabled(Rule::ReadQuorumRound) => {
            draft.reason(TOLD_READ_UNCHECKED)
        }
        StateType::Leader => draft
            .with_count(step.reachable_voters(node))
            .reason(TOLD_READ_ASKED_WHY)
            .reason(TOLD_READ_ASKED_ALONE),
        _ if node.lead == 0 => draft.reason(TOLD_READ_LEADERLESS),
        _ => draft
            .reason(TOLD_READ_FORWARDED)
            .first_true_reason(&[TOLD_FORWARDS_DEPOSED, TOLD_FORWARDS_LOST]),
    }
}

/// Adds why `node` has no read index yet: the state of its leader's heartbeat round.
pub(super) fn with_round(step: &StepContext, draft: Draft, node: &NodeView) -> Draft {
    let draft = draft.reason(TOLD_PENDING_READ_INDEX);
    let Some((leader, internals)) = step.node(node.lead).zip(step.lab.internals(node.lead)) else {
        return draft;
    };
    // A leader's own reads have no sender.
    let is_own = |from: NodeId| from == node.id || (from == 0 && node.id == leader.id);
    let draft = draft.with_args(typed_args![leader = leader.id]).about(&[node.id, leader.id]);
    let mut unconfirmed = internals.read_only.unconfirmed.iter();
    let Some(position) = unconfirmed.position(|(from, _)| is_own(*from)) else {
        let mut deferred = internals.pending_read_index_messages.iter();
        return draft.reason_if(deferred.any(|read| is_own(read.from)), TOLD_READ_DEFERRED);
    };
    let read = internals.read_only.confirmed + position as u64 + 1;
    let holders = acknowledged(step, leader, &internals, read);
    draft.with_count(step.count_voters(leader, &holders)).reason(TOLD_PENDING_ROUND)
}
