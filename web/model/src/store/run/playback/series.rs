//! Keeps track of the [`Series`] that stepping or playback is in.
#[cfg(test)]
mod tests;

use crate::store::run::player::Player;
use outline::Series;
use timeline::Stop;

impl Player<'_> {
    /// Returns the series that contains the stop at `position`, unless that stop is one of its
    /// first two, and stores the series for the narration. Returns `None` if Predict is on or a
    /// message is selected, because then no stop may be skipped.
    pub(super) fn find_series(&mut self, position: usize) -> Option<&Series> {
        let needs_every_stop = self.is_predicted || self.selected_message.is_some();
        let marks = Vec::from_iter(self.run.marks().map(|mark| mark.position));
        self.run.series = if needs_every_stop {
            None
        } else {
            Series::at(&self.run.timeline, &marks, position, self.depth)
        };
        self.run.series.as_ref()
    }

    /// Returns whether the current position is the end of a series. Returns `None` unless the
    /// position is in a series and past its first two stops.
    pub(super) fn is_at_end_of_series(&mut self) -> Option<bool> {
        let position = self.run.position();
        let is_known = self.run.series.as_ref().is_some_and(|it| it.start < position);
        if !is_known && Stop::Event.matches(&self.run.timeline.summary_at(position)) {
            self.find_series(position);
        }
        let series = self.run.series.as_ref().filter(|it| it.start < position)?;
        Some(series.end == position)
    }
}
