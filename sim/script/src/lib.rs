//! Scripts: one text format for tests, scenarios, lessons and links.
//!
//! A file whose first command is `cluster` is a scenario: its commands become [`Input`](cluster::input::Input)s of a
//! simulated cluster and run immediately, so the whole run is in the past of the [`Timeline`] and can be stepped through.
//! One of etcd's interaction tests, or a trace of another raft (`docs/trace-format.md`), becomes a laboratory that
//! replays it. Nothing runs unless the whole file parses.
//!
//! `docs/script-language.md` describes commands, values and conditions. It is generated from the parser's own tables
//! ([`reference()`]).
//!
//! This crate reads no files and knows nothing of courses or pages.
#![forbid(unsafe_code)]

mod lex;
mod list;
mod scope;
mod words;

mod file;
mod statement;
mod table;
mod value;

mod act;
mod command;
mod commands;
mod pattern;
mod player;
mod predicate;
mod run;
mod show;

mod format;
mod kind;
pub mod library;
#[cfg(not(target_arch = "wasm32"))]
mod reference;
mod rewrite;
mod write;

pub use act::act;
pub use commands::{command as command_text, reset, settings};
pub use datadriven::{Difference, ERROR_LIMIT, NoText, ScriptError, decode, similar};
pub use format::format;
pub use kind::{Kind, is_scenario, kind_of};
pub use player::MARK_LIMIT;
pub use predicate::{
    CONDITION_LIMIT, Datum, Expression, Names, Predicate, PredicateError, Terms, Type,
};
#[cfg(not(target_arch = "wasm32"))]
pub use reference::reference;
pub use rewrite::rewrite;
pub use run::{Allowed, AnswerKind, Ask, Caption, Expectation, Goal, Look, Print, Run};
pub use timeline::{ACTION_LIMIT, INPUT_LIMIT};
pub use write::write;

use datadriven::Form;
use raft_core::ProbeStrategy;
use rafttest::interaction::{self, Interaction, Script};
use timeline::Timeline;
use timeline::lab::Lab;
use trace::recording::Recording;

/// Separates a command from its recorded output in etcd's scripts.
const SEPARATOR: &str = "----";

const NO_COMMAND: &str = "there is no command in this script";

/// Settings that override those of the script; `None` keeps the script's.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OpenOptions {
    pub probe: Option<ProbeStrategy>,
    pub seed: Option<u64>,
    /// Number of nodes of a scenario. Its commands must not name others.
    pub nodes: Option<u64>,
}

/// Parses a script and, if it is a scenario, runs it.
///
/// # Errors
/// The first error; [`play`] returns all of them.
pub fn open(source: &str, options: &OpenOptions) -> Result<Timeline, ScriptError> {
    match play(source, options) {
        Ok(run) => Ok(run.timeline),
        Err(mut errors) => Err(errors.swap_remove(0)),
    }
}

/// Parses a script and, if it is a scenario, runs it. One of etcd's scripts is left at its beginning, ready to be stepped
/// through.
///
/// # Errors
/// All parse errors, at least one; or the single runtime error.
pub fn play(source: &str, options: &OpenOptions) -> Result<Run, Vec<ScriptError>> {
    match play_until_error(source, options)? {
        (run, None) => Ok(run),
        (_, Some(error)) => Err(vec![error]),
    }
}

/// As [`play`], but when a command or an expectation fails, the run up to there is returned with the error.
///
/// # Errors
/// All parse errors, at least one; nothing ran.
pub fn play_until_error(
    source: &str,
    options: &OpenOptions,
) -> Result<(Run, Option<ScriptError>), Vec<ScriptError>> {
    run(source, options, false)
}

/// As [`play`], but what fails is a [departure](Run::departures) and ends nothing: for a run that an earlier version made.
///
/// # Errors
/// All parse errors, at least one; nothing ran.
pub fn play_on(source: &str) -> Result<Run, Vec<ScriptError>> {
    run(source, &OpenOptions::default(), true).map(|(run, _)| run)
}

fn run(
    source: &str,
    options: &OpenOptions,
    goes_on: bool,
) -> Result<(Run, Option<ScriptError>), Vec<ScriptError>> {
    if trace::is_trace(source) {
        let recording = Recording::open(source)?;
        let remarks = recording.remarks().to_vec();
        let run = Run::new(Timeline::new(Lab::Recording(recording)));
        return Ok((Run { remarks, ..run }, None));
    }
    if is_scenario(source) {
        let scenario = file::scenario(source, options)?;
        return player::run(&scenario, goes_on).map_err(|error| vec![error]);
    }
    open_etcd_script(source, options)
        .map(|timeline| (Run::new(timeline), None))
        .map_err(|error| vec![error])
}

fn open_etcd_script(source: &str, options: &OpenOptions) -> Result<Timeline, ScriptError> {
    let directives = datadriven::parse(source, Form::Loose)?;
    match kind_of(&directives) {
        Kind::Scenario => {
            let (first, expected) = (&directives[0], "`cluster` as the first command");
            let found = Some(&*first.command);
            Err(ScriptError::unexpected(first.line, 1, expected, found))
        }
        Kind::Interaction => {
            let script = Interaction::new(Script::from_directives(directives)?);
            let strategy = options.probe.unwrap_or_default();
            Ok(Timeline::new(Lab::Interaction(script.with_probe(strategy))))
        }
        Kind::Quorum | Kind::ConfChange => Err(ScriptError::new(
            directives[0].line,
            "this file tests a part of raft; there is no cluster in it to show",
        )),
        Kind::Unknown => Err(unknown_command(&directives)),
    }
}

/// A cluster that has just elected a leader.
pub fn fresh(nodes: u64, seed: u64, probe: ProbeStrategy) -> Result<Timeline, ScriptError> {
    let options = OpenOptions {
        probe: Some(probe),
        seed: Some(seed),
        nodes: Some(nodes),
    };
    open(library::FIRST_LIGHT_SCRIPT, &options)
}

fn unknown_command(directives: &[datadriven::Directive]) -> ScriptError {
    match directives.first() {
        Some(first) => {
            let mut names = interaction::names();
            names.extend(commands::all().map(|row| row.name));
            ScriptError::unknown_command(first, &names)
        }
        None => ScriptError::new(1, NO_COMMAND),
    }
}

#[cfg(test)]
mod tests;
