//! Sums up the measurements of a period.

use super::{Measurements, Response};
use crate::Period;
use crate::periods::is_slow;
use i18n::{Locale, args, keys};

/// What the clients have seen of the writes that were sent in a period. The first three counts add
/// up to those writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    pub succeeded: usize,
    /// The writes that were rejected or have timed out. They can still be committed.
    pub failed: usize,
    pub waiting: usize,
    /// The writes that have succeeded late, or are overdue.
    pub slow: usize,
    /// The median time to a successful response. Of two middle values, it is the greater.
    pub median_ms: Option<u64>,
    /// The elections that nodes have started, whether or not they have won.
    pub elections: usize,
}

impl Measurements {
    pub fn figures(&self, (from_ms, to_ms): Period) -> Figures {
        let is_within = |at_ms: u64| (from_ms..=to_ms).contains(&at_ms);
        let (mut figures, mut times) = (Figures::default(), Vec::new());
        for write in self.writes.iter().filter(|it| is_within(it.sent_ms)) {
            let end_ms = match write.response {
                Response::Success { after_ms, .. } => {
                    times.push(after_ms);
                    write.sent_ms + after_ms
                }
                Response::Awaited => {
                    figures.waiting += 1;
                    self.end_ms
                }
                Response::Failure => {
                    figures.failed += 1;
                    continue;
                }
            };
            figures.slow += usize::from(is_slow(write.sent_ms, end_ms));
        }
        times.sort_unstable();
        Figures {
            succeeded: times.len(),
            median_ms: times.get(times.len() / 2).copied(),
            elections: self.elections.iter().filter(|it| is_within(**it)).count(),
            ..figures
        }
    }
}

impl Figures {
    /// Returns the percentage of the writes that are slow or have failed. It is rounded up,
    /// so that one failure never reads as 0%.
    pub fn bad_percent(self) -> Option<usize> {
        let sent = self.succeeded + self.failed + self.waiting;
        (sent > 0).then(|| (100 * (self.slow + self.failed)).div_ceil(sent))
    }

    pub fn line(self, locale: Locale) -> String {
        let text = self.phrases(locale).concat().join(&locale.get(keys::WORD_LIST));
        locale.format(keys::FIGURE_LINE, args![text])
    }

    /// Returns a phrase for each figure, such as `median 123 ms`: first those for the three counts,
    /// and then the others.
    pub fn phrases(self, locale: Locale) -> [Vec<String>; 2] {
        let of_count = |key, count: usize| locale.format(key, args![count]);
        let counts = vec![
            of_count(keys::FIGURE_SUCCEEDED, self.succeeded),
            of_count(keys::FIGURE_FAILED, self.failed),
            of_count(keys::FIGURE_WAITING, self.waiting),
        ];
        let median = |ms| locale.format(keys::FIGURE_MEDIAN, args![time = duration_text(ms)]);
        let others = [
            self.median_ms.map(median),
            self.bad_percent().map(|percent| of_count(keys::FIGURE_BAD, percent)),
            Some(of_count(keys::FIGURE_ELECTIONS, self.elections)),
        ];
        [counts, others.into_iter().flatten().collect()]
    }
}

pub fn duration_text(ms: u64) -> String {
    format!("{ms} ms")
}
