//! Follows the message that a node is waiting for, and names the last thing that has happened to it
//! or to the request for it.

use super::wait::Answer;
use super::{Ending, Step};
use crate::arg::Arg::{Localized, Snapshot};
use crate::draft::Draft;
use crate::election_wait::waits_for_disk;
use crate::fact::{self, Fact, kind, typed_args};
use crate::headline::vocabulary;
use crate::step_context::StepContext;
use cluster::event::{Event, NetworkEvent};
use cluster::view::{MessageView, NodeView};
use i18n::keys::*;
use raft_core::MessageType::{self, *};
use raft_core::{Index, NodeId};
use status::Status;
use status::exchange::{Place, reaches, snapshot_index};
use status::wait::{Awaited, Leg, Wait};
use timeline::lab::Lab;
use timeline::{Flight, Timeline};

/// A sentence about some of the missing nodes, and the fact for those nodes.
type Obstacle = (Key, Fact<kind::Nodes>);

/// The messages between a waiting node and one of the nodes that it misses.
struct Exchange<'a> {
    step: &'a StepContext<'a>,
    timeline: &'a Timeline,
    wait: &'a Wait,
    node: NodeId,
    peer: NodeId,
    /// The messages in progress from these two nodes.
    messages: &'a [(Place, MessageView)],
    findings: &'a mut Findings,
}

#[derive(Default)]
struct Findings {
    groups: Vec<(Obstacle, Vec<NodeId>)>,
    endings: Vec<Ending>,
    /// Whether a response in progress is not the awaited one, such as a rejection.
    has_other_response: bool,
    /// The index of the snapshot, if the awaited message in progress is one.
    snapshot: Option<Index>,
    /// The types of the requests in progress.
    requests: Vec<MessageType>,
}

/// Adds to the draft of an answer where the messages in progress are. Returns it with the endings
/// of the other exchanges.
pub(super) fn follow(
    step: &StepContext,
    timeline: &Timeline,
    node: &NodeView,
    Answer { draft, wait }: Answer,
) -> (Draft, Vec<Ending>) {
    let draft = draft.reason_if(node.paused, TOLD_WAITS_PAUSED);
    let Some(wait) = &wait else { return (draft, Vec::new()) };
    let mut findings = Findings::default();
    for &peer in &wait.missing {
        let (messages, findings) = (&step.messages_in_progress(&[node.id, peer]), &mut findings);
        Exchange { step, timeline, wait, node: node.id, peer, messages, findings }.follow();
    }
    let usual = wait.awaited.request_kinds().first().copied().unwrap_or(MsgHeartbeat);
    let kind = findings.requests.first().copied().unwrap_or(usual);
    let message = if findings.requests.iter().all(|it| *it == kind) {
        vocabulary::message_name(step, kind)
    } else {
        Localized(TOLD_MESSAGE_ORDER)
    };
    let awaited = match wait.awaited {
        _ if findings.has_other_response => WORD_A_RESPONSE,
        Awaited::Acknowledgement(_) => WORD_AN_ACKNOWLEDGEMENT,
        Awaited::Commit { .. } => WORD_THE_COMMIT,
        Awaited::Campaign | Awaited::LaterTerm => WORD_A_LATER_MESSAGE,
        _ => WORD_A_RESPONSE,
    };
    let awaited = findings.snapshot.map_or(Localized(awaited), Snapshot);
    let mut draft = draft.with_args(typed_args![missing = wait.missing.clone(), message, awaited]);
    for ((sentence, fact), nodes) in findings.groups {
        draft = draft.with_args(&[fact.with(nodes)]).reason(sentence);
    }
    (draft, findings.endings)
}

impl Exchange<'_> {
    /// A message in progress can still end the wait, so it comes before any that has ended.
    fn follow(&mut self) {
        match self.wait.leg(self.peer, self.messages) {
            Some(Leg::OwnWrite) => {
                self.add(self.peer, (TOLD_OBSTACLE_OWN_WRITE, fact::writing));
                self.add_standstill(self.peer);
            }
            Some(Leg::Response(place, response)) => self.add_response(place, response),
            Some(Leg::Request(place, request)) => self.add_request(place, request),
            None if self.wait.awaited.request_kinds().is_empty() => self.follow_announcement(),
            None => self.follow_request(),
        }
    }

    /// Follows a message that its sender sends unasked, such as a heartbeat.
    fn follow_announcement(&mut self) {
        let latest = self.flights(self.peer, self.node, self.wait.awaited.kinds()).next();
        match latest.and_then(|it| self.replay_end(it)).filter(Replay::is_loss) {
            Some(loss) => self.add_ending(&loss),
            None => self.add(self.peer, (TOLD_OBSTACLE_SILENT, fact::silent)),
        }
        self.add_standstill(self.peer);
    }

    /// Follows the latest request, given that none in progress is enough.
    fn follow_request(&mut self) {
        let latest = self.flights(self.node, self.peer, self.wait.awaited.request_kinds()).next();
        let is_latest = |(place, it): &&(Place, MessageView)| {
            (it.from, it.to) == (self.node, self.peer)
                && self.wait.is_request(it)
                && (place.is_at_sender() || latest.is_none_or(|flight| flight.id == it.id))
        };
        if let Some((place, message)) = self.messages.iter().rfind(is_latest) {
            self.add(self.peer, (TOLD_OBSTACLE_SHORT, fact::lagging));
            return self.add_request(*place, message);
        }
        let end = latest.and_then(|it| self.replay_end(it));
        let Some(end) = end.filter(|it| it.message.term == self.wait.term) else {
            // A timeline can start in the middle of a run.
            if self.timeline.position() > 0 {
                self.add(self.peer, (TOLD_OBSTACLE_UNASKED, fact::unasked));
            }
            return;
        };
        if !reaches(&end.message, self.wait.requested_index()) {
            self.add(self.peer, (TOLD_OBSTACLE_SHORT, fact::lagging));
        }
        if end.is_loss() { self.add_ending(&end) } else { self.follow_response(&end) }
    }

    /// Follows what the peer has sent since the `delivery` of the latest request.
    fn follow_response(&mut self, delivery: &Replay) {
        let kinds = self.wait.awaited.kinds();
        let is_response = |it: &MessageView| {
            (it.from, it.to) == (self.peer, self.node) && kinds.contains(&it.kind)
        };
        let sent = self.flights(self.peer, self.node, kinds).next();
        let sent = sent.filter(|it| it.sent >= delivery.position);
        let is_latest = |(place, it): &&(Place, MessageView)| {
            is_response(it) && (place.is_at_sender() || sent.is_some_and(|to| to.id == it.id))
        };
        if let Some((place, response)) = self.messages.iter().rfind(is_latest) {
            self.findings.has_other_response = true;
            return self.add_response(*place, response);
        }
        let own = Status::of(&delivery.after).messages_in_progress(&[self.peer]);
        let was_queued = own.iter().any(|(place, it)| place.is_at_sender() && is_response(it));
        match sent.and_then(|it| self.replay_end(it)) {
            Some(end) => self.add_ending(&end),
            // Only a crash removes a message from the queue without sending it.
            None if was_queued && sent.is_none() => {
                self.add(self.peer, (TOLD_OBSTACLE_CRASHED, fact::crashed));
            }
            None => self.add_ending(delivery),
        }
    }

    fn add_response(&mut self, place: Place, response: &MessageView) {
        let obstacle = match place {
            Place::Inbox => (TOLD_OBSTACLE_INBOX, fact::arrived),
            Place::Held => (TOLD_OBSTACLE_HELD, fact::held),
            Place::Network => (TOLD_OBSTACLE_IN_FLIGHT, fact::responding),
            Place::Fsync => (TOLD_OBSTACLE_FSYNC, fact::syncing),
            Place::Sender => (TOLD_OBSTACLE_UNSENT, fact::sending),
        };
        self.add(self.peer, obstacle);
        self.findings.snapshot = snapshot_index(response);
        if response.reject {
            self.add_rejection(response);
        }
        if place.is_at_sender() {
            self.add_standstill(self.peer);
        }
    }

    /// Says that a response in progress is a rejection, and what keeps the peer from accepting.
    fn add_rejection(&mut self, response: &MessageView) {
        if response.kind != MsgAppResp {
            return self.add(self.peer, (TOLD_OBSTACLE_DENIAL, fact::denying));
        }
        self.add(self.peer, (TOLD_OBSTACLE_REJECTION, fact::rejecting));
        let row = self.step.progress(self.node, self.peer);
        if row.is_some_and(|it| it.matched == response.index && it.next == it.matched + 1) {
            self.add(self.peer, (TOLD_OBSTACLE_NEXT_AT_LIMIT, fact::limited));
        } else if self.has_lost_entry() {
            self.add(self.peer, (TOLD_OBSTACLE_GAP, fact::with_gap));
        }
    }

    /// Returns whether the peer lacks the requested entry, and a lost message had it.
    fn has_lost_entry(&self) -> bool {
        let index = self.wait.requested_index();
        let carries = |it: &MessageView| {
            (it.from, it.to, it.kind, it.term) == (self.node, self.peer, MsgApp, self.wait.term)
                && it.index < index
                && reaches(it, index)
        };
        let mut losses = self.timeline.chronicle().losses_until(self.timeline.position());
        self.step.node(self.peer).is_some_and(|it| it.log.last < index)
            && losses.any(|it| carries(&it.message))
    }

    fn add_request(&mut self, place: Place, request: &MessageView) {
        let obstacle = match place {
            Place::Inbox => (TOLD_OBSTACLE_REQUEST_INBOX, fact::unread),
            Place::Held => (TOLD_OBSTACLE_REQUEST_HELD, fact::withheld),
            Place::Network => (TOLD_OBSTACLE_REQUEST_IN_FLIGHT, fact::receiving),
            Place::Sender | Place::Fsync => (TOLD_OBSTACLE_REQUEST_UNSENT, fact::addressed),
        };
        self.findings.requests.push(request.kind);
        self.add(self.peer, obstacle);
        if self.step.node(self.peer).is_some_and(|it| !it.up) {
            self.add(self.peer, (TOLD_OBSTACLE_RECIPIENT_DOWN, fact::down));
        }
        if place.is_at_sender() {
            self.add_standstill(self.node);
        }
    }

    /// Says why a node does not get on with its queued work, if it does not.
    fn add_standstill(&mut self, id: NodeId) {
        match self.step.node(id) {
            Some(node) if node.paused && id != self.node => {
                self.add(id, (TOLD_OBSTACLE_PAUSED, fact::paused));
            }
            Some(node) if waits_for_disk(node) => {
                self.add(id, (TOLD_OBSTACLE_STALLED, fact::stalled))
            }
            _ => {}
        }
    }

    fn add(&mut self, id: NodeId, obstacle: Obstacle) {
        let groups = &mut self.findings.groups;
        match groups.iter_mut().find(|(known, _)| *known == obstacle) {
            Some((_, nodes)) if nodes.contains(&id) => {}
            Some((_, nodes)) => nodes.push(id),
            None => groups.push((obstacle, vec![id])),
        }
    }

    fn add_ending(&mut self, end: &Replay) {
        let Replay { before, after, events, position, at, .. } = end;
        let report =
            Step { before, after, events, depth: self.step.depth }.report_about_message(*at);
        self.findings.endings.push(Ending { peer: self.peer, position: *position, report });
    }

    /// Iterates over the messages of some types that were sent on a link so far, the latest first.
    fn flights(
        &self,
        from: NodeId,
        to: NodeId,
        kinds: &[MessageType],
    ) -> impl Iterator<Item = Flight> {
        let flights = self.timeline.chronicle().flights();
        let count = flights.partition_point(|it| it.sent <= self.timeline.position());
        let sent = flights.range(0..count).rev();
        sent.filter(move |it| (it.from, it.to) == (from, to) && kinds.contains(&it.kind))
    }

    /// Replays the step in which a message was delivered or lost, unless that is still to come.
    fn replay_end(&self, flight: Flight) -> Option<Replay> {
        let (position, _) = flight.end.filter(|it| it.0 <= self.timeline.position())?;
        let (start, checkpoint) = self.timeline.checkpoint(position - 1);
        let (mut before, inputs) = (checkpoint.clone(), self.timeline.inputs());
        for at in start..position - 1 {
            before.apply(&inputs.get(at)?);
        }
        let mut after = before.clone();
        let events = after.apply(&inputs.get(position - 1)?);
        let (at, message) = events.iter().enumerate().find_map(|(at, event)| match event {
            Event::Network(
                NetworkEvent::Delivered { message } | NetworkEvent::Lost { message, .. },
            ) => (message.id == flight.id).then(|| (at, message.clone())),
            _ => None,
        })?;
        Some(Replay { position, before, after, events, at, message })
    }
}

/// The step in which a message was delivered or lost.
struct Replay {
    position: usize,
    before: Lab,
    after: Lab,
    events: Vec<Event>,
    /// The position of the delivery or the loss among the events.
    at: usize,
    message: MessageView,
}

impl Replay {
    fn is_loss(&self) -> bool {
        matches!(self.events[self.at], Event::Network(NetworkEvent::Lost { .. }))
    }
}
