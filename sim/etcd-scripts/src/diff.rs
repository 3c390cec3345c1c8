//! Types for comparing the actual output of a script with its recorded output.
use crate::Directive;
use crate::ScriptError;
use std::sync::Arc;

/// The first command of a script whose output differs from the recorded output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The 1-based line of the command.
    pub line: usize,
    /// The command as written.
    pub command: Arc<str>,
    /// The recorded output.
    pub expected: Arc<str>,
    /// The output that the command produced.
    pub actual: Arc<str>,
    /// The error in the command, if any. Either the error stopped the script, or `actual` is the
    /// message that etcd prints for it.
    pub error: Option<ScriptError>,
}

/// The output of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandOutput {
    /// The output text, possibly without a final line feed.
    pub text: String,
    /// The error in the command, if `text` is an error message of etcd's test driver.
    pub fault: Option<ScriptError>,
}

impl CommandOutput {
    /// Creates the output of a valid command.
    pub fn ok(text: String) -> Self {
        Self { text, fault: None }
    }

    /// Creates the output of an invalid command, for which etcd prints `text`. `names` lists the
    /// valid commands, from which a suggestion is chosen.
    pub fn error(directive: &Directive, text: &str, names: &[&str]) -> Self {
        Self { text: text.to_string(), fault: Some(diagnose(directive, text, names)) }
    }

    /// Returns the text as it is recorded in a script, with a final line feed.
    pub fn recorded(&self) -> String {
        if self.text.ends_with('\n') { self.text.clone() } else { format!("{}\n", self.text) }
    }
}

/// The output of etcd's test driver for an unknown command.
pub(crate) const UNKNOWN_COMMAND: &str = "unknown command";

/// Returns the error that most likely caused etcd to print `output`: a missing `----`, an unknown
/// command, or else `output` itself. No command takes more than one line of input, so a longer
/// input means that a `----` is missing.
fn diagnose(directive: &Directive, output: &str, names: &[&str]) -> ScriptError {
    if let Some(missing) = missing_separator(directive, 1) {
        return missing;
    }
    if output == UNKNOWN_COMMAND {
        return ScriptError::unknown_command(directive, names);
    }
    ScriptError::new(directive.line, output)
}

/// Returns an error about a missing `----` if the directive has more than `allowed` non-blank lines
/// of input.
pub(crate) fn missing_separator(directive: &Directive, allowed: usize) -> Option<ScriptError> {
    let mut lines = directive.input.lines().filter(|line| !line.trim().is_empty());
    let mut after = &*directive.text;
    for _ in 0..allowed {
        after = lines.next()?;
    }
    let found = lines.next()?;
    let reason = format!("expected `----` after `{after}`, found `{found}`");
    Some(ScriptError::new(directive.line, reason))
}
