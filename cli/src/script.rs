//! How all commands play and report scripts.
use crate::files;
use crate::outcome::Outcome;
use script::{self, OpenOptions, Run, ScriptError};
use std::path::Path;

/// Plays the script in a file up to its end or the first error. If the file cannot be read or parsed, prints the reason and
/// returns the outcome.
pub fn play_file(file: &Path) -> Result<(Run, Option<ScriptError>), Outcome> {
    read_and_play(file).map(|(_, run, failure)| (run, failure))
}

/// As [`play_file`], with the text of the file.
pub fn read_and_play(file: &Path) -> Result<(String, Run, Option<ScriptError>), Outcome> {
    let source = files::read(file).map_err(|error| impossible(file, &error.reason))?;
    match script::play_until_error(&source, &OpenOptions::default()) {
        Ok((run, failure)) => {
            warn(file, &run);
            Ok((source, run, failure))
        }
        Err(errors) => Err(Outcome::Failed.because(report(file, &errors))),
    }
}

/// The outcome of a command that played a script: it fails if an error ended the run.
pub fn finished(file: &Path, failure: Option<ScriptError>) -> Result<Outcome, Outcome> {
    match failure {
        None => Ok(Outcome::Passed),
        Some(error) => Err(Outcome::Failed.because(report(file, &[error]))),
    }
}

/// The outcome where a file cannot be used as the options ask for.
pub fn impossible(file: &Path, reason: &str) -> Outcome {
    Outcome::Impossible.because(format_args!("{}: {reason}", file.display()))
}

/// Prints to stderr what its author should know of a script that ran.
pub fn warn(file: &Path, run: &Run) {
    let mut warnings = [&run.remarks[..], &run.departures].concat();
    warnings.sort_by_key(ScriptError::line);
    if !warnings.is_empty() {
        eprintln!("{}", lines(file, "warning: ", &warnings));
    }
}

/// Errors as `file:line:column: reason`, one per line.
pub fn report(file: &Path, errors: &[ScriptError]) -> String {
    lines(file, "", errors)
}

fn lines(file: &Path, kind: &str, errors: &[ScriptError]) -> String {
    let line = |error: &ScriptError| {
        let column = error
            .column()
            .map_or(String::new(), |column| format!(":{column}"));
        let (line, reason) = (error.line(), error.reason());
        format!("{}:{line}{column}: {kind}{reason}", file.display())
    };
    errors.iter().map(line).collect::<Vec<_>>().join("\n")
}
