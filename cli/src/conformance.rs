//! `raftglass conformance`: compares the outputs of etcd's test scripts with the recorded ones.
mod report;
mod verdict;

use crate::files::{self, PathError};
use crate::outcome::Outcome;
use crate::panics;
use clap::Args;
use raft_core::ProbeStrategy;
use script::OpenOptions;
use std::path::{Path, PathBuf};

/// What is run, and how.
#[derive(Debug, Args)]
pub struct Options {
    /// Script files of any kind, or folders that are searched for `*.txt` and `*.raft`. Whether a file tests whole
    /// nodes, quorums or changes of a configuration is seen from its commands.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// How leaders look for the last matching entry: decrement, last-index or term-hint.
    #[arg(long, default_value = "term-hint")]
    probe: ProbeStrategy,
    /// Write what scripts print now into the files instead of comparing.
    #[arg(long)]
    rewrite: bool,
}

/// Runs every file. A path without files counts as a failure.
pub fn run(options: &Options) -> Outcome {
    panics::silence();
    let mut results = Vec::new();
    for path in &options.paths {
        match files::find(path, &["txt", "raft"]) {
            Ok(files) => results.extend(files.iter().map(|file| handle(file, options))),
            Err(PathError { path, reason }) => {
                println!("{}: {reason}\n", path.display());
                results.push(false);
            }
        }
    }
    Outcome::counted(&results)
}

/// Checks one of etcd's scripts. The error describes the first difference.
pub fn check(file: &Path, source: &str) -> Result<String, String> {
    // Without recorded outputs there is nothing to compare, but the commands may have mistakes.
    if !source.lines().any(|line| line.trim() == "----")
        && let Err(errors) = script::play(source, &OpenOptions::default())
    {
        return Err(crate::script::report(file, &errors));
    }
    verdict::judge(file, source, ProbeStrategy::default())?;
    Ok("prints what it records".to_string())
}

/// Compares or rewrites a file, and prints what is wrong with it. Returns whether it passed.
fn handle(file: &Path, options: &Options) -> bool {
    let name = file.display();
    let result = match options.rewrite {
        true => rewrite(file, options.probe).map_err(|reason| format!("{name}: {reason}")),
        false => files::read(file)
            .map_err(|error| format!("{name}: {}\n", error.reason))
            .and_then(|source| verdict::judge(file, &source, options.probe)),
    };
    result.inspect_err(|report| println!("{report}")).is_ok()
}

/// Replaces the recorded outputs of a script with the current ones.
fn rewrite(file: &Path, probe: ProbeStrategy) -> Result<(), String> {
    let old = files::read(file).map_err(|error| error.reason)?;
    let new = panics::catch(|| script::rewrite(&old, probe))
        .map_err(|reason| format!("raft panicked: {reason}"))?
        .map_err(|error| error.to_string())?;
    if new != old {
        std::fs::write(file, new).map_err(|error| error.to_string())?;
        println!("{}: rewritten", file.display());
    }
    Ok(())
}
