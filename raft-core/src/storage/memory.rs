//! An in-memory implementation of `Storage`.

use super::{InitialState, Storage};
use crate::errors::StorageError;
use crate::raftpb::{ConfState, Entry, HardState, Payload, Snapshot, SnapshotMetadata, limit_size};
use crate::types::{EntryId, Index, NONE, NodeId, Term};
use std::borrow::Cow;
use std::cmp::Ordering;

/// A [`Storage`] that keeps the log in a vector (etcd `MemoryStorage`). It loses everything when
/// the process ends, so a service must write the same data to disk first. After a restart, replay
/// those writes in order into a new storage with [`load_snapshot`](Self::load_snapshot),
/// [`append`](Self::append) and [`set_hard_state`](Self::set_hard_state).
///
/// A node starts from the latest snapshot in the storage, so load the state machine from that
/// snapshot. If the state machine has its own files, compare their index with the snapshot's:
///
/// - If the files are ahead, [create a snapshot](Self::create_snapshot) at their index before the
///   node starts, or entries will be applied twice. The snapshot must hold the full state, because
///   followers receive it.
/// - If the files are behind, the process crashed between persisting a received snapshot and
///   loading it. Load it now, or the entries in between will be missing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MemoryStorage {
    hard_state: HardState,
    /// The latest snapshot. Compaction does not change it, so it may be older than `dummy_entry`.
    snapshot: Snapshot,
    /// Term and index of the entry before the first one. etcd keeps it as a dummy in `ents[0]`.
    dummy_entry: EntryId,
    /// The log. `entries[i]` has index `dummy_entry.index + 1 + i`.
    entries: Vec<Entry>,
}

impl MemoryStorage {
    /// Creates the empty storage for a node that joins an existing cluster. The node has no
    /// configuration and waits until the leader adds it and sends it the log.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates the storage for an initial member of a new cluster, with a snapshot at index 1 and
    /// term 1 that has the voters but no data. Pass the same voters on all initial members, and
    /// only on their first start.
    ///
    /// To bootstrap another [`Storage`] implementation, copy this storage's snapshot and hard
    /// state.
    ///
    /// Use [`new`](Self::new) for a node that joins later. That node receives the configuration in
    /// a [snapshot](Self::create_snapshot), which must have been taken after the node was added.
    pub fn for_founders(voters: impl IntoIterator<Item = NodeId>) -> Self {
        let (index, term) = (1, 1);
        let metadata = SnapshotMetadata {
            conf_state: ConfState::from_voters(voters),
            index,
            term,
        };
        Self {
            hard_state: HardState {
                term,
                vote: NONE,
                commit: index,
            },
            dummy_entry: EntryId { term, index },
            snapshot: Snapshot {
                metadata,
                ..Snapshot::default()
            },
            entries: Vec::new(),
        }
    }

    /// Creates an empty log that starts at index 1, with a configuration that no snapshot or entry
    /// records. This exists for clusters that were created this way; open them with
    /// [`RawNode::reopen`](crate::RawNode::reopen). For a new cluster, use
    /// [`for_founders`](Self::for_founders).
    pub fn with_conf_state(conf_state: ConfState) -> Self {
        let mut storage = Self::default();
        storage.snapshot.metadata.conf_state = conf_state;
        storage
    }

    /// Returns the stored hard state.
    pub fn hard_state(&self) -> HardState {
        self.hard_state
    }

    /// Saves the hard state.
    pub fn set_hard_state(&mut self, hard_state: HardState) {
        self.hard_state = hard_state;
    }

    /// Returns all stored entries, in order.
    pub fn all_entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Appends entries, replacing all stored entries from their first index on (etcd `Append`).
    /// Entries that are already compacted are skipped. Fails if the entries would leave a gap.
    #[cfg_attr(feature = "calls", traced(etcd = MemoryStorage::Append))]
    pub fn append(&mut self, entries: &[Entry]) -> Result<(), StorageError> {
        let Some(append_at) = entries.first().map(|e| e.index) else {
            return Ok(());
        };
        // Skip the entries that are already compacted.
        let first = self.dummy_entry.index + 1;
        let skip = first.saturating_sub(append_at) as usize;
        if skip >= entries.len() {
            return Ok(());
        }
        let entries = &entries[skip..];
        let last_index = self.last_entry_index();
        if entries[0].index > last_index + 1 {
            return Err(StorageError::MissingEntries {
                last_index,
                append_at,
            });
        }
        // Stored entries from the first new index on are stale.
        let keep = (entries[0].index - first) as usize;
        self.entries.truncate(keep);
        self.entries.extend_from_slice(entries);
        Ok(())
    }

    /// Appends like [`append`](Self::append), but drains `entries`, which keeps its capacity. In
    /// the common case that the entries continue the log at its end, they are moved instead of
    /// cloned.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn append_from(&mut self, entries: &mut Vec<Entry>) -> Result<(), StorageError> {
        let continues_log = |first: &Entry| first.index == self.last_entry_index() + 1;
        if entries.first().is_some_and(continues_log) {
            match entries.len() {
                1 => self.entries.push(entries.swap_remove(0)),
                _ => self.entries.append(entries),
            }
            return Ok(());
        }
        self.append(entries)?;
        entries.clear();
        Ok(())
    }

    /// Discards all entries up to and including `index`, keeping the term at `index`. Fails if the
    /// entries are already compacted or do not exist. Also fails if the latest snapshot does not
    /// include them, because a restarted node would need them. Consider keeping some entries before
    /// the snapshot, so that a slightly lagging follower can catch up without it.
    pub fn compact(&mut self, index: Index) -> Result<(), StorageError> {
        let snapshot = self.snapshot.metadata.index;
        if index > snapshot && index <= self.last_entry_index() {
            return Err(StorageError::NotInSnapshot { index, snapshot });
        }
        self.discard(index)
    }

    /// Compacts like [`compact`](Self::compact), but without checking the snapshot (etcd
    /// `Compact`). This is for storages that keep their snapshots elsewhere. Requires the
    /// `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn compact_unchecked(&mut self, index: Index) -> Result<(), StorageError> {
        self.discard(index)
    }

    /// Removes the entries up to and including `index`.
    #[cfg_attr(feature = "calls", traced(etcd = MemoryStorage::Compact))]
    fn discard(&mut self, index: Index) -> Result<(), StorageError> {
        if index <= self.dummy_entry.index {
            return Err(StorageError::Compacted);
        }
        self.check_bound("compact", index)?;
        let count = (index - self.dummy_entry.index) as usize;
        // The dummy entry keeps the term of the last one removed.
        self.dummy_entry = self.entries[count - 1].id();
        self.entries.drain(..count);
        Ok(())
    }

    /// Stores a snapshot of the application's own state and returns it (etcd `CreateSnapshot`). Get
    /// `metadata` from [`snapshot_metadata`](crate::RawNode::snapshot_metadata). The log is kept
    /// until it is [compacted](Self::compact). Fails if the stored snapshot is at least as recent,
    /// or if the log does not have the snapshot's last entry.
    #[cfg_attr(feature = "calls", traced(etcd = MemoryStorage::CreateSnapshot))]
    pub fn create_snapshot(
        &mut self,
        metadata: SnapshotMetadata,
        data: impl Into<Payload>,
    ) -> Result<&Snapshot, StorageError> {
        if metadata.index <= self.snapshot.metadata.index {
            return Err(StorageError::SnapOutOfDate);
        }
        self.check_bound("snapshot", metadata.index)?;
        if self.term(metadata.index)? != metadata.term {
            return Err(StorageError::Unavailable);
        }
        let data = data.into();
        self.snapshot = Snapshot { data, metadata };
        Ok(&self.snapshot)
    }

    /// Replaces the whole log with a received snapshot (etcd `ApplySnapshot`). Fails if the stored
    /// snapshot is at least as recent. For a snapshot that is read back from disk, use
    /// [`load_snapshot`](Self::load_snapshot).
    #[cfg_attr(feature = "calls", traced(etcd = MemoryStorage::ApplySnapshot))]
    pub fn apply_snapshot(&mut self, snapshot: Snapshot) -> Result<(), StorageError> {
        let stored = self.snapshot.metadata.index;
        if stored != 0 && stored >= snapshot.metadata.index {
            return Err(StorageError::SnapOutOfDate);
        }
        self.dummy_entry = snapshot.id();
        self.entries.clear();
        self.snapshot = snapshot;
        Ok(())
    }

    /// Stores a snapshot that was read back from disk, whether the node created or received it. If
    /// the log has the snapshot's last entry, the entries after it are kept, because the node has
    /// acknowledged them. Fails if the stored snapshot is at least as recent.
    pub fn load_snapshot(&mut self, snapshot: Snapshot) -> Result<(), StorageError> {
        let last = snapshot.id();
        let later = if self.term(last.index) == Ok(last.term) {
            self.entries[(last.index - self.dummy_entry.index) as usize..].to_vec()
        } else {
            Vec::new()
        };
        self.apply_snapshot(snapshot)?;
        self.entries = later;
        Ok(())
    }

    /// Returns the index of the last entry, or of the dummy entry if there are no entries.
    fn last_entry_index(&self) -> Index {
        self.dummy_entry.index + self.entries.len() as u64
    }

    /// Returns the term for an index outside `entries`, which is known only for the dummy entry.
    fn term_outside_entries(&self, index: Index) -> Result<Term, StorageError> {
        match index.cmp(&self.dummy_entry.index) {
            Ordering::Less => Err(StorageError::Compacted),
            Ordering::Equal => Ok(self.dummy_entry.term),
            Ordering::Greater => Err(StorageError::Unavailable),
        }
    }

    /// Returns the error that explains why the entries `lo..hi` cannot be read.
    fn range_error(&self, lo: Index, hi: Index) -> StorageError {
        let last_index = self.last_entry_index();
        if lo <= self.dummy_entry.index {
            StorageError::Compacted
        } else if hi > last_index + 1 {
            StorageError::OutOfBound {
                what: "entries' hi",
                index: hi,
                last_index,
            }
        } else {
            StorageError::Unavailable
        }
    }

    /// Fails if `index` is past the end of the log. `what` names the operation in the error.
    fn check_bound(&self, what: &'static str, index: Index) -> Result<(), StorageError> {
        let last_index = self.last_entry_index();
        if index > last_index {
            return Err(StorageError::OutOfBound {
                what,
                index,
                last_index,
            });
        }
        Ok(())
    }
}

impl Storage for MemoryStorage {
    /// Assumes that the state machine was loaded from the latest snapshot.
    fn initial_state(&self) -> Result<InitialState, StorageError> {
        let metadata = &self.snapshot.metadata;
        Ok(InitialState {
            hard_state: self.hard_state,
            applied: metadata.index,
            conf_state: metadata.conf_state.clone(),
        })
    }

    fn entries(
        &self,
        lo: Index,
        hi: Index,
        max_size: u64,
    ) -> Result<Cow<'_, [Entry]>, StorageError> {
        let first = self.dummy_entry.index + 1;
        match (lo.checked_sub(first), hi.checked_sub(first)) {
            (Some(from), Some(to)) => match self.entries.get(from as usize..to as usize) {
                Some(entries) if !self.entries.is_empty() => {
                    Ok(limit_size(entries, max_size).into())
                }
                _ => Err(self.range_error(lo, hi)),
            },
            _ => Err(self.range_error(lo, hi)),
        }
    }

    fn term(&self, index: Index) -> Result<Term, StorageError> {
        // An index before the first entry wraps around to an offset that no log reaches.
        let position = index.wrapping_sub(self.dummy_entry.index).wrapping_sub(1);
        match usize::try_from(position)
            .ok()
            .and_then(|position| self.entries.get(position))
        {
            Some(entry) => Ok(entry.term),
            None => self.term_outside_entries(index),
        }
    }

    fn last_index(&self) -> Result<Index, StorageError> {
        Ok(self.last_entry_index())
    }

    fn first_index(&self) -> Result<Index, StorageError> {
        Ok(self.dummy_entry.index + 1)
    }

    fn snapshot(&self) -> Result<Snapshot, StorageError> {
        Ok(self.snapshot.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entries(ids: &[(Term, Index)]) -> Vec<Entry> {
        ids.iter()
            .map(|&(term, index)| Entry {
                term,
                index,
                ..Entry::default()
            })
            .collect()
    }

    /// Returns a storage with these entries, compacted up to index 3 and term 3.
    fn storage(ids: &[(Term, Index)]) -> MemoryStorage {
        let mut storage = MemoryStorage::new();
        storage.dummy_entry = EntryId { term: 3, index: 3 };
        storage.entries = entries(ids);
        storage
    }

    fn metadata(term: Term, index: Index) -> SnapshotMetadata {
        SnapshotMetadata {
            conf_state: ConfState::from_voters([1]),
            index,
            term,
        }
    }

    fn ids(storage: &MemoryStorage) -> Vec<(Term, Index)> {
        storage
            .entries
            .iter()
            .map(|entry| (entry.term, entry.index))
            .collect()
    }

    #[test]
    fn the_term_before_the_first_entry_stays_known() {
        let storage = storage(&[(4, 4), (5, 5)]);
        assert_eq!(storage.term(2), Err(StorageError::Compacted));
        assert_eq!(storage.term(3), Ok(3));
        assert_eq!(storage.term(5), Ok(5));
        assert_eq!(storage.term(6), Err(StorageError::Unavailable));
        assert_eq!(
            (storage.first_index(), storage.last_index()),
            (Ok(4), Ok(5))
        );
    }

    #[test]
    fn entries_are_limited_by_size_but_one_is_always_returned() {
        let storage = storage(&[(4, 4), (5, 5), (6, 6)]);
        let count = |lo, hi, max| storage.entries(lo, hi, max).map(|entries| entries.len());
        assert_eq!(count(3, 6, u64::MAX), Err(StorageError::Compacted));
        assert_eq!(count(4, 7, u64::MAX), Ok(3));
        assert_eq!(count(4, 7, 0), Ok(1));
        assert_eq!(count(4, 7, 8), Ok(2));
        assert_eq!(count(4, 7, 11), Ok(2));
        assert_eq!(count(4, 7, 12), Ok(3));
        assert!(matches!(
            count(4, 8, 0),
            Err(StorageError::OutOfBound { index: 8, .. })
        ));
    }

    #[test]
    fn appending_replaces_from_the_first_new_index_and_skips_compacted_ones() {
        type Ids<'a> = &'a [(Term, Index)];
        let cases: [(Ids<'_>, Ids<'_>); 6] = [
            (&[(1, 1), (2, 2)], &[(4, 4), (5, 5)]),
            (&[(3, 3), (4, 4), (5, 5)], &[(4, 4), (5, 5)]),
            (&[(3, 3), (6, 4), (6, 5)], &[(6, 4), (6, 5)]),
            (&[(4, 4), (5, 5), (5, 6)], &[(4, 4), (5, 5), (5, 6)]),
            (&[(5, 4)], &[(5, 4)]),
            (&[(5, 6)], &[(4, 4), (5, 5), (5, 6)]),
        ];
        for (new, expected) in cases {
            let mut storage = storage(&[(4, 4), (5, 5)]);
            storage.append(&entries(new)).unwrap();
            assert_eq!(ids(&storage), expected, "appending {new:?}");
        }
    }

    #[test]
    fn appending_with_a_gap_is_rejected() {
        let error = storage(&[(4, 4)]).append(&entries(&[(5, 6)])).unwrap_err();
        assert_eq!(
            error,
            StorageError::MissingEntries {
                last_index: 4,
                append_at: 6
            }
        );
    }

    #[test]
    fn compaction_keeps_the_term_of_the_last_discarded_entry() {
        let mut storage = storage(&[(4, 4), (5, 5), (6, 6)]);
        storage.create_snapshot(metadata(5, 5), "state").unwrap();
        assert_eq!(storage.compact(3), Err(StorageError::Compacted));
        assert!(matches!(
            storage.compact(7),
            Err(StorageError::OutOfBound { index: 7, .. })
        ));
        assert_eq!(storage.compact(5), Ok(()));
        assert_eq!((storage.term(5), ids(&storage)), (Ok(5), vec![(6, 6)]));
        storage.create_snapshot(metadata(6, 6), "state").unwrap();
        assert_eq!(storage.compact(6), Ok(()));
        assert_eq!((storage.term(6), storage.first_index()), (Ok(6), Ok(7)));
    }

    #[test]
    fn entries_that_no_snapshot_includes_are_not_discarded() {
        let mut storage = storage(&[(4, 4), (5, 5), (6, 6)]);
        storage.create_snapshot(metadata(4, 4), "state").unwrap();
        let error = StorageError::NotInSnapshot {
            index: 6,
            snapshot: 4,
        };
        assert_eq!(storage.compact(6), Err(error));
        assert_eq!(storage.entries.len(), 3);
    }

    #[test]
    fn a_snapshot_needs_the_entry_that_it_ends_with() {
        let mut storage = storage(&[(4, 4), (5, 5)]);
        let error = storage.create_snapshot(metadata(4, 5), "state");
        assert_eq!(error, Err(StorageError::Unavailable));
    }

    #[test]
    fn loading_a_snapshot_keeps_the_entries_after_it() {
        let mut storage = storage(&[(4, 4), (5, 5), (5, 6)]);
        let snapshot = |term, index| Snapshot {
            data: "state".into(),
            metadata: metadata(term, index),
        };
        storage.load_snapshot(snapshot(5, 5)).unwrap();
        assert_eq!(ids(&storage), [(5, 6)]);
        storage.load_snapshot(snapshot(6, 6)).unwrap();
        assert_eq!(ids(&storage), [], "the snapshot conflicts with the log");
    }

    #[test]
    fn an_older_snapshot_is_rejected() {
        let mut storage = storage(&[(4, 4), (5, 5)]);
        storage.create_snapshot(metadata(4, 4), "state").unwrap();
        assert_eq!(
            storage.snapshot().unwrap().id(),
            EntryId { term: 4, index: 4 }
        );
        assert_eq!(
            storage.create_snapshot(metadata(4, 4), ""),
            Err(StorageError::SnapOutOfDate)
        );
        let mut snapshot = Snapshot::default();
        snapshot.metadata.index = 4;
        assert_eq!(
            storage.apply_snapshot(snapshot.clone()),
            Err(StorageError::SnapOutOfDate)
        );
        snapshot.metadata.index = 9;
        storage.apply_snapshot(snapshot).unwrap();
        assert_eq!(
            (storage.first_index(), storage.last_index()),
            (Ok(10), Ok(9))
        );
    }
}
