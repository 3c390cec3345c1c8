//! Inputs that the app has made on its own, which the timeline does not tell from the user's.

use crate::store::base::lines::{LineWriter, Lines};
use cluster::input::Input;
use timeline::Timeline;

/// Inputs of any branch, each with the position before it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::store) struct PlacedInputs(Vec<(usize, Input)>);

impl PlacedInputs {
    pub(crate) fn add(&mut self, position: usize, input: Input) {
        // A branch that has been played again can repeat an input.
        if !self.0.iter().rev().any(|it| it.0 == position && it.1 == input) {
            self.0.push((position, input));
        }
    }

    /// Iterates over those that the current branch of `run` has.
    pub(crate) fn on_branch<'a>(
        &'a self,
        run: &'a Timeline,
    ) -> impl Iterator<Item = &'a (usize, Input)> {
        self.0.iter().filter(|(at, input)| run.inputs().get(*at).as_ref() == Some(input))
    }

    pub(super) fn keep_branch(&mut self, run: &Timeline) {
        self.0 = self.on_branch(run).cloned().collect();
    }

    pub(crate) fn write(&self, name: &str, lines: &mut LineWriter) {
        for (at, input) in &self.0 {
            lines.value(name, &format_args!("{at} {}", script::command_text(input)));
        }
    }

    pub(crate) fn read(name: &str, lines: Lines) -> Self {
        let placed = |value: &str| {
            let (at, command) = value.split_once(' ')?;
            Some((at.parse().ok()?, script::parse_command_text(command)?))
        };
        PlacedInputs(lines.values(name).filter_map(placed).collect())
    }
}
