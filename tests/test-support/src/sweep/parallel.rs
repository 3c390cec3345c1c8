//! Runs the cases of a sweep on all cores.
//!
//! Each sweep has its own threads. In a shared pool, a test would wait for the cases of another
//! one, and the test harness would attribute their output to the test that started the pool.

use std::fmt::Debug;
use std::panic::{self, AssertUnwindSafe};
use std::sync::Mutex;
use std::thread;

/// Calls `check` with each case, and returns the results in the order of the cases.
///
/// # Panics
/// Names every case for which `check` panics, so that one long run finds them all.
#[track_caller]
pub fn map<T: Debug + Send, R: Send>(
    cases: impl IntoIterator<Item = T>,
    check: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    let cases = Vec::from_iter(cases);
    let names = Vec::from_iter(cases.iter().map(|case| format!("{case:?}")));
    let mut results = Vec::from_iter(cases.iter().map(|_| None));
    let queue = Mutex::new(cases.into_iter().zip(&mut results));
    let take_case = || queue.lock().expect("no check runs under the lock").next();
    on_every_core(&|| {
        while let Some((case, result)) = take_case() {
            *result = panic::catch_unwind(AssertUnwindSafe(|| check(case))).ok();
        }
    });
    let failed = names.iter().zip(&results).filter(|(_, result)| result.is_none());
    let failed = Vec::from_iter(failed.map(|(name, _)| name.as_str()));
    assert!(failed.is_empty(), "the sweep failed at {}", failed.join(", "));
    results.into_iter().flatten().collect()
}

/// Like [`map`], for a check without a result.
#[track_caller]
pub fn for_each<T: Debug + Send>(cases: impl IntoIterator<Item = T>, check: impl Fn(T) + Sync) {
    map(cases, check);
}

fn on_every_core(work: &(dyn Fn() + Sync)) {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for _ in 1..cores {
            scope.spawn(work);
        }
        work();
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_case_has_its_result_in_order() {
        let doubled = map(0..5_000, |case| {
            thread::yield_now();
            2 * case
        });
        assert_eq!(doubled, Vec::from_iter((0..10_000).step_by(2)));
    }

    #[test]
    #[should_panic(expected = "the sweep failed at 300, 700")]
    fn every_failing_case_is_named() {
        for_each(0..1_000, |case| assert!(case % 400 != 300));
    }
}
