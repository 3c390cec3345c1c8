//! `raftglass fmt`: formats scenarios in the canonical form.
use crate::error::CliError;
use crate::files::{self, PathError};
use crate::outcome::Outcome;
use crate::script::format_errors;
use clap::Args;
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Scenario files, or directories to search for `*.raft`.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Fail if a file needs formatting, without modifying it.
    #[arg(long)]
    check: bool,
}

/// Formats the scripts, or with `--check` only reports those that would change. Fails if a file is
/// invalid, or if it would change under `--check`.
pub(crate) fn run(options: &Options) -> Outcome {
    let mut passed = true;
    let mut fail = |error: CliError| {
        println!("{error}");
        passed = false;
    };
    for path in &options.paths {
        match files::find(path, &["raft"]) {
            Ok(files) => {
                for file in files {
                    format_file(&file, options).unwrap_or_else(&mut fail);
                }
            }
            Err(error) => fail(error.into()),
        }
    }
    Outcome::from_passed(passed)
}

/// Rewrites a file if it is not in the canonical form. With `--check`, fails instead.
fn format_file(file: &Path, options: &Options) -> Result<(), CliError> {
    let name = file.display();
    let source = files::read(file)?;
    let new =
        script::format(&source).map_err(|errors| CliError::Failed(format_errors(file, &errors)))?;
    if new != source {
        if options.check {
            return Err(CliError::Failed(format!("{name}: needs formatting")));
        }
        std::fs::write(file, new).map_err(|error| PathError::new(file, error))?;
        println!("{name}: formatted");
    }
    Ok(())
}
