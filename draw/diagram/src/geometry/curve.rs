//! The curve between two nodes, and the part of it that a message's marker travels.

use super::Point;
use std::rc::Rc;

/// The number of straight pieces by which the length of a curve is measured.
const PIECES: usize = 24;
/// This many bisection steps find a point on the longest curve to within a pixel.
const BISECTIONS: usize = 11;

/// A cubic Bézier curve. A place on it is given by its distance from the start, so that a marker
/// moves at a constant speed.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    controls: [Point; 4],
    /// The distance from the start to the end of each piece.
    distances: [f64; PIECES + 1],
}

impl Curve {
    pub fn new(controls: [Point; 4]) -> Self {
        let mut curve = Curve { controls, distances: [0.0; PIECES + 1] };
        for piece in 1..=PIECES {
            let [(x0, y0), (x1, y1)] =
                [piece - 1, piece].map(|end| curve.split_at(end as f64 / PIECES as f64)[3]);
            let (dx, dy) = (x1 - x0, y1 - y0);
            curve.distances[piece] = curve.distances[piece - 1] + (dx * dx + dy * dy).sqrt();
        }
        curve
    }

    /// Returns the control points of the curve up to `distance`.
    pub(crate) fn until(&self, distance: f64) -> [Point; 4] {
        self.until_exactly(distance).map(rounded)
    }

    pub fn length(&self) -> f64 {
        self.distances[PIECES]
    }

    pub fn point(&self, distance: f64) -> Point {
        rounded(self.locate(distance))
    }

    /// Returns the curve's direction between two distances, clockwise from the positive x axis.
    pub(crate) fn degrees(&self, from: f64, to: f64) -> i32 {
        let [(x0, y0), (x1, y1)] = [from, to].map(|at| self.locate(at));
        (y1 - y0).atan2(x1 - x0).to_degrees() as i32
    }

    /// Returns the smallest distance at which `is_reached` is true. It must stay true from there
    /// on.
    pub(crate) fn find(&self, is_reached: impl Fn(Point) -> bool) -> f64 {
        let (mut low, mut high) = (0.0, self.length());
        for _ in 0..BISECTIONS {
            let middle = f64::midpoint(low, high);
            if is_reached(self.point(middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        high
    }

    fn locate(&self, distance: f64) -> (f64, f64) {
        self.until_exactly(distance)[3]
    }

    /// Returns the control points of the curve up to `distance`, without rounding them.
    fn until_exactly(&self, distance: f64) -> [(f64, f64); 4] {
        let piece = self.distances.partition_point(|end| *end < distance).clamp(1, PIECES);
        let (from, to) = (self.distances[piece - 1], self.distances[piece]);
        let part = if to > from { ((distance - from) / (to - from)).clamp(0.0, 1.0) } else { 0.0 };
        self.split_at((piece as f64 - 1.0 + part) / PIECES as f64)
    }

    /// Returns the control points of the curve up to the parameter `t`, by De Casteljau's method.
    fn split_at(&self, t: f64) -> [(f64, f64); 4] {
        let between = |a: (f64, f64), b: (f64, f64)| (a.0 + (b.0 - a.0) * t, a.1 + (b.1 - a.1) * t);
        let [a, b, c, d] = self.controls.map(|point| (f64::from(point.x), f64::from(point.y)));
        let (ab, bc, cd) = (between(a, b), between(b, c), between(c, d));
        let (abc, bcd) = (between(ab, bc), between(bc, cd));
        [a, ab, abc, between(abc, bcd)]
    }
}

fn rounded((x, y): (f64, f64)) -> Point {
    Point { x: x.round() as i32, y: y.round() as i32 }
}

/// The part of a curve that a marker travels, as its progress goes from 0 to 1.
#[derive(Clone, Debug, PartialEq)]
pub struct Track {
    pub curve: Rc<Curve>,
    /// The distances at which the marker starts and stops.
    pub ends: (f64, f64),
}

impl Track {
    pub fn is_upward(&self) -> bool {
        self.curve.controls[3].y < self.curve.controls[0].y
    }

    /// Returns the centre of the marker.
    pub fn point(&self, progress: f64) -> Point {
        self.curve.point(self.ends.0 + (self.ends.1 - self.ends.0) * progress)
    }
}
