//! What the user has selected or points at, and what a click can do.
use super::inspected::Inspected;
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
    /// A row of the call tree, by the index of its call. `None` means the selected call, while the
    /// tree has the keyboard focus.
    Call(Option<usize>),
}

#[derive(Clone, Default)]
pub struct Selection {
    /// The selected node.
    pub node: Option<NodeId>,
    /// If there are several leaders and this node is one of them, its `Progress` is shown.
    pub preferred_leader: Option<NodeId>,
    /// The id of the selected message.
    pub message: Option<u64>,
    pub hovered: Option<Hover>,
    /// The folded range of entries to which the user has scrolled.
    pub expanded: Option<RangeInclusive<Index>>,
    /// The entries and values that the selection in the inspector's open tab refers to.
    pub inspected: Inspected,
    /// The nodes that get a lane. `None` means all.
    pub shown_nodes: Option<Vec<NodeId>>,
    /// Whether the run accepts no input, for example because an etcd test script controls it.
    pub read_only: bool,
    /// Whether a click on a value opens the Why panel.
    pub offers_why: bool,
    /// Whether the ruler keeps room for the link to the legend.
    pub has_legend_link: bool,
}
