//! etcd's two small data-driven suites, for quorum decisions and membership changes. Their commands
//! are computations that need no cluster, and each prints a result.
//!
//! Source: `quorum/datadriven_test.go` and `confchange/datadriven_test.go`.
mod confchange;
mod quorum;

use datadriven::Directive;
use datadriven::{Answer, Difference, ScriptError};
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
pub fn judge(
    suite: Suite,
    directives: &[Directive],
) -> Result<Option<Box<Difference>>, ScriptError> {
    let answers = answers(suite, directives)?;
    let differs = |(directive, answer): (&Directive, Answer)| {
        let (expected, actual) = (directive.expected.clone()?, answer.recorded());
        (*expected != actual).then(|| {
            Box::new(Difference {
                line: directive.line,
                command: directive.text.clone(),
                expected,
                actual: Arc::from(actual),
                error: answer.fault,
            })
        })
    };
    Ok(directives.iter().zip(answers).find_map(differs))
}

/// Runs a script and returns the output of every command. Each output ends in a newline.
pub fn outputs(suite: Suite, directives: &[Directive]) -> Result<Vec<String>, ScriptError> {
    let answers = answers(suite, directives)?;
    Ok(answers.iter().map(Answer::recorded).collect())
}

fn answers(suite: Suite, directives: &[Directive]) -> Result<Vec<Answer>, ScriptError> {
    match suite {
        Suite::Quorum => quorum::answers(directives),
        Suite::ConfChange => confchange::answers(directives),
    }
}
