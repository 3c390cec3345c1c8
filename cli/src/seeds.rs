//! The options that `swarm` and `find` share: seeds, time limit and threads.
use crate::interrupt;
use clap::Args;
use std::num::NonZeroUsize;
use std::ops::Range;
use std::thread;
use std::time::{Duration, Instant};

#[derive(Debug, Args)]
pub(crate) struct Limits {
    /// Stop starting new runs after this many minutes. Fractions such as 0.5 are allowed.
    #[arg(long, value_parser = parse_minutes, value_name = "N")]
    minutes: Option<Duration>,
    /// The number of runs to execute in parallel. The default is the number of CPU cores.
    #[arg(long, value_name = "N")]
    jobs: Option<NonZeroUsize>,
}

impl Limits {
    /// Whether a search that began at `start` has run out of time or was interrupted.
    pub(crate) fn is_over(&self, start: Instant) -> bool {
        interrupt::was_interrupted() || self.minutes.is_some_and(|limit| start.elapsed() >= limit)
    }

    /// Returns the number of threads, by default one per core.
    pub(crate) fn jobs(&self) -> usize {
        let cores = || thread::available_parallelism().map_or(1, usize::from);
        self.jobs.map_or_else(cores, usize::from)
    }
}

/// Parses a non-empty range of seeds, `A..B`.
pub(crate) fn parse_seeds(text: &str) -> Result<Range<u64>, String> {
    let expected = || "expected a range such as 0..1000, with the smaller number first".to_string();
    let (from, to) = text.split_once("..").ok_or_else(expected)?;
    let range = from.parse().ok().zip(to.parse().ok());
    range
        .map(|(from, to)| from..to)
        .filter(|range: &Range<u64>| !range.is_empty())
        .ok_or_else(expected)
}

/// The upper limit of `--minutes`: one year, which safely fits into a `Duration`.
const MINUTES_LIMIT: f64 = 525_600.0;

fn parse_minutes(text: &str) -> Result<Duration, String> {
    let read = text.parse().ok();
    read.filter(|minutes| (0.0..=MINUTES_LIMIT).contains(minutes))
        .map(|minutes: f64| Duration::from_secs_f64(60.0 * minutes))
        .ok_or_else(|| format!("expected a number of minutes from 0 to {MINUTES_LIMIT}"))
}
