//! The routes of messages through the gutter.
use super::Layout;
use crate::geometry::Point;
use crate::geometry::curve::{Curve, Track};
use std::rc::Rc;

/// The space between the outermost route and the edge of the pane, which fits half a marker.
const MARGIN: i32 = 7;
/// How far from the lanes the shortest route runs, so that its markers touch no node's disc.
const MIN_DEPTH: i32 = 9;
/// A marker starts and stops this far from the lanes.
const CLEARANCE: i32 = 5;

impl Layout {
    /// Returns the `Track` of a message between two lanes. A longer route bulges further into the
    /// gutter, and a response's route runs inside that of its request.
    pub(crate) fn track(&self, from: usize, to: usize, is_response: bool) -> Track {
        let requester = if is_response { to } else { from };
        let farthest = requester.max(self.lanes.len() - 1 - requester) as i32;
        let half_rows = 2 * from.abs_diff(to) as i32 - i32::from(is_response);
        let spread = self.words.gutter - MARGIN - MIN_DEPTH;
        let depth = MIN_DEPTH + spread * (half_rows - 1) / (2 * farthest - 1);

        let x = self.words.gutter;
        let [start, end] = [from, to].map(|row| self.lanes[row].top + self.lanes[row].rows.disc);
        // A cubic curve reaches three quarters of the way to its control points.
        let (out, lean) = (x - depth * 4 / 3, (end - start) / 25);
        let controls = [(x, start), (out, start + lean), (out, end - lean), (x, end)];
        let curve = Curve::new(controls.map(|(x, y)| Point::new(x, y)));
        // The curve is symmetric, so one distance serves both ends. Points past the apex count as
        // clear, because `find` needs a condition that stays true.
        let is_past_apex = |point: Point| 2 * (point.y - start).abs() >= (end - start).abs();
        let clear = curve.find(|point| point.x <= x - CLEARANCE || is_past_apex(point));
        Track { ends: (clear, curve.length() - clear), curve: Rc::new(curve) }
    }
}
