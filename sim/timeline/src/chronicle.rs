//! An index of node roles, messages and client requests over the whole recorded run. The web app
//! draws the timeline from it without replaying any step.
use crate::changes::{Changes, Variable};
use crate::lab::Lab;
use crate::requests::{RequestSpan, RequestSpans};
use crate::step_summaries::partition_point;
use cluster::event::{
    Event, LabEvent, LogEvent, LossReason, MachineEvent, NetworkEvent, NodeEvent,
};
use cluster::input::MessageId;
use cluster::view::MessageView;
use imbl::Vector;
use litemap::LiteMap;
use raft_core::{Index, MessageType, NodeId, StateType, Term};
use std::collections::BTreeMap;
use std::ops::Range;

/// A period in which a node's role, term and process state stay the same. It ends where the node's
/// next span starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The first position of the span.
    pub from: usize,
    /// The node's role. A node that is down counts as a follower.
    pub role: StateType,
    /// The node's term. While the node is down, this is the term on its disk.
    pub term: Term,
    /// Whether the node's process is running.
    pub up: bool,
}

/// How the transmission of a message ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageOutcome {
    /// The message reached its receiver.
    Delivered,
    /// The message was lost for this reason.
    Lost(LossReason),
}

/// The transmission of one message, from the step that sent it to its delivery or loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The id that the network gave the message.
    pub id: MessageId,
    /// The Raft message type.
    pub kind: MessageType,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Whether the message is a rejection.
    pub reject: bool,
    /// The position of the step that sent the message.
    pub sent: usize,
    /// The position at which the message was delivered or lost, and which of the two happened.
    /// `None` if the message is still in flight at the end of the recorded run.
    pub end: Option<(usize, MessageOutcome)>,
}

/// A message that was lost. Unlike a [`Flight`], it has the content of the message.
#[derive(Clone, Debug, PartialEq)]
pub struct Loss {
    /// The position of the step in which the message was lost.
    pub position: usize,
    /// The lost message.
    pub message: MessageView,
    /// Why it was lost.
    pub reason: LossReason,
}

/// The messages of a run, in the order in which they were sent.
#[derive(Clone, Copy, Debug)]
pub struct Flights<'a>(&'a Vector<Flight>);

impl<'a> Flights<'a> {
    /// Returns the number of messages.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns whether no message was sent.
    pub fn is_empty(&self) -> bool {
        self.0.len() == 0
    }

    /// Iterates over the messages with these indexes. Indexes past the end are ignored.
    pub fn range(
        &self,
        indexes: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = Flight> + use<'a> {
        let flights = self.0;
        (indexes.start..indexes.end.min(flights.len())).map(|index| flights[index])
    }

    /// Iterates over all messages.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = Flight> + use<'a> {
        self.range(0..self.len())
    }

    /// Returns the index of the first message for which `before` is false. All messages for which
    /// it is true must come first.
    pub fn partition_point(&self, before: impl Fn(&Flight) -> bool) -> usize {
        partition_point(self.0, before)
    }
}

/// The node roles, messages and client requests of the whole recorded run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chronicle {
    /// The spans of each node, oldest first. No list is empty.
    spans: LiteMap<NodeId, Vec<Span>>,
    /// The positions at which the pauses of each node began and ended, in turn.
    /// No list is empty.
    pauses: LiteMap<NodeId, Vec<usize>>,
    /// All messages, in the order in which they were sent.
    flights: Vector<Flight>,
    /// The index in `flights` of each message that is still in flight.
    in_flight: BTreeMap<MessageId, usize>,
    /// All lost messages, oldest first.
    losses: Vector<Loss>,
    /// The positions at which the clock was turned on or off, in order.
    clock_changes: Vec<usize>,
    requests: RequestSpans,
    /// Each position at which a log grew longer than any before it, with its last index.
    longest_logs: Vector<(usize, Index)>,
    changes: Changes,
}

impl Chronicle {
    /// Creates the chronicle of a run that starts with `lab`.
    pub(super) fn new(lab: &Lab) -> Self {
        let mut chronicle = Self::default();
        for node in lab.nodes() {
            let span = chronicle.span_starting_at(0, node.id);
            (span.role, span.term, span.up) = (node.role, node.term, node.up);
            chronicle.record_pause(0, node.id, node.paused);
            chronicle.record_log_length(0, node.log.last);
        }
        for message in lab.messages() {
            chronicle.record_send(0, &message);
        }
        chronicle
    }

    /// Iterates over the ids of all nodes, in ascending order.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.spans.keys().copied()
    }

    /// Returns the spans of a node, oldest first. The slice is empty for an unknown node.
    pub fn spans(&self, node: NodeId) -> &[Span] {
        self.spans.get(&node).map_or(&[], Vec::as_slice)
    }

    /// Returns where the pauses of a node began and ended, up to `position` and in order.
    pub fn pause_changes_until(&self, node: NodeId, position: usize) -> &[usize] {
        let changes = self.pauses.get(&node).map_or(&[][..], Vec::as_slice);
        &changes[..changes.partition_point(|at| *at <= position)]
    }

    /// Returns whether a node's process is paused at a position.
    pub fn is_paused(&self, node: NodeId, position: usize) -> bool {
        self.pause_changes_until(node, position).len() % 2 == 1
    }

    /// Returns all messages, in the order in which they were sent.
    pub fn flights(&self) -> Flights<'_> {
        Flights(&self.flights)
    }

    /// Iterates over the client requests, in the order in which they were sent.
    pub fn requests(&self) -> impl DoubleEndedIterator<Item = RequestSpan> + '_ {
        self.requests.iter()
    }

    /// Iterates over the messages that were lost up to and including `position`, newest first. It
    /// ends at the last change of the clock, across which virtual time does not tell their age.
    pub fn losses_until(&self, position: usize) -> impl Iterator<Item = &Loss> {
        let count = partition_point(&self.losses, |loss| loss.position <= position);
        let start = self.clock_changes.iter().rfind(|at| **at <= position).map_or(0, |at| *at);
        let losses = (0..count).rev().map(|index| &self.losses[index]);
        losses.take_while(move |loss| loss.position >= start)
    }

    /// Returns the highest index that any log reaches in the run.
    pub fn longest_log(&self) -> Index {
        self.longest_logs.back().map_or(0, |(_, last)| *last)
    }

    /// Returns the highest index that any log has reached up to a position.
    pub fn longest_log_until(&self, position: usize) -> Index {
        let count = partition_point(&self.longest_logs, |(at, _)| *at <= position);
        count.checked_sub(1).map_or(0, |last| self.longest_logs[last].1)
    }

    /// Returns the positions at which a variable of a simulated cluster's node can have changed.
    /// They ascend, and can repeat.
    pub fn possible_changes(
        &self,
        node: NodeId,
        variable: Variable,
        positions: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = usize> {
        self.changes.positions(node, variable, positions)
    }

    /// Records the events of the step that led to `position`.
    pub(super) fn record(&mut self, position: usize, events: &[Event]) {
        for event in events {
            self.requests.record(position, event);
            self.changes.record(position, event);
            match event {
                Event::Node(NodeEvent::TermChanged { node, to, .. }) => {
                    self.span_starting_at(position, *node).term = *to;
                }
                Event::Node(NodeEvent::RoleChanged { node, term, to, .. }) => {
                    let span = self.span_starting_at(position, *node);
                    (span.role, span.term) = (*to, *term);
                }
                Event::Machine(MachineEvent::Crashed { node, .. }) => {
                    let span = self.span_starting_at(position, *node);
                    (span.up, span.role) = (false, StateType::Follower);
                    self.record_pause(position, *node, false);
                }
                Event::Machine(MachineEvent::ProcessPaused { node }) => {
                    self.record_pause(position, *node, true);
                }
                Event::Machine(MachineEvent::ProcessResumed { node, .. }) => {
                    self.record_pause(position, *node, false);
                }
                Event::Machine(MachineEvent::NodeAdded { node }) => {
                    self.span_starting_at(position, *node);
                }
                Event::Machine(MachineEvent::DiskLost { node }) => {
                    self.span_starting_at(position, *node).term = 0;
                }
                Event::Machine(MachineEvent::Restarted { node, term, .. }) => {
                    let span = self.span_starting_at(position, *node);
                    (span.up, span.term) = (true, *term);
                }
                Event::Network(NetworkEvent::Sent { message })
                | Event::Network(NetworkEvent::Duplicated { message, .. }) => {
                    self.record_send(position, message);
                }
                Event::Network(NetworkEvent::Delivered { message }) => {
                    self.record_end(position, message, MessageOutcome::Delivered)
                }
                Event::Network(NetworkEvent::Lost { message, reason }) => {
                    self.record_end(position, message, MessageOutcome::Lost(*reason));
                    self.losses.push_back(Loss {
                        position,
                        message: message.clone(),
                        reason: *reason,
                    });
                }
                Event::Lab(LabEvent::ClockSet { .. }) => self.clock_changes.push(position),
                Event::Log(LogEvent::Appended { last, .. }) => {
                    self.record_log_length(position, *last);
                }
                _ => {}
            }
        }
    }

    /// Discards everything that happened after `position`. Messages that ended later are in flight
    /// again.
    pub(super) fn truncate(&mut self, position: usize) {
        self.requests.truncate(position);
        self.changes.truncate(position);
        let kept = partition_point(&self.longest_logs, |(at, _)| *at <= position);
        self.longest_logs.truncate(kept);
        self.losses.truncate(partition_point(&self.losses, |loss| loss.position <= position));
        self.clock_changes.retain(|at| *at <= position);
        for (_, spans) in &mut self.spans {
            spans.retain(|span| span.from <= position);
        }
        self.spans.retain(|_, spans| !spans.is_empty());
        for (_, changes) in &mut self.pauses {
            changes.retain(|at| *at <= position);
        }
        self.pauses.retain(|_, changes| !changes.is_empty());
        let kept = partition_point(&self.flights, |flight| flight.sent <= position);
        self.flights.truncate(kept);
        self.in_flight.retain(|_, index| *index < kept);
        for index in 0..kept {
            let Flight { id, end, .. } = self.flights[index];
            if end.is_some_and(|(end, _)| end > position) {
                self.flights[index].end = None;
                self.in_flight.insert(id, index);
            }
        }
    }

    /// Returns the node's span that starts at position `from`. If there is none yet, appends a copy
    /// of the node's last span, so a step starts at most one span per node. An unknown node is
    /// added as a running follower in term 0.
    fn span_starting_at(&mut self, from: usize, node: NodeId) -> &mut Span {
        let first = Span { from, role: StateType::Follower, term: 0, up: true };
        let spans = self.spans.entry(node).or_default();
        let last = spans.last().copied().unwrap_or(first);
        spans.pop_if(|last| last.from == from);
        spans.push_mut(Span { from, ..last })
    }

    /// Records whether a node is paused from `position` on.
    fn record_pause(&mut self, position: usize, node: NodeId, is_paused: bool) {
        if self.is_paused(node, position) != is_paused {
            self.pauses.entry(node).or_default().push(position);
        }
    }

    /// Records that a log ends at index `last` at `position`.
    fn record_log_length(&mut self, position: usize, last: Index) {
        if last > self.longest_log() {
            self.longest_logs.push_back((position, last));
        }
    }

    /// Records that `message` was sent in the step that led to `position`.
    fn record_send(&mut self, position: usize, message: &MessageView) {
        self.in_flight.insert(message.id, self.flights.len());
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

    /// Records the delivery or loss of `message`. A message that is not in flight counts as sent in
    /// the same step.
    fn record_end(&mut self, position: usize, message: &MessageView, outcome: MessageOutcome) {
        if !self.in_flight.contains_key(&message.id) {
            self.record_send(position, message);
        }
        let index = self.in_flight.remove(&message.id);
        if let Some(flight) = index.and_then(|index| self.flights.get_mut(index)) {
            flight.end = Some((position, outcome));
        }
    }
}
