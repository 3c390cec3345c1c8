//! Handles the application's reports that entries or a snapshot were applied.

use super::Raft;
use crate::errors::Malformed;
use crate::raftpb::{Message, Snapshot, entry_sizes};
use crate::ready::StateType;
use crate::storage::Storage;
use crate::types::Index;
use std::cmp::max;

impl<S: Storage> Raft<S> {
    /// Handles `MsgStorageApplyResp`, the report that the message's entries are applied. Fails if
    /// they are not committed.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn step_storage_apply_resp(&mut self, m: &Message) -> Result<(), Malformed> {
        let Some(index) = m.entries.last().map(|e| e.index) else {
            return Ok(());
        };
        if index > self.log.committed {
            return Err(Malformed::AppliedOutOfRange {
                applied: index,
                prev_applied: self.log.applied,
                committed: self.log.committed,
            });
        }
        let sizes = entry_sizes(&m.entries);
        self.applied_to(index, sizes.encoded);
        self.reduce_uncommitted_size(sizes.payload);
        Ok(())
    }

    /// Removes a persisted snapshot from `unstable` and records it as applied (etcd `appliedSnap`).
    /// Ignores a snapshot beyond the commit index, where etcd panics.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = appliedSnap))]
    pub(super) fn applied_snap(&mut self, snap: &Snapshot) {
        let index = snap.metadata.index;
        if index > self.log.committed {
            return;
        }
        self.log.unstable.stable_snap_to(index);
        self.applied_to(index, 0);
    }

    /// Advances the applied index. If that completes a joint configuration with `auto_leave`, the
    /// leader proposes to leave it (etcd `appliedTo`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = appliedTo))]
    fn applied_to(&mut self, index: Index, size: u64) {
        let old_applied = self.log.applied;
        let new_applied = max(index, old_applied);
        self.log.applied_to(new_applied, size);
        if self.commit_limit.is_some_and(|it| it <= new_applied) {
            self.lift_commit_limit();
        }
        if self.trk.config.auto_leave
            && new_applied >= self.pending_conf_index
            && self.state == StateType::Leader
        {
            self.auto_leave();
        }
    }
}
