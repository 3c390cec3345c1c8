//! The history of the run, and the result of its latest experiment.

use super::RunState;
use crate::i18n::Locale;
use crate::store::base::prefs::Depth;
use cluster::event::{Event, LabEvent};
use history::{Conclusion, History};
use status::Status;
use timeline::journal::Topic;

/// The most steps that a redraw reads. A longer run is read between frames.
const MAX_STEPS_AT_ONCE: usize = 20_000;
/// The number of steps in one piece of that work.
const STEPS_PER_PIECE: usize = 2_000;

impl RunState {
    pub(crate) fn is_history_behind(&self, depth: Depth) -> bool {
        self.readers.history.borrow_mut().backlog(&self.timeline, depth) > MAX_STEPS_AT_ONCE
    }

    pub(in crate::store) fn continue_history(&mut self, depth: Depth) {
        self.readers.history.get_mut().read(&self.timeline, depth, STEPS_PER_PIECE);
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
        Some(self.with_whole_history(depth, read))
    }

    /// Reads all recorded steps first, however long that takes.
    pub(crate) fn with_whole_history<T>(
        &self,
        depth: Depth,
        read: impl FnOnce(&History) -> T,
    ) -> T {
        read(self.readers.history.borrow_mut().read(&self.timeline, depth, usize::MAX))
    }

    /// Returns the result of the demonstration that ends here, or else that of the latest actions
    /// if nothing more follows from them. After an alarm, that result stays until the user acts
    /// again. A step that `has_news` keeps its own headline, unless it does not tell the alarm.
    pub(crate) fn conclusion(
        &self,
        locale: Locale,
        depth: Depth,
        has_news: bool,
    ) -> Option<Conclusion> {
        let (demonstration, here) = (self.finished_demonstration(), self.position());
        let alarm = self.latest_alarm(depth);
        let is_violation = |event: &Event| matches!(event, Event::Lab(LabEvent::Violated { .. }));
        let is_due = if has_news {
            alarm == Some(here) && !self.timeline.events().iter().any(is_violation)
        } else {
            alarm.is_some() || Status::of(self.lab()).is_at_rest()
        };
        if self.is_under_load() && !has_news && alarm.is_none() {
            let state =
                |history: &History| history.view(&self.timeline, locale, depth).load_state();
            return self.with_history(depth, state)?;
        }
        if demonstration.is_none() && !is_due {
            return None;
        }
        self.with_history(depth, |history| {
            let start = history.experiment_start(here);
            if demonstration.is_none() && alarm.is_none() && start == 0 {
                return None;
            }
            let view = history.view(&self.timeline, locale, depth);
            view.with_preparations(self.preparations()).conclusion(demonstration.unwrap_or(start))
        })?
    }

    /// Returns the latest step that has violated an invariant or lost a committed write, unless the
    /// user has acted since.
    pub(super) fn latest_alarm(&self, depth: Depth) -> Option<usize> {
        if status::guarantees_hold(self.lab()) {
            return None;
        }
        let last_action = self.timeline.journal().latest(Topic::Action, self.position());
        let alarm = self.with_history(depth, |history| history.latest_alarm(self.position()))?;
        alarm.filter(|position| Some(*position) >= last_action)
    }

    /// Returns the positions of the writes that *Cause a rejection* has made on this branch.
    fn preparations(&self) -> Vec<usize> {
        let writes = self.user.demonstrations.prepared_writes.on_branch(&self.timeline);
        writes.map(|(before, _)| before + 1).collect()
    }

    /// Returns the first step of the demonstration that ends at the current position, if one does.
    pub(crate) fn finished_demonstration(&self) -> Option<usize> {
        match self.user.demonstrations.start_action {
            Some(played) if played.end == self.position() => Some(played.start),
            _ => self.finished_backoff(),
        }
    }
}
