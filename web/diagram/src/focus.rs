//! The nodes that a step or a card is about. In the crowded etcd view only their lanes have words.

use crate::context::DiagramContext;
use crate::transit::{affected_messages, selected_message};
use cluster::event::{Event, NetworkEvent};
use cluster::view::MessageView;
use raft_core::NodeId;
use timeline::{Stop, Timeline};

const MAX_NODES: usize = 2;

/// Returns the node that has acted in the current step, and the other end of its message. A
/// broadcast has no other end, and a routine step is about no node.
pub fn narrated_nodes(run: &Timeline) -> Vec<NodeId> {
    let (summary, events) = (run.summary_at(run.position()), run.events());
    if !Stop::Event.matches(&summary) {
        return Vec::new();
    }
    let delivered = events.iter().find_map(|event| match event {
        Event::Network(NetworkEvent::Delivered { message }) => Some(message),
        _ => None,
    });
    let notable = affected_messages(events).filter(|it| !it.kind.is_heartbeat());
    let ends = Vec::from_iter(notable.map(|it| (it.from, it.to)));
    match (delivered, &ends[..]) {
        (Some(message), _) => vec![message.to, message.from],
        (None, [first, others @ ..]) if others.iter().all(|it| it == first) => {
            vec![first.0, first.1]
        }
        (None, _) => vec![summary.node],
    }
}

/// Returns the nodes in focus, most important first.
pub(crate) fn nodes(context: &DiagramContext) -> Vec<NodeId> {
    let ends = |message: &MessageView| vec![message.from, message.to];
    let (evidence, narrated) = (&context.evidence, &context.narrated_nodes);
    let candidates = match selected_message(context) {
        Some(message) => ends(message),
        None if evidence.is_summary => {
            let changed = narrated.iter().copied().find(|id| evidence.nodes().any(|it| it == *id));
            let message = evidence.message.iter().flat_map(|it| ends(&it.message));
            let highlighted = context.highlights.focus.map(|(node, _)| node);
            let first = changed.or(evidence.nodes().next()).into_iter().chain(highlighted);
            first.chain(narrated.iter().copied()).chain(message).chain(evidence.nodes()).collect()
        }
        None => narrated.clone(),
    };
    let mut nodes = Vec::new();
    for id in candidates {
        if !nodes.contains(&id) && context.nodes.iter().any(|it| it.id == id) {
            nodes.push(id);
        }
    }
    nodes.truncate(MAX_NODES);
    nodes
}
