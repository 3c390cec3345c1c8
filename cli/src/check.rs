//! `raftglass check`: runs scenarios, lessons, links and traces to their end.
use crate::conformance;
use crate::files::{self, PathError};
use crate::lesson;
use crate::link;
use crate::outcome::Outcome;
use crate::script::{report, warn};
use cluster::event::Violation;
use datadriven::Form;
use script::{self, Kind, OpenOptions, Run, kind_of};
use std::path::{Path, PathBuf};
use trace::recording::{Finding, Recording};

pub fn run(paths: &[PathBuf]) -> Outcome {
    let mut results = Vec::new();
    let mut count = |result: Result<String, String>| {
        results.push(result.is_ok());
        println!("{}", result.unwrap_or_else(|lines| lines));
    };
    for path in paths {
        if let Some(text) = path.to_str().filter(|text| link::is_link(text)) {
            count(link::check(text));
            continue;
        }
        let files = match files::find(path, &["raft", "jsonl", "txt"]) {
            Ok(files) => files,
            Err(PathError { path, reason }) => {
                count(Err(format!("{}: {reason}", path.display())));
                continue;
            }
        };
        for file in files
            .iter()
            .filter(|file| path.is_file() || is_script(file))
        {
            let result = match lesson::kind_of(file) {
                Some(kind) if path.is_dir() => lesson::check(kind, file),
                _ => check(file),
            };
            count(result.map(|line| format!("{}: {line}", file.display())));
        }
    }
    Outcome::counted(&results)
}

/// Whether a file that was found in a folder is meant: texts of another kind end in `.txt`, too.
fn is_script(file: &Path) -> bool {
    if file.extension().is_none_or(|extension| extension != "txt") {
        return true;
    }
    let source = files::read(file).unwrap_or_default();
    let first = datadriven::parse(&source, Form::Loose).unwrap_or_default();
    script::is_scenario(&source)
        || trace::is_trace(&source)
        || source.lines().any(|line| line.trim() == "----")
        || !matches!(
            kind_of(&first[..first.len().min(1)]),
            Kind::Unknown | Kind::Scenario
        )
}

/// Checks a file. Returns a summary line, or lines that describe the failure.
fn check(file: &Path) -> Result<String, String> {
    let with_path = |reason: String| format!("{}: {reason}", file.display());
    let source = files::read(file).map_err(|error| with_path(error.reason))?;
    if !script::is_scenario(&source) && !trace::is_trace(&source) {
        return conformance::check(file, &source);
    }
    let played = script::play_until_error(&source, &OpenOptions::default());
    let (run, failure) = played.map_err(|errors| report(file, &errors))?;
    for print in &run.prints {
        println!("{}:{print}", file.display());
    }
    warn(file, &run);
    if let Some(error) = failure {
        return Err(report(file, &[error]));
    }
    if let Some(recording) = run.timeline.lab().recording() {
        return trace(file, recording);
    }
    verdict(&run).map_err(with_path)?;
    Ok(summary(&run))
}

/// Checks a trace. Returns a summary line, or a line for each finding and the summary.
fn trace(file: &Path, recording: &Recording) -> Result<String, String> {
    let file = file.display();
    let mut findings = String::new();
    for Finding {
        line, violation, ..
    } in recording.findings().iter()
    {
        let (invariant, evidence) = (violation.invariant, &violation.evidence);
        findings += &format!("{file}:{line}: {invariant}: {evidence}\n");
    }
    let mut summary = format!("a trace of {} steps", recording.steps());
    if recording.is_doubtful() {
        summary.push_str(", not all of it checked: see the warnings");
    }
    match findings.is_empty() && !recording.is_doubtful() {
        true => Ok(summary),
        false => Err(format!("{findings}{file}: {summary}")),
    }
}

/// An error if the run has a violation that its script does not expect.
pub fn verdict(run: &Run) -> Result<(), String> {
    run.unexpected_violation().map(violated).map_or(Ok(()), Err)
}

pub fn violated(found: &Violation) -> String {
    format!("{} is violated: {}", found.invariant, found.evidence)
}

/// Summary of a run: steps, time, marks, expectations, questions and goals.
pub fn summary(run: &Run) -> String {
    let (steps, ms) = (run.timeline.len(), run.timeline.lab().now_ms());
    let mut text = format!("{steps} steps, {ms} ms");
    for (count, what) in [
        (run.timeline.names().len(), "marks"),
        (run.expectations.len(), "expectations"),
        (run.asks.len(), "questions"),
        (run.goals.len(), "goals"),
    ] {
        if count > 0 {
            text.push_str(&format!(", {count} {what}"));
        }
    }
    text
}
