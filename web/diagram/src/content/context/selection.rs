//! What the user has selected or points at, and what a click can do.
use crate::content::inspected::Inspected;
use raft_core::{Index, NodeId};
use std::ops::RangeInclusive;

/// The thing under the pointer. Every part of the app that shows it highlights it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hover {
    Node(u64),
    Message(u64),
    Cell {
        node: u64,
        index: u64,
    },
    /// The row of the call with this index, or of the selected call if the tree has the focus.
    Call(Option<usize>),
}

#[derive(Default)]
pub struct SelectionContext {
    /// The selected node.
    pub node: Option<NodeId>,
    /// The node whose `Progress` is shown if it is one of several leaders.
    pub preferred_leader: Option<NodeId>,
    /// The id of the selected message.
    pub message: Option<u64>,
    pub hovered: Option<Hover>,
    /// The folded range of entries to which the user has scrolled.
    pub expanded: Option<RangeInclusive<Index>>,
    /// The entries and values that the selection in the open tab refers to.
    pub inspected: Inspected,
    /// The nodes that get a lane. `None` means all.
    pub shown_nodes: Option<Vec<NodeId>>,
    /// Whether the run accepts no input, for example because an etcd test script controls it.
    pub read_only: bool,
    /// Whether a click on a value asks why.
    pub offers_why: bool,
}
