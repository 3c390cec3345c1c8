//! Takes, saves, installs and sends snapshots, and compacts the log afterwards.
use super::job::Job;
use super::{Host, Process, restore_kv};
use crate::event::{Event, LogEvent};
use crate::options::SimulatorVersion;
use crate::wal::SnapshotOrigin;
use raft_core::{Index, Message, MessageType, Snapshot, SnapshotMetadata, Storage};

impl Process {
    /// Replaces the state machine with a received snapshot, unless it is already as recent.
    #[cfg_attr(feature = "calls", traced(etcd = "publishSnapshot"))]
    fn publish_snapshot(&mut self, snapshot: &Snapshot) {
        let applied = self.kv.applied();
        if snapshot.metadata.index > applied
            && let Some(kv) = restore_kv(snapshot)
        {
            self.kv = kv;
            self.config = snapshot.metadata.conf_state.clone();
        }
    }
}

impl Host {
    /// Saves a received snapshot to its own file. This comes before the WAL record, because
    /// otherwise a crash could leave a record without a file (raftexample's `saveSnap`).
    #[cfg_attr(feature = "calls", traced(etcd = "saveSnap"))]
    pub(super) fn save_received_snapshot(&mut self, job: &Job) {
        if let Some(snapshot) = job.snapshot() {
            self.snapshots.save(snapshot.clone());
        }
    }

    /// Writes the WAL record for a received snapshot.
    pub(super) fn record_received_snapshot(&mut self, job: &Job) {
        if let Some(snapshot) = job.snapshot() {
            self.wal
                .record_snapshot(snapshot.id(), SnapshotOrigin::Received);
        }
    }

    /// Replaces raft's storage and the state machine with the received snapshot, unless they are
    /// already as recent. Also deletes the snapshot files that a restart no longer needs.
    pub(super) fn install_snapshot(&mut self, job: &Job, events: &mut Vec<Event>) {
        let (Some(snapshot), Some(process)) = (job.snapshot(), &mut self.process) else {
            return;
        };
        let SnapshotMetadata { index, term, .. } = snapshot.metadata;
        process.raw.storage_mut().install(snapshot.clone());
        process.publish_snapshot(snapshot);
        self.snapshots.purge(self.wal.snapshot().index);
        let node = self.id;
        events.push(Event::Log(LogEvent::SnapshotInstalled {
            node,
            index,
            term,
        }));
    }

    /// Returns whether enough entries were applied for the next automatic snapshot (raftexample's
    /// `maybeTriggerSnapshot`).
    #[cfg_attr(feature = "calls", traced(etcd = "maybeTriggerSnapshot"))]
    pub(super) fn should_snapshot(&self) -> bool {
        let every = self.config.snapshot_every;
        if every == 0 {
            return false; // Automatic snapshots are off.
        }
        let Ok(snapshot_index) = self.check_new_snapshot() else {
            return false;
        };
        let applied = self.applied();
        applied - snapshot_index >= every
    }

    /// Checks that entries were applied since the last snapshot, and returns that snapshot's index.
    ///
    /// The error holds the index of the snapshot that rules out a new one: either the last snapshot
    /// or the one that is being received.
    pub(crate) fn check_new_snapshot(&self) -> Result<Index, Index> {
        let Some(process) = &self.process else {
            return Err(0);
        };
        if let Some(received) = process.raw.raft().log().unstable().snapshot() {
            return Err(received.metadata.index);
        }
        let last = process.raw.storage().snapshot_index();
        if process.kv.applied() > last {
            Ok(last)
        } else {
            Err(last)
        }
    }

    /// Builds a snapshot of the applied state, without saving it.
    fn build_snapshot(&self) -> Option<Snapshot> {
        let process = self.process.as_ref()?;
        let index = process.kv.applied();
        let term = process.raw.storage().term(index).ok()?;
        Some(Snapshot {
            data: process.kv.encode().into(),
            metadata: SnapshotMetadata {
                conf_state: process.config.clone(),
                index,
                term,
            },
        })
    }

    /// Takes a snapshot, writes its file and gives it to raft's storage. Returns `None` if there is
    /// nothing new to snapshot.
    pub(super) fn take_snapshot(&mut self, events: &mut Vec<Event>) -> Option<Snapshot> {
        self.check_new_snapshot().ok()?;
        let snapshot = self.build_snapshot()?;
        self.snapshots.save(snapshot.clone());
        if let Some(process) = &mut self.process {
            process.raw.storage_mut().set_snapshot(snapshot.clone());
        }
        events.push(Event::Log(LogEvent::SnapshotTaken {
            node: self.id,
            index: snapshot.metadata.index,
            term: snapshot.metadata.term,
            bytes: snapshot.data.len(),
        }));
        Some(snapshot)
    }

    /// Writes the WAL record for the snapshot that this job took.
    pub(super) fn record_taken_snapshot(&mut self, job: &mut Job) {
        if let Some(snapshot) = job.taken_snapshot.take() {
            self.wal
                .record_snapshot(snapshot.id(), SnapshotOrigin::Taken);
        }
    }

    /// Discards from raft's storage and the WAL the entries that the snapshot covers, except for
    /// the last `snapshot_keep`. Also deletes the snapshot files that a restart no longer needs.
    pub(super) fn compact(&mut self, events: &mut Vec<Event>) {
        if let Some(raw) = self.raw() {
            let snapshot = raw.storage().snapshot_index();
            self.compact_to(snapshot.saturating_sub(self.config.snapshot_keep), events);
            self.snapshots.purge(self.wal.snapshot().index);
        }
    }

    /// Discards the entries that the last compaction had to keep, as far as raft now knows that
    /// they are applied.
    pub(super) fn finish_compaction(&mut self, events: &mut Vec<Event>) {
        if let Some(index) = self.process.as_ref().and_then(|it| it.pending_compaction) {
            self.compact_to(index, events);
        }
    }

    /// Discards the entries up to `index`. Raft may still read the entries that it does not know to
    /// be applied, so those are left to [`finish_compaction`](Self::finish_compaction).
    fn compact_to(&mut self, index: Index, events: &mut Vec<Event>) {
        let Some(process) = &mut self.process else {
            return;
        };
        let last = index.min(process.raw.raft().log().applied());
        let is_pending = last < index && self.config.version != SimulatorVersion::V1;
        let storage = process.raw.storage_mut();
        let first = storage.log.first();
        if process.pending_compaction.is_none() {
            process.compaction_start = first;
        }
        process.pending_compaction = is_pending.then_some(index);
        if storage.compact(last) {
            let node = self.id;
            events.push(Event::Log(LogEvent::Compacted { node, first, last }));
        }
        self.wal.compact(last);
    }

    /// Returns the first index that the last compaction discarded, once it has no entries left to
    /// discard.
    pub(crate) fn finished_compaction_start(&self) -> Option<Index> {
        let process = self.process.as_ref()?;
        let is_finished = process.pending_compaction.is_none();
        is_finished.then_some(process.compaction_start)
    }

    /// Takes a snapshot, records it in the WAL and compacts the log, all in one step.
    #[cfg_attr(feature = "calls", traced)]
    pub(crate) fn snapshot_now(&mut self, events: &mut Vec<Event>) {
        if let Some(snapshot) = self.take_snapshot(events) {
            self.wal
                .record_snapshot(snapshot.id(), SnapshotOrigin::Taken);
            self.compact(events);
        }
    }

    /// Returns a fresh snapshot to replace the one in a `MsgSnap`, if the membership has changed
    /// since that one was taken.
    ///
    /// A member that joined after the stored snapshot would reject it. raftexample combines the new
    /// configuration with the old state, which applies the changes in between twice. etcd's server
    /// sends the current state instead, and so does this host.
    #[cfg_attr(feature = "calls", traced(etcd = "processMessages"))]
    pub(super) fn snapshot_to_send(&self, messages: &[Message]) -> Option<Box<Snapshot>> {
        let process = self.process.as_ref()?;
        let sent = messages
            .iter()
            .find(|message| message.msg_type == MessageType::MsgSnap)?;
        let sent = &sent.snapshot.as_ref()?.metadata;
        let newer = process.kv.applied() > sent.index;
        let pending = process.raw.raft().log().unstable().snapshot().is_some();
        if !newer || pending || sent.conf_state.is_equivalent(&process.config) {
            return None;
        }
        self.build_snapshot().map(Box::new)
    }
}
