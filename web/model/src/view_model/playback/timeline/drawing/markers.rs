//! Draws the markers for faults, violations and the steps that match the event filter.
use super::{Axis, LaneLayout, PathVm, TOP_MARGIN, path_for_class};
use crate::i18n::{Key, keys};
use std::fmt::Write;
use timeline::{EventKinds, Timeline};

/// A match of the filter is marked by a vertical stroke. Its base length is the distance between
/// lanes minus this.
const TICK_INSET: i32 = 8;
/// How far that vertical stroke extends beyond its base length at each end.
const TICK_OVERHANG: i32 = 3;
/// The width of the marker of a fault.
const FAULT_WIDTH: i32 = 6;
/// Draws a marker for each crash, restart, other fault and violation.
pub(super) fn markers(timeline: &Timeline, axis: &Axis, rows: &LaneLayout) -> Vec<PathVm> {
    let (from, to) = axis.position_range();
    let mut paths = Vec::new();
    let mut drawn = DrawnMarkers::default();
    let mut last_fault = None;
    for (at, summary) in timeline.summaries().range(from..to + 1).enumerate() {
        let x = axis.x(from + at);
        let y = rows.y(summary.node).unwrap_or(TOP_MARGIN);
        for style in MARKER_STYLES {
            // Skip a fault too close to the previous one. A partition is many consecutive faults,
            // whose markers would overlap.
            let is_fault = style.kinds == EventKinds::FAULT;
            let is_covered = is_fault && last_fault.is_some_and(|last| x - last < FAULT_WIDTH);
            if summary.kinds.intersects(style.kinds)
                && !is_covered
                && drawn.insert(style.class, x, y)
            {
                last_fault = if is_fault { Some(x) } else { last_fault };
                let y = if style.kinds == EventKinds::VIOLATION { rows.bottom } else { y };
                (style.draw)(path_for_class(&mut paths, style.class), x, y);
            }
        }
    }
    paths
}

/// Draws a short vertical stroke for each step that matches the filter, and a marker for each
/// violation.
pub(super) fn filtered_markers(
    timeline: &Timeline,
    axis: &Axis,
    rows: &LaneLayout,
    kinds: EventKinds,
) -> Vec<PathVm> {
    let (from, to) = axis.position_range();
    let (mut matches, mut violations) = (String::new(), String::new());
    let mut drawn = DrawnMarkers::default();
    for (at, summary) in timeline.summaries().range(from..to + 1).enumerate() {
        let x = axis.x(from + at);
        let y = rows.y(summary.node).unwrap_or(TOP_MARGIN);
        if summary.kinds.intersects(kinds) && drawn.insert("match", x, y) {
            draw_tick(&mut matches, x, y, rows.pitch - TICK_INSET);
        }
        if summary.kinds.intersects(EventKinds::VIOLATION) {
            draw_vertical_line(&mut violations, x, rows.bottom);
        }
    }
    let mut paths = vec![
        PathVm { class: "timeline-marker timeline-marker--match", data: matches },
        PathVm { class: "timeline-marker timeline-marker--violation", data: violations },
    ];
    paths.retain(|path| !path.data.is_empty());
    paths
}

/// The class and position of the markers at the latest x coordinate. Markers are drawn from left to
/// right, so this is enough to avoid drawing the same marker twice.
#[derive(Default)]
struct DrawnMarkers(Vec<(&'static str, i32, i32)>);

impl DrawnMarkers {
    /// Records a marker. Returns `false` if an identical one is already drawn.
    fn insert(&mut self, class: &'static str, x: i32, y: i32) -> bool {
        self.0.retain(|&(_, drawn_x, _)| drawn_x == x);
        let is_new = !self.0.contains(&(class, x, y));
        if is_new {
            self.0.push((class, x, y));
        }
        is_new
    }
}

/// How steps with certain kinds of events are drawn.
struct MarkerStyle {
    kinds: EventKinds,
    class: &'static str,
    /// Appends the shape at x and y to the path data.
    draw: fn(&mut String, i32, i32),
}

const MARKER_STYLES: &[MarkerStyle] = &[
    MarkerStyle {
        kinds: EventKinds::CRASH,
        class: "timeline-marker timeline-marker--crash",
        draw: draw_cross,
    },
    MarkerStyle {
        kinds: EventKinds::RESTART,
        class: "timeline-marker timeline-marker--restart",
        draw: draw_circle,
    },
    MarkerStyle {
        kinds: EventKinds::FAULT,
        class: "timeline-marker timeline-marker--fault",
        draw: draw_zigzag,
    },
    MarkerStyle {
        kinds: EventKinds::VIOLATION,
        class: "timeline-marker timeline-marker--violation",
        draw: draw_vertical_line,
    },
];

/// Returns the marker of a crash, a restart and a fault around a point, each with its meaning.
pub fn marker_samples(x: i32, y: i32) -> impl Iterator<Item = (PathVm, Key)> {
    let meanings = [keys::MARKS_CRASH, keys::MARKS_RESTART, keys::MARKS_FAULT];
    MARKER_STYLES.iter().zip(meanings).map(move |(style, meaning)| {
        let mut data = String::new();
        (style.draw)(&mut data, x, y);
        (PathVm { class: style.class, data }, meaning)
    })
}

fn draw_tick(path: &mut String, x: i32, y: i32, height: i32) {
    let top = y - height / 2 - TICK_OVERHANG;
    let _ = write!(path, "M{x} {top}v{}", height + 2 * TICK_OVERHANG);
}

fn draw_circle(path: &mut String, x: i32, y: i32) {
    let _ = write!(path, "M{} {y}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0", x - 4);
}

fn draw_cross(path: &mut String, x: i32, y: i32) {
    let _ = write!(path, "M{} {}l8 8M{} {}l8 -8", x - 4, y - 4, x - 4, y + 4);
}

fn draw_zigzag(path: &mut String, x: i32, y: i32) {
    let _ = write!(path, "M{} {}l-4 4h4l-4 4", x + 2, y - 4);
}

fn draw_vertical_line(path: &mut String, x: i32, bottom: i32) {
    let _ = write!(path, "M{x} 0V{bottom}");
}
