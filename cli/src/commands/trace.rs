//! `raftglass trace`: writes a run as a log for ShiViz or as JSON lines.
use crate::error::CliError;
use crate::files::PathError;
use crate::out_file;
use crate::outcome::Outcome;
use crate::output;
use crate::script::{check_completed, play_file, resolve_position};
use clap::{ArgAction, Args, ValueEnum};
use std::path::PathBuf;
use timeline::Timeline;
use trace::{Trace, jsonl, shiviz};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario, an etcd interaction test or a trace. You can also pass the name of a
    /// built-in scenario, or `-` for standard input.
    file: PathBuf,
    /// The output format.
    #[arg(long, value_enum)]
    format: Format,
    /// Start after this mark or step number.
    #[arg(long, value_name = "MARK|N", default_value = "0")]
    from: String,
    /// Stop at this mark or step number. The default is the end of the run.
    #[arg(long, value_name = "MARK|N")]
    to: Option<String>,
    /// Whether to include heartbeats and their responses.
    #[arg(long, value_name = "BOOL", action = ArgAction::Set, default_value_t = true)]
    heartbeats: bool,
    /// Write the trace to this file instead of stdout.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// A log with vector clocks, for ShiViz.
    Shiviz,
    /// One JSON object per line. See docs/your-raft.md for the schema.
    Jsonl,
}

/// Plays the script and writes its trace, up to the first error.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let file = &options.file;
    let (mut run, failure) = play_file(file)?;
    let trace = selected_trace(&mut run.timeline, options)?;
    let text = match options.format {
        Format::Shiviz => shiviz(&trace),
        Format::Jsonl => output::escape_json(&jsonl(&trace)),
    };
    out_file::write_output(options.out.as_deref(), &text)?;
    check_completed(file, failure)?;
    Ok(Outcome::Passed)
}

/// Returns the trace between `--from` and `--to`, and leaves the timeline at `--to`.
fn selected_trace(timeline: &mut Timeline, options: &Options) -> Result<Trace, PathError> {
    let from = resolve_position(&options.file, timeline, "--from", &options.from)?;
    let to = match &options.to {
        Some(to) => resolve_position(&options.file, timeline, "--to", to)?,
        None => timeline.len(),
    };
    if from > to {
        let reason = format!("--from (step {from}) must not be after --to (step {to})");
        return Err(PathError::new(&options.file, reason));
    }
    let trace = timeline.trace(from, to);
    timeline.seek(to);
    if options.heartbeats { Ok(trace) } else { Ok(trace.without_heartbeats()) }
}
