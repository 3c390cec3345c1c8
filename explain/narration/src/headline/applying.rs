//! Headline rules for entries that are applied. Applying is routine, unless a node repeats it after
//! a restart, is ahead of its leader, or holds committed entries back.

use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, NodeView};
use i18n::keys::*;
use raft_core::{Index, NodeId, StateType};

/// Returns the node and the index of an entry that `event` applies.
fn applied(event: &Event) -> Option<(NodeId, Index)> {
    match *event {
        Event::Log(LogEvent::Applied { node, index, .. }) => Some((node, index)),
        _ => None,
    }
}

/// Starts a draft about the entries that `node` applies in this step, from `first` to at most
/// `limit`.
fn range_draft(
    step: &StepContext,
    headline: Key,
    node: NodeId,
    (first, limit): (Index, Index),
) -> Draft {
    let index_of = |event: &Event| {
        applied(event).filter(|it| it.0 == node && (first..=limit).contains(&it.1)).map(|it| it.1)
    };
    let last = step.events.iter().rev().find_map(index_of).unwrap_or(first);
    let args = typed_args![node, applied_entries = Arg::Indexes(first, last)];
    Draft::new(headline, args).at(&[first, last]).covering(step, &|event| index_of(event).is_some())
}

/// Describes a node that applies entries which it had applied before a crash.
pub(super) fn applied_again(step: &StepContext, event: &Event) -> Option<Draft> {
    let (node, index) = applied(event)?;
    let limit = step.lab.cluster()?.applied_before_crash(node);
    if index > limit {
        return None;
    }
    let (_, last) = step.events.iter().filter_map(applied).rfind(|(id, _)| *id == node)?;
    let draft = range_draft(step, TOLD_APPLIES_AGAIN, node, (index, limit));
    Some(draft.with_args(typed_args![last]).reason_if(last > limit, TOLD_APPLIES_NEW_TOO))
}

/// Describes a follower that applies entries which its leader has yet to apply.
pub(super) fn applied_before_leader(step: &StepContext, event: &Event) -> Option<Draft> {
    let (node, index) = applied(event).filter(|_| step.lab.is_interactive())?;
    let leader = step.node(step.node(node)?.lead)?;
    let leads = leader.up && leader.role == StateType::Leader;
    (leads && leader.log.machine < index).then(|| {
        range_draft(step, TOLD_APPLIES_FIRST, node, (index, Index::MAX))
            .about(&[node, leader.id])
            .with_args(typed_args![leader = leader.id, behind = leader.log.machine])
            .reason(TOLD_APPLIES_FIRST_WHY)
    })
}

/// Describes a `Ready` that leaves out committed entries. The reasons are the two limits of
/// `nextCommittedEnts`.
pub(super) fn apply_held_back(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone { node, stage: HostStage::TakeReady, work }) = event
    else {
        return None;
    };
    let view = step.node(*node).filter(|it| it.up && step.lab.is_interactive())?;
    let log = view.log;
    let has_snapshot_to_install = log.applied < log.snapshot.0;
    if work.heartbeats_only || log.applying >= log.committed || has_snapshot_to_install {
        return None;
    }
    let (committed, taken) = (log.committed, log.applying);
    let args = typed_args![node, committed, taken, index = taken + 1];
    let reason = if awaits_own_write(view) { TOLD_APPLY_UNSTABLE } else { TOLD_APPLY_LIMITED };
    Some(Draft::new(TOLD_HOLDS_BACK, args).at(&[taken + 1]).reason(reason))
}

/// Returns whether asynchronous writes keep a node from taking the next entry to apply.
pub(super) fn awaits_own_write(node: &NodeView) -> bool {
    node.host.is_async() && node.log.applying + 1 >= node.log.unstable_offset
}

/// Describes a node that applies entries with data to its state machine. The range includes the
/// no-op entries of the same step, because the applied index passes them too.
pub(super) fn entry_applied(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Applied { node, index, text }) = event else {
        return None;
    };
    if text.is_empty() {
        return None;
    }
    let applied_index = |event: &Event| applied(event).filter(|it| it.0 == *node).map(|it| it.1);
    let mut indexes = step.events.iter().filter_map(applied_index);
    let value = match (indexes.next(), indexes.next_back()) {
        (Some(first), Some(last)) => Arg::Indexes(first, last),
        _ => match step.entry_at(*node, *index) {
            Some(entry) if Arg::has_client_data(&entry) => Arg::entry(&entry),
            _ => Arg::Text(text.to_string()),
        },
    };
    let draft = Draft::new(TOLD_APPLIES, typed_args![node, value]);
    let draft = draft.covering(step, &|event| applied_index(event).is_some());
    Some(with_lagging_marker(step, draft, *node).reason(TOLD_APPLIES_WHY))
}

/// In the etcd view, adds why the marker `applied` is behind the state machine of `node`.
pub(super) fn with_lagging_marker(step: &StepContext, draft: Draft, node: NodeId) -> Draft {
    match step.node(node) {
        Some(NodeView { up: true, log, host, .. }) if log.applied < log.machine => {
            let report = if host.is_async() { "MsgStorageApplyResp" } else { "Advance" };
            draft
                .with_args(typed_args![marker = log.applied, report])
                .etcd_reason(step, TOLD_APPLIED_FOLLOWS)
        }
        _ => draft,
    }
}
