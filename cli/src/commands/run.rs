//! `raftglass run`: plays a script and prints its events.
use crate::error::CliError;
use crate::files;
use crate::outcome::Outcome;
use crate::output::{self, BufferedStdout};
use crate::script::{STEP_LIMIT, check_completed, check_violations, play_file, print_seed_note};
use clap::{Args, ValueEnum};
use cluster::event::{ClientEvent, Event, LabEvent, NetworkEvent, NodeEvent};
use script::{Question, Run, command_text};
use serde::Serialize;
use std::path::PathBuf;
use timeline::Timeline;
use timeline::lab::Lab;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario, an etcd interaction test or a trace. You can also pass the name of a built-in
    /// scenario, such as `figure-8`, or `-` for standard input.
    file: PathBuf,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Actions such as `campaign 1`, and the log output of etcd's raft library.
    Text,
    /// One line per event, with its step number and virtual time.
    Events,
    /// One JSON object per event. See docs/command-line.md for the schema.
    Jsonl,
}

/// Plays the script, prints its events, and reports whether its expectations hold.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let file = &options.file;
    let (mut run, failure) = play_file(file)?;
    print_seed_note(file, &run.timeline);
    let mut remarks: Vec<(usize, String)> = Vec::new();
    if options.format == Format::Text {
        let prints = run.prints.iter();
        remarks.extend(prints.map(|print| (print.position, print.text.clone())));
        remarks.extend(run.asks.iter().map(answer_remark));
        remarks.sort_by_key(|(position, _)| *position);
    }
    let named = named_invariants(&run);
    let differs = print_all(&mut run.timeline, options.format, &remarks, &named);
    check_completed(file, failure)?;
    if let Some(line) = differs {
        if let Lab::Interaction(interaction) = run.timeline.lab() {
            check_completed(file, interaction.script().mistake(line))?;
        }
        return Err(CliError::Failed(format!(
            "{}:{line}: the output differs from the recorded output; run `raftglass conformance` \
             to see the diff",
            files::name(file)
        )));
    }
    check_violations(file, &run)?;
    Ok(Outcome::Passed)
}

/// Returns the violated invariants that the script names. A trace names none.
fn named_invariants(run: &Run) -> Vec<&'static str> {
    let unnamed = run.unnamed_violations();
    let violations = run.timeline.lab().violations().iter();
    let mut named: Vec<_> = violations.map(|found| found.invariant).collect();
    named.retain(|name| unnamed.iter().all(|found| found.invariant != *name));
    named
}

/// Returns the position of a question and a line that states its answer.
fn answer_remark(ask: &Question) -> (usize, String) {
    let right = ask.right.as_ref();
    let right = right.map_or("nothing".to_string(), ToString::to_string);
    (ask.position, format!("{}: {} is {right}", ask.id, ask.answer))
}

/// Replays the timeline from its start, and prints every step and each remark at its position.
/// Returns the line of the first command whose output differs from the recorded one.
fn print_all(
    timeline: &mut Timeline,
    format: Format,
    remarks: &[(usize, String)],
    named: &[&str],
) -> Option<usize> {
    let mut out = BufferedStdout::default();
    let mut differs = None;
    timeline.seek(0);
    let end = if timeline.lab().is_interactive() { timeline.len() } else { STEP_LIMIT };
    let mut remarks = remarks.iter().peekable();
    loop {
        while let Some((_, text)) = remarks.next_if(|(at, _)| *at <= timeline.position()) {
            writeln!(out, "{text}");
        }
        if timeline.position() >= end || !timeline.step() {
            break;
        }
        // The rest is played even if nobody reads it, because it decides the exit code.
        if !output::is_stdout_closed() {
            print_step(&mut out, timeline, format, named);
        }
        differs = differs.or_else(|| timeline.events().iter().find_map(line_with_different_output));
    }
    differs
}

/// Returns the script line of a command whose output differs from the recorded one.
fn line_with_different_output(event: &Event) -> Option<usize> {
    match event {
        Event::Lab(LabEvent::ScriptOutput { line, expected, matches: false, .. })
            if !expected.is_empty() =>
        {
            Some(*line)
        }
        _ => None,
    }
}

/// Prints the input and the events of the step that was just played.
fn print_step(out: &mut BufferedStdout, timeline: &Timeline, format: Format, named: &[&str]) {
    if let (Format::Text, true, Some(input)) =
        (format, timeline.lab().is_interactive(), timeline.last_input())
    {
        let command = command_text(&input);
        if command != "step" {
            writeln!(out, "{command}");
        }
    }
    for event in timeline.events() {
        print_event(out, timeline, event, format, named);
    }
}

/// The JSON form of an event, with its position and time.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct JsonEvent<'a> {
    position: usize,
    /// The time, unless the event has its own `ms`.
    #[serde(skip_serializing_if = "Option::is_none")]
    ms: Option<u64>,
    /// The time of an event that has its own `ms`.
    #[serde(skip_serializing_if = "Option::is_none")]
    at_ms: Option<u64>,
    #[serde(flatten)]
    event: &'a Event,
    /// For a violation, whether the script names its invariant.
    #[serde(skip_serializing_if = "Option::is_none")]
    named: Option<bool>,
    /// Whether the event ends a request whose outcome was not fully checked for linearizability.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    unchecked: bool,
}

impl<'a> JsonEvent<'a> {
    fn new(timeline: &Timeline, event: &'a Event, named: &[&str]) -> Self {
        let (position, ms) = (timeline.position(), timeline.lab().now_ms());
        let has_own_ms = matches!(event, Event::Network(NetworkEvent::Delayed { .. }));
        let invariant = match event {
            Event::Lab(LabEvent::Violated { violation }) => Some(violation.invariant),
            _ => None,
        };
        Self {
            position,
            ms: (!has_own_ms).then_some(ms),
            at_ms: has_own_ms.then_some(ms),
            event,
            named: invariant.map(|invariant| named.contains(&invariant)),
            unchecked: is_unchecked_outcome(timeline.lab(), event),
        }
    }
}

fn is_unchecked_outcome(lab: &Lab, event: &Event) -> bool {
    let Event::Client(
        ClientEvent::RequestAnswered { request, .. } | ClientEvent::RequestFailed { request, .. },
    ) = event
    else {
        return false;
    };
    let view = lab.cluster().and_then(|cluster| cluster.request(*request));
    view.and_then(|view| view.ending.as_ref()).is_some_and(|ending| ending.is_unchecked)
}

/// Prints one event, unless the format omits it.
fn print_event(
    out: &mut BufferedStdout,
    timeline: &Timeline,
    event: &Event,
    format: Format,
    named: &[&str],
) {
    let (position, ms) = (timeline.position(), timeline.lab().now_ms());
    match (format, event) {
        (Format::Text, Event::Node(NodeEvent::Raft { event, .. })) => writeln!(out, "  {event}"),
        (Format::Text, Event::Lab(LabEvent::ScriptOutput { actual, .. })) => {
            writeln!(out, "{actual}")
        }
        (Format::Text, Event::Lab(LabEvent::ScriptCommand { text, .. })) => writeln!(out, "{text}"),
        (Format::Text, Event::Lab(LabEvent::Violated { .. })) => writeln!(out, "  {event}"),
        (Format::Text, _) => {}
        (Format::Events, event) => writeln!(out, "{position} {ms}ms {event}"),
        (Format::Jsonl, event) => {
            let line = JsonEvent::new(timeline, event, named);
            writeln!(out, "{}", output::json(&line));
        }
    }
}
