//! The step at which an embed has opened, to which *Reset* returns.

use super::Store;
use super::run::RunState;
use super::screen::Screen;
use super::selection::Selection;
use timeline::Timeline;

/// The run as its author has embedded it.
pub(super) struct Opening {
    timeline: Timeline,
    tour_stops: Vec<usize>,
    has_user_moved: bool,
}

impl RunState {
    /// Returns whether the reader has moved or acted since the run opened.
    pub(crate) fn has_left_opening(&self) -> bool {
        let place = |run: &Timeline| {
            (run.position(), run.inputs().interventions().count(), run.branches().len())
        };
        self.opening.as_ref().is_some_and(|it| place(&it.timeline) != place(&self.timeline))
    }
}

impl Screen<'_> {
    /// Returns whether an embed has *Reset*. It must never change an answer or a score.
    pub(crate) fn has_reset(&self) -> bool {
        let is_scored = self.study.predict.is_on || self.study.path_position.is_some();
        self.offers.actions.has_reset && !is_scored && self.run.opening.is_some()
    }
}

impl Store {
    pub(super) fn remember_opening(&mut self) {
        if !self.offers().actions.keeps_opening {
            return;
        }
        let run = &mut self.run;
        run.opening = Some(Opening {
            timeline: run.timeline.clone(),
            tour_stops: run.tour_stops.clone(),
            has_user_moved: run.has_user_moved,
        });
        self.select_for_toolbar();
    }

    /// Without a selected node, the toolbar would not show that a node can crash.
    fn select_for_toolbar(&mut self) {
        if self.offers().actions.has_toolbar && !self.selection.is_user_selected {
            let first = self.lab().node_summaries().first().map(|node| node.id);
            self.selection.node = self.run.leader().or(first);
        }
    }

    /// Returns to the embedded step, and discards the reader's actions.
    pub(super) fn return_to_opening(&mut self) {
        let Some(opening) = self.run.opening.take() else {
            return;
        };
        let fresh = RunState::new(self.run.setup.clone(), opening.timeline.clone());
        let used = std::mem::replace(&mut self.run, fresh);
        // These belong to the script, not to the reader.
        self.run.log_check = used.log_check;
        (self.run.is_user_script, self.run.save_state) = (used.is_user_script, used.save_state);
        self.run.tour_stops.clone_from(&opening.tour_stops);
        self.run.has_user_moved = opening.has_user_moved;
        self.run.opening = Some(opening);
        self.playback.begin_run();
        self.selection = Selection::of_leader(&self.run);
        self.view.close_all();
        self.player().on_timeline_changed();
        self.open_inspection(self.view.requested_inspection.clone());
        self.select_for_toolbar();
    }
}
