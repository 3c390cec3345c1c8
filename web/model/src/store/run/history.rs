//! The history of the run, and the result of its latest experiment.

use super::RunState;
use crate::i18n::Locale;
use crate::store::base::prefs::Depth;
use outline::history::{Conclusion, History, is_at_rest};

/// The most steps that a redraw reads. A longer run is read between frames.
const MAX_STEPS_AT_ONCE: usize = 20_000;
/// The number of steps in one piece of that work.
const STEPS_PER_PIECE: usize = 2_000;

impl RunState {
    pub(crate) fn is_history_behind(&self, depth: Depth) -> bool {
        self.history.borrow_mut().backlog(&self.timeline, depth) > MAX_STEPS_AT_ONCE
    }

    pub(in crate::store) fn continue_history(&mut self, depth: Depth) {
        self.history.get_mut().read(&self.timeline, depth, STEPS_PER_PIECE);
    }

    /// Returns `None` while a long run is still being read.
    pub(crate) fn with_history<T>(
        &self,
        depth: Depth,
        read: impl FnOnce(&History) -> T,
    ) -> Option<T> {
        if self.is_history_behind(depth) {
            return None;
        }
        Some(read(self.history.borrow_mut().read(&self.timeline, depth, MAX_STEPS_AT_ONCE)))
    }

    /// Returns the result of the demonstration that ends here, or else that of the latest actions
    /// if nothing more follows from them. A step that `has_news` keeps its own headline.
    pub(crate) fn conclusion(
        &self,
        locale: Locale,
        depth: Depth,
        has_news: bool,
    ) -> Option<Conclusion> {
        let demonstration = self.finished_demonstration();
        if demonstration.is_none() && (has_news || !is_at_rest(self.lab())) {
            return None;
        }
        self.with_history(depth, |history| {
            let since = demonstration.or_else(|| history.experiment_start(self.position()))?;
            history.conclusion(&self.timeline, since, locale, depth)
        })?
    }

    /// Returns the first step of the demonstration that ends at the current position, if one does.
    pub(crate) fn finished_demonstration(&self) -> Option<usize> {
        match self.finished_start_action() {
            Some(_) => Some(self.setup.notes.inputs.len()),
            None => self.finished_backoff(),
        }
    }
}
