//! The example of each branch of the source: a run and a call in which the branch runs.
#[cfg(test)]
mod tests;

use crate::tables::{self, Table};
use i18n::Locale;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    pub run: ExampleRun,
    /// The position after the step that makes the call.
    pub position: usize,
    /// The number of calls of the function that precede it in that step.
    pub occurrence: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExampleRun {
    /// The ID of a built-in scenario.
    Scenario(&'static str),
    /// The text of a script that exists only for its branches.
    Script(&'static str),
}

/// Returns the example of the branch at `index` among those of a function. Returns `None` if the
/// table has only the reason why there is none, or has not been fetched.
pub fn of_branch(function: &str, index: usize) -> Option<Example> {
    let cell = item(&format!("{function} {index}"))?;
    let [kind, name, position, occurrence] = Vec::from_iter(cell.split(' '))[..] else {
        return None;
    };
    let run = match kind {
        "scenario" => ExampleRun::Scenario(name),
        _ => ExampleRun::Script(item(&format!("script {name}"))?),
    };
    Some(Example { run, position: position.parse().ok()?, occurrence: occurrence.parse().ok()? })
}

fn item(key: &str) -> Option<&'static str> {
    tables::get(Table::Examples, Locale::EN, key)
}
