//! What the drawing of the network shows: the nodes, the faults of the links, and the messages.
pub(crate) mod chip;
pub(crate) mod faults;
pub(crate) mod movement;

use super::context::{DiagramContext, NetworkContext, NetworkShare};
use super::counts::{self, CountColumn};
use super::labels;
use super::palette::Palette;
use super::partition::{node_order, partition_sides};
use super::side::Panel;
use super::style::{Hue, RoleStyle};
use cluster::view::NodeView;
use faults::Faults;
use i18n::{args, keys};
use movement::Movement;
use raft_core::NodeId;

pub(crate) struct Network {
    /// In the order of the lanes, so the nodes of one side are neighbours around the ring.
    pub nodes: Vec<Node>,
    /// The nodes on one side, if the cuts form exactly two sides. Empty otherwise.
    pub first_side: Vec<NodeId>,
    pub faults: Faults,
    pub movement: Movement,
    /// The count of votes or acknowledgements, if the logs have no column for it.
    pub count: Option<CountColumn>,
    pub editing: NetworkContext,
    pub display_ms: f64,
}

pub(crate) struct Node {
    pub id: NodeId,
    pub name: String,
    pub style: RoleStyle,
    pub hue: Hue,
    pub is_selected: bool,
    /// The tooltip.
    pub title: String,
}

impl Network {
    pub(crate) fn new(context: &DiagramContext) -> Self {
        let palette = Palette::new(context);
        let node = |node: &NodeView| {
            let role = context.text(context.run.role_key(node));
            let args = args![node = node.id, role, term = node.term];
            Node {
                id: node.id,
                name: labels::node(node.id),
                style: RoleStyle::of_node(context, node),
                hue: palette.hue(node.term),
                is_selected: context.selection.node == Some(node.id),
                title: context.fill(keys::PICTURE_RING_NODE, args),
            }
        };
        let mut movement = Movement::of_context(context, &palette);
        if context.network.has_replication_as_dots {
            movement = movement.with_replication_as_dots();
        }
        let sides = partition_sides(context);
        Network {
            nodes: node_order(&sides).iter().map(|at| node(&context.run.nodes[*at])).collect(),
            first_side: match &sides[..] {
                [first, _] => first.iter().map(|at| context.run.nodes[*at].id).collect(),
                _ => Vec::new(),
            },
            faults: Faults::new(context),
            movement,
            count: count(context),
            editing: context.network.clone(),
            display_ms: context.run.display_ms,
        }
    }

    pub(crate) fn has_room_for_count(&self) -> bool {
        self.editing.share == NetworkShare::MessagesAndCount
    }

    /// Returns the pairs of nodes that no partition separates.
    pub(crate) fn pairs_within_sides(&self) -> Vec<(NodeId, NodeId)> {
        let mut pairs = self.pairs();
        pairs.retain(|(a, b)| self.first_side.contains(a) == self.first_side.contains(b));
        pairs
    }

    /// Returns each pair of nodes once, with the lower ID first.
    pub(crate) fn pairs(&self) -> Vec<(NodeId, NodeId)> {
        let all = self.nodes.iter().flat_map(|a| self.nodes.iter().map(move |b| (a.id, b.id)));
        all.filter(|(a, b)| a < b).collect()
    }
}

fn count(context: &DiagramContext) -> Option<CountColumn> {
    let panel = match context.network.share {
        NetworkShare::MessagesAndCount => counts::panels(context).into_iter().next()?,
        _ if context.leaves_elections_to_network() => {
            counts::panels(context).into_iter().find(Panel::counts_votes)?
        }
        _ => return None,
    };
    match panel {
        Panel::Counts(columns) => columns.into_iter().next(),
        Panel::Timers(_) | Panel::Machines(_) => None,
    }
}
