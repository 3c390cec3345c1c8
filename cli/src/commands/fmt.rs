//! `raftglass fmt`: formats scenarios in the canonical form.
use crate::error::CliError;
use crate::files;
use crate::out_file;
use crate::outcome::Outcome;
use crate::script::format_errors;
use clap::Args;
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Scenario files, or directories to search for `*.raft`. A script from standard input (`-`) or
    /// a pipe is printed instead of rewritten, and so is a built-in scenario.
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
    for path in &options.paths {
        let mut fail = |error: CliError| {
            // An editor replaces its text with the output of `fmt -`.
            if files::is_dash(path) {
                eprintln!("{error}");
            } else {
                println!("{error}");
            }
            passed = false;
        };
        match files::find_scripts(path, &["raft"]) {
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
    let name = files::name(file);
    let source = files::read_script(file)?;
    let new =
        script::format(&source).map_err(|errors| CliError::Failed(format_errors(file, &errors)))?;
    if !options.check && !files::is_regular(file) {
        print!("{new}");
    } else if new != source {
        if options.check {
            return Err(CliError::Failed(format!("{name}: needs formatting")));
        }
        out_file::write(file, &new)?;
        println!("{name}: formatted");
    }
    Ok(())
}
