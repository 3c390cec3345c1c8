//! Draws the network in three layers: the links and the nodes, then the messages and the timers,
//! and then the labels. Only the middle layer changes between two steps.
//!
//! Every word is in a node, attached to a node, or on a message or a link. The exceptions are the
//! settings of all links, in a corner, and the line with the count of acknowledgements.
mod ballots;
mod count;
mod heads;
mod labels;
mod links;
mod nodes;
mod stage;

pub use stage::{Frame, Spot, Stage};

use super::content::Network;
use super::content::movement::Movement;
use super::layout::{self as ring, Ring};
use crate::geometry::scale::Scale;
use crate::geometry::{PaneSize, Point, Rect};
use crate::marks::drawing::AnimationTiming;
use crate::marks::drawing::Drawing;
use crate::marks::mark::{Group, Role};
use crate::request::Audience;
use std::rc::Rc;

/// How far the shade of a side extends beyond its nodes.
const SHADE_MARGIN: i32 = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct NetworkVm {
    /// The links, the votes and the nodes.
    pub ground: Rc<Drawing>,
    /// The centre of each node, clockwise from the top.
    pub centres: Vec<(u64, Point)>,
    pub traffic: TrafficVm,
    /// The signs of the nodes, their tags or heads, the labels of the links, and the count.
    pub labels: Rc<Drawing>,
    /// The nodes for the keyboard and for screen readers. It is empty if the lanes offer them.
    pub options: Vec<NodeOptionVm>,
    /// The text for screen readers.
    pub description: String,
    pub timing: AnimationTiming,
}

/// A node as an option in the list of nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeOptionVm {
    pub node: u64,
    /// The circle around its disc and its timer.
    pub centre: Point,
    pub radius: i32,
    pub is_selected: bool,
    /// The text for screen readers.
    pub summary: String,
}

/// The layer of the messages and the timers.
#[derive(Clone, Debug, PartialEq)]
pub enum TrafficVm {
    Still(Rc<Drawing>, Vec<Spot>),
    /// The clock runs, so the layer has to be drawn in every frame.
    Moving(Rc<Stage>, Rc<Movement>),
}

pub(crate) fn draw(
    network: Network,
    size: PaneSize,
    audience: Audience,
    is_moving: bool,
) -> NetworkVm {
    let (scale, ring) = place(&network, size, audience);
    let area = ring.area;
    let drawing =
        |groups| Rc::new(Drawing { width: area.width, height: area.height, scale, groups });

    let shade = |side: &Vec<u64>| {
        Group::new(Role::Shade, side[0]).line("side-shade__area", ring.hull(side, SHADE_MARGIN))
    };
    let mut ground = Vec::from_iter(network.shaded_sides.iter().map(shade));
    ground.extend(links::draw(&network, &ring));
    ground.extend(ballots::draw(&network.ballots, &ring));
    ground.extend(nodes::discs(&network, &ring));

    let mut labels = nodes::signs(&network, &ring);
    labels.extend(network.count.as_ref().and_then(|it| count::line(it, &ring)));
    if ring.has_heads() {
        labels.extend(heads::draw(&network, &ring));
        labels.extend(heads::timer_label(&network, &ring, &boxes(&labels)));
    } else {
        labels.extend(nodes::tags(&network, &ring, boxes(&labels)));
    }
    labels.extend(labels::of_faults(&network, &ring, boxes(&labels)));

    let options = nodes::options(&network, &ring);
    let stage = Stage::new(&network, ring, boxes(&labels));
    let frame = (!is_moving).then(|| stage.draw(&network.movement, network.display_ms));
    NetworkVm {
        ground: drawing(ground),
        centres: stage.ring.nodes.clone(),
        traffic: match frame {
            Some(Frame { groups, spots }) => TrafficVm::Still(drawing(groups), spots),
            None => TrafficVm::Moving(Rc::new(stage), Rc::new(network.movement)),
        },
        labels: drawing(labels),
        options,
        description: network.description,
        timing: AnimationTiming::default(),
    }
}

/// Places the nodes, with room for their heads if they have any and the pane is large enough.
fn place(network: &Network, size: PaneSize, audience: Audience) -> (Scale, Ring) {
    let ids = Vec::from_iter(network.nodes.iter().map(|node| node.id));
    if network.has_whole_pane()
        && let Some(placed) = Ring::with_heads(&ids, size, audience)
    {
        return placed;
    }
    let scale = ring::scale(size, audience);
    let area = Rect::new(0, 0, scale.undo(size.width), scale.undo(size.height));
    let margin = if network.has_room_for_count() { count::HEIGHT } else { 0 };
    (scale, Ring::new(&ids, area, margin))
}

/// Returns the boxes of the labels, the signs and the heads.
fn boxes(groups: &[Group]) -> Vec<Rect> {
    groups.iter().flat_map(|it| &it.marks).flat_map(|it| it.shape.boxes()).collect()
}
