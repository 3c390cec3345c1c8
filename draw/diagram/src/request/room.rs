//! How a picture of lanes uses its pane, and which room it shares with other pictures.
use super::composition::Composition;
use crate::demand::Demand;
use raft_core::{Index, NodeId};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Room {
    pub fit: Fit,
    /// The room to take instead of the picture's own, so that nothing moves in a series of
    /// pictures.
    pub reserved: Option<Demand>,
    /// The demands of the pictures that have the same scale as this one.
    pub same_scale: Rc<[Demand]>,
    /// Whether those pictures have something else below them in their pane.
    pub is_pane_shared: bool,
    /// The nodes that keep their lanes if a tight picture would scroll. The others become thin
    /// lines.
    pub essential_nodes: Option<Vec<NodeId>>,
    /// The columns reach at least this index.
    pub min_last_index: Index,
    /// Whether to reduce the scale rather than lose the wide lanes, the side panel or the commands.
    pub keeps_side: bool,
    /// Whether to show as many commands as possible, and not only those of the subject.
    pub prefers_commands: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Fit {
    /// Every row is reserved, so that nothing moves between steps.
    #[default]
    Steady,
    /// Like `Steady`, but the scale and the thin lines do not follow the run either.
    Anchored(Anchor),
    /// The picture has only the rows and the columns that it uses, and grows to fill its pane.
    Tight,
    /// Like `Tight`, but with the composition of a picture that was drawn in another pane.
    Composed(Composition),
    /// Like `Tight`, but never enlarged, and only as high as its content.
    Natural,
}

/// What decides the layout of an anchored picture at every step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anchor {
    /// If the pane is not tall enough, all other nodes become thin lines.
    pub nodes: Vec<NodeId>,
    /// The length of the longest log at the start, which decides the scale.
    pub entries: Index,
}
