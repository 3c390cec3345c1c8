//! The size of every sweep over seeds, random cases or a large set of inputs.
//!
//! A test names its full size, which `cargo xtask test --all` runs. `RAFTGLASS_SWEEP` gives the
//! percentage of that size to run, and can exceed 100. A seed that once found a fault must not
//! depend on it: list such a seed in the test, or in the file of proptest's regressions.
//!
//! A sweep that takes more than a few seconds runs its cases with [`map`] or [`for_each`].

mod parallel;

use std::env;
use std::ops::Range;

pub use parallel::{for_each, map};

const VARIABLE: &str = "RAFTGLASS_SWEEP";
const DEFAULT_PERCENT: u64 = 5;
const FULL_PERCENT: u64 = 100;

fn percent() -> u64 {
    let Some(text) = env::var(VARIABLE).ok().filter(|text| !text.is_empty()) else {
        return DEFAULT_PERCENT;
    };
    let percent = text.parse().ok().filter(|percent| *percent > 0);
    percent
        .unwrap_or_else(|| panic!("{VARIABLE}: expected a percentage such as 100, found {text:?}"))
}

/// Returns whether sweeps have at least their full size. Only then can a test demand that its sweep
/// has reached a rare situation.
pub fn is_full() -> bool {
    percent() >= FULL_PERCENT
}

/// Returns the size of a sweep whose full size is `full`. It is rounded up, so no sweep is empty.
pub fn size(full: u64) -> u64 {
    (full * percent()).div_ceil(FULL_PERCENT)
}

/// Returns the seeds of a sweep whose full size is `full`, starting at 0.
pub fn seeds(full: u64) -> Range<u64> {
    0..size(full)
}

/// Returns the number of cases of a property test whose full size is `full`.
pub fn cases(full: u32) -> u32 {
    size(full.into()).try_into().unwrap_or(u32::MAX)
}

/// Returns evenly spaced `items`, starting with the first. A full sweep has all of them.
pub fn sample<I: IntoIterator>(items: I) -> impl Iterator<Item = I::Item> {
    items.into_iter().step_by(FULL_PERCENT.div_ceil(percent()) as usize)
}
