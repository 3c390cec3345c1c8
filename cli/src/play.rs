//! `raftglass run`: plays a script and prints its events.
use crate::check;
use crate::outcome::Outcome;
use crate::script::{finished, play_file};
use clap::{Args, ValueEnum};
use cluster::event::{Event, LabEvent, NodeEvent};
use script::{Ask, command_text};
use serde::Serialize;
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::PathBuf;
use timeline::Timeline;
use timeline::lab::Lab;

/// Maximum number of steps of a script that is not a scenario.
pub const STEP_LIMIT: usize = 1_000_000;

#[derive(Debug, Args)]
pub struct Options {
    /// The script: a scenario of our own, one of etcd's interaction tests, or a trace. The name of a built-in scenario, such as
    /// `figure-8`, will do, too.
    file: PathBuf,
    /// What is printed.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Commands, and the lines that etcd's raft logs.
    Text,
    /// One line per event, with its position and its time.
    Events,
    /// One JSON object per event; docs/command-line.md has the schema.
    Jsonl,
}

/// Plays the script, prints its events, and reports whether its expectations hold.
pub fn run(options: &Options) -> Result<Outcome, Outcome> {
    let file = &options.file;
    let (mut run, failure) = play_file(file)?;
    let mut remarks: Vec<(usize, String)> = Vec::new();
    if options.format == Format::Text {
        let prints = run.prints.iter();
        remarks.extend(prints.map(|print| (print.position, print.text.clone())));
        remarks.extend(run.asks.iter().map(answer));
        remarks.sort_by_key(|(position, _)| *position);
    }
    let differs = match print_all(&mut run.timeline, options.format, &remarks) {
        Ok(differs) => differs,
        Err(error) if error.kind() == ErrorKind::BrokenPipe => return Ok(Outcome::Passed),
        Err(error) => {
            let reason = format!("what happens cannot be printed: {error}");
            return Err(Outcome::Impossible.because(reason));
        }
    };
    finished(file, failure)?;
    if let Some(line) = differs {
        if let Lab::Interaction(interaction) = run.timeline.lab() {
            finished(file, interaction.script().mistake(line))?;
        }
        return Err(Outcome::Failed.because(format_args!(
            "{}:{line}: what is printed is not what is recorded; `raftglass conformance` shows the difference",
            file.display()
        )));
    }
    let broken = |reason| Outcome::Failed.because(format_args!("{}: {reason}", file.display()));
    check::verdict(&run).map_err(broken)?;
    Ok(Outcome::Passed)
}

/// The position of a question, and a line with its answer.
fn answer(ask: &Ask) -> (usize, String) {
    let right = ask.right.as_ref();
    let right = right.map_or("nothing".to_string(), ToString::to_string);
    (
        ask.position,
        format!("{}: {} is {right}", ask.id, ask.answer),
    )
}

/// Prints every step, and the remarks at their positions. Returns the line of the first command whose output differs from
/// the recorded one.
fn print_all(
    timeline: &mut Timeline,
    format: Format,
    remarks: &[(usize, String)],
) -> io::Result<Option<usize>> {
    let mut out = BufWriter::new(io::stdout().lock());
    let mut differs = None;
    timeline.seek(0);
    let end = match timeline.lab().is_open() {
        true => timeline.len(),
        false => STEP_LIMIT,
    };
    let mut remarks = remarks.iter().peekable();
    loop {
        while let Some((_, text)) = remarks.next_if(|(at, _)| *at <= timeline.position()) {
            writeln!(out, "{text}")?;
        }
        if timeline.position() >= end || !timeline.step() {
            break;
        }
        step(&mut out, timeline, format)?;
        differs = differs.or_else(|| timeline.events().iter().find_map(different_output));
    }
    out.flush()?;
    Ok(differs)
}

fn different_output(event: &Event) -> Option<usize> {
    match event {
        Event::Lab(LabEvent::ScriptOutput {
            line,
            expected,
            matches: false,
            ..
        }) if !expected.is_empty() => Some(*line),
        _ => None,
    }
}

/// Prints the last step.
fn step(out: &mut impl Write, timeline: &Timeline, format: Format) -> io::Result<()> {
    if let (Format::Text, true, Some(input)) =
        (format, timeline.lab().is_open(), timeline.last_input())
    {
        let command = command_text(&input);
        if command != "step" {
            writeln!(out, "{command}")?;
        }
    }
    for event in timeline.events() {
        line(out, timeline, event, format)?;
    }
    Ok(())
}

/// An event as a JSON object, with its position and time.
#[derive(Serialize)]
struct Line<'a> {
    position: usize,
    ms: u64,
    #[serde(flatten)]
    event: &'a Event,
}

fn line(
    out: &mut impl Write,
    timeline: &Timeline,
    event: &Event,
    format: Format,
) -> io::Result<()> {
    let (position, ms) = (timeline.position(), timeline.lab().now_ms());
    match (format, event) {
        (Format::Text, Event::Node(NodeEvent::Raft { event, .. })) => writeln!(out, "  {event}"),
        (Format::Text, Event::Lab(LabEvent::ScriptOutput { actual, .. })) => {
            writeln!(out, "{actual}")
        }
        (Format::Text, Event::Lab(LabEvent::ScriptCommand { text, .. })) => writeln!(out, "{text}"),
        (Format::Text, Event::Lab(LabEvent::Violated { .. })) => writeln!(out, "  {event}"),
        (Format::Text, _) => Ok(()),
        (Format::Events, event) => writeln!(out, "{position} {ms}ms {event}"),
        (Format::Jsonl, event) => {
            let line = Line {
                position,
                ms,
                event,
            };
            serde_json::to_writer(&mut *out, &line)?;
            writeln!(out)
        }
    }
}
