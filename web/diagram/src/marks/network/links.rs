//! The lines between the nodes, with the signs of their faults, and the line of a partition.
use crate::content::message_look::MarkerKind;
use crate::content::network::Network;
use crate::content::network::faults::{Direction, Faults};
use crate::layout::geometry::{Point, Rect};
use crate::layout::ring::{Ring, Way};
use crate::layout::vector::Vector;
use crate::marks::mark::{Group, Role, Shape, Target};
use crate::marks::symbol::Symbol;

/// With more nodes, a link is drawn only while it has a message or a fault.
const MAX_NODES_WITH_ALL_LINKS: usize = 5;
/// The sign of a fault is this far along its link. In the middle, several links can cross.
const SIGN_PLACE: f64 = 0.42;
const CROSS_RADIUS: i32 = 7;
/// The length of one stroke of a partition's line, and how far it swings to each side.
const ZIGZAG: (f64, f64) = (6.0, 3.0);

pub(super) fn draw(network: &Network, ring: &Ring) -> Vec<Group> {
    let (within_sides, on_demand) = (network.pairs_within_sides(), drawn_on_demand(network));
    let editing = &network.editing;
    let mut groups = Vec::new();
    for (a, b) in network.pairs() {
        let Some(link) = ring.link((a, b)) else { continue };
        let mut group = new_group((a, b));
        let line = line(ring.between_nodes(link));
        if editing.offers_links {
            let is_selected = editing.link == Some((a, b)) || editing.link == Some((b, a));
            let class = if is_selected { "link-target is-selected" } else { "link-target" };
            group = group.target(Some(Target::Link(a, b))).with(class, line.clone());
        }
        let is_planned = [(a, b), (b, a)].iter().any(|it| editing.planned_cuts.contains(it));
        if !within_sides.contains(&(a, b)) {
            // The line of the partition stands for this link.
        } else if network.faults.is_cut_both_ways((a, b)) {
            let at = ring.between_nodes(link).point(SIGN_PLACE);
            group = with_cross(group.with("link--cut", line), at);
        } else if network.faults.affects((a, b)) {
            let back = Way { start: link.end, end: link.start };
            group = with_direction(group, &network.faults, (a, b), ring.dot_way(link));
            group = with_direction(group, &network.faults, (b, a), ring.dot_way(back));
        } else if is_planned {
            // Red and crosses are reserved for links that are really cut.
            group = group.with("link--planned", line);
        } else if !on_demand.contains(&(a, b)) {
            group = group.with("link", line);
        }
        if !group.marks.is_empty() {
            groups.push(group);
        }
    }
    if !network.first_side.is_empty() {
        groups.push(zigzag(&ring.divider(&network.first_side)));
    }
    groups
}

/// Returns the boxes of the arrowheads, crosses and bars, which say which direction works.
pub(super) fn sign_boxes(links: &[Group]) -> Vec<Rect> {
    let shapes = links.iter().flat_map(|it| &it.marks).map(|it| &it.shape);
    shapes.filter(|it| !matches!(it, Shape::Line(_))).flat_map(Shape::boxes).collect()
}

/// Returns the links that are drawn only while they have a message.
pub(super) fn drawn_on_demand(network: &Network) -> Vec<Direction> {
    if network.nodes.len() <= MAX_NODES_WITH_ALL_LINKS {
        return Vec::new();
    }
    let mut pairs = network.pairs_within_sides();
    pairs.retain(|pair| !network.faults.affects(*pair));
    pairs
}

pub(super) fn new_group((a, b): Direction) -> Group {
    Group::new(Role::Link, a).row(b as usize)
}

pub(super) fn line(way: Way) -> Shape {
    Shape::Line(vec![way.start, way.end])
}

/// Adds one direction of a link that has a fault. A cut direction ends at its cross, and any other
/// has an arrowhead at its receiver.
fn with_direction(group: Group, faults: &Faults, direction: Direction, way: Way) -> Group {
    let (sign, degrees) = (way.point(SIGN_PLACE), way.direction().degrees());
    if faults.cuts.contains(&direction) {
        return with_cross(group.with("link--cut", line(Way { end: sign, ..way })), sign);
    }
    let group = group.with("link--open", line(way)).arrowhead("link__tip", way.end, degrees);
    if faults.holds.contains(&direction) {
        let symbol = Symbol::Marker(MarkerKind::Held);
        return group.with("link__bars", Shape::Symbol { symbol, at: sign, degrees });
    }
    group
}

fn with_cross(group: Group, at: Point) -> Group {
    group.circle("cross__disc", at, CROSS_RADIUS).symbol("cross__sign", Symbol::Cross, at)
}

fn zigzag(corners: &[Point]) -> Group {
    let (stroke, swing) = ZIGZAG;
    let mut points = Vec::new();
    for leg in corners.windows(2) {
        let strokes = (Vector::between(leg[0], leg[1]).length() / stroke).ceil() as i32;
        let aside = Vector::towards(leg[0], leg[1]).to_the_right();
        for at in 0..strokes {
            let on_line = leg[0].towards(leg[1], f64::from(at) / f64::from(strokes));
            let side = if points.len().is_multiple_of(2) { swing } else { -swing };
            points.push(on_line.moved(aside.times(side)));
        }
    }
    Group::new(Role::Partition, 0).line("partition-border", points)
}
