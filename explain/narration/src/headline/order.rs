//! Orders the events of a step so that causes precede their effects.
//!
//! The simulator lists the lines that raft logged in a call before the call's state changes, and
//! lists the state changes by kind. Neither is the order in which they happened.

use super::action::{Action, logged};
use super::votes;
use crate::step_context::StepContext;
use cluster::event::{Event, LabEvent, LogEvent, NetworkEvent};
use raft_core::MessageType::{MsgAppResp, MsgHeartbeatResp};
use raft_core::RaftEvent;

/// The parts of a call to raft, in the order in which they run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    /// The node handles the term of the message.
    Term,
    /// The node handles the rejection in the message, or applies a membership change.
    Input,
    /// The leader updates its `Progress` for the sender of a response.
    SenderProgress,
    Other,
    /// The node acts on its new state.
    Consequence,
    /// The simulator checks the invariants.
    Check,
}

/// The start of an event's [`Action`], its phase in that action, and its position in the step.
pub(super) type Rank = (usize, Phase, usize);

/// Returns a key that orders the event at position `at` by when it happened.
pub(super) fn causal_rank(step: &StepContext, at: usize) -> Rank {
    let event = &step.events[at];
    let action = Action::containing(step, event);
    let start = action.positions().start;
    let message = match action.events {
        [Event::Network(NetworkEvent::Delivered { message }), ..] => Some(message),
        _ => None,
    };
    let response = message.filter(|it| matches!(it.kind, MsgAppResp | MsgHeartbeatResp));
    let responder = response.map(|it| it.from);
    let phase = match event {
        _ if message.is_some() && votes::is_term_or_role_change(event) => Phase::Term,
        Event::Log(LogEvent::RejectHandled { .. } | LogEvent::ConfChanged { .. }) => Phase::Input,
        Event::Log(
            LogEvent::ProgressChanged { follower, .. } | LogEvent::Resumed { follower, .. },
        ) if responder == Some(*follower) => Phase::SenderProgress,
        Event::Lab(LabEvent::Violated { .. }) => Phase::Check,
        _ if logged(event).is_some_and(is_consequence) => Phase::Consequence,
        _ => Phase::Other,
    };
    (start, phase, at)
}

fn is_consequence(line: &RaftEvent) -> bool {
    matches!(
        line,
        RaftEvent::BecameLeader { .. }
            | RaftEvent::SentSnapshot { .. }
            | RaftEvent::SnapshotToInactive { .. }
            | RaftEvent::TimeoutNowAfterAppend { .. }
    )
}
