//! The virtual clock, which finds and runs the scheduled work that is due next.
use super::settings::check_number;
use super::{Cluster, Step};
use crate::event::{Event, LabEvent};
use crate::host::Actor;
use crate::input::{InputError, MessageId, RequestId};
use raft_core::NodeId;

/// The virtual time in ms, almost 9,000 years, that a wait must end before. It keeps the times that
/// are derived from the clock from overflowing.
const END_OF_TIME_MS: u64 = 1 << 48;

/// A piece of scheduled work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Due {
    BlockedProposal(NodeId),
    Stage(NodeId, Actor),
    Arrival(MessageId),
    Tick(NodeId),
    Client(RequestId),
    WaitingRead(RequestId),
    Restart(NodeId),
    SteadyWrite,
}

impl Cluster {
    /// Returns the earliest scheduled work and its virtual time in ms.
    pub(super) fn next_due(&self) -> Option<(u64, Due)> {
        let mut first = None;
        // Among work that is due at the same time, the first offer wins.
        let mut offer = |at_ms: u64, due: Due| {
            if first.is_none_or(|(first_ms, _)| at_ms < first_ms) {
                first = Some((at_ms, due));
            }
        };
        if self.config.clock
            && let Some(host) = self.hosts.iter().find(|host| host.can_take_proposal())
        {
            offer(self.now_ms, Due::BlockedProposal(host.id()));
        }
        for host in &self.hosts {
            if let Some((at_ms, actor)) = host.stage_due() {
                offer(at_ms, Due::Stage(host.id(), actor));
            }
        }
        if let Some((at_ms, id)) = self.network.next_arrival() {
            offer(at_ms, Due::Arrival(id));
        }
        for host in &self.hosts {
            if let Some(at_ms) = host.tick_due_ms {
                offer(at_ms, Due::Tick(host.id()));
            }
        }
        if let Some((at_ms, id)) = self.clients.next_timer() {
            offer(at_ms, Due::Client(id));
        }
        if self.config.clock
            && let Some((at_ms, id)) = self.next_read_timer()
        {
            offer(at_ms, Due::WaitingRead(id));
        }
        for host in &self.hosts {
            if let Some(at_ms) = host.restart_due_ms {
                offer(at_ms, Due::Restart(host.id()));
            }
        }
        if self.config.clock
            && let Some(at_ms) = self.clients.load.due_ms()
        {
            offer(at_ms, Due::SteadyWrite);
        }
        first
    }

    /// Checks that the clock runs and that no work is due within the next `ms`.
    pub(super) fn check_wait(&self, ms: u64) -> Result<(), InputError> {
        if !self.config.clock {
            return Err(InputError::ClockOff);
        }
        let until_ms = self.peek().unwrap_or(END_OF_TIME_MS);
        check_number("wait", ms, (1, until_ms.saturating_sub(self.now_ms + 1)))
    }

    /// Advances the clock to the earliest scheduled work and runs it.
    pub(super) fn run_next_due(&mut self, step: &mut Step) {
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
            Due::BlockedProposal(node) => self.unblock_proposal(node, step),
            Due::Stage(node, actor) => self.run_stage(node, actor, step),
            Due::Arrival(message) => self.deliver(message, step),
            Due::Client(request) => self.on_client_timer(request, step),
            Due::WaitingRead(request) => self.on_read_timer(request, step),
            Due::Restart(node) => self.restart(node, step),
            Due::SteadyWrite => self.send_steady_write(step),
            Due::Tick(node) => {
                let host = self.touch_host(node, step);
                host.schedule_tick(at_ms);
                host.tick(at_ms, &mut step.events);
            }
        }
    }

    /// Starts or stops the clock, which schedules or cancels all pending work.
    pub(super) fn switch_clock(&mut self, on: bool, step: &mut Step) {
        if self.config.clock != on {
            self.config.clock = on;
            let now_ms = self.now_ms;
            self.network.set_clock(on, now_ms);
            self.clients.set_clock(on, now_ms);
            let restart_ms = self.supervisor_restart_ms();
            for host in &mut self.hosts {
                host.set_clock(on, now_ms);
                host.schedule_restart(restart_ms);
            }
            step.events.push(Event::Lab(LabEvent::ClockSet { on }));
        }
    }
}
