//! Answers "why not yet?": it names the acknowledgement, the vote or the message that is missing.

use super::lag;
use super::subject::follower_of;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::headline::{commits, elections, replication, vocabulary};
use crate::step_context::StepContext;
use cluster::view::{NodeView, ProgressView};
use i18n::keys::*;
use raft_core::{NONE, NodeId, ProgressState, Rule, StateType};
use status::voters;
use status::wait::{Awaited, Wait};
use timeline::Variable;

/// Returns what a variable of `node` is waiting for.
pub(super) fn of(step: &StepContext, node: &NodeView, variable: Variable) -> Option<Answer> {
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

/// Says what a node is waiting for.
pub(super) struct Answer {
    pub draft: Draft,
    /// `None` if no message would end the wait.
    pub wait: Option<Wait>,
}

fn for_commit(step: &StepContext, leader: &NodeView) -> Option<Answer> {
    if let Some(draft) = commits::at_commit_limit(step, leader) {
        return Some(Answer::without_messages(draft));
    }
    let (first, term) = (leader.log.committed + 1, leader.term);
    let open = step.lab.entries(leader.id, first..=leader.log.last);
    let counts_any_term = !step.is_rule_enabled(Rule::OwnTermCommit);
    let countable = open.iter().find(|it| it.term == term || counts_any_term);
    let args = typed_args![node = leader.id, first, term];
    let Some(index) = countable.map(|entry| entry.index) else {
        let answer = Answer::without_messages(Draft::new(TOLD_WAITS_FOR_OWN_ENTRY, args));
        return (!open.is_empty()).then_some(answer);
    };
    let count = step.count_voters(leader, &replication::acknowledgers(leader, index));
    let learners = &leader.config.learners;
    (!count.is_quorum).then(|| Answer {
        draft: vocabulary::draft(step, TOLD_WAITS_TO_COMMIT, args)
            .with_args(typed_args![index, learners = learners.clone()])
            .with_count(count)
            .reason(TOLD_EARLIER_ENTRIES_WAIT)
            .reason(TOLD_MISSES_ACKNOWLEDGEMENT)
            .reason_if(!learners.is_empty(), TOLD_LEARNERS_UNCOUNTED),
        wait: Some(step.wait_to_commit(leader, index)),
    })
}

/// A leader first brings the target of a transfer up to date, and then tells it to campaign.
fn for_transfer(step: &StepContext, leader: &NodeView) -> Option<Answer> {
    let target = Some(leader.lead_transferee).filter(|id| *id != NONE)?;
    let index = leader.log.last;
    let args = typed_args![node = leader.id, peer = target];
    let draft = vocabulary::draft(step, TOLD_WAITS_FOR_TRANSFER, args);
    let (draft, awaited) = if step.progress(leader.id, target)?.matched < index {
        let draft = draft.with_args(typed_args![index]).reason(TOLD_TRANSFER_NEEDS_LOG);
        (draft, Awaited::Acknowledgement(index))
    } else {
        (draft.reason(TOLD_TRANSFER_NEEDS_ELECTION), Awaited::Campaign)
    };
    Some(Answer::about_peer(draft, leader, awaited, target))
}

fn for_votes(step: &StepContext, candidate: &NodeView) -> Option<Answer> {
    let (awaited, term) = match candidate.role {
        StateType::PreCandidate => (Awaited::PreVote, candidate.term + 1),
        _ => (Awaited::Vote, candidate.term),
    };
    let with_response = |granted: Option<bool>| {
        let response_of = |id| candidate.votes.iter().find(|it| it.0 == id).map(|it| it.1);
        Vec::from_iter(voters(candidate).into_iter().filter(|id| response_of(*id) == granted))
    };
    let (deniers, missing) = (with_response(Some(false)), with_response(None));
    if missing.is_empty() && !elections::implied_voters(step, candidate.id).is_empty() {
        return Some(Answer::without_messages(elections::vote_count_draft(step, candidate)));
    }
    let is_denied = !deniers.is_empty();
    let args = typed_args![deniers, ballot = vocabulary::ballot(awaited.request_kinds()[0])];
    (!missing.is_empty()).then(|| Answer {
        draft: elections::vote_count_draft(step, candidate)
            .with_args(args)
            .reason_if(is_denied, TOLD_DENIED_BY)
            .reason(TOLD_MISSES_VOTE),
        wait: Some(Wait { node: candidate.id, term, awaited, missing }),
    })
}

fn for_successor(step: &StepContext, leader: &NodeView) -> Option<Answer> {
    let successor = *step.leaders().first().filter(|it| it.term > leader.term)?;
    let args = typed_args![
        node = leader.id,
        new_leader = successor.id,
        term = successor.term,
        earlier_term = leader.term
    ];
    let is_member = step.progress(successor.id, leader.id).is_some();
    let draft = Draft::new(TOLD_WAITS_FOR_SUCCESSOR, args)
        .reason(TOLD_MISSES_LATER_TERM)
        .reason_if(!is_member, TOLD_SUCCESSOR_OMITS);
    Some(Answer::about_peer(draft, leader, Awaited::LaterTerm, successor.id))
}

fn for_progress(step: &StepContext, leader: &NodeView, row: &ProgressView) -> Option<Answer> {
    let slots = &row.inflights.slots;
    let (reason, index) = match row.state {
        ProgressState::Probe => (TOLD_PAUSED_UNTIL_RESPONSE, 0),
        ProgressState::Replicate => (TOLD_PAUSED_UNTIL_ACKNOWLEDGEMENT, *slots.first()?),
        ProgressState::Snapshot => (TOLD_PAUSED_UNTIL_SNAPSHOT, row.pending_snapshot),
    };
    let is_probing = row.state == ProgressState::Probe;
    let awaited = if is_probing { Awaited::ProbeResponse } else { Awaited::Room(index) };
    let args = typed_args![node = leader.id, peer = row.follower, count = slots.len(), index];
    (row.paused && row.follower != leader.id).then(|| {
        let draft = vocabulary::draft(step, TOLD_WAITS_TO_SEND, args).reason(reason);
        Answer::about_peer(draft, leader, awaited, row.follower)
    })
}

impl Answer {
    pub(super) fn without_messages(draft: Draft) -> Self {
        Answer { draft, wait: None }
    }

    fn about_peer(draft: Draft, node: &NodeView, awaited: Awaited, peer: NodeId) -> Self {
        let wait = Wait { node: node.id, term: node.term, awaited, missing: vec![peer] };
        Answer { draft, wait: Some(wait) }
    }
}
