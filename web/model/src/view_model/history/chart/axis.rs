//! The axis of virtual time.

use history::Period;

/// The width of the labels to the left of the plots, and of half a label of the axis to the right.
const LEFT_MARGIN: i32 = 54;
const RIGHT_MARGIN: i32 = 18;

/// The least distance between two labels.
const TICK_SPACING: i32 = 50;

/// A run that has just started would otherwise change its scale with every write.
const MIN_SPAN_MS: u64 = 2_000;

/// Both ends are ticks, so the scale of a growing run changes only now and then.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Axis {
    pub(super) left: i32,
    pub(super) right: i32,
    start_ms: u64,
    end_ms: u64,
    tick_ms: u64,
}

impl Axis {
    pub(super) fn new(width: i32, (first_ms, last_ms): Period) -> Self {
        let (left, right) =
            (LEFT_MARGIN, (width - RIGHT_MARGIN).max(LEFT_MARGIN + 2 * TICK_SPACING));
        let last_ms = last_ms.max(first_ms + MIN_SPAN_MS);
        let max_intervals = ((right - left) / TICK_SPACING) as u64;
        let mut round_times = (3..).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power)));
        let fits = |tick_ms: &u64| last_ms.div_ceil(*tick_ms) - first_ms / tick_ms <= max_intervals;
        let tick_ms = round_times.find(fits).expect("two intervals of some length cover the run");
        Axis {
            left,
            right,
            start_ms: first_ms - first_ms % tick_ms,
            end_ms: last_ms.next_multiple_of(tick_ms),
            tick_ms,
        }
    }

    pub(super) fn x(self, at_ms: u64) -> i32 {
        let elapsed_ms = at_ms.clamp(self.start_ms, self.end_ms) - self.start_ms;
        self.left + (elapsed_ms * self.length() / (self.end_ms - self.start_ms)) as i32
    }

    pub fn time_at(self, x: i32) -> u64 {
        let offset = (x.clamp(self.left, self.right) - self.left) as u64;
        self.start_ms + offset * (self.end_ms - self.start_ms) / self.length()
    }

    pub(super) fn ticks(self) -> impl Iterator<Item = u64> {
        (self.start_ms / self.tick_ms..=self.end_ms / self.tick_ms).map(move |it| it * self.tick_ms)
    }

    fn length(self) -> u64 {
        (self.right - self.left) as u64
    }
}

/// Formats a time to a tenth of a second, such as `5 s` or `5.2 s`.
pub(super) fn seconds(ms: u64) -> String {
    match ms % 1_000 / 100 {
        0 => format!("{} s", ms / 1_000),
        tenths => format!("{}.{tenths} s", ms / 1_000),
    }
}
