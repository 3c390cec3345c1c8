//! Replays the actions of a run at their virtual times, with one setting changed.

mod change;
mod roles;
#[cfg(test)]
mod tests;

pub use change::Change;

use crate::i18n::{Key, keys};
use crate::store::base::prefs::Depth;
use cluster::Cluster;
use cluster::input::{Input, InputError, NodeInput};
use history::HistoryReader;
use history::measurements::Measurements;
use roles::Roles;
use timeline::Timeline;
use timeline::lab::Lab;

/// The number of steps that are replayed between two redraws.
const STEPS_PER_PIECE: usize = 6_000;

pub(crate) struct Variation {
    /// The run with the other setting.
    pub run: Timeline,
    /// `None` until the replay has ended.
    pub measurements: Option<Measurements>,
    /// The actions that were impossible, such as the crash of a node that had panicked.
    pub skipped_count: usize,
    /// Whether the replay has ended early, at the limit of steps.
    pub is_cut_short: bool,
    original: Timeline,
    /// The remaining actions with their positions in the original. The next one is last.
    actions: Vec<(usize, Input)>,
    change: Change,
    roles: Roles,
    history: HistoryReader,
    depth: Depth,
}

impl Variation {
    /// Fails with the text that says why the run cannot be replayed.
    pub(super) fn new(original: &Timeline, change: Change, depth: Depth) -> Result<Self, Key> {
        let origin = original.origin().cluster().ok_or(keys::COMPARE_CLOCK_OFF)?;
        let actions = original.inputs().interventions().rev();
        let actions = Vec::from_iter(actions.map(|(at, input)| (at, input.clone())));
        if !origin.config().clock {
            return Err(keys::COMPARE_CLOCK_OFF);
        }
        actions.iter().rev().try_for_each(|(_, input)| check_repeatable(input))?;
        let cluster = change.apply_to_cluster(origin).ok_or(keys::COMPARE_INVALID)?;
        Ok(Variation {
            run: Timeline::new(Lab::Cluster(cluster)),
            measurements: None,
            skipped_count: 0,
            is_cut_short: false,
            original: original.clone(),
            actions,
            change,
            roles: Roles::default(),
            history: HistoryReader::default(),
            depth,
        })
    }

    pub(super) fn is_of(&self, run: &Timeline) -> bool {
        (run.branch_name(), run.len()) == (self.original.branch_name(), self.original.len())
    }

    pub(crate) fn percent(&self) -> u64 {
        self.run.lab().now_ms() * 100 / self.original.summary_at(usize::MAX).at_ms.max(1)
    }

    pub(super) fn advance(&mut self) {
        let goes_on = (0..STEPS_PER_PIECE).all(|_| self.step());
        let history = self.history.read(&self.run, self.depth, usize::MAX);
        if !goes_on {
            self.measurements = Some(history.measurements.clone());
        }
    }

    /// Applies one input. Returns `false` at the end.
    fn step(&mut self) -> bool {
        let position = self.actions.last().map_or(usize::MAX, |(at, _)| *at);
        let (lab, due_ms) = (self.run.lab(), self.original.summary_at(position).at_ms);
        let input = if lab.peek().is_some_and(|at_ms| at_ms <= due_ms) {
            Input::Next
        } else if lab.now_ms() < due_ms {
            Input::Wait { ms: due_ms - lab.now_ms() }
        } else if let Some((at, action)) = self.actions.pop() {
            self.original.seek(at);
            let [original, other] = [&self.original, &self.run].map(cluster_of);
            self.roles.translate(self.change.apply_to_input(action, original), original, other)
        } else {
            return false;
        };
        match self.run.push(input) {
            Ok(()) => {}
            Err(InputError::RunIsFull { .. }) => self.is_cut_short = true,
            Err(_) => self.skipped_count += 1,
        }
        !self.is_cut_short
    }
}

fn cluster_of(run: &Timeline) -> &Cluster {
    run.lab().cluster().expect("only a simulated cluster is replayed")
}

/// The other run has other messages and other stages.
fn check_repeatable(action: &Input) -> Result<(), Key> {
    match *action {
        Input::SetClock { on: false } => Err(keys::COMPARE_CLOCK_OFF),
        Input::Message(..) | Input::Node(_, NodeInput::Stage | NodeInput::ThreadStage { .. }) => {
            Err(keys::COMPARE_SINGLE_MESSAGES)
        }
        Input::Next
        | Input::Wait { .. }
        | Input::Node(..)
        | Input::Network(_)
        | Input::AddNode
        | Input::Set(_)
        | Input::AsyncWrites { .. }
        | Input::SetClock { .. }
        | Input::Load { .. } => Ok(()),
    }
}
