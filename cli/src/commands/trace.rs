//! `raftglass trace`: writes a run as a log for ShiViz or as JSON lines.
use crate::error::CliError;
use crate::files::{self, PathError};
use crate::outcome::Outcome;
use crate::script::{check_completed, play_file, resolve_position};
use clap::{ArgAction, Args, ValueEnum};
use std::path::PathBuf;
use timeline::Timeline;
use trace::{Trace, jsonl, shiviz};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The script: a scenario of our own, one of etcd's interaction tests, or a trace.
    file: PathBuf,
    /// What is written.
    #[arg(long, value_enum)]
    format: Format,
    /// Begin after this position: a mark of the script, or a number of steps.
    #[arg(long, value_name = "MARK|N", default_value = "0")]
    from: String,
    /// End with this position; without it with the last one.
    #[arg(long, value_name = "MARK|N")]
    to: Option<String>,
    /// Whether heartbeats and their answers are part of it.
    #[arg(long, value_name = "BOOL", action = ArgAction::Set, default_value_t = true)]
    heartbeats: bool,
    /// Accepted for compatibility with the first release. It has no effect.
    #[arg(long, hide = true)]
    inputs: bool,
    /// The file that it is written to; without it it is printed.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// A log with vector clocks, for ShiViz.
    Shiviz,
    /// One JSON object per line; docs/trace-format.md has the schema.
    Jsonl,
    /// Accepted for compatibility with the first release. It writes a poster.
    #[value(hide = true)]
    Svg,
}

/// Plays the script and writes its trace, up to the first error.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let file = &options.file;
    let (mut run, failure) = play_file(file)?;
    let trace = selected_trace(&mut run.timeline, options)?;
    let text = match options.format {
        Format::Shiviz => shiviz(&trace),
        Format::Jsonl => jsonl(&trace),
        Format::Svg => {
            eprintln!(
                "--format svg: the last moment as `raftglass poster` draws it; messages over time are no longer drawn"
            );
            let name = file.file_stem().unwrap_or_default().to_string_lossy();
            course::poster::svg(run.timeline.lab(), &name)
        }
    };
    if options.inputs {
        eprintln!("--inputs: what the nodes are given is no longer written");
    }
    files::write_output(options.out.as_deref(), &text)?;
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
        let reason = format!("--from is position {from}, after --to, which is position {to}");
        return Err(PathError::new(&options.file, reason));
    }
    let trace = timeline.trace(from, to);
    timeline.seek(to);
    if options.heartbeats {
        Ok(trace)
    } else {
        Ok(trace.without_heartbeats())
    }
}
