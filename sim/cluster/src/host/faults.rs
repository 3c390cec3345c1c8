//! Faults of a machine.
use super::Host;
use crate::event::{Event, LogEvent, LossReason, MachineEvent, NetworkEvent, TruncateReason, Was};
use crate::view::{CellView, HostStage, MessageView};
use raft_core::{Index, Message};

/// Capacity of the inbox of a paused process, about that of the buffers of etcd's streams.
const INBOX_CAPACITY: usize = 4_096;

impl Host {
    /// Ends a process whose raft panicked. Returns whether there was one.
    pub(crate) fn end_panicked(&mut self, events: &mut Vec<Event>) -> bool {
        let Some(reason) = self.panic.clone().filter(|_| self.is_up()) else {
            return false;
        };
        let node = self.id;
        events.push(Event::Machine(MachineEvent::Panicked { node, reason }));
        self.crash(events);
        true
    }

    /// Schedules the restart of a process that panicked; `None` cancels it.
    pub(crate) fn supervise(&mut self, at_ms: Option<u64>) {
        let ended = !self.is_up() && self.panic.is_some();
        self.restart_due_ms = at_ms.filter(|_| ended);
    }

    /// Ends the process. The disk keeps what was fsynced and, with torn tails, a random part of the rest.
    pub(crate) fn crash(&mut self, events: &mut Vec<Event>) {
        let Some(process) = &self.process else {
            return;
        };
        let outbox_lost = process.waiting().count();
        let raft = process.raw.raft();
        let was = Was {
            role: raft.state(),
            term: raft.term(),
            vote: raft.vote(),
            commit: raft.log().committed(),
        };
        let at_risk = self.cells_at_risk();
        let (survivors, torn) = self.draw_survivors();
        self.wal.crash(survivors, torn);
        self.process = None;
        (self.paused, self.crash_after) = (false, None);
        self.reports.clear();
        self.tick_due_ms = None;
        self.stage_due_ms = [None; 3];
        let node = self.id;
        events.push(Event::Machine(MachineEvent::Crashed {
            was,
            node,
            outbox_lost,
        }));
        let gone = |cell: &CellView| !self.wal.holds(cell.index, cell.term);
        let removed = at_risk.into_iter().filter(gone).collect();
        events.extend(self.truncation(removed, TruncateReason::Crash));
        for (_, message) in std::mem::take(&mut self.inbox) {
            let reason = LossReason::Down;
            events.push(Event::Network(NetworkEvent::Lost { message, reason }));
        }
    }

    /// How many unsynced records reach the disk, and whether the next one is torn.
    fn draw_survivors(&mut self) -> (usize, bool) {
        let pending = self.wal.pending() as u64;
        if !self.config.torn_tail || pending == 0 {
            return (0, false);
        }
        let survivors = self.draws.below(pending + 1);
        (survivors as usize, self.draws.below(2) == 0)
    }

    /// The entries of the log that are not fsynced.
    fn cells_at_risk(&self) -> Vec<CellView> {
        let Some(raw) = self.raw() else {
            return Vec::new();
        };
        let log = raw.raft().log();
        // If log and disk hold the same term at an index, they are equal up to there.
        let is_stored = |index: &Index| self.wal.holds(*index, log.term(*index).unwrap_or(0));
        let mut kept = (log.first_index()..=log.last_index()).rev();
        let from = kept
            .find(is_stored)
            .map_or(log.first_index(), |last| last + 1);
        self.cells(from..=Index::MAX)
    }

    /// Arms a crash after a stage; the same stage again disarms it.
    pub(crate) fn arm_crash(&mut self, stage: HostStage, events: &mut Vec<Event>) {
        let on = self.crash_after != Some(stage);
        self.crash_after = on.then_some(stage);
        let node = self.id;
        events.push(Event::Machine(MachineEvent::CrashArmed { node, stage, on }));
    }

    /// Whether the process crashes after a stage that was just done.
    pub(crate) fn dies_after(&self, done: Option<HostStage>) -> bool {
        done.is_some() && done == self.crash_after
    }

    pub(crate) fn pause(&mut self, events: &mut Vec<Event>) {
        self.paused = true;
        self.tick_due_ms = None;
        self.stage_due_ms = [None; 3];
        events.push(Event::Machine(MachineEvent::ProcessPaused {
            node: self.id,
        }));
    }

    /// Resumes the process, which gets the reports and then the messages that arrived meanwhile, in order.
    pub(crate) fn resume(&mut self, clock: bool, now_ms: u64, events: &mut Vec<Event>) {
        self.paused = false;
        self.set_clock(clock, now_ms);
        let node = self.id;
        let arrived = std::mem::take(&mut self.inbox);
        let waiting = arrived.len();
        events.push(Event::Machine(MachineEvent::ProcessResumed {
            node,
            waiting,
        }));
        for report in std::mem::take(&mut self.reports) {
            self.report(report, events);
        }
        for (message, view) in arrived {
            self.receive(message, view, events);
        }
    }

    /// Passes a message that arrives to raft; at a paused process it waits.
    pub(crate) fn receive(&mut self, raw: Message, message: MessageView, events: &mut Vec<Event>) {
        if !self.paused {
            events.push(Event::Network(NetworkEvent::Delivered { message }));
            self.step(raw, events);
        } else if self.inbox.len() < INBOX_CAPACITY {
            self.inbox.push((raw, message.clone()));
            events.push(Event::Network(NetworkEvent::Queued { message }));
        } else {
            let reason = LossReason::QueueFull;
            events.push(Event::Network(NetworkEvent::Lost { message, reason }));
        }
    }

    /// Replaces the disk of a crashed machine by an empty one.
    pub(crate) fn lose_disk(&mut self, events: &mut Vec<Event>) {
        let lost = self.cells(1..=Index::MAX);
        self.wal = Default::default();
        self.snapshots = Default::default();
        let node = self.id;
        events.push(Event::Machine(MachineEvent::DiskLost { node }));
        events.extend(self.truncation(lost, TruncateReason::DiskLost));
    }

    /// The event for lost entries, if there are any.
    fn truncation(&self, removed: Vec<CellView>, reason: TruncateReason) -> Option<Event> {
        (!removed.is_empty()).then_some(Event::Log(LogEvent::Truncated {
            node: self.id,
            removed,
            reason,
        }))
    }

    pub(crate) fn stall_disk(&mut self, on: bool, events: &mut Vec<Event>) {
        if self.disk_stalled != on {
            self.disk_stalled = on;
            events.push(Event::Machine(MachineEvent::DiskStalled {
                node: self.id,
                on,
            }));
        }
    }
}
