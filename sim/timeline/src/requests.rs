//! Tracks when each client request of a run started and ended, and with which result.
use crate::step_summaries::partition_point;
use cluster::event::{ClientEvent, Event};
use cluster::input::RequestId;
use imbl::Vector;
use litemap::LiteMap;
use raft_core::NodeId;

/// How a client request ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestResult {
    /// The client received a valid response.
    Answered,
    /// A read returned a value other than the newest committed one.
    Stale,
    /// The request failed and certainly had no effect.
    Failed,
    /// The client received no response, so it does not know whether the request took effect.
    Unknown,
}

/// The range of positions in which a client request was in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestSpan {
    /// The id that the cluster gave the request.
    pub id: RequestId,
    /// The node that the request was first sent to.
    pub node: NodeId,
    /// The position of the step in which the request was sent.
    pub from: usize,
    /// The position at which the request ended, and its result. `None` if the request is still in
    /// progress at the end of the recorded run.
    pub end: Option<(usize, RequestResult)>,
}

/// The client requests of a run, in the order in which they were sent.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RequestSpans {
    spans: Vector<RequestSpan>,
    /// The index in `spans` of each request that is still in progress.
    in_progress: LiteMap<RequestId, usize>,
}

impl RequestSpans {
    /// Records an event of the step that led to `position`.
    pub(crate) fn record(&mut self, position: usize, event: &Event) {
        let Event::Client(event) = event else { return };
        let (request, result) = match event {
            ClientEvent::RequestSent { request, node, .. } => {
                self.in_progress.insert(*request, self.spans.len());
                self.spans.push_back(RequestSpan {
                    id: *request,
                    node: *node,
                    from: position,
                    end: None,
                });
                return;
            }
            ClientEvent::RequestRetried { .. } => return,
            ClientEvent::RequestAnswered { request, stale, .. } => match stale {
                Some(_) => (request, RequestResult::Stale),
                None => (request, RequestResult::Answered),
            },
            ClientEvent::RequestFailed { request, .. } => (request, RequestResult::Failed),
            ClientEvent::RequestUnknown { request, .. } => (request, RequestResult::Unknown),
        };
        let index = self.in_progress.remove(request);
        if let Some(span) = index.and_then(|index| self.spans.get_mut(index)) {
            span.end = Some((position, result));
        }
    }

    /// Discards everything that happened after `position`. Requests that ended later are in
    /// progress again.
    pub(crate) fn truncate(&mut self, position: usize) {
        let kept = partition_point(&self.spans, |span| span.from <= position);
        self.spans.truncate(kept);
        self.in_progress.retain(|_, index| *index < kept);
        for index in 0..kept {
            let RequestSpan { id, end, .. } = self.spans[index];
            if end.is_some_and(|(end, _)| end > position) {
                self.spans[index].end = None;
                self.in_progress.insert(id, index);
            }
        }
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = RequestSpan> + '_ {
        self.spans.iter().copied()
    }
}
