//! The command *Cause a split vote*, which lets two nodes time out together and plays their
//! election until the votes are split.
#[cfg(test)]
mod tests;

use super::Commands;
use crate::i18n::{Locale, args, keys};
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::RunState;
use crate::store::run::playback::Focus;
use raft_core::NONE;
use what_if::rejection::Obstacle;
use what_if::split_vote::{self, SetUp};

/// What *Cause a split vote* did to the run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::store) struct CausedSplitVote {
    set_up: SetUp,
    /// The position at which the election starts to play.
    start: usize,
}

impl CausedSplitVote {
    /// Returns the sentences that tell the user how the split vote was prepared.
    fn sentences(&self, locale: Locale) -> Vec<String> {
        let SetUp { candidates: [a, b], crashed: node, .. } = self.set_up;
        let keys = [
            (node == NONE, keys::SPLIT_VOTE_SET_UP),
            (node != NONE, keys::SPLIT_VOTE_SET_UP_CRASH),
            (self.set_up.has_delays, keys::SPLIT_VOTE_DELAYS),
            (self.set_up.has_restarts, keys::SPLIT_VOTE_RESTARTS),
            (self.set_up.has_ended_faults, keys::REJECTION_FAULTS_ENDED),
        ];
        let (a, b) = (a.min(b), a.max(b));
        let told = keys.into_iter().filter(|(applies, _)| *applies);
        told.map(|(_, key)| locale.format(key, args![a, b, node])).collect()
    }

    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        let SetUp { candidates: [a, b], crashed, .. } = self.set_up;
        lines.numbers("split-vote", &[self.start as u64, a, b, crashed]);
        lines.flag("split-vote-delays", self.set_up.has_delays);
        lines.flag("split-vote-restarts", self.set_up.has_restarts);
        lines.flag("split-vote-ends-faults", self.set_up.has_ended_faults);
    }

    pub(in crate::store) fn read(lines: Lines) -> Option<Self> {
        let [start, a, b, crashed] = lines.numbers("split-vote").try_into().ok()?;
        let set_up = SetUp {
            candidates: [a, b],
            crashed,
            has_delays: lines.flag("split-vote-delays"),
            has_restarts: lines.flag("split-vote-restarts"),
            has_ended_faults: lines.flag("split-vote-ends-faults"),
        };
        Some(CausedSplitVote { set_up, start: start as usize })
    }
}

impl RunState {
    /// Returns how *Cause a split vote* has changed the run, if its election starts at `position`.
    pub(crate) fn split_vote_set_up(&self, position: usize, locale: Locale) -> Option<String> {
        let caused = self.user.demonstrations.caused_split_vote;
        Some(caused.filter(|it| it.start == position)?.sentences(locale).join(" "))
    }
}

impl Commands<'_> {
    /// Prepares an election with two candidates as one undoable command, and plays until its votes
    /// are split. If that is not possible, only shows a notice with the reason.
    pub(super) fn cause_split_vote(&mut self) {
        if !self.begin_demonstration() {
            return;
        }
        let plan = match split_vote::plan(self.player.run.lab()) {
            Ok(plan) => plan,
            Err(obstacle) => {
                let key = match obstacle {
                    Obstacle::NotSimulated => keys::SPLIT_VOTE_NOT_SIMULATED,
                    Obstacle::NoFollower => keys::SPLIT_VOTE_ONE_VOTER,
                    Obstacle::Faults => keys::SPLIT_VOTE_FAILED,
                };
                return self.decline(key, Vec::new());
            }
        };
        if !self.has_room_for(&plan.inputs) {
            return;
        }
        self.apply_set_up(&plan.inputs, keys::ACTION_SPLIT_VOTE);
        // One more click on *Time out* then ends the tie.
        self.selection.node = Some(plan.set_up.candidates[0]);
        let caused = CausedSplitVote { set_up: plan.set_up, start: self.player.run.position() };
        self.player.play_guided(Focus::Everything, caused.start + plan.steps_to_split);
        for sentence in caused.sentences(self.player.locale) {
            self.player.hold_for(&sentence);
        }
        self.player.run.user.demonstrations.caused_split_vote = Some(caused);
    }
}
