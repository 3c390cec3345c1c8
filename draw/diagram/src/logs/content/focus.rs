//! The nodes that a step or a card is about. Their lanes are tinted, and only they have
//! captions.

use crate::content::transit::{affected_messages, selected_message};
use crate::context::Context;
use cluster::event::{Event, NetworkEvent};
use cluster::view::MessageView;
use raft_core::NodeId;
use timeline::{Stop, Timeline};

/// The most lanes that are tinted.
const MAX_NODES: usize = 2;
/// With this many lanes or fewer, none is tinted, because the tint would cover most of the picture.
const MAX_UNTINTED_LANES: usize = 3;

/// Returns the node that acted in the current step, followed by the other end of its message unless
/// that was a broadcast. Returns nothing for a routine step. A picture that sums up several steps
/// uses these nodes in place of the headline's nodes.
pub fn acting_nodes(run: &Timeline) -> Vec<NodeId> {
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

pub(super) struct Focus {
    /// Most important first.
    pub nodes: Vec<NodeId>,
    /// Whether the picture sums up several steps and is about the whole cluster.
    is_about_all: bool,
    /// The nodes whose lanes show captions in addition to those in `nodes`.
    captioned: Vec<NodeId>,
    tinted: Vec<NodeId>,
}

impl Focus {
    pub(super) fn new(context: &Context, lane_count: usize) -> Self {
        let mut nodes = distinct(context, candidates(context));
        let with_evidence = distinct(context, context.run.evidence.nodes().collect());
        let is_about_all = context.run.evidence.is_summary
            && selected_message(context).is_none()
            && (nodes.is_empty() || with_evidence.len() > MAX_NODES);
        nodes.truncate(MAX_NODES);
        let is_tint_clear = context.narrated.is_leading || !is_about_all;
        // A tint would look like the answer to a card's question.
        let is_asking = context.details.is_about_subject && !context.disclosure.verdicts;
        let has_tint = lane_count > MAX_UNTINTED_LANES && is_tint_clear && !is_asking;
        let mut tinted = if has_tint { nodes.clone() } else { Vec::new() };
        if context.details.is_about_subject && selected_message(context).is_none() {
            tinted.retain(|node| has_point(context, *node));
        }
        // If the headline decides the tint, evidence such as a backoff can be in an untinted lane,
        // which still needs its captions.
        let captioned = if context.narrated.is_leading { with_evidence } else { Vec::new() };
        Focus { nodes, is_about_all, captioned, tinted }
    }

    /// Returns whether a node's lane shows its captions.
    pub(super) fn speaks(&self, node: NodeId) -> bool {
        self.is_about_all || self.nodes.contains(&node) || self.captioned.contains(&node)
    }

    pub(super) fn tints(&self, node: NodeId) -> bool {
        self.tinted.contains(&node)
    }
}

/// Returns whether a card shows evidence or an answer's highlight in a node's lane. An outlined
/// entry does not count, because it stands out without a tint.
fn has_point(context: &Context, node: NodeId) -> bool {
    context.run.evidence.nodes().any(|it| it == node) || context.highlights.node(node).is_some()
}

/// Returns the nodes that could be in focus, most important first.
fn candidates(context: &Context) -> Vec<NodeId> {
    let ends = |message: &MessageView| [message.from, message.to];
    let (evidence, narrated) = (&context.run.evidence, &context.narrated.nodes);
    if let Some(message) = selected_message(context) {
        return ends(message).to_vec();
    }
    if context.narrated.is_leading || !evidence.is_summary {
        return narrated.clone();
    }
    let has_evidence = |id: &NodeId| evidence.nodes().any(|it| it == *id);
    let mut nodes = Vec::new();
    nodes.extend(narrated.iter().copied().find(has_evidence).or(evidence.nodes().next()));
    nodes.extend(context.highlights.focus.map(|(node, _)| node));
    nodes.extend(narrated);
    nodes.extend(evidence.message.iter().flat_map(|it| ends(&it.message)));
    nodes.extend(evidence.nodes());
    nodes
}

fn distinct(context: &Context, candidates: Vec<NodeId>) -> Vec<NodeId> {
    let mut nodes = Vec::new();
    for id in candidates {
        if !nodes.contains(&id) && context.run.node(id).is_some() {
            nodes.push(id);
        }
    }
    nodes
}
