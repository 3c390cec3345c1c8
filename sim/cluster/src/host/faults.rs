//! Faults of a host: crashes, panics, pauses, and stalled or lost disks.
use super::{Actor, Host};
use crate::event::{
    Event, LogEvent, LossReason, MachineEvent, NetworkEvent, StateAtCrash, TruncateReason,
};
use crate::input::{MessageId, Request, RequestId};
use crate::view::{EntryView, HostStage, MessageView};
use crate::wal::SurvivingTail;
use imbl::Vector;
use raft_core::{EntryId, Index, Message, MessageType};
use std::sync::Arc;

/// The number of messages that a paused process can queue, roughly the size of etcd's stream
/// buffers.
pub(super) const INBOX_CAPACITY: usize = 4_096;

impl Host {
    pub(crate) fn has_panicked(&self) -> bool {
        self.panic.is_some()
    }

    /// Crashes the process if its raft has panicked. Returns whether it did.
    pub(crate) fn crash_if_panicked(&mut self, events: &mut Vec<Event>) -> bool {
        let Some(reason) = self.panic.clone().filter(|_| self.is_up()) else {
            return false;
        };
        let node = self.id;
        events.push(Event::Machine(MachineEvent::Panicked { node, reason }));
        self.crash(events);
        true
    }

    /// Schedules the restart of a process that is down after a panic. Cancels the restart if
    /// `at_ms` is `None` or the process is in any other state.
    pub(crate) fn schedule_restart(&mut self, at_ms: Option<u64>) {
        let ended = !self.is_up() && self.panic.is_some();
        self.restart_due_ms = at_ms.filter(|_| ended);
    }

    /// Crashes the process, if it is running. The disk keeps the fsynced records and, if torn tails
    /// are enabled, a random prefix of the others. Queued messages, reports, requests and
    /// proposals are lost, and a pause or an armed crash is cleared.
    pub(crate) fn crash(&mut self, events: &mut Vec<Event>) {
        let Some(process) = &self.process else {
            return;
        };
        let outbox_lost = process.outbox().count();
        let forwarded = Vec::from_iter(process.propc.forwarded_messages().cloned());
        let raft = process.raw.raft();
        let was = StateAtCrash {
            role: raft.state(),
            term: raft.term(),
            vote: raft.vote(),
            commit: raft.log().committed(),
        };
        let restored = raft.log().unstable().snapshot().map(|it| it.metadata.index);
        self.config_at_crash = Some(Arc::new(raft.trk().conf_state()));
        self.applied_before_crash = self.applied_before_crash.max(process.kv.applied());
        self.blocked_before_crash = process.propc.blocked_count;
        let unsynced = self.unsynced_entries();
        let tail = self.random_surviving_tail();
        self.wal.crash(tail);
        self.process = None;
        self.committed_at_crash = Some(was.commit);
        self.snapshot_lost_in_crash = restored.filter(|index| *index > self.wal.snapshot().index);
        (self.paused, self.crash_after) = (false, None);
        self.reports.clear();
        self.requests.clear();
        self.tick_due_ms = None;
        self.stage_due_ms = [None; Actor::COUNT];
        let node = self.id;
        events.push(Event::Machine(MachineEvent::Crashed {
            was,
            node,
            outbox_lost,
        }));
        let is_lost = |entry: &EntryView| !self.wal.is_durable(entry.index, entry.term);
        let removed = Vec::from_iter(unsynced.into_iter().filter(is_lost));
        // If the disk has an entry in place of a lost one, that is the entry which it had replaced.
        self.first_revived = match removed.first() {
            Some(_) if self.snapshot_lost_in_crash.is_some() => None,
            Some(lost) if lost.index <= self.wal.last_index() => Some(lost.index),
            _ => None,
        };
        events.extend(self.truncation_event(removed, TruncateReason::Crash));
        let queued = self.take_inbox().into_iter().map(|(_, message)| message);
        for message in forwarded.into_iter().chain(queued) {
            let reason = LossReason::Down;
            events.push(Event::Network(NetworkEvent::Lost { message, reason }));
        }
    }

    pub(crate) fn torn_entry(&self) -> Option<EntryId> {
        self.wal.torn_entry()
    }

    /// Picks at random how many unsynced records reach the disk in a crash, and whether the next
    /// one is torn. None does if torn tails are disabled.
    fn random_surviving_tail(&mut self) -> SurvivingTail {
        let unsynced = self.wal.unsynced_count() as u64;
        if !self.config.torn_tail || unsynced == 0 {
            return SurvivingTail::default();
        }
        let records = self.rng.below(unsynced + 1) as usize;
        let torn = self.rng.below(2) == 0;
        SurvivingTail { records, torn }
    }

    /// Returns the entries of the log that are not fsynced.
    fn unsynced_entries(&self) -> Vec<EntryView> {
        let Some(raw) = self.raw() else {
            return Vec::new();
        };
        let log = raw.raft().log();
        // If the log and the disk have the same term at an index, they are equal up to that index.
        let is_durable = |index: &Index| self.wal.is_durable(*index, log.term(*index).unwrap_or(0));
        let mut indexes = (log.first_index()..=log.last_index()).rev();
        let from = indexes
            .find(is_durable)
            .map_or(log.first_index(), |last| last + 1);
        self.entry_views(from..=Index::MAX)
    }

    /// Arms a crash after `stage`, or disarms it if it is already armed for that stage.
    pub(crate) fn arm_crash(&mut self, stage: HostStage, events: &mut Vec<Event>) {
        let on = self.crash_after != Some(stage);
        self.crash_after = on.then_some(stage);
        let node = self.id;
        events.push(Event::Machine(MachineEvent::CrashArmed { node, stage, on }));
    }

    /// Returns whether a crash is armed for the stage `done`, which is `None` if no stage ran.
    pub(crate) fn should_crash_after(&self, done: Option<HostStage>) -> bool {
        done.is_some() && done == self.crash_after
    }

    /// Pauses the process, and cancels its scheduled tick and stages.
    pub(crate) fn pause(&mut self, events: &mut Vec<Event>) {
        self.paused = true;
        self.tick_due_ms = None;
        self.stage_due_ms = [None; Actor::COUNT];
        events.push(Event::Machine(MachineEvent::ProcessPaused {
            node: self.id,
        }));
    }

    /// Resumes the process and, if `clock` is true, schedules its ticks and stages. The process
    /// first receives the queued transport reports and then the queued messages, in order.
    pub(crate) fn resume(&mut self, clock: bool, now_ms: u64, events: &mut Vec<Event>) {
        self.paused = false;
        self.set_clock(clock, now_ms);
        let node = self.id;
        let arrived = self.take_inbox();
        let waiting = arrived.len();
        events.push(Event::Machine(MachineEvent::ProcessResumed {
            node,
            waiting,
        }));
        for report in std::mem::take(&mut self.reports) {
            self.handle_report(report, events);
        }
        for (message, view) in arrived {
            self.receive(message, view, events);
        }
    }

    /// Keeps a client request until the process resumes, as its socket would.
    pub(crate) fn queue_request(&mut self, id: RequestId, request: Request) {
        self.requests.push_back((id, request));
    }

    pub(crate) fn has_queued_request(&self, id: RequestId) -> bool {
        self.requests.iter().any(|(queued, _)| *queued == id)
    }

    pub(crate) fn take_requests(&mut self) -> Vector<(RequestId, Request)> {
        std::mem::take(&mut self.requests)
    }

    fn take_inbox(&mut self) -> Vec<(Message, MessageView)> {
        Arc::unwrap_or_clone(std::mem::take(&mut self.inbox))
    }

    /// Passes an arriving message to raft. A paused process queues the message, or loses it if the
    /// inbox is full. A forwarded proposal can also have to wait for `propc`.
    pub(crate) fn receive(&mut self, raw: Message, message: MessageView, events: &mut Vec<Event>) {
        if !self.paused && raw.msg_type == MessageType::MsgProp && self.blocks_proposal() {
            self.block_forwarded(raw, message, events);
        } else if !self.paused {
            let id = message.id;
            events.push(Event::Network(NetworkEvent::Delivered { message }));
            self.step_delivered(raw, id, events);
        } else if self.inbox.len() < INBOX_CAPACITY {
            Arc::make_mut(&mut self.inbox).push((raw, message.clone()));
            events.push(Event::Network(NetworkEvent::Queued { message }));
        } else {
            let reason = LossReason::QueueFull;
            events.push(Event::Network(NetworkEvent::Lost { message, reason }));
        }
    }

    /// Remembers that the arriving message was duplicated, delayed, released or overtaken.
    pub(crate) fn record_disturbed(&mut self, id: MessageId) {
        if self.inbox.is_empty() {
            self.disturbed.clear();
        }
        if self.inbox.len() < INBOX_CAPACITY {
            self.disturbed.push(id);
        }
    }

    /// Replaces the disk of a crashed host with an empty one.
    pub(crate) fn lose_disk(&mut self, events: &mut Vec<Event>) {
        let lost = self.entry_views(1..=Index::MAX);
        (self.wal, self.has_wal) = (Default::default(), false);
        self.snapshots = Default::default();
        self.first_revived = None;
        let node = self.id;
        events.push(Event::Machine(MachineEvent::DiskLost { node }));
        events.extend(self.truncation_event(lost, TruncateReason::DiskLost));
    }

    /// Returns the `Truncated` event for the removed entries, or `None` if there are none.
    fn truncation_event(&self, removed: Vec<EntryView>, reason: TruncateReason) -> Option<Event> {
        (!removed.is_empty()).then_some(Event::Log(LogEvent::Truncated {
            node: self.id,
            removed,
            reason,
        }))
    }

    /// Starts or ends a disk stall, and emits an event if that changes anything.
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
