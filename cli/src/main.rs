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
mod initial_logs;
mod interrupt;
mod language;
mod outcome;
mod panics;
mod progress;
mod script;
mod seeds;
mod table;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use commands::{
    calls, check, conformance, find, fmt, link, logs, poster, run, serve, solve, swarm, tell,
    trace, wal, worksheet,
};
use error::CliError;
use outcome::{EXIT_CODES, Outcome};
use std::process::ExitCode;

/// A simulator and visualizer for etcd's Raft library.
#[derive(Debug, Parser)]
#[command(name = "raftglass", version, after_help = EXIT_CODES)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run etcd test scripts and compare their output with the recorded output.
    Conformance(conformance::Options),
    /// Validate scenarios, lessons, links and traces by running them to the end.
    ///
    /// A script passes if it parses, its expectations hold and no invariant is violated
    /// unexpectedly. A link must also meet its goals. For a directory with `lesson.raft` or
    /// `challenge.raft`, `check` also validates the text. A trace from another Raft implementation
    /// (docs/your-raft.md) must not violate an invariant.
    Check(check::Options),
    /// Print a shareable link that opens a script in the web app.
    Link(link::Options),
    /// Run a script and print its events.
    Run(run::Options),
    /// Print the narration of a run, as the web app shows it.
    #[command(visible_alias = "narrate")]
    Tell(tell::Options),
    /// Print the tree of etcd functions that each step of a script calls.
    Calls(calls::Options),
    /// Answer a log puzzle: can these logs arise, who can win, and which entries are safe?
    ///
    /// The input is the logs as homework prints them. Each answer can be printed as a script that
    /// the simulator plays. See docs/puzzles.md.
    Solve(solve::Options),
    /// Write a printable worksheet with a different log puzzle per student, and its answer key.
    ///
    /// The output directory gets `worksheet.html`, `key.html`, each student's link in `links.csv`,
    /// and each puzzle as a black-and-white SVG in `figures/`. See docs/teaching.md.
    Worksheet(worksheet::Options),
    /// Serve the web app on localhost. No internet connection is needed.
    Serve(serve::Options),
    /// Fuzz the simulator with random runs and check every invariant.
    ///
    /// The last line of output reports the number of seeds, events and violations.
    #[command(visible_alias = "fuzz")]
    Swarm(swarm::Options),
    /// Search for a random run in which a condition holds, and write the shortest script found.
    Find(find::Options),
    /// Run a script and export its trace as a ShiViz log or as JSON Lines.
    Trace(trace::Options),
    /// Render one step of a script as an SVG, which an embed can show while it loads.
    Poster(poster::Options),
    /// Analyze the logs of an etcd cluster to find when and why it had no leader.
    Logs(logs::Options),
    /// Compare the Raft logs in the data directories of etcd members.
    ///
    /// The report shows where the logs diverge and which entries will be lost.
    Wal(wal::Options),
    /// Format scenario files.
    Fmt(fmt::Options),
    /// Print the script language reference (docs/script-language.md).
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
        Command::Solve(options) => solve::run(options),
        Command::Worksheet(options) => worksheet::run(options),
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
