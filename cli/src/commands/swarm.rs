//! `raftglass swarm`: plays random runs under all invariants, on all cores.
mod failure;

use crate::error::CliError;
use crate::files;
use crate::interrupt;
use crate::outcome::Outcome;
use crate::panics;
use crate::progress::Progress;
use crate::seeds::{Limits, parse_seeds};
use clap::Args;
use cluster::rule::Rule;
use failure::Failure;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};
use std::thread;
use std::time::{Duration, Instant};
use swarm::{Hunt, RUN_LENGTH, RandomRun, Recipe};

/// The maximum number of inputs in a run with a rule switched off. These runs need more inputs,
/// because every delivery and every stage is a separate input.
const HUNT_LENGTH: usize = 2_500;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The range of seeds to run, excluding B, such as 0..1000. A seed produces the same run on
    /// every machine, so you can split a range across machines.
    #[arg(long, value_parser = parse_seeds, value_name = "A..B")]
    seeds: Range<u64>,
    #[command(flatten)]
    limits: Limits,
    /// Disable one of Raft's rules, and start no new runs once an invariant is violated.
    #[arg(long, value_name = "NAME")]
    rule_off: Option<Rule>,
    /// The directory for the scripts of failed runs. It is created if needed, and each script is
    /// written as soon as its run fails.
    #[arg(long, default_value = ".", value_name = "DIR")]
    out: PathBuf,
}

/// The state that the worker threads share.
struct Shared<'a> {
    options: &'a Options,
    progress: Progress,
    /// The next seed to play.
    next: AtomicU64,
    stop: AtomicBool,
    seeds: AtomicU64,
    events: AtomicU64,
    failures: AtomicU64,
}

/// Plays the seeds. Fails if a run violates an invariant or panics.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    files::create_dir(&options.out).map_err(CliError::Out)?;
    interrupt::install_handler();
    // Panics are reported with their seed.
    panics::silence();
    let jobs = options.limits.jobs();
    let Range { start, end } = options.seeds;
    let progress = Progress::new(end - start);
    progress.message(&format!("running seeds {start}..{end}, {jobs} at a time"));
    let shared = Shared {
        options,
        progress,
        next: AtomicU64::new(start),
        stop: AtomicBool::new(false),
        seeds: AtomicU64::new(0),
        events: AtomicU64::new(0),
        failures: AtomicU64::new(0),
    };
    thread::scope(|scope| {
        let workers: Vec<_> = (0..jobs).map(|_| scope.spawn(|| run_worker(&shared))).collect();
        monitor(&shared, || workers.iter().all(|worker| worker.is_finished()));
    });
    Ok(report_totals(&shared))
}

/// Removes the progress bar, prints the totals and any unplayed seeds, and returns the outcome.
fn report_totals(shared: &Shared) -> Outcome {
    shared.progress.finish();
    let count = |number: &AtomicU64| number.load(Relaxed);
    let (seeds, failures) = (count(&shared.seeds), count(&shared.failures));
    // All seeds before `next` are finished.
    let (next, end) = (count(&shared.next), shared.options.seeds.end);
    if next < end {
        eprintln!("stopped early; continue with --seeds {next}..{end}");
    }
    let events = count(&shared.events);
    println!("{seeds} seeds, {events} events, {failures} violations");
    match (failures, interrupt::was_interrupted()) {
        (0, true) => Outcome::Interrupted,
        (failures, _) => Outcome::from_passed(failures == 0),
    }
}

/// Plays the next unplayed seed until none is left or the swarm is stopped.
fn run_worker(shared: &Shared) {
    let is_over = || shared.stop.load(Relaxed) || interrupt::was_interrupted();
    let after = |seed| (seed < shared.options.seeds.end).then(|| seed + 1);
    while !is_over()
        && let Ok(seed) = shared.next.try_update(Relaxed, Relaxed, after)
    {
        play_seed(seed, shared);
        shared.seeds.fetch_add(1, Relaxed);
    }
}

/// Plays one seed and counts its events. If the run fails, counts the failure and writes its script
/// immediately. With a rule switched off, a failure also stops the swarm.
fn play_seed(seed: u64, shared: &Shared) {
    let rule_off = shared.options.rule_off;
    let (mut run, length) = match rule_off {
        Some(rule) => {
            (RandomRun::new(seed, Recipe::Hunt(Hunt::for_rule(rule)), rule_off), HUNT_LENGTH)
        }
        None => (RandomRun::from_any_start(seed), RUN_LENGTH),
    };
    let panic = panics::catch_with_location(|| run.play(length)).err();
    shared.events.fetch_add(run.event_count(), Relaxed);
    let Some(failure) = Failure::from_run(seed, &run, panic) else {
        return;
    };
    // With a rule off, the first failure ends the search.
    if rule_off.is_some() {
        shared.stop.store(true, Relaxed);
    }
    shared.failures.fetch_add(1, Relaxed);
    let notify = |text: &str| shared.progress.message(text);
    let report = failure.write(&shared.options.out, notify);
    shared.progress.result(&report);
}

/// Shows the progress and enforces the time limit until `finished` returns true.
fn monitor(shared: &Shared, finished: impl Fn() -> bool) {
    let start = Instant::now();
    while !finished() {
        if shared.options.limits.is_over(start) {
            shared.stop.store(true, Relaxed);
        }
        let count = |number: &AtomicU64| number.load(Relaxed);
        let found = format!("{} violations", count(&shared.failures));
        shared.progress.update(count(&shared.seeds), count(&shared.events), &found);
        thread::sleep(Duration::from_millis(20));
    }
}
