//! The Raft log: persisted and unstable entries, and the committed and applied indexes.

use crate::errors::{Malformed, StorageError};
use crate::event::{EventLog, LogSummary, RaftEvent};
use crate::raftpb::{Entries, Entry, EntryType, Snapshot};
use crate::rules::{Rule, Rules};
use crate::storage::Storage;
use crate::types::{EntryId, Index, Term};
use crate::unstable::Unstable;

mod apply;
mod span;

/// The log of one node (etcd `raftLog`).
#[derive(Clone, Debug, PartialEq)]
pub struct RaftLog<S> {
    pub(crate) storage: S,
    pub(crate) unstable: Unstable,
    /// Highest index known to be persisted on a quorum.
    pub(crate) committed: Index,
    /// Highest index given to the application to apply. Invariant:
    /// `applied <= applying <= committed`.
    pub(crate) applying: Index,
    /// Highest index that the application reported as applied.
    pub(crate) applied: Index,
    /// Limit for `applying_size` (etcd `maxApplyingEntsSize`).
    pub(crate) max_applying_size: u64,
    /// Encoded size of the entries that are being applied but not yet reported as applied.
    applying_size: u64,
    /// Whether committed entries are withheld until the application reports more as applied.
    applying_paused: bool,
}

impl<S: Storage> RaftLog<S> {
    /// Creates a log on top of `storage`. Compacted entries count as committed and applied (etcd
    /// `newLogWithSize`).
    pub(crate) fn new(storage: S, max_applying_size: u64) -> Result<Self, StorageError> {
        let compacted = storage.first_index()? - 1;
        let last = storage.last_index()?;
        Ok(Self {
            storage,
            unstable: Unstable::new(last + 1),
            committed: compacted,
            applying: compacted,
            applied: compacted,
            max_applying_size,
            applying_size: 0,
            applying_paused: false,
        })
    }

    /// Returns the highest index known to be persisted on a quorum.
    pub fn committed(&self) -> Index {
        self.committed
    }

    /// Returns the highest index given to the application to apply.
    pub fn applying(&self) -> Index {
        self.applying
    }

    /// Returns the highest index that the application reported as applied.
    pub fn applied(&self) -> Index {
        self.applied
    }

    /// Returns the part of the log that is not known to be persisted.
    pub fn unstable(&self) -> &Unstable {
        &self.unstable
    }

    /// Returns the storage, which holds the persisted part of the log.
    pub fn storage(&self) -> &S {
        &self.storage
    }

    /// Returns the index of the first entry that is not compacted (etcd `firstIndex`).
    pub fn first_index(&self) -> Index {
        self.unstable
            .maybe_first_index()
            .unwrap_or_else(|| expect_read(self.storage.first_index()))
    }

    /// Returns the index of the last entry, the snapshot's index if there are no entries, or 0 for
    /// an empty log (etcd `lastIndex`). If nothing is unstable, this asks the storage, because with
    /// asynchronous writes the storage might not end at `unstable.offset - 1`.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn last_index(&self) -> Index {
        match self.unstable.maybe_last_index() {
            Some(index) => index,
            None => expect_read(self.storage.last_index()),
        }
    }

    /// Returns the last unstable entry if its index is `index`.
    pub(crate) fn last_unstable(&self, index: Index) -> Option<&Entry> {
        self.unstable
            .entries
            .last()
            .filter(|entry| entry.index == index)
    }

    /// Returns the term and index of the last entry (etcd `lastEntryID`).
    pub fn last_entry_id(&self) -> EntryId {
        let index = self.last_index();
        let term = self.known_term(index);
        EntryId {
            term: term.unwrap_or_else(|| expect_read(self.storage.term(index))),
            index,
        }
    }

    /// Returns the term of the entry at `index`, which must be in
    /// `first_index() - 1..=last_index()` (etcd `term`).
    pub fn term(&self, index: Index) -> Result<Term, StorageError> {
        if let Some(term) = self.known_term(index) {
            return Ok(term);
        }
        if index < self.first_index() - 1 {
            return Err(StorageError::Compacted);
        }
        if index > self.last_index() {
            return Err(StorageError::Unavailable);
        }
        self.storage.term(index)
    }

    /// Returns the term of the entry at `index`, or `None` if it is compacted or does not exist.
    /// This is a cheaper [`term`](Self::term) for callers that do not need the reason.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn known_term(&self, index: Index) -> Option<Term> {
        let unstable = &self.unstable;
        if index >= unstable.offset && !unstable.entries.is_empty() {
            let position = (index - unstable.offset) as usize;
            return unstable.entries.get(position).map(|entry| entry.term);
        }
        match &unstable.snapshot {
            // No entry follows the snapshot, and it supersedes the entries in storage.
            Some(snapshot) => (snapshot.metadata.index == index).then_some(snapshot.metadata.term),
            None => none_if_missing(self.storage.term(index)),
        }
    }

    /// Returns the term of the entry at `index`, or 0 if it is unknown (etcd
    /// `zeroTermOnOutOfBounds`).
    pub(crate) fn term_or_zero(&self, index: Index) -> Term {
        self.known_term(index).unwrap_or(0)
    }

    /// Returns whether the log has an entry with this index and term (etcd `matchTerm`).
    pub(crate) fn match_term(&self, id: EntryId) -> bool {
        self.known_term(id.index) == Some(id.term)
    }

    /// Returns whether a log that ends with `id` is at least as up to date as this one (paper,
    /// section 5.4.1; etcd `isUpToDate`).
    pub fn is_up_to_date(&self, id: EntryId) -> bool {
        id >= self.last_entry_id()
    }

    /// Appends a leader's entries if this log contains the previous entry `prev`, replacing any
    /// conflicting entries (etcd `maybeAppend`). Advances the commit index to `committed`, but not
    /// past the last of the entries. Returns the last index known to match the leader's log, or
    /// `None` if this log does not contain `prev`. Fails if an entry conflicts with a committed
    /// one.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn maybe_append(
        &mut self,
        prev: EntryId,
        entries: &mut Entries,
        committed: Index,
        rules: Rules,
        events: &mut EventLog,
    ) -> Result<Option<Index>, Malformed> {
        let has_prev = self.match_term(prev)
            || (!rules.holds(Rule::LogMatchingCheck) && prev.index <= self.last_index());
        if !has_prev {
            return Ok(None);
        }
        let last_new = prev.index + entries.len() as u64;
        if entries.is_empty() {
            // There is nothing to append; only the commit index may advance.
        } else if prev.index == self.last_index() {
            // The common case: the entries continue the log at its end.
            self.append(entries, 0, events);
        } else {
            self.append_from_conflict(prev.index, entries, rules, events)?;
        }
        let limit = if rules.holds(Rule::AppendCommitLimit) {
            last_new
        } else {
            self.last_index()
        };
        // `limit` is within the log, because the entries up to it were just appended or matched.
        let commit = committed.min(limit);
        debug_assert!(commit <= self.last_index());
        self.committed = self.committed.max(commit);
        Ok(Some(last_new))
    }

    /// Appends the entries that follow index `prev`, starting at the first one that this log lacks.
    /// Fails if that would overwrite a committed entry.
    #[inline(never)]
    fn append_from_conflict(
        &mut self,
        prev: Index,
        entries: &mut Entries,
        rules: Rules,
        events: &mut EventLog,
    ) -> Result<(), Malformed> {
        let found = self.find_conflict(entries, events);
        let found = if rules.holds(Rule::TruncateOnlyOnConflict) {
            found
        } else {
            found.or_else(|| self.force_conflict(entries, events))
        };
        let Some(index) = found else {
            return Ok(());
        };
        if index <= self.committed {
            return Err(Malformed::ConflictsWithCommitted {
                index,
                committed: self.committed,
            });
        }
        self.append(entries, (index - prev - 1) as usize, events);
        Ok(())
    }

    /// Reports the last of `entries` as a conflict although it matches, unless it is committed, and
    /// returns its index. Used only when [`Rule::TruncateOnlyOnConflict`] is disabled.
    fn force_conflict(&self, entries: &[Entry], events: &mut EventLog) -> Option<Index> {
        let last = entries.last().filter(|last| last.index > self.committed)?;
        events.push(RaftEvent::FoundConflict {
            index: last.index,
            existing_term: last.term,
            conflicting_term: last.term,
        });
        Some(last.index)
    }

    /// Moves `entries` into the log, except for the first `skip`, replacing any existing entries
    /// from that index on (etcd `append`). Panics if that would overwrite a committed entry.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn append(&mut self, entries: &mut Entries, skip: usize, events: &mut EventLog) {
        match (skip, entries.take_one()) {
            (0, Some(entry)) => self.append_one(entry, events),
            (_, Some(_)) => {}
            (_, None) => self.append_many(entries, skip, events),
        }
    }

    /// Implements [`append`](Self::append) for a single entry.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn append_one(&mut self, entry: Entry, events: &mut EventLog) {
        self.assert_uncommitted(entry.index);
        self.unstable.push(entry, events);
    }

    /// Implements [`append`](Self::append) for any number of entries.
    #[inline(never)]
    fn append_many(&mut self, entries: &mut Entries, skip: usize, events: &mut EventLog) {
        let Some(from) = entries.get(skip).map(|entry| entry.index) else {
            return;
        };
        self.assert_uncommitted(from);
        self.unstable
            .truncate_and_append(from, entries, skip, events);
    }

    /// Panics if the entry at `from` is committed.
    fn assert_uncommitted(&self, from: Index) {
        assert!(
            from > self.committed,
            "after({}) is out of range [committed({})]",
            from - 1,
            self.committed
        );
    }

    /// Returns the index of the first of `entries` that is missing from this log or has a different
    /// term in it (etcd `findConflict`). A different term is also logged as an event.
    fn find_conflict(&self, entries: &[Entry], events: &mut EventLog) -> Option<Index> {
        let entry = entries.iter().find(|entry| !self.match_term(entry.id()))?;
        if entry.index <= self.last_index() {
            events.push(RaftEvent::FoundConflict {
                index: entry.index,
                existing_term: self.term_or_zero(entry.index),
                conflicting_term: entry.term,
            });
        }
        Some(entry.index)
    }

    /// Returns the last entry at or before `index` that could match another log whose entry at
    /// `index` has `term` (etcd `findConflictByTerm`). Terms never decrease along a log, so entries
    /// with a higher term cannot match. For example, in a log with terms 1 1 1 4 4 4 4, index 7 and
    /// term 2 give index 3. The search stops at an entry whose term is unknown and returns it with
    /// term 0.
    pub fn find_conflict_by_term(&self, index: Index, term: Term) -> EntryId {
        let mut index = index;
        while index > 0 {
            match self.known_term(index) {
                None => return EntryId { term: 0, index },
                Some(ours) if ours <= term => return EntryId { term: ours, index },
                Some(_) => index -= 1,
            }
        }
        EntryId::default()
    }

    /// Advances the commit index to `commit`; a lower value is ignored (etcd `commitTo`). Fails if
    /// `commit` is past the end of the log.
    pub(crate) fn commit_to(&mut self, commit: Index) -> Result<(), Malformed> {
        if commit > self.committed {
            let last_index = self.last_index();
            if commit > last_index {
                return Err(Malformed::CommitOutOfRange { commit, last_index });
            }
            self.committed = commit;
        }
        Ok(())
    }

    /// Advances the commit index to `at.index` if the entry there has term `at.term`, and returns
    /// whether it advanced (etcd `maybeCommit`). The term check exists because a leader counts
    /// replicas only for entries of its own term (paper, section 5.4.2).
    pub(crate) fn maybe_commit(&mut self, at: EntryId) -> bool {
        if at.index <= self.committed || at.term == 0 || !self.match_term(at) {
            return false;
        }
        self.committed = at.index;
        true
    }

    /// Replaces the log with a snapshot (etcd `restore`). The snapshot's index is committed at
    /// once, and counts as applied when the application reports it.
    pub(crate) fn restore(&mut self, snapshot: Snapshot, events: &mut EventLog) {
        events.push(RaftEvent::StartsRestore {
            log: self.summary(),
            snapshot: snapshot.id(),
            first_index: self.first_index(),
            removed: std::mem::take(&mut self.unstable.entries),
        });
        self.committed = snapshot.metadata.index;
        self.unstable.restore(snapshot);
    }

    /// Returns the latest snapshot: the unstable one if there is one, otherwise the storage's.
    pub(crate) fn snapshot(&self) -> Result<Snapshot, StorageError> {
        match &self.unstable.snapshot {
            Some(snapshot) => Ok((**snapshot).clone()),
            None => self.storage.snapshot(),
        }
    }

    /// Returns whether a membership change is committed but not applied, scanning the log in pages
    /// (etcd `hasUnappliedConfChanges`). Also returns true if unapplied entries were compacted,
    /// because they might include a change. etcd panics in that case.
    pub(crate) fn has_unapplied_conf_changes(&self) -> bool {
        let (mut lo, hi) = (self.applied + 1, self.committed + 1);
        while lo < hi {
            let page = match self.span(lo, hi, self.max_applying_size) {
                Err(StorageError::Compacted) => return true,
                page => expect_read(page),
            };
            if page
                .iter()
                .any(|entry| entry.entry_type != EntryType::EntryNormal)
            {
                return true;
            }
            assert!(page.len() > 0, "got 0 entries in [{lo}, {hi})");
            lo += page.len() as u64;
        }
        false
    }

    /// Returns the indexes that log lines show.
    pub fn summary(&self) -> LogSummary {
        LogSummary {
            committed: self.committed,
            applied: self.applied,
            applying: self.applying,
            unstable_offset: self.unstable.offset,
            unstable_offset_in_progress: self.unstable.offset_in_progress,
            unstable_len: self.unstable.entries.len(),
        }
    }
}

/// Converts a storage result to `None` if the data is compacted or unavailable, but panics on an
/// I/O error. A follower that mistook a failed read for a missing entry would truncate entries that
/// it has acknowledged.
pub(crate) fn none_if_missing<T>(result: Result<T, StorageError>) -> Option<T> {
    match result {
        Err(StorageError::Io(_)) => Some(expect_read(result)),
        _ => result.ok(),
    }
}

/// Unwraps a storage read whose range the log has already checked. Panics on an I/O error or if the
/// storage is inconsistent.
fn expect_read<T>(result: Result<T, StorageError>) -> T {
    result.unwrap_or_else(|error| match error {
        StorageError::Io(_) => panic!("storage cannot be read: {error}"),
        _ => panic!("storage contradicts itself: {error}"),
    })
}

#[cfg(test)]
mod tests;
