//! Verifies predictions and causes by running copies of the simulator.
//!
//! All of this is expensive, so it gives a result only for a description that is shown. A headline
//! must not depend on it, because playback chooses its stops without it.

use super::StepContext;
use cluster::event::Event;
use cluster::input::{Input, Setting};
use cluster::rule::Rule;
use timeline::lab::Lab;

/// How far a forecast looks ahead, in election timeouts. A timer runs for up to two of them, so
/// this leaves time for a second election after a split vote.
const FORECAST_ELECTION_TIMEOUTS: u64 = 5;
/// The maximum number of steps in a forecast, which bounds its cost.
const MAX_FORECAST_STEPS: usize = 8_000;
/// The maximum number of steps in a replay, which bounds its cost.
const MAX_REPLAY_STEPS: usize = 50_000;

impl StepContext<'_> {
    /// Runs a copy of the cluster forward, with the clock on and without further user input, until
    /// `is_expected` accepts an event. It also gets the state after the step of that event.
    ///
    /// Returns whether such an event occurs within `FORECAST_ELECTION_TIMEOUTS`, or `None` if
    /// that was not determined.
    pub fn forecast(&self, is_expected: &mut dyn FnMut(&Lab, &Event) -> bool) -> Option<bool> {
        let config = self.timeline?.lab().config()?;
        let tick_ms = self.nodes.iter().map(|node| node.timers.tick_ms).max()?;
        let timeout_ms = tick_ms.max(config.tick_ms) * config.election_tick;
        let end_ms = self.lab.now_ms() + FORECAST_ELECTION_TIMEOUTS * timeout_ms;
        let mut lab = self.lab.clone();
        lab.apply(&Input::SetClock { on: true });
        for _ in 0..MAX_FORECAST_STEPS {
            if lab.peek().is_none_or(|at_ms| at_ms > end_ms) {
                return Some(false);
            }
            let events = lab.apply(&Input::Next);
            if events.iter().any(|event| is_expected(&lab, event)) {
                return Some(true);
            }
        }
        None
    }

    /// Replays the run up to this step without a suspected cause, and returns the resulting state.
    /// `remedy` is applied first, and the inputs that satisfy `is_cause` are left out.
    pub fn replay_without(
        &self,
        remedy: Option<Input>,
        is_cause: &dyn Fn(&Input) -> bool,
    ) -> Option<Lab> {
        let timeline = self.timeline?;
        if timeline.position() > MAX_REPLAY_STEPS || !self.lab.is_interactive() {
            return None;
        }
        let mut lab = timeline.origin().clone();
        let inputs = timeline.inputs().iter().take(timeline.position());
        for input in remedy.into_iter().chain(inputs) {
            if !is_cause(&input) {
                lab.apply(&input);
            }
        }
        Some(lab)
    }

    /// Returns whether a rule was off at any time up to this step, or `false` if that is not known.
    pub fn was_ever_off(&self, rule: Rule) -> bool {
        let switch_off = Input::Set(Setting::Rule { rule, on: false });
        self.timeline.is_some_and(|timeline| {
            let mut actions = timeline.inputs().actions();
            !timeline.origin().rules().holds(rule)
                || actions.any(|(at, input)| at < timeline.position() && *input == switch_off)
        })
    }
}
