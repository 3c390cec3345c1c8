//! Finds out why a node has dropped a proposal.

use super::replay::Step;
use cluster::event::{Event, NodeEvent};
use i18n::keys::{self, Key};
use raft_core::{ConfChangeRefusal, NodeId, RaftEvent, StateType};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DropCause {
    Leaderless,
    Transfer,
    Quota,
    NotForwarding,
    /// The leader is no longer a member.
    Removed,
    /// The leader has appended a no-op in place of a membership change, for this reason.
    ChangeIgnored(Key),
    /// The node has dropped several proposals for different reasons.
    Unknown,
}

impl DropCause {
    /// Returns why `node` has dropped a proposal in `step`, given that it has.
    pub(super) fn of(step: &Step, node: NodeId) -> Self {
        let mut causes = step.events.iter().filter_map(|event| match event {
            Event::Node(NodeEvent::Raft { node: own, event }) if *own == node => {
                Self::logged(event)
            }
            _ => None,
        });
        match causes.next() {
            Some(first) if causes.all(|it| it == first) => first,
            None if is_removed_leader(step, node) => Self::Removed,
            _ => Self::Unknown,
        }
    }

    fn logged(line: &RaftEvent) -> Option<Self> {
        Some(match line {
            RaftEvent::NoLeaderForProposal { .. } => Self::Leaderless,
            RaftEvent::ProposalDuringTransfer { .. } => Self::Transfer,
            RaftEvent::UncommittedLimit { .. } => Self::Quota,
            RaftEvent::NotForwarding { .. } => Self::NotForwarding,
            RaftEvent::IgnoringConfChange(ignored) => Self::ChangeIgnored(match ignored.reason {
                ConfChangeRefusal::MustLeaveJointFirst => keys::FATE_STILL_JOINT,
                ConfChangeRefusal::NotInJoint => keys::FATE_NOT_JOINT,
                _ => keys::FATE_CHANGE_PENDING,
            }),
            _ => return None,
        })
    }

    pub(super) fn sentence(self) -> Key {
        match self {
            Self::Leaderless => keys::FATE_DROPPED_LEADERLESS,
            Self::Transfer => keys::FATE_DROPPED_TRANSFER,
            Self::Quota => keys::FATE_DROPPED_QUOTA,
            Self::NotForwarding => keys::FATE_DROPPED_NOT_FORWARDING,
            Self::Removed => keys::FATE_DROPPED_REMOVED,
            Self::ChangeIgnored(reason) => reason,
            Self::Unknown => keys::FATE_DROPPED,
        }
    }
}

/// Such a leader is the only node that drops a proposal without logging it.
fn is_removed_leader(step: &Step, node: NodeId) -> bool {
    let raft = step.lab.cluster().and_then(|cluster| cluster.raft(node));
    raft.is_some_and(|it| {
        it.state() == StateType::Leader && it.trk().progress().get(node).is_none()
    })
}
