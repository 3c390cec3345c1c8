//! Takes, saves, installs and sends snapshots, and compacts the log afterwards.
use super::job::Job;
use super::raft_node::RaftNode;
use super::{Host, Membership, restore_kv};
use crate::event::{Event, LogEvent};
use crate::kv::SnapshotData;
use crate::storage::HostStorage;
use crate::wal::SnapshotOrigin::{self, Taken};
use SaveStage::{SaveFile, SaveRecord};
use SnapshotStage::{Decide, Discard, Record, Take};
use raft_core::MessageType::MsgSnap;
use raft_core::{Index, Message, RawNode, Snapshot, SnapshotMetadata};

/// The progress of the last compaction.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Compaction {
    /// The index up to which the log is compacted once raft knows that it is applied, if any.
    pending: Option<Index>,
    /// The first index of the log when the compaction started. Only views use it.
    start: Index,
}

/// The stages in which a snapshot is saved.
#[derive(Clone, Copy)]
pub(super) enum SaveStage {
    SaveFile,
    SaveRecord(SnapshotOrigin),
}

/// The stages of an automatic snapshot. The later ones run only if the first decides on it.
#[derive(Clone, Copy)]
pub(super) enum SnapshotStage {
    Decide,
    Take,
    Record,
    Discard,
}

impl RaftNode<'_> {
    /// Saves a received or a taken snapshot.
    #[cfg_attr(feature = "calls", traced(etcd = saveSnap))]
    pub(super) fn save_snap(&mut self, snap: &Snapshot, stage: SaveStage) {
        match stage {
            SaveFile => {
                // The file comes first, so that a crash cannot
                // leave a WAL record without a file.
                self.snapshotter.save(snap.clone());
            }
            SaveRecord(origin) => {
                self.wal.record_snapshot(snap.id(), origin);
            }
        }
    }

    /// Replaces the state machine with a received snapshot, unless it is already as recent.
    #[cfg_attr(feature = "calls", traced(etcd = publishSnapshot))]
    pub(super) fn publish_snapshot(&mut self, snap: &Snapshot) {
        if snap.metadata.index <= self.kv.applied {
            return;
        }
        *self.kv = restore_kv(self.id, snap);
        let conf_state = snap.metadata.conf_state.clone();
        *self.conf_state = Membership(conf_state);
    }

    /// Emits the event for an installed snapshot, and deletes the files that it supersedes.
    pub(super) fn report_installed(&mut self, snapshot: &Snapshot) {
        self.purge_snapshots();
        let SnapshotMetadata { index, term, .. } = snapshot.metadata;
        self.events.push(Event::Log(LogEvent::SnapshotInstalled {
            node: self.id,
            index,
            term,
        }));
    }

    /// Takes a snapshot and compacts the log, if enough entries were applied since the last one.
    #[cfg_attr(
        feature = "calls",
        traced(
            etcd = maybeTriggerSnapshot,
            fold(
                cannot_snapshot,
                insert_snapshot_stages,
                report_taken,
                keep_snapshot,
                purge_snapshots,
                Record
            )
        )
    )]
    pub(super) fn maybe_trigger_snapshot(&mut self, rd: &mut Job, stage: SnapshotStage) {
        match stage {
            Decide => {
                let snap_count = self.config.snapshot_every;
                if snap_count == 0 || self.cannot_snapshot() {
                    return;
                }
                let snapshot_index = self.node.storage().snapshot_index();
                if self.kv.applied - snapshot_index < snap_count {
                    return;
                }
                rd.insert_snapshot_stages();
            }
            Take => {
                if self.cannot_snapshot() {
                    // Since the decision, a snapshot was
                    // received or taken on request.
                    return;
                }
                let data = self.get_snapshot();
                let (applied, cs) = (self.kv.applied, &*self.conf_state);
                let storage = self.node.storage();
                if let Some(snap) = storage.create_snapshot(applied, &cs.0, data) {
                    self.report_taken(&snap);
                    self.save_snap(&snap, SaveFile);
                    rd.keep_snapshot(snap);
                }
            }
            Record => {
                if let Some(snap) = &rd.taken_snapshot {
                    self.save_snap(snap, SaveRecord(Taken));
                }
            }
            Discard => {
                // Lagging followers can catch up from the rest.
                let keep = self.config.snapshot_keep;
                let newest = self.node.storage().snapshot_index();
                let compact_index = newest.saturating_sub(keep);
                self.compact_to(compact_index);
                self.purge_snapshots();
            }
        }
    }

    /// Takes a snapshot, records it in the WAL and compacts the log, all in one step.
    #[cfg_attr(feature = "calls", traced(part, fold(report_taken, purge_snapshots)))]
    fn snapshot_now(&mut self) {
        let (applied, data) = (self.kv.applied, self.get_snapshot());
        let cs = &*self.conf_state;
        if let Some(snap) = self.node.storage().create_snapshot(applied, &cs.0, data) {
            self.report_taken(&snap);
            self.save_snap(&snap, SaveFile);
            self.save_snap(&snap, SaveRecord(Taken));
            let keep = self.config.snapshot_keep;
            self.compact_to(applied.saturating_sub(keep));
            self.purge_snapshots();
        }
    }

    fn cannot_snapshot(&self) -> bool {
        check_new_snapshot(self.node.raw, self.kv.applied).is_err()
    }

    fn get_snapshot(&self) -> SnapshotData {
        SnapshotData(self.kv.encode())
    }

    fn report_taken(&mut self, snapshot: &Snapshot) {
        self.events.push(Event::Log(LogEvent::SnapshotTaken {
            node: self.id,
            index: snapshot.metadata.index,
            term: snapshot.metadata.term,
            bytes: snapshot.data.len(),
        }));
    }

    /// Deletes the snapshot files that a restart no longer needs.
    fn purge_snapshots(&mut self) {
        self.snapshotter.purge(self.wal.snapshot().index);
    }

    /// Discards the entries up to `compact_index` from raft's storage and the WAL. Raft may still
    /// read the entries that it does not know to be applied, so those are left to
    /// [`finish_compaction`](Self::finish_compaction).
    #[cfg_attr(feature = "calls", traced(part, fold(report_compaction)))]
    fn compact_to(&mut self, compact_index: Index) {
        let applied = self.node.raw.raft().log().applied();
        let index = compact_index.min(applied);
        self.report_compaction(compact_index, index);
        self.node.storage().compact(index);
        self.wal.compact(index);
    }

    /// Reports a compaction up to `target` that is about to discard the entries up to `last`.
    fn report_compaction(&mut self, target: Index, last: Index) {
        let log = &self.node.raw.storage().log;
        let first = log.first();
        if self.compaction.pending.is_none() {
            self.compaction.start = first;
        }
        let is_pending = last < target && self.config.version.compacts_after_advance();
        self.compaction.pending = is_pending.then_some(target);
        if first <= last.min(log.last()) {
            let node = self.id;
            (self.events).push(Event::Log(LogEvent::Compacted { node, first, last }));
        }
    }

    /// Discards the entries that the last compaction had to keep, as far as raft now knows that
    /// they are applied.
    pub(super) fn finish_compaction(&mut self) {
        if let Some(index) = self.compaction.pending {
            self.compact_to(index);
        }
    }

    /// Gives each `MsgSnap` a new snapshot, if the membership has changed since its own was taken.
    ///
    /// A member that joined after the stored snapshot would reject it. raftexample combines the new
    /// configuration with the old state, which applies the changes in between twice. etcd's server
    /// sends the current state instead, and so does this host.
    #[cfg_attr(feature = "calls", traced(etcd = processMessages))]
    pub(super) fn process_messages(&self, mut ms: Vec<Message>) -> Vec<Message> {
        if let Some(snap) = self.snapshot_with_new_members(&ms) {
            for m in &mut ms {
                if m.msg_type == MsgSnap {
                    m.snapshot = Some(Box::new(snap.clone()));
                }
            }
        }
        ms
    }

    /// Returns a snapshot of the applied state if the first `MsgSnap` has an outdated membership.
    fn snapshot_with_new_members(&self, messages: &[Message]) -> Option<Snapshot> {
        let sent = messages.iter().find(|it| it.msg_type == MsgSnap)?;
        let sent = &sent.snapshot.as_ref()?.metadata;
        let (raw, applied, members) = (&*self.node.raw, self.kv.applied, &self.conf_state.0);
        let is_receiving = raw.raft().log().unstable().snapshot().is_some();
        if applied <= sent.index || is_receiving || sent.conf_state.is_equivalent(members) {
            return None;
        }
        (raw.storage()).snapshot_at(applied, members, self.get_snapshot())
    }
}

impl Host {
    /// Checks that a snapshot can be taken now; see [`check_new_snapshot`].
    pub(crate) fn check_new_snapshot(&self) -> Result<(), Index> {
        check_new_snapshot(self.raw().ok_or(0_u64)?, self.applied())
    }

    /// Takes a snapshot that [`check_new_snapshot`](Self::check_new_snapshot) has allowed.
    pub(crate) fn take_snapshot(&mut self, events: &mut Vec<Event>) {
        if let Some(mut rc) = self.raft_node(events) {
            rc.snapshot_now();
        }
    }

    /// Returns the first index that the last compaction discarded, once it has no entries left to
    /// discard.
    pub(crate) fn finished_compaction_start(&self) -> Option<Index> {
        let compaction = &self.process.as_ref()?.compaction;
        compaction.pending.is_none().then_some(compaction.start)
    }
}

/// Checks that entries were applied since the last snapshot.
///
/// The error holds the index of the snapshot that rules out a new one: either the last snapshot or
/// the one that is being received.
fn check_new_snapshot(raw: &RawNode<HostStorage>, applied: Index) -> Result<(), Index> {
    if let Some(received) = raw.raft().log().unstable().snapshot() {
        return Err(received.metadata.index);
    }
    let last = raw.storage().snapshot_index();
    if applied > last { Ok(()) } else { Err(last) }
}
