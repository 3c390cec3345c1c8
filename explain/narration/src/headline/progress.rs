//! Headline rules for a leader's flow control: why it resumes or pauses replication to a follower,
//! and why it changes the state of a `Progress`. Only the etcd view shows most of these.

use super::action::Action;
use super::vocabulary::message_name;
use super::{outcomes, replication};
use crate::arg::Arg::Indexes;
use crate::draft::Draft;
use crate::fact::{self, typed_args};
use crate::format::Depth;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{NodeView, ProgressView};
use i18n::keys::*;
use raft_core::ProgressState::{Probe, Replicate, Snapshot};
use raft_core::{Index, MessageType, NodeId};
use status::exchange::queued_appends;

/// What a leader has just learned about a follower.
#[derive(Clone, Copy, PartialEq, Eq)]
enum News {
    Acceptance,
    /// A rejection that is not stale.
    Rejection,
    HeartbeatResponse,
    Unreachable,
    SnapshotArrived,
    /// Nothing: the leader has only sent to the follower.
    None,
}

impl News {
    fn about(action: Action, leader: NodeId, follower: NodeId) -> Self {
        match action.events.first() {
            Some(Event::Node(NodeEvent::UnreachableReported { .. })) => return News::Unreachable,
            Some(Event::Node(NodeEvent::SnapshotReported { arrived: true, .. })) => {
                return News::SnapshotArrived;
            }
            _ => {}
        }
        let is_handled = |event: &Event| {
            matches!(event, Event::Log(LogEvent::RejectHandled { stale: false, .. }))
        };
        let message = action.message_to(leader).filter(|it| it.from == follower);
        match message.map(|message| (message.kind, message.reject)) {
            Some((MessageType::MsgAppResp, false)) => News::Acceptance,
            Some((MessageType::MsgHeartbeatResp, _)) => News::HeartbeatResponse,
            _ if action.events.iter().any(is_handled) => News::Rejection,
            _ => News::None,
        }
    }
}

/// Describes what one call to raft does to the `Progress` of one follower. A call can resume
/// replication, send and pause again, and the report tells the net effect.
///
/// The reports about a snapshot say that the `Progress` enters the Snapshot state, or leaves it
/// because the snapshot was lost.
pub(super) fn progress_changed(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(
        LogEvent::ProgressChanged { leader, follower, .. } | LogEvent::Resumed { leader, follower },
    ) = *event
    else {
        return None;
    };
    if leader == follower {
        return None;
    }
    if step.depth == Depth::Paper {
        return snapshot_unnecessary(event).or_else(|| retry_prompted(step, event));
    }
    let action = Action::containing(step, event);
    let Some((before, after)) = action.progress(event, leader, follower) else {
        return Some(prompted_before_stepping_down(step, action, leader, follower));
    };
    let news = News::about(action, leader, follower);
    // The report about such a rejection tells all of its effects.
    if news == News::Rejection && after.state == Snapshot {
        return None;
    }
    let is_prompted = matches!(event, Event::Log(LogEvent::Resumed { .. }));
    let draft = match reaction(step, news, is_prompted, before, after) {
        // In a backoff, the pause would distract from `Next`.
        draft if matches!(news, News::SnapshotArrived | News::Rejection) => draft?,
        Some(draft) if is_prompted => with_prompted_append(action, draft, leader, before, after),
        Some(draft) if stays_paused(before, after) => draft,
        Some(draft) => with_pause(draft, after),
        None if before.paused => return None,
        None => pause_draft(after)?,
    };
    let draft = with_values(draft, leader, after);
    // The change that follows a `Resumed` event is part of this report.
    Some(draft.covering(step, &|other| {
        matches!(other, Event::Log(LogEvent::ProgressChanged { after: row, .. })
            if std::ptr::eq(row, after))
    }))
}

/// Describes a heartbeat response that makes the leader retry. While an entry is still on its way,
/// the leader's check of the follower's log is no retry, and is left out.
fn retry_prompted(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Resumed { leader, follower }) = *event else {
        return None;
    };
    let (action, view, peer) =
        (Action::containing(step, event), step.node(leader)?, step.node(follower)?);
    let is_writing = |node: &NodeView| node.up && node.log.unstable_offset <= node.log.last;
    let is_in_progress = is_writing(view)
        || is_writing(peer)
        || replication::has_append_in_progress(step, view, peer);
    let (before, _) = action.progress(event, leader, follower)?;
    let is_retry = before.state == Probe || !is_in_progress;
    is_retry.then(|| outcomes::of_delivery(step, action.events.first()?)).flatten()
}

/// Describes the command that reports a node as unreachable, unless [`progress_changed`] does.
pub(super) fn unreachable_reported(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::UnreachableReported { node, peer }) = *event else {
        return None;
    };
    // The transport's own reports follow the loss of a message.
    let is_command = std::ptr::eq(event, step.events.first()?);
    let rows = Action::containing(step, event).progress(event, node, peer);
    let draft = Draft::new(TOLD_UNREACHABLE, typed_args![leader = node, node = peer]);
    let draft = match rows.filter(|(before, after)| before.state != after.state) {
        Some(_) if node == peer => draft,
        Some(_) if step.depth == Depth::Etcd => return None,
        Some((_, after)) => with_values(draft, node, after).reason(TOLD_UNREACHABLE_CHECKS),
        None => draft.reason(TOLD_UNREACHABLE_IGNORED),
    };
    is_command.then_some(draft)
}

/// Describes an acknowledgement that ends the wait for a snapshot, although it is below it.
fn snapshot_unnecessary(event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::ProgressChanged { leader, before, after, .. }) = event else {
        return None;
    };
    ((before.state, after.state) == (Snapshot, Replicate)).then(|| {
        let args = typed_args![pending = before.pending_snapshot];
        with_values(Draft::new(TOLD_SNAPSHOT_UNNECESSARY, args), *leader, after)
    })
}

/// Adds what a rejection from `follower` does to its `Progress` before the leader falls back to a
/// snapshot.
pub(super) fn with_reaction_to_rejection(
    step: &StepContext,
    event: &Event,
    draft: Draft,
    leader: NodeId,
    follower: NodeId,
) -> Draft {
    let rows = Action::containing(step, event).progress(event, leader, follower);
    let was_replicating = rows.is_some_and(|(before, _)| before.state == Replicate);
    if was_replicating && step.depth == Depth::Etcd {
        return draft.first_reason(TOLD_FIRST_ENTERS_PROBE);
    }
    draft
}

fn stays_paused(before: &ProgressView, after: &ProgressView) -> bool {
    before.paused && after.paused && before.state == after.state
}

fn with_values(draft: Draft, leader: NodeId, progress: &ProgressView) -> Draft {
    draft.with_args(typed_args![
        leader,
        node = progress.follower,
        matched = progress.matched,
        next = progress.next,
        count = progress.inflights.slots.len(),
        limit = progress.inflights.limit,
        bytes = progress.inflights.bytes
    ])
}

/// Describes a heartbeat response that makes the leader send, if no event shows the `Progress` and
/// the leader no longer has it. The `Progress` is then as it was before the step.
fn prompted_before_stepping_down(
    step: &StepContext,
    action: Action,
    leader: NodeId,
    follower: NodeId,
) -> Draft {
    let message = message_name(step, MessageType::MsgHeartbeatResp);
    let args = typed_args![leader, node = follower, message];
    let draft = Draft::new(TOLD_HEARTBEAT_PROMPTS, args);
    let view = step.node_before(leader);
    let mut rows = view.iter().flat_map(|view| &view.progress);
    let Some(row) = rows.find(|row| row.follower == follower) else {
        return draft;
    };
    let draft = with_values(draft, leader, row);
    with_prompted_append(action, draft, leader, row, row)
}

/// Describes how the leader reacts to `news`, before it sends anything. `is_prompted` says whether
/// a heartbeat response makes it send.
fn reaction(
    step: &StepContext,
    news: News,
    is_prompted: bool,
    before: &ProgressView,
    after: &ProgressView,
) -> Option<Draft> {
    let kind = match news {
        News::HeartbeatResponse => MessageType::MsgHeartbeatResp,
        _ => MessageType::MsgAppResp,
    };
    let draft = |key| Draft::new(key, typed_args![message = message_name(step, kind)]);
    let has_new_state = before.state != after.state;
    Some(match (news, before.state) {
        (News::Acceptance, Probe) if has_new_state => {
            Draft::new(TOLD_REPLICATES, &[]).reason(TOLD_REPLICATES_WHY)
        }
        (News::Acceptance, Snapshot) if has_new_state => draft(TOLD_SNAPSHOT_ACKNOWLEDGED)
            .with_args(typed_args![pending = before.pending_snapshot])
            .reason_if(after.state == Replicate, TOLD_SNAPSHOT_UNNECESSARY),
        (News::Rejection, Replicate) => draft(TOLD_ENTERS_PROBE),
        (News::Unreachable, Replicate) => {
            Draft::new(TOLD_UNREACHABLE, &[]).reason(TOLD_UNREACHABLE_WHY)
        }
        (News::SnapshotArrived, Snapshot) => {
            draft(TOLD_SNAPSHOT_ARRIVED).reason(TOLD_SNAPSHOT_ARRIVED_WHY)
        }
        (_, Snapshot) => return None,
        (News::Acceptance, _) if after.matched == before.matched => return None,
        (News::Acceptance, _) if stays_paused(before, after) && before.next < after.next => {
            draft(TOLD_REFILLS)
        }
        (News::Acceptance | News::HeartbeatResponse, _) if before.paused && !after.paused => {
            draft(TOLD_RESUMES)
        }
        (News::HeartbeatResponse, _) if is_prompted => draft(TOLD_HEARTBEAT_PROMPTS),
        _ => return None,
    })
}

/// Adds why a heartbeat response makes the leader send a `MsgApp`, and what that message holds.
fn with_prompted_append(
    action: Action,
    draft: Draft,
    leader: NodeId,
    before: &ProgressView,
    after: &ProgressView,
) -> Draft {
    let last = action.last_index(leader).unwrap_or(before.matched);
    let draft = draft
        .with_args(typed_args![last, first = before.next, index = before.next - 1])
        .at(&[before.next - 1, last])
        .reason(TOLD_MATCH_BEHIND);
    let has_entries = if after.state == Probe { after.paused } else { after.next > before.next };
    match (after.state, stays_paused(before, after)) {
        (Snapshot, _) => draft,
        (Probe, true) => draft.reason(TOLD_STILL_PROBING),
        (Replicate, true) if !has_entries => draft.reason(TOLD_STILL_FULL),
        _ if has_entries => with_pause(draft.reason(TOLD_SENDS_FROM), after),
        _ => with_pause(draft.reason(TOLD_SENDS_EMPTY), after),
    }
}

/// Returns the sentence that says why sending has paused a `Progress` in Probe or Replicate.
fn pause_key(progress: &ProgressView) -> Key {
    let inflights = &progress.inflights;
    let has_free_slot = (inflights.slots.len() as u64) < inflights.limit;
    match progress.state {
        Probe => TOLD_PROBE_PAUSES,
        _ if has_free_slot && inflights.bytes > 0 => TOLD_WINDOW_BYTES,
        _ => TOLD_WINDOW,
    }
}

/// Adds that sending has paused the `Progress`, if it has.
fn with_pause(draft: Draft, progress: &ProgressView) -> Draft {
    match progress.state {
        Probe => draft.reason_if(progress.paused, TOLD_PROBE_PAUSES_AGAIN),
        Replicate => draft.reason_if(progress.paused, pause_key(progress)),
        Snapshot => draft,
    }
}

/// Describes a `Progress` that sending has paused, if it has.
fn pause_draft(progress: &ProgressView) -> Option<Draft> {
    if !progress.paused || progress.state == Snapshot {
        return None;
    }
    Some(match pause_key(progress) {
        TOLD_WINDOW => Draft::new(TOLD_WINDOW, &[]).reason(TOLD_WINDOW_WHY),
        key if progress.state == Probe => Draft::new(key, &[]).reason(TOLD_HEARTBEAT_KEEPS_PAUSE),
        key => Draft::new(key, &[]).reason(TOLD_WINDOW_BYTES_WHY),
    })
}

/// Adds the followers among `rows` that `leader` has paused, grouped by the reason, and those of
/// them for which a later step still sends a `MsgApp`.
pub(super) fn with_paused_followers<'a>(
    step: &StepContext,
    mut draft: Draft,
    leader: NodeId,
    rows: impl Iterator<Item = &'a ProgressView> + Clone,
) -> Draft {
    for (state, fact, key) in [
        (Probe, fact::probed, TOLD_PAUSED_PROBING),
        (Replicate, fact::full, TOLD_PAUSED_FULL),
        (Snapshot, fact::restoring, TOLD_PAUSED_SNAPSHOT),
    ] {
        let paused = rows.clone().filter(|row| row.paused && row.state == state);
        let followers: Vec<_> = paused.map(|row| row.follower).collect();
        if !followers.is_empty() {
            draft = draft.with_args(&[fact.with(followers)]).etcd_reason(step, key);
        }
    }
    let paused = rows.filter(|row| row.paused);
    let Some(leader) = step.node(leader) else { return draft };
    let appends = paused.flat_map(|row| queued_appends(step.lab, leader, row.follower));
    let mut queued = Vec::from_iter(appends.map(|append| append.to));
    if queued.is_empty() {
        return draft;
    }
    let queued_count = queued.len();
    queued.dedup();
    draft.with_args(typed_args![queued, queued_count]).etcd_reason(step, TOLD_ALREADY_QUEUED)
}

/// Returns the first and the last entry that a full window keeps `leader` from sending.
pub(super) fn held_back(
    step: &StepContext,
    leader: NodeId,
    follower: NodeId,
) -> Option<(Index, Index)> {
    let (row, last) = (step.progress(leader, follower)?, step.node(leader)?.log.last);
    (row.state == Replicate && row.inflights.full && row.next <= last).then_some((row.next, last))
}

/// Adds the entries that are [`held_back`], if there are any, and whether they must go singly.
pub(super) fn with_full_window(
    step: &StepContext,
    draft: Draft,
    leader: NodeId,
    unsent: Option<(Index, Index)>,
) -> Draft {
    let Some((first, last)) = unsent else {
        return draft;
    };
    let exceeds_limit = || {
        let cluster = step.lab.cluster()?;
        let size = |index| Some(cluster.entry(leader, index)?.encoded_size());
        Some(size(first)? + size(first + 1)? > cluster.config().max_size_per_msg)
    };
    draft
        .with_args(typed_args![unsent = Indexes(first, last)])
        .reason(TOLD_WINDOW_HOLDS_BACK)
        .reason_if(exceeds_limit() == Some(true), TOLD_ONE_PER_MESSAGE)
}

/// Iterates over the `Progress` of each member as `leader` had it when `action` started.
pub(super) fn rows_before<'a>(
    action: Action<'a>,
    leader: &'a NodeView,
) -> impl Iterator<Item = &'a ProgressView> + Clone {
    leader.progress.iter().filter_map(move |row| {
        let (before, _) = action.progress(action.events.first()?, leader.id, row.follower)?;
        Some(before)
    })
}
