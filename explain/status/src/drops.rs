//! Why a node has dropped a proposal.

use cluster::event::{Event, NodeEvent};
use raft_core::{ConfChangeRefusal, NodeId, RaftEvent, StateType};
use timeline::lab::Lab;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DropCause {
    Leaderless,
    /// The leader is transferring its leadership to this node.
    Transfer(NodeId),
    Quota,
    NotForwarding,
    /// The leader is no longer a member.
    Removed,
    /// The leader has appended a no-op in place of a membership change.
    ChangeIgnored(ConfChangeRefusal),
}

impl DropCause {
    /// Returns why `node` has dropped a proposal in some `events`, which have led to `lab`. Returns
    /// `None` if it has dropped none, or several for different reasons.
    pub fn of(lab: &Lab, events: &[Event], node: NodeId) -> Option<Self> {
        let mut causes = events.iter().filter_map(|event| match event {
            Event::Node(NodeEvent::Raft { node: own, event }) if *own == node => {
                Self::logged(event)
            }
            _ => None,
        });
        match causes.next() {
            Some(first) => causes.all(|it| it == first).then_some(first),
            None => is_removed_leader(lab, node).then_some(Self::Removed),
        }
    }

    fn logged(line: &RaftEvent) -> Option<Self> {
        Some(match line {
            RaftEvent::NoLeaderForProposal { .. } => Self::Leaderless,
            RaftEvent::ProposalDuringTransfer { transferee, .. } => Self::Transfer(*transferee),
            RaftEvent::UncommittedLimit { .. } => Self::Quota,
            RaftEvent::NotForwarding { .. } => Self::NotForwarding,
            RaftEvent::IgnoringConfChange(ignored) => Self::ChangeIgnored(ignored.reason),
            _ => return None,
        })
    }
}

/// Returns whether a node leads without being a member. It drops proposals without logging that.
fn is_removed_leader(lab: &Lab, node: NodeId) -> bool {
    let view = lab.node_summary(node);
    view.is_some_and(|it| it.up && it.role == StateType::Leader && !crate::is_member(node, &it))
}
