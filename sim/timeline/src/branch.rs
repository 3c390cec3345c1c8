//! Alternative futures.
use super::Inputs;
use cluster::input::Input;
use std::sync::Arc;

/// A future that the current line no longer has.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// Its name: `main`, `b1`, `b2`…
    pub name: Arc<str>,
    /// The last position that it shares with the current line.
    pub at: usize,
    /// The reader's position when it was set aside; may be beyond `at`.
    pub left_at: usize,
    /// Named positions after `at`.
    pub(super) names: Vec<(Arc<str>, usize)>,
    /// The inputs after `at`; never empty.
    pub(super) inputs: Inputs,
}

impl Branch {
    /// Number of inputs after the shared past; at least 1.
    #[allow(clippy::len_without_is_empty)]
    pub fn len(&self) -> usize {
        self.inputs.len()
    }

    /// Its first input other than [`Input::Next`].
    pub fn first_action(&self) -> Option<&Input> {
        self.inputs.actions().next().map(|(_, input)| input)
    }

    /// Moves the fork back to `at`, if it is later, by copying the part of `line` between.
    pub(super) fn fork_at(&mut self, at: usize, line: &Inputs, names: &[(Arc<str>, usize)]) {
        if self.at <= at {
            return;
        }
        let shared = names
            .iter()
            .filter(|(_, position)| (at + 1..=self.at).contains(position));
        self.names.extend(shared.cloned());
        self.inputs = line.joined(at, self.at, &self.inputs);
        self.at = at;
    }
}
