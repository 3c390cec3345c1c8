//! The part of a log after a snapshot, used by both raft's storage and the WAL.
use imbl::Vector;
use raft_core::{Entry, EntryId, Index, Term};

/// Consecutive log entries that follow a given position. Clones share their entries.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogTail {
    /// The index and term of the last compacted entry, or `(0, 0)` if the log starts at 1.
    prev_id: EntryId,
    /// Log index `i` is at position `i - prev_id.index - 1`.
    entries: Vector<Entry>,
}

impl LogTail {
    /// Creates an empty log whose first entry will follow `prev_id`.
    pub fn starting_after(prev_id: EntryId) -> Self {
        Self {
            prev_id,
            entries: Vector::new(),
        }
    }

    /// Returns the index and term of the position before the first entry.
    pub fn prev_id(&self) -> EntryId {
        self.prev_id
    }

    /// Returns the index of the first entry. If the log is empty, this is the index that its first
    /// entry will have.
    pub fn first(&self) -> Index {
        self.prev_id.index + 1
    }

    /// Returns the last index, which is `first() - 1` if the log is empty.
    pub fn last(&self) -> Index {
        self.prev_id.index + self.entries.len() as Index
    }

    /// Returns the index and term of the last entry, or [`prev_id`](Self::prev_id) if the log is
    /// empty.
    pub fn last_id(&self) -> EntryId {
        let index = self.last();
        EntryId {
            term: self.term(index).unwrap_or(0),
            index,
        }
    }

    /// Returns the entry at `index`, or `None` if it is compacted or past the end.
    pub fn get(&self, index: Index) -> Option<&Entry> {
        let offset = index.checked_sub(self.first())?;
        self.entries.get(usize::try_from(offset).ok()?)
    }

    /// Returns the term at `index`, which is also known for the position before the first entry.
    pub fn term(&self, index: Index) -> Option<Term> {
        if index == self.prev_id.index {
            return Some(self.prev_id.term);
        }
        self.get(index).map(|entry| entry.term)
    }

    /// Appends an entry, replacing any entries at or after its index. An entry at a compacted index
    /// is ignored, as in etcd's `MemoryStorage.Append`. Panics if the entry would leave a gap.
    pub fn put(&mut self, entry: &Entry) {
        let last = self.last();
        assert!(
            entry.index <= last + 1,
            "entry {} would leave a gap after {last}",
            entry.index
        );
        let Some(offset) = entry.index.checked_sub(self.first()) else {
            return;
        };
        self.entries.truncate(offset as usize);
        self.entries.push_back(entry.clone());
    }

    /// Discards the entries up to and including `index`. Returns whether there were any.
    pub fn compact(&mut self, index: Index) -> bool {
        let index = index.min(self.last());
        let Some(term) = self.term(index).filter(|_| index > self.prev_id.index) else {
            return false;
        };
        for _ in self.prev_id.index..index {
            self.entries.pop_front();
        }
        self.prev_id = EntryId { term, index };
        true
    }

    /// Removes the entries after `last`.
    pub fn truncate_after(&mut self, last: Index) {
        let keep = last.saturating_sub(self.prev_id.index);
        self.entries.truncate(keep as usize);
    }

    /// Returns the part of the log after `id.index`, which is empty if the log ends before that
    /// index. If the log already starts later, it is returned whole.
    pub(crate) fn suffix_after(&self, id: EntryId) -> Self {
        let mut log = self.clone();
        log.compact(id.index);
        if log.prev_id.index < id.index {
            return Self::starting_after(id);
        }
        log
    }
}
