//! The Raft log: persisted and unstable entries, and the committed and applied indexes.

use crate::errors::{Malformed, StorageError};
use crate::event::{EventLog, LogSummary, RaftEvent};
use crate::raftpb::{Entry, EntryType, Snapshot};
use crate::rules::{Rule, Rules};
use crate::storage::Storage;
use crate::types::{EntryId, Index, NO_LIMIT, Term};
use crate::unstable::Unstable;
use std::cmp::min;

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
    /// The latest result of `entries` since the last append. A leader resends a probed log after
    /// each heartbeat response, and a burst of those would otherwise copy it every time.
    last_read: Option<span::Read>,
}

impl<S: Storage> RaftLog<S> {
    /// Creates a log on top of `storage` (etcd `newLog` and `newLogWithSize`).
    #[cfg_attr(feature = "calls", traced(etcd = newLog, lookup))]
    pub(crate) fn new(storage: S, max_applying_size: u64) -> Result<Self, StorageError> {
        let first_index = storage.first_index()?;
        let last_index = storage.last_index()?;
        // Compacted entries are committed and applied.
        let committed = first_index - 1;
        let offset = last_index + 1;
        Ok(Self {
            storage,
            unstable: Unstable::new(offset),
            committed,
            applying: committed,
            applied: committed,
            max_applying_size,
            applying_size: 0,
            applying_paused: false,
            last_read: None,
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
    #[cfg_attr(feature = "calls", traced(etcd = firstIndex, lookup))]
    pub fn first_index(&self) -> Index {
        match self.unstable.maybe_first_index() {
            Some(index) => index,
            None => expect_read(self.storage.first_index()),
        }
    }

    /// Returns the index of the last entry, the snapshot's index if there are no entries, or 0 for
    /// an empty log (etcd `lastIndex`). If nothing is unstable, this asks the storage, because with
    /// asynchronous writes the storage might not end at `unstable.offset - 1`.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = lastIndex, lookup))]
    pub fn last_index(&self) -> Index {
        match self.unstable.maybe_last_index() {
            Some(index) => index,
            None => expect_read(self.storage.last_index()),
        }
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
    #[cfg_attr(feature = "calls", traced(etcd = term, lookup))]
    pub(crate) fn known_term(&self, index: Index) -> Option<Term> {
        let unstable = &self.unstable;
        if index >= unstable.offset && !unstable.entries.is_empty() {
            let position = (index - unstable.offset) as usize;
            return unstable.entries.get(position).map(|entry| entry.term);
        }
        match &unstable.snapshot {
            // No entry follows the snapshot, and it supersedes the entries in storage.
            Some(s) => (s.metadata.index == index).then_some(s.metadata.term),
            None => none_if_missing(self.storage.term(index)),
        }
    }

    /// Returns the term of the entry at `index`, or 0 if it is unknown (etcd
    /// `zeroTermOnOutOfBounds`).
    pub(crate) fn term_or_zero(&self, index: Index) -> Term {
        self.known_term(index).unwrap_or(0)
    }

    /// Returns whether the log has an entry with this index and term (etcd `matchTerm`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = matchTerm))]
    pub(crate) fn match_term(&self, id: EntryId) -> bool {
        let Some(term) = self.known_term(id.index) else {
            // The entry does not exist or is compacted.
            return false;
        };
        term == id.term
    }

    /// Returns whether a log that ends with `their` is at least as up to date as this one (paper,
    /// section 5.4.1; etcd `isUpToDate`).
    #[cfg_attr(feature = "calls", traced(etcd = isUpToDate))]
    pub fn is_up_to_date(&self, their: EntryId) -> bool {
        let our = self.last_entry_id();
        if their.term != our.term {
            return their.term > our.term;
        }
        their.index >= our.index
    }

    /// Appends a leader's entries if this log contains the previous entry `prev`, replacing any
    /// conflicting entries (etcd `maybeAppend`). Advances the commit index to `committed`, but not
    /// past the last of the entries. Returns the last index known to match the leader's log, or
    /// `None` if this log does not contain `prev`. Fails if an entry conflicts with a committed
    /// one.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = maybeAppend, fold(skips_check)))]
    pub(crate) fn maybe_append(
        &mut self,
        prev: EntryId,
        ents: &[Entry],
        committed: Index,
        rules: Rules,
        events: &mut EventLog,
    ) -> Result<Option<Index>, Malformed> {
        if !self.match_term(prev) && !self.skips_check(prev, rules) {
            return Ok(None);
        }
        let lastnewi = prev.index + ents.len() as u64;
        let mut ci = self.find_conflict(ents, events);
        if !rules.holds(Rule::TruncateOnlyOnConflict) && ci == 0 {
            ci = self.force_conflict(ents, events);
        }
        if ci == 0 {
            // The log already has all of the entries.
        } else if ci <= self.committed {
            return Err(Malformed::ConflictsWithCommitted {
                index: ci,
                committed: self.committed,
            });
        } else {
            let offset = prev.index + 1;
            self.append(&ents[(ci - offset) as usize..], events);
        }
        if rules.holds(Rule::AppendCommitLimit) {
            // Entries after lastnewi might not match the leader's.
            self.commit_to(min(committed, lastnewi))?;
        } else {
            self.commit_to(min(committed, self.last_index()))?;
        }
        Ok(Some(lastnewi))
    }

    /// Returns whether entries are accepted after `prev` although it does not match. This happens
    /// only when [`Rule::LogMatchingCheck`] is disabled and the entries leave no gap.
    fn skips_check(&self, prev: EntryId, rules: Rules) -> bool {
        !rules.holds(Rule::LogMatchingCheck) && prev.index <= self.last_index()
    }

    /// Reports the last of `ents` as a conflict although it matches, and returns its index. Returns
    /// 0 if it is committed. Used only when [`Rule::TruncateOnlyOnConflict`] is disabled.
    fn force_conflict(&self, ents: &[Entry], events: &mut EventLog) -> Index {
        let Some(last) = ents.last().filter(|last| last.index > self.committed) else {
            return 0;
        };
        events.push(RaftEvent::FoundConflict {
            index: last.index,
            existing_term: last.term,
            conflicting_term: last.term,
        });
        last.index
    }

    /// Appends `ents`, replacing any entries from their first index on, and returns the new last
    /// index (etcd `append`). Panics if that would overwrite a committed entry.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = append, fold(forget_last_read)))]
    pub(crate) fn append(&mut self, ents: &[Entry], events: &mut EventLog) -> Index {
        if ents.is_empty() {
            return self.last_index();
        }
        let after = ents[0].index - 1;
        assert!(
            after >= self.committed,
            "after({after}) is out of range [committed({})]",
            self.committed
        );
        self.forget_last_read();
        self.unstable.truncate_and_append(ents, events);
        self.last_index()
    }

    /// Returns the index of the first of `ents` that is missing from this log or has a different
    /// term in it, or 0 if the log has them all (etcd `findConflict`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = findConflict))]
    fn find_conflict(&self, ents: &[Entry], events: &mut EventLog) -> Index {
        for e in ents {
            let id = e.id();
            if !self.match_term(id) {
                // Past the end of the log, the entry is just new.
                if id.index <= self.last_index() {
                    events.push(RaftEvent::FoundConflict {
                        index: id.index,
                        existing_term: self.term_or_zero(id.index),
                        conflicting_term: id.term,
                    });
                }
                return id.index;
            }
        }
        0
    }

    /// Returns the last entry at or before `index` that could match another log whose entry at
    /// `index` has `term` (etcd `findConflictByTerm`). Terms never decrease along a log, so entries
    /// with a higher term cannot match. For example, in a log with terms 1 1 1 4 4 4 4, index 7 and
    /// term 2 give index 3. The search stops at an entry whose term is unknown and returns it with
    /// term 0.
    #[cfg_attr(feature = "calls", traced(etcd = findConflictByTerm))]
    pub fn find_conflict_by_term(&self, index: Index, term: Term) -> EntryId {
        for index in (1..=index).rev() {
            let Some(our_term) = self.known_term(index) else {
                // The term is unknown, so the entry might match.
                return EntryId { term: 0, index };
            };
            // An entry with a higher term cannot match.
            if our_term <= term {
                return EntryId {
                    term: our_term,
                    index,
                };
            }
        }
        EntryId { term: 0, index: 0 }
    }

    /// Advances the commit index to `tocommit` (etcd `commitTo`). Fails if `tocommit` is past the
    /// end of the log.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = commitTo))]
    pub(crate) fn commit_to(&mut self, tocommit: Index) -> Result<(), Malformed> {
        // The commit index never decreases.
        if self.committed < tocommit {
            let last_index = self.last_index();
            if last_index < tocommit {
                return Err(Malformed::CommitOutOfRange {
                    commit: tocommit,
                    last_index,
                });
            }
            self.committed = tocommit;
        }
        Ok(())
    }

    /// Advances the commit index to `at.index` if the entry there has term `at.term`, and returns
    /// whether it advanced (etcd `maybeCommit`). The term check exists because a leader counts
    /// replicas only for entries of its own term (paper, section 5.4.2).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = raftLog::maybeCommit))]
    pub(crate) fn maybe_commit(&mut self, at: EntryId) -> bool {
        if at.term == 0 || at.index <= self.committed {
            return false;
        }
        // Replicas count only for an entry of the leader's term.
        if !self.match_term(at) {
            return false;
        }
        self.commit_to(at.index).is_ok()
    }

    /// Replaces the log with a snapshot (etcd `restore`). The snapshot's index is committed at
    /// once, and counts as applied when the application reports it.
    #[cfg_attr(feature = "calls", traced(etcd = raftLog::restore))]
    pub(crate) fn restore(&mut self, s: Snapshot, events: &mut EventLog) {
        let (log, first_index) = (self.summary(), self.first_index());
        let removed = std::mem::take(&mut self.unstable.entries);
        events.push(RaftEvent::StartsRestore {
            log,
            snapshot: s.id(),
            first_index,
            removed,
        });
        self.committed = s.metadata.index;
        self.unstable.restore(s);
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
    #[cfg_attr(feature = "calls", traced(etcd = hasUnappliedConfChanges))]
    pub(crate) fn has_unapplied_conf_changes(&self) -> bool {
        let mut lo = self.applied + 1;
        let hi = self.committed + 1;
        let page_size = self.max_applying_size;
        while lo < hi {
            let page = match self.span(lo, hi, page_size) {
                Err(StorageError::Compacted) => return true,
                page => expect_read(page),
            };
            for e in page.iter() {
                if e.entry_type != EntryType::EntryNormal {
                    return true;
                }
            }
            assert!(page.len() > 0, "got 0 entries in [{lo}, {hi})");
            lo += page.len() as u64;
        }
        false
    }

    /// Returns the membership changes after the commit index.
    pub(crate) fn uncommitted_conf_changes(&self) -> Vec<Entry> {
        let tail = expect_read(self.span(self.committed + 1, self.last_index() + 1, NO_LIMIT));
        let changes = tail
            .iter()
            .filter(|e| e.entry_type != EntryType::EntryNormal);
        changes.cloned().collect()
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
