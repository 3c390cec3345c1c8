//! Runs other programs.

use crate::workspace::root;
use std::{
    env,
    process::{Command, ExitCode, Stdio},
};

use anyhow::{Context, Result, bail, ensure};

use crate::{page::target_dir, test_commands::Sweeps};

/// Returns a command for the cargo that started xtask, with the workspace root as its directory.
pub(crate) fn cargo() -> Command {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.current_dir(root());
    cargo
}

/// Returns the file name of npm or of a program that npm installs. On Windows these are batch
/// files, which [`Command`] does not find without their extension.
pub(crate) fn node_program(name: &str) -> String {
    node_program_on(env::consts::OS, name)
}

fn node_program_on(system: &str, name: &str) -> String {
    match system {
        "windows" => format!("{name}.cmd"),
        _ => name.to_owned(),
    }
}

/// Where the binaries of the workspace come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Binaries {
    /// They are built with the native tests. `cargo build` would compile their libraries again with
    /// different features.
    BuiltByTests(Sweeps),
    /// Each binary is built when it is needed.
    BuildOnDemand,
}

impl Binaries {
    /// Builds the binary `name` if necessary, and returns a command that runs it in the workspace
    /// root.
    pub(crate) fn command(self, name: &str) -> Result<Command> {
        let dir = match self {
            Self::BuiltByTests(sweeps) => {
                run(sweeps.native_tests().args(["--no-run", "--quiet"]))?;
                sweeps.binaries_dir()
            }
            Self::BuildOnDemand => {
                run(cargo().args(["build", "--quiet", "--workspace", "--bin", name]))?;
                target_dir().join("debug")
            }
        };
        let mut command = Command::new(dir.join(name));
        command.current_dir(root());
        Ok(command)
    }
}

/// Runs a command, and returns an error unless it succeeds.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| start_failure_message(command))?;
    if status.success() {
        Ok(())
    } else {
        bail!("this command failed with {status}:\n  {}", command_line(command))
    }
}

/// Combines the results of independent commands into one that has all their errors.
pub(crate) fn all(results: impl IntoIterator<Item = Result<()>>) -> Result<()> {
    let errors = results.into_iter().filter_map(Result::err);
    let errors: Vec<_> = errors.map(|error| format!("{error:#}")).collect();
    ensure!(errors.is_empty(), "{}", errors.join("\n"));
    Ok(())
}

/// Runs a command and returns its exit code.
pub(crate) fn exit_code(command: &mut Command) -> Result<ExitCode> {
    let status = command.status().with_context(|| start_failure_message(command))?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}

/// Runs a command and returns its stdout. Fails unless the command succeeds.
pub(crate) fn output(command: &mut Command) -> Result<String> {
    let output =
        command.stdin(Stdio::null()).output().with_context(|| start_failure_message(command))?;
    if !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        bail!("this failed:\n  {}\n{errors}", command_line(command));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Whether a program is installed, which is tested by running it with `--version`.
pub(crate) fn is_installed(program: impl AsRef<std::ffi::OsStr>) -> bool {
    output(Command::new(program).arg("--version")).is_ok()
}

fn start_failure_message(command: &Command) -> String {
    format!("cannot start this command:\n  {}", command_line(command))
}

/// Returns the program and arguments of a command, separated by spaces.
pub(crate) fn command_line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let words: Vec<_> = words.map(|word| word.to_string_lossy()).collect();
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn npm_is_a_batch_file_only_on_windows() {
        assert_eq!(node_program_on("windows", "npm"), "npm.cmd");
        assert_eq!(node_program_on("linux", "npm"), "npm");
    }
}
