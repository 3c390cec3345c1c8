//! The error type shared by etcd test scripts, scenarios and traces.
use crate::{Directive, Expected, closest_match, suggest};
use cluster::input::InputError;
use raft_core::texts;
use std::fmt;

/// Maximum number of errors reported for one file.
pub const ERROR_LIMIT: usize = 50;

/// An error that prevents a script from being parsed or from continuing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// The 1-based line.
    pub line: usize,
    /// The 1-based column in characters, if it is known.
    pub column: Option<usize>,
    /// What is wrong. It is boxed, so that a `Result` stays small.
    pub reason: Box<Reason>,
}

texts! {
    /// What is wrong with a line of a script.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Reason {
        /// An argument is invalid or missing.
        Syntax {
            /// What the command needs at this place.
            expected: Expected,
            /// The closest known word, if any is close enough.
            similar: Option<String>,
            /// The text that is there instead, or `None` at the end of the command.
            found: Option<String>,
        } => "expected {}, found {}",
            suggest(&expected.to_string(), similar.as_deref()),
            found.as_ref().map_or("the end of the command".to_owned(), |it| format!("`{it}`"));
        /// The line does not start with a command.
        UnknownCommand {
            /// The first word of the line.
            word: String,
            /// The closest command, if any is close enough.
            similar: Option<String>,
        } => "{}", suggest(&format!("unknown command `{word}`"), similar.as_deref());
        /// The cluster rejects a command.
        Rejected {
            /// The text of the command.
            command: String,
            /// Why the cluster rejects it.
            error: InputError,
        } => "`{command}` is not possible: {error}";
        /// A command refers to the leader while there is none.
        NoLeader {
            /// The text of the command.
            command: String,
        } => "`{command}` is not possible: there is no leader";
        /// A command has changed nothing.
        NoEffect {
            /// The text of the command.
            command: String,
        } => "`{command}` changes nothing";
        /// The condition of `run until` has not become true in time.
        NotReached {
            /// The text of the condition.
            condition: String,
            /// How long the command has waited.
            within_ms: u64,
            /// Says what is missing.
            unmet: String,
        } => "`{condition}` was not reached within {within_ms} ms: {unmet}";
        /// The condition of `expect` is false.
        DoesNotHold {
            /// The text of the condition.
            condition: String,
            /// Each function call in the condition, with its value.
            readings: Vec<(String, String)>,
        } => "`{condition}` does not hold: {}",
            Vec::from_iter(readings.iter().map(|(call, value)| format!("{call} is {value}"))).join(", ");
        /// A rare problem, which has only an English text.
        Other(text: String) => "{text}";
    }
}

impl From<String> for Reason {
    fn from(text: String) -> Self {
        Self::Other(text)
    }
}

impl From<&str> for Reason {
    fn from(text: &str) -> Self {
        Self::Other(text.to_owned())
    }
}

impl ScriptError {
    /// Creates an error for the command that starts at the 1-based `line`.
    pub fn new(line: usize, reason: impl Into<Reason>) -> Self {
        Self { line, column: None, reason: Box::new(reason.into()) }
    }

    /// Sets the 1-based column of the error, in characters.
    pub fn with_column(self, column: usize) -> Self {
        Self { column: Some(column), ..self }
    }

    /// Creates the error for an invalid or missing argument. `found` is `None` at the end of the
    /// command.
    pub fn unexpected(line: usize, column: usize, expected: Expected, found: Option<&str>) -> Self {
        let found = found.map(str::to_owned);
        Self::new(line, Reason::Syntax { expected, similar: None, found }).with_column(column)
    }

    /// Creates the error for a directive whose command is not in `names`.
    pub fn unknown_command(directive: &Directive, names: &[&str]) -> Self {
        let word = directive.command.clone();
        let similar = closest_match(&word, names.iter().copied());
        Self::new(directive.line, Reason::UnknownCommand { word, similar })
    }

    /// Subtracts `lines` from the line number, which never drops below 1.
    pub fn shifted_up(self, lines: usize) -> Self {
        Self { line: self.line.saturating_sub(lines).max(1), ..self }
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}", self.line)?;
        if let Some(column) = self.column {
            write!(f, ", column {column}")?;
        }
        write!(f, ": {}", self.reason)
    }
}

impl std::error::Error for ScriptError {}
