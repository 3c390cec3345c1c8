//! `raftglass completions`: prints a completion script for a shell.
use crate::outcome::Outcome;
use clap::{Args, Command};
use clap_complete::Shell;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The shell that will load the script.
    shell: Shell,
}

/// Prints the script that completes the commands and options of `cli`.
pub(crate) fn run(options: &Options, mut cli: Command) -> Outcome {
    let name = cli.get_name().to_owned();
    // clap_complete panics on a write error, so it gets a buffer instead of stdout.
    let mut script = Vec::new();
    clap_complete::generate(options.shell, &mut cli, name, &mut script);
    print!("{}", String::from_utf8_lossy(&script));
    Outcome::Passed
}
