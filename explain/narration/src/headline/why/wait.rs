//! Answers "why not yet?": it names the acknowledgement, the vote or the message that is missing.

use super::lag;
use super::subject::follower_of;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::headline::{elections, replication, vocabulary};
use crate::step_context::StepContext;
use cluster::view::{MessageView, NodeView, ProgressView};
use i18n::keys::*;
use raft_core::MessageType::{self, *};
use raft_core::{Index, NONE, NodeId, ProgressState, Rule, StateType, Term};
use status::voters;
use timeline::Variable;

/// The types of the messages that a leader sends to its followers.
pub(super) const FROM_LEADER: &[MessageType] = &[MsgApp, MsgHeartbeat, MsgSnap];

/// Returns what a variable of `node` is waiting for.
pub(super) fn of(step: &StepContext, node: &NodeView, variable: Variable) -> Option<Wait> {
    match (node.role, variable) {
        (StateType::Leader, Variable::Committed) => for_commit(step, node),
        (StateType::Leader, Variable::Role | Variable::Term) => {
            for_successor(step, node).or_else(|| for_transfer(step, node))
        }
        (StateType::Candidate | StateType::PreCandidate, Variable::Role) => for_votes(step, node),
        (_, Variable::Committed) => lag::for_learning(step, node),
        (_, Variable::Applied | Variable::LastApplied) => lag::for_apply(step, node, variable),
        (_, Variable::Role) => lag::for_promotion(step, node),
        _ => for_progress(step, node, step.progress(node.id, follower_of(variable)?)?),
    }
}

/// What a node is waiting for.
pub(super) struct Wait {
    pub draft: Draft,
    /// The nodes whose messages it needs.
    pub missing: Vec<NodeId>,
    /// Returns whether a message from one of those nodes would help.
    pub helps: Box<dyn Fn(&MessageView) -> bool>,
    /// The phrase for such a message.
    pub awaited: Key,
    /// The types that such a message can have.
    pub kinds: &'static [MessageType],
    /// The message that asks for it, if it is a response.
    pub request: Option<Request>,
}

/// The message with which a node asks for the one that it is waiting for.
pub(super) struct Request {
    /// The types that it can have, the usual one first.
    pub kinds: &'static [MessageType],
    pub term: Term,
    /// The index that it must reach, or 0.
    pub index: Index,
}

fn for_commit(step: &StepContext, leader: &NodeView) -> Option<Wait> {
    let (first, term) = (leader.log.committed + 1, leader.term);
    let open = step.lab.entries(leader.id, first..=leader.log.last);
    let counts_any_term = !step.is_rule_enabled(Rule::OwnTermCommit);
    let countable = open.iter().find(|it| it.term == term || counts_any_term);
    let args = typed_args![node = leader.id, first, term];
    let Some(index) = countable.map(|entry| entry.index) else {
        let wait = Wait::without_messages(Draft::new(TOLD_WAITS_FOR_OWN_ENTRY, args));
        return (!open.is_empty()).then_some(wait);
    };
    let acknowledgers = replication::acknowledgers(leader, index);
    let count = step.count_voters(leader, &acknowledgers);
    let mut missing = voters(leader);
    missing.retain(|id| !acknowledgers.contains(id));
    let learners = &leader.config.learners;
    (!count.is_quorum).then(|| Wait {
        draft: vocabulary::draft(step, TOLD_WAITS_TO_COMMIT, args)
            .with_args(typed_args![index, learners = learners.clone()])
            .with_count(count)
            .reason(TOLD_EARLIER_ENTRIES_WAIT)
            .reason(TOLD_MISSES_ACKNOWLEDGEMENT)
            .reason_if(!learners.is_empty(), TOLD_LEARNERS_UNCOUNTED),
        missing: missing.into_iter().collect(),
        helps: acknowledges(term, index),
        awaited: WORD_AN_ACKNOWLEDGEMENT,
        kinds: &[MsgAppResp],
        request: Some(Request::to_append(leader, index)),
    })
}

fn acknowledges(term: Term, index: Index) -> Box<dyn Fn(&MessageView) -> bool> {
    Box::new(move |it| status::exchange::acknowledges(it, term, index))
}

/// A leader first brings the target of a transfer up to date, and then tells it to campaign.
fn for_transfer(step: &StepContext, leader: &NodeView) -> Option<Wait> {
    let target = Some(leader.lead_transferee).filter(|id| *id != NONE)?;
    let (term, index) = (leader.term, leader.log.last);
    let args = typed_args![node = leader.id, peer = target];
    let draft = vocabulary::draft(step, TOLD_WAITS_FOR_TRANSFER, args);
    Some(if step.progress(leader.id, target)?.matched < index {
        Wait {
            draft: draft.with_args(typed_args![index]).reason(TOLD_TRANSFER_NEEDS_LOG),
            missing: vec![target],
            helps: acknowledges(term, index),
            awaited: WORD_AN_ACKNOWLEDGEMENT,
            kinds: &[MsgAppResp],
            request: Some(Request::to_append(leader, index)),
        }
    } else {
        Wait {
            draft: draft.reason(TOLD_TRANSFER_NEEDS_ELECTION),
            missing: vec![target],
            helps: Box::new(move |it| it.kind == MsgVote && it.term > term),
            awaited: WORD_A_LATER_MESSAGE,
            kinds: &[MsgVote],
            request: Some(Request { kinds: &[MsgTimeoutNow], term, index: 0 }),
        }
    })
}

fn for_votes(step: &StepContext, candidate: &NodeView) -> Option<Wait> {
    let (request, response, term) = match candidate.role {
        StateType::PreCandidate => (&[MsgPreVote], &[MsgPreVoteResp], candidate.term + 1),
        _ => (&[MsgVote], &[MsgVoteResp], candidate.term),
    };
    let with_response = |granted: Option<bool>| {
        let response_of = |id| candidate.votes.iter().find(|it| it.0 == id).map(|it| it.1);
        Vec::from_iter(voters(candidate).into_iter().filter(|id| response_of(*id) == granted))
    };
    let (deniers, missing) = (with_response(Some(false)), with_response(None));
    let is_denied = !deniers.is_empty();
    let args = typed_args![deniers, ballot = vocabulary::ballot(request[0])];
    (!missing.is_empty()).then(|| Wait {
        draft: elections::vote_count_draft(step, candidate)
            .with_args(args)
            .reason_if(is_denied, TOLD_DENIED_BY)
            .reason(TOLD_MISSES_VOTE),
        missing,
        helps: Box::new(move |it| (it.kind, it.term) == (response[0], term)),
        awaited: WORD_A_RESPONSE,
        kinds: response,
        request: Some(Request { kinds: request, term, index: 0 }),
    })
}

fn for_successor(step: &StepContext, leader: &NodeView) -> Option<Wait> {
    let old = leader.term;
    let successor = *step.leaders().first().filter(|it| it.term > old)?;
    let args = typed_args![
        node = leader.id,
        new_leader = successor.id,
        term = successor.term,
        earlier_term = old
    ];
    let is_member = step.progress(successor.id, leader.id).is_some();
    Some(Wait {
        draft: Draft::new(TOLD_WAITS_FOR_SUCCESSOR, args)
            .reason(TOLD_MISSES_LATER_TERM)
            .reason_if(!is_member, TOLD_SUCCESSOR_OMITS),
        missing: vec![successor.id],
        helps: Box::new(move |it| it.term > old && !matches!(it.kind, MsgVote | MsgPreVote)),
        awaited: WORD_A_LATER_MESSAGE,
        kinds: FROM_LEADER,
        request: None,
    })
}

fn for_progress(step: &StepContext, leader: &NodeView, row: &ProgressView) -> Option<Wait> {
    let (state, term, slots) = (row.state, leader.term, &row.inflights.slots);
    let (reason, index) = match state {
        ProgressState::Probe => (TOLD_PAUSED_UNTIL_RESPONSE, 0),
        ProgressState::Replicate => (TOLD_PAUSED_UNTIL_ACKNOWLEDGEMENT, *slots.first()?),
        ProgressState::Snapshot => (TOLD_PAUSED_UNTIL_SNAPSHOT, row.pending_snapshot),
    };
    let args = typed_args![node = leader.id, peer = row.follower, count = slots.len(), index];
    (row.paused && row.follower != leader.id).then(|| Wait {
        draft: vocabulary::draft(step, TOLD_WAITS_TO_SEND, args).reason(reason),
        missing: vec![row.follower],
        helps: Box::new(move |it| match it.kind {
            _ if it.term != term => false,
            MsgHeartbeatResp => state == ProgressState::Probe,
            MsgAppResp => !it.reject && it.index >= index || state == ProgressState::Probe,
            _ => false,
        }),
        awaited: WORD_A_RESPONSE,
        kinds: &[MsgAppResp],
        request: Some(Request::to_append(leader, 0)),
    })
}

impl Wait {
    /// Returns a wait that no message would end.
    pub(super) fn without_messages(draft: Draft) -> Self {
        let (missing, helps) = (Vec::new(), Box::new(|_: &MessageView| false));
        Wait { draft, missing, helps, awaited: WORD_A_RESPONSE, kinds: &[], request: None }
    }
}

impl Request {
    /// Returns the request for an acknowledgement of `index`.
    fn to_append(leader: &NodeView, index: Index) -> Self {
        Request { kinds: &[MsgApp, MsgSnap], term: leader.term, index }
    }
}
