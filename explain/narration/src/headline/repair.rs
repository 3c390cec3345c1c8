//! Headline rules for log repair: a follower rejects a `MsgApp`, and the leader searches for the
//! last index at which both logs match.
//!
//! A rejection has four headlines: [`probe_sent`], [`append_rejected`], [`rejection_sent`] and
//! [`next_lowered`].

use super::action::Action;
use super::progress;
use super::vocabulary::draft;
use crate::arg::Arg;
use crate::draft::Draft;
use crate::election_wait::responses_wait_for_disk;
use crate::fact::typed_args;
use crate::format::Depth;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, TruncateReason};
use cluster::view::{Durability, EntryView, MessageView};
use i18n::keys::*;
use raft_core::{
    Index, MessageType, NodeId, ProbeStrategy, ProgressState, RaftEvent, Rule, StateType,
};
use status::BackoffCase;

/// Returns whether a majority had persisted the first of the entries that `node` has just removed.
fn was_on_majority(step: &StepContext, node: NodeId, removed: &[EntryView]) -> bool {
    let Some((first, informed)) = removed.first().zip(step.best_informed_node()) else {
        return false;
    };
    let mut holders = step.durable_holders(first);
    holders.push(node);
    first.durability == Durability::Stored && step.count_voters(informed, &holders).is_quorum
}

/// Describes a follower that truncates entries that conflict with the leader's.
pub(super) fn conflict_truncated(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Truncated {
        node,
        removed,
        reason: TruncateReason::Conflict { leader, index, old_term, new_term },
    }) = event
    else {
        return None;
    };
    let (value, uncommitted_reason) = match removed.len() {
        0 => (Arg::Indexes(*index, *index), TOLD_DROPS_WHY),
        1 => (Arg::Entries(removed.clone()), TOLD_DROPS_WHY),
        _ => (Arg::Entries(removed.clone()), TOLD_DROPS_ALL_WHY),
    };
    let args = typed_args![node, value, leader, index, own = old_term, theirs = new_term];
    let reason = [uncommitted_reason, TOLD_DROPS_COMMITTED_WHY];
    let append = Action::containing(step, event).message_to(*node);
    let is_first_try = step.lab.is_interactive()
        && append.is_some_and(|it| it.index > 0)
        && step.progress(*leader, *node).is_some_and(|progress| {
            progress.state == ProgressState::Probe && progress.rejections == 0
        });
    // With the rule against it disabled, a follower also truncates entries that match.
    let is_conflict = old_term != new_term;
    let headline = if is_conflict { TOLD_DROPS } else { TOLD_DROPS_UNCHECKED };
    Some(
        draft(step, headline, args)
            .reason_if(was_on_majority(step, *node, removed), TOLD_MAJORITY_OVERWRITTEN)
            .first_true_reason(&reason)
            .reason_if(is_conflict && is_first_try, TOLD_DROPS_WITHOUT_BACKOFF),
    )
}

/// Describes a `MsgApp` in flight whose previous entry is not in the follower's log.
pub(super) fn probe_sent(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Sent { message }) = event else {
        return None;
    };
    if !is_probe(step, message) {
        return None;
    }
    let next = message.index + 1;
    let row = step.progress(message.from, message.to);
    let args = typed_args![
        leader = message.from,
        node = message.to,
        index = message.index,
        theirs = message.log_term,
        after = next
    ];
    let mut draft = draft(step, TOLD_PROBE_SENT, args)
        .about(&[message.to, message.from])
        .at(&[message.index])
        .suggest_step(TOLD_FORWARD);
    if let Some((first, last)) = message.entries {
        let carried = Arg::Indexes(first, last);
        draft = draft.with_args(typed_args![carried]).at(&[first, last]).reason(TOLD_PROBE_CARRIES);
    }
    Some(match row {
        // A leader queues no `MsgApp` while a snapshot is pending.
        Some(row) if row.state == ProgressState::Snapshot => draft.reason(TOLD_QUEUED_EARLIER),
        Some(row) if row.next < next => draft.reason(TOLD_QUEUED_BEFORE_BACKOFF),
        _ => draft
            .reason_if(row.is_some_and(|it| it.next == next), TOLD_PROBE_BEFORE_NEXT)
            .reason(TOLD_PROBE_WHY),
    })
}

/// Returns whether [`probe_sent`] reports `message`.
pub(super) fn is_probe(step: &StepContext, message: &MessageView) -> bool {
    message.kind == MessageType::MsgApp
        && step.is_rule_enabled(Rule::LogMatchingCheck)
        && is_headed_for_rejection(step, message)
}

/// Returns whether the receiver of a `MsgApp` will reject it, unless something intervenes.
fn is_headed_for_rejection(step: &StepContext, append: &MessageView) -> bool {
    let Some(follower) = step.node(append.to) else {
        return false;
    };
    let is_checked = step.can_receive(follower, append.from)
        && append.term >= follower.term
        && append.index > follower.log.committed.max(follower.log.snapshot.0);
    if !is_checked || step.term_at(follower.id, append.index) == Some(append.log_term) {
        return false;
    }
    // In the Replicate state, the previous entry is usually in a message that is still in flight.
    // A message that was sent later does not help, because it usually arrives later too.
    let supplies_entry = |earlier: &MessageView| {
        let has_entry = |(first, last)| (first..=last).contains(&append.index);
        (earlier.from, earlier.to) == (append.from, append.to)
            && earlier.id < append.id
            && (earlier.kind == MessageType::MsgSnap || earlier.entries.is_some_and(has_entry))
    };
    let in_flight = step.lab.messages();
    // A message that follows a lost one of the same step is a part of that batch, and no probe.
    let of_step = step.events.iter().filter_map(|event| match event {
        Event::Network(NetworkEvent::Sent { message }) => Some(message),
        _ => None,
    });
    !in_flight.iter().chain(&follower.host.inbox).chain(of_step).any(supplies_entry)
}

/// Describes a follower that rejects a `MsgApp`, and the hint that it computes.
pub(super) fn append_rejected(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::AppRejected { follower, .. }) = *event else {
        return None;
    };
    // No report says that a leader sends its commit index, so this one introduces the message.
    let append = Action::containing(step, event).message_to(follower);
    let is_empty = step.lab.recording().is_none() && append.is_some_and(|it| it.entries.is_none());
    let is_held_back = step.node(follower).is_some_and(responses_wait_for_disk);
    let mut draft = rejection(step, event)?;
    if let Some((first, last)) = append.and_then(|it| lost_before(step, event, it)) {
        let carried = Arg::Indexes(first, last);
        draft = draft.with_args(typed_args![carried]).first_reason(TOLD_REJECTS_AFTER_LOSS);
    }
    draft.reasons.extend(hint_sentence(step, event).map(|it| vec![it]));
    Some(
        draft
            .reason_if(is_held_back, TOLD_REJECTION_WAITS)
            .reason_if(is_empty, TOLD_REJECTED_EMPTY)
            .suggest_step(TOLD_FORWARD),
    )
}

/// Returns the entries of a lost `MsgApp` that would have continued the log which is too short for
/// the `rejected` one.
fn lost_before(
    step: &StepContext,
    event: &Event,
    rejected: &MessageView,
) -> Option<(Index, Index)> {
    let missing = Action::containing(step, event).last_index(rejected.to)? + 1;
    let route = |it: &MessageView| (it.kind, it.from, it.to, it.term);
    let earlier =
        step.recent_losses().filter(|it| route(it) == route(rejected) && it.id < rejected.id);
    let mut lost = earlier.filter_map(|it| it.entries);
    lost.find(|(first, last)| missing <= rejected.index && (*first..=*last).contains(&missing))
}

/// Describes the comparison that makes a follower reject a `MsgApp`.
pub(super) fn rejection(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::AppRejected {
        follower,
        leader,
        index,
        leader_term,
        follower_term,
        hint,
        hint_term,
    }) = event
    else {
        return None;
    };
    let last = Action::containing(step, event).last_index(*follower).unwrap_or(*hint);
    let args = typed_args![
        node = follower,
        leader,
        index,
        theirs = leader_term,
        own = follower_term.unwrap_or(0),
        last,
        hint,
        hint_term
    ];
    let (headline, reason) = match follower_term {
        Some(_) => (TOLD_REFUSES_APPEND, TOLD_REFUSES_APPEND_WHY),
        None => (TOLD_TOO_SHORT, TOLD_TOO_SHORT_WHY),
    };
    Some(draft(step, headline, args).at(&[*index, last, *hint]).reason(reason))
}

/// Describes the hint of a rejection by itself.
pub(super) fn hint(step: &StepContext, event: &Event) -> Option<Draft> {
    let mut draft = Draft::new(TOLD_FOLLOW_HINT, &rejection(step, event)?.args);
    draft.reasons.extend(hint_sentence(step, event).map(|it| vec![it]));
    Some(draft)
}

/// Returns the sentence that says how a follower has found its hint, if it has one.
fn hint_sentence(step: &StepContext, event: &Event) -> Option<Key> {
    let Event::Log(LogEvent::AppRejected { follower, hint, hint_term, .. }) = *event else {
        return None;
    };
    let is_last = Action::containing(step, event).last_index(follower).unwrap_or(hint) == hint;
    if hint_term > 0 { Some(TOLD_HINT) } else { (hint > 0 && is_last).then_some(TOLD_HINT_LAST) }
}

/// Describes a follower that answers a `MsgApp` from before its commit index without looking at its
/// log. The paper has no such case.
pub(super) fn old_append_answered(step: &StepContext, event: &Event) -> Option<Draft> {
    let is_modelled = step.depth == Depth::Etcd && step.lab.recording().is_none();
    is_modelled.then(|| old_append(step, event)).flatten()
}

/// Like [`old_append_answered`], in either view.
pub(super) fn old_append(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    if message.kind != MessageType::MsgApp {
        return None;
    }
    let action = Action::containing(step, event);
    let committed = action.committed_before(message.to)?;
    let is_handled = message.term >= action.term_before(message.to)?
        && step.node(message.to)?.role != StateType::Leader;
    is_handled.then(|| {
        let (node, leader) = (message.to, message.from);
        let args = typed_args![node, leader, index = message.index, committed];
        draft(step, TOLD_OLD_APPEND, args).at(&[message.index]).reason(TOLD_OLD_APPEND_WHY)
    })
}

/// Describes a `MsgAppResp` in flight that reports a rejection.
pub(super) fn rejection_sent(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Sent { message }) = event else {
        return None;
    };
    if message.kind != MessageType::MsgAppResp || !message.reject {
        return None;
    }
    let args = typed_args![
        node = message.from,
        leader = message.to,
        hint = message.reject_hint,
        hint_term = message.log_term
    ];
    let headline = match step.depth {
        Depth::Etcd => TOLD_REJECTION_SENT,
        Depth::Paper => TOLD_REJECTION_SENT_PAPER,
    };
    let reason = match (message.reject_hint, message.log_term) {
        (0, 0) if step.lab.probe() == ProbeStrategy::Decrement => TOLD_REJECTION_NO_HINT,
        (0, 0) => TOLD_HINT_ZERO,
        (_, 0) => TOLD_REJECTION_HINT_INDEX,
        _ => TOLD_REJECTION_HINT,
    };
    // A trace can come from an implementation whose hints mean something else.
    let has_etcd_hints = step.lab.recording().is_none();
    let is_in_flight = step.lab.messages().iter().any(|it| it.id == message.id);
    let is_next = is_in_flight && is_only_exchange(step, [message.from, message.to]);
    let suggestion = if is_next { TOLD_REFUSES_NEXT } else { TOLD_FORWARD };
    let draft = draft(step, headline, args).at(&[message.reject_hint]);
    Some(draft.reason_if(has_etcd_hints, reason).suggest_step(suggestion))
}

/// Describes a leader that lowers a follower's `Next` after a rejection, or ignores a stale one.
pub(super) fn next_lowered(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(
        handled @ LogEvent::RejectHandled {
            leader,
            follower,
            rejected,
            hint,
            hint_term,
            search,
            state,
            next_before,
            next_after,
            ..
        },
    ) = event
    else {
        return None;
    };
    let args = typed_args![
        leader,
        node = follower,
        index = rejected,
        before = next_before,
        next = next_after,
        matched = next_after.saturating_sub(1),
        hint,
        hint_term,
        search
    ];
    let draft = |headline| draft(step, headline, args).at(&[*rejected, *hint]);
    let case = BackoffCase::of_event(handled)?;
    let reason = match case {
        BackoffCase::Stale => return Some(draft(TOLD_BACK_STALE).reason(why_stale(*state))),
        BackoffCase::ToMatch => TOLD_BACK_SURE_WHY,
        BackoffCase::AboveMatch => TOLD_BACK_LIMITED,
        BackoffCase::Decrement => TOLD_BACK_ONE_PAPER,
        BackoffCase::ToStart => TOLD_BACK_TO_START,
        BackoffCase::ByOne => TOLD_BACK_ONE_WHY,
        BackoffCase::Searched => TOLD_BACK_SEARCHED,
        BackoffCase::ToHint => TOLD_BACK_HINT,
    };
    let headline = match next_before.saturating_sub(*next_after) {
        0 => TOLD_BACK_NONE,
        _ if case == BackoffCase::ToMatch => TOLD_BACK_SURE,
        1 => TOLD_BACK_ONE,
        _ => TOLD_BACK,
    };
    // `Next` moves in this state too, but the leader sends no probe.
    if *state == ProgressState::Snapshot {
        return Some(draft(headline).reason(TOLD_STALE_DURING_SNAPSHOT));
    }
    // A snapshot moves `Next` again in the same call, so the diagram never shows `next_after`.
    let is_snapshot = |line: &RaftEvent| matches!(line, RaftEvent::SentSnapshot { .. });
    if let Some(RaftEvent::SentSnapshot { snapshot, first_index, .. }) =
        Action::containing(step, event).find_logged(is_snapshot)
    {
        let draft = draft(TOLD_BACK_SNAPSHOT)
            .with_args(typed_args![
                first = first_index,
                stored = snapshot.index,
                after = snapshot.index + 1
            ])
            .reason_if(next_after < first_index, TOLD_BACK_SNAPSHOT_WHY)
            .reason(TOLD_NEEDS_SNAPSHOT_MOVES);
        let draft = progress::with_reaction_to_rejection(step, event, draft, *leader, *follower);
        return Some(draft.etcd_reason(step, TOLD_ENTERS_SNAPSHOT));
    }
    // Unless it loses data, a follower never rejects an index that it has acknowledged.
    let rows = Action::containing(step, event).progress(event, *leader, *follower);
    let is_empty = step.node(*follower).is_some_and(|it| it.log.last == 0);
    let is_next = is_only_exchange(step, [*leader, *follower]);
    let is_late = rows.is_some_and(|(row, _)| *rejected <= row.matched);
    Some(
        draft(headline)
            .reason(reason)
            .reason_if(headline == TOLD_BACK && step.depth == Depth::Paper, TOLD_PAPER_BY_ONE)
            .reason_if(case == BackoffCase::ToStart && is_empty, TOLD_LOG_EMPTY)
            .reason_if(is_late, TOLD_LATE_REJECTION)
            .suggest_step(if is_next { TOLD_BACK_NEXT } else { TOLD_FORWARD }),
    )
}

/// Returns whether only these two nodes exchange more than heartbeats, so that the next steps are
/// about them.
fn is_only_exchange(step: &StepContext, pair: [NodeId; 2]) -> bool {
    let is_own = |it: &MessageView| pair.contains(&it.from) && pair.contains(&it.to);
    step.lab.messages().iter().all(|it| it.kind.is_heartbeat() || is_own(it))
}

/// Returns the reason why a leader ignores a rejection while the `Progress` is in `state`.
fn why_stale(state: ProgressState) -> Key {
    match state {
        ProgressState::Probe => TOLD_BACK_STALE_WHY,
        ProgressState::Replicate => TOLD_BACK_STALE_MATCHED,
        ProgressState::Snapshot => TOLD_STALE_DURING_SNAPSHOT,
    }
}
