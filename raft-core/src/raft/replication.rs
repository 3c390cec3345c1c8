//! Log replication, on the leader and on the follower (paper, section 5.3).
//!
//! # How a leader finds where two logs diverge
//!
//! A `MsgApp` carries the index and term of the previous entry. A follower that does not have that
//! entry rejects the message, and the leader retries at a lower index. Going back one index at a
//! time takes one round trip per entry to replace. Two facts allow a faster search: terms never
//! decrease along a log, and two logs that have the same entry at one index are identical up to
//! that index.
//!
//! **The follower skips entries that cannot match.** Here the previous entry in the leader's
//! `MsgApp` has index 7 and term 2:
//!
//! ```text
//! index       1 2 3 4 5 6 7
//! leader      1 1 1 2 2 2 2
//! follower    1 1 1 4 4 4 4
//! ```
//!
//! Up to index 7 the leader has no term above 2, so none of the follower's entries of term 4 can
//! match. The follower rejects the message with a hint of index 3 and term 1, its last entry that
//! could match. The next `MsgApp` follows index 3 and is accepted.
//!
//! **The leader skips entries too.** Here the previous entry has index 9 and term 5:
//!
//! ```text
//! index       1 2 3 4 5 6 7 8 9
//! leader      1 3 3 3 5 5 5 5 5
//! follower    1 1 1 1 2 2
//! ```
//!
//! The follower's hint is its last entry, with index 6 and term 2. Up to there the follower has no
//! term above 2, so it cannot have the leader's entries of terms 3 and 5. The leader goes straight
//! back to index 1, which both logs share.
//!
//! Both sides search with [`RaftLog::find_conflict_by_term`]. Each rejection skips at least one
//! term, so the number of probes is at most the number of terms to skip. [`ProbeStrategy`] also
//! offers the older methods, for comparison.

use super::{Raft, StepError};
use crate::config::ProbeStrategy;
use crate::errors::{Malformed, StorageError};
use crate::event::RaftEvent;
use crate::log::RaftLog;
use crate::raftpb::{Entries, Message, MessageType, Payload};
use crate::rules::Rule;
use crate::storage::Storage;
use crate::tracker::ProgressState;
use crate::types::{EntryId, Index, NodeId, is_log_slice};

/// Entries read from the log for one follower, which other followers with the same `Next` reuse.
pub(super) struct Batch {
    /// Index of the first entry.
    from: Index,
    entries: Entries,
    /// Total payload size of the entries.
    bytes: u64,
}

impl Batch {
    /// Returns the entries starting at `from`. Reuses `shared` if it starts at the same index, and
    /// otherwise reads the log and caches the result in `shared`.
    fn read<'a, S: Storage>(
        log: &RaftLog<S>,
        from: Index,
        max_size: u64,
        shared: &'a mut Option<Self>,
    ) -> Result<&'a Self, StorageError> {
        if shared.as_ref().is_none_or(|batch| batch.from != from) {
            let (entries, bytes) = log.entries(from, max_size)?;
            *shared = Some(Self {
                from,
                entries,
                bytes,
            });
        }
        Ok(shared.as_ref().expect("the batch was just read"))
    }
}

/// Builds a `MsgApp`. [`Raft::send`] fills in the sender and the term.
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
fn append_message(to: NodeId, prev: EntryId, entries: Entries, commit: Index) -> Message {
    Message {
        msg_type: MessageType::MsgApp,
        to,
        index: prev.index,
        log_term: prev.term,
        entries,
        commit,
        ..Message::default()
    }
}

impl<S: Storage> Raft<S> {
    /// Sends a follower its next entries, a snapshot if they are compacted, or just the commit
    /// index if there are none. Does nothing if the follower is paused (etcd `sendAppend`).
    pub(super) fn send_append(&mut self, to: NodeId) {
        self.maybe_send_append(to, true);
    }

    /// Sends a follower its next entries, or a snapshot if they are compacted, and returns whether
    /// a message was sent (etcd `maybeSendAppend`). A `MsgApp` without entries is sent only if
    /// `send_if_empty` is true.
    pub(super) fn maybe_send_append(&mut self, to: NodeId, send_if_empty: bool) -> bool {
        match self.trk.progress.slot(to) {
            Some(slot) => self.send_append_at(slot, send_if_empty, &mut None),
            None => false,
        }
    }

    /// Sends the member in `slot` of the `ProgressMap` its next entries or a snapshot, like
    /// [`maybe_send_append`](Self::maybe_send_append), and returns whether a message was sent.
    /// `shared` caches the entries read from the log for the next follower.
    #[inline(never)]
    pub(super) fn send_append_at(
        &mut self,
        slot: usize,
        send_if_empty: bool,
        shared: &mut Option<Batch>,
    ) -> bool {
        self.send_append_inline(slot, send_if_empty, shared)
    }

    /// Implements [`send_append_at`](Self::send_append_at). It is a separate function so that it
    /// can be inlined into [`bcast_append`](Self::bcast_append), which sends most appends.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn send_append_inline(
        &mut self,
        slot: usize,
        send_if_empty: bool,
        shared: &mut Option<Batch>,
    ) -> bool {
        let Some((to, progress)) = self.trk.progress.get_slot_mut(slot) else {
            return false;
        };
        if progress.is_paused() {
            return false;
        }
        let index = progress.next - 1;
        let Some(term) = self.log.known_term(index) else {
            return self.maybe_send_snapshot(to);
        };
        let prev = EntryId { term, index };
        // While `Inflights` is full, only empty messages are sent. If every message in flight was
        // lost, the response to an empty one gets replication going again.
        let full = progress.state == ProgressState::Replicate && progress.inflights.full();
        let commit = self.log.committed;
        if full || index >= self.log.last_index() {
            if send_if_empty {
                progress.sent_append(0, 0, commit);
                self.send(append_message(to, prev, Entries::default(), commit));
            }
            return send_if_empty;
        }
        // Usually a single entry was just proposed, and cloning it is as cheap as sharing a batch.
        if let Some(entry) = self.log.last_unstable(index + 1) {
            progress.sent_append(1, entry.payload_size(), commit);
            self.send(append_message(to, prev, entry.clone().into(), commit));
            return true;
        }
        match Batch::read(&self.log, index + 1, self.max_msg_size, shared) {
            Ok(batch) => {
                let entries = batch.entries.clone();
                progress.sent_append(entries.len() as u64, batch.bytes, commit);
                self.send(append_message(to, prev, entries, commit));
                true
            }
            Err(_) => send_if_empty && self.maybe_send_snapshot(to),
        }
    }

    /// Returns whether the member in `slot` has not been sent the whole log. Usually its `Next` is
    /// the index after the last entry. If `Next` is beyond that, the log has become shorter and the
    /// member needs a snapshot.
    fn has_unsent_entries(&self, slot: usize) -> bool {
        let end = self.log.last_index() + 1;
        let progress = self.trk.progress.get_slot(slot);
        progress.is_some_and(|(_, progress)| progress.next != end)
    }

    /// Sends a `MsgApp` to every peer that is not paused, in id order (etcd `bcastAppend`).
    #[inline(never)]
    pub(super) fn bcast_append(&mut self) {
        let mut shared = None;
        self.for_each_peer(|raft, slot| {
            raft.send_append_inline(slot, true, &mut shared);
        });
    }

    /// Sends a heartbeat to every peer, with the context that confirms the pending reads (etcd
    /// `bcastHeartbeat`).
    pub(super) fn bcast_heartbeat(&mut self) {
        let context = self.read_only.heartbeat_context();
        self.for_each_peer(|raft, slot| raft.send_heartbeat(slot, context.clone()));
    }

    /// Calls `visit` with the `ProgressMap` slot of every other member, in id order.
    pub(super) fn for_each_peer(&mut self, mut visit: impl FnMut(&mut Self, usize)) {
        let mut slot = 0;
        while let Some((id, _)) = self.trk.progress.get_slot(slot) {
            if id != self.id {
                visit(self, slot);
            }
            slot += 1;
        }
    }

    /// Sends a heartbeat to the member in `slot` (etcd `sendHeartbeat`). Its commit index is capped
    /// at the follower's `Match`, because later entries in the follower's log might conflict.
    fn send_heartbeat(&mut self, slot: usize, context: Payload) {
        let Some((to, progress)) = self.trk.progress.get_slot_mut(slot) else {
            return;
        };
        let commit = if self.rules.holds(Rule::HeartbeatCommitLimit) {
            progress.matched.min(self.log.committed)
        } else {
            self.log.committed
        };
        progress.sent_commit(commit);
        let msg_type = MessageType::MsgHeartbeat;
        self.send(Message {
            msg_type,
            to,
            commit,
            context,
            ..Message::default()
        });
    }

    /// Advances the commit index to the highest index that a quorum has persisted, if that entry is
    /// from the current term. Returns whether it advanced (etcd `maybeCommit`).
    ///
    /// An entry from an earlier term is not safe even on a quorum: a node that lacks it, but whose
    /// last entry has a later term, can still win an election and overwrite it. Once a later entry
    /// from the current term is on a quorum, no node without that entry can win (paper, section
    /// 5.4.2 and Figure 8).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn maybe_commit(&mut self) -> bool {
        let index = self.trk.committed();
        let term = if self.rules.holds(Rule::OwnTermCommit) {
            self.term
        } else {
            self.log.term_or_zero(index)
        };
        self.log.maybe_commit(EntryId { term, index })
    }

    /// Handles `MsgApp` on a follower: appends and acknowledges the entries, or rejects them with a
    /// hint at where the logs might match (etcd `handleAppendEntries`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn handle_append_entries(&mut self, m: &mut Message) -> Result<(), StepError> {
        let prev = EntryId {
            term: m.log_term,
            index: m.index,
        };
        let (from, msg_type) = (m.from, MessageType::MsgAppResp);
        if prev.index < self.log.committed {
            let index = self.log.committed;
            self.send(Message {
                msg_type,
                to: from,
                index,
                ..Message::default()
            });
            return Ok(());
        }
        if !is_log_slice(self.term, prev, &m.entries) {
            return Err(Malformed::InconsistentEntries.into());
        }
        let (entries, events) = (&mut m.entries, &mut self.events);
        if let Some(index) = self
            .log
            .maybe_append(prev, entries, m.commit, self.rules, events)?
        {
            self.send(Message {
                msg_type,
                to: from,
                index,
                ..Message::default()
            });
            return Ok(());
        }
        self.reject_append(from, prev);
        Ok(())
    }

    /// Sends a rejection for a `MsgApp` whose previous entry `prev` is not in the log.
    fn reject_append(&mut self, from: NodeId, prev: EntryId) {
        let hint = self.rejection_hint(prev);
        self.events.push(RaftEvent::RejectedAppend {
            id: self.id,
            local_term: self.log.known_term(prev.index),
            prev,
            from,
            hint,
        });
        self.send(Message {
            msg_type: MessageType::MsgAppResp,
            to: from,
            index: prev.index,
            reject: true,
            reject_hint: hint.index,
            log_term: hint.term,
            ..Message::default()
        });
    }

    /// Returns the hint for rejecting a `MsgApp` with previous entry `prev`: the follower's guess
    /// at the last matching entry. The module documentation has examples.
    fn rejection_hint(&self, prev: EntryId) -> EntryId {
        match self.probe_strategy {
            ProbeStrategy::Decrement => EntryId::default(),
            ProbeStrategy::LastIndex => EntryId {
                term: 0,
                index: self.log.last_index(),
            },
            ProbeStrategy::TermHint => {
                let index = prev.index.min(self.log.last_index());
                self.log.find_conflict_by_term(index, prev.term)
            }
        }
    }

    /// Returns the previous index for the next probe, after the follower rejected previous index
    /// `rejected` with `hint`. etcd before 3.5 sends a hint without a term, in which case the
    /// leader cannot skip any terms.
    fn next_probe_index(&self, rejected: Index, hint: EntryId) -> Index {
        match self.probe_strategy {
            ProbeStrategy::Decrement => rejected.saturating_sub(1),
            ProbeStrategy::TermHint if hint.term > 0 => {
                self.log.find_conflict_by_term(hint.index, hint.term).index
            }
            ProbeStrategy::LastIndex | ProbeStrategy::TermHint => hint.index,
        }
    }

    /// Handles a rejecting `MsgAppResp`: marks the follower as active, lowers its `Next` and probes
    /// again. A stale rejection, such as one for a duplicated `MsgApp`, only marks it as active.
    pub(super) fn handle_append_rejection(&mut self, m: &Message) {
        let hint = EntryId {
            term: m.log_term,
            index: m.reject_hint,
        };
        let (id, from, index) = (self.id, m.from, m.index);
        let search = self.next_probe_index(index, hint);
        let Some(progress) = self.trk.progress.get_mut(from) else {
            return;
        };
        progress.recent_active = true;
        let next_before = progress.next;
        let stale = !progress.maybe_decr_to(index, search);
        self.events.push(RaftEvent::AppendRejected {
            id,
            hint,
            from,
            index,
            search,
            next_before,
            next_after: progress.next,
            stale,
        });
        if stale {
            return;
        }
        let summary = progress.summary();
        if progress.state == ProgressState::Replicate {
            progress.become_probe();
        }
        self.events.push(RaftEvent::DecreasedProgress {
            id,
            peer: from,
            progress: summary,
        });
        self.send_append(from);
    }

    /// Handles an accepting `MsgAppResp`: the member in `slot`, which may be the leader itself, has
    /// persisted the log up to `m.index`. Marks the member as active. Unless the response is stale,
    /// also advances its `Match`, tries to commit and sends it further entries.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn handle_append_acceptance(&mut self, slot: usize, m: &Message) {
        let Some((_, progress)) = self.trk.progress.get_slot_mut(slot) else {
            return;
        };
        progress.recent_active = true;
        let matches_again = progress.matched == m.index && progress.state == ProgressState::Probe;
        if progress.maybe_update(m.index) || matches_again {
            self.on_match_advanced(slot, m);
        }
    }

    /// Reacts to an acknowledgement that advanced a member's `Match`, or repeated it while
    /// probing. Updates the `Progress` state, tries to commit, sends further entries, and continues
    /// a leadership transfer to that member.
    #[inline(never)]
    fn on_match_advanced(&mut self, slot: usize, m: &Message) {
        let (id, from) = (self.id, m.from);
        let Some((_, progress)) = self.trk.progress.get_slot_mut(slot) else {
            return;
        };
        match progress.state {
            ProgressState::Probe => progress.become_replicate(),
            // The follower can continue from the log, regardless of which snapshot got it there.
            ProgressState::Snapshot if progress.matched + 1 >= self.log.first_index() => {
                self.events.push(RaftEvent::RecoveredFromSnapshot {
                    id,
                    to: from,
                    progress: progress.summary(),
                });
                progress.become_probe();
                progress.become_replicate();
            }
            ProgressState::Snapshot => {}
            ProgressState::Replicate => progress.inflights.free_le(m.index),
        }
        let can_bump_commit = from != id && progress.can_bump_commit(self.log.committed);
        if self.maybe_commit() {
            self.release_pending_reads();
            self.bcast_append();
        } else if can_bump_commit {
            self.send_append_at(slot, true, &mut None);
        }
        if from != id {
            while self.has_unsent_entries(slot) && self.send_append_at(slot, false, &mut None) {}
        }
        if from == self.lead_transferee {
            self.continue_transfer(from);
        }
    }

    /// Handles `MsgHeartbeatResp`: marks the follower as active, unpauses it, sends it a `MsgApp`
    /// if it might be missing entries, and counts the response towards pending reads.
    pub(super) fn handle_heartbeat_response(&mut self, m: &Message) {
        let last = self.log.last_index();
        if let Some(progress) = self.trk.progress.get_mut(m.from) {
            progress.recent_active = true;
            progress.msg_app_flow_paused = false;
            if progress.matched < last || progress.state == ProgressState::Probe {
                self.send_append(m.from);
            }
        }
        self.confirm_reads(m);
    }

    /// Handles `MsgHeartbeat` on a follower: advances the commit index and responds (etcd
    /// `handleHeartbeat`).
    pub(super) fn handle_heartbeat(&mut self, m: &mut Message) -> Result<(), StepError> {
        self.log.commit_to(m.commit)?;
        let msg_type = MessageType::MsgHeartbeatResp;
        self.send(Message {
            msg_type,
            to: m.from,
            context: std::mem::take(&mut m.context),
            ..Message::default()
        });
        Ok(())
    }
}
