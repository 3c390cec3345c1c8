//! The `raftglass` command-line tool.
#![forbid(unsafe_code)]

/// Like the standard `print!`, but escapes control characters and ignores a closed pipe.
macro_rules! print {
    ($($part:tt)*) => { $crate::files::print(std::io::stdout().lock(), format_args!($($part)*)) };
}

/// Like the standard `println!`, but escapes control characters and ignores a closed pipe.
macro_rules! println {
    ($($part:tt)*) => { print!("{}\n", format_args!($($part)*)) };
}

/// Like the standard `eprintln!`, but escapes control characters and ignores a closed pipe.
macro_rules! eprintln {
    ($($part:tt)*) => { $crate::files::print(std::io::stderr().lock(), format_args!("{}\n", format_args!($($part)*))) };
}

mod commands;
mod error;
mod etcd_script;
mod files;
mod interrupt;
mod outcome;
mod panics;
mod progress;
mod script;
mod seeds;
mod table;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use commands::{
    calls, check, conformance, find, fmt, link, logs, poster, run, serve, swarm, tell, trace, wal,
};
use error::CliError;
use outcome::{EXIT_CODES, Outcome};
use std::process::ExitCode;

/// A laboratory for the raft of etcd.
#[derive(Debug, Parser)]
#[command(name = "raftglass", version, after_help = EXIT_CODES)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run scripts of etcd's test-suite and compare what they print.
    Conformance(conformance::Options),
    /// Run scenarios of our own, lessons, links, or traces, to their end: they have to be readable,
    /// what they expect has to hold, and the goals of a link have to be met. A folder with
    /// `lesson.raft` or `challenge.raft` is looked at with its texts. A trace of somebody's raft
    /// (docs/your-raft.md) must not break an invariant.
    Check(check::Options),
    /// Print the link of a script.
    Link(link::Options),
    /// Play a script and print what happens.
    Run(run::Options),
    /// Tell a run in sentences, as the page does.
    Tell(tell::Options),
    /// Print the tree of etcd functions that each step of a script calls.
    Calls(calls::Options),
    /// Serve the page on this machine, without a network.
    Serve(serve::Options),
    /// Play random runs under all invariants. The last line counts seeds, events and violations.
    Swarm(swarm::Options),
    /// Search random runs until a condition holds, and write the shortest script found.
    Find(find::Options),
    /// Play a script and write what happened as a log for ShiViz or as JSON lines.
    Trace(trace::Options),
    /// Draw one moment of a script as an SVG, for a page to show before the program is there.
    Poster(poster::Options),
    /// Read the logs of an etcd cluster: who led when, where nobody did, and why.
    Logs(logs::Options),
    /// Compare the logs of an etcd cluster from the data folders of its members: where they differ,
    /// and what will be lost.
    Wal(wal::Options),
    /// Lay scenarios out in the canonical form.
    Fmt(fmt::Options),
    /// Print the reference of the script language, as in docs/script-language.md.
    Reference,
}

/// Parses the command line, adding the exit codes to every subcommand's help. Exits if it is
/// invalid.
fn parse_command() -> Command {
    let cli = Cli::command().mut_subcommands(|command| command.after_help(EXIT_CODES));
    let matches = cli.get_matches();
    match Cli::from_arg_matches(&matches) {
        Ok(cli) => cli.command,
        Err(error) => error.exit(),
    }
}

fn main() -> ExitCode {
    let outcome = dispatch(&parse_command()).unwrap_or_else(|error| {
        eprintln!("{error}");
        error.outcome()
    });
    outcome.into()
}

fn dispatch(command: &Command) -> Result<Outcome, CliError> {
    match command {
        Command::Conformance(options) => Ok(conformance::run(options)),
        Command::Check(options) => check::run(options),
        Command::Link(options) => link::run(options),
        Command::Run(options) => run::run(options),
        Command::Tell(options) => tell::run(options),
        Command::Calls(options) => calls::run(options),
        Command::Serve(options) => serve::run(options),
        Command::Swarm(options) => swarm::run(options),
        Command::Find(options) => find::run(options),
        Command::Trace(options) => trace::run(options),
        Command::Poster(options) => poster::run(options),
        Command::Logs(options) => logs::run(options),
        Command::Wal(options) => wal::run(options),
        Command::Fmt(options) => Ok(fmt::run(options)),
        Command::Reference => {
            print!("{}", ::script::reference());
            Ok(Outcome::Passed)
        }
    }
}
