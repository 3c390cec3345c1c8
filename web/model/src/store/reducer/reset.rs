//! Remembers the step at which an embed has opened, and returns to it on *Reset*.

use crate::store::Store;
use crate::store::run::selection::Selection;

impl Store {
    pub(super) fn remember_opening(&mut self) {
        if !self.offers().actions.keeps_opening {
            return;
        }
        self.run.keep_opening();
        self.select_for_toolbar();
    }

    /// Selects the leader or the first node, because the toolbar needs a node to offer *Crash*.
    fn select_for_toolbar(&mut self) {
        if self.offers().actions.has_toolbar && !self.selection.is_user_selected {
            let first = self.lab().node_summaries().first().map(|node| node.id);
            self.selection.node = self.run.leader().or(first);
        }
    }

    /// Returns to the step at which the embed opened, and discards the reader's actions.
    pub(super) fn return_to_opening(&mut self) {
        let Some(run) = self.run.reopened() else {
            return;
        };
        self.run = run;
        self.playback.begin_run();
        self.selection = Selection::of_leader(&self.run);
        self.view.close_all();
        self.player().on_timeline_changed();
        self.open_inspection(self.view.requested_inspection.clone());
        self.select_for_toolbar();
    }
}
