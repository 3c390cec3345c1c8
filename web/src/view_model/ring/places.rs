//! The positions of the nodes, and the lanes between them.
use super::Point;

/// Unit vectors of the positions for 1 to 9 nodes, in thousandths, clockwise from the top. A table, so that they are the same on every
/// machine.
const PLACES: [&[(i32, i32)]; 9] = [
    &[(0, 0)],
    &[(-1000, 0), (1000, 0)],
    &[(0, -1000), (866, 500), (-866, 500)],
    &[(0, -1000), (1000, 0), (0, 1000), (-1000, 0)],
    &[
        (0, -1000),
        (951, -309),
        (588, 809),
        (-588, 809),
        (-951, -309),
    ],
    &[
        (0, -1000),
        (866, -500),
        (866, 500),
        (0, 1000),
        (-866, 500),
        (-866, -500),
    ],
    &[
        (0, -1000),
        (782, -623),
        (975, 223),
        (434, 901),
        (-434, 901),
        (-975, 223),
        (-782, -623),
    ],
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

/// Maximum radius of a node relative to the distance of its neighbour, so that messages fit in between.
const MAX_RADIUS: f64 = 0.28;

/// Iterations for fitting the radius to the distance: smaller nodes are further apart.
const ROUNDS: usize = 6;

/// Each direction of a link is shifted to its right-hand side by this much, so that the two do not overlap.
pub(super) const SHIFT: f64 = 6.0;

/// The layout of the ring in a pane.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Places {
    /// The centres of the nodes, in order.
    pub at: Vec<Point>,
    pub radius: f64,
}

impl Places {
    /// The layout for `count` nodes in a pane of this size. More than nine nodes share nine positions.
    pub fn new(count: usize, width: f64, height: f64, big: bool) -> Self {
        let scale: f64 = if big { 1.2 } else { 1.0 };
        let max_radius = (27.0 * scale).min(width.min(height) / 7.0).max(10.0);
        let mut places = Self::with_radius(count, width, height, max_radius);
        for _ in 0..ROUNDS {
            let radius = max_radius.min(MAX_RADIUS * nearest(&places.at)).max(8.0);
            places = Self::with_radius(count, width, height, (places.radius + radius) / 2.0);
        }
        places.radius = places.radius.min(MAX_RADIUS * nearest(&places.at)).max(8.0);
        places
    }

    /// The layout with nodes of this radius as far apart as the pane allows.
    fn with_radius(count: usize, width: f64, height: f64, radius: f64) -> Self {
        let table = PLACES[count.clamp(1, 9) - 1];
        let top = table.iter().map(|place| place.1).min().unwrap_or(0);
        let bottom = table.iter().map(|place| place.1).max().unwrap_or(0);
        let span = f64::from((bottom - top).max(1)) / 1000.0;
        let half_extent =
            |length: f64, margin: f64| (length / 2.0 - radius - margin).max(radius * 1.5);
        let high = half_extent(height, 12.0) * 2.0 / span.max(1.5);
        let wide = half_extent(width, 14.0).min(high * 1.3);
        let high = high.min(wide * 1.15);
        let middle = height / 2.0 - high * f64::from(top + bottom) / 2000.0;
        let at = table.iter().map(|(x, y)| Point {
            x: width / 2.0 + f64::from(*x) / 1000.0 * wide,
            y: middle + f64::from(*y) / 1000.0 * high,
        });
        let at = at.collect();
        Places { at, radius }
    }

    /// The lane from one node to another, from edge to edge, shifted to its right-hand side.
    pub fn lane(&self, from: usize, to: usize) -> Option<Lane> {
        let (a, b) = (*self.at.get(from)?, *self.at.get(to)?);
        let (dx, dy) = (b.x - a.x, b.y - a.y);
        let length = dx.hypot(dy);
        if length < 1.0 {
            return None;
        }
        let along = Point::new(dx / length, dy / length);
        let rim = self.radius + 9.0;
        Some(Lane {
            start: a.moved(along, rim, SHIFT),
            end: b.moved(along, -rim, SHIFT),
            along,
        })
    }
}

/// The smallest distance between two nodes.
fn nearest(at: &[Point]) -> f64 {
    let pairs = at
        .iter()
        .enumerate()
        .flat_map(|(place, a)| at[..place].iter().map(move |b| (a, b)));
    pairs
        .map(|(a, b)| (a.x - b.x).hypot(a.y - b.y))
        .fold(f64::INFINITY, f64::min)
}

/// One direction between two nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Lane {
    /// At the edge of the sender.
    pub start: Point,
    /// At the edge of the receiver.
    pub end: Point,
    /// The unit vector of its direction.
    pub along: Point,
}

impl Lane {
    /// The point after a fraction of the way.
    pub fn point(&self, fraction: f64) -> Point {
        Point {
            x: self.start.x + (self.end.x - self.start.x) * fraction,
            y: self.start.y + (self.end.y - self.start.y) * fraction,
        }
    }

    /// The direction in whole degrees, clockwise from the right.
    pub fn degrees(&self) -> i32 {
        self.along.y.atan2(self.along.x).to_degrees().round() as i32
    }
}
