//! The write-ahead log of a node: its written records, and which of them are fsynced.
//!
//! A record is an entry, a HardState, or the mark of a snapshot whose file is saved. An entry at an existing index
//! replaces that one and all after it, as when etcd's WAL is read. Records become durable in order, by [`Wal::sync`]. A
//! crash loses the others; with torn tails some of them may have reached the disk, and the one that was being written
//! is read back with a wrong checksum: it is discarded with all after it.
//!
//! A mark counts once a HardState that commits its index is durable (etcd `wal.ValidSnapshotEntries`); until then a
//! start uses the snapshot before it.
mod replay;
#[cfg(test)]
mod tests;

use crate::log_tail::LogTail;
use crate::view::{Durability, WalRecordView};
use raft_core::{Entry, EntryId, HardState, Index, Term};
use replay::Unproven;

/// Number of fsynced records that are kept for views.
const RECENT_LIMIT: usize = 24;

/// A record that is written but not fsynced.
#[derive(Clone, Debug, PartialEq)]
enum Record {
    Entry(Entry),
    HardState(HardState),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Wal {
    /// The last fsynced HardState.
    hard_state: HardState,
    /// The newest snapshot that counts; (0, 0) = none.
    mark: EntryId,
    /// The fsynced log. It may start before the mark, as far as it is not compacted.
    log: LogTail,
    /// A durable mark that does not count yet.
    unproven: Option<Unproven>,
    /// Written, not fsynced, in order of writing.
    pending: Vec<Record>,
    /// The last fsynced records, oldest first.
    recent: Vec<WalRecordView>,
    /// Whether the last record is torn: a crash interrupted its write.
    torn: bool,
}

impl Wal {
    /// The log behind a snapshot that counts.
    pub fn after(mark: EntryId) -> Self {
        Self {
            mark,
            log: LogTail::after(mark),
            ..Self::default()
        }
    }

    /// Writes entries and then the HardState, in the order of etcd's `wal.Save`. Nothing is durable yet.
    pub fn save(&mut self, hard_state: Option<HardState>, entries: &[Entry]) {
        for entry in entries {
            let last = self.last();
            assert!(
                (1..=last + 1).contains(&entry.index),
                "entry {} would leave a gap after {last}",
                entry.index
            );
            self.pending.push(Record::Entry(entry.clone()));
        }
        self.pending.extend(hard_state.map(Record::HardState));
    }

    /// Makes everything that is written durable.
    pub fn sync(&mut self) {
        for record in std::mem::take(&mut self.pending) {
            self.make_durable(record);
        }
    }

    /// Marks a snapshot whose file is saved, and fsyncs, as etcd's `wal.SaveSnapshot` does. A received one `replaces`
    /// the log: the earlier entries are void once the mark counts.
    pub fn mark(&mut self, id: EntryId, replaces: bool) {
        self.sync();
        let newest = self.unproven.as_ref().map_or(self.mark, |mark| mark.id);
        if id.index <= newest.index {
            return;
        }
        self.remember(WalRecordView::Snapshot {
            index: id.index,
            term: id.term,
        });
        self.unproven = Some(Unproven::new(id, replaces));
        self.prove();
    }

    /// Removes entries up to and including `index`, at most up to the snapshot that counts.
    pub fn compact(&mut self, index: Index) {
        self.log.compact(index.min(self.mark.index));
    }

    /// Number of records that are written but not fsynced.
    pub fn pending(&self) -> usize {
        self.pending.len()
    }

    /// A crash: the first `survivors` unsynced records reach the disk; with `torn` a part of the next one does too,
    /// which the next [`recover`](Self::recover) finds.
    pub fn crash(&mut self, survivors: usize, torn: bool) {
        let mut records = std::mem::take(&mut self.pending);
        self.torn = torn && survivors < records.len();
        records.truncate(survivors);
        for record in records {
            self.make_durable(record);
        }
        self.unproven = None;
    }

    /// Reads the file from the start; returns whether a torn record was found and cut off.
    pub fn recover(&mut self) -> bool {
        std::mem::take(&mut self.torn)
    }

    /// Whether the file ends with a torn record.
    pub fn is_torn(&self) -> bool {
        self.torn
    }

    /// Last index, fsynced or not; 0 when empty.
    pub fn last(&self) -> Index {
        let written = self.pending.iter().rev().find_map(|record| match record {
            Record::Entry(entry) => Some(entry.index),
            Record::HardState(_) => None,
        });
        let behind_mark = || self.unproven.as_ref().and_then(Unproven::last);
        written.or_else(behind_mark).unwrap_or(self.log.last())
    }

    pub fn synced_hard_state(&self) -> HardState {
        self.hard_state
    }

    /// The newest snapshot that counts; (0, 0) = none.
    pub fn snapshot(&self) -> EntryId {
        self.mark
    }

    /// The entries that are fsynced and not compacted.
    pub fn synced(&self) -> &LogTail {
        &self.log
    }

    /// Whether the disk holds an index, as an entry of that term or within a snapshot.
    pub fn holds(&self, index: Index, term: Term) -> bool {
        index <= self.mark.index || self.log.term(index) == Some(term)
    }

    /// The fsynced entries after the snapshot that counts: what a start reads.
    pub(crate) fn tail(&self) -> LogTail {
        self.log.behind(self.mark)
    }

    /// The last records, oldest first, each with whether it is fsynced.
    pub fn records(&self) -> Vec<(WalRecordView, bool)> {
        let synced = self.recent.iter().map(|record| (*record, true));
        let written = self.pending.iter().map(|record| (record.view(), false));
        synced.chain(written).collect()
    }

    pub fn durability(&self, index: Index, term: Term) -> Durability {
        if self.holds(index, term) {
            return Durability::Stored;
        }
        let written = self.pending.iter().any(|record| {
            matches!(record, Record::Entry(entry) if entry.index == index && entry.term == term)
        });
        if written {
            Durability::Written
        } else {
            Durability::Unstable
        }
    }

    fn remember(&mut self, record: WalRecordView) {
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
