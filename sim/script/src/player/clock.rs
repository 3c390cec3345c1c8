//! The commands that let virtual time pass.
use super::Player;
use crate::predicate::Predicate;
use crate::run::Expectation;
use cluster::input::Input;
use cluster::units;
use etcd_scripts::Reason;
use etcd_scripts::ScriptError;

impl Player {
    /// Runs every step that is due within the next `ms` of virtual time. The clock then shows the
    /// end of that time.
    pub(super) fn run_for(&mut self, ms: u64) -> Result<(), ScriptError> {
        let end_ms = self.run.timeline.lab().now_ms().saturating_add(ms);
        while self.has_step_due_by(end_ms) {
            self.push(Input::Next)?;
        }
        self.wait_until(end_ms)
    }

    /// Advances the clock from the last step to `end_ms`, unless it is off or already there.
    pub(super) fn wait_until(&mut self, end_ms: u64) -> Result<(), ScriptError> {
        let lab = self.run.timeline.lab();
        let (ms, clock) = (end_ms - lab.now_ms(), lab.config().is_some_and(|it| it.clock));
        if ms > 0 && clock && lab.version().waits_whole_duration() {
            self.push(Input::Wait { ms })?;
        }
        Ok(())
    }

    /// Returns whether the next scheduled event is due at or before `end_ms`.
    pub(super) fn has_step_due_by(&self, end_ms: u64) -> bool {
        let next = self.run.timeline.lab().peek();
        next.is_some_and(|next| next <= end_ms)
    }

    /// Runs scheduled steps until `condition` holds. Fails if it does not hold within `max_ms`, or
    /// if nothing more is scheduled.
    pub(super) fn run_until(
        &mut self,
        condition: &Predicate,
        max_ms: u64,
    ) -> Result<(), ScriptError> {
        let condition = &condition.resolve_marks(&mut self.run.timeline);
        let end = self.run.timeline.lab().now_ms().saturating_add(max_ms);
        while !self.holds(condition) {
            let next = self.run.timeline.lab().peek();
            if next.is_none_or(|next| next > end) {
                let (unmet, condition) = (self.describe_unmet(condition), condition.to_string());
                return Err(match next {
                    Some(_) => {
                        self.error(Reason::NotReached { condition, within_ms: max_ms, unmet })
                    }
                    None => self.error(format!(
                        "`{condition}` was not reached and no more events are scheduled (is the \
                         clock off?): {unmet}"
                    )),
                });
            }
            self.push(Input::Next)?;
        }
        Ok(())
    }

    fn holds(&self, condition: &Predicate) -> bool {
        let timeline = &self.run.timeline;
        condition.holds_counting(timeline.lab(), timeline.names(), &self.operations)
    }

    /// Fails unless `condition` holds now and after every step of the next `for_ms`. Runs those
    /// steps, and records the expectation if it held. A duration is an error while the clock is
    /// off.
    pub(super) fn expect(&mut self, condition: &Predicate, for_ms: u64) -> Result<(), ScriptError> {
        let resolved = condition.resolve_marks(&mut self.run.timeline);
        let (lab, position) = (self.run.timeline.lab(), self.run.timeline.position());
        let (start_ms, end_ms) = (lab.now_ms(), lab.now_ms().saturating_add(for_ms));
        let clock = lab.config().is_some_and(|config| config.clock);
        if for_ms > 0 && !clock {
            return Err(self.error("`for=` cannot be used while the clock is off"));
        }
        while for_ms > 0 && self.holds(&resolved) && self.has_step_due_by(end_ms) {
            self.push(Input::Next)?;
        }
        if for_ms > 0 && self.holds(&resolved) {
            self.wait_until(end_ms)?;
        }
        let timeline = &self.run.timeline;
        if timeline.position() > position && !self.holds(&resolved) {
            let after = units::millis(timeline.lab().now_ms() - start_ms);
            let unmet = self.describe_unmet(&resolved);
            return Err(self.error(format!("`{condition}` stopped holding after {after}: {unmet}")));
        }
        if !self.holds(&resolved) {
            let readings = resolved.readings(timeline.lab(), timeline.names());
            let condition = condition.to_string();
            return Err(self.error(Reason::DoesNotHold { condition, readings }));
        }
        self.run.expectations.push(Expectation {
            line: self.line,
            position: timeline.position(),
            condition: condition.clone(),
        });
        Ok(())
    }
}
