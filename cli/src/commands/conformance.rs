//! `raftglass conformance`: compares the outputs of etcd's test scripts with the recorded ones.
use crate::error::CliError;
use crate::etcd_script;
use crate::files::{self, PathError};
use crate::out_file;
use crate::outcome::Outcome;
use crate::panics;
use clap::Args;
use raft_core::ProbeStrategy;
use std::path::{Path, PathBuf};

/// The scripts to run and how to run them.
#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Script files, or directories to search for `*.txt` and `*.raft`. The test type (interaction,
    /// quorum or confchange) is detected from the commands in each file. You can also pass the
    /// name of a built-in scenario, or `-` for standard input.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// How a leader searches for the last matching entry: decrement, last-index or term-hint.
    #[arg(long, default_value = "term-hint")]
    probe: ProbeStrategy,
    /// Overwrite the recorded output with the actual output instead of comparing them. A script
    /// from standard input or a pipe is printed instead.
    #[arg(long)]
    rewrite: bool,
}

/// Runs every script. A path without scripts counts as a failure.
pub(crate) fn run(options: &Options) -> Outcome {
    panics::silence();
    // The output of a filter must contain nothing but the script.
    if let [path] = &options.paths[..]
        && options.rewrite
        && (files::is_dash(path) || (path.exists() && !path.is_file() && !path.is_dir()))
    {
        let result = rewrite(path, options.probe).inspect_err(|error| eprintln!("{error}"));
        return Outcome::from_passed(result.is_ok());
    }
    let mut results = Vec::new();
    for path in &options.paths {
        match files::find_scripts(path, &["txt", "raft"]) {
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
        files::read_script(file)
            .map_err(|error| CliError::Failed(format!("{error}\n")))
            .and_then(|source| etcd_script::compare(file, &source, options.probe))
    };
    result.inspect_err(|report| println!("{report}")).is_ok()
}

/// Replaces the recorded outputs of a script with the current ones.
fn rewrite(file: &Path, probe: ProbeStrategy) -> Result<(), PathError> {
    let old = files::read_script(file)?;
    let new = panics::catch(|| script::rewrite(&old, probe))
        .map_err(|reason| PathError::new(file, format!("raft panicked: {reason}")))?
        .map_err(|error| PathError::new(file, error))?;
    if !files::is_regular(file) {
        print!("{new}");
    } else if new != old {
        out_file::write(file, &new)?;
        println!("{}: rewritten", files::name(file));
    }
    Ok(())
}
