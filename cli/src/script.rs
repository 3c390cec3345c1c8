//! Plays script files and reports their results, for all commands.
mod translation;

use crate::error::CliError;
use crate::files::{self, PathError};
use crate::initial_logs;
use cluster::event::Violation;
use narration::i18n::Locale;
use script::library::DEFAULT_SEED;
use script::{self, OpenOptions, Run, ScriptError};
use std::path::Path;
use timeline::Timeline;

/// The maximum number of steps played of an etcd test script or a trace.
pub(crate) const STEP_LIMIT: usize = 1_000_000;

/// Plays the script in a file up to its end or its first error, prints its warnings, and returns
/// the run with that error. An etcd test script or a trace stays at its start. Fails if the file
/// cannot be read or parsed.
pub(crate) fn play_file(file: &Path) -> Result<(Run, Option<ScriptError>), CliError> {
    read_and_play(file).map(|(_, run, failure)| (run, failure))
}

/// Like [`play_file`], but also returns the source text.
pub(crate) fn read_and_play(file: &Path) -> Result<(String, Run, Option<ScriptError>), CliError> {
    read_and_play_in(file, Locale::EN)
}

/// Like [`read_and_play`], but reports script errors in the language of `locale`.
pub(crate) fn read_and_play_in(
    file: &Path,
    locale: Locale,
) -> Result<(String, Run, Option<ScriptError>), CliError> {
    let localize = |error| translation::localize(error, locale);
    let source = files::read_script(file)?;
    match script::play_until_error(&source, &OpenOptions::default()) {
        Ok((run, failure)) => {
            print_warnings(file, &source, &run);
            Ok((source, run, failure.map(localize)))
        }
        Err(errors) => {
            let errors: Vec<_> = errors.into_iter().map(localize).collect();
            Err(CliError::Failed(format_errors(file, &errors)))
        }
    }
}

/// Says which seed a built-in scenario runs with, if its URL opens it with another one.
pub(crate) fn print_seed_note(file: &Path, timeline: &Timeline) {
    let seed = timeline.lab().seed();
    if files::names_built_in_scenario(file) && seed != DEFAULT_SEED {
        let name = files::name(file);
        eprintln!(
            "{name}: note: this run uses the script's seed, {seed}. A URL without a seed uses \
             {DEFAULT_SEED}, so open `?scenario={name}&seed={seed}` to see the same run."
        );
    }
}

/// Fails with the error that ended a run, if there was one.
pub(crate) fn check_completed(file: &Path, failure: Option<ScriptError>) -> Result<(), CliError> {
    match failure {
        None => Ok(()),
        Some(error) => Err(CliError::Failed(format_errors(file, &[error]))),
    }
}

/// Prints the warnings of a run to stderr, in line order.
pub(crate) fn print_warnings(file: &Path, source: &str, run: &Run) {
    let mut warnings = [&run.remarks[..], &run.departures].concat();
    warnings.extend(initial_logs::located_warning(source, run));
    warnings.sort_by_key(|it| it.line);
    if !warnings.is_empty() {
        eprintln!("{}", format_lines(file, "warning: ", &warnings));
    }
}

/// Formats errors as `file:line:column: reason`, one per line.
pub(crate) fn format_errors(file: &Path, errors: &[ScriptError]) -> String {
    format_lines(file, "", errors)
}

/// Formats errors like [`format_errors`], with `kind`, such as `warning: `, before each reason.
pub(crate) fn format_lines(file: &Path, kind: &str, errors: &[ScriptError]) -> String {
    let line = |error: &ScriptError| {
        let column = error.column.map_or(String::new(), |column| format!(":{column}"));
        let (line, reason) = (error.line, &error.reason);
        format!("{}:{line}{column}: {kind}{reason}", files::name(file))
    };
    errors.iter().map(line).collect::<Vec<_>>().join("\n")
}

/// Fails if the run has a violation that its script does not expect, and prints its
/// [`invariant_warnings`].
pub(crate) fn check_violations(file: &Path, run: &Run) -> Result<(), CliError> {
    for warning in invariant_warnings(run) {
        eprintln!("{}: {warning}", files::name(file));
    }
    match describe_unexpected_violation(run) {
        None => Ok(()),
        Some(text) => Err(CliError::Failed(format!("{}: {text}", files::name(file)))),
    }
}

/// Describes the violation that the run's script does not expect, if there is one.
pub(crate) fn describe_unexpected_violation(run: &Run) -> Option<String> {
    let mut text = describe_violation(run.unexpected_violation()?);
    if initial_logs::warning(run).is_some() {
        text += " (the run starts from impossible logs, so this is not a fault in Raft)";
    }
    Some(text)
}

/// Returns a warning for each violated invariant that the run's script does not name, except for
/// the violation that fails the run, and one for any responses that were not fully checked.
pub(crate) fn invariant_warnings(run: &Run) -> Vec<String> {
    let (mut unnamed, failure) = (run.unnamed_violations(), run.unexpected_violation());
    unnamed.retain(|found| Some(*found) != failure);
    let warning = |found: &Violation| {
        let (invariant, evidence) = (found.invariant, &found.evidence);
        format!("warning: {invariant} is violated, but no `expect` names it: {evidence}")
    };
    unnamed.into_iter().map(warning).chain(unchecked_warning(run)).collect()
}

/// Returns a warning if some responses were not fully checked for linearizability.
pub(crate) fn unchecked_warning(run: &Run) -> Option<String> {
    let cluster = run.timeline.lab().cluster().filter(|it| it.unchecked_answers() > 0)?;
    let responses = counted(cluster.unchecked_answers() as usize, "response");
    let keys = Vec::from_iter(cluster.unchecked_keys()).join(", ");
    Some(format!(
        "warning: linearizable-history is not fully checked for {responses}, because too many \
         requests overlapped for: {keys}"
    ))
}

/// Describes a violation with its evidence.
pub(crate) fn describe_violation(found: &Violation) -> String {
    format!("{} is violated: {}", found.invariant, found.evidence)
}

/// Formats a count with a noun that has a regular plural, such as `1 step` or `2 steps`.
pub(crate) fn counted(count: usize, noun: &str) -> String {
    let ending = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{ending}")
}

/// Summarizes a run: its steps, time, marks, expectations, questions and goals.
pub(crate) fn summary(run: &Run) -> String {
    let (steps, ms) = (run.timeline.len(), run.timeline.lab().now_ms());
    let mut text = format!("{}, {ms} ms", counted(steps, "step"));
    for (count, noun) in [
        (run.timeline.names().len(), "mark"),
        (run.expectations.len(), "expectation"),
        (run.asks.len(), "question"),
        (run.goals.len(), "goal"),
    ] {
        if count > 0 {
            text.push_str(&format!(", {}", counted(count, noun)));
        }
    }
    text
}

/// Plays an etcd test script or a trace to its end. Unlike scenarios, they open at their start.
pub(crate) fn play_to_end(timeline: &mut Timeline) {
    if !timeline.lab().is_interactive() {
        timeline.play_to(STEP_LIMIT);
    }
}

/// Resolves `text`, a mark or a number of steps, to a position. First plays an etcd test script or
/// a trace to its end, which moves the timeline. The error names `option`, such as `--at`.
pub(crate) fn resolve_position(
    file: &Path,
    timeline: &mut Timeline,
    option: &str,
    text: &str,
) -> Result<usize, PathError> {
    play_to_end(timeline);
    let end = timeline.len();
    if let Some(position) = timeline.named(text) {
        return Ok(position);
    }
    let number = text.parse().ok().filter(|position| *position <= end);
    number.ok_or_else(|| {
        let marks: Vec<_> = timeline.names().iter().map(|(name, _)| &**name).collect();
        let marks = if marks.is_empty() {
            "the script has no marks".to_string()
        } else {
            format!("the marks are {}", marks.join(", "))
        };
        let expected = format!("expected a mark or a step number from 0 to {end}");
        PathError::new(file, format!("{option}: {expected}, found `{text}`; {marks}"))
    })
}
