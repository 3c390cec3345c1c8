//! Headline rules for lost messages.

use super::vocabulary::{self, message_name};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, LossReason, NetworkEvent};
use cluster::view::MessageView;
use i18n::keys::*;
use raft_core::MessageType;
use status::Links;

/// Describes entries that the network loses at random. That matters more than their sending.
pub(super) fn entries_lost(step: &StepContext, event: &Event) -> Option<Draft> {
    let (message, reason) = notable_loss(step, event)?;
    let has_entries = message.kind == MessageType::MsgApp && message.entries.is_some();
    (has_entries && reason == LossReason::Chance).then(|| loss(step, message, reason))
}

/// Describes a lost message. The copies of a broadcast that are lost on cut links share a report.
pub(super) fn message_lost(step: &StepContext, event: &Event) -> Option<Draft> {
    let (message, reason) = notable_loss(step, event)?;
    let receiver_of_copy = |event: &Event| {
        let (other, reason) = notable_loss(step, event)?;
        let is_copy = (other.from, other.kind) == (message.from, message.kind);
        (is_copy && reason == LossReason::Cut).then_some(other.to)
    };
    let receivers = step
        .node_ids_where(&|node| step.any_event(|event| receiver_of_copy(event) == Some(node.id)));
    let draft = loss(step, message, reason);
    if reason == LossReason::Cut && receivers.len() > 1 {
        let draft = draft.covering(step, &|event| receiver_of_copy(event).is_some());
        return Some(draft.with_receivers(receivers.len()).with_args(typed_args![to = receivers]));
    }
    Some(draft)
}

/// Describes the loss of one message, whether or not the narration mentions it.
pub(super) fn loss(step: &StepContext, message: &MessageView, reason: LossReason) -> Draft {
    let args = typed_args![
        from = message.from,
        to = message.to,
        messages = Arg::Messages(vec![message.id]),
        message = message_name(step, message.kind)
    ];
    let draft = vocabulary::draft(step, TOLD_LOST, args);
    match reason {
        LossReason::Cut => draft.reason(TOLD_LOST_CUT),
        LossReason::Down => draft.reason(TOLD_LOST_DOWN),
        LossReason::QueueFull => draft.reason(TOLD_LOST_QUEUE),
        LossReason::Dropped => with_contents(draft, message).reason(TOLD_LOST_DROPPED),
        LossReason::Chance if Links::of(&step.lab.links()).is_cut(message.from, message.to) => {
            draft.reason(TOLD_LOST_ALL)
        }
        LossReason::Chance if is_partly_lost(step, message) => {
            with_contents(draft, message).reason(TOLD_LOST_SOME)
        }
        LossReason::Chance => with_contents(draft, message).reason(TOLD_LOST_NETWORK),
        LossReason::Unrecorded => draft,
    }
}

/// Returns whether the step has sent another message like the `lost` one, which is in flight.
fn is_partly_lost(step: &StepContext, lost: &MessageView) -> bool {
    let in_flight = step.lab.messages();
    step.any_event(|event| {
        matches!(event, Event::Network(NetworkEvent::Sent { message })
            if (message.kind, message.from, message.to) == (lost.kind, lost.from, lost.to)
                && in_flight.iter().any(|it| it.id == message.id))
    })
}

/// Adds what a lost `MsgApp` would have told its receiver.
fn with_contents(draft: Draft, message: &MessageView) -> Draft {
    match (message.kind, message.entries) {
        (MessageType::MsgApp, Some((first, last))) => {
            let args = typed_args![carried = Arg::Indexes(first, last)];
            draft.with_args(args).at(&[first, last]).reason(TOLD_LOST_ENTRIES)
        }
        (MessageType::MsgApp, None) => {
            draft.with_args(typed_args![commit = message.commit]).reason(TOLD_LOST_ONLY_COMMIT)
        }
        _ => draft,
    }
}

/// Returns the message that `event` loses and the reason, unless the loss is not worth a report.
///
/// A lost heartbeat counts only if it was dropped manually. A cut link or a crashed node also
/// loses every commit update, and the requests of every election that a candidate cannot win,
/// which the report of that election has already said.
fn notable_loss<'a>(step: &StepContext, event: &'a Event) -> Option<(&'a MessageView, LossReason)> {
    let Event::Network(NetworkEvent::Lost { message, reason }) = event else {
        return None;
    };
    let is_lasting = matches!(reason, LossReason::Cut | LossReason::Down);
    let is_expected = match message.kind {
        MessageType::MsgHeartbeat | MessageType::MsgHeartbeatResp => *reason != LossReason::Dropped,
        MessageType::MsgApp => is_lasting && message.entries.is_none(),
        MessageType::MsgVote | MessageType::MsgPreVote => {
            let cannot_win = |candidate| !step.reachable_voters(candidate).is_quorum;
            is_lasting && step.node(message.from).is_some_and(cannot_win)
        }
        _ => false,
    };
    (!is_expected).then_some((message, *reason))
}
