//! Headline rules for the proposals that wait because `propc` is nil.

use super::action::Action;
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{BlockReason, ClientEvent, Event, NodeEvent};
use cluster::input::RequestId;
use i18n::keys::*;

/// Describes a proposal that has to wait, from the node's own host or from another node.
pub(super) fn proposal_blocked(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::ProposalBlocked { node, proposal, reason }) = event else {
        return None;
    };
    let args = typed_args![node, value = Arg::contents(&proposal.entry)];
    // A node that resumes can learn of a leader later in the step.
    let is_current = step.node(*node)?.host.nil_propc == Some(*reason);
    let draft = Draft::new(TOLD_BLOCKED, args).about(&[*node]);
    let draft = match reason {
        BlockReason::NoLeader => draft.reason_if(is_current, TOLD_BLOCKED_LEADERLESS),
        BlockReason::Removed => draft.reason_if(is_current, TOLD_BLOCKED_REMOVED),
        BlockReason::EarlierProposals => draft.reason(TOLD_BLOCKED_BEHIND),
    };
    let is_request =
        |other: &Event| matches!(other, Event::Client(ClientEvent::RequestSent { .. }));
    Some(Action::containing(step, event).cover(draft, is_request).suggest(TOLD_PLAY_NEXT))
}

/// Describes a waiting proposal that etcd's server gives up.
pub(super) fn proposal_cancelled(_: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::ProposalCancelled { node, proposal }) = event else {
        return None;
    };
    let args = typed_args![node, value = Arg::contents(&proposal.entry)];
    Some(Draft::new(TOLD_CANCELLED, args).about(&[*node]).reason(TOLD_CANCELLED_WHY))
}

/// Returns whether the step passes a proposal that has waited to raft.
pub(super) fn is_unblocking(step: &StepContext) -> bool {
    matches!(step.events, [Event::Node(NodeEvent::ProposalUnblocked { .. }), ..])
}

/// Adds the nodes at which a proposal with the write `id` waits, if there are any.
pub(super) fn with_blocked_copies(step: &StepContext, draft: Draft, id: RequestId) -> Draft {
    let Some(cluster) = step.lab.cluster() else {
        return draft;
    };
    let waiting = step.node_ids_where(&|node| cluster.has_blocked_write(node.id, id));
    if waiting.is_empty() {
        return draft;
    }
    draft.with_args(typed_args![waiting]).reason(TOLD_STILL_BLOCKED)
}
