//! Parses and runs scripts, the text format shared by tests, scenarios, lessons and links.
//!
//! A file whose first command is `cluster` is a scenario. Its commands become
//! [`Input`](cluster::input::Input)s of a simulated cluster and run immediately, so the
//! [`Timeline`] records the whole run and can step through it. An etcd interaction test, or a trace
//! of another Raft implementation (`docs/your-raft.md`), opens as a simulator that replays it.
//! Nothing runs unless the whole file parses.
//!
//! `docs/script-language.md` describes the commands, values and conditions. [`reference()`]
//! generates it from the tables that the parser uses.
//!
//! This crate does no I/O and does not depend on lessons or the web app.
#![forbid(unsafe_code)]

mod alias;
mod keywords;
mod lex;
mod limits;
mod lines;
mod list;
mod scope;
mod typed;

mod caption;
mod file;
mod spec;
mod spelling;
mod statement;
mod value;

mod command;
mod commands;
mod pattern;
mod player;
mod predicate;
mod question;
mod quiet;
mod resume;
mod run;
mod show;

mod format;
mod header;
mod initial_logs;
mod inspector_cue;
mod kind;
pub mod library;
#[cfg(not(target_arch = "wasm32"))]
mod reference;
mod rewrite;
mod single_input;
mod subject_cue;
mod version;
mod write;

pub use commands::{command_text, reset, settings};
pub use etcd_scripts::{DecodeError, Difference, ERROR_LIMIT, ScriptError, closest_match, decode};
pub use format::format;
pub use header::{names_seed, with_seed};
pub use initial_logs::{InitialLogs, puzzle_row};
pub use inspector_cue::{CallSelector, DiagramCue, InspectorCue, diagram_cues, inspector_cues};
pub use kind::{ScriptKind, is_scenario, kind_of};
pub use lines::join_released_comments;
pub use player::Replay;
pub use predicate::{
    Datum, DrawnValue, Expression, Names, Operands, Predicate, PredicateError, Terms, Type,
};
pub use question::{AnswerKind, Question, format_node_set, parse_node_set};
#[cfg(not(target_arch = "wasm32"))]
pub use reference::reference;
pub use resume::play_commands;
pub use rewrite::rewrite;
pub use run::{Allowed, Caption, Expectation, Goal, Print, Run, SelectionCue};
pub use single_input::parse_command_text;
pub use subject_cue::{QuestionKind, SubjectCue, SubjectCues};
pub use timeline::{ACTION_LIMIT, INPUT_LIMIT};
pub use typed::typed_write;
pub use version::{pin_to_version, play_as_written_earlier, unpin, with_current_version};
pub use write::write;
pub use write::{Captions, write_captioned};

use etcd_scripts::Form;
use etcd_scripts::interaction::{self, Interaction, Script};
use file::Parser;
use player::OnFailure;
use raft_core::ProbeStrategy;
use timeline::Timeline;
use timeline::lab::Lab;
use trace::recording::Recording;

/// Separates a command from its recorded output in etcd test scripts.
const SEPARATOR: &str = "----";

const NO_COMMAND: &str = "the script contains no commands";

/// Overrides for the settings of a script. `None` keeps the script's own value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OpenOptions {
    /// How a leader searches for the last entry that it shares with a follower.
    pub probe: Option<ProbeStrategy>,
    /// The random seed of a scenario.
    pub seed: Option<u64>,
    /// The number of nodes of a scenario. Its commands must not refer to higher ids.
    pub nodes: Option<u64>,
}

/// Parses a script, runs it if it is a scenario, and returns its timeline.
///
/// # Errors
/// Returns the first error. Use [`play`] to get all errors.
pub fn open(source: &str, options: &OpenOptions) -> Result<Timeline, ScriptError> {
    match play(source, options) {
        Ok(run) => Ok(run.timeline),
        Err(mut errors) => Err(errors.swap_remove(0)),
    }
}

/// Parses a script and runs it if it is a scenario. An etcd test script or a trace is left at its
/// start, ready to be stepped through.
///
/// # Errors
/// Returns at least one parse error, or the error of the command that failed.
pub fn play(source: &str, options: &OpenOptions) -> Result<Run, Vec<ScriptError>> {
    match play_until_error(source, options)? {
        (run, None) => Ok(run),
        (_, Some(error)) => Err(vec![error]),
    }
}

/// Works like [`play`], but if a command or an expectation fails, returns the run up to that point
/// together with the error.
///
/// # Errors
/// Returns at least one parse error, in which case nothing has run.
pub fn play_until_error(
    source: &str,
    options: &OpenOptions,
) -> Result<(Run, Option<ScriptError>), Vec<ScriptError>> {
    play_any(source, options, OnFailure::Stop)
}

/// Works like [`play`], but records failed commands in [`Run::departures`] and continues. Use it
/// for runs saved by an earlier version, which might have behaved differently.
///
/// # Errors
/// Returns at least one parse error, in which case nothing has run.
pub fn play_lenient(source: &str) -> Result<Run, Vec<ScriptError>> {
    play_any(source, &OpenOptions::default(), OnFailure::Continue).map(|(run, _)| run)
}

/// Detects whether `source` is a trace, a scenario or an etcd test script, and opens it. A scenario
/// is also run, and the error that stopped it, if any, is returned with the run.
fn play_any(
    source: &str,
    options: &OpenOptions,
    on_failure: OnFailure,
) -> Result<(Run, Option<ScriptError>), Vec<ScriptError>> {
    if trace::is_trace(source) {
        let recording = Recording::open(source)?;
        let remarks = recording.warnings().to_vec();
        let run = Run::new(Timeline::new(Lab::Recording(recording)));
        return Ok((Run { remarks, ..run }, None));
    }
    if is_scenario(source) {
        let mut parser = Parser::new(source, options);
        // A saved run from before the limit must still open, as far as it fits.
        if on_failure == OnFailure::Stop {
            check_action_count(&mut parser, source, options)?;
        }
        let steps = &mut Parser::new(source, options);
        return player::run(&parser.finish()?, steps, on_failure).map_err(|error| vec![error]);
    }
    open_etcd_script(source, options)
        .map(|timeline| (Run::new(timeline), None))
        .map_err(|error| vec![error])
}

/// Advances `parser` until the commands have more than [`ACTION_LIMIT`] actions, and fails there
/// without reading the rest of `source`.
fn check_action_count(
    parser: &mut Parser<'_>,
    source: &str,
    options: &OpenOptions,
) -> Result<(), Vec<ScriptError>> {
    let mut actions = 0_u64;
    let Some(excess) = parser.find(|step| {
        actions = actions.saturating_add(limits::certain_actions(&step.command));
        actions > ACTION_LIMIT as u64
    }) else {
        return Ok(());
    };
    // The commands for a node that has panicked are skipped, and only a run reveals a panic.
    let steps = &mut Parser::new(source, options).take_while(|step| step.line <= excess.line);
    if let Ok((_, None)) = player::run(parser.scenario_so_far()?, steps, OnFailure::Stop) {
        return Ok(());
    }
    let reason = format!("the script exceeds the limit of {ACTION_LIMIT} actions; shorten it");
    Err(vec![ScriptError::new(excess.line, reason)])
}

/// Opens an etcd interaction test at its start. Fails for every other kind of script.
fn open_etcd_script(source: &str, options: &OpenOptions) -> Result<Timeline, ScriptError> {
    let directives = etcd_scripts::parse(source, Form::Loose)?;
    match kind_of(&directives) {
        ScriptKind::Scenario => {
            let (first, expected) = (&directives[0], etcd_scripts::Expected::ClusterFirst);
            let found = Some(&*first.command);
            Err(ScriptError::unexpected(first.line, 1, expected, found))
        }
        ScriptKind::Interaction => {
            let script = Interaction::new(Script::from_directives(directives)?);
            let strategy = options.probe.unwrap_or_default();
            Ok(Timeline::new(Lab::Interaction(script.with_probe(strategy))))
        }
        ScriptKind::Quorum | ScriptKind::ConfChange => Err(ScriptError::new(
            directives[0].line,
            "this is a quorum or confchange test, so it has no cluster to show; run it with \
             `raftglass conformance`",
        )),
        ScriptKind::Unknown => Err(unknown_command(&directives)),
    }
}

/// Returns the timeline of a new cluster that has just elected a leader.
pub fn fresh_cluster(nodes: u64, seed: u64, probe: ProbeStrategy) -> Result<Timeline, ScriptError> {
    let options = OpenOptions { probe: Some(probe), seed: Some(seed), nodes: Some(nodes) };
    open(library::FIRST_LIGHT_SCRIPT, &options)
}

/// Returns the error for a script that contains no known command, or no command at all.
fn unknown_command(directives: &[etcd_scripts::Directive]) -> ScriptError {
    match directives.first() {
        Some(first) => {
            let mut names = interaction::command_names();
            names.extend(commands::all().map(|spec| spec.name));
            ScriptError::unknown_command(first, &names)
        }
        None => ScriptError::new(1, NO_COMMAND),
    }
}

#[cfg(test)]
mod tests;
