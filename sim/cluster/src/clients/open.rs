//! A request without an answer yet: what it waits for, and how it ends.
use crate::event::{ClientEvent, Event, RetryReason};
use crate::view::{RequestOutcome, RequestView};
use raft_core::Index;
use std::sync::Arc;

/// What a request waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Wait {
    /// Its command to be applied on the node that it was sent to.
    Entry,
    /// The index of its read from raft.
    ReadState,
    /// The node to have applied up to the index.
    Applied(Index),
    /// Its next attempt.
    Retry(RetryReason),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OpenRequest {
    pub(crate) view: RequestView,
    pub(crate) wait: Wait,
    /// When it times out or is retried, ms.
    pub(super) due_ms: Option<u64>,
    /// Whether raft accepted its command once, so that it may take effect.
    pub(crate) may_be_done: bool,
}

impl OpenRequest {
    pub(crate) fn text(&self) -> Arc<str> {
        Arc::from(self.view.request.to_string())
    }

    /// The event that reports its end.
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
