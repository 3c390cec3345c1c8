//! Links the step in which a proposal is blocked with the step that ends its wait.

use crate::function;
use crate::indexes::first_where;
use crate::origin::CallRef;
use crate::past::{Past, Step};
use cluster::event::{Event, NodeEvent};
use raft_core::NodeId;
use raft_core::calls::Value;
use std::ops::Range;

/// A node, and the number of one of its blocked proposals.
type Proposal = (NodeId, u64);

/// Iterates over the proposals that a step blocks, each with the index of the call that blocks.
fn blocked_in(step: &Step) -> impl Iterator<Item = (Proposal, usize)> {
    let proposals = step.events.iter().filter_map(|event| match event {
        Event::Node(NodeEvent::ProposalBlocked { node, proposal, .. }) => {
            Some((*node, proposal.number))
        }
        _ => None,
    });
    let blocks =
        |at: &usize| matches!(step.calls[*at].result(), Some(Value::Text(it)) if it == "Blocked");
    proposals.zip(step.calls.named(function::stepWithWaitOption).filter(blocks))
}

fn unblocked_in(step: &Step) -> Option<Proposal> {
    match step.events.first()? {
        Event::Node(NodeEvent::ProposalUnblocked { node, proposal }) => {
            Some((*node, proposal.number))
        }
        _ => None,
    }
}

/// Returns the call in which the proposal was blocked that the step to `position` passes to raft.
pub(crate) fn start_of_wait(past: &mut Past, position: usize) -> Option<CallRef> {
    let proposal = unblocked_in(&past.step(position))?;
    let position = first_position(past, 1..position, proposal, true)?;
    let (_, index) = blocked_in(&past.step(position)).find(|(it, _)| *it == proposal)?;
    Some(CallRef { position, index })
}

/// What becomes of a blocked proposal.
pub(crate) enum EndOfWait {
    /// This call of `node.run` receives it.
    Taken(CallRef),
    /// In the step to this position, it is cancelled or its node crashes.
    Lost(usize),
    /// The run ends first.
    Open,
}

/// Returns the call that blocks within `outer`, and what becomes of its proposal.
pub(crate) fn wait_within(past: &mut Past, outer: CallRef) -> Option<(CallRef, EndOfWait)> {
    let step = past.step(outer.position);
    let is_inside = |index: usize| step.calls.inside(outer.index).any(|at| at == index);
    let (proposal, index) = blocked_in(&step).find(|(_, index)| is_inside(*index))?;
    let later = outer.position..past.timeline().len() + 1;
    let end = match first_position(past, later, proposal, false) {
        Some(position) if unblocked_in(&past.step(position)) == Some(proposal) => {
            let index = past.step(position).calls.named(function::node::run).next()?;
            EndOfWait::Taken(CallRef { position, index })
        }
        Some(position) => EndOfWait::Lost(position),
        None => EndOfWait::Open,
    };
    Some((CallRef { index, ..outer }, end))
}

/// Returns the first of `positions` at which a proposal `waits`, or does not. It must stay that
/// way for the rest of them.
fn first_position(
    past: &mut Past,
    positions: Range<usize>,
    (node, number): Proposal,
    waits: bool,
) -> Option<usize> {
    let (start, end) = (positions.start as u64, positions.end as u64);
    let first = first_where(start, end, |position| {
        let lab = past.lab(position as usize);
        let mut blocked = lab.cluster().into_iter().flat_map(|it| it.blocked_proposals(node));
        blocked.any(|it| it.number == number) == waits
    });
    (first < end).then_some(first as usize)
}
