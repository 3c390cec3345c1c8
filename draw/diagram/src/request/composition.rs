//! What a drawn picture consists of, as far as that depends on the size of its pane.
use super::layers::Layers;
use raft_core::{Index, NodeId};

/// A picture that is drawn again with its composition has the same rows, entries and layers in any
/// pane. Only their sizes change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Composition {
    /// The nodes that have thin lines.
    pub thin: Vec<NodeId>,
    /// The first and the last index of each fold, in order.
    pub folds: Vec<(Index, Index)>,
    /// The layers that have had a place of their own: the commands in the cells, a row for deleted
    /// entries, the Ready line, a client, every message, and each kind of side panel.
    pub placed: Layers,
}
