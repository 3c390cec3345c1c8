//! The example of each branch of the source: a run and a call in which the branch runs.
#[cfg(test)]
mod tests;

use crate::tables::{self, Table};
use i18n::Locale;

/// What the table has for a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    Example(Example),
    Missing(Reason),
}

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

/// Why a branch has no example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// Only an application that misuses the library gets there.
    Misuse,
    /// The branch guards against a state that a correct run never has.
    Guard,
    /// The simulator's application does not use the feature.
    NotSimulated,
    /// The branch can run, but no script is known that gets there.
    Unreached,
}

impl Reason {
    fn from_name(name: &str) -> Option<Self> {
        match name {
            "misuse" => Some(Self::Misuse),
            "guard" => Some(Self::Guard),
            "not-simulated" => Some(Self::NotSimulated),
            "unreached" => Some(Self::Unreached),
            _ => None,
        }
    }
}

/// Looks up the branch at `index` among those of a function. Returns `None` until the table has
/// been fetched.
pub fn listing(function: &str, index: usize) -> Option<Listing> {
    tables::texts(Table::Examples, Locale::EN)?;
    // The table lacks the functions that only etcd's test scripts call.
    let Some(cell) = item(&format!("{function} {index}")) else {
        return Some(Listing::Missing(Reason::NotSimulated));
    };
    match Vec::from_iter(cell.split(' '))[..] {
        [kind, name, position, occurrence] => {
            let run = match kind {
                "scenario" => ExampleRun::Scenario(name),
                _ => ExampleRun::Script(item(&format!("script {name}"))?),
            };
            let (position, occurrence) = (position.parse().ok()?, occurrence.parse().ok()?);
            Some(Listing::Example(Example { run, position, occurrence }))
        }
        _ => Reason::from_name(cell).map(Listing::Missing),
    }
}

fn item(key: &str) -> Option<&'static str> {
    tables::get(Table::Examples, Locale::EN, key)
}
