//! The error type of all commands. `main` prints the error that ends a command.
use crate::files::PathError;
use crate::outcome::Outcome;

/// The reason why a command, or the check of one file, did not succeed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum CliError {
    /// The input was read but did not pass. The string is the complete report.
    #[error("{0}")]
    Failed(String),
    /// An option cannot be used, or the output cannot be written.
    #[error("{0}")]
    Usage(String),
    /// A file cannot be read, or cannot be used as the options request.
    #[error(transparent)]
    Path(#[from] PathError),
    /// The path given with `--out` cannot be written.
    #[error("--out {0}")]
    Out(PathError),
}

impl CliError {
    /// Returns the outcome, and therefore the exit code, of a command that ends with this error.
    pub(crate) fn outcome(&self) -> Outcome {
        match self {
            Self::Failed(_) => Outcome::Failed,
            Self::Usage(_) | Self::Path(_) | Self::Out(_) => Outcome::UsageError,
        }
    }
}
