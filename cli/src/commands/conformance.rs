//! `raftglass conformance`: compares the outputs of etcd's test scripts with the recorded ones.
use crate::error::CliError;
use crate::etcd_script;
use crate::files::{self, PathError};
use crate::outcome::Outcome;
use crate::panics;
use clap::Args;
use raft_core::ProbeStrategy;
use std::path::{Path, PathBuf};

/// The scripts to run and how to run them.
#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Script files, or directories to search for `*.txt` and `*.raft`. The test type (interaction,
    /// quorum or confchange) is detected from the commands in each file.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// How a leader searches for the last matching entry: decrement, last-index or term-hint.
    #[arg(long, default_value = "term-hint")]
    probe: ProbeStrategy,
    /// Overwrite the recorded output with the actual output instead of comparing them.
    #[arg(long)]
    rewrite: bool,
}

/// Runs every script. A path without scripts counts as a failure.
pub(crate) fn run(options: &Options) -> Outcome {
    panics::silence();
    let mut results = Vec::new();
    for path in &options.paths {
        match files::find(path, &["txt", "raft"]) {
            Ok(files) => results.extend(files.iter().map(|file| process_file(file, options))),
            Err(error) => {
                println!("{error}\n");
                results.push(false);
            }
        }
    }
    Outcome::report_counts(&results)
}

/// Compares or rewrites a file and prints any failure. Returns whether the file passed.
fn process_file(file: &Path, options: &Options) -> bool {
    let result = if options.rewrite {
        rewrite(file, options.probe).map_err(CliError::from)
    } else {
        files::read(file)
            .map_err(|error| CliError::Failed(format!("{error}\n")))
            .and_then(|source| etcd_script::compare(file, &source, options.probe))
    };
    result.inspect_err(|report| println!("{report}")).is_ok()
}

/// Replaces the recorded outputs of a script with the current ones.
fn rewrite(file: &Path, probe: ProbeStrategy) -> Result<(), PathError> {
    let old = files::read(file)?;
    let new = panics::catch(|| script::rewrite(&old, probe))
        .map_err(|reason| PathError::new(file, format!("raft panicked: {reason}")))?
        .map_err(|error| PathError::new(file, error))?;
    if new != old {
        std::fs::write(file, new).map_err(|error| PathError::new(file, error))?;
        println!("{}: rewritten", file.display());
    }
    Ok(())
}
