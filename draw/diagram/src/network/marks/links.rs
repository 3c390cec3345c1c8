//! The lines between the nodes, with the signs of their faults, and the line of a partition.
use crate::content::message_look::MarkerKind;
use crate::geometry::Point;
use crate::geometry::vector::Vector;
use crate::marks::mark::{Group, Role, Shape, Target};
use crate::marks::symbol::Symbol;
use crate::network::content::Network;
use crate::network::content::faults::{Direction, Faults};
use crate::network::layout::{Ring, Way};

/// The sign of a fault is this far along its link. In the middle, several links can cross.
const SIGN_PLACE: f64 = 0.42;
const CROSS_RADIUS: i32 = 7;
/// A message ends at least this far before the cut that loses it.
const CUT_CLEARANCE: f64 = 9.0;
/// The number of places on a link that are tried for that end.
const STEPS: i32 = 40;
/// The length of one swing of a partition's line, and how far its control point is to the side.
const WAVE: (f64, f64) = (9.0, 6.0);

pub(super) fn draw(network: &Network, ring: &Ring) -> Vec<Group> {
    let (within_sides, on_demand) = (network.pairs_within_sides(), network.links_on_demand());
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
        groups.push(wave(&ring.divider(&network.first_side)));
    }
    groups
}

/// Returns the legs of the line of a partition.
pub(super) fn border(network: &Network, ring: &Ring) -> Vec<Way> {
    let corners = ring.divider(&network.first_side);
    corners.windows(2).map(|ends| Way { start: ends[0], end: ends[1] }).collect()
}

/// Returns the way of a dot in a direction that the caller knows to be cut. It ends before the
/// cross or the partition's line. Returns `None` if the ring has no such link.
pub(super) fn way_to_cut(network: &Network, ring: &Ring, (from, to): Direction) -> Option<Way> {
    let way = ring.dot_way(ring.link((from, to))?);
    if network.first_side.contains(&from) != network.first_side.contains(&to) {
        let border = border(network, ring);
        let is_clear = |at: &Point| border.iter().all(|leg| leg.distance_to(*at) > CUT_CLEARANCE);
        // The line can be so close to the sender that the usual way starts beyond it.
        let from_centre = Way { start: ring.centre(from)?, ..way };
        let mut steps = (1..=STEPS).map(|it| from_centre.point(f64::from(it) / f64::from(STEPS)));
        let first = steps.next()?;
        let end = steps.take_while(is_clear).last().unwrap_or(first);
        let start = if way.progress_at(end) > 0.0 { way.start } else { end };
        return Some(Way { start, end });
    }
    let cross = if network.faults.is_cut_both_ways((from, to)) {
        ring.between_nodes(ring.link((from.min(to), from.max(to)))?).point(SIGN_PLACE)
    } else {
        way.point(SIGN_PLACE)
    };
    let before_cross = cross.moved(way.direction().times(-CUT_CLEARANCE));
    Some(Way { end: way.point(way.progress_at(before_cross).max(0.0)), ..way })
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

fn wave(corners: &[Point]) -> Group {
    let (stroke, swing) = WAVE;
    let mut points = Vec::from_iter(corners.first().copied());
    for leg in corners.windows(2) {
        let strokes = (Vector::between(leg[0], leg[1]).length() / stroke).ceil() as i32;
        let aside = Vector::towards(leg[0], leg[1]).to_the_right();
        for at in 0..strokes {
            let on_line = leg[0].towards(leg[1], f64::from(at) / f64::from(strokes));
            let side = if points.len().is_multiple_of(2) { swing } else { -swing };
            points.push(on_line.moved(aside.times(side)));
        }
    }
    points.extend(corners.last());
    Group::new(Role::Partition, 0).with("partition-border", Shape::Wave(points))
}
