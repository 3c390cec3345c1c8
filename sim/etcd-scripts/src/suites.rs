//! etcd's two small data-driven suites, for quorum decisions and membership changes. Their commands
//! are computations that need no cluster, and each prints a result.
//!
//! Source: `quorum/datadriven_test.go` and `confchange/datadriven_test.go`.
mod confchange;
mod quorum;

use crate::Directive;
use crate::{CommandOutput, Difference, ScriptError};
use std::sync::Arc;

/// The suite that a script belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suite {
    /// Commit indexes and votes.
    Quorum,
    /// Membership changes.
    ConfChange,
}

/// Runs a script and returns its first difference from the recorded output, or `None` if there is
/// none. Fails if any command is invalid, without comparing any output.
pub fn verify(
    suite: Suite,
    directives: &[Directive],
) -> Result<Option<Box<Difference>>, ScriptError> {
    let outputs = run_all(suite, directives)?;
    let differs = |(directive, output): (&Directive, CommandOutput)| {
        let (expected, actual) = (directive.expected.clone()?, output.recorded());
        (*expected != actual).then(|| {
            Box::new(Difference {
                line: directive.line,
                command: directive.text.clone(),
                expected,
                actual: Arc::from(actual),
                error: output.fault,
            })
        })
    };
    Ok(directives.iter().zip(outputs).find_map(differs))
}

/// Runs a script and returns the output of every command. Each output ends in a newline.
pub fn outputs(suite: Suite, directives: &[Directive]) -> Result<Vec<String>, ScriptError> {
    let outputs = run_all(suite, directives)?;
    Ok(outputs.iter().map(CommandOutput::recorded).collect())
}

/// Runs every command of a script in `suite` and returns their results.
fn run_all(suite: Suite, directives: &[Directive]) -> Result<Vec<CommandOutput>, ScriptError> {
    match suite {
        Suite::Quorum => quorum::run_all(directives),
        Suite::ConfChange => confchange::run_all(directives),
    }
}
