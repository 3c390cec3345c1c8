//! The command *Cause a rejection*, which makes a follower's log diverge and plays the backoff.
mod caused;
#[cfg(test)]
mod tests;

use super::Commands;
use crate::i18n::{Locale, keys};
use crate::store::run::RunState;
use crate::store::run::playback::Focus;
use caused::SetUp;
use cluster::input::{Input, NodeInput};
use narration::StepReports;
use raft_core::ProgressState;
use what_if::rejection::{self as plan, Obstacle, Preparation};

pub(in crate::store) use caused::CausedRejection;

impl RunState {
    /// Returns what *Cause a rejection* did, if the current position is within its backoff.
    pub(in crate::store) fn caused_rejection(&self) -> Option<&CausedRejection> {
        let caused = self.user.demonstrations.caused_rejection.as_ref();
        caused.filter(|caused| caused.positions.contains(&self.position()))
    }

    /// Returns how *Cause a rejection* has changed the run, if its backoff starts at `position`.
    pub(crate) fn rejection_set_up(&self, position: usize, locale: Locale) -> Option<String> {
        let caused = self.caused_rejection().filter(|it| *it.positions.start() == position)?;
        Some(caused.sentences(locale).join(" "))
    }

    /// Remembers the writes among some `inputs` that are about to follow the current step.
    fn note_prepared_writes(&mut self, inputs: &[Input]) {
        for (position, input) in (self.position()..).zip(inputs) {
            if matches!(input, Input::Node(_, NodeInput::Propose { .. })) {
                self.user.demonstrations.prepared_writes.add(position, input.clone());
            }
        }
    }

    /// Returns the position at which the leader first moved `Next` back, if *Cause a rejection* has
    /// just finished playing.
    pub(crate) fn finished_backoff(&self) -> Option<usize> {
        let caused = self.caused_rejection()?;
        (self.position() == *caused.positions.end()).then_some(caused.backoff)
    }

    /// Returns whether `step` shows a log repair in which the `RejectHint` skipped no entries, in a
    /// run that the user has changed. The narration then adds a tip on when a hint helps. Returns
    /// `false` during another follower's backoff, because that one may be using a hint.
    pub(crate) fn has_missed_hint(&self, step: &StepReports) -> bool {
        if !self.user.has_input {
            return false;
        }
        let own_backoffs = step.reasons.iter().find_map(|reason| match *reason {
            keys::TOLD_BACK_SURE_WHY | keys::TOLD_BACK_ONE_WHY => Some(1),
            keys::TOLD_DROPS_WITHOUT_BACKOFF => Some(0),
            _ => None,
        });
        own_backoffs.is_some_and(|own| {
            let rows = self.lab().nodes().into_iter().flat_map(|node| node.progress);
            let backoffs =
                rows.filter(|row| row.state == ProgressState::Probe && row.rejections > 0);
            backoffs.count() <= own
        })
    }
}

impl Commands<'_> {
    /// Prepares diverged logs as one undoable command, and plays until they match again. If that is
    /// not possible, only shows a notice with the reason.
    pub(super) fn cause_rejection(&mut self) {
        if !self.begin_demonstration() {
            return;
        }
        let plan = match plan::plan(self.player.run.lab()) {
            Ok(plan) => plan,
            Err(obstacle) => {
                let key = match obstacle {
                    Obstacle::NotSimulated => keys::REJECTION_NOT_SIMULATED,
                    Obstacle::NoFollower => keys::REJECTION_NO_FOLLOWER,
                    Obstacle::Faults => keys::REJECTION_FAILED,
                };
                return self.decline(key, Vec::new());
            }
        };
        if !self.has_room_for(&plan.inputs) {
            return;
        }
        let leadership = |run: &RunState| plan::leader(run.lab()).map(|node| (node.id, node.term));
        let (had_faults, old_leadership) =
            (plan::has_faults(self.player.run.lab()), leadership(self.player.run));
        self.player.run.note_prepared_writes(&plan.inputs);
        self.apply_set_up(&plan.inputs, keys::ACTION_REJECTION);
        if !self.selection.is_users_own() {
            self.selection.select_leader(self.player.run);
        }
        let has_new_leader = leadership(self.player.run) != old_leadership;
        let (set_up, node) = match plan.preparation {
            Preparation::Repair if has_new_leader => (SetUp::RepairAfterElection, plan.follower),
            Preparation::Repair => (SetUp::Repair, plan.follower),
            Preparation::StaleTail { old_leader } => (SetUp::StaleTail, old_leader),
            Preparation::Lag => (SetUp::Lag, plan.follower),
        };
        let leader = leadership(self.player.run).map_or(0, |(id, _)| id);
        let start = self.player.run.position();
        let end = self.player.play_guided(Focus::Repairs, start + plan.steps_to_end);
        let caused = CausedRejection {
            set_up,
            has_ended_faults: had_faults && plan.preparation != Preparation::Repair,
            node,
            follower: plan.follower,
            leader,
            positions: start..=end,
            backoff: start + plan.steps_to_backoff,
        };
        // The user also needs time to read how the run got here.
        for sentence in caused.sentences(self.player.locale) {
            self.player.hold_for(&sentence);
        }
        self.player.run.user.demonstrations.caused_rejection = Some(caused);
    }
}
