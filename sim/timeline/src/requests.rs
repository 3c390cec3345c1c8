//! Client requests over a whole line: in which steps they started and ended, and how.
use crate::marks::partition_point;
use cluster::event::{ClientEvent, Event};
use cluster::input::RequestId;
use cluster::log_tail::truncate;
use imbl::Vector;
use raft_core::NodeId;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestFate {
    Answered,
    /// A read returned another value than the newest committed one.
    Stale,
    /// It certainly had no effect.
    Failed,
    /// It ended without an answer.
    Unknown,
}

/// The span of a line in which a request was open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestSpan {
    pub id: RequestId,
    /// The node that it was first sent to.
    pub node: NodeId,
    /// Position of the step in which it was sent.
    pub from: usize,
    /// Position of the step in which it ended, and how; `None` while it is open.
    pub end: Option<(usize, RequestFate)>,
}

/// The requests of a line, in order of sending.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RequestSpans {
    spans: Vector<RequestSpan>,
    /// Indexes in `spans` of the open requests.
    open: BTreeMap<RequestId, usize>,
}

impl RequestSpans {
    /// Records an event of the step that led to `position`.
    pub(crate) fn record(&mut self, position: usize, event: &Event) {
        let Event::Client(event) = event else { return };
        let (request, fate) = match event {
            ClientEvent::RequestSent { request, node, .. } => {
                self.open.insert(*request, self.spans.len());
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
                Some(_) => (request, RequestFate::Stale),
                None => (request, RequestFate::Answered),
            },
            ClientEvent::RequestFailed { request, .. } => (request, RequestFate::Failed),
            ClientEvent::RequestUnknown { request, .. } => (request, RequestFate::Unknown),
        };
        let index = self.open.remove(request);
        if let Some(span) = index.and_then(|index| self.spans.get_mut(index)) {
            span.end = Some((position, fate));
        }
    }

    /// Removes everything after `position`.
    pub(crate) fn truncate(&mut self, position: usize) {
        let kept = partition_point(&self.spans, |span| span.from <= position);
        truncate(&mut self.spans, kept);
        self.open.retain(|_, index| *index < kept);
        for index in 0..kept {
            let RequestSpan { id, end, .. } = self.spans[index];
            if end.is_some_and(|(end, _)| end > position) {
                self.spans[index].end = None;
                self.open.insert(id, index);
            }
        }
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = RequestSpan> + '_ {
        self.spans.iter().copied()
    }
}
