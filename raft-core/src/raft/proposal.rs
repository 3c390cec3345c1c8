//! How a leader validates proposals and appends them to its log.

use super::{Raft, StepError};
use crate::errors::{DropReason, Error, Malformed};
use crate::event::ConfChangeRefusal::{MustLeaveJointFirst, NotInJoint, PossiblyUnapplied};
use crate::event::{ConfChangeRefusal, IgnoredConfChange, RaftEvent};
use crate::fixes::Fix;
use crate::raftpb::EntryType::EntryNormal;
use crate::raftpb::MessageType::MsgAppResp;
use crate::raftpb::{ConfChangeV2, Entry, Message, Payload, payloads_size};
use crate::storage::Storage;
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Handles `MsgProp` on the leader: appends and broadcasts all of its entries, or drops them
    /// all.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn step_proposal(&mut self, m: &mut Message) -> Result<(), StepError> {
        let es = m.entries.make_mut();
        if es.is_empty() {
            return Err(Malformed::EntryCount(0).into());
        }
        // The leader was removed from the configuration.
        if !self.trk.progress.contains(self.id) {
            return Err(DropReason::Removed.into());
        }
        if self.lead_transferee != NONE {
            let to = self.lead_transferee;
            self.events.push(RaftEvent::ProposalDuringTransfer {
                id: self.id,
                term: self.term,
                transferee: to,
            });
            return Err(DropReason::Transfer { to }.into());
        }
        if es.iter().any(|e| e.entry_type != EntryNormal) {
            self.check_conf_changes(es)?;
        }
        if !self.append_entry(es) {
            return Err(DropReason::QuotaUsedUp.into());
        }
        self.bcast_append();
        Ok(())
    }

    /// Replaces each membership change that is not allowed now with a no-op entry, unless
    /// validation is disabled. Records the index of a change that is kept in `pending_conf_index`.
    /// Fails if a change cannot be decoded.
    #[cfg_attr(feature = "calls", traced(part))]
    fn check_conf_changes(&mut self, es: &mut [Entry]) -> Result<(), Error> {
        let decoded = es.iter().map(Entry::conf_change);
        let ccs: Result<Vec<_>, _> = decoded.collect();
        let ccs = ccs.map_err(Error::MalformedConfChange)?;
        for (i, cc) in ccs.into_iter().enumerate() {
            let Some(cc) = cc else { continue };
            let pending = self.pending_conf_index;
            let applied = self.log.applied;
            let already_pending = pending > applied;
            let already_joint = self.trk.config.voters.is_joint();
            let wants_leave_joint = cc.changes.is_empty();
            let failed_check = if already_pending {
                Some(PossiblyUnapplied { pending, applied })
            } else if already_joint && !wants_leave_joint {
                Some(MustLeaveJointFirst)
            } else if !already_joint && wants_leave_joint {
                Some(NotInJoint)
            } else if self.refuses_empty_transition(&cc) {
                // etcd accepts it, and panics when it is applied.
                Some(MustLeaveJointFirst)
            } else {
                None
            };
            match failed_check {
                Some(reason) if !self.disable_conf_change_validation => {
                    // A no-op entry takes the place of the change.
                    self.log_ignored_conf_change(cc, reason);
                    es[i] = Entry::with_type(EntryNormal, Payload::nil());
                }
                _ => {
                    let index = self.log.last_index() + i as u64 + 1;
                    self.pending_conf_index = index;
                }
            }
        }
        Ok(())
    }

    /// Returns whether `cc` is empty, but would enter a joint configuration instead of leaving one.
    fn refuses_empty_transition(&self, cc: &ConfChangeV2) -> bool {
        cc.changes.is_empty() && !cc.leave_joint() && self.fixes.has(Fix::RefuseEmptyTransition)
    }

    /// Logs that `change` was replaced with a no-op entry.
    fn log_ignored_conf_change(&mut self, change: ConfChangeV2, reason: ConfChangeRefusal) {
        let ignored = IgnoredConfChange {
            id: self.id,
            change,
            config: self.trk.config.clone(),
            reason,
        };
        self.events
            .push(RaftEvent::IgnoringConfChange(Box::new(ignored)));
    }

    /// Assigns the current term and the next indexes to `es` and appends them to the log (etcd
    /// `appendEntry`). Returns false if they would exceed the limit on uncommitted entries.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = appendEntry))]
    pub(super) fn append_entry(&mut self, es: &mut [Entry]) -> bool {
        let li = self.log.last_index();
        for (index, e) in (li + 1..).zip(es.iter_mut()) {
            e.term = self.term;
            e.index = index;
        }
        if !self.increase_uncommitted_size(es) {
            let id = self.id;
            self.events.push(RaftEvent::UncommittedLimit { id });
            return false;
        }
        let li = self.log.append(es, &mut self.events);
        // Like a follower, the leader acknowledges the entries
        // only once they are persisted.
        self.send(Message {
            index: li,
            ..Message::new(MsgAppResp, self.id)
        });
        true
    }

    /// Adds the payload size of `ents` to the uncommitted size, or returns false if that would
    /// exceed the limit (etcd `increaseUncommittedSize`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = increaseUncommittedSize))]
    fn increase_uncommitted_size(&mut self, ents: &[Entry]) -> bool {
        let s = payloads_size(ents);
        let total = self.uncommitted_size.saturating_add(s);
        // An empty payload is always accepted, and so is any
        // proposal while nothing is uncommitted.
        let limited = s > 0 && self.uncommitted_size > 0;
        if limited && total > self.max_uncommitted_size {
            return false;
        }
        self.uncommitted_size = total;
        true
    }

    /// Subtracts the payload size of applied entries from the uncommitted size (etcd
    /// `reduceUncommittedSize`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = reduceUncommittedSize))]
    pub(super) fn reduce_uncommitted_size(&mut self, s: u64) {
        self.uncommitted_size = self.uncommitted_size.saturating_sub(s);
    }
}
