//! Applies inputs that are known to work.

use super::{Commands, rejection_notice};
use crate::i18n::{Key, keys};
use crate::store::run::player::Player;
use crate::store::run::undo::action_name::ActionName;
use cluster::input::{Input, InputError};
use timeline::INPUT_LIMIT;
use what_if::rehearsal::MAX_WAIT_STEPS;

impl Commands<'_> {
    /// Finishes an animated step, so that a rehearsal can start from it. Shows a notice and returns
    /// `false` if the run allows no demonstration.
    pub(super) fn begin_demonstration(&mut self) -> bool {
        if self.player.run.is_under_load() {
            self.decline(keys::LOAD_STOP_FIRST, Vec::new());
            return false;
        }
        if self.player.offers.actions.is_readonly {
            self.decline(keys::REFUSAL_READONLY, Vec::new());
            return false;
        }
        if let Some(position) = self.player.step_target() {
            self.player.seek(position);
        }
        true
    }

    /// Returns whether the run has room for a set-up and its playback. Shows a notice if not.
    pub(super) fn has_room_for(&mut self, inputs: &[Input]) -> bool {
        let has_room = self.player.run.position() + inputs.len() + MAX_WAIT_STEPS <= INPUT_LIMIT;
        if !has_room {
            let error = InputError::RunIsFull { limit: INPUT_LIMIT };
            self.player.notices.show(rejection_notice(&error));
        }
        has_room
    }

    /// Applies the set-up of a demonstration as one undoable command with this `name`, and closes
    /// what would cover its playback.
    pub(super) fn apply_set_up(&mut self, inputs: &[Input], name: Key) {
        let (before, branches) =
            (self.player.run.cursor(), self.player.run.timeline.branches().len());
        self.player.push_rehearsed(inputs);
        self.player.after_input(before, branches);
        self.player.run.undo_stack.name_last(ActionName::new(name));
        self.player.notices.expire();
        *self.player.panel = None;
        self.selection.message = None;
    }
}

impl Player<'_> {
    /// Applies rehearsed inputs at the current position. Steps that are recorded after them
    /// move to a branch, so that the run continues as it did in the rehearsal.
    pub(super) fn push_rehearsed(&mut self, inputs: &[Input]) {
        self.push_accepted(inputs);
        self.run.timeline.branch_off();
    }

    /// Applies inputs that the simulator is known to accept. Shows a notice if the run is full.
    pub(in crate::store::run) fn push_accepted(&mut self, inputs: &[Input]) {
        let timeline = &mut self.run.timeline;
        if let Err(error) = inputs.iter().try_for_each(|input| timeline.push(input.clone())) {
            self.notices.show(rejection_notice(&error));
        }
    }
}
