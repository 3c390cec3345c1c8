//! Holds, releases, delays and duplicates messages, and heals the network.
use super::{Envelope, Network};
use crate::event::{Event, NetworkEvent};
use crate::input::MessageId;
use crate::view::NetworkFault;
use raft_core::NodeId;

/// The reason why a message is duplicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DuplicationCause {
    /// An input asked for the copy.
    Input,
    /// The link made the copy at random, according to its duplication rate.
    Chance,
}

impl Network {
    /// Restores all links to their initial state and releases held messages.
    pub(crate) fn heal(&mut self, now_ms: u64, events: &mut Vec<Event>) {
        let held = self.held_where(|_| true);
        if self.links.heal() || !held.is_empty() {
            events.push(Event::Network(NetworkEvent::Healed));
        }
        for id in held {
            self.release(id, now_ms, events);
        }
    }

    /// Starts or stops holding the messages that are sent on a link. Stopping also releases the
    /// held messages on that link.
    pub(crate) fn hold_link(
        &mut self,
        (from, to): (NodeId, NodeId),
        on: bool,
        now_ms: u64,
        events: &mut Vec<Event>,
    ) {
        if self.links.set_held((from, to), on) {
            events.push(Event::Network(NetworkEvent::LinkHeld { from, to, on }));
        }
        for id in self.held_where(|envelope| !on && envelope.link() == (from, to)) {
            self.release(id, now_ms, events);
        }
    }

    /// Cancels the arrival of a message and keeps it in flight until it is released.
    pub(crate) fn hold(&mut self, id: MessageId, events: &mut Vec<Event>) {
        let Some(envelope) = self.in_flight.get_mut(&id) else {
            return;
        };
        self.arrivals.remove(&(envelope.due_ms, id));
        envelope.held = true;
        let message = envelope.view(id);
        events.push(Event::Network(NetworkEvent::Held { message }));
    }

    /// Releases a held message with a new delay. Other messages may have overtaken it.
    pub(crate) fn release(&mut self, id: MessageId, now_ms: u64, events: &mut Vec<Event>) {
        let Some(envelope) = self.in_flight.get_mut(&id) else {
            return;
        };
        (envelope.held, envelope.is_disturbed) = (false, true);
        if self.clock {
            self.restart_transfer(id, now_ms);
        }
        let message = self.view(id);
        events.extend(message.map(|message| Event::Network(NetworkEvent::Released { message })));
    }

    /// Postpones the arrival of a message. Later messages may overtake it.
    pub(crate) fn delay(&mut self, id: MessageId, ms: u64, events: &mut Vec<Event>) {
        let Some(due_ms) = self.in_flight.get(&id).map(|e| e.due_ms) else {
            return;
        };
        self.reschedule(id, due_ms.saturating_add(ms));
        self.mark_disturbed(id);
        let message = self.view(id);
        events.extend(message.map(|message| Event::Network(NetworkEvent::Delayed { message, ms })));
    }

    /// Sends a copy of a message, with its own delay.
    pub(crate) fn duplicate(
        &mut self,
        id: MessageId,
        cause: DuplicationCause,
        now_ms: u64,
        events: &mut Vec<Event>,
    ) {
        if let Some(original) = self.in_flight.get(&id) {
            let copy = Envelope::new(original.sender, original.message.clone(), now_ms);
            let message = self.enqueue(copy);
            self.mark_disturbed(id);
            self.mark_disturbed(message.id);
            events.push(Event::Network(NetworkEvent::Duplicated {
                message,
                of: id,
                chance: cause == DuplicationCause::Chance,
            }));
        }
    }

    fn mark_disturbed(&mut self, id: MessageId) {
        if let Some(envelope) = self.in_flight.get_mut(&id) {
            envelope.is_disturbed = true;
        }
    }

    /// Returns everything that [`heal`](Self::heal) would undo.
    pub(crate) fn faults(&self) -> Vec<NetworkFault> {
        let mut faults = self.links.faults();
        for message in self.held_where(|_| true) {
            faults.push(NetworkFault::MessageHeld { message });
        }
        faults
    }

    /// Returns the ids of the held messages that satisfy the predicate.
    fn held_where(&self, predicate: impl Fn(&Envelope) -> bool) -> Vec<MessageId> {
        let held = self
            .in_flight
            .iter()
            .filter(|(_, e)| e.held && predicate(e));
        held.map(|(id, _)| *id).collect()
    }
}
