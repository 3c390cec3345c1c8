//! Compares the probe strategies on one backoff, and the current run with another branch or with
//! one setting changed.
mod backoff;
pub mod variation;

use super::RunState;
use crate::i18n::Key;
use crate::store::base::prefs::Depth;
use timeline::Timeline;
use variation::{Change, Variation};

/// The results of comparisons. They are discarded when the run or the branch changes.
#[derive(Default)]
pub struct Comparison {
    /// The branch that is shown next to the current run.
    pub branch: Option<ComparedBranch>,
    /// The changed setting, with its run or the reason why there is none.
    pub(crate) setting: Option<(Change, Result<Box<Variation>, Key>)>,
}

impl Comparison {
    pub(crate) fn is_replaying(&self) -> bool {
        matches!(&self.setting, Some((_, Ok(variation))) if variation.measurements.is_none())
    }

    pub(in crate::store) fn continue_replay(&mut self) {
        if let Some((_, Ok(variation))) = &mut self.setting {
            variation.advance();
        }
    }
}

/// A branch that is shown next to the current run.
#[derive(Clone)]
pub struct ComparedBranch {
    /// The index among the branches of the current run.
    pub index: usize,
    /// The branch's own timeline, which follows the current position.
    pub timeline: Box<Timeline>,
}

impl RunState {
    /// Shows the branch with this index next to the current run. `None` ends the comparison.
    pub(in crate::store) fn compare_branch(&mut self, branch: Option<usize>) {
        self.panels.comparison.branch = branch.and_then(|index| {
            let timeline = Box::new(self.timeline.on_branch(index)?);
            Some(ComparedBranch { index, timeline })
        });
        self.sync_comparison();
    }

    pub(in crate::store) fn compare_setting(&mut self, change: Option<Change>, depth: Depth) {
        let start = |change| (change, Variation::new(&self.timeline, change, depth).map(Box::new));
        self.panels.comparison.setting = change.map(start);
    }

    /// Moves the compared branch to the current position, simulating further if necessary. Ends the
    /// comparison of a setting if the run has changed, because both runs must have the same
    /// actions.
    pub(super) fn sync_comparison(&mut self) {
        self.panels
            .comparison
            .setting
            .take_if(|(_, it)| it.as_ref().is_ok_and(|it| !it.is_of(&self.timeline)));
        let position = self.position();
        if let Some(ComparedBranch { timeline, .. }) = &mut self.panels.comparison.branch {
            while timeline.len() < position && timeline.step() {}
            timeline.seek(position);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::action::{Client, Run, Time};
    use crate::store::Store;
    use cluster::input::{Input, NodeInput};

    #[test]
    fn a_compared_branch_follows_the_position() {
        let mut store = Store::with_scenario("first-light");
        let fork = store.position();
        store.reduce(Client::ProposeDraft);
        store.repeat(30, Time::Step);
        store.reduce(Time::Seek(fork));
        store.reduce(Input::Node(2, NodeInput::Crash));
        store.reduce(Run::CompareBranch(Some(0)));
        // Step past the recorded end of the compared branch.
        for _ in 0..90 {
            store.reduce(Time::Step);
            let compared = store.run.panels.comparison.branch.as_ref();
            let branch = compared.expect("a branch is being compared");
            assert_eq!(branch.timeline.position(), store.position());
        }
    }
}
