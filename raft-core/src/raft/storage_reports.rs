//! Handles the application's reports that entries were persisted or applied.

use super::Raft;
use crate::errors::Malformed;
use crate::event::RaftEvent;
use crate::raftpb::{Message, MessageType, entry_sizes};
use crate::ready::StateType;
use crate::storage::Storage;
use crate::types::{EntryId, Index, Term};

/// A report that the log is persisted up to some point: the content of a `MsgStorageAppendResp`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct AppendReport {
    /// The node's term when it requested the write.
    pub(crate) term: Term,
    /// The last persisted entry; its index is 0 if the write covers no entries.
    pub(crate) last: EntryId,
    /// Index of the persisted snapshot, or 0 if there is none.
    pub(crate) snapshot: Index,
}

impl AppendReport {
    pub(super) fn from_message(m: &Message) -> Self {
        let snapshot = m.snapshot.as_ref();
        Self {
            term: m.term,
            last: EntryId {
                term: m.log_term,
                index: m.index,
            },
            snapshot: snapshot.map_or(0, |snapshot| snapshot.metadata.index),
        }
    }
}

impl<S: Storage> Raft<S> {
    /// Handles a report of a finished write: removes the persisted entries and snapshot from
    /// `unstable`, and records the snapshot as applied. Entries in a report from an earlier term
    /// are ignored, because a write in progress might overwrite them. A snapshot counts in any
    /// term, because it holds only committed state.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn stored(&mut self, report: AppendReport) {
        if report.last.index != 0 {
            if report.term != 0 && report.term < self.term {
                self.events.push(RaftEvent::LowerTermAppendIgnored {
                    id: self.id,
                    term: self.term,
                    msg_type: MessageType::MsgStorageAppendResp,
                    msg_term: report.term,
                });
            } else {
                self.log.unstable.stable_to(report.last, &mut self.events);
            }
        }
        if report.snapshot != 0 && self.check_applied(report.snapshot).is_ok() {
            self.log.unstable.stable_snap_to(report.snapshot);
            self.applied_to(report.snapshot, 0);
        }
    }

    /// Handles `MsgStorageApplyResp` from the apply thread.
    pub(super) fn step_storage_apply_resp(&mut self, m: &Message) -> Result<(), Malformed> {
        let Some(last) = m.entries.last() else {
            return Ok(());
        };
        self.check_applied(last.index)?;
        let sizes = entry_sizes(&m.entries);
        self.record_applied(last.index, sizes.encoded, sizes.payload);
        Ok(())
    }

    /// Records that the entries up to `index` are applied, and subtracts `payload` from the
    /// uncommitted size. A leader may then propose to leave a joint configuration. `encoded` and
    /// `payload` are the sizes of the entries applied since the last report.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn record_applied(&mut self, index: Index, encoded: u64, payload: u64) {
        self.applied_to(index, encoded);
        self.reduce_uncommitted_size(payload);
    }

    /// Fails if `applied` is beyond the commit index.
    fn check_applied(&self, applied: Index) -> Result<(), Malformed> {
        let (prev_applied, committed) = (self.log.applied, self.log.committed);
        if applied > committed {
            return Err(Malformed::AppliedOutOfRange {
                applied,
                prev_applied,
                committed,
            });
        }
        Ok(())
    }

    /// Advances the applied index. If that completes a joint configuration with `auto_leave`, the
    /// leader proposes to leave it (etcd `appliedTo`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn applied_to(&mut self, index: Index, size: u64) {
        let applied = index.max(self.log.applied);
        self.log.applied_to(applied, size);
        if self.trk.config.auto_leave
            && applied >= self.pending_conf_index
            && self.state == StateType::Leader
        {
            self.auto_leave();
        }
    }
}
