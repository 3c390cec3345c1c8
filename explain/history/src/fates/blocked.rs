//! Notes which writes wait for `propc`, and where.

use super::Judge;
use crate::operation::{Loss, OperationId};
use cluster::event::{Event, LogEvent, MachineEvent, NodeEvent};
use cluster::view::ProposalView;
use raft_core::NodeId;

impl Judge<'_> {
    pub(super) fn follow_blocked(&mut self, event: &Event) {
        match *event {
            Event::Node(NodeEvent::ProposalBlocked { node, ref proposal, .. }) => {
                if let Some(id) = self.fates.owners.of(&proposal.entry) {
                    self.fates.owners.blocked.insert((id, node, proposal.number));
                    self.suspects.push((id, None));
                }
            }
            Event::Node(NodeEvent::ProposalUnblocked { node, ref proposal }) => {
                let Some(id) = self.end_wait(node, proposal) else {
                    return;
                };
                // raft encodes a membership change again, so its entry has another allocation.
                if let Some(Event::Log(LogEvent::ConfChangeProposed { .. })) =
                    self.step.events.get(1)
                {
                    self.identify_proposal(id, node);
                }
                self.suspect_attempt(id, node);
            }
            Event::Node(NodeEvent::ProposalCancelled { node, ref proposal }) => {
                let id = self.end_wait(node, proposal);
                self.suspects.extend(id.map(|id| (id, Some(Loss::Cancelled(node)))));
            }
            Event::Machine(MachineEvent::Crashed { node, .. }) => {
                let blocked = &mut self.fates.owners.blocked;
                *blocked = blocked.iter().copied().filter(|(_, at, _)| *at != node).collect();
            }
            _ => {}
        }
    }

    fn end_wait(&mut self, node: NodeId, proposal: &ProposalView) -> Option<OperationId> {
        let id = self.fates.owners.of(&proposal.entry)?;
        self.fates.owners.blocked.remove(&(id, node, proposal.number));
        Some(id)
    }
}
