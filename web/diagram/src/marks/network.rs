//! Draws the network in three layers: the links and the nodes, then the messages and the timers,
//! and then the labels. Only the middle layer changes between two steps.
mod count;
mod labels;
mod links;
mod stage;

pub use stage::{Frame, Spot, Stage};

use super::head::disc;
use super::mark::{Group, Role, Target, Text};
use super::vm::{AnimationTiming, Drawing};
use crate::content::context::Audience;
use crate::content::network::movement::Movement;
use crate::content::network::{Network, Node};
use crate::layout::geometry::{PaneSize, Point, Rect};
use crate::layout::ring::{self, Ring};
use font::Font;
use std::rc::Rc;

/// The radius of a sign at a node: the letter of its side, or its check mark in a count.
const SIGN_RADIUS: i32 = 8;
/// The least horizontal and vertical distance from a node's centre to that of a sign.
const MIN_SIGN_DISTANCE: i32 = 18;
/// The width of the band around the selected node.
const SELECTION_WIDTH: i32 = 3;
/// From this radius, a disc has its name in large type.
const LARGE_DISC: i32 = 17;
const LARGE_NAME: Font = Font { size: 16, is_bold: true };

#[derive(Clone, Debug, PartialEq)]
pub struct NetworkVm {
    /// The links and the nodes.
    pub ground: Rc<Drawing>,
    /// The centre of each node, clockwise from the top.
    pub centres: Vec<(u64, Point)>,
    pub traffic: TrafficVm,
    /// The labels of the links, and the count.
    pub labels: Rc<Drawing>,
    /// The text for screen readers.
    pub description: String,
    pub timing: AnimationTiming,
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
    let scale = ring::scale(size, audience);
    let area = Rect::new(0, 0, scale.undo(size.width), scale.undo(size.height));
    let has_margins = network.has_room_for_count();
    let margins = if has_margins { count::MARGINS } else { (0, 0) };
    let ids = Vec::from_iter(network.nodes.iter().map(|node| node.id));
    let ring = Ring::new(&ids, area, margins);
    let drawing =
        |groups| Rc::new(Drawing { width: area.width, height: area.height, scale, groups });

    let mut ground = links::draw(&network, &ring);
    let signs = links::sign_boxes(&ground);
    let places = network.nodes.iter().zip(&ring.nodes);
    ground.extend(places.map(|(node, (_, centre))| draw_node(&network, node, *centre, &ring)));

    let mut labels = side_letters(&network, &ring);
    labels
        .extend(network.count.iter().flat_map(|it| count::signs_and_tally(it, &ring, has_margins)));
    labels.extend(labels::of_faults(&network, &ring, boxes(&labels)));

    let stage = Stage::new(&network, ring, boxes(&labels));
    // The reasons of a count take only the room that the messages and the signs of faults leave.
    let frame = (!is_moving).then(|| stage.draw(&network.movement, network.display_ms));
    if let (Some(count), true) = (&network.count, has_margins) {
        let mut taken = [boxes(&labels), signs].concat();
        taken.extend(frame.iter().flat_map(Frame::boxes_of_messages));
        labels.extend(count::reasons(count, &stage.ring, taken));
    }
    NetworkVm {
        ground: drawing(ground),
        centres: stage.ring.nodes.clone(),
        traffic: match frame {
            Some(Frame { groups, spots }) => TrafficVm::Still(drawing(groups), spots),
            None => TrafficVm::Moving(Rc::new(stage), Rc::new(network.movement)),
        },
        labels: drawing(labels),
        description: network.count.map(|it| it.description).unwrap_or_default(),
        timing: AnimationTiming::default(),
    }
}

fn boxes(groups: &[Group]) -> Vec<Rect> {
    groups.iter().flat_map(|it| &it.marks).flat_map(|it| it.shape.boxes()).collect()
}

fn draw_node(network: &Network, node: &Node, centre: Point, ring: &Ring) -> Group {
    let mut group = Group::new(Role::Node, node.id)
        .variant(node.style.class())
        .hue(node.hue)
        .title(&node.title)
        .target(Some(Target::Node(node.id)));
    let ground = if node.is_selected { "node-ground is-selected" } else { "node-ground" };
    group = group.circle(ground, centre, ring.reach() + SELECTION_WIDTH);
    if network.movement.timers.iter().any(|(id, _)| *id == node.id) {
        group = group.circle("badge__ring", centre, stage::timer_radius(ring));
    }
    group.marks.extend(disc(node.style, node.hue, centre, ring.radius, false).marks);
    // As in a lane, a name that does not fit loses its `n`, and is then left out.
    let font = if ring.radius >= LARGE_DISC { LARGE_NAME } else { Font::BOLD };
    let names = [&node.name[..], &node.name[1..]].map(|name| Text::centred(name, font, centre));
    match names.into_iter().find(|it| it.area.width <= 2 * ring.radius - 4) {
        Some(name) => group.text("badge__label", name),
        None => group,
    }
}

/// Returns the centre of a sign at a node. It is on the outside, where no link is.
fn sign_place(ring: &Ring, node: Point, is_mirrored: bool) -> Point {
    let (middle, distance) = (ring.area.centre(), MIN_SIGN_DISTANCE.max(ring.radius));
    let is_right = (node.x >= middle.x) != is_mirrored;
    let dx = if is_right { distance } else { -distance };
    let dy = if node.y > middle.y { distance } else { -distance };
    Point::new(node.x + dx, node.y + dy)
}

fn side_letters(network: &Network, ring: &Ring) -> Vec<Group> {
    let letter = |&(node, letter): &(u64, char)| {
        let at = sign_place(ring, ring.centre(node)?, network.count.is_some());
        let group = Group::new(Role::Side, node)
            .rect("letter__box", Rect::around(at, SIGN_RADIUS, SIGN_RADIUS), 4)
            .text("letter__text", Text::centred(letter, Font::BOLD, at));
        Some(group)
    };
    network.editing.sides.iter().filter_map(letter).collect()
}
