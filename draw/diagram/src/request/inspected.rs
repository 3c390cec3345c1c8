//! The entries and values that a card, or the selection in the inspector's open tab, refers to.
use raft_core::{Index, NONE, NodeId};

/// Something in a node's lane that can be highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// An inclusive range of entries.
    Entries(Index, Index),
    Role,
    Term,
    Vote,
    Storage,
    Unstable,
    Committed,
    Applied,
    /// The state of the leader's `Progress` for the lane's node.
    State,
    /// The leader's `Match` for the lane's node.
    Match,
    /// The leader's `Next` for the lane's node.
    Next,
    /// The leader's `Inflights` for the lane's node.
    Inflights,
    StateMachine,
    /// The response that the lane's client has received.
    Response,
}

/// The highlighted things, each with the node in whose lane it is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inspected(pub Vec<(NodeId, Target)>);

impl Inspected {
    /// Highlights `target` in the lane of `node`.
    pub fn add(&mut self, node: NodeId, target: Target) {
        if node != NONE && !self.has(node, target) {
            self.0.push((node, target));
        }
    }

    /// Returns whether `target` is highlighted in the lane of `node`.
    pub fn has(&self, node: NodeId, target: Target) -> bool {
        self.0.contains(&(node, target))
    }

    /// Returns the highlighted ranges of entries in the lane of `node`.
    pub fn entries(&self, node: NodeId) -> impl Iterator<Item = (Index, Index)> {
        self.0.iter().filter_map(move |item| match *item {
            (id, Target::Entries(first, last)) if id == node => Some((first, last)),
            _ => None,
        })
    }
}
