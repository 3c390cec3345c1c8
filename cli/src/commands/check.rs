//! `raftglass check`: runs scenarios, lessons, links and traces to their end.
mod lesson;
mod link;
mod quotes;
mod submissions;

use crate::error::CliError;
use crate::outcome::Outcome;
use crate::script::{
    check_completed, check_violations, counted, format_errors, format_lines, print_warnings,
    summary,
};
use crate::{class_list, etcd_script, files};
use clap::Args;
use etcd_map::catalogue;
use etcd_scripts::{Form, closest_match, suggest};
use script::{self, OpenOptions, Run, ScriptError, ScriptKind, kind_of};
use std::path::{Path, PathBuf};
use trace::recording::{CHECKED_INVARIANTS, Finding, Liveness, MAJORITY_INVARIANTS, Recording};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Scripts, traces, directories or links to check. Directories are searched for `*.raft`,
    /// `*.txt` and `*.jsonl`. A link is a full URL or just its `#r1.…` fragment. You can also pass
    /// the name of a built-in scenario, or `-` for standard input.
    #[arg(required_unless_present = "links", value_name = "PATH|LINK")]
    paths: Vec<PathBuf>,
    /// Grade a file of results of lessons, exams, paths, challenges, exercises and practice sets.
    /// Each line has an optional name and a link.
    #[arg(long, value_name = "FILE", conflicts_with = "paths")]
    links: Option<PathBuf>,
    /// A directory of custom lessons and challenges to grade against, in addition to the built-in
    /// ones.
    #[arg(long, value_name = "DIR", requires = "links")]
    challenges: Vec<PathBuf>,
    /// A class list with the link that each student was assigned, such as the `links.csv` of a
    /// worksheet. Results of other tasks are refused, and missing tasks are listed.
    #[arg(long, value_name = "FILE", requires = "links")]
    assignment: Option<PathBuf>,
    /// Print the grades as CSV.
    #[arg(long, requires = "links")]
    csv: bool,
    /// Print a CSV file that Moodle or Canvas imports, with one row per student and points out of
    /// MAX, as in `moodle:10` or `canvas:25`. A student's first valid link counts. A student whose
    /// points are not certain is left out with a warning.
    #[arg(long, value_name = "LMS:MAX", requires = "links", conflicts_with = "csv")]
    gradebook: Option<submissions::Gradebook>,
    #[command(flatten)]
    reading: submissions::ReadingOptions,
    /// Write the grades to this file in UTF-8 instead of stdout.
    #[arg(long, value_name = "FILE", requires = "links", conflicts_with = "paths")]
    out: Option<PathBuf>,
}

/// Grades the submissions given with `--links`, or else checks every path and link.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let Some(file) = &options.links else {
        return Ok(check_all(&options.paths));
    };
    let format = match options.gradebook {
        Some(gradebook) => submissions::Format::Gradebook(gradebook),
        None if options.csv => submissions::Format::Csv,
        None => submissions::Format::Table,
    };
    let (assignment, out) = (options.assignment.as_deref(), options.out.as_deref());
    if let Some(out) = out {
        check_is_no_input(out, [file.as_path()].into_iter().chain(assignment))?;
    }
    submissions::run(file, &options.challenges, assignment, format, &options.reading, out)
}

/// Fails if the grades would replace a class list, which might be the only copy of the links.
fn check_is_no_input<'a>(
    out: &Path,
    mut inputs: impl Iterator<Item = &'a Path>,
) -> Result<(), CliError> {
    let target = out.canonicalize().ok().filter(|it| it.is_file());
    if target.is_some() && inputs.any(|input| input.canonicalize().ok() == target) {
        let reason = "the grades would replace the class list; choose a different name";
        return Err(CliError::Out(files::PathError::new(out, reason)));
    }
    Ok(())
}

/// Checks every link, file and directory, and prints a summary or a report for each.
fn check_all(paths: &[PathBuf]) -> Outcome {
    let mut results = Vec::new();
    let mut record = |result: Result<String, CliError>| {
        results.push(result.is_ok());
        println!("{}", result.unwrap_or_else(|error| error.to_string()));
    };
    for path in paths {
        if let Some(text) = path.to_str().filter(|text| link::is_link(text)) {
            record(link::check(text));
            continue;
        }
        let files = match files::find_scripts(path, &["raft", "jsonl", "txt"]) {
            Ok(files) => files,
            Err(error) => {
                record(Err(error.into()));
                continue;
            }
        };
        for file in files.iter().filter(|file| *file == path || is_script(file)) {
            let result = match lesson::kind_of(file) {
                Some(kind) if path.is_dir() => lesson::check(kind, file),
                _ => check_file(file),
            };
            record(result.map(|line| format!("{}: {line}", files::name(file))));
        }
    }
    Outcome::report_counts(&results)
}

/// Whether a file found in a directory should be checked. A `.txt` file is checked only if its
/// content looks like a script or a trace.
fn is_script(file: &Path) -> bool {
    if file.extension().is_none_or(|extension| extension != "txt") {
        return true;
    }
    let source = files::read(file).unwrap_or_default();
    let first = etcd_scripts::parse(&source, Form::Loose).unwrap_or_default();
    script::is_scenario(&source)
        || trace::is_trace(&source)
        || etcd_script::has_recorded_outputs(&source)
        || !matches!(
            kind_of(&first[..first.len().min(1)]),
            ScriptKind::Unknown | ScriptKind::Scenario
        )
}

/// Checks a script or a trace, and returns its summary line. Also prints a scenario's own output
/// and any warnings.
fn check_file(file: &Path) -> Result<String, CliError> {
    let source = files::read_script(file)?;
    if link::is_only_a_link(&source) {
        return link::check(source.trim());
    }
    check_source(file, &source).map_err(|error| {
        let is_run = script::is_scenario(&source) || trace::is_trace(&source);
        if is_run || !class_list::has_links(&source) {
            return error;
        }
        let name = files::name(file);
        CliError::Failed(format!(
            "{error}\n{name}: the file contains links; to grade them, use `raftglass check --links`"
        ))
    })
}

/// Checks the text of a script or a trace. Messages name `file` as its origin.
fn check_source(file: &Path, source: &str) -> Result<String, CliError> {
    if !script::is_scenario(source) && !trace::is_trace(source) {
        return etcd_script::check(file, source);
    }
    let played = script::play_until_error(source, &OpenOptions::default());
    let (run, failure) = played.map_err(|errors| CliError::Failed(format_errors(file, &errors)))?;
    for print in &run.prints {
        println!("{}:{print}", files::name(file));
    }
    print_warnings(file, source, &run);
    if script::is_scenario(source) {
        warn_about_unknown_calls(file, source, &run);
        let errors = quotes::errors(source, &run);
        if !errors.is_empty() {
            return Err(CliError::Failed(format_errors(file, &errors)));
        }
    }
    check_completed(file, failure)?;
    if let Some(recording) = run.timeline.lab().recording() {
        return check_trace(file, recording);
    }
    check_violations(file, &run)?;
    Ok(summary(&run))
}

/// Prints a warning for each `look` whose `call` is not the name of a traced function.
fn warn_about_unknown_calls(file: &Path, source: &str, run: &Run) {
    for cue in script::inspector_cues(source, run) {
        let name = cue.call.map(|call| call.function);
        let Some(name) = name.filter(|name| catalogue::find(name).is_none()) else {
            continue;
        };
        let known = catalogue::FUNCTIONS.iter().map(|function| function.name);
        let similar = catalogue::resolve(&name).map(|function| function.name.to_owned());
        let similar = similar.or_else(|| closest_match(&name, known));
        let reason = suggest(&format!("there is no function `{name}`"), similar.as_deref());
        let warning = ScriptError::new(cue.line, reason);
        eprintln!("{}", format_lines(file, "warning: ", &[warning]));
    }
}

/// Checks a trace and returns its summary. Fails if the trace has findings, with a line for
/// each, or if it has likely typos.
fn check_trace(file: &Path, recording: &Recording) -> Result<String, CliError> {
    let file = files::name(file);
    let mut findings = String::new();
    for Finding { line, violation, .. } in recording.findings().iter() {
        let (invariant, evidence) = (violation.invariant, &violation.evidence);
        findings += &format!("{file}:{line}: {invariant}: {evidence}\n");
    }
    let mut summary = format!("a trace of {}", counted(recording.steps(), "step"));
    if recording.has_likely_typos() {
        summary.push_str(", only partly checked (see the warnings)");
    }
    summary += &trace_scope(recording);
    if findings.is_empty() && !recording.has_likely_typos() {
        Ok(summary)
    } else {
        Err(CliError::Failed(format!("{findings}{file}: {summary}")))
    }
}

/// Returns indented lines that say what was and was not checked, and whether the cluster stalled.
fn trace_scope(recording: &Recording) -> String {
    let checked = recording.checked_invariants();
    let mut text = format!("\n  checked: {}", checked.join(", "));
    let mut unchecked = CHECKED_INVARIANTS.to_vec();
    unchecked.retain(|name| !checked.contains(name));
    if !unchecked.is_empty() {
        let names = unchecked.join(", ");
        text += &format!("\n  not checked (the trace lacks their events): {names}");
    }
    let uncounted = match MAJORITY_INVARIANTS.map(|name| checked.contains(&name)) {
        [true, true] => None,
        [true, false] => Some(("replicas", "a commit")),
        [false, true] => Some(("votes", "a leader")),
        [false, false] => Some(("votes and replicas", "a leader or a commit")),
    };
    if let Some((evidence, subject)) = uncounted {
        text +=
            &format!("\n  {evidence} are not counted, so {subject} without a majority can pass");
    }
    match recording.liveness() {
        Liveness::NothingCommitted => text += "\n  no progress: nothing was committed",
        Liveness::Stalled { first_line, last_line, ms } => {
            text += "\n  no progress: nothing was committed ";
            if recording.is_timed() {
                text += &format!("for {} s, ", ms / 1000);
            }
            text += &format!(
                "from line {first_line} to line {last_line}, while there was no leader or the \
                 leader had uncommitted entries"
            );
        }
        _ => {}
    }
    text
}
