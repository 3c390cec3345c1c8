//! Finds the turning points of a run that has no marks to name them.

use crate::lab::Lab;
use cluster::event::{Event, LabEvent, LogEvent, LossReason, NetworkEvent, NodeEvent};
use raft_core::{ProgressState, RaftEvent, StateType};

/// Returns whether the step that had `events` and led to `lab` is a key step: a fault, a client's
/// request or its end, a timeout, the result of an election, a rejection or its repair, an
/// overwrite, a commit, a snapshot, a membership change or a violation.
///
/// What every node repeats after its leader counts only on the leader.
pub fn is_key_step(lab: &Lab, events: &[Event]) -> bool {
    let counts_votes = || {
        events.iter().any(|event| {
            matches!(event, Event::Node(NodeEvent::Raft { event: RaftEvent::VoteTally { .. }, .. }))
        })
    };
    events.iter().any(|event| match event {
        Event::Machine(_) | Event::Client(_) => true,
        Event::Lab(event) => matches!(event, LabEvent::Violated { .. } | LabEvent::RuleSet { .. }),
        Event::Network(event) => is_fault(event),
        Event::Node(NodeEvent::RoleChanged { from, to, .. }) => {
            *to != StateType::Follower || *from == StateType::Leader || counts_votes()
        }
        Event::Node(event) => matches!(
            event,
            NodeEvent::Proposed { .. }
                | NodeEvent::ProposalDropped { .. }
                | NodeEvent::ProposalBlocked { .. }
                | NodeEvent::TransferAsked { .. }
                | NodeEvent::Raft { event: RaftEvent::SentSnapshot { .. }, .. }
        ),
        Event::Log(LogEvent::Committed { node, .. } | LogEvent::ConfChanged { node, .. }) => {
            lab.is_leader(*node)
        }
        Event::Log(LogEvent::ProgressChanged { before, after, .. }) => {
            let ends_backoff = before.state == ProgressState::Probe && before.rejections > 0;
            ends_backoff && before.matched < after.matched
        }
        Event::Log(event) => matches!(
            event,
            LogEvent::AppRejected { .. }
                | LogEvent::RejectHandled { stale: false, .. }
                | LogEvent::Truncated { .. }
                | LogEvent::ConfChangeProposed { .. }
                | LogEvent::SnapshotTaken { .. }
                | LogEvent::SnapshotInstalled { .. }
        ),
    })
}

/// Returns whether `event` starts or ends a fault, as opposed to being traffic or its random loss.
fn is_fault(event: &NetworkEvent) -> bool {
    match event {
        NetworkEvent::Sent { .. }
        | NetworkEvent::Delivered { .. }
        | NetworkEvent::Queued { .. } => false,
        NetworkEvent::Lost { reason, .. } => *reason == LossReason::Dropped,
        NetworkEvent::Duplicated { chance, .. } => !chance,
        _ => true,
    }
}
