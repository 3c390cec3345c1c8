//! The size of every sweep over seeds, random cases or a large set of inputs.
//!
//! A test names its full size, which `cargo xtask test --all` runs. `RAFTGLASS_SWEEP` gives the
//! percentage of that size to run, and can exceed 100. `RAFTGLASS_SEED` gives the first seed. A
//! seed that once found a fault must depend on neither: list such a seed in the test, or in the
//! file of proptest's regressions.
//!
//! A sweep that takes more than a few seconds runs its cases with [`map`] or [`for_each`].

mod parallel;

use std::env;
use std::ops::Range;

pub use parallel::{for_each, map};

const DEFAULT_PERCENT: u64 = 5;
const FULL_PERCENT: u64 = 100;

/// Returns the number in an environment variable, or `None` if the variable is empty or not set.
fn number_in(variable: &str) -> Option<u64> {
    let text = env::var(variable).ok().filter(|text| !text.is_empty())?;
    Some(text.parse().unwrap_or_else(|_| panic!("{variable}: expected a number, found {text:?}")))
}

fn percent() -> u64 {
    let percent = number_in("RAFTGLASS_SWEEP").unwrap_or(DEFAULT_PERCENT);
    assert!(percent > 0, "RAFTGLASS_SWEEP: expected a percentage such as 100, found 0");
    percent
}

/// Returns the seed at which every sweep starts.
pub fn first_seed() -> u64 {
    number_in("RAFTGLASS_SEED").unwrap_or(0)
}

/// Returns whether sweeps have at least their full size.
pub fn is_full() -> bool {
    percent() >= FULL_PERCENT
}

/// Returns whether a test can demand that its random runs have reached a rare situation. A sample,
/// or a sweep from another seed, might miss one by chance.
pub fn has_known_coverage() -> bool {
    is_full() && first_seed() == 0
}

/// Returns the size of a sweep whose full size is `full`. It is rounded up, so no sweep is empty.
pub fn size(full: u64) -> u64 {
    (full * percent()).div_ceil(FULL_PERCENT)
}

/// Returns the seeds of a sweep whose full size is `full`.
pub fn seeds(full: u64) -> Range<u64> {
    seeds_at_least(1, full)
}

/// Like [`seeds`], for a sweep whose sample needs `least` seeds.
pub fn seeds_at_least(least: u64, full: u64) -> Range<u64> {
    first_seed()..first_seed() + size(full).max(least)
}

/// Returns the number of cases of a property test whose full size is `full`.
pub fn cases(full: u32) -> u32 {
    size(full.into()).try_into().unwrap_or(u32::MAX)
}

/// Returns evenly spaced `items`, starting with the first. A full sweep has all of them.
pub fn sample<I: IntoIterator>(items: I) -> impl Iterator<Item = I::Item> {
    items.into_iter().step_by(FULL_PERCENT.div_ceil(percent()) as usize)
}

/// Like [`sample`], for a sweep whose sample is every `n`-th item.
pub fn one_in<I: IntoIterator>(n: usize, items: I) -> impl Iterator<Item = I::Item> {
    items.into_iter().step_by(if is_full() { 1 } else { n })
}
