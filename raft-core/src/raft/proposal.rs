//! How a leader validates proposals and appends them to its log.

use super::{Raft, StepError};
use crate::errors::{DropReason, Error, Malformed};
use crate::event::{ConfChangeRefusal, IgnoredConfChange, RaftEvent};
use crate::raftpb::{ConfChangeV2, Entries, Entry, EntryType, Message, MessageType, Payload};
use crate::storage::Storage;
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Handles `MsgProp` on the leader: appends and broadcasts all of its entries, or drops them
    /// all.
    pub(super) fn step_proposal(&mut self, m: &mut Message) -> Result<(), StepError> {
        if m.entries.is_empty() {
            return Err(Malformed::EntryCount(0).into());
        }
        if !self.trk.progress.contains(self.id) {
            return Err(DropReason::Removed.into());
        }
        if self.lead_transferee != NONE {
            self.events.push(RaftEvent::ProposalDuringTransfer {
                id: self.id,
                term: self.term,
                transferee: self.lead_transferee,
            });
            return Err(DropReason::Transfer {
                to: self.lead_transferee,
            }
            .into());
        }
        self.check_conf_changes(&mut m.entries)?;
        if !self.append_entries(&mut m.entries) {
            return Err(DropReason::QuotaUsedUp.into());
        }
        self.bcast_append();
        Ok(())
    }

    /// Replaces each membership change that is not allowed now with a no-op entry, unless
    /// validation is disabled. Records the index of a change that is kept in `pending_conf_index`.
    /// Fails if a change cannot be decoded.
    fn check_conf_changes(&mut self, entries: &mut Entries) -> Result<(), Error> {
        let is_change = |entry: &Entry| entry.entry_type != EntryType::EntryNormal;
        if !entries.iter().any(is_change) {
            return Ok(());
        }
        let decoded: Result<Vec<_>, _> = entries.iter().map(Entry::conf_change).collect();
        let next = self.log.last_index() + 1;
        for (offset, change) in decoded
            .map_err(Error::MalformedConfChange)?
            .into_iter()
            .enumerate()
        {
            let Some(change) = change else { continue };
            match self.conf_change_rejection_reason(&change) {
                Some(reason) if !self.disable_conf_change_validation => {
                    self.events
                        .push(RaftEvent::IgnoringConfChange(Box::new(IgnoredConfChange {
                            id: self.id,
                            change,
                            config: self.trk.config.clone(),
                            reason,
                        })));
                    entries.make_mut()[offset] =
                        Entry::with_type(EntryType::EntryNormal, Payload::nil());
                }
                _ => self.pending_conf_index = next + offset as u64,
            }
        }
        Ok(())
    }

    /// Returns why `change` is not allowed now, or `None` if it is allowed.
    fn conf_change_rejection_reason(&self, change: &ConfChangeV2) -> Option<ConfChangeRefusal> {
        let (pending, applied) = (self.pending_conf_index, self.log.applied);
        let is_joint = self.trk.config.voters.is_joint();
        let leaves_joint = change.changes.is_empty();
        if pending > applied {
            Some(ConfChangeRefusal::PossiblyUnapplied { pending, applied })
        } else if is_joint && !leaves_joint {
            Some(ConfChangeRefusal::MustLeaveJointFirst)
        } else if !is_joint && leaves_joint {
            Some(ConfChangeRefusal::NotInJoint)
        } else {
            None
        }
    }

    /// Assigns the current term and the next indexes to `entries` and moves them into the log (etcd
    /// `appendEntry`). Like a follower, the leader acknowledges them once they are persisted.
    /// Returns false if they would exceed the limit on uncommitted entries.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn append_entries(&mut self, entries: &mut Entries) -> bool {
        let from = self.log.last_index() + 1;
        let mut size = 0;
        for (index, entry) in (from..).zip(entries.make_mut()) {
            entry.term = self.term;
            entry.index = index;
            size += entry.payload_size();
        }
        if !self.increase_uncommitted_size(size) {
            self.events
                .push(RaftEvent::UncommittedLimit { id: self.id });
            return false;
        }
        self.log.append(entries, 0, &mut self.events);
        let index = self.log.last_index();
        let (msg_type, to) = (MessageType::MsgAppResp, self.id);
        self.send(Message {
            msg_type,
            to,
            index,
            ..Message::default()
        });
        true
    }

    /// Adds `size` to the uncommitted size, or returns false if that would exceed the limit (etcd
    /// `increaseUncommittedSize`). An empty payload is always accepted, and so is a proposal of any
    /// size while nothing is uncommitted.
    fn increase_uncommitted_size(&mut self, size: u64) -> bool {
        let total = self.uncommitted_size.saturating_add(size);
        if self.uncommitted_size > 0 && size > 0 && total > self.max_uncommitted_size {
            return false;
        }
        self.uncommitted_size = total;
        true
    }

    /// Subtracts the payload size of applied entries from the uncommitted size (etcd
    /// `reduceUncommittedSize`).
    pub(super) fn reduce_uncommitted_size(&mut self, size: u64) {
        self.uncommitted_size = self.uncommitted_size.saturating_sub(size);
    }
}
