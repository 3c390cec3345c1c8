//! Reads ranges of the log, without copying where possible.

use super::{RaftLog, expect_read};
use crate::errors::StorageError;
use crate::raftpb::{Entries, Entry, entries_size, limit_size};
use crate::storage::Storage;
use crate::types::Index;
use std::borrow::Cow;

/// A range of consecutive entries: persisted ones followed by unstable ones.
#[derive(Debug)]
pub(crate) struct Span<'a> {
    stored: Cow<'a, [Entry]>,
    unstable: &'a [Entry],
}

/// The arguments and the result of a call of [`RaftLog::entries`].
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Read {
    index: Index,
    max_size: u64,
    entries: Entries,
}

impl Span<'_> {
    const EMPTY: Self = Self {
        stored: Cow::Borrowed(&[]),
        unstable: &[],
    };

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Entry> {
        self.stored.iter().chain(self.unstable)
    }

    pub(crate) fn len(&self) -> usize {
        self.stored.len() + self.unstable.len()
    }

    /// Appends clones of the span's entries to `entries`.
    pub(crate) fn append_to(&self, entries: &mut Vec<Entry>) {
        entries.extend_from_slice(&self.stored);
        entries.extend_from_slice(self.unstable);
    }

    pub(crate) fn to_entries(&self) -> Entries {
        match (&*self.stored, self.unstable) {
            ([], entries) | (entries, []) => entries.into(),
            _ => self.iter().cloned().collect(),
        }
    }
}

impl<S: Storage> RaftLog<S> {
    /// Returns the entries from `index` on, limited to `max_size` encoded bytes (etcd `entries`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn entries(&mut self, index: Index, max_size: u64) -> Result<Entries, StorageError> {
        let end = self.last_index() + 1;
        if index >= end {
            return Ok(Entries::default());
        }
        if index + 1 == end && index >= self.unstable.offset {
            // The common case: the entry was just proposed.
            return Ok(self.unstable.slice(index, end).into());
        }
        self.shared_entries(index, max_size)
    }

    fn shared_entries(&mut self, index: Index, max_size: u64) -> Result<Entries, StorageError> {
        if let Some(read) = &self.last_read
            && (read.index, read.max_size) == (index, max_size)
            && index >= self.first_index()
        {
            return Ok(read.entries.clone());
        }
        let entries = self
            .span(index, self.last_index() + 1, max_size)?
            .to_entries();
        self.last_read = Some(Read {
            index,
            max_size,
            entries: entries.clone(),
        });
        Ok(entries)
    }

    #[inline]
    pub(super) fn forget_last_read(&mut self) {
        self.last_read = None;
    }

    /// Returns the entries `lo..hi`, limited to `max_size` encoded bytes but including at least one
    /// entry (etcd `slice`). Fails with [`StorageError::Compacted`] if `lo` is before the first
    /// index. Panics if `hi` is past the end of the log.
    pub fn slice(&self, lo: Index, hi: Index, max_size: u64) -> Result<Vec<Entry>, StorageError> {
        let mut entries = Vec::new();
        self.span(lo, hi, max_size)?.append_to(&mut entries);
        Ok(entries)
    }

    /// Returns the same entries as [`slice`](Self::slice), but borrows them where possible.
    pub(crate) fn span(
        &self,
        lo: Index,
        hi: Index,
        max_size: u64,
    ) -> Result<Span<'_>, StorageError> {
        let offset = self.unstable.offset;
        if lo >= offset {
            let unstable = limit_size(self.unstable.slice(lo, hi), max_size);
            return Ok(Span {
                unstable,
                ..Span::EMPTY
            });
        }
        let last = self.last_index();
        assert!(
            lo <= hi && hi <= last + 1,
            "slice[{lo},{hi}) out of bound [..,{last}]"
        );
        if lo < self.first_index() {
            return Err(StorageError::Compacted);
        }
        if lo == hi {
            return Ok(Span::EMPTY);
        }
        let cut = hi.min(offset);
        let stored = match self.storage.entries(lo, cut, max_size) {
            Err(StorageError::Compacted) => return Err(StorageError::Compacted),
            entries => expect_read(entries),
        };
        let all_stored = stored.len() as u64 == cut - lo;
        let unstable = if hi > offset && all_stored {
            self.unstable_suffix(&stored, hi, max_size)
        } else {
            &[]
        };
        Ok(Span { stored, unstable })
    }

    /// Returns the unstable entries before `hi` that fit into `max_size` together with `stored`.
    fn unstable_suffix(&self, stored: &[Entry], hi: Index, max_size: u64) -> &[Entry] {
        let size = entries_size(stored);
        if size >= max_size {
            return &[];
        }
        let rest = limit_size(
            self.unstable.slice(self.unstable.offset, hi),
            max_size - size,
        );
        match rest {
            [only] if size.saturating_add(only.encoded_size()) > max_size => &[],
            rest => rest,
        }
    }
}
