//! `raftglass solve`: answers a log puzzle, or prints the proof of one answer as a script.
use crate::error::CliError;
use crate::files;
use crate::outcome::Outcome;
use crate::output;
use catalogues::puzzle::command as templates;
use clap::{Args, ValueEnum};
use puzzle::Picture;
use puzzle::report::{self, Language};
use std::path::{Path, PathBuf};

mod json;
mod proof;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A file with one log per line, such as `n1: 1 1 2`, or `-` for standard input.
    file: PathBuf,
    /// The output format. The default is `text`, or `script` if an option selects a run.
    #[arg(long, value_enum)]
    format: Option<Format>,
    #[command(flatten)]
    run: proof::Selection,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// The three answers with their reasons.
    Text,
    /// One JSON object. See docs/puzzles.md for the schema.
    Json,
    /// A script that produces the logs, or the run that another option selects.
    Script,
    /// Only the logs, as a black-and-white figure for print.
    Svg,
}

/// Prints the answers. "No" and "unknown" are answers too, so they fail only if a script is wanted.
pub(crate) fn run(options: &Options, language: Language) -> Result<Outcome, CliError> {
    let format = match (options.format, options.run.is_set()) {
        (None, false) => Format::Text,
        (None | Some(Format::Script), true) => Format::Script,
        (Some(format), false) => format,
        (Some(_), true) => {
            let message = templates::SCRIPT_ONLY.get(language);
            return Err(CliError::Usage((*message).to_owned()));
        }
    };
    let picture = read_picture(&options.file, language)?;
    let solution = picture.solve();
    let text = match format {
        Format::Text => report::picture_text(&picture, &solution, language),
        Format::Json => output::escape_json(&json::format(&picture, &solution, language)),
        Format::Svg => puzzle::figure::picture_svg(&picture, language),
        Format::Script => options.run.script(&picture, &solution, language)?,
    };
    print!("{text}");
    Ok(Outcome::Passed)
}

/// Reads and parses a puzzle, and prints the parser's notes.
fn read_picture(path: &Path, language: Language) -> Result<Picture, CliError> {
    let (name, text) = (files::name(path), files::read(path)?);
    let parsed = puzzle::parse::parse_picture(&text).map_err(|error| {
        let message = report::fault(&error.cause, language);
        CliError::Failed(format!("{name}:{}:{}: {message}", error.line, error.column))
    })?;
    for note in &parsed.notes {
        let message = report::remark(&note.reading, language);
        eprintln!("{name}:{}: {}{message}", note.line, templates::NOTE.get(language));
    }
    Ok(parsed.picture)
}
