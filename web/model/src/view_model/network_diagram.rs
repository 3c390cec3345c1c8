//! The network diagram: the nodes on a circle, and the links between them. Messages are drawn here
//! only if the logs pane is hidden.
mod layout;
mod sides;
#[cfg(test)]
mod tests;

use crate::action::Action;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::screen::sizes::Size;
use crate::tenths::Tenths;
use crate::view_model::labels;
use cluster::view::NodeView;
use diagram::context::{Audience, DiagramContext};
use diagram::palette::Palette;
use diagram::partition::partition_sides;
use diagram::style::{Hue, RoleStyle};
use diagram::transit::{MessageState, Transit, transits};
use diagram::{AnimationTiming, Curve, MessageLayerVm, MessageVm, Track};
use layout::{CircleLayout, LARGE_TYPE_SCALE, MAX_NODES, NODE_RADIUS};
use raft_core::NodeId;
use std::fmt;
use std::rc::Rc;

/// A point in the pane, in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    fn new(x: f64, y: f64) -> Self {
        Point { x, y }
    }

    /// Returns this point moved by `ahead` along the vector `unit`, and by `right` perpendicular to
    /// it.
    fn offset(self, unit: Point, ahead: f64, right: f64) -> Self {
        Point {
            x: self.x + unit.x * ahead - unit.y * right,
            y: self.y + unit.y * ahead + unit.x * right,
        }
    }
}

/// Formats the point for SVG paths and transforms.
impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", Tenths(self.x), Tenths(self.y))
    }
}

/// The content of the network diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct NetworkDiagramVm {
    pub width: i32,
    pub height: i32,
    pub links: Rc<LinksVm>,
    /// The sides of a partitioned network, or empty.
    pub sides: Vec<SideVm>,
    /// The SVG path of the divider between two sides.
    pub divider: Option<String>,
    pub nodes: Vec<Rc<NodeVm>>,
    /// The messages in flight; empty if the logs pane shows them.
    pub messages: Rc<MessageLayerVm>,
    pub timing: AnimationTiming,
    /// The accessible name of the diagram.
    pub label: String,
}

/// One side of a partition: a group of nodes that cannot reach any other node.
#[derive(Clone, Debug, PartialEq)]
pub struct SideVm {
    /// A path through the nodes.
    pub outline: String,
    /// The stroke width that makes the path enclose the nodes.
    pub width: f64,
    pub title: String,
}

/// The links, which change only when one is cut or restored.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LinksVm {
    /// The end points of the links that work in both directions.
    pub healthy: Vec<(Point, Point)>,
    /// Both directions of each link that has at least one direction cut.
    pub directions: Vec<DirectionVm>,
    /// The directions that can be clicked; empty if the run accepts no input.
    pub click_targets: Vec<DirectionVm>,
}

/// One direction of a link.
#[derive(Clone, Debug, PartialEq)]
pub struct DirectionVm {
    /// The end at the edge of the sender.
    pub start: Point,
    /// The end at the edge of the receiver.
    pub end: Point,
    pub middle: Point,
    /// The angle, clockwise from the positive x axis.
    pub degrees: i32,
    pub cut: bool,
    /// The tooltip, which gives the state and the effect of a click.
    pub title: String,
    /// Cuts or restores this direction.
    pub toggle: Action,
}

/// A node in the network diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeVm {
    pub id: u64,
    /// The centre.
    pub at: Point,
    pub radius: f64,
    pub role: RoleStyle,
    pub hue: Hue,
    /// The node's name, such as `n1`.
    pub name: String,
    /// The term, such as `term 6`.
    pub term: String,
    /// The elapsed part of the election timeout in percent; `None` unless the timer is running.
    pub timer: Option<i32>,
    pub selected: bool,
    /// Whether the pointer is over the node, here or in another pane.
    pub hovered: bool,
    /// The tooltip.
    pub title: String,
}

/// Builds the network diagram for a pane of this size.
pub fn network_diagram(store: &Store, size: Size) -> NetworkDiagramVm {
    let context = crate::view_model::log_diagram::context(store);
    let mut vm = from_context(&context, size);
    if !store.offers().page.has_logs {
        vm.messages = Rc::new(message_markers(&context, size));
        vm.timing = super::log_diagram::timing(store.scene(), &store.playback);
    }
    vm
}

/// Lays out the network diagram for `context`, without messages.
pub fn from_context(context: &DiagramContext, size: Size) -> NetworkDiagramVm {
    let layout = CircleLayout::new(context.run.nodes.len(), size, max_node_radius(context));
    let nodes = context.run.nodes.iter().enumerate();
    let nodes = nodes.map(|(position, node)| Rc::new(node_vm(context, node, position, &layout)));
    NetworkDiagramVm {
        width: size.width as i32,
        height: size.height as i32,
        links: Rc::new(links(context, &layout)),
        sides: sides::sides(context, &layout),
        divider: sides::divider(context, &layout),
        nodes: nodes.collect(),
        messages: Rc::default(),
        timing: AnimationTiming::default(),
        label: context.text(keys::PICTURE_RING_LABEL),
    }
}

/// Returns the largest radius that a node may have, which depends on the font size.
fn max_node_radius(context: &DiagramContext) -> f64 {
    if context.audience != Audience::Desk { NODE_RADIUS * LARGE_TYPE_SCALE } else { NODE_RADIUS }
}

/// Returns a small marker on its link for each message in flight.
fn message_markers(context: &DiagramContext, size: Size) -> MessageLayerVm {
    let layout = CircleLayout::new(context.run.nodes.len(), size, max_node_radius(context));
    let position = |id: NodeId| context.run.nodes.iter().position(|node| node.id == id);
    let dot = |transit: &Transit| {
        let message = transit.message;
        let link = layout.directed_link(position(message.from)?, position(message.to)?)?;
        let controls = [0.0, 1.0, 2.0, 3.0].map(|third| link.point_at(third / 3.0));
        let curve =
            Curve::new(controls.map(|at| diagram::Point { x: at.x as i32, y: at.y as i32 }));
        let track = Track { ends: (0.0, curve.length()), curve: Rc::new(curve) };
        Some(MessageVm::on_track(context, transit, track))
    };
    let mut transits = transits(context);
    transits.retain(|it| matches!(it.state, MessageState::InFlight | MessageState::Held));
    let mut markers = Vec::from_iter(transits.iter().filter_map(dot));
    MessageVm::link_pile(&mut markers);
    MessageLayerVm {
        messages: markers.into_iter().map(Rc::new).collect(),
        ..MessageLayerVm::default()
    }
}

fn node_vm(
    context: &DiagramContext,
    node: &NodeView,
    position: usize,
    layout: &CircleLayout,
) -> NodeVm {
    let (role, term) = (labels::role(context.locale, node), node.term);
    NodeVm {
        id: node.id,
        at: layout.at[position.min(MAX_NODES - 1)],
        radius: layout.radius,
        role: RoleStyle::of_node(context, node),
        hue: Palette::new(context).hue(node.term),
        name: format!("n{}", node.id),
        term: context.fill(keys::PICTURE_HEAD_TERM, args![term]),
        timer: context.run.election_timer_percent(node),
        selected: context.selection.node == Some(node.id),
        hovered: matches!(context.selection.hovered, Some(crate::action::Hover::Node(id)) if id == node.id),
        title: context.fill(keys::PICTURE_RING_NODE, args![node = node.id, role, term]),
    }
}

/// Sorts the links into healthy ones and ones with a cut. Links between two sides of a partition
/// are not drawn, but they can still be clicked.
fn links(context: &DiagramContext, layout: &CircleLayout) -> LinksVm {
    let mut links = LinksVm::default();
    let sides = partition_sides(context);
    let side_of = |position| sides.iter().position(|side| side.contains(&position));
    for a in 0..context.run.nodes.len() {
        for b in a + 1..context.run.nodes.len() {
            let pair = [(a, b), (b, a)].map(|ends| direction(context, layout, ends));
            let pair = pair.into_iter().flatten();
            if side_of(a) != side_of(b) {
                // No line is drawn between two sides of a partition.
            } else if pair.clone().any(|direction| direction.cut) {
                links.directions.extend(pair.clone());
            } else if let Some(end) = layout.at.get(b) {
                links.healthy.push((layout.at[a], *end));
            }
            if !context.selection.read_only {
                links.click_targets.extend(pair);
            }
        }
    }
    links
}

/// Builds the direction from position `a` to position `b` in `context.run.nodes`. Returns `None` if
/// the layout has no link between them.
fn direction(
    context: &DiagramContext,
    layout: &CircleLayout,
    (a, b): (usize, usize),
) -> Option<DirectionVm> {
    let link = layout.directed_link(a, b)?;
    let (from, to) = (context.run.nodes[a].id, context.run.nodes[b].id);
    let cut = context.run.cuts.contains(&(from, to));
    let key = if cut { keys::PICTURE_RING_RESTORE } else { keys::PICTURE_RING_CUT };
    Some(DirectionVm {
        toggle: super::network::toggle_cut(from, to, cut),
        start: link.start,
        end: link.end,
        middle: link.point_at(0.5),
        degrees: link.degrees(),
        cut,
        title: context.fill(key, args![from, to]),
    })
}
