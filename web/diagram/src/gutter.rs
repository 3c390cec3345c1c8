//! The gutter to the left of the nodes, in which each direction of each link has its own curve.

use super::curve::{Curve, NOSE, Track};
use super::{Layout, Point, Rect, Size};
use std::rc::Rc;

/// The width that the curves leave to the client in a gutter that is at least [`ROOMY`] wide.
const CLIENT_WIDTH: i32 = 50;
const ROOMY: i32 = 200;
/// The least distance between the apex of a curve and the discs.
const MIN_REACH: f64 = 11.0;
/// How far from the discs a marker starts and stops, if its curve runs out that far.
const CLEARANCES: (f64, f64) = (16.0, 30.0);
/// The space between the markers and the edges of the gutter.
const MARGIN: i32 = 2;
/// By how many rows a downward link runs outside the upward link between the same nodes.
const DOWNWARD_LEAD: f64 = 0.45;
/// The part of the gutter that the outermost curve reaches across.
const MAX_REACH_SHARE: f64 = 0.82;
/// The reach of the innermost curve, relative to the outermost, is `PER_ROW / rows - OFFSET` within
/// the limits.
const INNER_REACH_PER_ROW: f64 = 1.9;
const INNER_REACH_OFFSET: f64 = 0.13;
const INNER_REACH_LIMITS: (f64, f64) = (0.15, 0.5);
/// The angles in radians at which the innermost and the outermost curve leave a disc.
const PORTS: (f64, f64) = (1.05, -0.35);
/// How far the control points of those curves lean to the middle, relative to a link's height.
const LEANS: (f64, f64) = (0.2, -0.04);
/// A marker on a short curve starts and stops at this part of its reach at most.
const MAX_CLEARANCE_SHARE: f64 = 0.65;
/// The space between the end of a line and the rim of a disc.
const LINE_GAP: f64 = 3.0;
/// The steps in which a lost marker moves back from its cross.
const RETREAT_STEP: f64 = 2.0;

fn interpolate((inner, outer): (f64, f64), outwardness: f64) -> f64 {
    inner + (outer - inner) * outwardness
}

/// One direction of a link.
#[derive(Clone)]
pub(super) struct Link {
    pub curve: Rc<Curve>,
    /// The distance between the apex and the discs.
    pub reach: i32,
    /// The part of the curve that is clear of both discs.
    ends: (f64, f64),
    line_end: f64,
    area: Rect,
}

impl Link {
    /// Returns the link between the nodes in two rows. The more rows it spans, the further out it
    /// runs, and upward traffic runs inside downward traffic.
    pub(super) fn new(layout: &Layout, from: usize, to: usize) -> Self {
        let (geometry, rows) = (layout.geometry, layout.rows.nodes.len() as f64);
        let rows_between = from.abs_diff(to) as f64 - 1.0;
        let lead = if to < from { 0.0 } else { DOWNWARD_LEAD };
        let outwardness = (rows_between + lead) / ((rows - 2.0).max(0.0) + DOWNWARD_LEAD);
        let left = if geometry.gutter >= ROOMY { CLIENT_WIDTH } else { 0 };
        let most = f64::from(geometry.gutter - left) * MAX_REACH_SHARE;
        let inner = (INNER_REACH_PER_ROW / rows - INNER_REACH_OFFSET)
            .clamp(INNER_REACH_LIMITS.0, INNER_REACH_LIMITS.1);
        let reach = interpolate(((most * inner).max(MIN_REACH), most), outwardness);

        // An inner curve leaves a disc nearer to its other end, so that the curves do not cross.
        let port = interpolate(PORTS, outwardness.sqrt());
        let way = if to < from { -1.0 } else { 1.0 };
        let port_of = |row: usize, way: f64| {
            let (disc, radius) = (layout.disc(row), f64::from(geometry.radius));
            (f64::from(disc.x) - radius * port.cos(), f64::from(disc.y) + way * radius * port.sin())
        };
        let ((x, start), (end_x, end)) = (port_of(from, way), port_of(to, -way));
        let lean = (end - start) * interpolate(LEANS, outwardness);
        // A cubic curve reaches three quarters of the way to its control points.
        let out = x - (x - f64::from(geometry.gutter) + reach) * 4.0 / 3.0;
        let controls = [(x, start), (out, start + lean), (out, end - lean), (end_x, end)];
        let curve = Curve::new(controls.map(|(x, y)| Point { x: x as i32, y: y.round() as i32 }));

        // The curve is symmetric, so both ends are found on its first half.
        let clear_by = |clearance: f64| {
            let edge = geometry.gutter - clearance.min(reach * MAX_CLEARANCE_SHARE) as i32;
            curve.find(curve.length() / 2.0, |point| point.x <= edge)
        };
        let ends = (clear_by(CLEARANCES.0), curve.length() - clear_by(CLEARANCES.1));
        let line_end = curve.length() - f64::from(geometry.disc_rim() - geometry.radius) - LINE_GAP;
        let area = Rect {
            x: MARGIN,
            y: MARGIN,
            width: geometry.gutter - 2 * MARGIN,
            height: layout.lane_top(layout.rows.nodes.len()) - 2 * MARGIN,
        };
        Link { curve: Rc::new(curve), reach: reach as i32, ends, line_end, area }
    }

    /// Returns whether a marker of this size has room in the gutter.
    pub(super) fn has_room_for(&self, size: Size) -> bool {
        size.width <= self.area.width
    }

    /// Returns the track of a whole flight.
    pub(super) fn track(&self, size: Size) -> Track {
        Track {
            curve: self.curve.clone(),
            ends: self.ends,
            line_end: self.line_end,
            size,
            area: self.area,
        }
    }

    /// Returns the track of a lost message, which stops short of its cross at distance `cross`.
    pub(super) fn track_to(&self, cross: f64, size: Size) -> Track {
        let mut track = self.track(size);
        track.ends.1 = cross;
        let cross = self.curve.point(cross);
        while track.ends.1 > track.ends.0 && track.marker(1.0).grown(NOSE as i32).contains(cross) {
            track.ends.1 -= RETREAT_STEP;
        }
        track.ends.0 = track.ends.0.min(track.ends.1);
        track
    }
}
