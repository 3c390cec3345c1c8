//! The `raftglass` command-line tool.

/// Like the standard `print!`, but escapes control characters and never panics.
macro_rules! print {
    ($($part:tt)*) => { $crate::output::print(&format!($($part)*)) };
}

/// Like the standard `println!`, but escapes control characters and never panics.
macro_rules! println {
    ($($part:tt)*) => { print!("{}\n", format_args!($($part)*)) };
}

/// Like the standard `eprintln!`, but escapes control characters and never panics.
macro_rules! eprintln {
    ($($part:tt)*) => { $crate::output::eprint(&format!("{}\n", format_args!($($part)*))) };
}

mod class_list;
mod commands;
mod error;
mod etcd_script;
mod examples;
mod files;
mod initial_logs;
mod interrupt;
mod language;
mod out_dir;
mod out_file;
mod out_of_memory;
mod outcome;
mod output;
mod panics;
mod progress;
mod scenarios;
mod script;
mod seeds;
mod table;
mod wildcards;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use commands::{
    calls, check, completions, conformance, find, fmt, link, logs, man, poster, questions, run,
    serve, solve, swarm, tell, trace, wal, worksheet,
};
use error::CliError;
use language::LanguageOption;
use outcome::{EXIT_CODES, Outcome};
use std::process::ExitCode;

/// The help is wrapped at this many columns, or at the width of a narrower terminal.
const MAX_HELP_WIDTH: usize = 100;

/// Lists a global option after the options of the command.
const GLOBAL_OPTION_ORDER: usize = 100;

/// A simulator and visualizer for etcd's Raft library.
#[derive(Debug, Parser)]
// Without `bin_name`, the usage line would show `raftglass.exe` on Windows.
#[command(name = "raftglass", bin_name = "raftglass", version, max_term_width = MAX_HELP_WIDTH)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// The language of `tell`, `solve`, `worksheet`, `logs` and `wal`: English or Chinese. The
    /// other commands always print English.
    #[arg(
        long,
        global = true,
        value_enum,
        default_value_t = LanguageOption::En,
        display_order = GLOBAL_OPTION_ORDER
    )]
    language: LanguageOption,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run etcd test scripts and compare their output with the recorded output.
    Conformance(conformance::Options),
    /// Validate scenarios, lessons, links and traces.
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
    /// Print the narration of a run, in the sentences of the web app.
    Tell(tell::Options),
    /// Print the tree of etcd functions that each step of a script calls.
    Calls(calls::Options),
    /// Print the questions that Predict can ask about a scenario, with their answers.
    ///
    /// Each line also has the wrong answers that common misconceptions lead to.
    Questions(questions::Options),
    /// Answer a log puzzle: can these logs arise, who can win, and which entries are safe?
    ///
    /// The input lists the terms in each log, such as `n1: 1 1 2`. `solve` can also print an
    /// example run as a script. See docs/puzzles.md.
    Solve(solve::Options),
    /// Write a printable worksheet with a different log puzzle per student, and its answer key.
    ///
    /// The output directory gets `worksheet.html`, `key.html`, each student's link in `links.csv`,
    /// and each puzzle as a black-and-white SVG in `figures/`. See docs/teaching.md.
    Worksheet(worksheet::Options),
    /// Serve the web app on localhost. No internet connection is needed.
    Serve(serve::Options),
    /// Fuzz the simulator with random runs and check the invariants.
    ///
    /// The last line of stdout reports the number of seeds, events and violations.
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
    /// The report shows where the logs diverge and which entries are at risk.
    Wal(wal::Options),
    /// Format scenario files.
    Fmt(fmt::Options),
    /// Print the script language reference (docs/script-language.md).
    Reference,
    /// Print a completion script for a shell.
    Completions(completions::Options),
    /// Print a man page, or write the pages of all commands to a directory.
    Man(man::Options),
}

/// Returns the definition of the command line, with examples and exit codes in every help, and the
/// built-in scenarios in the main help.
fn definition() -> clap::Command {
    let with_footer = |command: clap::Command, first: &str| {
        let lines = examples::lines(command.get_name());
        let examples: String = lines.map(|line| format!("  {line}\n")).collect();
        command.after_help(format!("{first}Examples:\n{examples}\n{EXIT_CODES}"))
    };
    with_footer(Cli::command(), &scenarios::help()).mut_subcommands(|it| with_footer(it, ""))
}

/// Prints the help, the version or an argument error. clap's own printing would ignore a full disk,
/// and would not escape the arguments that it quotes.
fn print_parse_result(error: &clap::Error) -> Outcome {
    let text = error.render().to_string();
    if error.use_stderr() {
        for line in text.lines() {
            eprintln!("{}", bilingual::escape_controls(line));
        }
        Outcome::UsageError
    } else {
        print!("{text}");
        Outcome::Passed
    }
}

fn main() -> ExitCode {
    let matches = definition().try_get_matches_from(wildcards::arguments());
    let outcome = match matches.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => dispatch(&cli).unwrap_or_else(|error| {
            eprintln!("{error}");
            error.outcome()
        }),
        Err(error) => print_parse_result(&error),
    };
    if let Some(error) = output::write_error() {
        eprintln!("cannot write to stdout: {error}");
        return Outcome::UsageError.into();
    }
    outcome.into()
}

fn dispatch(cli: &Cli) -> Result<Outcome, CliError> {
    match &cli.command {
        Command::Conformance(options) => Ok(conformance::run(options)),
        Command::Check(options) => check::run(options),
        Command::Link(options) => link::run(options),
        Command::Run(options) => run::run(options),
        Command::Tell(options) => tell::run(options, cli.language.into()),
        Command::Calls(options) => calls::run(options),
        Command::Questions(options) => questions::run(options),
        Command::Solve(options) => solve::run(options, cli.language.into()),
        Command::Worksheet(options) => worksheet::run(options, cli.language.into()),
        Command::Serve(options) => serve::run(options),
        Command::Swarm(options) => swarm::run(options),
        Command::Find(options) => find::run(options),
        Command::Trace(options) => trace::run(options),
        Command::Poster(options) => poster::run(options),
        Command::Logs(options) => logs::run(options, cli.language.into()),
        Command::Wal(options) => wal::run(options, cli.language.into()),
        Command::Fmt(options) => Ok(fmt::run(options)),
        Command::Completions(options) => Ok(completions::run(options, definition())),
        Command::Man(options) => man::run(options, definition()),
        Command::Reference => {
            print!("{}", ::script::reference());
            Ok(Outcome::Passed)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::error::ErrorKind;

    /// Returns the arguments of each call of `raftglass` in a shell command line.
    fn calls(line: &str) -> Vec<Vec<&str>> {
        let line = line.trim_end_matches(")\"");
        let calls = line.split("raftglass ").skip(1).map(|call| {
            let call = call.split(['|', '<', '>']).next().unwrap_or_default();
            let mut args = vec!["raftglass"];
            for (at, part) in call.split('"').enumerate() {
                match at % 2 {
                    0 => args.extend(part.split_whitespace()),
                    _ => args.push(part),
                }
            }
            args
        });
        calls.collect()
    }

    #[test]
    fn every_command_has_examples_with_valid_arguments() {
        let cli = definition();
        cli.clone().debug_assert();
        for command in cli.get_subcommands() {
            let name = command.get_name();
            let call = format!("raftglass {name}");
            let mut lines = examples::lines(name);
            assert!(lines.any(|line| line.contains(&call)), "{name}");
        }
        for (_, _, line) in examples::EXAMPLES {
            let calls = calls(line);
            assert!(!calls.is_empty(), "{line}");
            for args in calls {
                if let Err(error) = cli.clone().try_get_matches_from(args) {
                    assert_eq!(error.kind(), ErrorKind::DisplayHelp, "{line}: {error}");
                }
            }
        }
    }
}
