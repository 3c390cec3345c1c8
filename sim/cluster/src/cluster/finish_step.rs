//! The work that follows every input: transport reports, client replies, scheduling and the
//! invariant check.
use super::checker_state::Hosts;
use super::{Cluster, Step};
use crate::event::{Event, LabEvent, LogEvent};
use crate::invariants::{Delta, add_new_violations};
use raft_core::NodeId;

impl Cluster {
    /// Processes the consequences of an input on every touched node, and returns all events of the
    /// step.
    pub(super) fn finish_step(&mut self, mut step: Step) -> Vec<Event> {
        self.crash_if_panicked(&mut step);
        self.send_transport_reports(&mut step);
        let Some(first) = step.touched.first().copied() else {
            return step.events;
        };
        let reads = std::mem::take(&mut step.reads);
        for node in step.touched.clone() {
            let node_reads = if node == first { &reads[..] } else { &[] };
            self.serve_clients(node, node_reads, &mut step);
        }
        if self.config.clock {
            let now_ms = self.now_ms;
            for node in &step.touched {
                self.host_mut(*node).schedule_stages(now_ms);
            }
        }
        for node in step.touched.clone() {
            self.check_invariants(node, &mut step);
        }
        step.events
    }

    /// Crashes the processes whose raft panicked in this step, and schedules their restart.
    fn crash_if_panicked(&mut self, step: &mut Step) {
        let at_ms = self.supervisor_restart_ms();
        for node in &step.touched {
            let host = &mut self.hosts[*node as usize - 1];
            if host.crash_if_panicked(&mut step.events) {
                host.schedule_restart(at_ms);
            }
        }
    }

    /// Returns the virtual time, in ms, at which the supervisor would restart a process that panics
    /// now, or `None` if it would not.
    pub(super) fn supervisor_restart_ms(&self) -> Option<u64> {
        let after_ms = self.config.supervisor_ms;
        (self.config.clock && after_ms > 0).then_some(self.now_ms + after_ms)
    }

    /// Checks the invariants that the step could have violated on `node`. Each new violation is
    /// stored and emitted as an event.
    fn check_invariants(&mut self, node: NodeId, step: &mut Step) {
        // Applied entries and client replies belong to the node that was touched first.
        let is_first = step.touched.first() == Some(&node);
        let mut delta = Delta {
            node,
            appended: None,
            applied: if is_first { &step.applied } else { &[] },
            installed: None,
            progress_changed: false,
            unexplained: if is_first { &step.unexplained } else { &[] },
        };
        for event in &step.events {
            let Event::Log(event) = event else { continue };
            match *event {
                LogEvent::Appended { node, first, last } if node == delta.node => {
                    delta.appended = Some((first, last));
                }
                LogEvent::SnapshotInstalled { node, index, term } if node == delta.node => {
                    delta.installed.get_or_insert((index, term));
                }
                LogEvent::ProgressChanged { leader, .. } => {
                    delta.progress_changed |= leader == node
                }
                _ => {}
            }
        }
        let found = self.checker.check(&Hosts(&self.hosts), &delta);
        for violation in add_new_violations(&mut self.violations, found) {
            step.events
                .push(Event::Lab(LabEvent::Violated { violation }));
        }
    }
}
