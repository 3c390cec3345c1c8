//! Selects the committed entries to apply next, and limits how many are being applied at once.

use super::{RaftLog, expect_read};
use crate::raftpb::{Entry, Snapshot, extend_cloned};
use crate::storage::Storage;
use crate::types::Index;

impl<S: Storage> RaftLog<S> {
    /// Appends the next committed entries to `out`, up to the size limit (etcd
    /// `nextCommittedEnts`). Appends nothing while there is an unstable snapshot. Unless
    /// `allow_unstable` is true, only persisted entries qualify.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = nextCommittedEnts, result = out))]
    pub(crate) fn next_committed_ents(&self, allow_unstable: bool, out: &mut Vec<Entry>) {
        if self.applying_paused || self.has_unstable_snapshot() {
            return;
        }
        let lo = self.applying + 1;
        let hi = self.max_appliable_index(allow_unstable) + 1;
        if lo >= hi {
            return;
        }
        assert!(
            self.max_applying_size > self.applying_size,
            "applying entry size ({}-{}) not positive",
            self.max_applying_size,
            self.applying_size
        );
        let max_size = self.max_applying_size - self.applying_size;
        if hi <= self.unstable.offset {
            let stored = self.storage.entries(lo, hi, max_size);
            extend_cloned(out, &expect_read(stored));
        } else {
            // Some of the entries are still unstable.
            let span = self.span(lo, hi, max_size);
            expect_read(span).append_to(out);
        }
    }

    /// Returns whether committed entries are ready to be applied (etcd `hasNextCommittedEnts`).
    /// Unless `allow_unstable` is true, only persisted entries count.
    pub fn has_next_committed_entries(&self, allow_unstable: bool) -> bool {
        !self.applying_paused
            && self.unstable.snapshot.is_none()
            && self.applying < self.max_appliable_index(allow_unstable)
    }

    /// Returns whether committed entries are withheld until earlier ones are reported as applied.
    pub(crate) fn is_applying_paused(&self) -> bool {
        self.applying_paused
    }

    /// Returns the highest index that may be applied now (etcd `maxAppliableIndex`).
    fn max_appliable_index(&self, allow_unstable: bool) -> Index {
        if allow_unstable {
            self.committed
        } else {
            self.committed.min(self.unstable.offset - 1)
        }
    }

    /// Records that the entries up to `index`, with an encoded size of `size`, were given to the
    /// application (etcd `acceptApplying`). Pauses applying if the size limit is reached or some
    /// committed entries did not fit.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = acceptApplying))]
    pub(crate) fn accept_applying(&mut self, index: Index, size: u64, allow_unstable: bool) {
        assert!(
            index <= self.committed,
            "applying({index}) is out of range [prevApplying({}), committed({})]",
            self.applying,
            self.committed
        );
        self.applying = index;
        self.applying_size = self.applying_size.saturating_add(size);
        self.applying_paused = self.applying_size >= self.max_applying_size
            || index < self.max_appliable_index(allow_unstable);
    }

    /// Records that the entries up to `index`, with an encoded size of `size`, are applied (etcd
    /// `appliedTo`). Resumes applying if the entries still being applied are now below the size
    /// limit. Panics if `index` is below the applied index or above the commit index.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = raftLog::appliedTo))]
    pub(crate) fn applied_to(&mut self, index: Index, size: u64) {
        assert!(
            self.applied <= index && index <= self.committed,
            "applied({index}) is out of range [prevApplied({}), committed({})]",
            self.applied,
            self.committed
        );
        self.applied = index;
        self.applying = self.applying.max(index);
        self.applying_size = self.applying_size.saturating_sub(size);
        self.applying_paused = self.applying_size >= self.max_applying_size;
    }

    /// Withholds all committed entries from now on.
    #[cfg(feature = "laboratory")]
    pub(crate) fn stop_applying(&mut self) {
        self.max_applying_size = 0;
        self.applying_paused = true;
    }

    /// Returns the unstable snapshot, unless it is already being persisted.
    pub(crate) fn next_unstable_snapshot(&self) -> Option<&Snapshot> {
        self.unstable.next_snapshot()
    }

    pub(crate) fn has_unstable_snapshot(&self) -> bool {
        self.unstable.snapshot.is_some()
    }
}
