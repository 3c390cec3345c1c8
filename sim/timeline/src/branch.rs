//! Branches: alternative continuations of a run that were set aside.
use super::Inputs;
use cluster::input::Input;
use std::sync::Arc;

/// A continuation of the run that forks off the current branch.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// The name of the branch: `main`, `b1`, `b2` and so on.
    pub name: Arc<str>,
    /// The last position that this branch shares with the current branch.
    pub at: usize,
    /// The timeline's position when this branch was set aside. It can be later than `at`.
    pub left_at: usize,
    /// The named positions after `at`.
    pub(super) names: Vec<(Arc<str>, usize)>,
    /// The inputs after `at`. The list is never empty.
    pub(super) inputs: Inputs,
}

impl Branch {
    /// Creates a branch from the parts that the web app has saved. Returns `None` if there are no
    /// inputs.
    pub fn from_parts(
        name: Arc<str>,
        at: usize,
        left_at: usize,
        names: Vec<(Arc<str>, usize)>,
        inputs: Inputs,
    ) -> Option<Self> {
        (!inputs.is_empty()).then_some(Self { name, at, left_at, names, inputs })
    }

    /// Returns the named positions after the fork.
    pub fn names(&self) -> &[(Arc<str>, usize)] {
        &self.names
    }

    /// Returns the inputs after the fork.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// Returns the number of inputs after the fork, which is at least 1.
    #[allow(clippy::len_without_is_empty)]
    pub fn len(&self) -> usize {
        self.inputs.len()
    }

    /// Returns the first input after the fork that does more than let time pass.
    pub fn first_action(&self) -> Option<&Input> {
        self.inputs.interventions().next().map(|(_, input)| input)
    }

    /// Moves the fork back to position `at` by copying the inputs and names in between from the
    /// current branch. Does nothing if the fork is already at or before `at`.
    pub(super) fn move_fork_back(
        &mut self,
        at: usize,
        current_inputs: &Inputs,
        names: &[(Arc<str>, usize)],
    ) {
        if self.at <= at {
            return;
        }
        let shared = names.iter().filter(|(_, position)| (at + 1..=self.at).contains(position));
        self.names.extend(shared.cloned());
        self.inputs = current_inputs.slice_and_append(at, self.at, &self.inputs);
        self.at = at;
    }
}
