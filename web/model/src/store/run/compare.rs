//! Compares the three probe strategies on the same logs, and the current run with another branch
//! or with one setting changed.
pub mod variation;

use super::RunState;
use super::selection::Selection;
use crate::i18n::{Key, keys};
use crate::store::base::prefs::Depth;
use narration::Matter;
use timeline::Timeline;
use variation::{Change, Variation};
use what_if::strategies::{self, BackoffComparison, Search};

/// The results of comparisons. They are discarded when the run or the branch changes.
#[derive(Default)]
pub struct Comparison {
    /// The backoff under each strategy, if the last comparison found one.
    pub backoff: Option<BackoffComparison>,
    /// How many times the strategies have been compared.
    pub replay_count: u32,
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

    /// Returns whether the strategies have not been compared since the run or the branch changed.
    pub(in crate::store) fn is_pending(&self) -> bool {
        self.replay_count == 0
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
    /// Replays the backoff under each probe strategy. The current run does not move.
    pub(in crate::store) fn replay_backoff(&mut self, selection: &Selection, depth: Depth) {
        let selected = selection
            .node
            .filter(|node| selection.is_user_selected && self.leader() != Some(*node));
        let step = self.describe_step(depth);
        let is_probing = step.headline == keys::TOLD_PROBE_SENT;
        let narrated = match step.subject.matter {
            Matter::Log(follower) => Some(follower),
            _ => None,
        };
        let searches = |follower| {
            let (latest, upcoming) = (Search::Latest(follower), Search::Upcoming(follower));
            if is_probing { [upcoming, latest] } else { [latest, upcoming] }
        };
        let compare = |search| strategies::compare(&self.timeline, search);
        let compare_for = |follower| searches(follower).into_iter().find_map(compare);
        self.panels.comparison.backoff = selected
            .and_then(|follower| compare_for(Some(follower)))
            .or_else(|| compare_for(Some(narrated?)))
            .or_else(|| compare_for(None));
        self.panels.comparison.replay_count += 1;
    }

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
    use super::*;
    use crate::action::{Client, Command, Panel, Run, Select, Time, View};
    use crate::store::Store;
    use cluster::input::{Input, NodeInput};
    use raft_core::NodeId;

    /// Compares the strategies and returns the number of rejections under each.
    fn rejections(store: &mut Store) -> Vec<usize> {
        store.reduce(Run::CompareStrategies);
        let backoff = store.run.panels.comparison.backoff.iter();
        let replays = backoff.flat_map(|backoff| &backoff.replays);
        replays.map(|replay| replay.rejections.len()).collect()
    }

    #[test]
    fn better_reject_hints_repair_figure_7_with_fewer_rejections() {
        let mut store = Store::with_scenario("figure-7");
        assert_eq!(rejections(&mut store).len(), 3, "the opening looks ahead");
        store.repeat(300, Time::Step);
        store.reduce(Select::Node(Some(6)));
        assert_eq!(rejections(&mut store), [5, 3, 1]);
    }

    fn compared_follower(store: &mut Store) -> NodeId {
        store.reduce(Run::CompareStrategies);
        let backoff = store.run.panels.comparison.backoff.as_ref();
        backoff.expect("the run has a backoff").follower
    }

    #[test]
    fn the_narrated_follower_is_compared_unless_another_is_selected() {
        let mut store = Store::with_options(&[("scenario", "figure-7"), ("call", "MaybeDecrTo")]);
        assert_eq!(compared_follower(&mut store), 3);
        store.reduce(Select::Node(Some(6)));
        assert_eq!(compared_follower(&mut store), 6);
    }

    #[test]
    fn every_probe_and_rejection_of_figure_7_compares_the_narrated_follower() {
        let mut store = Store::with_scenario("figure-7");
        let mut checked = 0;
        for _ in 0..150 {
            store.reduce(Time::Step);
            let step = store.run.describe_step(store.screen().depth());
            if let keys::TOLD_PROBE_SENT | keys::TOLD_TOO_SHORT | keys::TOLD_BACK = step.headline {
                let headline = step.headline_text(store.locale());
                let follower = format!("n{}", compared_follower(&mut store));
                assert!(headline.contains(&follower), "{follower}: {headline}");
                checked += 1;
            }
        }
        assert!(checked > 5, "{checked}");
    }

    #[test]
    fn every_moment_of_a_backoff_in_free_play_gives_the_same_comparison() {
        for (probe, expected) in [("decrement", [4, 3, 1]), ("term-hint", [4, 4, 1])] {
            let mut store = Store::with_options(&[("probe", probe)]);
            store.reduce(Command::CauseRejection);
            let start = store.position();
            store.watch_playback();
            for position in start..=store.position() {
                store.reduce(Time::Seek(position));
                let lab = store.lab().clone();
                assert_eq!(rejections(&mut store), expected, "{probe} at {position}");
                assert!(*store.lab() == lab);
            }
        }
    }

    #[test]
    fn opening_the_panel_compares_and_an_undo_updates_it() {
        let mut store = Store::fresh();
        store.reduce(Command::CauseRejection);
        store.watch_playback();
        store.reduce(View::Open(Panel::Compare));
        assert!(store.run.panels.comparison.backoff.is_some());
        store.reduce(Run::Undo);
        assert_eq!(store.run.panels.comparison.backoff, None);
    }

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
