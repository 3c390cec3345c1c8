//! Headline rules for snapshots and log compaction.

use super::action::Action;
use super::vocabulary;
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format::Depth;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent, TruncateReason};
use cluster::view::HostStage;
use cluster::view::NodeView;
use i18n::keys::*;
use raft_core::{Index, MessageType, NodeId, ProgressState, RaftEvent};

/// Describes a snapshot that is taken, sent, lost or installed, and a log that is compacted.
pub(super) fn snapshot_event(step: &StepContext, event: &Event) -> Option<Draft> {
    Some(match event {
        // The report about the rejection includes the snapshot, so that the cause comes first.
        Event::Node(NodeEvent::Raft { event: RaftEvent::SentSnapshot { .. }, .. })
            if follows_rejection(step, event) =>
        {
            return None;
        }
        Event::Node(NodeEvent::Raft {
            node,
            event: RaftEvent::RestoredSnapshot { snapshot, .. },
        }) => restored(Action::containing(step, event), *node, snapshot.index),
        Event::Node(NodeEvent::Raft { node, event }) => return decision(step, *node, event),
        Event::Network(NetworkEvent::Sent { message }) if message.kind == MessageType::MsgSnap => {
            let snapshot = message.text.message().snapshot.as_ref();
            let index = snapshot.map_or(0, |snapshot| snapshot.metadata.index);
            // raft can only queue a stored snapshot, so the application has built any later one.
            let files = &step.node(message.from)?.host.snapshots;
            let is_fresh =
                step.lab.is_interactive() && files.iter().all(|stored| stored.index < index);
            let progress = step.progress(message.from, message.to);
            let pending = progress.filter(|row| row.state == ProgressState::Snapshot);
            let next = pending.map_or(0, |row| row.next);
            let (leader, node) = (message.from, message.to);
            let args = typed_args![leader, node, index, next];
            let keeps_next = is_fresh && pending.is_some();
            Draft::new(TOLD_SNAPSHOT_SENT, args)
                .about(&[node, leader])
                .at(&[index])
                .reason_if(is_fresh, TOLD_SNAPSHOT_REFRESHED)
                .reason_if(keeps_next && step.depth == Depth::Etcd, TOLD_SNAPSHOT_KEEPS_NEXT)
                .suggest_step(TOLD_FORWARD)
        }
        Event::Log(LogEvent::SnapshotInstalled { node, index, .. }) => {
            let args = typed_args![node, index];
            let is_pending =
                step.node(*node).is_some_and(|it| it.host.is_server() && it.log.machine < *index);
            Draft::new(TOLD_INSTALLED, args)
                .at(&[*index])
                .reason_if(!is_pending, TOLD_INSTALLED_WHY)
        }
        Event::Node(NodeEvent::StageDone { node, stage: HostStage::Apply, work }) => {
            let index = work.snapshot?;
            Draft::new(TOLD_SNAPSHOT_APPLIED, typed_args![node, index]).at(&[index])
        }
        Event::Log(LogEvent::SnapshotTaken { node, index, .. }) => {
            Draft::new(TOLD_SNAPSHOT, typed_args![node, index]).at(&[*index])
        }
        Event::Log(LogEvent::Compacted { node, first, last }) => {
            compacted(step, step.node(*node)?, *first, *last)
        }
        Event::Node(NodeEvent::SnapshotReported { node, peer, arrived: false }) => {
            let is_handled = step
                .raft_events()
                .any(|line| matches!(line, RaftEvent::SnapshotReported { to, .. } if to == peer));
            let args = typed_args![leader = node, node = peer];
            Draft::new(TOLD_SNAPSHOT_LOST, args).reason_if(is_handled, TOLD_SNAPSHOT_LOST_WHY)
        }
        _ => return None,
    })
}

/// Describes a compaction that discards the entries from `first` to `last` in this step. One that
/// continues after `Advance` is told as a whole when it ends.
fn compacted(step: &StepContext, node: &NodeView, first: Index, last: Index) -> Draft {
    let cluster = step.lab.cluster().filter(|_| node.up);
    let start = cluster.map_or(Some(first), |it| it.finished_compaction_start(node.id));
    let first = start.unwrap_or(first);
    let entries = Arg::Indexes(first, last);
    let args = typed_args![node = node.id, entries];
    if start.is_none() {
        return Draft::new(TOLD_COMPACTION_STARTS, args)
            .at(&[first, last])
            .reason(TOLD_COMPACTION_STARTS_WHY);
    }
    let draft = Draft::new(TOLD_COMPACTED, args).at(&[first, last]);
    let stored = node.host.snapshots.iter().map(|file| file.index);
    let index = stored.filter(|index| *index <= node.log.machine).max();
    let (Some(index), Some(cluster)) = (index, cluster) else {
        return draft;
    };
    let draft =
        draft.with_args(typed_args![index, kept = Arg::Indexes(last + 1, index)]).at(&[index]);
    draft.reason(match cluster.config().snapshot_keep {
        kept @ 1.. if last + kept == index => TOLD_COMPACTION_KEEPS,
        _ => TOLD_COMPACTION_COVERED,
    })
}

/// Returns whether `event` happened while a leader handled a rejected `MsgApp`.
fn follows_rejection(step: &StepContext, event: &Event) -> bool {
    let mut events = Action::containing(step, event).events.iter();
    events.any(|it| matches!(it, Event::Log(LogEvent::RejectHandled { stale: false, .. })))
}

/// Describes a node that replaces its log with the snapshot at `index`, and what that discards.
fn restored(action: Action, node: NodeId, index: Index) -> Draft {
    let draft = Draft::new(TOLD_SNAPSHOT_RESTORED, typed_args![node, index])
        .at(&[index])
        .reason(TOLD_SNAPSHOT_RESTORED_WHY);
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
        .reason(TOLD_SNAPSHOT_DISCARDS)
        .reason_if(last > index, TOLD_SNAPSHOT_DISCARDS_TAIL)
}

/// Describes what raft on `node` decided about sending or ignoring a snapshot.
fn decision(step: &StepContext, node: NodeId, line: &RaftEvent) -> Option<Draft> {
    Some(match line {
        RaftEvent::SentSnapshot { first_index, snapshot, to, progress, .. } => {
            let args = typed_args![
                leader = node,
                node = to,
                next = progress.next,
                first = first_index,
                stored = snapshot.index,
                after = snapshot.index + 1
            ];
            vocabulary::draft(step, TOLD_NEEDS_SNAPSHOT, args)
                .about(&[*to, node])
                .reason_if(progress.next < *first_index, TOLD_NEEDS_SNAPSHOT_WHY)
                .reason(TOLD_NEEDS_SNAPSHOT_MOVES)
                .etcd_reason(step, TOLD_ENTERS_SNAPSHOT)
        }
        RaftEvent::SnapshotToInactive { to } => {
            let args = typed_args![leader = node, node = to];
            // raft also falls back to a snapshot if `Next` is beyond the end of its log.
            let leader = step.node(node)?;
            let mut rows = leader.progress.iter();
            let is_compacted = rows.any(|row| row.follower == *to && row.next < leader.log.first);
            Draft::new(TOLD_SNAPSHOT_WITHHELD, args)
                .about(&[*to, node])
                .reason_if(is_compacted, TOLD_SNAPSHOT_WITHHELD_WHY)
        }
        RaftEvent::IgnoredSnapshot { commit, snapshot, .. } => {
            // `restore` logs its reason just before this line, unless the snapshot is outdated.
            let earlier = step.raft_events().take_while(|other| !std::ptr::eq(*other, line));
            let reason = match earlier.last() {
                Some(RaftEvent::FastForwarded { .. }) => TOLD_SNAPSHOT_MATCHES,
                Some(RaftEvent::NotInConfState { .. }) => TOLD_SNAPSHOT_FOREIGN,
                _ => TOLD_SNAPSHOT_OUTDATED,
            };
            let args = typed_args![node, index = snapshot.index, committed = commit];
            Draft::new(TOLD_SNAPSHOT_IGNORED, args).at(&[snapshot.index]).reason(reason)
        }
        _ => return None,
    })
}
