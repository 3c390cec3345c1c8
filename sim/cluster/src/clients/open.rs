//! A client request that has not finished yet.
use crate::event::{ClientEvent, Event, RetryReason};
use crate::view::{RequestOutcome, RequestView};
use raft_core::Index;
use std::sync::Arc;

/// The condition that an open request is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The write is blocked, and its node has to pass it to raft.
    Propc,
    /// The node that received the write has to apply its entry.
    Entry,
    /// Raft has to return the read index. A request of any kind that was sent to a paused node also
    /// waits in this state, until the node resumes.
    ReadState,
    /// The node has to apply the entries up to this read index.
    Applied(Index),
    /// The delay before the next attempt has to pass.
    Retry(RetryReason),
}

/// A request that has not finished yet.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OpenRequest {
    pub(crate) view: RequestView,
    pub(crate) wait: Wait,
    /// The virtual time at which the request times out or is retried, in ms.
    pub(super) due_ms: Option<u64>,
    /// Whether raft accepted the command or an attempt timed out, so that it might still take
    /// effect.
    pub(crate) may_take_effect: bool,
}

impl OpenRequest {
    pub(crate) fn text(&self) -> Arc<str> {
        Arc::from(self.view.request.to_string())
    }

    /// Returns the event that reports the outcome of the request.
    pub(super) fn end_event(&self, outcome: &RequestOutcome) -> Event {
        let (request, node, text) = (self.view.id, self.view.node, self.text());
        Event::Client(match outcome {
            RequestOutcome::Answered {
                reply,
                index,
                stale,
            } => ClientEvent::RequestAnswered {
                request,
                node,
                text,
                reply: reply.clone(),
                index: *index,
                stale: stale.clone(),
            },
            RequestOutcome::Failed => ClientEvent::RequestFailed {
                request,
                node,
                text,
            },
            RequestOutcome::Unknown { reason } => ClientEvent::RequestUnknown {
                request,
                node,
                text,
                reason: *reason,
            },
        })
    }
}
