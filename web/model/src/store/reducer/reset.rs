//! Remembers how the app has opened, and returns to that on an embed's *Reset*.

use crate::store::Store;
use crate::store::screen::choices::Choices;

impl Store {
    pub(super) fn remember_opening(&mut self) {
        self.view.opening_choices = self.screen().choices(&self.playback);
        if self.offers().actions.keeps_opening {
            self.run.keep_opening();
        }
    }

    /// Selects the `chosen` node, the leader or the first node, because an embed's toolbar needs a
    /// node to offer *Crash*.
    pub(super) fn select_for_toolbar(&mut self, chosen: Option<u64>) {
        let actions = self.offers().actions;
        if actions.keeps_opening && actions.has_toolbar && !self.selection.is_user_selected {
            let first = self.lab().node_summaries().first().map(|node| node.id);
            self.selection.node = chosen.or(self.run.leader()).or(first);
        }
    }

    /// Returns to the step at which the embed opened, and discards the reader's actions.
    pub(super) fn return_to_opening(&mut self) {
        let Some(run) = self.run.reopened() else {
            return;
        };
        self.run = run;
        self.run.update_notes_validity();
        self.playback.begin_run();
        self.view.close_all();
        self.player().show_position();
        self.set_choices(Choices { depth: None, ..self.view.opening_choices.clone() });
        self.open_inspection(self.view.requested_inspection.clone());
    }
}
