//! The stops of the run: those of its outline, and those that the author or the user has chosen.
#[cfg(test)]
mod tests;

use crate::store::base::prefs::Depth;
use crate::store::run::RunState;
use crate::store::run::player::{Player, delivers};
use narration::StepReports;
use stops::{Shown, Stops};
use timeline::EventKinds;

/// Maximum number of steps that are searched for the delivery of the selected message.
const MAX_STEPS_TO_DELIVERY: usize = 2_000;

impl RunState {
    pub(crate) fn with_outline<T>(&self, shown: Shown, read: impl FnOnce(&mut Stops) -> T) -> T {
        read(&mut self.readers.outline.borrow_mut().of(&self.timeline, shown))
    }

    /// Returns the outline's stop at the current position, if it has one.
    pub(crate) fn stop(&self, shown: Shown) -> Option<stops::Stop> {
        self.with_outline(shown, |stops| stops.at(self.position()))
    }

    /// Iterates over the positions of the script's marks and captions.
    pub(crate) fn authored_stops(&self) -> impl Iterator<Item = usize> {
        let captions = self.placed_captions().map(|(position, _)| position);
        self.marks().map(|mark| mark.position).chain(captions)
    }

    /// Returns the narration of the current step, with the reasons that are slow to verify.
    pub(crate) fn explain_step(&self, shown: Shown) -> StepReports {
        let depth = shown.depth;
        let explain = || {
            let step = self.abridge(depth, narration::explain_step(&self.timeline, depth));
            let is_quiet =
                self.timeline.summary_at(self.position()).kinds.contains(EventKinds::QUIET);
            if (step.is_event || !is_quiet)
                && let Some(stop) = self.stop(shown)
            {
                return stop.tell(&self.timeline, depth, step);
            }
            step
        };
        self.readers.explanation.get(&self.timeline, shown, explain)
    }

    /// Shortens `step`, a description of the current step.
    pub(crate) fn abridge(&self, depth: Depth, step: StepReports) -> StepReports {
        self.readers.narrator.borrow_mut().abridge(&self.timeline, depth, step)
    }

    /// Returns the narration of the current step, without the reasons that are slow to verify.
    pub(crate) fn describe_step(&self, depth: Depth) -> StepReports {
        narration::describe_step(self.lab(), self.timeline.events(), depth)
    }
}

impl Player<'_> {
    /// Returns the first stop after the current position, or that position if the run has ended.
    pub(super) fn next_stop(&self) -> usize {
        let here = self.run.position();
        let chosen = self.chosen_stops().filter(|it| *it > here).min();
        self.run.with_outline(self.shown, |stops| match chosen {
            Some(chosen) if self.run.origin.telling.is_told_by_marks => chosen,
            Some(chosen) => (here + 1..chosen).find(|it| stops.at(*it).is_some()).unwrap_or(chosen),
            None => stops.next_position(here),
        })
    }

    /// Returns the last stop before the current position, or 0.
    pub(super) fn previous_stop(&self) -> usize {
        let here = self.run.position();
        let (earlier, later): (Vec<_>, Vec<_>) = self.chosen_stops().partition(|it| *it < here);
        let chosen = earlier.into_iter().max();
        self.run.with_outline(self.shown, |stops| {
            let floor = chosen.unwrap_or(0);
            if later.is_empty() {
                stops.previous_position(here).max(floor)
            } else if self.run.origin.telling.is_told_by_marks {
                chosen.unwrap_or(here)
            } else {
                (floor..here).rfind(|it| stops.at(*it).is_some()).unwrap_or(floor)
            }
        })
    }

    /// Iterates over the stops that the outline need not have. One is where the run has opened.
    fn chosen_stops(&self) -> impl Iterator<Item = usize> {
        let opening = Some(self.run.setup.start_position).filter(|it| self.run.reaches(*it));
        self.run.authored_stops().chain(opening).chain(self.selected_delivery())
    }

    /// Returns the position at which the selected message is delivered.
    pub(super) fn selected_delivery(&self) -> Option<usize> {
        let (id, run) = (self.selected_message?, &self.run.timeline);
        let flights = run.chronicle().flights();
        let sent = flights.partition_point(|flight| flight.id.0 <= id);
        if let Some((position, _)) = flights.range(0..sent).next_back()?.end {
            return Some(position);
        }
        let mut ahead = run.clone();
        let arrives = (0..MAX_STEPS_TO_DELIVERY).any(|_| ahead.step() && delivers(&ahead, id));
        arrives.then(|| ahead.position())
    }
}
