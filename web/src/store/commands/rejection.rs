//! The command *Cause a rejection*, which makes a follower's log diverge and plays the backoff.
mod plan;
#[cfg(test)]
mod tests;

use super::rehearsal::{MAX_WAIT_STEPS, has_caught_up};
use super::rejection_notice;
use crate::action::Run;
use crate::i18n::{Sentence, keys};
use crate::store::Store;
use crate::store::notice::Offer;
use crate::store::playback::Focus;
use cluster::input::InputError;
use plan::{Obstacle, Preparation};
use raft_core::ProgressState;
use story::StepDescription;
use timeline::INPUT_LIMIT;

impl Store {
    /// Returns whether to offer the command. In a lesson it would do the learner's task.
    pub(crate) fn can_cause_rejection(&self) -> bool {
        self.accepts_input() && self.study.lesson.is_none()
    }

    /// Returns whether the user's own inputs led to a log repair in which no hint helped, so that
    /// the narration should say what would. It does not while another follower's backoff is in
    /// progress, because a hint may be at work there.
    pub(crate) fn has_missed_hint(&self, step: &StepDescription) -> bool {
        let own_backoffs = step.reasons.iter().find_map(|reason| match reason {
            Sentence::BackSureWhy | Sentence::BackOneWhy => Some(1),
            Sentence::DropsWithoutBackoff => Some(0),
            _ => None,
        });
        let is_free_play = self.run.has_user_input && self.can_cause_rejection();
        own_backoffs.filter(|_| is_free_play).is_some_and(|own| {
            let rows = self
                .lab()
                .nodes()
                .into_iter()
                .flat_map(|node| node.progress);
            let backoffs =
                rows.filter(|row| row.state == ProgressState::Probe && row.rejections > 0);
            backoffs.count() <= own
        })
    }

    /// Prepares diverged logs as one undoable command, and plays until they match again. If that is
    /// not possible, only shows a notice with the reason.
    pub(super) fn cause_rejection(&mut self) -> bool {
        if self.view.embed.readonly {
            return self.notify(keys::REFUSAL_READONLY, Vec::new());
        }
        if let Some(position) = self.step_target() {
            self.seek(position);
        }
        let plan = match plan::plan(self.lab()) {
            Ok(plan) => plan,
            Err(obstacle) => {
                let key = match obstacle {
                    Obstacle::NotSimulated => keys::REJECTION_NOT_SIMULATED,
                    Obstacle::NoFollower => keys::REJECTION_NO_FOLLOWER,
                    Obstacle::Faults => keys::REJECTION_FAILED,
                };
                return self.notify(key, Vec::new());
            }
        };
        if self.position() + plan.inputs.len() + MAX_WAIT_STEPS > INPUT_LIMIT {
            let error = InputError::RunIsFull { limit: INPUT_LIMIT };
            return self.view.notices.show(rejection_notice(&error));
        }
        let (before, branches) = (self.cursor(), self.run.timeline.branches().len());
        self.push_rehearsed(&plan.inputs);
        self.after_input(before, branches);
        self.view.notices.expire();
        let key = match plan.preparation {
            Preparation::Repair => keys::REJECTION_REPAIRED,
            Preparation::StaleTail => keys::REJECTION_STALE_TAIL,
            Preparation::Lag => keys::REJECTION_LAGGING,
        };
        let args = vec![("node", plan.follower.to_string())];
        let undo = Offer::new(keys::REJECTION_UNDO, Run::Undo);
        self.view.notices.show_offer(key, args, undo);
        self.view.panel = None;
        self.select_leader();
        self.play_guided(Focus::Everything, &|lab| has_caught_up(lab, plan.follower));
        true
    }
}
