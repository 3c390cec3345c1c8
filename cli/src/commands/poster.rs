//! `raftglass poster`: draws the state of a run as an SVG.
use crate::error::CliError;
use crate::out_file;
use crate::outcome::Outcome;
use crate::script::{check_completed, play_file, resolve_position};
use clap::Args;
use narration::format::Depth;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A scenario, a lesson script, an etcd interaction test or a trace. You can also pass the name
    /// of a built-in scenario, or `-` for standard input.
    file: PathBuf,
    /// The mark or step number to render. The default is the step at which the web app opens the
    /// script.
    #[arg(long, value_name = "MARK|N")]
    at: Option<String>,
    /// Write the SVG to this file instead of stdout.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Plays the script and writes the poster of the chosen position.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    let file = &options.file;
    let (mut run, failure) = play_file(file)?;
    check_completed(file, failure)?;
    if let Some(at) = &options.at {
        let position = resolve_position(file, &mut run.timeline, "--at", at)?;
        run.timeline.seek(position);
    }
    let picture = poster::draw(&run.timeline, Depth::Paper, &[]);
    out_file::write_output(options.out.as_deref(), &picture)?;
    Ok(Outcome::Passed)
}
