//! The tour, which replays a finished scenario from its beginning and stops at each notable step.
#[cfg(test)]
mod tests;

use super::MAX_STEP_ANIMATION_MS;
use crate::store::Store;

impl Store {
    /// Returns whether stepping forward should start the tour. That is the case if a scenario with
    /// captions opened at its end, the user has not moved, and nothing more is scheduled.
    pub fn can_start_tour(&self) -> bool {
        let run = &self.run;
        let is_at_end = run.timeline.position() == run.timeline.len();
        let is_untouched_with_captions =
            !run.setup.notes.captions.is_empty() && !run.has_user_moved;
        is_at_end && is_untouched_with_captions && run.timeline.lab().peek().is_none()
    }

    /// Computes the tour's stops and seeks to the first one.
    pub(in crate::store) fn start_tour(&mut self) -> bool {
        let first = self.run.setup.notes.first_caption_position();
        self.run.tour_stops = self.find_tour_stops(first);
        self.seek(first)
    }

    /// Returns the positions at which the tour stops, starting with `first`: one for each new
    /// headline. Routine headlines, which every election or entry repeats, count only if they have
    /// a new caption. Leaves the timeline at the end of the scenario.
    fn find_tour_stops(&mut self, first: usize) -> Vec<usize> {
        let (mut stops, mut last_headline, mut last_caption) = (vec![first], None, None);
        let (mut current_caption, mut first_event) = (None, None);
        self.run.timeline.seek(first);
        while self.run.timeline.position() < self.run.setup.notes_valid_until {
            self.run.timeline.step();
            let position = self.run.timeline.position();
            let caption = self.run.setup.notes.caption_at(position);
            let caption = caption.map(|caption| caption.position);
            if caption != current_caption {
                // If the previous caption had no notable headline, stop at its first event, or else
                // at its end.
                let stop = first_event.take().unwrap_or(position - 1);
                stops.extend((current_caption != last_caption).then_some(stop));
                current_caption = caption;
            }
            first_event = first_event.or_else(|| self.describe_step().is_event.then_some(position));
            let headline = self
                .notable_headline()
                .filter(|headline| last_headline.as_ref() != Some(headline));
            if let Some(headline) =
                headline.filter(|headline| !headline.is_routine() || caption != last_caption)
            {
                stops.push(position);
                (last_headline, last_caption) = (Some(headline), caption);
            }
        }
        stops.push(self.run.timeline.position());
        stops.dedup();
        stops
    }

    /// Returns the position of the tour's next stop, or `None` if no tour is in progress.
    pub fn next_tour_stop(&self) -> Option<usize> {
        let here = self.run.timeline.position();
        let is_next = |stop: &usize| (here + 1..=self.run.setup.notes_valid_until).contains(stop);
        self.run.tour_stops.iter().copied().find(is_next)
    }

    /// Animates to the tour's next stop, or jumps there if motion is reduced. Returns `Some(true)`,
    /// or `None` if there is no next stop.
    pub(super) fn play_to_next_tour_stop(&mut self) -> Option<bool> {
        let next = self.next_tour_stop()?;
        if self.playback.has_reduced_motion() {
            return Some(self.seek(next));
        }
        self.play_until(next, MAX_STEP_ANIMATION_MS);
        Some(true)
    }

    /// Jumps to the tour's previous stop. Returns `Some(true)`, or `None` if there is no such stop
    /// or the position is past the scenario's own steps.
    pub(super) fn seek_previous_tour_stop(&mut self) -> Option<bool> {
        let here = self.run.timeline.position();
        let stops = self.run.tour_stops.iter().rev().copied();
        let before = stops.into_iter().find(|stop| *stop < here)?;
        (here <= self.run.setup.notes_valid_until).then(|| self.seek(before))
    }
}
