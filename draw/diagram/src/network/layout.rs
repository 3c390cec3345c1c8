//! The places in the drawing of the network: the nodes on an ellipse, and the ways between them.
mod heads;

pub(crate) use heads::HEAD_LINE;

use crate::geometry::scale::Scale;
use crate::geometry::vector::Vector;
use crate::geometry::{PaneSize, Point, Rect};
use crate::request::Audience;
use raft_core::NodeId;
use sorting::SortWithKey;
use std::f64::consts::{FRAC_PI_2, TAU};

const MIN_RADIUS: i32 = 11;
const MAX_SMALL_RADIUS: i32 = 20;
/// A disc of this radius has room for its term. It needs this distance to the next node.
pub(crate) const LARGE_RADIUS: i32 = 26;
const LARGE_DISTANCE: f64 = 122.0;
/// The room for a tag above and below the large discs.
const TAG_ROOM: i32 = 17;
/// A disc's radius is at most this part of the distance to the next node, which leaves the rest to
/// the messages.
const RADIUS_PER_DISTANCE: f64 = 0.17;
/// The distance from a disc to the outer edge of its election timer.
const TIMER_REACH: i32 = 6;
/// The distance from a disc to the edge of the drawing.
const INSET: i32 = TIMER_REACH + 4;
/// How much wider than tall the ellipse can be, and how much taller than wide.
const MAX_STRETCH: (f64, f64) = (2.6, 1.5);
/// The half width and half height of a dot, with the space around it.
const DOT: (i32, i32) = (4, 4);
/// The length of the arrow in front of a chip. Without a visible shaft, its head would look like
/// the tail of a speech bubble, which points the other way.
pub(crate) const ARROW_LENGTH: f64 = 17.0;
/// The least length of a chip's trail.
const MIN_TRAIL: f64 = 4.0;
/// A chip starts this far along its link, so that the chips of a broadcast are apart at once.
const HEAD_START: f64 = 0.3;
/// How far a partition's line passes the nodes of its smaller side, and extends beyond the ellipse.
const DIVIDER_CLEARANCE: f64 = 9.0;
const DIVIDER_OVERHANG: f64 = 26.0;
/// This is less than the height of a line of text.
const SAMPLE_DISTANCE: f64 = 12.0;
/// The search for a free place tries this many directions, at multiples of this distance.
const SEARCH: (i32, usize) = (16, 4);
const HULL_CORNERS: i32 = 32;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Ring {
    /// The area that everything stays in.
    pub area: Rect,
    /// The radius of a disc.
    pub radius: i32,
    /// The centres, clockwise from the top.
    pub nodes: Vec<(NodeId, Point)>,
    /// The box for the head of each node, in the same order. It is empty if they have no heads.
    pub heads: Vec<Rect>,
}

/// The straight way of a message, as its progress goes from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Way {
    pub start: Point,
    pub end: Point,
}

/// The way of a chip, and that of the dot which replaces it if there is no room. The dot is level
/// with the chip, but closer to the link.
#[derive(Clone, Copy)]
pub(crate) struct ChipWays {
    pub chip: Way,
    pub dot: Way,
}

impl Way {
    pub(crate) fn point(self, progress: f64) -> Point {
        self.start.towards(self.end, progress)
    }

    /// Returns small boxes along the way, which together stand for its line.
    pub(crate) fn samples(self) -> impl Iterator<Item = Rect> {
        let count = (Vector::between(self.start, self.end).length() / SAMPLE_DISTANCE) as i32 + 1;
        (0..=count).map(move |at| Rect::around(self.point(f64::from(at) / f64::from(count)), 2, 2))
    }

    pub(crate) fn direction(self) -> Vector {
        Vector::towards(self.start, self.end)
    }

    /// Returns how far the way has to go to be level with a point, as a fraction of its length.
    pub(crate) fn progress_at(self, point: Point) -> f64 {
        let whole = Vector::between(self.start, self.end);
        Vector::between(self.start, point).dot(whole) / whole.dot(whole).max(1.0)
    }

    pub(crate) fn distance_to(self, point: Point) -> f64 {
        Vector::between(self.point(self.progress_at(point).clamp(0.0, 1.0)), point).length()
    }

    /// Returns the point at which two ways cross.
    pub(crate) fn crossing(self, other: Way) -> Option<Point> {
        let fraction = |way: Way, line: Way| {
            let normal = line.direction().to_the_right();
            let [start, end] =
                [way.start, way.end].map(|it| Vector::between(line.start, it).dot(normal));
            (start * end <= 0.0 && start != end).then(|| start / (start - end))
        };
        fraction(other, self)?;
        Some(self.point(fraction(self, other)?))
    }
}

/// Returns the scale of the drawing. Its smallest text is 12 px at a desk, and 18 px in a room.
pub(crate) fn scale(size: PaneSize, audience: Audience) -> Scale {
    let is_large = size.width >= 540.0 && size.height >= 400.0;
    Scale(match (audience, is_large) {
        (Audience::Desk, false) => 100,
        (Audience::LargeType, false) => 117,
        (Audience::Desk | Audience::LargeType, true) | (Audience::Room, false) => 150,
        (Audience::Room, true) => 225,
    })
}

impl Ring {
    /// Places the nodes in `area`, with a margin below them. The places depend on nothing else, so
    /// that they hold still.
    pub(crate) fn new(ids: &[NodeId], area: Rect, margin: i32) -> Self {
        let room = Rect { height: area.height - margin, ..area };
        let place = |radius: i32, tag_room: i32| {
            let inset = radius + INSET;
            let centres = places(ids.len(), room.grown(-inset, -inset - tag_room));
            (least_distance(&centres), centres)
        };
        let (radius, centres) = match place(LARGE_RADIUS, TAG_ROOM) {
            (distance, centres) if distance >= LARGE_DISTANCE => (LARGE_RADIUS, centres),
            _ => {
                let (distance, centres) = place(MAX_SMALL_RADIUS, 0);
                let radius = (distance * RADIUS_PER_DISTANCE) as i32;
                (radius.clamp(MIN_RADIUS, MAX_SMALL_RADIUS), centres)
            }
        };
        Ring { area, radius, nodes: ids.iter().copied().zip(centres).collect(), heads: Vec::new() }
    }

    pub(crate) fn has_heads(&self) -> bool {
        !self.heads.is_empty()
    }

    /// Returns the radius of a node with its election timer.
    pub(crate) fn reach(&self) -> i32 {
        self.radius + TIMER_REACH
    }

    pub(crate) fn centre(&self, node: NodeId) -> Option<Point> {
        self.nodes.iter().find(|(id, _)| *id == node).map(|(_, centre)| *centre)
    }

    /// Returns the line between the centres of two different nodes.
    pub(crate) fn link(&self, (from, to): (NodeId, NodeId)) -> Option<Way> {
        let way = Way { start: self.centre(from)?, end: self.centre(to)? };
        (from != to).then_some(way)
    }

    /// Returns the part of a link that is outside its nodes.
    pub(crate) fn between_nodes(&self, link: Way) -> Way {
        let rim = link.direction().times(f64::from(self.reach()));
        Way { start: link.start.moved(rim), end: link.end.moved(rim.times(-1.0)) }
    }

    /// Returns the way of a dot. Like every way, it is on the right-hand side of its link.
    pub(crate) fn dot_way(&self, link: Way) -> Way {
        let length = Vector::between(link.start, link.end).length();
        // Even between two nodes that almost touch, the way must keep its direction.
        let clearance = f64::from(self.reach() + DOT.0).min(length / 2.0 - MIN_TRAIL);
        self.way(link, DOT, (clearance, clearance))
    }

    /// Returns the way of a chip with this half width and half height, on which it touches neither
    /// of its nodes, their `tags` nor a chip in the other direction. Returns `None` if the link is
    /// too short.
    pub(crate) fn chip_ways(&self, link: Way, half: (i32, i32), tags: &[Rect]) -> Option<ChipWays> {
        let length = Vector::between(link.start, link.end).length();
        let clearance = |node: Point, along: Vector| {
            let origin = node.moved(side_step(link, half));
            let is_clear = |distance: &f64| {
                let area = Rect::around(origin.moved(along.times(*distance)), half.0, half.1);
                let area = self.moved_inside(area);
                !self.touches(node, area) && !tags.iter().any(|tag| tag.overlaps(area))
            };
            (self.radius..length as i32).step_by(2).map(f64::from).find(is_clear)
        };
        let behind = clearance(link.start, link.direction())? + MIN_TRAIL;
        let ahead = clearance(link.end, link.direction().times(-1.0))? + ARROW_LENGTH;
        let room = length - behind - ahead;
        let head_start = (length * HEAD_START - behind).min(room / 3.0).max(0.0);
        let ends = (behind + head_start, ahead);
        (room >= MIN_TRAIL)
            .then(|| ChipWays { chip: self.way(link, half, ends), dot: self.way(link, DOT, ends) })
    }

    fn way(&self, link: Way, half: (i32, i32), (behind, ahead): (f64, f64)) -> Way {
        let (along, aside) = (link.direction(), side_step(link, half));
        let inside = |at: Point| self.moved_inside(Rect::around(at, half.0, half.1)).centre();
        Way {
            start: inside(link.start.moved(aside).moved(along.times(behind))),
            end: inside(link.end.moved(aside).moved(along.times(-ahead))),
        }
    }

    pub(crate) fn moved_inside(&self, area: Rect) -> Rect {
        let x = area.x.min(self.area.right() - area.width).max(self.area.x);
        let y = area.y.min(self.area.bottom() - area.height).max(self.area.y);
        Rect { x, y, ..area }
    }

    fn touches(&self, node: Point, area: Rect) -> bool {
        let dx = node.x - node.x.clamp(area.x, area.right());
        let dy = node.y - node.y.clamp(area.y, area.bottom());
        // A learner is a square, whose corners can reach beyond the timer.
        dx * dx + dy * dy < self.reach() * self.reach() || dx.abs().max(dy.abs()) < self.radius
    }

    /// Returns whether an area is within the drawing, and clear of the nodes and of `taken`.
    pub(crate) fn is_free(&self, area: Rect, taken: &[Rect]) -> bool {
        self.area.contains(area)
            && !taken.iter().any(|it| it.overlaps(area))
            && !self.nodes.iter().any(|(_, centre)| self.touches(*centre, area))
    }

    /// Returns the boxes of this size that touch a node and are free, those on the outside first.
    pub(crate) fn places_at(
        &self,
        node: Point,
        (half_width, half_height): (i32, i32),
        taken: &[Rect],
    ) -> impl Iterator<Item = Rect> {
        let outwards = Vector::towards(self.area.centre(), node);
        let mut directions = Vec::from_iter(Vector::around(SEARCH.0));
        directions.sort_with_key(|it| (-100.0 * it.dot(outwards)) as i32);
        // A box that is straight above or below its node is the easiest to read.
        directions.insert(0, Vector { x: 0.0, y: outwards.y.signum() });
        let touching = move |direction: Vector| {
            let at = |distance: i32| node.moved(direction.times(distance.into()));
            let limit = self.reach() + half_width + half_height;
            let areas =
                (self.reach()..=limit).map(|it| Rect::around(at(it), half_width, half_height));
            areas.map(|it| self.moved_inside(it)).find(|it| !self.touches(node, *it))
        };
        directions.into_iter().filter_map(touching).filter(move |area| self.is_free(*area, taken))
    }

    /// Returns the corners of a rounded shape around some nodes.
    pub(crate) fn hull(&self, nodes: &[NodeId], margin: i32) -> Vec<Point> {
        let corner = |direction: Vector| {
            let ahead = |centre: &Point| Vector::between(Point::default(), *centre).dot(direction);
            let centres = nodes.iter().filter_map(|node| self.centre(*node));
            let outermost = centres.max_by(|a, b| ahead(a).total_cmp(&ahead(b)))?;
            Some(outermost.moved(direction.times(f64::from(self.reach() + margin))))
        };
        Vector::around(HULL_CORNERS).filter_map(corner).collect()
    }

    /// Returns the corners of the line between the neighbours of `side` and the other nodes. It
    /// bends around the smaller side if a straight line would touch a node.
    pub(crate) fn divider(&self, side: &[NodeId]) -> Vec<Point> {
        let is_on_side = |at: usize| side.contains(&self.nodes[at % self.nodes.len()].0);
        let is_before_side = |at: &usize| !is_on_side(*at) && is_on_side(at + 1);
        let Some(before) = (0..self.nodes.len()).find(is_before_side) else {
            return Vec::new();
        };
        let nodes = [&self.nodes[before + 1..], &self.nodes[..=before]].concat();
        let (first, second) = nodes.split_at(side.len());
        let (smaller, larger) =
            if first.len() <= second.len() { (first, second) } else { (second, first) };
        let [(a, b), (c, d)] = [smaller, larger].map(|side| (side[0].1, side[side.len() - 1].1));
        let (near, far) = (a.towards(b, 0.5), c.towards(d, 0.5));
        let inwards = Vector::towards(near, far);
        let clearance = f64::from(self.reach()) + DIVIDER_CLEARANCE;
        let apex =
            near.moved(inwards.times((Vector::between(near, far).length() / 2.0).max(clearance)));
        let end = |(gap, turn): (Point, f64)| {
            // Two nodes have only one gap, which the line crosses at a right angle.
            let outer = if gap == apex {
                gap.moved(inwards.to_the_right().times(turn * 2.0 * DIVIDER_OVERHANG))
            } else {
                gap.moved(Vector::towards(apex, gap).times(DIVIDER_OVERHANG))
            };
            self.moved_inside(Rect::around(outer, DOT.0, DOT.1)).centre()
        };
        let [left, right] = [(b.towards(c, 0.5), 1.0), (d.towards(a, 0.5), -1.0)].map(end);
        vec![left, apex, right]
    }
}

/// Returns the centres of the nodes on the largest ellipse that keeps them in `room`.
fn places(count: usize, room: Rect) -> Vec<Point> {
    let units = unit_places(count);
    let extent = |part: fn(&Vector) -> f64| {
        let (low, high) =
            units.iter().map(part).fold((0.0, 0.0), |(low, high), it| (it.min(low), it.max(high)));
        (f64::midpoint(low, high), (high - low).max(1.0))
    };
    let ((_, span_x), (middle_y, span_y)) = (extent(|it| it.x), extent(|it| it.y));
    let most_x = f64::from(room.width.max(1)) / span_x;
    let most_y = f64::from(room.height.max(1)) / span_y;
    let radius_x = most_x.min(most_y * MAX_STRETCH.0);
    let radius_y = most_y.min(most_x * MAX_STRETCH.1);
    let place = |unit: &Vector| {
        room.centre().moved(Vector { x: unit.x * radius_x, y: (unit.y - middle_y) * radius_y })
    };
    units.iter().map(place).collect()
}

/// Returns the least distance between two neighbours.
fn least_distance(centres: &[Point]) -> f64 {
    let distances = centres.windows(2).map(|it| Vector::between(it[0], it[1]).length());
    distances.fold(f64::MAX, f64::min)
}

/// Returns the places of the nodes on the unit circle. Two nodes are side by side.
fn unit_places(count: usize) -> Vec<Vector> {
    let first = if count == 2 { -FRAC_PI_2 } else { 0.0 };
    let place = |at: usize| {
        let (sin, cos) = (first + TAU * at as f64 / count as f64).sin_cos();
        Vector { x: sin, y: if count == 1 { 0.0 } else { -cos } }
    };
    (0..count).map(place).collect()
}

/// Returns the step from a link to the centre of a box that lies wholly to its right.
fn side_step(link: Way, (half_width, half_height): (i32, i32)) -> Vector {
    let right = link.direction().to_the_right();
    right.times(right.extent_of(half_width, half_height) + 1.0)
}

/// Returns the area that is nearest to `wanted`, at most `limit` from it, and passes `is_free`.
pub(crate) fn nearest(wanted: Rect, limit: i32, is_free: impl Fn(Rect) -> bool) -> Option<Rect> {
    if is_free(wanted) {
        return Some(wanted);
    }
    let (directions, step) = SEARCH;
    let around = |distance: i32| {
        Vector::around(directions).map(move |direction| {
            let corner = Point::new(wanted.x, wanted.y).moved(direction.times(distance.into()));
            Rect { x: corner.x, y: corner.y, ..wanted }
        })
    };
    (0..=limit).step_by(step).skip(1).flat_map(around).find(|area| is_free(*area))
}
