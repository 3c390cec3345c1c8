//! Checks and applies inputs on messages and links, and delivers the messages that arrive.
use super::settings::check_number;
use super::{Cluster, Step};
use crate::config::MAX_MS;
use crate::event::{Event, LossReason, NetworkEvent};
use crate::input::{InputError, MessageId, MessageInput, NetworkInput};
use crate::network::DuplicationCause;
use raft_core::NodeId;

impl Cluster {
    /// Checks that the message is in flight and that the input applies to it.
    pub(super) fn check_message(
        &self,
        message: MessageId,
        input: MessageInput,
    ) -> Result<(), InputError> {
        let Some(held) = self.network.is_held(message) else {
            return Err(InputError::UnknownMessage { message });
        };
        match input {
            MessageInput::Deliver | MessageInput::Drop | MessageInput::Duplicate => Ok(()),
            MessageInput::Release if held => Ok(()),
            MessageInput::Release => Err(InputError::MessageNotHeld { message }),
            MessageInput::Hold | MessageInput::Delay { .. } if held => {
                Err(InputError::MessageHeld { message })
            }
            MessageInput::Hold => Ok(()),
            MessageInput::Delay { .. } if !self.config.clock => Err(InputError::ClockOff),
            MessageInput::Delay { ms } => check_number("delay", ms, (1, MAX_MS)),
        }
    }

    pub(super) fn apply_to_message(
        &mut self,
        message: MessageId,
        input: MessageInput,
        step: &mut Step,
    ) {
        let (now_ms, events) = (self.now_ms, &mut step.events);
        match input {
            MessageInput::Deliver => self.deliver(message, step),
            MessageInput::Drop => {
                if let Some(envelope) = self.network.take(message) {
                    let (message, reason) = (envelope.view(message), LossReason::Dropped);
                    events.push(Event::Network(NetworkEvent::Lost { message, reason }));
                }
            }
            MessageInput::Hold => self.network.hold(message, events),
            MessageInput::Release => self.network.release(message, now_ms, events),
            MessageInput::Duplicate => {
                self.network
                    .duplicate(message, DuplicationCause::Input, now_ms, events)
            }
            MessageInput::Delay { ms } => self.network.delay(message, ms, events),
        }
    }

    /// Takes a message out of the network and passes it to its receiver. The message is lost if its
    /// link is cut or the receiver is down.
    pub(super) fn deliver(&mut self, id: MessageId, step: &mut Step) {
        let Some(envelope) = self.network.take(id) else {
            return;
        };
        let (from, to) = envelope.link();
        let lost = if self.network.links.is_cut((from, to)) {
            Some(LossReason::Cut)
        } else {
            self.running_host(to).is_err().then_some(LossReason::Down)
        };
        let message = envelope.view(id);
        if let Some(reason) = lost {
            step.events
                .push(Event::Network(NetworkEvent::Lost { message, reason }));
        } else {
            let is_disturbed = self.network.record_arrival(id, &envelope);
            let host = self.touch_host(to, step);
            if is_disturbed {
                host.record_disturbed(id);
            }
            host.receive(envelope.into_message(), message, &mut step.events);
        }
    }

    /// Checks that the nodes and links that an input names exist.
    pub(super) fn check_network(&self, input: &NetworkInput) -> Result<(), InputError> {
        match input {
            NetworkInput::Cut { from, to }
            | NetworkInput::Uncut { from, to }
            | NetworkInput::HoldLink { from, to, .. } => self.check_link(*from, *to),
            NetworkInput::Isolate { node } => self.existing_host(*node).map(drop),
            NetworkInput::Partition { groups } => self.check_groups(groups),
            NetworkInput::Heal => Ok(()),
        }
    }

    pub(super) fn apply_to_network(&mut self, input: &NetworkInput, step: &mut Step) {
        let before = self.cuts();
        self.change_links(input, step);
        let cuts = self.cuts();
        if cuts != before {
            let isolated = (1..=self.node_count()).filter(|node| self.is_isolated(*node));
            let isolated = Vec::from_iter(isolated);
            self.network.isolations.follow(&isolated, &cuts);
        }
    }

    /// Returns the end of a link that was isolated, if restoring that link has just connected it
    /// again.
    pub fn reconnected_by(&self, from: NodeId, to: NodeId) -> Option<NodeId> {
        let ended = &self.network.isolations.ended;
        [from, to].into_iter().find(|node| ended.contains(node))
    }

    fn change_links(&mut self, input: &NetworkInput, step: &mut Step) {
        let (now_ms, events) = (self.now_ms, &mut step.events);
        let links = &mut self.network.links;
        let (changed, event) = match input.clone() {
            NetworkInput::Cut { from, to } => (
                links.set_cut((from, to), true),
                NetworkEvent::LinkCut { from, to },
            ),
            NetworkInput::Uncut { from, to } => (
                links.set_cut((from, to), false),
                NetworkEvent::LinkRestored { from, to },
            ),
            NetworkInput::Isolate { node } => {
                let node_links = self.node_links(node);
                let cut = node_links.filter(|link| self.network.links.set_cut(*link, true));
                (cut.count() > 0, NetworkEvent::Isolated { node })
            }
            NetworkInput::Partition { groups } => (
                links.partition(&groups),
                NetworkEvent::Partitioned { groups },
            ),
            NetworkInput::HoldLink { from, to, on } => {
                return self.network.hold_link((from, to), on, now_ms, events);
            }
            NetworkInput::Heal => return self.network.heal(now_ms, events),
        };
        if changed {
            events.push(Event::Network(event));
        }
    }

    /// Checks that `from` and `to` are two different existing nodes.
    pub(super) fn check_link(&self, from: NodeId, to: NodeId) -> Result<(), InputError> {
        self.existing_host(from)?;
        self.existing_host(to)?;
        if from == to {
            Err(InputError::NoSuchLink { from, to })
        } else {
            Ok(())
        }
    }

    /// Checks that the groups of a partition are non-empty, disjoint and made of existing nodes.
    fn check_groups(&self, groups: &[Vec<NodeId>]) -> Result<(), InputError> {
        if groups.is_empty() || groups.iter().any(Vec::is_empty) {
            return Err(InputError::EmptyGroup);
        }
        let mut seen = vec![false; self.hosts.len()];
        for node in groups.iter().flatten().copied() {
            self.existing_host(node)?;
            if std::mem::replace(&mut seen[node as usize - 1], true) {
                return Err(InputError::NodeInTwoGroups { node });
            }
        }
        Ok(())
    }
}
