//! Applies inputs that are known to work.

use crate::store::run::player::Player;
use cluster::input::Input;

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
            self.notices.show(super::rejection_notice(&error));
        }
    }
}
