//! The nodes, indexes, commands and layers that a picture is about. The diagram gives them room
//! first.
use super::inspected::Inspected;
use super::layers::Layers;
use cluster::view::{NodeView, RequestView};
use raft_core::{Index, NodeId};

/// The names of fields that a message's label can have, in both views.
pub const MESSAGE_FIELDS: [&str; 9] = [
    "prevLogIndex",
    "prevLogTerm",
    "leaderCommit",
    "lastLogIndex",
    "lastLogTerm",
    "Index",
    "LogTerm",
    "Commit",
    "RejectHint",
];

/// What the diagram must show.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Subject {
    /// The most important node comes first. That is the follower, if there is one.
    pub nodes: Vec<NodeId>,
    /// The follower whose `Progress` a card selects.
    pub follower: Option<NodeId>,
    /// The nodes that a card's text names. They are kept in view, but not highlighted.
    pub mentioned: Vec<NodeId>,
    /// The nodes that keep their lanes while the others become thin lines. `None` means all.
    pub featured: Option<Vec<NodeId>>,
    pub indexes: Vec<Index>,
    /// The indexes at which the entry's command matters, and not only its position.
    pub entries: Vec<Index>,
    /// Commands that the card names, such as `x=1`. They need not be in any log.
    pub commands: Vec<String>,
    /// The message fields that a card's text names. A label that is shortened keeps these.
    pub message_fields: Vec<&'static str>,
    pub layers: Layers,
    /// The values that a card or its answer is about.
    pub values: Inspected,
    /// The requests whose clients a card shows instead of the latest ones.
    pub requests: Vec<RequestView>,
}

impl Subject {
    /// Returns a subject with the nodes whose role, term or log differs between two moments, and
    /// the last index of each log that has grown.
    pub fn of_changes(before: &[NodeView], after: &[NodeView]) -> Self {
        let mut subject = Subject::default();
        let state = |it: &NodeView| (it.up, it.role, it.term, it.log);
        for node in after {
            let earlier = before.iter().find(|it| it.id == node.id);
            if earlier.map(state) != Some(state(node)) {
                subject.add_nodes([node.id]);
            }
            if earlier.is_some_and(|it| it.log.last < node.log.last) {
                subject.indexes.push(node.log.last);
            }
        }
        subject
    }

    pub fn add_nodes(&mut self, nodes: impl IntoIterator<Item = NodeId>) {
        for node in nodes {
            if node != raft_core::NONE && !self.nodes.contains(&node) {
                self.nodes.push(node);
            }
        }
    }
}
