//! Headline rules for a term whose votes are divided so that no candidate can win.

use super::action::{Action, logged};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format;
use crate::step_context::StepContext;
use cluster::event::{Event, NetworkEvent};
use cluster::view::NodeView;
use i18n::keys::*;
use raft_core::{MessageType, NONE, NodeId, RaftEvent, StateType};
use status::{SplitVote, voters};

/// Describes the response that completes a split vote. Later denials change nothing.
pub(super) fn votes_split(step: &StepContext, event: &Event) -> Option<Draft> {
    let RaftEvent::VoteTally { id, granted, response: MessageType::MsgVoteResp, .. } =
        *logged(event)?
    else {
        return None;
    };
    let (split, action) = (final_split(step)?, Action::containing(step, event));
    let (_, votes) = split.candidates.iter().find(|(candidate, _)| candidate.id == id)?;
    let completes = match action.message_to(id) {
        Some(response) if step.was_disturbed(response) => false,
        Some(denial) if denial.reject => {
            let ends_wait_for_votes = granted < votes.len();
            ends_wait_for_votes || step.node(denial.from)?.vote == NONE
        }
        _ => true,
    };
    let draft = completes.then(|| describe(step, &split))?;
    // The count of one of two equals would only repeat the headline.
    let is_repeated = tied_pair(&split).is_some() && action.role_change().is_none();
    let is_response = |it: &Event| matches!(it, Event::Network(NetworkEvent::Delivered { .. }));
    Some(if is_repeated { action.cover(draft, is_response) } else { draft })
}

/// Describes a split vote that waits for the next election timeout.
pub(super) fn unresolved(step: &StepContext) -> Option<Draft> {
    Some(describe(step, &final_split(step)?))
}

/// Returns the split vote once its counts are final. The outcome can be certain before that.
fn final_split<'a>(step: &'a StepContext) -> Option<SplitVote<'a>> {
    let split = step.split_vote()?;
    let is_awaited = |voter: &NodeView, candidate: &NodeView| {
        candidate.role == StateType::Candidate && !candidate.votes.contains(&(voter.id, false))
    };
    let undecided = free_voters(step, &split, &|voter, candidate| {
        is_awaited(voter, candidate) && step.can_respond(voter, candidate)
    });
    undecided.is_empty().then_some(split)
}

/// Returns the voters that have not voted in the term, and satisfy `test` with some candidate.
fn free_voters(
    step: &StepContext,
    split: &SplitVote,
    test: &dyn Fn(&NodeView, &NodeView) -> bool,
) -> Vec<NodeId> {
    step.node_ids_where(&|voter| {
        let mut candidates = split.candidates.iter();
        (voter.term < split.term || voter.vote == NONE)
            && candidates.any(|(it, _)| voters(it).contains(&voter.id) && test(voter, it))
    })
}

/// Returns the candidates, if there are two with the same number of votes.
fn tied_pair(split: &SplitVote) -> Option<(NodeId, NodeId)> {
    let [(a, of_a), (b, of_b)] = &split.candidates[..] else { return None };
    (of_a.len() == of_b.len()).then_some((a.id, b.id))
}

fn describe(step: &StepContext, split: &SplitVote) -> Draft {
    let nodes = Vec::from_iter(split.candidates.iter().map(|(candidate, _)| candidate.id));
    let draft = match tied_pair(split) {
        Some((a, b)) => Draft::new(TOLD_SPLIT_VOTE_EVEN, typed_args![a, b]),
        None => {
            let counts = split.candidates.iter().map(|(candidate, votes)| {
                format!("{} ({})", format::node(candidate.id), votes.len())
            });
            let values = Arg::Text(Vec::from_iter(counts).join(", "));
            Draft::new(TOLD_SPLIT_VOTE, typed_args![values])
        }
    };
    let (first, votes) = &split.candidates[0];
    let has_pre_vote = step.lab.config().is_some_and(|config| config.pre_vote);
    let absent = free_voters(step, split, &|voter, _| {
        !split.candidates.iter().any(|(candidate, _)| step.can_respond(voter, candidate))
    });
    // The diagram shows no votes beside a follower.
    let others =
        step.node_ids_where(&|it| nodes.contains(&it.id) && it.role == StateType::Follower);
    draft
        .reason_if(!others.is_empty(), TOLD_SPLIT_VOTE_FOLLOWERS)
        .reason(if absent.is_empty() { TOLD_SPLIT_VOTE_WHY } else { TOLD_SPLIT_VOTE_ABSENT })
        .with_args(typed_args![term = split.term, nodes = nodes.clone(), absent, others])
        .with_count(step.count_voters(first, votes))
        .about(&nodes)
        .reason(TOLD_TIMEOUT_RANDOM)
        .reason_if(has_pre_vote, TOLD_SPLIT_VOTE_PRE_VOTE)
        .suggest_step(TOLD_FORWARD)
}
