//! `raftglass man`: generates man pages from the help.
use crate::error::CliError;
use crate::outcome::{EXIT_CODES, Outcome};
use crate::{examples, files, out_dir};
use clap::{Args, Command};
use clap_mangen::Man;
use clap_mangen::roff::{Roff, roman};
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The command whose page is printed. The default is the main page, raftglass(1).
    #[arg(conflicts_with = "out")]
    command: Option<String>,
    /// Write the pages of all commands to this directory. It is created if it does not exist. If it
    /// already has one of the pages, nothing is written.
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
}

/// Prints one page of `cli`, or writes all of them.
pub(crate) fn run(options: &Options, cli: Command) -> Result<Outcome, CliError> {
    let mut cli = cli.disable_help_subcommand(true);
    // This gives the subcommands their full names and the global options.
    cli.build();
    if let Some(dir) = &options.out {
        write_all(&cli, dir).map_err(CliError::Out)?;
        return Ok(Outcome::Passed);
    }
    let command = match &options.command {
        None => &cli,
        Some(name) => cli.find_subcommand(name).ok_or_else(|| {
            let names = Vec::from_iter(cli.get_subcommands().map(Command::get_name));
            let (names, name) = (names.join(", "), bilingual::escape_controls(name));
            CliError::Usage(format!("expected one of {names}, found `{name}`"))
        })?,
    };
    print!("{}", page(command));
    Ok(Outcome::Passed)
}

fn write_all(cli: &Command, dir: &Path) -> Result<(), files::PathError> {
    let commands = [cli].into_iter().chain(cli.get_subcommands());
    let file = |command: &Command| (Man::new(command.clone()).get_filename(), page(command));
    let pages = Vec::from_iter(commands.map(file));
    out_dir::write_all(dir, &pages)?;
    println!("wrote {} man pages to {}", pages.len(), files::name(dir));
    Ok(())
}

/// Returns the man page of a command as roff.
fn page(command: &Command) -> String {
    // clap_mangen would join the lines after the options into one paragraph.
    let man = Man::new(command.clone().after_help(None::<&str>))
        .source(concat!("raftglass ", env!("CARGO_PKG_VERSION")))
        // clap_mangen omits an empty date, which would shift the other fields of the title.
        .date(" ");
    let mut page = Vec::new();
    man.render(&mut page).expect("writing to memory cannot fail");
    let exit_codes = EXIT_CODES.lines().skip(1).map(str::to_owned);
    String::from_utf8_lossy(&page).into_owned()
        + &preformatted("EXAMPLES", examples::lines(command.get_name()))
        + &preformatted("EXIT STATUS", exit_codes)
}

/// Returns a section whose line breaks are kept.
fn preformatted(heading: &str, lines: impl Iterator<Item = String>) -> String {
    let mut roff = Roff::new();
    roff.control("SH", [heading]).control("nf", []);
    for line in lines {
        roff.text([roman(line)]);
    }
    roff.control("fi", []).render()
}
