//! The scale of presentation mode. It depends on the screen and on the whole run, but not on the
//! step. If the lanes do not fit at a legible size, all of them shrink alike.

use super::geometry::{Geometry, NO_ZOOM, ZoomRange};
use super::room::wanted_width;
use super::rows::Rows;
use crate::PaneSize;
use crate::context::DiagramContext;
use story::format::Depth;

/// The largest zoom, in percent. It gives a 1920×1080 screen the proportions of 1280×720.
const MAX_ZOOM: i32 = 300;
/// The difference between two zooms. `pictures.css` has a `zoom-…` class for each.
pub(super) const ZOOM_STEP: usize = 10;
/// The zooms at which the text has 24 px in the Paper view and 18 px in the etcd view.
const LEGIBLE_PAPER_ZOOM: i32 = 200;
const LEGIBLE_ETCD_ZOOM: i32 = 150;
/// A narrower lane has no room for the label of the narrated message.
const MIN_ROOMY_WIDTH: i32 = 600;
/// A narrower lane has no room for a log.
const MIN_WIDTH: i32 = 500;

/// Returns the dimensions at the largest zoom at which all lanes fit. A pane that is too small
/// is laid out like any other.
pub(super) fn geometry(context: &DiagramContext, rows: &Rows, size: PaneSize) -> Geometry {
    let (run, depth) = (context.run_size, context.depth);
    let (count, reserved) = (rows.nodes.len(), run.nodes.max(rows.nodes.len()));
    let legible = legible_zoom(depth);
    let wanted = wanted_width(context);
    let at = |zoom| {
        let geometry = Geometry::at_zoom(zoom, size, reserved, depth);
        let is_roomy = geometry.lane_width() >= MIN_ROOMY_WIDTH
            && geometry.width - geometry.table_width >= wanted;
        if geometry.lane_width() < MIN_WIDTH || zoom > legible && !is_roomy {
            return None;
        }
        if !geometry.scrolls(size, reserved) {
            return Some(geometry);
        }
        // Legible text matters more than room for the nodes that join later.
        let geometry = (zoom <= legible).then(|| Geometry::at_zoom(zoom, size, count, depth));
        geometry.filter(|it| !it.scrolls(size, count))
    };
    let largest = (NO_ZOOM..=MAX_ZOOM).rev().step_by(ZOOM_STEP).find_map(at);
    largest.unwrap_or_else(|| Geometry::new(size, count, depth, ZoomRange::NORMAL, wanted))
}

fn legible_zoom(depth: Depth) -> i32 {
    match depth {
        Depth::Paper => LEGIBLE_PAPER_ZOOM,
        Depth::Etcd => LEGIBLE_ETCD_ZOOM,
    }
}

/// Returns the zooms at which a log has room, from the legible one downwards.
pub(super) fn legible_zooms(depth: Depth, size: PaneSize) -> impl Iterator<Item = i32> {
    let zooms = (NO_ZOOM..=legible_zoom(depth)).rev().step_by(ZOOM_STEP);
    zooms.filter(move |zoom| size.width as i32 * 100 / zoom >= MIN_WIDTH)
}
