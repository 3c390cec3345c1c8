//! The curve of a link, and the track on which a marker travels along it.

use super::{Point, Rect, Size};
use std::rc::Rc;

/// The number of straight pieces by which the length of a curve is measured.
const PIECES: usize = 24;
/// This many halvings find a place on the longest curve to within a pixel.
const BISECTIONS: usize = 11;
/// The length of an arrowhead.
pub(super) const NOSE: f64 = 10.0;
/// The space between a marker and the sign ahead of it.
const NOSE_GAP: i32 = 2;
/// The steps in which the edge of a marker is searched along its curve.
const EDGE_SEARCH_STEP: f64 = 3.0;
/// A marker ends this far from the right edge of its area, so that it does not look delivered.
const ARRIVAL_GAP: f64 = 18.0;

/// A cubic Bézier curve. A place on it is given by its distance from the start, so that a marker
/// moves at a constant speed.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    controls: [Point; 4],
    /// The distance from the start to the end of each piece.
    distances: [f64; PIECES + 1],
}

/// A place on a curve, and the direction of the curve there.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pose {
    pub at: Point,
    /// Clockwise from the positive x axis.
    pub degrees: i32,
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

    /// Returns the curve up to `distance` as an SVG path.
    pub fn path(&self, distance: f64) -> String {
        let [a, b, c, d] = self.split(distance).map(rounded);
        format!("M{} {}C{} {} {} {} {} {}", a.x, a.y, b.x, b.y, c.x, c.y, d.x, d.y)
    }

    pub fn length(&self) -> f64 {
        self.distances[PIECES]
    }

    pub fn point(&self, distance: f64) -> Point {
        rounded(self.locate(distance))
    }

    /// Returns the pose of an arrowhead whose tip is at `distance`.
    pub fn pose(&self, distance: f64) -> Pose {
        let [(x0, y0), (x1, y1)] = [distance - NOSE, distance].map(|at| self.locate(at));
        Pose { at: self.point(distance), degrees: (y1 - y0).atan2(x1 - x0).to_degrees() as i32 }
    }

    /// Returns whether the curve runs through an area that is larger than one of its pieces.
    pub(super) fn crosses(&self, area: Rect) -> bool {
        let ends = (0..=2 * PIECES).map(|at| self.split_at(at as f64 / (2 * PIECES) as f64)[3]);
        ends.map(rounded).any(|point| area.contains(point))
    }

    /// Returns the first distance up to `end` from which on `is_reached` holds.
    pub(super) fn find(&self, end: f64, is_reached: impl Fn(Point) -> bool) -> f64 {
        let (mut low, mut high) = (0.0, end);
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
        self.split(distance)[3]
    }

    /// Returns the control points of the curve up to `distance`.
    fn split(&self, distance: f64) -> [(f64, f64); 4] {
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
    /// The distance at which the line ahead of the marker ends, short of the receiver.
    pub line_end: f64,
    /// The size of the marker.
    pub size: Size,
    /// A wide marker hangs beside its curve instead of leaving this area, and so never covers a
    /// node.
    pub area: Rect,
}

impl Track {
    pub fn distance(&self, progress: f64) -> f64 {
        self.ends.0 + (self.ends.1 - self.ends.0) * progress
    }

    /// Returns the place of the marker.
    pub fn marker(&self, progress: f64) -> Rect {
        let (centre, area) = (self.curve.point(self.distance(progress)), self.area);
        let Size { width, height } = self.size;
        // A small marker keeps its distance by its track alone, and has to stay on its curve.
        let gap = if f64::from(width) > ARRIVAL_GAP { (ARRIVAL_GAP * progress) as i32 } else { 0 };
        Rect {
            x: (centre.x - width / 2).min(area.right() - width - gap).max(area.x),
            y: (centre.y - height / 2).min(area.bottom() - height).max(area.y),
            width,
            height,
        }
    }

    /// Returns the place of a sign just ahead of the marker.
    pub fn ahead(&self, progress: f64) -> Point {
        let marker = self.marker(progress).grown(NOSE_GAP);
        let mut distance = self.distance(progress);
        while distance < self.line_end && marker.contains(self.curve.point(distance)) {
            distance += EDGE_SEARCH_STEP;
        }
        self.curve.point((distance + NOSE / 2.0).min(self.line_end))
    }
}
