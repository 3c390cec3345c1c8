//! Plays to a planned end: the result of the user's action or of a demonstration.

#[cfg(test)]
mod tests;

use super::Playback;
use super::state::{Course, Focus, Plan, State};
use crate::store::run::player::Player;
use stops::Importance;

/// The number of stops above which an action has much to show.
const MANY_STOPS: usize = 20;

impl Playback {
    /// Returns whether the user has stepped since the run last played. If so, an action does not
    /// start playback.
    pub(in crate::store) fn is_stepping(&self) -> bool {
        self.state.is_stepping()
    }

    /// Returns the position at which a playing run will pause by itself.
    pub(in crate::store) fn planned_end(&self) -> Option<usize> {
        if self.is_playing() { self.plan.end() } else { None }
    }

    /// Pauses if playback has a planned end, because that no longer applies after a user's input.
    pub(in crate::store) fn cancel_plan(&mut self) {
        if self.plan.end().is_some() {
            self.pause();
        }
    }

    pub(crate) fn play(&mut self) {
        self.state = State::Playing;
    }

    /// Sets whether a playing run turns the virtual clock on, if it is off, after the wait at the
    /// current headline.
    pub(in crate::store) fn await_clock(&mut self, is_needed: bool) {
        if self.is_playing_on() {
            self.state = if is_needed { State::AwaitingClock } else { State::Playing };
        }
    }
}

impl Player<'_> {
    /// Plays the consequences of the last input. If it has none, plays `other_steps` steps instead,
    /// if that is given.
    pub(in crate::store) fn play_consequences(&mut self, other_steps: Option<usize>) {
        // Such a cluster never comes to rest.
        if self.run.drive().runs_by_itself() {
            self.playback.play();
            return self.hold();
        }
        let here = self.run.position();
        let has_clock = self.run.lab().config().is_some_and(|config| config.clock);
        let result = if self.run.has_stopped_timers() {
            self.record_due_work();
            Some(self.run.timeline.len()).filter(|end| *end > here)
        } else if has_clock {
            self.run.with_outline(self.shown, |it| it.result_after(here))
        } else {
            None
        };
        let Some(end) = result.or_else(|| Some(self.stop_from(here + other_steps?))) else {
            return;
        };
        let stops = self.run.with_outline(self.shown, |stops| {
            Vec::from_iter((here..end).filter_map(|it| stops.at(it)))
        });
        let is_short = |focus: &Focus| {
            stops.iter().filter(|it| self.waits_at(it, *focus)).count() <= MANY_STOPS
        };
        let focus =
            [Focus::Everything, Focus::AtLeast(Importance::Notable)].into_iter().find(is_short);
        let focus = focus.unwrap_or(Focus::AtLeast(Importance::Outcome));
        self.playback.play();
        self.playback.plan = Plan::Consequences(Course { end, focus });
        self.hold();
    }

    /// Plays a demonstration up to the first stop from `end` on, and returns its position.
    pub(in crate::store) fn play_guided(&mut self, focus: Focus, end: usize) -> usize {
        let end = if focus == Focus::Marks { end } else { self.stop_from(end) };
        self.playback.pause();
        self.playback.seek_target = None;
        self.playback.routines.clear();
        self.run.user.has_moved = true;
        self.show_position();
        if end > self.run.position() {
            self.playback.play();
            self.playback.plan = Plan::Guided(Course { end, focus });
            self.hold();
        }
        end
    }

    /// Plays from the first mark to the last, and waits only at the marks.
    pub(in crate::store) fn play_marks(&mut self) {
        let marks = Vec::from_iter(self.run.marks().map(|mark| mark.position));
        if let [first, .., last] = marks[..] {
            (self.run.origin.telling.is_told_by_marks, self.run.origin.telling.is_touring) =
                (true, true);
            self.seek(first);
            self.play_guided(Focus::Marks, last);
        }
    }

    fn stop_from(&self, position: usize) -> usize {
        self.run.with_outline(self.shown, |stops| stops.next_position(position.saturating_sub(1)))
    }
}
