//! Computes the positions of the nodes on their circle and of the links between them.
use super::Point;
use crate::store::screen::sizes::Size;

/// The number of nodes for which the diagram has positions.
pub(crate) const MAX_NODES: usize = 9;
/// The radius of a node if there is enough room.
pub(crate) const NODE_RADIUS: f64 = 27.0;
/// The factor by which nodes grow with large text.
pub(crate) const LARGE_TYPE_SCALE: f64 = 1.2;
/// The radius of a node in the most crowded diagram.
const MIN_NODE_RADIUS: f64 = 8.0;
/// The lower bound of the node radius with which the fitting iterations start.
const MIN_INITIAL_RADIUS: f64 = 10.0;
/// The shorter side of the pane is at least this many node radii long.
const RADII_PER_PANE: f64 = 7.0;
/// The horizontal space between the nodes and the edge of the pane.
const MARGIN_X: f64 = 14.0;
/// The vertical space between the nodes and the edge of the pane.
const MARGIN_Y: f64 = 12.0;
/// The minimum radius of the circle of nodes, relative to that of a node.
const MIN_CIRCLE_RADIUS_RATIO: f64 = 1.5;
/// The vertical extent of three nodes on the unit circle. Fewer nodes are scaled like three.
const MIN_VERTICAL_SPAN: f64 = 1.5;
/// How much wider than tall the circle of nodes can be stretched.
const MAX_WIDTH_RATIO: f64 = 1.3;
/// How much taller than wide the circle of nodes can be stretched.
const MAX_HEIGHT_RATIO: f64 = 1.15;
/// The space between a node's disc and the end of a link.
const LINK_GAP: f64 = 9.0;
/// The length of a unit vector in [`UNIT_POSITIONS`].
const UNIT: f64 = 1000.0;

/// The positions of 1 to 9 nodes on the unit circle, in thousandths, clockwise from the top. They
/// are precomputed so that the layout is the same on every machine.
const UNIT_POSITIONS: [&[(i32, i32)]; MAX_NODES] = [
    &[(0, 0)],
    &[(-1000, 0), (1000, 0)],
    &[(0, -1000), (866, 500), (-866, 500)],
    &[(0, -1000), (1000, 0), (0, 1000), (-1000, 0)],
    &[(0, -1000), (951, -309), (588, 809), (-588, 809), (-951, -309)],
    &[(0, -1000), (866, -500), (866, 500), (0, 1000), (-866, 500), (-866, -500)],
    &[(0, -1000), (782, -623), (975, 223), (434, 901), (-434, 901), (-975, 223), (-782, -623)],
    &[
        (0, -1000),
        (707, -707),
        (1000, 0),
        (707, 707),
        (0, 1000),
        (-707, 707),
        (-1000, 0),
        (-707, -707),
    ],
    &[
        (0, -1000),
        (643, -766),
        (985, -174),
        (866, 500),
        (342, 940),
        (-342, 940),
        (-866, 500),
        (-985, -174),
        (-643, -766),
    ],
];

/// The maximum radius of a node relative to the distance to its neighbour, so that messages fit
/// between them.
const MAX_RADIUS_RATIO: f64 = 0.28;

/// The number of iterations that fit the radius to the distance. Each depends on the other, because
/// smaller nodes can be further apart.
const FITTING_ROUNDS: usize = 6;

/// Each direction of a link is shifted to its right-hand side by this much, so that the two do not
/// overlap.
pub(super) const LINK_OFFSET: f64 = 6.0;

/// The positions and the radius of the nodes in a pane.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct CircleLayout {
    /// The centres of the nodes, in order.
    pub at: Vec<Point>,
    pub radius: f64,
}

impl CircleLayout {
    /// Lays out `count` nodes, with a radius of at most `max_radius`, in a pane of this size. Only
    /// the first [`MAX_NODES`] nodes get their own position. A `max_radius` below
    /// [`MIN_INITIAL_RADIUS`] is raised to that value.
    pub(super) fn new(count: usize, Size { width, height }: Size, max_radius: f64) -> Self {
        let max_radius = max_radius.min(width.min(height) / RADII_PER_PANE).max(MIN_INITIAL_RADIUS);
        let mut layout = Self::with_radius(count, width, height, max_radius);
        for _ in 0..FITTING_ROUNDS {
            let radius =
                max_radius.min(MAX_RADIUS_RATIO * min_distance(&layout.at)).max(MIN_NODE_RADIUS);
            layout = Self::with_radius(count, width, height, (layout.radius + radius) / 2.0);
        }
        layout.radius =
            layout.radius.min(MAX_RADIUS_RATIO * min_distance(&layout.at)).max(MIN_NODE_RADIUS);
        layout
    }

    /// Places nodes of this radius as far apart as the pane allows.
    fn with_radius(count: usize, width: f64, height: f64, radius: f64) -> Self {
        let table = UNIT_POSITIONS[count.clamp(1, MAX_NODES) - 1];
        let top = table.iter().map(|position| position.1).min().unwrap_or(0);
        let bottom = table.iter().map(|position| position.1).max().unwrap_or(0);
        let span = f64::from((bottom - top).max(1)) / UNIT;
        let half_extent = |length: f64, margin: f64| {
            (length / 2.0 - radius - margin).max(radius * MIN_CIRCLE_RADIUS_RATIO)
        };
        let radius_y = half_extent(height, MARGIN_Y) * 2.0 / span.max(MIN_VERTICAL_SPAN);
        let radius_x = half_extent(width, MARGIN_X).min(radius_y * MAX_WIDTH_RATIO);
        let radius_y = radius_y.min(radius_x * MAX_HEIGHT_RATIO);
        let middle = height / 2.0 - radius_y * f64::from(top + bottom) / (2.0 * UNIT);
        let at = table.iter().map(|(x, y)| Point {
            x: width / 2.0 + f64::from(*x) / UNIT * radius_x,
            y: middle + f64::from(*y) / UNIT * radius_y,
        });
        let at = at.collect();
        CircleLayout { at, radius }
    }

    /// Returns the link from the edge of one node to the edge of another, offset to its right-hand
    /// side. Returns `None` if a node has no position or if both coincide.
    pub(super) fn directed_link(&self, from: usize, to: usize) -> Option<DirectedLink> {
        let (a, b) = (*self.at.get(from)?, *self.at.get(to)?);
        let (dx, dy) = (b.x - a.x, b.y - a.y);
        let length = dx.hypot(dy);
        if length < 1.0 {
            return None;
        }
        let along = Point::new(dx / length, dy / length);
        let rim = self.radius + LINK_GAP;
        Some(DirectedLink {
            start: a.offset(along, rim, LINK_OFFSET),
            end: b.offset(along, -rim, LINK_OFFSET),
            along,
        })
    }
}

/// Returns the smallest distance between any two points, or infinity if there are fewer than two.
fn min_distance(at: &[Point]) -> f64 {
    let pairs =
        at.iter().enumerate().flat_map(|(position, a)| at[..position].iter().map(move |b| (a, b)));
    pairs.map(|(a, b)| (a.x - b.x).hypot(a.y - b.y)).fold(f64::INFINITY, f64::min)
}

/// One direction of the link between two nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct DirectedLink {
    /// The end at the edge of the sender.
    pub start: Point,
    /// The end at the edge of the receiver.
    pub end: Point,
    /// The unit vector from `start` to `end`.
    pub along: Point,
}

impl DirectedLink {
    /// Returns the point at this fraction of the way from `start` to `end`.
    pub(super) fn point_at(&self, fraction: f64) -> Point {
        Point {
            x: self.start.x + (self.end.x - self.start.x) * fraction,
            y: self.start.y + (self.end.y - self.start.y) * fraction,
        }
    }

    /// Returns the angle in whole degrees, clockwise from the positive x axis.
    pub(super) fn degrees(&self) -> i32 {
        self.along.y.atan2(self.along.x).to_degrees().round() as i32
    }
}
