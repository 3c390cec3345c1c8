//! The inputs of a cluster, one by one.
use super::{Cluster, Due, Step};
use crate::event::{Event, LabEvent};
use crate::host::{Actor, Host};
use raft_core::NodeId;

impl Cluster {
    /// Runs the earliest scheduled work.
    pub(super) fn next(&mut self, step: &mut Step) {
        let Some((at_ms, due)) = self.next_due() else {
            return;
        };
        assert!(
            at_ms >= self.now_ms,
            "{due:?} was due at {at_ms}, it is {}",
            self.now_ms
        );
        self.now_ms = at_ms;
        match due {
            Due::Stage(node, actor) => self.stage(node, actor, step),
            Due::Arrival(message) => self.arrive(message, step),
            Due::Client(request) => self.client_is_due(request, step),
            Due::Restart(node) => self.restart(node, step),
            Due::Tick(node) => {
                self.host(node).schedule_tick(at_ms);
                self.tick(node, step);
            }
        }
    }

    pub(super) fn on(
        &mut self,
        node: NodeId,
        step: &mut Step,
        action: impl FnOnce(&mut Host, &mut Vec<Event>),
    ) {
        step.touch(node);
        action(self.host(node), &mut step.events);
    }

    pub(super) fn tick(&mut self, node: NodeId, step: &mut Step) {
        let now_ms = self.now_ms;
        self.on(node, step, |host, events| host.tick(now_ms, events));
    }

    /// Runs the next stage of the first actor that has one.
    pub(super) fn stage_by_hand(&mut self, node: NodeId, step: &mut Step) {
        if let Some(actor) = self.host(node).next_actor() {
            self.stage(node, actor, step);
        }
    }

    pub(super) fn stage(&mut self, node: NodeId, actor: Actor, step: &mut Step) {
        step.touch(node);
        let outcome = self.host(node).stage(actor, &mut step.events);
        step.applied = outcome.applied;
        step.reads = outcome.reads;
        for message in outcome.sent {
            self.network.send(message, self.now_ms, &mut step.events);
        }
        if self.host(node).dies_after(outcome.done) {
            self.on(node, step, Host::crash);
        }
    }

    pub(super) fn restart(&mut self, node: NodeId, step: &mut Step) {
        let (clock, now_ms) = (self.config.clock, self.now_ms);
        self.on(node, step, |host, events| {
            host.restart(events);
            host.set_clock(clock, now_ms);
        });
    }

    pub(super) fn switch_clock(&mut self, on: bool, step: &mut Step) {
        if self.config.clock != on {
            self.config.clock = on;
            let now_ms = self.now_ms;
            self.network.set_clock(on, now_ms);
            self.clients.set_clock(on, now_ms);
            let restart_ms = self.supervisor_ms();
            for host in &mut self.hosts {
                host.set_clock(on, now_ms);
                host.supervise(restart_ms);
            }
            step.events.push(Event::Lab(LabEvent::ClockSet { on }));
        }
    }
}
