//! The tour, which replays a finished scenario from its beginning and stops at each notable step.
#[cfg(test)]
mod tests;

use super::state::Plan;
use super::{MAX_CARD_ANIMATION_MS, MAX_STEP_ANIMATION_MS};
use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use crate::store::run::player::Player;

impl RunState {
    /// Returns whether stepping forward should start the tour. That is the case if a scenario with
    /// captions opened at its end, the user has not moved, and nothing more is scheduled.
    pub(crate) fn can_start_tour(&self) -> bool {
        let is_at_end = self.position() == self.timeline.len();
        let is_untouched_with_captions =
            !self.setup.notes.captions.is_empty() && !self.has_user_moved;
        is_at_end && is_untouched_with_captions && self.lab().peek().is_none()
    }

    /// Returns the positions at which the tour stops, starting with `first`: one for each new
    /// headline. Routine headlines, which every election or entry repeats, count only if they have
    /// a new caption. Leaves the timeline at the end of the scenario.
    fn find_tour_stops(&mut self, depth: Depth, first: usize) -> Vec<usize> {
        let (mut stops, mut last_headline, mut last_caption) = (vec![first], None, None);
        let (mut current_caption, mut first_event) = (None, None);
        self.timeline.seek(first);
        while self.timeline.position() < self.setup.notes_valid_until {
            self.timeline.step();
            let position = self.timeline.position();
            let caption = self.setup.notes.caption_at(position);
            let caption = caption.map(|caption| caption.position);
            if caption != current_caption {
                // If the previous caption had no notable headline, stop at its first event, or else
                // at its end.
                let stop = first_event.take().unwrap_or(position - 1);
                stops.extend((current_caption != last_caption).then_some(stop));
                current_caption = caption;
            }
            first_event =
                first_event.or_else(|| self.describe_step(depth).is_event.then_some(position));
            let headline = self
                .describe_step(depth)
                .notable_headline()
                .filter(|headline| last_headline.as_ref() != Some(headline));
            if let Some(headline) =
                headline.filter(|headline| !headline.is_routine() || caption != last_caption)
            {
                stops.push(position);
                (last_headline, last_caption) = (Some(headline), caption);
            }
        }
        stops.push(self.timeline.position());
        stops.dedup();
        stops
    }

    /// Returns the position of the tour's next stop, or `None` if no tour is in progress.
    pub(crate) fn next_tour_stop(&self) -> Option<usize> {
        let here = self.timeline.position();
        let is_next = |stop: &usize| (here + 1..=self.setup.notes_valid_until).contains(stop);
        self.tour_stops.iter().copied().find(is_next)
    }

    /// Returns the position of the tour's previous stop, or `None` if there is none or the position
    /// is past the scenario's own steps.
    pub(super) fn previous_tour_stop(&self) -> Option<usize> {
        let here = self.timeline.position();
        let previous = self.tour_stops.iter().copied().rfind(|stop| *stop < here);
        previous.filter(|_| here <= self.setup.notes_valid_until)
    }
}

impl Player<'_> {
    /// Computes the tour's stops and seeks to the first one.
    pub(in crate::store) fn start_tour(&mut self) {
        let first = self.run.setup.notes.first_caption_position();
        self.run.tour_stops = self.run.find_tour_stops(self.depth, first);
        self.seek(first);
    }

    /// Makes playback pass quickly over the prelude: the steps before the first mark, which only
    /// set the scene. Does nothing if there is only one mark, because those steps are then the main
    /// part of the scenario.
    pub(super) fn start_prelude(&mut self) {
        let [first, last] = [self.run.marks().next(), self.run.marks().next_back()]
            .map(|mark| mark.map_or(0, |it| it.position));
        if first <= self.run.position() || first == last {
            return;
        }
        if self.playback.has_reduced_motion() {
            self.seek(first);
            self.end_prelude();
        } else {
            self.playback.plan = Plan::Prelude(self.target_at(first, MAX_CARD_ANIMATION_MS));
        }
    }

    /// Waits at the first mark, after which playback continues at its usual pace.
    pub(super) fn end_prelude(&mut self) {
        self.playback.plan = Plan::None;
        self.playback.display_ms = self.run.now_ms();
        self.hold_news();
    }

    /// Animates to a stop of the tour, or jumps there if motion is reduced.
    pub(super) fn play_to_tour_stop(&mut self, position: usize) {
        if self.playback.has_reduced_motion() {
            self.seek(position);
        } else {
            self.play_until(position, MAX_STEP_ANIMATION_MS);
        }
    }
}
