//! A run whose timers the user has stopped, to arrange elections by hand. Without the clock nothing
//! is scheduled, so the app records the stages and deliveries that are due.
#[cfg(test)]
mod tests;

use crate::store::run::RunState;
use crate::store::run::player::Player;
use cluster::input::{Input, MessageInput, NodeInput};
use cluster::view::HostThread;
use timeline::lab::Lab;
use what_if::rehearsal::{MAX_WAIT_STEPS, Rehearsal};

impl RunState {
    /// Returns whether the clock is off because of the user, and not because of the script.
    pub(crate) fn has_stopped_timers(&self) -> bool {
        if self.lab().config().is_none_or(|config| config.clock) {
            return false;
        }
        let own_steps = self.setup.notes_valid_until..self.position();
        let mut actions = self.timeline.inputs().actions();
        actions
            .any(|(at, input)| own_steps.contains(&at) && *input == Input::SetClock { on: false })
    }
}

impl Player<'_> {
    pub(super) fn stop_timers(&mut self, stops: bool) {
        // A script can have turned the clock off, but only until the user's next action.
        let is_off = self.run.lab().config().is_some_and(|config| !config.clock);
        let restart = (stops && is_off).then_some(Input::SetClock { on: true });
        self.try_apply_inputs(restart.into_iter().chain([Input::SetClock { on: !stops }]));
    }

    /// Records all work that needs no timer after the end of the run, and stays at this step.
    pub(in crate::store) fn record_due_work(&mut self) {
        let here = self.run.position();
        if here < self.run.timeline.len() {
            return;
        }
        let mut rehearsal = Rehearsal::new(self.run.lab());
        while rehearsal.inputs.len() < MAX_WAIT_STEPS
            && let Some(input) = due_input(&rehearsal.lab)
        {
            rehearsal.apply(input);
        }
        self.push_accepted(&rehearsal.inputs);
        self.run.timeline.seek(here);
    }
}

/// Returns the next stage of a node or, once all nodes are idle, the oldest delivery.
fn due_input(lab: &Lab) -> Option<Input> {
    let threads = [HostThread::Append, HostThread::Apply];
    let stages = lab.node_summaries().into_iter().flat_map(|node| {
        let of_threads = threads.map(|thread| NodeInput::ThreadStage { thread });
        [NodeInput::Stage].into_iter().chain(of_threads).map(move |it| Input::Node(node.id, it))
    });
    let in_flight = lab.messages().into_iter().filter(|message| !message.held);
    let deliveries = in_flight.map(|message| Input::Message(message.id, MessageInput::Deliver));
    stages.chain(deliveries).find(|input| lab.check(input).is_ok())
}
