//! Results and exit codes of commands.
use std::fmt::Display;
use std::process::ExitCode;

/// The meaning of the exit codes, for the help.
pub const EXIT_CODES: &str = "\
Exit codes:
    0  all is well
    1  something failed: a check, an expectation, an invariant; or nothing was found
    2  the command was not understood, or what it names cannot be read or written
  130  interrupted, and nothing had failed until then";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passed = 0,
    /// A check failed, or nothing was found.
    Failed = 1,
    /// An option is invalid, or a file or folder cannot be read or written.
    Impossible = 2,
    /// Interrupted before any failure.
    Interrupted = 130,
}

impl Outcome {
    pub fn of(passed: bool) -> Self {
        match passed {
            true => Self::Passed,
            false => Self::Failed,
        }
    }

    /// Prints how many checks passed and failed.
    pub fn counted(results: &[bool]) -> Self {
        let failed = results.iter().filter(|passed| !**passed).count();
        println!("{} passed, {failed} failed", results.len() - failed);
        Self::of(failed == 0)
    }

    /// Prints the reason to stderr.
    pub fn because(self, reason: impl Display) -> Self {
        eprintln!("{reason}");
        self
    }
}

impl From<Outcome> for ExitCode {
    fn from(outcome: Outcome) -> Self {
        Self::from(outcome as u8)
    }
}
