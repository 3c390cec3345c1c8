//! The axis of the timeline: the window of visible events, and the x coordinate of each position.
//! In this module, an *event* is a step in which something other than routine ticks or heartbeats
//! happens.
use super::TimelineOptions;
use crate::store::screen::presentation::WHOLE_RUN_ZOOM;
use std::ops::RangeInclusive;
use timeline::{Chronicle, StepSummaries, Timeline};

/// The space for the names of the nodes.
const NAME_WIDTH: i32 = 26;
/// A timeline that is less high than this does not show the nodes' names.
pub(super) const MIN_HEIGHT_FOR_NAMES: i32 = 56;
/// The space for the name of the lane of client requests.
const WIDE_NAME_WIDTH: i32 = 46;
/// The space after the axis, and before it if there are no names.
const MARGIN: i32 = 8;
/// The minimum width of an event. If not all events fit, a window around the current one is shown.
const MIN_EVENT_WIDTH: i32 = 4;
/// Maximum width of an event.
const MAX_EVENT_WIDTH: i32 = 16;
/// The same in the sequence diagram, whose labels need room.
const MAX_EXCHANGE_EVENT_WIDTH: i32 = 56;
/// The window moves by its width divided by this number, so that the drawing stays the same for
/// most moves of the cursor.
const PAGES_PER_WINDOW: usize = 4;
/// Up to this height the timeline has no overview.
const MAX_HEIGHT_WITHOUT_OVERVIEW: i32 = 48;
/// The height of the overview of the whole run.
const OVERVIEW_HEIGHT: i32 = 9;
/// The minimum width available to the axis.
const MIN_AXIS_WIDTH: i32 = 40;
/// The highest zoom level.
const MAX_ZOOM: i8 = 8;

/// The window of visible events and its scale. Events are identified by their ordinal number.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    pub left: i32,
    /// The right edge of the used space.
    pub right: i32,
    /// The right edge of the available space.
    pub max_right: i32,
    /// The first event of the window.
    pub first: usize,
    pub last: usize,
    /// The ordinal of the last event of the run, which is also the number of events.
    pub all: usize,
    /// The position of each event of the window.
    positions: Vec<usize>,
    /// The first position in the window.
    from: usize,
    /// The ordinal of the latest event at each position in the window, starting at `from`.
    ordinals: Vec<usize>,
    whole_run: WholeRun,
    /// The y coordinate of the top of the overview, a thin bar that spans the whole run. `None` if
    /// the window shows the whole run, if there is no room, or if the options hide the overview.
    pub overview_top: Option<i32>,
}

/// The summaries of all steps, which map a point on the overview to a position. Equality compares
/// only the lengths, because every redraw compares two axes and must be fast.
#[derive(Clone, Debug)]
struct WholeRun(StepSummaries);

impl PartialEq for WholeRun {
    fn eq(&self, other: &Self) -> bool {
        self.0.len() == other.0.len()
    }
}

impl Axis {
    /// Chooses the window for a timeline of this size: around the positions of an `exchange`, or
    /// else around the current one. Each zoom level doubles the width of an event.
    pub fn new(
        timeline: &Timeline,
        (width, height): (i32, i32),
        options: TimelineOptions,
        exchange: Option<&RangeInclusive<usize>>,
    ) -> Self {
        let min_event = MIN_EVENT_WIDTH << options.zoom.clamp(0, MAX_ZOOM);
        let summaries = timeline.summaries();
        let all = summaries.last().ordinal;
        let current = timeline.summary_at(timeline.position()).ordinal;
        let has_requests = options.tall && timeline.chronicle().requests().next().is_some();
        let left = match height {
            ..MIN_HEIGHT_FOR_NAMES => MARGIN,
            _ if has_requests || is_crowded(timeline.chronicle(), options) => WIDE_NAME_WIDTH,
            _ => NAME_WIDTH,
        };
        let max_right = (width - MARGIN).max(left + MIN_AXIS_WIDTH);
        let capacity = ((max_right - left) / min_event).max(2) as usize;
        let ((first, last), widest_event) = match exchange {
            Some(positions) => {
                let [first, last] =
                    [positions.start(), positions.end()].map(|it| timeline.summary_at(*it).ordinal);
                (
                    exchange_window((first, last), current, all, options.zoom),
                    MAX_EXCHANGE_EVENT_WIDTH,
                )
            }
            None if options.tall && options.zoom == WHOLE_RUN_ZOOM => ((0, all), MAX_EVENT_WIDTH),
            None if all > capacity => (window(current, all, capacity), width),
            None => ((0, all), MAX_EVENT_WIDTH),
        };
        let is_partial = last - first < all;
        let widest = ((last - first).max(1) as i32).saturating_mul(widest_event.max(min_event));
        let right = left + widest.min(max_right - left);
        let from = summaries.partition_point(|summary| summary.ordinal < first);
        let to = summaries.partition_point(|summary| summary.ordinal <= last);
        let ordinals: Vec<usize> =
            summaries.range(from..to).map(|summary| summary.ordinal).collect();
        Axis {
            left,
            right,
            max_right,
            first,
            last,
            all,
            positions: event_positions(&ordinals, from, first, last),
            from,
            ordinals,
            whole_run: WholeRun(summaries.clone()),
            overview_top: (is_partial
                && !options.hides_overview
                && height > MAX_HEIGHT_WITHOUT_OVERVIEW)
                .then_some(height - OVERVIEW_HEIGHT),
        }
    }

    /// Returns the x coordinate of a position, clamped to the window.
    pub fn x(&self, position: usize) -> i32 {
        let ordinal = match position.checked_sub(self.from) {
            None => self.first,
            Some(at) => self.ordinals.get(at).copied().unwrap_or(self.last),
        };
        let count = (self.last - self.first).max(1);
        self.left + ((self.right - self.left) as usize * (ordinal - self.first) / count) as i32
    }

    /// Returns the position that a pointer at these coordinates selects.
    pub fn position(&self, x: f64, y: f64) -> usize {
        let is_on_overview = self.overview_top.is_some_and(|top| y >= f64::from(top));
        let right = if is_on_overview { self.max_right } else { self.right };
        let width = f64::from(right - self.left).max(1.0);
        let fraction = ((x - f64::from(self.left)) / width).clamp(0.0, 1.0);
        if is_on_overview {
            let event =
                self.all * (fraction * OVERVIEW_STOPS as f64).round() as usize / OVERVIEW_STOPS;
            return self.whole_run.0.partition_point(|summary| summary.ordinal < event);
        }
        let at = fraction * self.positions.len().saturating_sub(1) as f64;
        self.positions.get(at.round() as usize).copied().unwrap_or(0)
    }

    /// Returns the average width of a step in hundredths of a pixel, at least 1.
    pub(crate) fn step_width_hundredths(&self) -> i32 {
        let steps = self.ordinals.len().max(1) as i32;
        ((self.right - self.left) * 100 / steps).max(1)
    }

    /// Returns the first and the last position in the window.
    pub(crate) fn position_range(&self) -> (usize, usize) {
        (self.from, self.from + self.ordinals.len().saturating_sub(1))
    }

    /// Returns the x coordinate of an event in the overview.
    pub(super) fn overview_x(&self, ordinal: usize) -> i32 {
        self.left + ((self.max_right - self.left) as usize * ordinal / self.all.max(1)) as i32
    }
}

/// Returns the first and last event of a window of `capacity` events around `current`. The window
/// moves in jumps of `capacity / PAGES_PER_WINDOW` events.
fn window(current: usize, all: usize, capacity: usize) -> (usize, usize) {
    let page = (capacity / PAGES_PER_WINDOW).max(1);
    let first = (current / page).saturating_sub(PAGES_PER_WINDOW / 2) * page;
    let first = first.min(all - capacity);
    (first, first + capacity)
}

/// Returns the first and last event of a window that has an exchange, at a zoom level.
fn exchange_window(
    (first, last): (usize, usize),
    current: usize,
    all: usize,
    zoom: i8,
) -> (usize, usize) {
    let count = (last - first).max(2);
    if zoom > 0 {
        let capacity = (count >> zoom).max(2).min(all);
        return window(current.clamp(first, last), all, capacity);
    }
    let margin = match zoom {
        0 => count / 8 + 1,
        WHOLE_RUN_ZOOM => all,
        _ => count << (-2 * zoom - 2),
    };
    // The cursor stays in view, unless that would squeeze the exchange.
    let end = if current <= last + count { current.max(last + margin) } else { last + margin };
    (first.saturating_sub(margin), end.min(all))
}

/// Number of selectable points in the overview.
const OVERVIEW_STOPS: usize = 400;

/// Returns the first position of each event from `first` to `last`. `ordinals` has the ordinal of
/// the latest event at each position, starting at position `from`.
fn event_positions(ordinals: &[usize], from: usize, first: usize, last: usize) -> Vec<usize> {
    let mut stops: Vec<usize> = Vec::with_capacity(last - first + 1);
    for (at, ordinal) in ordinals.iter().enumerate() {
        while first + stops.len() <= *ordinal {
            stops.push(from + at);
        }
    }
    stops
}

/// With more nodes than this, the small timeline draws only rejected appends, because the lines of
/// other messages would hide them.
const MAX_NODES_WITH_MESSAGES: usize = 4;

/// Returns whether the timeline is too small for the messages of all nodes.
pub(super) fn is_crowded(chronicle: &Chronicle, options: TimelineOptions) -> bool {
    !options.tall && chronicle.nodes().count() > MAX_NODES_WITH_MESSAGES
}
