//! At which stops Play waits, and how fast it travels between them.
#[cfg(test)]
mod tests;

use super::INPUTS_PER_FRAME;
use super::reading::Narrated;
use super::state::Focus;
use crate::store::base::prefs::StopAt;
use crate::store::base::speed::Speed;
use crate::store::run::player::Player;
use stops::Shown;
use stops::{Episode, Importance, Stop, load};

/// The highest speed exponent at which Play waits, except in a demonstration.
const MAX_HOLD_SPEED: i8 = -2;
/// Slower speeds lengthen the wait at a stop by at most this factor.
const MAX_HOLD_SLOWDOWN: f64 = 1.6;
/// Maximum real time between two stops at the default speed. Longer waits are compressed.
const MAX_TRAVEL_MS: f64 = 1_500.0;
/// The number of steps after which Play looks for a stop again, if it has found none.
const IDLE_LEG_STEPS: usize = 100;

/// The way to the next position at which Play waits.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Leg {
    to: usize,
    /// The real time that it takes, or `None` if no stop is in sight.
    real_ms: Option<f64>,
    /// Virtual milliseconds per real millisecond.
    rate: f64,
    /// The user's choices for which it was planned.
    choices: Choices,
}

type Choices = (Speed, StopAt, Shown, Option<u64>);

impl Player<'_> {
    fn waits(&self) -> bool {
        self.speed().exponent() <= MAX_HOLD_SPEED || self.playback.plan.is_guided()
    }

    /// Returns whether Play waits at a stop of the outline.
    pub(super) fn waits_at(&self, stop: &Stop, focus: Focus) -> bool {
        let is_usual = match (focus, stop.importance) {
            (Focus::Marks, _) => false,
            _ if self.speed().slowdown() > 1.0 => true,
            (_, Importance::Detail) => false,
            (Focus::Repairs, _) => matches!(stop.episode, Episode::Repair(_)),
            (Focus::AtLeast(least), importance) => importance >= least,
            // A lecturer must be able to count on the time that an action takes.
            (Focus::Everything, Importance::Routine(routine))
                if !self.offers.lecture.is_projected =>
            {
                !self.playback.routines.iter().any(|(it, at)| *it == routine && *at < stop.position)
            }
            (Focus::Everything, _) => true,
        };
        is_usual
            && (self.stop != StopAt::KeyStep || self.run.is_key_step(stop.position, stop.is_key))
    }

    fn choices(&self) -> Choices {
        (self.speed(), self.stop, self.shown, self.selected_message)
    }

    /// Returns the position of the next stop at which Play waits or ends.
    fn next_wait(&self) -> Option<usize> {
        let (here, plan) = (self.run.position(), &self.playback.plan);
        if !self.waits() {
            return plan.end();
        }
        let is_usual =
            |it: &usize| self.stop != StopAt::KeyStep || self.run.is_key_step(*it, false);
        let authored = self.run.authored_stops().filter(is_usual);
        let chosen = authored.chain(self.selected_delivery()).chain(plan.end());
        // Under steady writes, Play notices its stops as it reaches them.
        if self.run.is_under_load() {
            return chosen.filter(|it| *it > here).min();
        }
        let is_wanted = |stop: &Stop| self.waits_at(stop, plan.focus());
        self.run.with_outline(self.shown, |stops| match chosen.filter(|it| *it > here).min() {
            Some(chosen) => (here + 1..chosen)
                .find(|it| stops.at(*it).as_ref().is_some_and(is_wanted))
                .or(Some(chosen)),
            None => Some(stops.find_after(here, &is_wanted)?.position),
        })
    }

    /// Returns the way that playback is on, and plans it if necessary.
    pub(super) fn leg(&mut self) -> Leg {
        let (here, choices, speed) = (self.run.position(), self.choices(), self.speed());
        if let Some(leg) = self.playback.leg.filter(|it| it.choices == choices && it.to > here) {
            return leg;
        }
        let mut leg =
            Leg { to: here + IDLE_LEG_STEPS, real_ms: None, rate: speed.factor(), choices };
        if let Some(to) = self.next_wait() {
            let at_ms = self.run.with_outline(self.shown, |stops| stops.ms_at(to)).unwrap_or(0);
            let virtual_ms = (at_ms as f64 - self.playback.display_ms).max(0.0);
            let rate = speed.factor().max(virtual_ms / (MAX_TRAVEL_MS * speed.slowdown()));
            leg = Leg { to, real_ms: Some(virtual_ms / rate), rate, choices };
        }
        self.playback.leg = Some(leg);
        leg
    }

    /// Plays for `ms` of real time, and at most [`INPUTS_PER_FRAME`] steps. Waits at the next stop,
    /// and pauses at an alarm, or at the end of the plan or of the run.
    pub(super) fn travel(&mut self, ms: f64) {
        let target_ms = self.playback.display_ms + ms * self.leg().rate;
        for _ in 0..INPUTS_PER_FRAME {
            let leg = self.leg();
            match self.run.next_step_ms() {
                None => return self.pause_here(),
                Some(at) if at > target_ms => break,
                Some(_) => {}
            }
            if !self.run.timeline.step() {
                self.notify_nothing_found();
                return self.pause_here();
            }
            self.record_step();
            if leg.real_ms.is_none() || !self.waits() {
                // No other text is going to replace it, so the narration turns to the present
                // state.
                self.playback.last_stop = None;
            }
            let has_ended = self.playback.plan.end().is_some_and(|end| self.run.position() >= end);
            if has_ended || self.is_alarming() {
                return self.pause_here();
            }
            if self.act_randomly() {
                return if self.is_alarming() { self.pause_here() } else { self.hold() };
            }
            let has_arrived = leg.real_ms.is_some() && self.run.position() == leg.to;
            if has_arrived || self.is_at_turning_point() {
                return self.hold();
            }
        }
        self.playback.display_ms = target_ms.max(self.run.now_ms());
    }

    /// Returns whether Play waits here under steady writes. Of several actions in a row, it waits
    /// at the last.
    fn is_at_turning_point(&self) -> bool {
        let run = &self.run.timeline;
        self.run.is_under_load()
            && self.waits()
            && load::is_turning_point(run)
            && run.inputs().get(run.position()).is_none_or(|next| next.is_passing_time())
    }

    /// Returns whether the current step violates an invariant or loses a committed write. A
    /// demonstration plays on, because its captions tell that.
    pub(super) fn is_alarming(&self) -> bool {
        !self.playback.plan.is_guided()
            && self.run.latest_alarm(self.depth) == Some(self.run.position())
    }

    /// Waits at the current step, so that its text can be read before the next one appears.
    pub(in crate::store) fn hold(&mut self) {
        (self.playback.display_ms, self.playback.leg) = (self.run.now_ms(), None);
        if !self.waits() {
            return;
        }
        let narrated = Narrated::new(self.run, self.shown);
        if let Importance::Routine(routine) = narrated.importance {
            self.playback.routines.push((routine, self.run.position()));
        }
        // Under steady writes, stops are rare, so each gets its full time even at a higher speed.
        let least = if self.run.is_under_load() { 1.0 } else { 0.0 };
        let slowdown = self.speed().slowdown().clamp(least, MAX_HOLD_SLOWDOWN);
        let reading_ms =
            self.playback.reading_ms(self.run, &narrated, self.locale, self.depth) * slowdown;
        let travel_ms = if narrated.can_stay { self.leg().real_ms } else { None };
        // The diagram highlights a change only until playback moves on.
        self.playback.hold_remaining_ms =
            (reading_ms - travel_ms.unwrap_or(0.0)).max(reading_ms / 2.0);
        self.playback.last_stop = Some(narrated);
        if self.run.demonstration().is_some() {
            self.hold_for_definition();
        }
    }

    /// Waits longer if a demonstration defines a word here.
    pub(in crate::store) fn hold_for_definition(&mut self) {
        let step = self.playback.narrated_step(self.run, self.shown);
        if let Some(definition) = self.run.definition(&step, self.locale, self.depth) {
            self.hold_for(&definition);
        }
    }
}
