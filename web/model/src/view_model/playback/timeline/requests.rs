//! The lane of client requests. Each request is a bar from its start to its end, and the shape of
//! the end shows the outcome.
use super::PathVm;
use super::axis::Axis;
use std::fmt::Write;
use timeline::{Chronicle, RequestResult, RequestSpan};

/// Number of rows for simultaneous requests.
const ROWS: i32 = 3;
/// Maximum number of requests to draw, because more would be illegible.
const MAX_REQUESTS: usize = 300;
/// The minimum distance between two rows.
const MIN_PITCH: i32 = 2;
/// The minimum length of a bar.
const MIN_BAR_LENGTH: i32 = 2;
/// The minimum space between two bars in a row.
const BAR_GAP: i32 = 4;

/// The vertical position of the lane.
#[derive(Clone, Copy)]
pub(super) struct ClientLane {
    /// The vertical centre.
    pub y: i32,
    pub height: i32,
}

/// Draws the requests in the window, with one path for each outcome.
pub(super) fn paths(chronicle: &Chronicle, axis: &Axis, lane: ClientLane) -> Vec<PathVm> {
    let (from, to) = axis.position_range();
    let is_visible =
        |span: &RequestSpan| span.from <= to && span.end.is_none_or(|(end, _)| end >= from);
    let pitch = (lane.height / ROWS).max(MIN_PITCH);
    let mut row_ends = [i32::MIN; ROWS as usize];
    let mut pending = PathVm::empty("timeline-request is-open");
    let mut answered = PathVm::empty("timeline-request is-answered");
    let mut stale = PathVm::empty("timeline-request is-stale");
    let mut failed = PathVm::empty("timeline-request is-failed");
    let mut unknown = PathVm::empty("timeline-request is-unknown");
    for span in chronicle.requests().filter(is_visible).take(MAX_REQUESTS) {
        let x1 = axis.x(span.from.max(from));
        let x2 = axis.x(span.end.map_or(to, |(end, _)| end.min(to))).max(x1 + MIN_BAR_LENGTH);
        let row = row_ends.iter().position(|end| *end < x1).unwrap_or(0);
        row_ends[row] = x2 + BAR_GAP;
        let y = lane.y + (row as i32 - ROWS / 2) * pitch;
        let end = span.end.filter(|(end, _)| *end <= to);
        let outcome = end.map(|(_, outcome)| outcome);
        let path = match outcome {
            None => &mut pending.data,
            Some(RequestResult::Answered) => &mut answered.data,
            Some(RequestResult::Stale) => &mut stale.data,
            Some(RequestResult::Failed) => &mut failed.data,
            Some(RequestResult::Unknown) => &mut unknown.data,
        };
        // A bar starts with a short vertical stroke. It ends with another stroke on success, or
        // with a cross on a failure or a stale read.
        let _ = write!(path, "M{x1} {y}H{x2}M{x1} {}v4", y - 2);
        let _ = match outcome {
            Some(RequestResult::Answered) => write!(path, "M{x2} {}v6", y - 3),
            Some(RequestResult::Stale | RequestResult::Failed) => {
                write!(path, "M{} {}l6 6m0 -6l-6 6", x2 - 3, y - 3)
            }
            Some(RequestResult::Unknown) | None => Ok(()),
        };
    }
    [pending, answered, stale, failed, unknown]
        .into_iter()
        .filter(|path| !path.data.is_empty())
        .collect()
}
