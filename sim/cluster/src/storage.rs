//! The `Storage` that a host gives to raft. It behaves like `MemoryStorage` in etcd's raftexample,
//! but clones share their entries, because every checkpoint is a clone.
use crate::kv::SnapshotData;
use crate::log_tail::LogTail;
use raft_core::{
    ConfState, Entry, HardState, Index, InitialState, Snapshot, SnapshotMetadata, Storage,
    StorageError, Term,
};
use std::borrow::Cow;

/// The most entries for which a read reserves memory, because `max_size` may end it much earlier.
const MAX_RESERVED_ENTRIES: u64 = 64;

/// A snapshot and the log after it. Both are in memory and are lost in a crash.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HostStorage {
    /// The HardState at the time when the process started.
    pub(crate) hard_state: HardState,
    /// The latest snapshot. Before the first one is taken, it has index 0 and holds the initial
    /// configuration.
    pub(crate) snapshot: Snapshot,
    pub(crate) log: LogTail,
}

impl HostStorage {
    /// Creates the empty storage of a node whose initial membership is `members`.
    pub(crate) fn new(members: &ConfState) -> Self {
        let mut snapshot = Snapshot::default();
        snapshot.metadata.conf_state = members.clone();
        Self {
            hard_state: HardState::default(),
            snapshot,
            log: LogTail::default(),
        }
    }

    /// Sets the HardState that raft starts from.
    #[cfg_attr(feature = "calls", traced(etcd = raftStorage::SetHardState))]
    pub(crate) fn set_hard_state(&mut self, st: HardState) {
        self.hard_state = st;
    }

    /// Fills an empty log with the entries that follow the snapshot, without copying them.
    pub(crate) fn append_shared(&mut self, log: LogTail) {
        self.log = log;
    }

    /// Appends entries, replacing any stored entries at or after the first new index.
    #[cfg_attr(feature = "calls", traced(etcd = raftStorage::Append))]
    pub(crate) fn append(&mut self, entries: &[Entry]) {
        for entry in entries {
            self.log.put(entry);
        }
    }

    /// Discards the entries up to and including `index`. Returns whether there were any.
    #[cfg_attr(feature = "calls", traced(etcd = raftStorage::Compact))]
    pub(crate) fn compact(&mut self, index: Index) -> bool {
        self.log.compact(index)
    }

    /// Returns the index of the latest snapshot, or 0 if there is none.
    pub(crate) fn snapshot_index(&self) -> Index {
        self.snapshot.metadata.index
    }

    /// Returns a snapshot of the state at `index`, or `None` if the log lacks that entry.
    pub(crate) fn snapshot_at(
        &self,
        index: Index,
        conf_state: &ConfState,
        data: SnapshotData,
    ) -> Option<Snapshot> {
        Some(Snapshot {
            data: data.0.into(),
            metadata: SnapshotMetadata {
                conf_state: conf_state.clone(),
                index,
                term: self.log.term(index)?,
            },
        })
    }

    /// Stores and returns a snapshot of the state at `index`, for followers that need compacted
    /// entries. Returns `None` unless the log has that entry and the current snapshot is older.
    #[cfg_attr(feature = "calls", traced(etcd = raftStorage::CreateSnapshot))]
    pub(crate) fn create_snapshot(
        &mut self,
        index: Index,
        cs: &ConfState,
        data: SnapshotData,
    ) -> Option<Snapshot> {
        if index <= self.snapshot_index() {
            return None;
        }
        self.snapshot = self.snapshot_at(index, cs, data)?;
        Some(self.snapshot.clone())
    }

    /// Replaces the log with a snapshot, if it is newer than the current one.
    #[cfg_attr(feature = "calls", traced(etcd = raftStorage::ApplySnapshot))]
    pub(crate) fn apply_snapshot(&mut self, snap: Snapshot) {
        if snap.metadata.index > self.snapshot_index() {
            self.snapshot = snap;
            self.log = LogTail::starting_after(self.snapshot.id());
        }
    }
}

impl Storage for HostStorage {
    fn initial_state(&self) -> Result<InitialState, StorageError> {
        Ok(InitialState {
            hard_state: self.hard_state,
            applied: self.snapshot_index(),
            conf_state: self.snapshot.metadata.conf_state.clone(),
        })
    }

    fn entries(
        &self,
        lo: Index,
        hi: Index,
        max_size: u64,
    ) -> Result<Cow<'_, [Entry]>, StorageError> {
        if lo < self.log.first() {
            return Err(StorageError::Compacted);
        }
        let mut found =
            Vec::with_capacity(hi.saturating_sub(lo).min(MAX_RESERVED_ENTRIES) as usize);
        let mut size = 0u64;
        for index in lo..hi {
            let entry = self.log.get(index).ok_or(StorageError::Unavailable)?;
            size = size.saturating_add(entry.encoded_size());
            if size > max_size && !found.is_empty() {
                break;
            }
            found.push(entry.clone());
        }
        Ok(found.into())
    }

    fn term(&self, index: Index) -> Result<Term, StorageError> {
        if index < self.log.prev_id().index {
            return Err(StorageError::Compacted);
        }
        self.log.term(index).ok_or(StorageError::Unavailable)
    }

    fn last_index(&self) -> Result<Index, StorageError> {
        Ok(self.log.last())
    }

    fn first_index(&self) -> Result<Index, StorageError> {
        Ok(self.log.first())
    }

    fn snapshot(&self) -> Result<Snapshot, StorageError> {
        if self.snapshot.is_empty() {
            Err(StorageError::SnapshotTemporarilyUnavailable)
        } else {
            Ok(self.snapshot.clone())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_core::{MemoryStorage, NO_LIMIT};

    fn entry(index: Index, term: Term) -> Entry {
        Entry {
            index,
            term,
            ..Entry::normal("some=data")
        }
    }

    fn entries_in(range: std::ops::RangeInclusive<Index>, term: Term) -> Vec<Entry> {
        range.map(|index| entry(index, term)).collect()
    }

    fn snapshot(index: Index, term: Term) -> Snapshot {
        let metadata = SnapshotMetadata {
            conf_state: ConfState::from_voters([1, 2, 3]),
            index,
            term,
        };
        Snapshot {
            data: "state".into(),
            metadata,
        }
    }

    /// Appends the same batches to a `HostStorage` and to a `MemoryStorage`.
    fn both_storages(batches: &[&[Entry]]) -> (HostStorage, MemoryStorage) {
        let mut shared = HostStorage::new(&ConfState::from_voters([1, 2, 3]));
        let mut memory = MemoryStorage::with_conf_state(ConfState::from_voters([1, 2, 3]));
        for batch in batches {
            shared.append(batch);
            memory.append(batch).expect("the entries are consecutive");
        }
        (shared, memory)
    }

    fn assert_same(shared: &HostStorage, memory: &MemoryStorage) {
        assert_eq!(shared.initial_state(), memory.initial_state());
        assert_eq!(shared.first_index(), memory.first_index());
        assert_eq!(shared.last_index(), memory.last_index());
        for index in [0, 1, 99, 100, 101, 139, 140, 200, 201] {
            assert_eq!(shared.term(index), memory.term(index), "term at {index}");
        }
    }

    #[test]
    fn reads_match_memory_storage() {
        let (shared, memory) = both_storages(&[&entries_in(1..=300, 1), &entries_in(140..=200, 2)]);
        assert_same(&shared, &memory);
        for (lo, hi, max) in [
            (1, 201, NO_LIMIT),
            (130, 150, NO_LIMIT),
            (5, 90, 100),
            (5, 90, 0),
        ] {
            let (a, b) = (shared.entries(lo, hi, max), memory.entries(lo, hi, max));
            assert_eq!(a, b, "{lo}..{hi} of at most {max} bytes");
        }
    }

    #[test]
    fn compaction_matches_memory_storage() {
        let (mut shared, mut memory) = both_storages(&[&entries_in(1..=200, 1)]);
        let members = ConfState::from_voters([1, 2, 3]);
        shared.create_snapshot(150, &members, SnapshotData(b"state".into()));
        let created = memory
            .create_snapshot(snapshot(150, 1).metadata, "state")
            .cloned();
        assert_eq!(shared.snapshot(), created);
        assert!(shared.compact(100));
        assert!(!shared.compact(90), "index 90 is already compacted");
        memory.compact(100).expect("index 100 is not compacted yet");
        assert_same(&shared, &memory);
        assert_eq!(
            shared.entries(100, 120, NO_LIMIT),
            memory.entries(100, 120, NO_LIMIT)
        );
        let late = entries_in(95..=105, 2);
        shared.append(&late);
        memory.append(&late).expect("compacted entries are skipped");
        assert_same(&shared, &memory);
    }

    #[test]
    fn a_received_snapshot_replaces_the_log() {
        let (mut shared, mut memory) = both_storages(&[&entries_in(1..=100, 1)]);
        shared.apply_snapshot(snapshot(140, 3));
        memory
            .apply_snapshot(snapshot(140, 3))
            .expect("there is no newer snapshot");
        assert_same(&shared, &memory);
        shared.apply_snapshot(snapshot(120, 3));
        assert_same(&shared, &memory);
        shared.append(&entries_in(141..=200, 3));
        memory
            .append(&entries_in(141..=200, 3))
            .expect("the entries follow the snapshot");
        assert_same(&shared, &memory);
    }

    #[test]
    fn there_is_no_snapshot_before_the_first_one() {
        let (shared, _) = both_storages(&[&entries_in(1..=3, 1)]);
        assert_eq!(
            shared.snapshot(),
            Err(StorageError::SnapshotTemporarilyUnavailable)
        );
    }
}
