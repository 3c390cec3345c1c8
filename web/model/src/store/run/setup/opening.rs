//! The state in which an embed opened, to which *Reset* returns.

use crate::store::run::RunState;
use crate::store::run::undo::record::RunRecord;
use timeline::Timeline;

/// The run as it was when the embed opened, before the reader did anything.
#[derive(Clone)]
pub(super) struct Opening {
    timeline: Timeline,
    record: RunRecord,
}

impl RunState {
    pub(in crate::store) fn keep_opening(&mut self) {
        let (timeline, record) = (self.timeline.clone(), self.record());
        self.origin.opening = Some(Opening { timeline, record });
    }

    pub(in crate::store) fn has_opening(&self) -> bool {
        self.origin.opening.is_some()
    }

    /// Builds the run again as it opened, so that nothing of the reader's work remains.
    pub(in crate::store) fn reopened(&self) -> Option<RunState> {
        let Opening { timeline, record } = self.origin.opening.clone()?;
        let mut run = RunState::new(self.setup.clone(), timeline);
        run.origin.opening.clone_from(&self.origin.opening);
        run.origin.is_user_script = self.origin.is_user_script;
        run.set_record(record);
        run.log_check = self.log_check.clone();
        run.save_state = self.save_state.clone();
        Some(run)
    }

    /// Returns whether the reader has moved or acted since the run opened.
    pub(crate) fn has_left_opening(&self) -> bool {
        let place = |run: &Timeline| {
            (run.position(), run.inputs().interventions().count(), run.branches().len())
        };
        self.origin.opening.as_ref().is_some_and(|it| place(&it.timeline) != place(&self.timeline))
    }
}
