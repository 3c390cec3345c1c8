//! The route of a message, from the queue of its sender to `Step` at its receiver.

use super::calls::Calls;
use super::origin::{CallRef, count_queued, message_argument, queued_by, send_of, sent_messages};
use super::past::Past;
use crate::function;
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::input::MessageId;
use cluster::observe::queued_message_view;
use cluster::view::{HostStage, MessageFields, MessageView};
use raft_core::{Message, MessageType, NodeId};
use timeline::lab::Lab;
use timeline::{MessageOutcome, SEARCH_LIMIT, Timeline};

/// A place on a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// `msgs` or `msgsAfterAppend`, into which the call with this index put the message.
    Queue(usize),
    Ready,
    Transport,
    Step,
    /// The network lost the message, or the sender crashed before sending it.
    Lost,
}

/// The arrival of a message at a place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    pub place: Place,
    pub node: NodeId,
    pub position: usize,
    pub at_ms: u64,
}

/// The stops of a message, as far as the run goes.
#[derive(Clone, Debug, PartialEq)]
pub struct Route {
    pub message: MessageView,
    /// There is at least one, which is the queue.
    pub stops: Vec<Stop>,
    /// Whether the message waits until its sender has persisted its unstable state.
    pub waits_for_append: bool,
}

/// Returns the message that a call of `send` queued.
pub(crate) fn sent_message(past: &mut Past, send: CallRef) -> Option<MessageView> {
    let call = &past.step(send.position).calls[send.index];
    let (from, recorded) = (queued_by(call)?.from, message_argument(call, function::send)?);
    let spans = past.timeline().chronicle().spans(call.node);
    let span = spans.iter().rfind(|span| span.from <= send.position);
    let message = Message {
        from,
        // `send` also fills in the term, except in the messages of an election.
        term: match recorded.term {
            0 => span.map_or(0, |span| span.term),
            term => term,
        },
        ..recorded.clone()
    };
    Some(queued_message_view(call.node, &message))
}

/// Returns whether a node queues a message of this kind in `msgsAfterAppend`.
pub fn waits_for_append(lab: &Lab, node: NodeId, kind: MessageType) -> bool {
    use MessageType::{MsgAppResp, MsgPreVoteResp, MsgVote, MsgVoteResp};
    let raft = lab.cluster().and_then(|cluster| cluster.raft(node));
    match kind {
        MsgVote => raft.is_some_and(|raft| raft.delays_vote_requests()),
        kind => matches!(kind, MsgAppResp | MsgVoteResp | MsgPreVoteResp),
    }
}

impl Route {
    /// Returns the route of a message up to the timeline's position, or `None` if it is not
    /// recorded.
    pub fn so_far(timeline: &Timeline, id: MessageId) -> Option<Self> {
        if timeline.lab().recording().is_some() {
            return None;
        }
        let (past, position) = (&mut Past::new(timeline), timeline.position());
        let send = send_of(past, id, position)?;
        let mut route = Route::follow(past, send, Some(id))?;
        route.stops.retain(|stop| stop.position <= position);
        Some(route)
    }

    /// Follows the message that `send` queued. If it was duplicated, `copy` chooses among its IDs.
    pub(crate) fn follow(past: &mut Past, send: CallRef, copy: Option<MessageId>) -> Option<Self> {
        let message = sent_message(past, send)?;
        let node = past.step(send.position).calls[send.index].node;
        let waits_for_append = waits_for_append(&past.lab(send.position), node, message.kind);
        let mut route = Route { message, stops: Vec::new(), waits_for_append };
        route.add(past, Place::Queue(send.index), node, send.position);
        let Some((sent, id)) = route.leave_sender(past, send) else {
            return Some(route);
        };
        let flights = past.timeline().chronicle().flights();
        let first = flights.partition_point(|flight| flight.sent < sent);
        let mut later = flights.range(first..flights.len());
        let flight = later.find(|flight| flight.id == copy.unwrap_or(id));
        if let Some((position, outcome)) = flight.and_then(|flight| flight.end) {
            let place = match outcome {
                MessageOutcome::Delivered => Place::Step,
                MessageOutcome::Lost(_) => Place::Lost,
            };
            route.add(past, place, route.message.to, position);
        }
        Some(route)
    }

    /// Returns whether the node sends the message to itself, so that it needs no transport.
    pub fn is_to_self(&self) -> bool {
        self.message.to == self.stops[0].node
    }

    pub fn has_ended(&self) -> bool {
        let is_end = |stop: &Stop| matches!(stop.place, Place::Step | Place::Lost);
        self.stops.iter().any(is_end)
    }

    fn add(&mut self, past: &Past, place: Place, node: NodeId, position: usize) {
        let at_ms = past.timeline().summary_at(position).at_ms;
        self.stops.push(Stop { place, node, position, at_ms });
    }

    /// Adds the stops at the sender. Returns the position at which the network takes the message,
    /// and the ID that it gets there.
    fn leave_sender(&mut self, past: &mut Past, send: CallRef) -> Option<(usize, MessageId)> {
        let (node, fields) = (self.stops[0].node, MessageFields::from(&self.message));
        let (step, mut lab) = (past.step(send.position), past.lab(send.position));
        let own = step.calls[send.index..].iter().filter(|it| it.node == node);
        let from_here = own.filter(|it| queued_by(it).as_ref() == Some(&fields));
        // Identical messages leave in the order in which they were queued.
        let mut ahead = 0..count_queued(&lab, node, &fields).saturating_sub(from_here.count());
        let mut is_next = || ahead.next().is_none();
        for (position, input) in past.inputs(send.position + 1..send.position + SEARCH_LIMIT) {
            // No event reports that a node steps its own message.
            let (events, calls) = if self.is_to_self() {
                Calls::record(|| lab.apply(&input))
            } else {
                (lab.apply(&input), Calls::default())
            };
            if self.stops.len() == 1 && events.iter().any(|it| takes_ready(it, node)) {
                self.add(past, Place::Ready, node, position);
            }
            let own = calls.iter().filter(|call| call.node == node);
            let mut stepped = own.filter_map(|call| message_argument(call, function::Step));
            if stepped.any(|it| MessageFields::from(it) == fields && is_next()) {
                self.add(past, Place::Step, node, position);
                return None;
            }
            let sent = sent_messages(&events).find(|(sender, message)| {
                let is_same = *sender == node && MessageFields::from(*message) == fields;
                is_same && !self.is_to_self() && is_next()
            });
            if let Some((_, message)) = sent {
                self.add(past, Place::Transport, node, position);
                return Some((position, message.id));
            }
            if events.iter().any(|event| crashes(event, node)) {
                self.add(past, Place::Lost, node, position);
                return None;
            }
        }
        None
    }
}

fn takes_ready(event: &Event, id: NodeId) -> bool {
    matches!(event, Event::Node(NodeEvent::StageDone { node, stage: HostStage::TakeReady, .. }) if *node == id)
}

pub(super) fn crashes(event: &Event, id: NodeId) -> bool {
    matches!(event, Event::Machine(MachineEvent::Crashed { node, .. }) if *node == id)
}
