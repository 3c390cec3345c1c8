//! The simulated network, which carries messages over directed links with seeded delays, loss and
//! duplication.
//!
//! A link delivers its messages in order unless it is set to reorder. Three inputs break the order
//! for a single message: deliver, delay, and hold followed by release. A link without loss or
//! duplication uses only one random number per message, for its delay.
mod faults;
mod isolations;
mod links;

pub(crate) use faults::DuplicationCause;
pub(crate) use links::LinkConfig;

use crate::event::{Event, LossReason, NetworkEvent};
use crate::input::MessageId;
use crate::observe::shared_message_view;
use crate::prng::Prng;
use crate::units::RATE_SCALE;
use crate::version::SimulatorVersion;
use crate::view::MessageView;
use isolations::Isolations;
use links::Links;
use litemap::LiteMap;
use raft_core::{Message, NodeId};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

const BYTES_PER_KIB: u64 = 1_024;

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Envelope {
    /// The message, shared with the events that mention it.
    message: Arc<Message>,
    /// The node that sent the message. A node that forwards a message keeps its `from` field.
    sender: NodeId,
    sent_ms: u64,
    /// The virtual time of arrival, in ms. See [`MessageView::due_ms`].
    due_ms: u64,
    held: bool,
    /// Whether the message was duplicated, delayed or released.
    is_disturbed: bool,
}

impl Envelope {
    fn new(sender: NodeId, message: Arc<Message>, now_ms: u64) -> Self {
        Self {
            message,
            sender,
            sent_ms: now_ms,
            due_ms: now_ms,
            held: false,
            is_disturbed: false,
        }
    }

    /// Returns the link that carries the message, as `(from, to)`.
    pub(crate) fn link(&self) -> (NodeId, NodeId) {
        (self.sender, self.message.to)
    }

    pub(crate) fn view(&self, id: MessageId) -> MessageView {
        MessageView {
            from: self.sender,
            held: self.held,
            ..shared_message_view(id, &self.message, self.sent_ms, self.due_ms)
        }
    }

    /// Returns the message, cloning it only if an event still shares it.
    pub(crate) fn into_message(self) -> Message {
        Arc::unwrap_or_clone(self.message)
    }
}

/// The links and the messages in flight.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Network {
    rng: Prng,
    pub(crate) links: Links,
    pub(crate) isolations: Isolations,
    /// Whether the virtual clock runs. Arrivals are scheduled only while it does.
    clock: bool,
    in_flight: BTreeMap<MessageId, Envelope>,
    /// The arrival time of every message that is not held. The set is empty while the clock is off.
    arrivals: BTreeSet<(u64, MessageId)>,
    /// The latest arrival scheduled on each link, in ms. Later messages do not arrive before it
    /// unless the link reorders.
    link_busy_ms: LiteMap<(NodeId, NodeId), u64>,
    /// The latest message that has arrived on each link. It has overtaken any earlier one.
    latest_arrived: LiteMap<(NodeId, NodeId), MessageId>,
    /// The number of messages sent so far, including duplicates, which is also the last id in use.
    sent: u64,
    /// The time that a snapshot transfer adds to the link's delay, in ms per KiB, rounded up to
    /// whole KiB.
    snapshot_ms_per_kib: u64,
    version: SimulatorVersion,
}

impl Network {
    pub(crate) fn new(
        rng: Prng,
        config: LinkConfig,
        clock: bool,
        snapshot_ms_per_kib: u64,
        version: SimulatorVersion,
    ) -> Self {
        Self {
            rng,
            links: Links::new(config),
            isolations: Isolations::default(),
            clock,
            in_flight: BTreeMap::new(),
            arrivals: BTreeSet::new(),
            link_busy_ms: LiteMap::new(),
            latest_arrived: LiteMap::new(),
            sent: 0,
            snapshot_ms_per_kib,
            version,
        }
    }

    /// Sends a message from `node`. A cut link loses it immediately, and any other link may lose or
    /// duplicate it at random.
    pub(crate) fn send(
        &mut self,
        node: NodeId,
        message: Message,
        now_ms: u64,
        events: &mut Vec<Event>,
    ) {
        let sender = if self.version.forwards_on_own_link() {
            node
        } else {
            message.from
        };
        let envelope = Envelope::new(sender, Arc::new(message), now_ms);
        let link = envelope.link();
        let config = self.links.config(link);
        let lost = if self.links.is_cut(link) {
            Some(LossReason::Cut)
        } else {
            self.random_bool(config.loss).then_some(LossReason::Chance)
        };
        if let Some(reason) = lost {
            self.sent += 1;
            let message = envelope.view(MessageId(self.sent));
            events.push(Event::Network(NetworkEvent::Sent {
                message: message.clone(),
            }));
            events.push(Event::Network(NetworkEvent::Lost { message, reason }));
            return;
        }
        let is_duplicated = self.random_bool(config.duplication);
        let message = self.enqueue(envelope);
        let id = message.id;
        events.push(Event::Network(NetworkEvent::Sent { message }));
        if is_duplicated {
            self.duplicate(id, DuplicationCause::Chance, now_ms, events);
        }
    }

    /// Gives a message its id, puts it in flight and returns its view. Schedules its arrival unless
    /// the clock is off or the link holds messages.
    fn enqueue(&mut self, mut envelope: Envelope) -> MessageView {
        self.sent += 1;
        let id = MessageId(self.sent);
        let (link, now_ms) = (envelope.link(), envelope.sent_ms);
        envelope.held = self.links.is_held(link);
        if self.clock && !envelope.held {
            envelope.due_ms = match &envelope.message.snapshot {
                Some(snapshot) => self.pick_snapshot_arrival_ms(link, snapshot.data.len(), now_ms),
                None => self.pick_arrival_ms(link, now_ms),
            };
            self.arrivals.insert((envelope.due_ms, id));
        }
        let view = envelope.view(id);
        self.in_flight.insert(id, envelope);
        view
    }

    /// Removes a message from the network and cancels its arrival.
    pub(crate) fn take(&mut self, id: MessageId) -> Option<Envelope> {
        let envelope = self.in_flight.remove(&id)?;
        self.arrivals.remove(&(envelope.due_ms, id));
        Some(envelope)
    }

    /// Records the arrival of a message that was taken out of the network. Returns whether it was
    /// duplicated, delayed, released or overtaken.
    pub(crate) fn record_arrival(&mut self, id: MessageId, envelope: &Envelope) -> bool {
        let latest = self.latest_arrived.entry(envelope.link()).or_insert(id);
        *latest = id.max(*latest);
        envelope.is_disturbed || id < *latest
    }

    /// Returns whether a message is held, or `None` if it is not in flight.
    pub(crate) fn is_held(&self, id: MessageId) -> Option<bool> {
        Some(self.in_flight.get(&id)?.held)
    }

    pub(crate) fn messages(&self) -> impl Iterator<Item = &Message> {
        self.in_flight.values().map(|envelope| &*envelope.message)
    }

    /// Returns the virtual time and the id of the earliest scheduled arrival.
    pub(crate) fn next_arrival(&self) -> Option<(u64, MessageId)> {
        self.arrivals.first().copied()
    }

    /// Returns the messages in flight, in the order of sending.
    pub(crate) fn views(&self) -> impl Iterator<Item = MessageView> {
        self.in_flight
            .iter()
            .map(|(id, envelope)| envelope.view(*id))
    }

    pub(crate) fn view(&self, id: MessageId) -> Option<MessageView> {
        Some(self.in_flight.get(&id)?.view(id))
    }

    pub(crate) fn len(&self) -> usize {
        self.in_flight.len()
    }

    /// Returns the id of the message at `position` in the order of sending.
    pub(crate) fn id_at(&self, position: usize) -> Option<MessageId> {
        self.in_flight.keys().nth(position).copied()
    }

    /// Starts or stops the scheduling of arrivals. Starting picks a new random delay for each
    /// message that is not held, in the order of sending.
    pub(crate) fn set_clock(&mut self, on: bool, now_ms: u64) {
        self.clock = on;
        self.arrivals.clear();
        self.link_busy_ms.clear();
        if !on {
            self.in_flight
                .values_mut()
                .for_each(|e| e.due_ms = e.sent_ms);
            return;
        }
        let free = self.in_flight.iter().filter(|(_, e)| !e.held);
        let ids: Vec<_> = free.map(|(id, _)| *id).collect();
        for id in ids {
            self.restart_transfer(id, now_ms);
        }
    }

    /// Picks a new arrival time for a message in flight, as if it were sent now.
    fn restart_transfer(&mut self, id: MessageId, now_ms: u64) {
        let Some(envelope) = self.in_flight.get(&id) else {
            return;
        };
        let link = envelope.link();
        let due_ms = match &envelope.message.snapshot {
            Some(snapshot) if self.version.delays_released_snapshots() => {
                self.pick_snapshot_arrival_ms(link, snapshot.data.len(), now_ms)
            }
            _ => self.pick_arrival_ms(link, now_ms),
        };
        self.reschedule(id, due_ms);
    }

    /// Moves the arrival of a message to `due_ms`.
    fn reschedule(&mut self, id: MessageId, due_ms: u64) {
        if let Some(envelope) = self.in_flight.get_mut(&id) {
            self.arrivals.remove(&(envelope.due_ms, id));
            self.arrivals.insert((due_ms, id));
            envelope.due_ms = due_ms;
        }
    }

    /// Picks a random arrival time for a message that is sent now, and updates `link_busy_ms`.
    /// Unless the link reorders, the message does not arrive before any earlier one.
    fn pick_arrival_ms(&mut self, link: (NodeId, NodeId), now_ms: u64) -> u64 {
        let config = self.links.config(link);
        let random_ms = now_ms + self.rng.between(config.delay_ms);
        let busy = self.link_busy_ms.entry(link).or_default();
        let in_order = random_ms.max(*busy);
        *busy = in_order;
        if config.reorder { random_ms } else { in_order }
    }

    /// Picks a random arrival time for a snapshot that is sent now. A snapshot uses its own
    /// connection, so it takes longer the larger it is, but delays no other message.
    fn pick_snapshot_arrival_ms(
        &mut self,
        link: (NodeId, NodeId),
        bytes: usize,
        now_ms: u64,
    ) -> u64 {
        let delay_ms = self.rng.between(self.links.config(link).delay_ms);
        let kib = (bytes as u64).div_ceil(BYTES_PER_KIB);
        now_ms + delay_ms + kib.saturating_mul(self.snapshot_ms_per_kib)
    }

    /// Returns `true` with the given probability. A probability of 0 consumes no random number.
    fn random_bool(&mut self, per_thousand: u16) -> bool {
        per_thousand > 0 && self.rng.below(RATE_SCALE) < u64::from(per_thousand)
    }
}
