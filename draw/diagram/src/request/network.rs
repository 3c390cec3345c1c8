//! Whether the network is drawn, and what the user is doing with it.
use crate::geometry::PaneSize;
use raft_core::NodeId;

/// How much of the logs' work the drawing of the network takes over.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NetworkShare {
    /// The drawing is not in view, so the gutter has all messages.
    #[default]
    Nothing,
    /// The gutter has only the narrated message.
    Messages,
    /// The drawing replaces the gutter and the side panels, and has their count.
    MessagesAndCount,
    /// The drawing replaces the logs, and has a head beside each node.
    Everything,
}

#[derive(Clone, Debug, Default)]
pub struct NetworkChoices {
    /// The size of a drawing of the network that is made together with the lanes.
    pub beside_lanes: Option<PaneSize>,
    pub share: NetworkShare,
    /// Whether the messages of ordinary writes pass too quickly for their words.
    pub has_replication_as_dots: bool,
    /// Whether a click on a link opens its controls.
    pub offers_links: bool,
    /// The two ends of the selected link.
    pub link: Option<(NodeId, NodeId)>,
    /// The letter of each node's side in the partition editor.
    pub sides: Vec<(NodeId, char)>,
    /// The links that the partition editor would cut.
    pub planned_cuts: Vec<(NodeId, NodeId)>,
}
