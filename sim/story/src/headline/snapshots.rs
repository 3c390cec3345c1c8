//! Headline rules for snapshots and log compaction.

use super::action::Action;
use super::vocabulary;
use crate::arg::Arg::{self, Node};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::format::Depth;
use crate::keys::{self, Sentence};
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent, TruncateReason};
use raft_core::{Index, MessageType, NodeId, ProgressState, RaftEvent};

/// Describes a snapshot that is taken, sent, lost or installed, and a log that is compacted.
pub(super) fn snapshot_event(step: &StepContext, event: &Event) -> Option<Draft> {
    Some(match event {
        // The report about the rejection includes the snapshot, so that the cause comes first.
        Event::Node(NodeEvent::Raft {
            event: RaftEvent::SentSnapshot { .. },
            ..
        }) if follows_rejection(step, event) => return None,
        Event::Node(NodeEvent::Raft {
            node,
            event: RaftEvent::RestoredSnapshot { snapshot, .. },
        }) => restored(Action::containing(step, event), *node, snapshot.index),
        Event::Node(NodeEvent::Raft { node, event }) => return decision(step, *node, event),
        Event::Network(NetworkEvent::Sent { message }) if message.kind == MessageType::MsgSnap => {
            let snapshot = message.text.message().snapshot.as_ref();
            let index = snapshot.map_or(0, |snapshot| snapshot.metadata.index);
            let is_fresh = step.lab.cluster().is_some()
                && step
                    .node(message.from)
                    .is_some_and(|it| it.log.snapshot.0 < index);
            let progress = step.progress(message.from, message.to);
            let pending = progress.filter(|row| row.state == ProgressState::Snapshot);
            let next = pending.map_or(0, |row| row.next);
            let (leader, node) = (Node(message.from), Node(message.to));
            let args = typed_args![leader, node, index, next];
            let keeps_next = is_fresh && (1..=index).contains(&next);
            Draft::new(Sentence::SnapshotSent, args)
                .note_if(is_fresh, keys::REPORT_SNAPSHOT_REFRESHED)
                .note_if(
                    keeps_next && step.depth == Depth::Etcd,
                    keys::REPORT_SNAPSHOT_KEEPS_NEXT,
                )
                .suggest_step(Sentence::Forward)
        }
        Event::Log(LogEvent::SnapshotInstalled { node, index, .. }) => {
            let args = typed_args![node = Node(*node), index];
            Draft::new(Sentence::Installed, args).reason(Sentence::InstalledWhy)
        }
        Event::Log(LogEvent::SnapshotTaken { node, index, .. }) => {
            Draft::new(Sentence::Snapshot, typed_args![node = Node(*node), index])
        }
        Event::Log(LogEvent::Compacted { node, first, last }) => {
            let args = typed_args![node = Node(*node), entries = Arg::Indexes(*first, *last)];
            Draft::new(Sentence::Compacted, args)
        }
        Event::Node(NodeEvent::SnapshotReported {
            node,
            peer,
            arrived: false,
        }) => {
            let is_handled = step
                .raft_events()
                .any(|line| matches!(line, RaftEvent::SnapshotReported { to, .. } if to == peer));
            let args = typed_args![leader = Node(*node), node = Node(*peer)];
            Draft::new(Sentence::SnapshotLost, args)
                .reason_if(is_handled, Sentence::SnapshotLostWhy)
        }
        _ => return None,
    })
}

/// Returns whether `event` happened while a leader handled a rejected `MsgApp`.
fn follows_rejection(step: &StepContext, event: &Event) -> bool {
    let mut events = Action::containing(step, event).events.iter();
    events.any(|it| matches!(it, Event::Log(LogEvent::RejectHandled { stale: false, .. })))
}

/// Describes a node that replaces its log with the snapshot at `index`, and what that discards.
fn restored(action: Action, node: NodeId, index: Index) -> Draft {
    let draft = Draft::new(
        Sentence::SnapshotRestored,
        typed_args![node = Node(node), index],
    )
    .reason(Sentence::SnapshotRestoredWhy);
    let discarded = action.events.iter().find_map(|event| match event {
        Event::Log(LogEvent::Truncated {
            removed,
            reason: TruncateReason::Snapshot { .. },
            ..
        }) => Some((removed.first()?.index, removed.last()?.index)),
        _ => None,
    });
    let Some((first, last)) = discarded else {
        return draft;
    };
    let tail = Arg::Indexes(first.max(index + 1), last);
    draft
        .with_args(typed_args![discarded = Arg::Indexes(first, last), tail])
        .note(keys::REPORT_SNAPSHOT_DISCARDS)
        .note_if(last > index, keys::REPORT_SNAPSHOT_DISCARDS_TAIL)
}

/// Describes what raft on `node` decided about sending or ignoring a snapshot.
fn decision(step: &StepContext, node: NodeId, line: &RaftEvent) -> Option<Draft> {
    Some(match line {
        RaftEvent::SentSnapshot {
            first_index,
            snapshot,
            to,
            progress,
            ..
        } => {
            let args = typed_args![
                leader = Node(node),
                node = Node(*to),
                next = progress.next,
                first = first_index,
                stored = snapshot.index,
                after = snapshot.index + 1
            ];
            vocabulary::draft(step, Sentence::NeedsSnapshot, args)
                .reason_if(progress.next < *first_index, Sentence::NeedsSnapshotWhy)
                .reason(Sentence::NeedsSnapshotMoves)
                .etcd_note(step, keys::REPORT_ENTERS_SNAPSHOT)
        }
        RaftEvent::SnapshotToInactive { to } => {
            let args = typed_args![leader = Node(node), node = Node(*to)];
            // raft also falls back to a snapshot if `Next` is beyond the end of its log.
            let leader = step.node(node)?;
            let mut rows = leader.progress.iter();
            let is_compacted = rows.any(|row| row.follower == *to && row.next < leader.log.first);
            Draft::new(Sentence::SnapshotWithheld, args)
                .reason_if(is_compacted, Sentence::SnapshotWithheldWhy)
        }
        RaftEvent::IgnoredSnapshot {
            commit, snapshot, ..
        } => {
            // `restore` logs its reason just before this line, unless the snapshot is outdated.
            let earlier = step
                .raft_events()
                .take_while(|other| !std::ptr::eq(*other, line));
            let reason = match earlier.last() {
                Some(RaftEvent::FastForwarded { .. }) => Sentence::SnapshotMatches,
                Some(RaftEvent::NotInConfState { .. }) => Sentence::SnapshotForeign,
                _ => Sentence::SnapshotOutdated,
            };
            let args = typed_args![
                node = Node(node),
                index = snapshot.index,
                committed = commit
            ];
            Draft::new(Sentence::SnapshotIgnored, args).reason(reason)
        }
        _ => return None,
    })
}
