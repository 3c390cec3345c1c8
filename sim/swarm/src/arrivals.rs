//! Checks that every message travels from the node that sends it.
//!
//! The sender is the node whose host ran the stage that sent the message, whatever the message or
//! the network says.
use cluster::Cluster;
use cluster::event::{Event, LossReason, NetworkEvent, NodeEvent};
use cluster::input::MessageId;
use cluster::view::MessageView;
use raft_core::NodeId;
use std::collections::BTreeMap;

/// The sender of each message that has not arrived yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct Arrivals {
    senders: BTreeMap<MessageId, NodeId>,
}

impl Arrivals {
    /// Reads the events of a step. Panics if a message arrives over a direction that is cut, or is
    /// lost to a cut that is not on its way.
    pub(crate) fn check(&mut self, cluster: &Cluster, events: &[Event]) {
        let mut acting_node = None;
        for event in events {
            match event {
                Event::Node(NodeEvent::StageDone { node, .. }) => acting_node = Some(*node),
                Event::Network(NetworkEvent::Sent { message }) => {
                    self.senders.insert(message.id, acting_node.expect("only a stage sends"));
                }
                Event::Network(NetworkEvent::Duplicated { message, of, .. }) => {
                    self.senders.insert(message.id, self.senders[of]);
                }
                Event::Network(
                    NetworkEvent::Delivered { message } | NetworkEvent::Queued { message },
                ) => self.end_flight(cluster, message, false),
                Event::Network(NetworkEvent::Lost { message, reason: LossReason::Cut }) => {
                    self.end_flight(cluster, message, true);
                }
                Event::Network(NetworkEvent::Lost { message, .. }) => {
                    self.senders.remove(&message.id);
                }
                _ => {}
            }
        }
    }

    fn end_flight(&mut self, cluster: &Cluster, message: &MessageView, is_lost_to_cut: bool) {
        // A message in the inbox of a paused node has arrived already.
        let Some(sender) = self.senders.remove(&message.id) else {
            return;
        };
        let MessageView { id: MessageId(id), kind, to, .. } = *message;
        if cluster.cuts().contains(&(sender, to)) {
            assert!(is_lost_to_cut, "{kind} #{id} arrived over the cut link {sender}->{to}");
        } else {
            assert!(!is_lost_to_cut, "{kind} #{id} was lost to a cut, but {sender}->{to} is up");
        }
    }
}
