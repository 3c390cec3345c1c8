//! Entries and a snapshot that are not known to be in stable storage yet.

use crate::event::{EventLog, RaftEvent};
use crate::raftpb::{Entry, Snapshot, extend_cloned};
use crate::types::{EntryId, Index, Term};
use std::cmp::{max, min};

/// The tail of the log that is not known to be in [`Storage`](crate::Storage) (etcd `unstable`).
///
/// `offset` can be at or below the storage's last index. The next write then truncates the storage.
#[derive(Clone, Debug, PartialEq)]
pub struct Unstable {
    /// A received snapshot that is not in storage yet.
    pub(crate) snapshot: Option<Box<Snapshot>>,
    /// The unstable entries. `entries[i]` has index `offset + i`.
    pub(crate) entries: Vec<Entry>,
    /// Index of the first unstable entry, or of the next one if `entries` is empty.
    pub(crate) offset: Index,
    /// Whether the snapshot was given to the application to persist.
    pub(crate) snapshot_in_progress: bool,
    /// Index after the last entry given to the application to persist. Invariant: `offset <=
    /// offset_in_progress <= offset + entries.len()`.
    pub(crate) offset_in_progress: Index,
}

impl Unstable {
    pub(crate) fn new(offset: Index) -> Self {
        Self {
            snapshot: None,
            entries: Vec::new(),
            offset,
            snapshot_in_progress: false,
            offset_in_progress: offset,
        }
    }

    /// Returns the received snapshot that is not in storage yet, if any.
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_deref()
    }

    /// Returns all unstable entries, including those that are being persisted.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns the index of the first unstable entry, or of the next one if there is none.
    pub fn offset(&self) -> Index {
        self.offset
    }

    /// Returns the index after the last entry given to the application to persist.
    pub fn offset_in_progress(&self) -> Index {
        self.offset_in_progress
    }

    /// Returns whether the snapshot was given to the application to persist.
    pub fn snapshot_in_progress(&self) -> bool {
        self.snapshot_in_progress
    }

    /// Returns the log's first index if there is an unstable snapshot (etcd `maybeFirstIndex`).
    pub(crate) fn maybe_first_index(&self) -> Option<Index> {
        self.snapshot
            .as_ref()
            .map(|snapshot| snapshot.metadata.index + 1)
    }

    /// Returns the index of the last unstable entry or else of the unstable snapshot, or `None` if
    /// there is neither (etcd `maybeLastIndex`).
    pub(crate) fn maybe_last_index(&self) -> Option<Index> {
        if !self.entries.is_empty() {
            return Some(self.end() - 1);
        }
        self.snapshot
            .as_ref()
            .map(|snapshot| snapshot.metadata.index)
    }

    /// Returns the index after the last unstable entry.
    pub(crate) fn end(&self) -> Index {
        self.offset + self.entries.len() as u64
    }

    /// Returns the term at `index` if that is an unstable entry or the unstable snapshot's last
    /// entry (etcd `maybeTerm`).
    pub(crate) fn maybe_term(&self, index: Index) -> Option<Term> {
        if index < self.offset {
            let snapshot = self.snapshot.as_ref()?;
            return (snapshot.metadata.index == index).then_some(snapshot.metadata.term);
        }
        let position = usize::try_from(index - self.offset).ok()?;
        self.entries.get(position).map(|entry| entry.term)
    }

    /// Returns whether some entries are not being persisted yet.
    pub(crate) fn has_next_entries(&self) -> bool {
        self.offset_in_progress < self.end()
    }

    /// Returns the entries that are not being persisted yet (etcd `nextEntries`).
    pub(crate) fn next_entries(&self) -> &[Entry] {
        &self.entries[(self.offset_in_progress - self.offset) as usize..]
    }

    /// Returns the snapshot if it is not being persisted yet (etcd `nextSnapshot`).
    pub(crate) fn next_snapshot(&self) -> Option<&Snapshot> {
        self.snapshot
            .as_deref()
            .filter(|_| !self.snapshot_in_progress)
    }

    /// Records all entries and the snapshot as being persisted (etcd `acceptInProgress`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = acceptInProgress))]
    pub(crate) fn accept_in_progress(&mut self) {
        self.offset_in_progress = self.end();
        self.snapshot_in_progress = self.snapshot.is_some();
    }

    /// Removes the entries up to `id`, which are now persisted (etcd `stableTo`). A stale
    /// acknowledgement is logged and ignored. That is normal, because entries can be replaced while
    /// they are being written.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = stableTo))]
    pub(crate) fn stable_to(&mut self, id: EntryId, events: &mut EventLog) {
        let index = id.index;
        let Some(term) = self.maybe_term(index) else {
            events.push(RaftEvent::StableEntryMissing { index });
            return;
        };
        if index < self.offset {
            events.push(RaftEvent::StableMatchedSnapshot { index });
            return;
        }
        // The entry was replaced while it was being written.
        if term != id.term {
            events.push(RaftEvent::StableMismatched {
                acked: id,
                unstable_term: term,
            });
            return;
        }
        let num = (index + 1 - self.offset) as usize;
        self.drop_first(num);
        self.offset = index + 1;
        self.offset_in_progress = max(self.offset_in_progress, index + 1);
    }

    /// Removes the first `count` entries. Usually these are all of them, and clearing is cheaper.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn drop_first(&mut self, count: usize) {
        if count == self.entries.len() {
            self.entries.clear();
        } else {
            self.entries.drain(..count);
        }
    }

    /// Removes the snapshot if its index is `i`, because it is now persisted (etcd `stableSnapTo`).
    #[cfg_attr(feature = "calls", traced(etcd = stableSnapTo))]
    pub(crate) fn stable_snap_to(&mut self, i: Index) {
        if self.snapshot().is_some_and(|s| s.metadata.index == i) {
            self.snapshot = None;
            self.snapshot_in_progress = false;
        }
    }

    /// Replaces all unstable state with a snapshot (etcd `restore`).
    #[cfg_attr(feature = "calls", traced(etcd = unstable::restore))]
    pub(crate) fn restore(&mut self, s: Snapshot) {
        self.offset = s.metadata.index + 1;
        self.offset_in_progress = self.offset;
        self.entries.clear();
        self.snapshot = Some(Box::new(s));
        self.snapshot_in_progress = false;
    }

    /// Appends `ents`, which must not be empty, replacing any entries from their first index on
    /// (etcd `truncateAndAppend`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = truncateAndAppend))]
    pub(crate) fn truncate_and_append(&mut self, ents: &[Entry], events: &mut EventLog) {
        let from_index = ents[0].index;
        if from_index == self.end() {
            // The entries continue the log at its end.
        } else if from_index <= self.offset {
            // Replace everything. Storage keeps its stale
            // entries until the next write truncates them.
            let removed = self.split_off(self.offset);
            events.push(RaftEvent::ReplacedUnstable {
                from: from_index,
                offset: self.offset,
                removed,
            });
            self.offset = from_index;
            self.offset_in_progress = from_index;
        } else {
            // Keep the unstable entries before the new ones.
            let removed = self.split_off(from_index);
            events.push(RaftEvent::TruncatedUnstable {
                before: from_index,
                removed,
            });
            self.offset_in_progress = min(self.offset_in_progress, from_index);
        }
        extend_cloned(&mut self.entries, ents);
    }

    /// Removes and returns the entries from index `from` on, which is at least `offset`.
    #[cold]
    fn split_off(&mut self, from: Index) -> Vec<Entry> {
        let end = self.end();
        assert!(from <= end, "appending at {from} leaves a gap after {end}");
        self.entries
            .drain((from - self.offset) as usize..)
            .collect()
    }

    /// Returns the entries `lo..hi`. Panics unless all of them are unstable (etcd `slice`).
    pub(crate) fn slice(&self, lo: Index, hi: Index) -> &[Entry] {
        let upper = self.end();
        assert!(
            self.offset <= lo && lo <= hi && hi <= upper,
            "unstable.slice[{lo},{hi}) out of bound [{},{upper}]",
            self.offset
        );
        &self.entries[(lo - self.offset) as usize..(hi - self.offset) as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry((term, index): (Term, Index)) -> Entry {
        Entry {
            term,
            index,
            ..Entry::default()
        }
    }

    fn snapshot(term: Term, index: Index) -> Snapshot {
        let mut snapshot = Snapshot::default();
        snapshot.metadata.term = term;
        snapshot.metadata.index = index;
        snapshot
    }

    fn unstable(offset: Index, in_progress: Index, ids: &[(Term, Index)]) -> Unstable {
        Unstable {
            entries: ids.iter().copied().map(entry).collect(),
            offset_in_progress: in_progress,
            ..Unstable::new(offset)
        }
    }

    /// Appends entries with these terms and indexes, and returns the resulting log lines.
    fn append(unstable: &mut Unstable, ids: &[(Term, Index)]) -> Vec<String> {
        let mut events = EventLog::default();
        let entries: Vec<_> = ids.iter().copied().map(entry).collect();
        unstable.truncate_and_append(&entries, &mut events);
        events.take().iter().map(ToString::to_string).collect()
    }

    /// Returns `offset`, `offset_in_progress` and the term and index of each entry.
    fn offsets_and_ids(unstable: &Unstable) -> (Index, Index, Vec<(Term, Index)>) {
        let ids = unstable
            .entries
            .iter()
            .map(|entry| (entry.term, entry.index))
            .collect();
        (unstable.offset, unstable.offset_in_progress, ids)
    }

    #[test]
    fn terms_are_known_for_entries_and_for_the_snapshot_only() {
        let mut with_snapshot = unstable(5, 5, &[(1, 5)]);
        with_snapshot.snapshot = Some(Box::new(snapshot(1, 4)));
        let terms = [3, 4, 5, 6].map(|index| with_snapshot.maybe_term(index));
        assert_eq!(terms, [None, Some(1), Some(1), None]);
        assert_eq!(with_snapshot.maybe_first_index(), Some(5));
        let mut bare = unstable(5, 5, &[]);
        bare.snapshot = Some(Box::new(snapshot(1, 4)));
        assert_eq!((bare.end(), bare.maybe_term(5)), (5, None));
    }

    #[test]
    fn writes_in_progress_are_not_returned_again() {
        let mut unstable = unstable(5, 5, &[(1, 5), (1, 6)]);
        unstable.snapshot = Some(Box::new(snapshot(1, 4)));
        assert_eq!(unstable.next_entries().len(), 2);
        assert!(unstable.next_snapshot().is_some());
        unstable.accept_in_progress();
        assert!(unstable.next_entries().is_empty() && unstable.next_snapshot().is_none());
        append(&mut unstable, &[(1, 7)]);
        assert_eq!(unstable.next_entries(), [entry((1, 7))]);
    }

    #[test]
    fn appending_at_the_end_keeps_existing_entries() {
        let mut unstable = unstable(5, 6, &[(1, 5)]);
        assert_eq!(append(&mut unstable, &[(1, 6), (1, 7)]), [""; 0]);
        assert_eq!(
            offsets_and_ids(&unstable),
            (5, 6, vec![(1, 5), (1, 6), (1, 7)])
        );
    }

    #[test]
    fn appending_at_or_before_the_offset_replaces_everything() {
        for (ids, offset) in [(&[(2, 5), (2, 6)], 5), (&[(2, 4), (2, 5)], 4)] {
            let mut unstable = unstable(5, 6, &[(1, 5)]);
            let line = format!("replace the unstable entries from index {offset}");
            assert_eq!(append(&mut unstable, ids), [line]);
            assert_eq!(offsets_and_ids(&unstable), (offset, offset, ids.to_vec()));
        }
    }

    #[test]
    fn appending_before_an_empty_tail_logs_a_replacement() {
        let mut unstable = unstable(5, 5, &[]);
        assert_eq!(
            append(&mut unstable, &[(2, 3)]),
            ["replace the unstable entries from index 3"]
        );
        assert_eq!(offsets_and_ids(&unstable), (3, 3, vec![(2, 3)]));
    }

    #[test]
    fn appending_in_the_middle_truncates_entries_and_writes_in_progress() {
        let mut unstable = unstable(5, 8, &[(1, 5), (1, 6), (1, 7)]);
        let lines = append(&mut unstable, &[(2, 6)]);
        assert_eq!(lines, ["truncate the unstable entries before index 6"]);
        assert_eq!(offsets_and_ids(&unstable), (5, 6, vec![(1, 5), (2, 6)]));
    }

    #[test]
    fn only_an_acknowledgement_of_the_same_term_makes_entries_stable() {
        let acknowledge = |term, index| {
            let mut unstable = unstable(5, 5, &[(1, 5), (1, 6)]);
            unstable.snapshot = Some(Box::new(snapshot(1, 4)));
            let mut events = EventLog::default();
            unstable.stable_to(EntryId { term, index }, &mut events);
            assert_eq!(unstable.offset, unstable.offset_in_progress);
            let lines: Vec<_> = events.take().iter().map(ToString::to_string).collect();
            (unstable.offset, lines)
        };
        assert_eq!(acknowledge(1, 5), (6, vec![]));
        assert_eq!(acknowledge(1, 6), (7, vec![]));
        let mismatch = "(index,term)=(6,2) mismatched with entry at (6,1) in unstable log";
        for (term, index, why) in [
            (1, 7, "index 7 missing from unstable log"),
            (1, 3, "index 3 missing from unstable log"),
            (1, 4, "index 4 matched unstable snapshot"),
            (2, 6, mismatch),
        ] {
            let line = format!("entry at {why}; ignoring");
            assert_eq!(acknowledge(term, index), (5, vec![line]));
        }
    }

    #[test]
    fn stable_to_does_not_lower_offset_in_progress() {
        let mut unstable = unstable(5, 8, &[(1, 5), (1, 6), (1, 7)]);
        unstable.stable_to(EntryId { term: 1, index: 5 }, &mut EventLog::default());
        assert_eq!(offsets_and_ids(&unstable), (6, 8, vec![(1, 6), (1, 7)]));
    }

    #[test]
    fn a_snapshot_replaces_entries_until_it_is_stable() {
        let mut unstable = unstable(5, 6, &[(1, 5)]);
        unstable.restore(snapshot(2, 9));
        assert_eq!(offsets_and_ids(&unstable), (10, 10, vec![]));
        unstable.accept_in_progress();
        unstable.stable_snap_to(8);
        assert!(unstable.snapshot.is_some());
        unstable.stable_snap_to(9);
        assert!(unstable.snapshot.is_none() && !unstable.snapshot_in_progress);
    }
}
