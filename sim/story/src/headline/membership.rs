//! Headline rules for snapshots and membership changes.

use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::{self, Sentence};
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use raft_core::{
    ConfChangeV2, MessageType, NodeId, ProgressState, StateType, conf_changes_to_string,
};

/// Describes a snapshot that is needed, sent, installed, taken or lost.
pub(super) fn snapshot_event(step: &StepContext, event: &Event) -> Option<Draft> {
    match event {
        Event::Log(LogEvent::ProgressChanged {
            leader,
            follower,
            before,
            after,
        }) if after.state == ProgressState::Snapshot && before.state != after.state => {
            let args = typed_args![leader = Node(*leader), node = Node(*follower)];
            Some(Draft::new(Sentence::NeedsSnapshot, args).reason(Sentence::NeedsSnapshotWhy))
        }
        Event::Network(NetworkEvent::Sent { message }) if message.kind == MessageType::MsgSnap => {
            let args = typed_args![leader = Node(message.from), node = Node(message.to)];
            Some(Draft::new(Sentence::SnapshotSent, args).suggest_step(Sentence::Forward))
        }
        Event::Log(LogEvent::SnapshotInstalled { node, index, .. }) => {
            let args = typed_args![node = Node(*node), index];
            Some(Draft::new(Sentence::Installed, args).reason(Sentence::InstalledWhy))
        }
        Event::Log(LogEvent::SnapshotTaken { node, index, .. }) => {
            let compacted_to = step.find_event(|event| match event {
                Event::Log(LogEvent::Compacted { last, .. }) => Some(*last),
                _ => None,
            });
            let args = typed_args![node = Node(*node), index, last = compacted_to.unwrap_or(0)];
            Some(
                Draft::new(Sentence::Snapshot, args)
                    .reason_if(compacted_to.is_some(), Sentence::Compacted),
            )
        }
        Event::Node(NodeEvent::SnapshotReported {
            node,
            peer,
            arrived: false,
        }) => {
            let args = typed_args![leader = Node(*node), node = Node(*peer)];
            Some(Draft::new(Sentence::SnapshotLost, args).reason(Sentence::SnapshotLostWhy))
        }
        _ => None,
    }
}

/// Describes a membership change that the leader `id` silently replaced with a no-op entry. Returns
/// `None` if the node is not the leader or accepted the change.
fn change_rejected(step: &StepContext, id: NodeId, change: &ConfChangeV2) -> Option<Draft> {
    let node = step.node(id)?;
    let is_change = step.entry_at(id, node.log.last)?.conf_change;
    if node.role != StateType::Leader || is_change {
        return None;
    }
    let joint = !node.config.voters_outgoing.is_empty();
    let reason = match (change.changes.is_empty(), joint) {
        (true, false) => Sentence::NoJoint,
        (false, true) => Sentence::StillJoint,
        _ => Sentence::ChangePending,
    };
    let args = typed_args![leader = Node(id), pending = node.pending_conf_index];
    let draft = Draft::new(Sentence::ChangeRefused, args).reason(reason);
    Some(draft.reason(Sentence::ChangeUntold))
}

/// Describes a membership change that is proposed or applied.
pub(super) fn membership_change(step: &StepContext, event: &Event) -> Option<Draft> {
    match event {
        Event::Log(LogEvent::ConfChangeProposed { node, change }) => {
            if let Some(draft) = change_rejected(step, *node, change) {
                return Some(draft);
            }
            let view = step.node(*node)?;
            let index = view.log.last;
            let change = match change.changes[..] {
                [] => Arg::Localized(keys::MACHINE_CHANGE_LEAVE),
                _ => Arg::Text(conf_changes_to_string(&change.changes)),
            };
            if view.role != StateType::Leader {
                let args =
                    typed_args![node = Node(*node), value = change, leader = Node(view.lead)];
                return Some(Draft::new(Sentence::Forwards, args));
            }
            let args = typed_args![leader = Node(*node), index, change];
            Some(Draft::new(Sentence::Change, args).reason(Sentence::ChangeWhy))
        }
        Event::Log(LogEvent::ConfChanged { node, config, .. }) => {
            let args = typed_args![
                node = Node(*node),
                voters = Nodes(config.voters.to_vec()),
                old_voters = Nodes(config.voters_outgoing.to_vec()),
                needed = step.quorum_size(&config.voters),
                needed_old = step.quorum_size(&config.voters_outgoing)
            ];
            Some(if config.voters_outgoing.is_empty() {
                Draft::new(Sentence::Voters, args).reason(Sentence::VotersWhy)
            } else {
                Draft::new(Sentence::Joint, args).reason(Sentence::JointWhy)
            })
        }
        _ => None,
    }
}
