//! `raftglass find`: searches random runs for one in which a condition holds, and writes the
//! shortest script.
use crate::error::CliError;
use crate::files;
use crate::interrupt;
use crate::out_file;
use crate::outcome::Outcome;
use crate::panics::{self, catch_with_location};
use crate::progress::Progress;
use crate::script::counted;
use crate::seeds::{Limits, parse_seeds};
use clap::Args;
use cluster::MAX_NODES;
use cluster::rule::Rule;
use script::Predicate;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::Instant;
use swarm::{Found, Search, SearchSpace};

/// The number of seeds per batch. The result is chosen among all runs of a batch, so that it does
/// not depend on the number of threads.
const BATCH: u64 = 32;

/// The maximum number of matching runs per batch that are shrunk.
const MAX_SHRUNK: usize = 4;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The condition to search for, such as "count(leaders) == 2". See docs/script-language.md for
    /// the syntax.
    #[arg(value_parser = parse_condition, value_name = "CONDITION")]
    condition: Predicate,
    /// The range of seeds to try, excluding B. Odd seeds run with the virtual clock off, even seeds
    /// with it on.
    #[arg(long, value_parser = parse_seeds, value_name = "A..B", default_value = "0..10000")]
    seeds: Range<u64>,
    #[command(flatten)]
    limits: Limits,
    /// The number of nodes. By default, the search uses the highest node id in the condition (at
    /// least 3), then tries to remove nodes from the result.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MAX_NODES as u64))]
    nodes: Option<u64>,
    /// Disable one of Raft's rules. docs/script-language.md lists their names.
    #[arg(long, value_name = "NAME")]
    rule_off: Option<Rule>,
    /// Do not inject crashes, partitions or message loss. Elections, proposals, snapshots and
    /// membership changes still happen.
    #[arg(long)]
    no_faults: bool,
    /// Write the script to this file instead of stdout.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Parses the condition argument. The error points at the offending column.
fn parse_condition(text: &str) -> Result<Predicate, String> {
    let condition = Predicate::parse(text).map_err(|error| {
        let shown = text.replace(char::is_control, " ");
        let indent = " ".repeat(error.column - 1);
        format!("{error}\n  {shown}\n  {indent}^")
    })?;
    if condition.refers_to_marks() {
        Err("`at` and `reached` cannot be used here, because a random run has no marks".to_string())
    } else {
        Ok(condition)
    }
}

/// Searches for the condition. Fails if it is not found.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    interrupt::install_handler();
    panics::silence();
    let nodes = options.nodes;
    let named = Search::default_nodes(&options.condition).min(MAX_NODES as u64);
    let search = Search {
        space: SearchSpace {
            nodes: nodes.unwrap_or(named),
            faults: !options.no_faults,
            rule_off: options.rule_off,
        },
        condition: options.condition.clone(),
        fewer_nodes: nodes.is_none(),
    };
    let progress = Progress::new(options.seeds.end - options.seeds.start);
    let totals = search_seeds(options, &search, &progress);
    progress.finish();
    let counts = format!("{} seeds, {} events", totals.seeds, totals.events);
    let Some(found) = totals.found else {
        eprintln!("not found: {} ({counts})", search.condition);
        return if interrupt::was_interrupted() {
            Ok(Outcome::Interrupted)
        } else {
            Ok(Outcome::Failed)
        };
    };
    let steps = match found.inputs.len() {
        0 => "the condition already holds before the first step".to_string(),
        steps => counted(steps, "step"),
    };
    eprintln!("found with seed {}: {steps} ({counts})", found.seed);
    write_script(options, &search, &found)
}

/// Writes the script of the run that was found to `--out` or stdout. Fails if the script does not
/// replay or cannot be written, but still prints it.
fn write_script(options: &Options, search: &Search, found: &Found) -> Result<Outcome, CliError> {
    let script = search.script(found);
    if !search.replays(&script) {
        eprintln!("the script does not reproduce the run; this is a bug in raftglass");
        print!("{script}");
        return Ok(Outcome::Failed);
    }
    let Some(path) = options.out.as_deref().filter(|path| !files::is_dash(path)) else {
        print!("{script}");
        return Ok(Outcome::Passed);
    };
    if let Err(error) = out_file::write(path, &script) {
        // Print the script, so that the result of the search is not lost.
        print!("{script}");
        return Err(CliError::Out(error));
    }
    eprintln!("written to {}", files::name(path));
    Ok(Outcome::Passed)
}

/// The totals of a search, and its best result.
#[derive(Default)]
struct SearchResult {
    seeds: u64,
    events: u64,
    found: Option<Found>,
}

/// Plays batches of seeds until a batch contains a match or the search has to stop.
fn search_seeds(options: &Options, search: &Search, progress: &Progress) -> SearchResult {
    let start = Instant::now();
    let is_over = || options.limits.is_over(start);
    let jobs = options.limits.jobs();
    let mut totals = SearchResult::default();
    let mut from = options.seeds.start;
    while from < options.seeds.end && !is_over() {
        let to = from.saturating_add(BATCH).min(options.seeds.end);
        let runs = map_in_parallel(jobs, (from..to).collect(), &|seed: &u64| {
            let result = (!is_over()).then(|| catch_with_location(|| search.try_seed(*seed)));
            if let Some(Err(message)) = &result {
                progress.message(&format!("seed {seed}: the simulator panicked: {message}"));
            }
            result
        });
        let mut found = Vec::new();
        for played in runs.into_iter().flatten() {
            let (run, events) = played.unwrap_or_default();
            totals.seeds += 1;
            totals.events += events;
            found.extend(run);
        }
        let count = format!("{} found", found.len());
        progress.update(totals.seeds, totals.events, &count);
        if !found.is_empty() {
            totals.found = shrink_shortest(jobs, search, found);
            break;
        }
        from = to;
    }
    totals
}

/// Shrinks the [`MAX_SHRUNK`] shortest of the `found` runs, and returns the shortest result.
fn shrink_shortest(jobs: usize, search: &Search, mut found: Vec<Found>) -> Option<Found> {
    let rank = |found: &Found| (found.inputs.len(), found.seed);
    found.sort_by_key(rank);
    found.truncate(MAX_SHRUNK);
    let short = map_in_parallel(jobs, found, &|found: &Found| {
        // If shrinking panics, keep the run as it is.
        catch_with_location(|| search.shorten(found)).unwrap_or_else(|_| found.clone())
    });
    short.into_iter().min_by_key(rank)
}

/// Applies `work` to the items on `jobs` threads, and returns the results in the order of the
/// items.
fn map_in_parallel<I: Sync, T: Send>(
    jobs: usize,
    items: Vec<I>,
    work: &(impl Fn(&I) -> T + Sync),
) -> Vec<T> {
    let next = AtomicU64::new(0);
    let worker = || {
        let mut done = Vec::new();
        loop {
            let at = next.fetch_add(1, Ordering::Relaxed) as usize;
            let Some(item) = items.get(at) else {
                return done;
            };
            done.push((at, work(item)));
        }
    };
    let mut done: Vec<(usize, T)> = thread::scope(|scope| {
        let workers: Vec<_> = (0..jobs).map(|_| scope.spawn(worker)).collect();
        let results = workers.into_iter().filter_map(|worker| worker.join().ok());
        results.flatten().collect()
    });
    done.sort_by_key(|(at, _)| *at);
    done.into_iter().map(|(_, result)| result).collect()
}
