//! The axis of the strip: the visible events, and the x coordinate of each position.
use super::Look;
use timeline::{Marks, Timeline};

/// Space for the names of the nodes.
const LEFT: i32 = 26;
/// Below this height the strip has no names.
pub(super) const LOW: i32 = 60;
/// Space for the names if there is a lane of requests.
const LEFT_OF_REQUESTS: i32 = 46;
/// Space after the axis.
const RIGHT: i32 = 8;
/// Minimum width of an event. If not all events fit, a window around the current one is shown.
const MIN_EVENT: i32 = 4;
/// Maximum width of an event.
const MAX_EVENT: i32 = 16;
/// The window moves by this part of itself, so that the drawing is stable while the cursor moves.
const PAGES: usize = 4;
/// Up to this height the strip has no overview.
const MIN_HEIGHT_OF_OVERVIEW: i32 = 48;
const OVERVIEW: i32 = 9;

/// The window and its scale.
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
    /// The last event of the run.
    pub all: usize,
    /// The position of each event of the window.
    positions: Vec<usize>,
    /// The event of each position of the window.
    from: usize,
    ordinals: Vec<usize>,
    /// The positions of evenly spaced events of the whole run.
    whole: Vec<usize>,
    /// The top of the overview, in which a pointer selects from the whole run; `None` if the window shows all of it, or there is no room.
    pub overview_top: Option<i32>,
}

impl Axis {
    /// The window for a strip of this size. Each step of `look.zoom` doubles the minimum width of an event.
    pub fn new(timeline: &Timeline, (width, height): (i32, i32), look: Look) -> Self {
        let min_event = MIN_EVENT << look.zoom.clamp(0, 8);
        let marks = timeline.marks();
        let all = marks.last().ordinal;
        let current = timeline.mark_at(timeline.position()).ordinal;
        let has_requests = look.tall && timeline.chronicle().asked().next().is_some();
        let left = match height {
            ..LOW => RIGHT,
            _ if has_requests => LEFT_OF_REQUESTS,
            _ => LEFT,
        };
        let max_right = (width - RIGHT).max(left + 40);
        let capacity = ((max_right - left) / min_event).max(2) as usize;
        let is_partial = all > capacity;
        let ((first, last), right, whole) = if is_partial {
            let stops = overview_stops(marks, all);
            (window(current, all, capacity), max_right, stops)
        } else {
            let widest = all.max(1) as i32 * MAX_EVENT.max(min_event);
            ((0, all), max_right.min(left + widest), Vec::new())
        };
        let from = marks.partition_point(|mark| mark.ordinal < first);
        let to = marks.partition_point(|mark| mark.ordinal <= last);
        let ordinals: Vec<usize> = marks.range(from..to).map(|mark| mark.ordinal).collect();
        Axis {
            left,
            right,
            max_right,
            first,
            last,
            all,
            positions: stops(&ordinals, from, first, last),
            from,
            ordinals,
            whole,
            overview_top: (is_partial && height > MIN_HEIGHT_OF_OVERVIEW)
                .then_some(height - OVERVIEW),
        }
    }

    /// The x coordinate of a position, clamped to the window.
    pub fn x(&self, position: usize) -> i32 {
        let ordinal = match position.checked_sub(self.from) {
            None => self.first,
            Some(at) => self.ordinals.get(at).copied().unwrap_or(self.last),
        };
        let count = (self.last - self.first).max(1);
        self.left + ((self.right - self.left) as usize * (ordinal - self.first) / count) as i32
    }

    /// The position under a pointer.
    pub fn position(&self, x: f64, y: f64) -> usize {
        let width = f64::from(self.right - self.left).max(1.0);
        let fraction = ((x - f64::from(self.left)) / width).clamp(0.0, 1.0);
        let stops = match self.overview_top {
            Some(top) if y >= f64::from(top) => &self.whole,
            _ => &self.positions,
        };
        let at = fraction * stops.len().saturating_sub(1) as f64;
        stops.get(at.round() as usize).copied().unwrap_or(0)
    }

    /// The average width of a step in hundredths of a pixel, at least 1.
    pub fn step_width(&self) -> i32 {
        let steps = self.ordinals.len().max(1) as i32;
        ((self.right - self.left) * 100 / steps).max(1)
    }

    /// The positions within the window, inclusive.
    pub fn covers(&self) -> (usize, usize) {
        (self.from, self.from + self.ordinals.len().saturating_sub(1))
    }

    /// The x coordinate of an event in the overview.
    pub fn overview_x(&self, ordinal: usize) -> i32 {
        self.left + ((self.max_right - self.left) as usize * ordinal / self.all.max(1)) as i32
    }
}

/// `capacity` events around the current one, moved in pages.
fn window(current: usize, all: usize, capacity: usize) -> (usize, usize) {
    let page = (capacity / PAGES).max(1);
    let first = (current / page).saturating_sub(PAGES / 2) * page;
    let first = first.min(all - capacity);
    (first, first + capacity)
}

/// Number of selectable points in the overview.
const OVERVIEW_STOPS: usize = 400;

fn overview_stops(marks: &Marks, all: usize) -> Vec<usize> {
    let event = |place: usize| all * place / OVERVIEW_STOPS;
    (0..=OVERVIEW_STOPS)
        .map(|place| marks.partition_point(|mark| mark.ordinal < event(place)))
        .collect()
}

/// The position of each event of the window; the first one for events without a position of their own.
fn stops(ordinals: &[usize], from: usize, first: usize, last: usize) -> Vec<usize> {
    let mut stops: Vec<usize> = Vec::with_capacity(last - first + 1);
    for (at, ordinal) in ordinals.iter().enumerate() {
        while first + stops.len() <= *ordinal {
            stops.push(from + at);
        }
    }
    stops
}
