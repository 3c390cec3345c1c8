//! Takes, saves, installs and sends snapshots, and compacts the log afterwards.
use super::job::Job;
use super::raft_node::RaftNode;
use super::{Host, Membership, restore_kv};
use crate::event::{Event, LogEvent};
use crate::kv::SnapshotData;
use crate::options::SimulatorVersion;
use crate::storage::HostStorage;
use crate::view::HostStage::{self, Apply, Compact, SnapMark, SnapRecord, SnapSave, SnapTake};
use crate::wal::SnapshotOrigin;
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

impl RaftNode<'_> {
    /// Saves a received or a taken snapshot, in two stages.
    #[cfg_attr(feature = "calls", traced(etcd = "saveSnap", fold(origin)))]
    pub(super) fn save_snap(&mut self, snap: &Snapshot, stage: HostStage) {
        let wal_snap = snap.id();
        if matches!(stage, SnapSave | SnapTake) {
            // The file comes first, so that a crash cannot
            // leave a WAL record without a file.
            self.snapshotter.save(snap.clone());
        }
        if matches!(stage, SnapMark | SnapRecord) {
            self.wal.record_snapshot(wal_snap, origin(stage));
        }
    }

    /// Replaces the state machine with a received snapshot, unless it is already as recent.
    #[cfg_attr(feature = "calls", traced(etcd = "publishSnapshot"))]
    pub(super) fn publish_snapshot(&mut self, snap: &Snapshot) {
        if snap.metadata.index <= self.kv.applied {
            return;
        }
        if let Some(kv) = restore_kv(snap) {
            *self.kv = kv;
            let conf_state = snap.metadata.conf_state.clone();
            *self.conf_state = Membership(conf_state);
        }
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

    /// Decides in the stage `Apply` whether a snapshot is due. If it is, three more stages take it,
    /// record it and compact the log.
    #[cfg_attr(
        feature = "calls",
        traced(
            etcd = "maybeTriggerSnapshot",
            fold(
                cannot_snapshot,
                is_undecided,
                insert_snapshot_stages,
                keep_taken,
                purge_snapshots
            )
        )
    )]
    #[expect(
        clippy::collapsible_if,
        reason = "a stage guard is folded only if it stands alone"
    )]
    pub(super) fn maybe_trigger_snapshot(&mut self, rd: &mut Job, stage: HostStage) {
        if matches!(stage, Apply | SnapTake) {
            if self.cannot_snapshot(stage) {
                // Automatic snapshots are off, nothing new is
                // applied, or a snapshot is being received.
                return;
            }
            let applied = self.kv.applied;
            let snapshot_index = self.node.storage().snapshot_index();
            let snap_count = self.config.snapshot_every;
            if applied - snapshot_index < snap_count && is_undecided(stage) {
                return;
            }
            if matches!(stage, Apply) {
                rd.insert_snapshot_stages();
            }
            if matches!(stage, SnapTake) {
                let data = self.get_snapshot();
                let cs = &*self.conf_state;
                let snap = self.node.storage().create_snapshot(applied, &cs.0, data);
                self.keep_taken(rd, snap);
            }
        }
        if matches!(stage, SnapTake | SnapRecord) {
            if let Some(snap) = &rd.taken_snapshot {
                self.save_snap(snap, stage);
            }
        }
        if matches!(stage, SnapTake | SnapRecord | Compact) {
            // Lagging followers can catch up from the rest.
            let keep = self.config.snapshot_keep;
            let newest = self.node.storage().snapshot_index();
            let compact_index = newest.saturating_sub(keep);
            if matches!(stage, Compact) {
                self.compact_to(compact_index);
                self.purge_snapshots();
            }
        }
    }

    /// Takes a snapshot, records it in the WAL and compacts the log, all in one step.
    #[cfg_attr(feature = "calls", traced(fold(report_taken, purge_snapshots)))]
    fn snapshot_now(&mut self) {
        let (applied, data) = (self.kv.applied, self.get_snapshot());
        let cs = &*self.conf_state;
        if let Some(snap) = self.node.storage().create_snapshot(applied, &cs.0, data) {
            self.report_taken(&snap);
            self.save_snap(&snap, SnapTake);
            self.save_snap(&snap, SnapRecord);
            let keep = self.config.snapshot_keep;
            self.compact_to(applied.saturating_sub(keep));
            self.purge_snapshots();
        }
    }

    fn cannot_snapshot(&self, stage: HostStage) -> bool {
        is_undecided(stage) && self.config.snapshot_every == 0
            || check_new_snapshot(self.node.raw, self.kv.applied).is_err()
    }

    fn get_snapshot(&self) -> SnapshotData {
        SnapshotData(self.kv.encode())
    }

    /// Keeps a new snapshot for the stages that save it.
    fn keep_taken(&mut self, job: &mut Job, snapshot: Option<Snapshot>) {
        if let Some(snapshot) = snapshot {
            self.report_taken(&snapshot);
            job.taken_snapshot = Some(Box::new(snapshot));
        }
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
    #[cfg_attr(feature = "calls", traced(fold(report_compaction)))]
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
        let is_pending = last < target && self.config.version != SimulatorVersion::V1;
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
    #[cfg_attr(feature = "calls", traced(etcd = "processMessages"))]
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

/// Returns whether this stage decides that a snapshot is due. A later stage does not ask again.
fn is_undecided(stage: HostStage) -> bool {
    stage == Apply
}

fn origin(stage: HostStage) -> SnapshotOrigin {
    match stage {
        SnapMark => SnapshotOrigin::Received,
        _ => SnapshotOrigin::Taken,
    }
}
