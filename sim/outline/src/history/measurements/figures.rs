//! Sums up the measurements of a period.

use super::{Measurements, Period, Response};
use i18n::{Locale, args, keys};

/// The figures of the writes that were sent in a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    pub sent: usize,
    pub committed: usize,
    /// The writes that have failed or timed out. They can still be committed.
    pub failed: usize,
    /// The writes whose client still waits for the response.
    pub waiting: usize,
    /// The median time to a successful response. Of two middle values, it is the greater.
    pub median_ms: Option<u64>,
    pub slowest_ms: Option<u64>,
    pub leader_changes: usize,
    /// The longest time without a commit, while the load was on or a write was open.
    pub longest_gap_ms: u64,
}

impl Measurements {
    pub fn figures(&self, (from_ms, to_ms): Period) -> Figures {
        let is_within = |at_ms: u64| (from_ms..=to_ms).contains(&at_ms);
        let (mut figures, mut times) = (Figures::default(), Vec::new());
        for write in self.writes.iter().filter(|it| is_within(it.sent_ms)) {
            figures.sent += 1;
            figures.committed += usize::from(write.is_committed);
            match write.response {
                Response::Success { after_ms, .. } => times.push(after_ms),
                Response::Failure => figures.failed += 1,
                Response::Awaited => figures.waiting += 1,
            }
        }
        times.sort_unstable();
        let open_gap = self.open_gap_start_ms.map(|start_ms| (start_ms, self.end_ms));
        let gaps = self.gaps.iter().copied().chain(open_gap);
        let overlap =
            |(start_ms, end_ms): Period| end_ms.min(to_ms).saturating_sub(start_ms.max(from_ms));
        Figures {
            median_ms: times.get(times.len() / 2).copied(),
            slowest_ms: times.last().copied(),
            leader_changes: self.leader_changes.iter().filter(|it| is_within(**it)).count(),
            longest_gap_ms: gaps.map(overlap).max().unwrap_or(0),
            ..figures
        }
    }
}

impl Figures {
    pub fn line(self, locale: Locale) -> String {
        let text = self.phrases(locale).join(&locale.get(keys::WORD_LIST));
        locale.format(keys::FIGURE_LINE, args![text])
    }

    /// Returns a phrase for each figure, such as `median 123 ms`. The three counts of writes
    /// come first.
    pub fn phrases(self, locale: Locale) -> Vec<String> {
        let Figures { sent, committed, .. } = self;
        let of_time =
            |key, ms: Option<u64>| Some(locale.format(key, args![time = duration_text(ms?)]));
        let phrases = [
            Some(locale.format(keys::FIGURE_COMMITTED, args![committed, sent])),
            Some(locale.format(keys::FIGURE_FAILED, args![count = self.failed])),
            Some(locale.format(keys::FIGURE_WAITING, args![count = self.waiting])),
            of_time(keys::FIGURE_MEDIAN, self.median_ms),
            of_time(keys::FIGURE_SLOWEST, self.slowest_ms),
            Some(locale.format(keys::FIGURE_LEADER_CHANGES, args![count = self.leader_changes])),
            of_time(keys::FIGURE_GAP, Some(self.longest_gap_ms)),
        ];
        phrases.into_iter().flatten().collect()
    }
}

pub fn duration_text(ms: u64) -> String {
    format!("{ms} ms")
}
