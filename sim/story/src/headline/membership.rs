//! Headline rules for snapshots and membership changes.

use super::*;
use cluster::event::{LogEvent, NodeEvent};
use raft_core::{ConfChangeV2, NodeId, ProgressState, StateType, conf_changes_to_string};

/// Describes a snapshot that is needed, installed, taken or lost.
pub(super) fn snapshot_event(step: &StepContext, event: &Event) -> Option<Draft> {
    match event {
        Event::Log(LogEvent::ProgressChanged {
            leader,
            follower,
            before,
            after,
        }) if after.state == ProgressState::Snapshot && before.state != after.state => {
            let args = typed_args![leader = Node(*leader), node = Node(*follower)];
            Some(Draft::new("told.needs_snapshot", args).reason("told.needs_snapshot_why"))
        }
        Event::Log(LogEvent::SnapshotInstalled { node, index, .. }) => {
            let args = typed_args![node = Node(*node), index];
            Some(Draft::new("told.installed", args).reason("told.installed_why"))
        }
        Event::Log(LogEvent::SnapshotTaken { node, index, .. }) => {
            let compacted_to = step.find_event(|event| match event {
                Event::Log(LogEvent::Compacted { last, .. }) => Some(*last),
                _ => None,
            });
            let args = typed_args![node = Node(*node), index, last = compacted_to.unwrap_or(0)];
            Some(
                Draft::new("told.snapshot", args)
                    .reason_if(compacted_to.is_some(), "told.compacted"),
            )
        }
        Event::Node(NodeEvent::SnapshotReported {
            node,
            peer,
            arrived: false,
        }) => {
            let args = typed_args![leader = Node(*node), node = Node(*peer)];
            Some(Draft::new("told.snapshot_lost", args).reason("told.snapshot_lost_why"))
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
    let why = match (change.changes.is_empty(), joint) {
        (true, false) => "told.no_joint",
        (false, true) => "told.still_joint",
        _ => "told.change_pending",
    };
    let args = typed_args![leader = Node(id), pending = node.pending_conf_index];
    let draft = Draft::new("told.change_refused", args).reason(why);
    Some(draft.reason("told.change_untold"))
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
                [] => Arg::word("machine.change_leave"),
                _ => Arg::Text(conf_changes_to_string(&change.changes)),
            };
            if view.role != StateType::Leader {
                let args =
                    typed_args![node = Node(*node), value = change, leader = Node(view.lead)];
                return Some(Draft::new("told.forwards", args));
            }
            let args = typed_args![leader = Node(*node), index, change];
            Some(Draft::new("told.change", args).reason("told.change_why"))
        }
        Event::Log(LogEvent::ConfChanged { node, config, .. }) => {
            let args = typed_args![
                node = Node(*node),
                voters = Nodes(config.voters.to_vec()),
                old_voters = Nodes(config.voters_outgoing.to_vec()),
                needed = step.quorum_size(&config.voters),
                needed_old = step.quorum_size(&config.voters_outgoing)
            ];
            Some(match config.voters_outgoing.is_empty() {
                true => Draft::new("told.voters", args).reason("told.voters_why"),
                false => Draft::new("told.joint", args).reason("told.joint_why"),
            })
        }
        _ => None,
    }
}
