//! The bad periods of a run: the stretches in which steady writes fail or are slow.
//!
//! The cause of a period is what its writes have waited for, which [`PeriodFinder`] samples while
//! they are open. No fault is blamed for being near in time.

mod finder;
mod laggards;
mod outages;
mod waits;
mod words;

pub use words::PeriodText;

pub(super) use finder::PeriodFinder;
pub(super) use outages::{Outage, Trigger};
pub(super) use waits::{Trouble, Wait};

use crate::Period;
use std::sync::Arc;

/// A write is slow if it takes longer than this. With the default settings, even a forwarded write
/// takes half as long.
pub(crate) const SLOW_MS: u64 = 500;

/// Stretches with the same cause are one period, unless they are further apart than this.
const MAX_GAP_MS: u64 = 1_000;

#[derive(Clone, Debug, PartialEq)]
pub struct BadPeriod {
    /// The times at which its first and its last write were sent.
    pub sent: Period,
    /// The step in which its first write was sent.
    pub start: usize,
    /// The writes that have succeeded late.
    pub slow: usize,
    pub failed: usize,
    /// The writes that are overdue, and so will be slow or fail.
    pub waiting: usize,
    /// The longest time to a successful response.
    pub slowest_ms: u64,
    pub(super) cause: Cause,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Cause {
    /// Waits of one kind, such as those for three disks.
    Waits(Vec<Wait>),
    Outage(Outage),
}

impl BadPeriod {
    /// Returns `false` if its text only says what was seen.
    pub fn has_cause(&self) -> bool {
        match &self.cause {
            Cause::Waits(waits) => !matches!(waits[0], Wait::Repair(_) | Wait::Unclear),
            Cause::Outage(_) => true,
        }
    }
}

/// A value after each step that has changed it, with the position of that step.
pub(super) type Versions<T> = Vec<(usize, T)>;

pub(super) fn version_at<T>(versions: &Versions<T>, position: usize) -> Option<&T> {
    let count = versions.partition_point(|(changed_at, _)| *changed_at <= position);
    Some(&versions[count.checked_sub(1)?].1)
}

/// Each period after every step that has changed it, in the order in which they were found.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BadPeriods(Vec<Arc<Versions<BadPeriod>>>);

impl BadPeriods {
    /// Iterates over the periods as they were known at `position`.
    pub fn until(&self, position: usize) -> impl DoubleEndedIterator<Item = &BadPeriod> {
        let count = self.0.partition_point(|versions| versions[0].0 <= position);
        (0..count).filter_map(move |number| self.get(number, position))
    }

    /// Iterates over the periods of all recorded steps.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &BadPeriod> {
        self.until(usize::MAX)
    }

    pub(super) fn get(&self, number: usize, position: usize) -> Option<&BadPeriod> {
        version_at(&self.0[number], position)
    }

    /// Returns the number of the new period.
    fn add(&mut self, position: usize, period: BadPeriod) -> usize {
        self.0.push(Arc::new(vec![(position, period)]));
        self.0.len() - 1
    }

    fn change(&mut self, number: usize, position: usize, change: impl FnOnce(&mut BadPeriod)) {
        let versions = &mut self.0[number];
        let (_, before) = &versions[versions.len() - 1];
        let mut period = before.clone();
        change(&mut period);
        if period != *before {
            Arc::make_mut(versions).push((position, period));
        }
    }
}
