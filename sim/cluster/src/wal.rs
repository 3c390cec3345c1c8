//! A node's write-ahead log, which tracks the written records and which of them are fsynced.
//!
//! A record is an entry, a HardState or a reference to a saved snapshot file. An entry at an
//! existing index replaces that entry and all later ones, as it does when etcd reads its WAL.
//! [`Wal::sync`] makes records durable in order, and a crash loses the rest. With torn tails, some
//! unsynced records may have reached the disk. The record that was being written is then read back
//! with a wrong checksum, and is discarded along with all later ones.
//!
//! A snapshot record becomes valid once a durable HardState commits its index (etcd's
//! `wal.ValidSnapshotEntries`). Until then, a restart uses the previous snapshot.
mod replay;
mod runs;
#[cfg(test)]
mod tests;

use crate::log_tail::LogTail;
use crate::view::{Durability, WalRecordView};
use raft_core::{Entry, EntryId, HardState, Index, Term};
use replay::UncommittedSnapshotRecord;
use runs::Overwritten;

/// The number of fsynced records that are kept for views.
const RECENT_LIMIT: usize = 24;

/// The way in which a node obtained a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SnapshotOrigin {
    /// The node took the snapshot itself, so its log stays.
    Taken,
    /// The leader sent the snapshot, which replaces the log once its record is valid.
    Received,
}

/// The unsynced records that reach the disk despite a crash. By default none does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SurvivingTail {
    /// The number of complete records, counted from the oldest.
    pub(crate) records: usize,
    /// Whether part of the next record is written too, which [`Wal::truncate_torn_record`] later
    /// finds.
    pub(crate) torn: bool,
}

/// A record that is written but not fsynced.
#[derive(Clone, Debug, PartialEq)]
enum Record {
    Entry(Entry),
    HardState(HardState),
}

/// The write-ahead log of one node.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Wal {
    /// The last fsynced HardState.
    hard_state: HardState,
    /// The newest valid snapshot, or `(0, 0)` if there is none.
    snapshot: EntryId,
    /// The fsynced log. It can start before `snapshot` if it has not been compacted that far.
    log: LogTail,
    /// A durable snapshot record that is not valid yet.
    uncommitted_snapshot: Option<UncommittedSnapshotRecord>,
    /// The records that are written but not fsynced, in the order of writing.
    unsynced: Vec<Record>,
    /// The most recent fsynced records, oldest first.
    recent: Vec<WalRecordView>,
    overwritten: Overwritten,
    /// The last record, if it is torn because a crash interrupted its write.
    torn: Option<WalRecordView>,
}

impl Wal {
    /// Creates an empty WAL that follows a valid snapshot.
    pub(crate) fn starting_after(snapshot: EntryId) -> Self {
        Self {
            snapshot,
            log: LogTail::starting_after(snapshot),
            ..Self::default()
        }
    }

    /// Writes the entries and then the HardState, in the order of etcd's `wal.Save`. They are not
    /// durable until [`sync`](Self::sync). Panics if an entry would leave a gap.
    #[cfg_attr(feature = "calls", traced(etcd = wal::Save, fold(check_no_gap)))]
    pub(crate) fn save(&mut self, st: Option<HardState>, ents: &[Entry]) {
        for entry in ents {
            self.check_no_gap(entry.index);
            self.unsynced.push(Record::Entry(entry.clone()));
        }
        if let Some(state) = st {
            self.unsynced.push(Record::HardState(state));
        }
    }

    fn check_no_gap(&self, index: Index) {
        let last = self.last_index();
        assert!(
            (1..=last + 1).contains(&index),
            "entry {index} would leave a gap after {last}"
        );
    }

    /// Makes all written records durable.
    #[cfg_attr(feature = "calls", traced(etcd = wal::sync))]
    pub(crate) fn sync(&mut self) {
        for record in std::mem::take(&mut self.unsynced) {
            self.make_durable(record);
        }
    }

    /// Fsyncs all written records, and then durably writes the record for a saved snapshot file, as
    /// etcd's `wal.SaveSnapshot` does. If the snapshot is not newer than the last recorded one,
    /// only the fsync happens.
    #[cfg_attr(feature = "calls", traced(etcd = wal::SaveSnapshot))]
    pub(crate) fn record_snapshot(&mut self, id: EntryId, origin: SnapshotOrigin) {
        self.sync();
        let newest = self
            .uncommitted_snapshot
            .as_ref()
            .map_or(self.snapshot, |record| record.id);
        if id.index <= newest.index {
            return;
        }
        self.push_recent(WalRecordView::Snapshot {
            index: id.index,
            term: id.term,
        });
        self.uncommitted_snapshot = Some(UncommittedSnapshotRecord::new(id, origin));
        self.promote_snapshot();
    }

    /// Discards the entries up to and including `index`, but none after the newest valid snapshot.
    pub(crate) fn compact(&mut self, index: Index) {
        self.log.compact(index.min(self.snapshot.index));
        self.overwritten.forget_through(self.log.prev_id().index);
    }

    /// Returns whether the WAL has neither an entry nor a HardState.
    pub(crate) fn is_empty(&self) -> bool {
        self.last_index() == 0 && self.hard_state.is_empty()
    }

    /// Returns the number of records that are written but not fsynced.
    pub(crate) fn unsynced_count(&self) -> usize {
        self.unsynced.len()
    }

    pub(crate) fn unsynced_entries(&self) -> impl Iterator<Item = &Entry> {
        self.unsynced.iter().filter_map(|record| match record {
            Record::Entry(entry) => Some(entry),
            Record::HardState(_) => None,
        })
    }

    /// Simulates a crash. The unsynced records that `tail` keeps become durable and the others are
    /// lost, possibly leaving a torn record.
    ///
    /// A snapshot record that is not valid yet is dropped even though it was fsynced, because a
    /// restart ignores it. If that snapshot was received, the entries after it are dropped too.
    pub(crate) fn crash(&mut self, tail: SurvivingTail) {
        let mut records = std::mem::take(&mut self.unsynced);
        self.torn = records
            .get(tail.records)
            .filter(|_| tail.torn)
            .map(Record::view);
        records.truncate(tail.records);
        for record in records {
            self.make_durable(record);
        }
        self.uncommitted_snapshot = None;
    }

    /// Truncates a torn last record, as a restart does. Returns whether there was one.
    pub(crate) fn truncate_torn_record(&mut self) -> bool {
        self.torn.take().is_some()
    }

    /// Returns whether the WAL ends with a torn record.
    pub(crate) fn is_torn(&self) -> bool {
        self.torn.is_some()
    }

    /// Returns the entry in the torn record, if there is such a record and it holds an entry.
    pub(crate) fn torn_entry(&self) -> Option<EntryId> {
        match self.torn? {
            WalRecordView::Entry { index, term } => Some(EntryId { index, term }),
            WalRecordView::HardState { .. } | WalRecordView::Snapshot { .. } => None,
        }
    }

    /// Returns the index of the last written entry, whether fsynced or not. If no entry follows the
    /// snapshot at which the log starts, returns that snapshot's index, or 0 for a new WAL.
    pub(crate) fn last_index(&self) -> Index {
        let written = self.unsynced.iter().rev().find_map(|record| match record {
            Record::Entry(entry) => Some(entry.index),
            Record::HardState(_) => None,
        });
        let after_snapshot = || {
            self.uncommitted_snapshot
                .as_ref()
                .and_then(UncommittedSnapshotRecord::last_index)
        };
        written.or_else(after_snapshot).unwrap_or(self.log.last())
    }

    pub(crate) fn synced_hard_state(&self) -> HardState {
        self.hard_state
    }

    /// Returns the newest valid snapshot, or `(0, 0)` if there is none.
    pub(crate) fn snapshot(&self) -> EntryId {
        self.snapshot
    }

    /// Returns the fsynced entries that are not compacted. A received snapshot and the entries
    /// after it replace this log only once the snapshot's record is valid.
    pub(crate) fn synced_log(&self) -> &LogTail {
        &self.log
    }

    /// Returns whether the entry with this index and term is in the fsynced log, or a valid
    /// snapshot covers the index. In the second case the term is not compared.
    pub(crate) fn is_durable(&self, index: Index, term: Term) -> bool {
        index <= self.snapshot.index || self.log.term(index) == Some(term)
    }

    /// Returns the data that a restart reads: the fsynced HardState, and the fsynced entries after
    /// the newest valid snapshot.
    #[cfg_attr(feature = "calls", traced(etcd = wal::ReadAll))]
    pub(crate) fn read_all(&self) -> (HardState, LogTail) {
        (self.hard_state, self.log_after_snapshot())
    }

    /// Returns the fsynced entries after the newest valid snapshot.
    pub(crate) fn log_after_snapshot(&self) -> LogTail {
        self.log.suffix_after(self.snapshot)
    }

    /// Returns the last [`RECENT_LIMIT`] fsynced records and all unsynced ones, oldest first, each
    /// paired with whether it is fsynced.
    pub(crate) fn recent_records(&self) -> Vec<(WalRecordView, bool)> {
        let synced = self.recent.iter().map(|record| (*record, true));
        let written = self.unsynced.iter().map(|record| (record.view(), false));
        synced.chain(written).collect()
    }

    /// Returns how durably the entry with this index and term is stored.
    pub(crate) fn durability(&self, index: Index, term: Term) -> Durability {
        if self.is_durable(index, term) {
            return Durability::Stored;
        }
        let written = self.unsynced.iter().any(|record| {
            matches!(record, Record::Entry(entry) if entry.index == index && entry.term == term)
        });
        if written {
            Durability::Written
        } else {
            Durability::Unstable
        }
    }

    /// Adds a record to the recent ones, and drops the oldest if the list is full.
    fn push_recent(&mut self, record: WalRecordView) {
        if self.recent.len() == RECENT_LIMIT {
            self.recent.remove(0);
        }
        self.recent.push(record);
    }
}

impl Record {
    fn view(&self) -> WalRecordView {
        match self {
            Self::Entry(entry) => WalRecordView::Entry {
                index: entry.index,
                term: entry.term,
            },
            Self::HardState(state) => WalRecordView::HardState {
                term: state.term,
                vote: state.vote,
                commit: state.commit,
            },
        }
    }
}
