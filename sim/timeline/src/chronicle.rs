//! The data of the painted strip: the role of every node over time, and every message from its sender to its receiver;
//! for the whole recorded line, without replay.
use crate::lab::Lab;
use crate::marks::partition_point;
use crate::requests::{RequestSpan, RequestSpans};
use cluster::event::{Event, LossReason, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::MessageId;
use cluster::log_tail::truncate;
use cluster::view::MessageView;
use imbl::Vector;
use raft_core::{MessageType, NodeId, StateType, Term};
use std::collections::BTreeMap;
use std::ops::Range;

/// A period of a node in one state; it ends where the next one starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// First position, inclusive.
    pub from: usize,
    /// Its role; Follower while it is down.
    pub role: StateType,
    /// Its term; the term on the disk while it is down.
    pub term: Term,
    pub up: bool,
}

/// How a message ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Delivered,
    Lost(LossReason),
}

/// A message that was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    pub id: MessageId,
    pub kind: MessageType,
    pub from: NodeId,
    pub to: NodeId,
    pub reject: bool,
    /// Position of the step that sent it.
    pub sent: usize,
    /// Position of the step in which it ended, and how; `None` while it is in flight.
    pub end: Option<(usize, Fate)>,
}

/// The messages of a line, in order of sending.
#[derive(Clone, Copy, Debug)]
pub struct Flights<'a>(&'a Vector<Flight>);

impl<'a> Flights<'a> {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.len() == 0
    }

    /// The messages within a range of indexes, in order; missing ones are left out.
    pub fn range(
        &self,
        indexes: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = Flight> + use<'a> {
        let flights = self.0;
        (indexes.start..indexes.end.min(flights.len())).map(|index| flights[index])
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = Flight> + use<'a> {
        self.range(0..self.len())
    }

    /// Index of the first message that does not satisfy `before`; those that do come first.
    pub fn partition_point(&self, before: impl Fn(&Flight) -> bool) -> usize {
        partition_point(self.0, before)
    }
}

/// Roles, messages and requests over a whole line.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chronicle {
    /// Periods per node, in order of time; never empty for a node that exists.
    spans: BTreeMap<NodeId, Vec<Span>>,
    /// Messages in order of sending.
    flights: Vector<Flight>,
    /// Indexes in `flights` of the messages that are still in flight.
    open: BTreeMap<MessageId, usize>,
    asked: RequestSpans,
}

impl Chronicle {
    /// The chronicle of a line that starts with `lab`.
    pub(super) fn new(lab: &Lab) -> Self {
        let mut chronicle = Self::default();
        for node in lab.nodes() {
            let span = chronicle.span_from(0, node.id);
            (span.role, span.term, span.up) = (node.role, node.term, node.up);
        }
        for message in lab.messages() {
            chronicle.sent(0, &message);
        }
        chronicle
    }

    /// All nodes, in order of id.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.spans.keys().copied()
    }

    /// The periods of a node, in order; empty for an unknown node.
    pub fn spans(&self, node: NodeId) -> &[Span] {
        self.spans.get(&node).map_or(&[], Vec::as_slice)
    }

    /// All messages that were sent, in order of sending.
    pub fn flights(&self) -> Flights<'_> {
        Flights(&self.flights)
    }

    /// Client requests, in order of sending.
    pub fn asked(&self) -> impl DoubleEndedIterator<Item = RequestSpan> + '_ {
        self.asked.iter()
    }

    /// Records the events of the step that led to `position`.
    pub(super) fn record(&mut self, position: usize, events: &[Event]) {
        for event in events {
            self.asked.record(position, event);
            match event {
                Event::Node(NodeEvent::TermChanged { node, to, .. }) => {
                    self.span_from(position, *node).term = *to;
                }
                Event::Node(NodeEvent::RoleChanged { node, term, to, .. }) => {
                    let span = self.span_from(position, *node);
                    (span.role, span.term) = (*to, *term);
                }
                Event::Machine(MachineEvent::Crashed { node, .. }) => {
                    let span = self.span_from(position, *node);
                    (span.up, span.role) = (false, StateType::Follower);
                }
                Event::Machine(MachineEvent::NodeAdded { node }) => {
                    self.span_from(position, *node);
                }
                Event::Machine(MachineEvent::DiskLost { node }) => {
                    self.span_from(position, *node).term = 0;
                }
                Event::Machine(MachineEvent::Restarted { node, term, .. }) => {
                    let span = self.span_from(position, *node);
                    (span.up, span.term) = (true, *term);
                }
                Event::Network(NetworkEvent::Sent { message })
                | Event::Network(NetworkEvent::Duplicated { message, .. }) => {
                    self.sent(position, message);
                }
                Event::Network(NetworkEvent::Delivered { message }) => {
                    self.ended(position, message, Fate::Delivered)
                }
                Event::Network(NetworkEvent::Lost { message, reason }) => {
                    self.ended(position, message, Fate::Lost(*reason));
                }
                _ => {}
            }
        }
    }

    /// Removes everything after `position`.
    pub(super) fn truncate(&mut self, position: usize) {
        self.asked.truncate(position);
        self.spans.retain(|_, spans| {
            spans.retain(|span| span.from <= position);
            !spans.is_empty()
        });
        let kept = partition_point(&self.flights, |flight| flight.sent <= position);
        truncate(&mut self.flights, kept);
        self.open.retain(|_, index| *index < kept);
        for index in 0..kept {
            let Flight { id, end, .. } = self.flights[index];
            if end.is_some_and(|(end, _)| end > position) {
                self.flights[index].end = None;
                self.open.insert(id, index);
            }
        }
    }

    /// The period of a node that starts at a position; a new one is a copy of the last. A step has at most one.
    fn span_from(&mut self, from: usize, node: NodeId) -> &mut Span {
        let first = Span {
            from,
            role: StateType::Follower,
            term: 0,
            up: true,
        };
        let spans = self.spans.entry(node).or_default();
        let last = spans.last().copied().unwrap_or(first);
        spans.pop_if(|last| last.from == from);
        spans.push_mut(Span { from, ..last })
    }

    fn sent(&mut self, position: usize, message: &MessageView) {
        self.open.insert(message.id, self.flights.len());
        self.flights.push_back(Flight {
            id: message.id,
            kind: message.kind,
            from: message.from,
            to: message.to,
            reject: message.reject,
            sent: position,
            end: None,
        });
    }

    fn ended(&mut self, position: usize, message: &MessageView, fate: Fate) {
        if !self.open.contains_key(&message.id) {
            self.sent(position, message);
        }
        let index = self.open.remove(&message.id);
        if let Some(flight) = index.and_then(|index| self.flights.get_mut(index)) {
            flight.end = Some((position, fate));
        }
    }
}
