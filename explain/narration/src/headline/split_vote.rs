//! Headline rules for a term whose votes are divided so that no candidate can win.

use super::action::{Action, logged};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format;
use crate::step_context::StepContext;
use cluster::event::Event;
use i18n::keys::*;
use raft_core::{MessageType, NONE, RaftEvent};
use status::SplitVote;

/// Describes the response that completes a split vote. Later denials change nothing.
pub(super) fn votes_split(step: &StepContext, event: &Event) -> Option<Draft> {
    let RaftEvent::VoteTally { id, granted, response: MessageType::MsgVoteResp, .. } =
        *logged(event)?
    else {
        return None;
    };
    let (split, action) = (step.split_vote()?, Action::containing(step, event));
    let (_, votes) = split.candidates.iter().find(|(candidate, _)| candidate.id == id)?;
    let completes = match action.message_to(id) {
        Some(response) if step.was_disturbed(response) => false,
        Some(denial) if denial.reject => {
            let ends_wait_for_votes = granted < votes.len();
            ends_wait_for_votes || step.node(denial.from)?.vote == NONE
        }
        _ => true,
    };
    completes.then(|| describe(step, &split))
}

/// Describes a split vote that waits for the next election timeout.
pub(super) fn unresolved(step: &StepContext) -> Option<Draft> {
    Some(describe(step, &step.split_vote()?))
}

fn describe(step: &StepContext, split: &SplitVote) -> Draft {
    let nodes = Vec::from_iter(split.candidates.iter().map(|(candidate, _)| candidate.id));
    let draft = match &split.candidates[..] {
        [(a, of_a), (b, of_b)] if of_a.len() == of_b.len() => {
            Draft::new(TOLD_SPLIT_VOTE_EVEN, typed_args![a = a.id, b = b.id])
        }
        candidates => {
            let counts = candidates.iter().map(|(candidate, votes)| {
                format!("{} ({})", format::node(candidate.id), votes.len())
            });
            let values = Arg::Text(Vec::from_iter(counts).join(", "));
            Draft::new(TOLD_SPLIT_VOTE, typed_args![values])
        }
    };
    let (first, votes) = &split.candidates[0];
    let has_pre_vote = step.lab.config().is_some_and(|config| config.pre_vote);
    draft
        .with_args(typed_args![term = split.term, nodes = nodes.clone()])
        .with_count(step.count_voters(first, votes))
        .about(&nodes)
        .reason(TOLD_SPLIT_VOTE_WHY)
        .reason_if(has_pre_vote, TOLD_SPLIT_VOTE_PRE_VOTE)
        .suggest_step(TOLD_FORWARD)
}
