//! `raftglass calls`: prints the tree of functions that each step of a script calls.
use crate::error::CliError;
use crate::files::PathError;
use crate::outcome::Outcome;
use crate::output::{self, BufferedStdout};
use crate::script::{STEP_LIMIT, check_completed, play_file, print_seed_note, resolve_position};
use clap::{Args, ValueEnum};
use cluster::event::{Event, LabEvent};
use cluster::input::Input;
use etcd_map::{etcd_tree, text};
use raft_core::NodeId;
use raft_core::calls::{self, Call, Value};
use script::command_text;
use serde::Serialize;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use timeline::Timeline;
use timeline::lab::Lab;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario file, an etcd interaction test, the name of a built-in scenario, or `-` for
    /// standard input.
    file: PathBuf,
    /// Print only the step with this number, or the last step before this mark.
    #[arg(long, value_name = "MARK|N")]
    at: Option<String>,
    /// Print only the calls on this node.
    #[arg(long, value_name = "ID", value_parser = parse_node)]
    node: Option<NodeId>,
    /// The output format. The default is `etcd` for an interaction test and `text` for a scenario.
    #[arg(long, value_enum)]
    format: Option<Format>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Every recorded call, inside or outside the raft library, grouped by step.
    Text,
    /// The calls that can be compared with a recording of the Go library.
    Etcd,
    /// An array of steps with every recorded call.
    Json,
}

fn parse_node(text: &str) -> Result<NodeId, String> {
    let id = text.strip_prefix('n').unwrap_or(text).parse();
    id.map_err(|_| "expected a node id, such as 2 or n2".to_owned())
}

/// One step of the run, with its selected calls.
struct Step {
    position: usize,
    ms: u64,
    /// The script command that this step starts, if any.
    command: Option<String>,
    calls: Vec<Call>,
}

/// Plays the script and prints its calls, up to the first error.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let file = &options.file;
    let (run, mut failure) = play_file(file)?;
    print_seed_note(file, &run.timeline);
    let mut timeline = run.timeline;
    if timeline.lab().recording().is_some() {
        let reason = "a trace has no calls, because it was recorded by another program; \
            pass a scenario or an etcd interaction test";
        return Err(PathError::new(file, reason).into());
    }
    let mut format = Format::Text;
    if timeline.lab().is_script() {
        timeline.play_to(STEP_LIMIT);
        format = Format::Etcd;
    }
    if let Lab::Interaction(interaction) = timeline.lab() {
        failure = interaction.failure().cloned();
    }
    check_node(options, timeline.lab())?;
    let positions = match &options.at {
        Some(at) => resolve_position(file, &mut timeline, "--at", at).map(|at| at..=at)?,
        None => 1..=timeline.len(),
    };
    let format = options.format.unwrap_or(format);
    // In a scenario almost every step can be a command, which would bury the calls of one node.
    let prints_all_commands = options.node.is_none() || format == Format::Etcd;
    let steps = replay(&mut timeline, positions, options.node)
        .filter(|step| !step.calls.is_empty() || (prints_all_commands && step.command.is_some()));
    print_steps(steps, format);
    check_completed(file, failure)?;
    Ok(Outcome::Passed)
}

/// Fails if `--node` names a node that the run does not have at its end.
fn check_node(options: &Options, lab: &Lab) -> Result<(), PathError> {
    let ids: Vec<_> = lab.nodes().iter().map(|node| node.id).collect();
    let Some(unknown) = options.node.filter(|id| !ids.contains(id)) else {
        return Ok(());
    };
    let known: Vec<_> = ids.iter().map(ToString::to_string).collect();
    let reason = match known.join(", ").as_str() {
        "" => "--node: the script has no nodes".to_owned(),
        known => format!("--node: expected one of {known}, found {unknown}"),
    };
    Err(PathError::new(&options.file, reason))
}

/// Replays the steps that lead to `positions`, and records the calls on `node` or on every node.
fn replay(
    timeline: &mut Timeline,
    positions: RangeInclusive<usize>,
    node: Option<NodeId>,
) -> impl Iterator<Item = Step> {
    // No step leads to position 0.
    let positions = (*positions.start()).max(1)..=*positions.end();
    timeline.seek(positions.start() - 1);
    positions.map(move |position| {
        let (_, mut calls) = calls::record(|| timeline.step());
        calls.retain(|call| node.is_none_or(|id| id == call.node));
        Step { position, ms: timeline.lab().now_ms(), command: started_command(timeline), calls }
    })
}

/// Returns the command that the current step started, or `None` if it only ran scheduled work.
fn started_command(timeline: &Timeline) -> Option<String> {
    let script_command = timeline.events().iter().find_map(|event| match event {
        Event::Lab(LabEvent::ScriptCommand { text, .. }) => Some(text.trim().to_owned()),
        _ => None,
    });
    let action = timeline.last_input().filter(|input| *input != Input::Next);
    script_command.or_else(|| action.as_ref().map(command_text))
}

fn print_steps(steps: impl Iterator<Item = Step>, format: Format) {
    let steps = steps.take_while(|_| !output::is_stdout_closed());
    let mut out = BufferedStdout::default();
    match format {
        Format::Text => steps.for_each(|step| print_text(&mut out, &step)),
        Format::Etcd => steps.for_each(|step| print_etcd(&mut out, &step)),
        Format::Json => print_json(&mut out, steps),
    }
}

fn print_etcd(out: &mut BufferedStdout, step: &Step) {
    if let Some(command) = &step.command {
        writeln!(out, "> {command}");
    }
    for line in etcd_tree::lines(&step.calls) {
        writeln!(out, "{line}");
    }
}

/// Prints a step as a tree. A message that a call passes on unchanged is not repeated.
fn print_text(out: &mut BufferedStdout, step: &Step) {
    write!(out, "> step {} at {} ms", step.position, step.ms);
    match &step.command {
        Some(command) => writeln!(out, ": {command}"),
        None => writeln!(out),
    }
    let mut callers: Vec<&Call> = Vec::new();
    for call in &step.calls {
        callers.truncate(call.depth);
        let is_repeated = |argument: &Value| {
            let has_it = |caller: &&Call| caller.arguments().any(|other| other == argument);
            matches!(argument, Value::Message(_) | Value::List(_)) && callers.iter().any(has_it)
        };
        let arguments = text::join(call.arguments().filter(|argument| !is_repeated(argument)));
        let line = text::format_call(text::name(call), &arguments, text::result(call).as_deref());
        writeln!(out, "n{} {}{line}", call.node, "  ".repeat(call.depth));
        callers.push(call);
    }
}

/// The JSON form of a [`Step`].
#[derive(Serialize)]
struct JsonStep<'a> {
    position: usize,
    ms: u64,
    command: Option<&'a str>,
    calls: Vec<JsonCall>,
}

/// The JSON form of a [`Call`].
#[derive(Serialize)]
struct JsonCall {
    node: NodeId,
    depth: usize,
    name: &'static str,
    arguments: Vec<String>,
    result: Option<String>,
    file: String,
    line: u32,
}

impl From<&Call> for JsonCall {
    fn from(call: &Call) -> Self {
        Self {
            node: call.node,
            depth: call.depth,
            name: text::name(call),
            arguments: call.arguments().map(text::value).collect(),
            result: text::result(call),
            // On Windows, `file!()` contains backslashes.
            file: call.function.file.replace('\\', "/"),
            line: call.function.first_line,
        }
    }
}

/// Prints an array with one step per line, without holding the whole run in memory.
fn print_json(out: &mut BufferedStdout, steps: impl Iterator<Item = Step>) {
    write!(out, "[");
    for (index, step) in steps.enumerate() {
        writeln!(out, "{}", if index == 0 { "" } else { "," });
        let step = JsonStep {
            position: step.position,
            ms: step.ms,
            command: step.command.as_deref(),
            calls: step.calls.iter().map(JsonCall::from).collect(),
        };
        write!(out, "{}", output::json(&step));
    }
    writeln!(out, "\n]");
}
