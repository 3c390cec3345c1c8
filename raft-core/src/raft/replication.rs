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
//! Both sides search with [`find_conflict_by_term`](crate::RaftLog::find_conflict_by_term). Each
//! rejection skips at least one term, so the number of probes is at most the number of terms to
//! skip. [`ProbeStrategy`] also offers the older methods, for comparison.

use super::{Raft, StepError};
use crate::config::{ProbeStrategy, ReadOnlyOption};
use crate::errors::Malformed;
use crate::event::RaftEvent;
use crate::raftpb::MessageType::{MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp};
use crate::raftpb::{Entries, Message, Payload, payloads_size};
use crate::rules::Rule;
use crate::storage::Storage;
use crate::tracker::ProgressState::{Probe, Replicate, Snapshot};
use crate::types::{EntryId, NodeId, is_log_slice};
use std::cmp::min;

impl<S: Storage> Raft<S> {
    /// Sends a follower its next entries, a snapshot if they are compacted, or just the commit
    /// index if there are none. Does nothing if the follower is paused (etcd `sendAppend`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = sendAppend))]
    pub(super) fn send_append(&mut self, to: NodeId) {
        self.maybe_send_append(to, true);
    }

    /// Sends the member `to` its next entries, or a snapshot if they are compacted, and returns
    /// whether a message was sent (etcd `maybeSendAppend`). A `MsgApp` without entries is sent only
    /// if `send_if_empty` is true.
    #[cfg_attr(feature = "calls", traced(etcd = maybeSendAppend))]
    pub(super) fn maybe_send_append(&mut self, to: NodeId, send_if_empty: bool) -> bool {
        let pr = self.trk.progress_mut(to);
        if pr.is_paused() {
            return false;
        }
        let prev_index = pr.next - 1;
        let Some(prev_term) = self.log.known_term(prev_index) else {
            // The previous entry is compacted.
            return self.maybe_send_snapshot(to);
        };
        let ents = if pr.state == Replicate && pr.inflights.full() {
            // If every message in flight was lost, the response
            // to an empty one restarts replication.
            Entries::default()
        } else {
            match self.log.entries(pr.next, self.max_msg_size) {
                Ok(ents) => ents,
                Err(_) if !send_if_empty => return false,
                Err(_) => return self.maybe_send_snapshot(to),
            }
        };
        if ents.is_empty() && !send_if_empty {
            return false;
        }
        let (count, bytes) = (ents.len(), payloads_size(&ents));
        self.send(Message {
            index: prev_index,
            log_term: prev_term,
            entries: ents,
            commit: self.log.committed,
            ..Message::new(MsgApp, to)
        });
        let pr = self.trk.progress_mut(to);
        pr.sent_entries(count as u64, bytes);
        pr.sent_commit(self.log.committed);
        true
    }

    /// Sends a `MsgApp` to every peer that is not paused, in id order (etcd `bcastAppend`).
    #[cfg_attr(feature = "calls", traced(etcd = bcastAppend))]
    pub(super) fn bcast_append(&mut self) {
        for slot in 0..self.trk.progress.len() {
            let id = self.trk.progress.id_at(slot);
            if id != self.id {
                self.send_append(id);
            }
        }
    }

    /// Sends a heartbeat to every peer, with the context that confirms the pending reads (etcd
    /// `bcastHeartbeat`).
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = bcastHeartbeat))]
    pub(super) fn bcast_heartbeat(&mut self) {
        let ctx = self.read_only.heartbeat_ctx();
        for slot in 0..self.trk.progress.len() {
            let id = self.trk.progress.id_at(slot);
            if id != self.id {
                self.send_heartbeat(id, ctx.clone());
            }
        }
    }

    /// Sends a heartbeat to the member `to` (etcd `sendHeartbeat`).
    #[cfg_attr(feature = "calls", traced(etcd = sendHeartbeat))]
    fn send_heartbeat(&mut self, to: NodeId, ctx: Payload) {
        let pr = self.trk.progress_mut(to);
        let (matched, committed) = (pr.matched, self.log.committed);
        let commit = if self.rules.holds(Rule::HeartbeatCommitLimit) {
            // The follower's entries after Match might conflict.
            min(matched, committed)
        } else {
            committed
        };
        pr.sent_commit(commit);
        self.send(Message {
            commit,
            context: ctx,
            ..Message::new(MsgHeartbeat, to)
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
    #[cfg_attr(feature = "calls", traced(etcd = raft::maybeCommit))]
    pub(super) fn maybe_commit(&mut self) -> bool {
        let index = self.trk.committed();
        let term = if self.rules.holds(Rule::OwnTermCommit) {
            self.term
        } else {
            self.log.term_or_zero(index)
        };
        if let Some(limit) = self.commit_limit
            && index > limit
        {
            return self.commit_up_to(limit, EntryId { term, index });
        }
        self.log.maybe_commit(EntryId { term, index })
    }

    /// Handles `MsgApp` on a follower: appends and acknowledges the entries, or rejects them with a
    /// hint at where the logs might match (etcd `handleAppendEntries`).
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = handleAppendEntries))]
    pub(super) fn handle_append_entries(&mut self, m: &Message) -> Result<(), StepError> {
        let prev = m.entry_id();
        // The logs are known to match up to the commit index.
        if prev.index < self.log.committed {
            self.send(Message {
                index: self.log.committed,
                ..Message::new(MsgAppResp, m.from)
            });
            return Ok(());
        }
        let ents = m.entries.as_slice();
        if !is_log_slice(self.term, prev, ents) {
            return Err(Malformed::InconsistentEntries.into());
        }
        let (log, events) = (&mut self.log, &mut self.events);
        let appended = log.maybe_append(prev, ents, m.commit, self.rules, events)?;
        if let Some(mlast_index) = appended {
            self.send(Message {
                index: mlast_index,
                ..Message::new(MsgAppResp, m.from)
            });
            return Ok(());
        }
        // The log lacks the previous entry. Guess where it matches.
        let last_index = log.last_index();
        let hint = match self.probe_strategy {
            ProbeStrategy::TermHint => {
                let hint_index = min(prev.index, last_index);
                log.find_conflict_by_term(hint_index, prev.term)
            }
            ProbeStrategy::LastIndex => EntryId {
                term: 0,
                index: last_index,
            },
            ProbeStrategy::Decrement => EntryId::default(),
        };
        events.push(RaftEvent::RejectedAppend {
            id: self.id,
            local_term: log.known_term(prev.index),
            prev,
            from: m.from,
            hint,
        });
        self.send(Message {
            index: prev.index,
            reject: true,
            reject_hint: hint.index,
            log_term: hint.term,
            ..Message::new(MsgAppResp, m.from)
        });
        Ok(())
    }

    /// Handles a rejecting `MsgAppResp`: marks the follower as active, lowers its `Next` and probes
    /// again. A stale rejection, such as one for a duplicated `MsgApp`, only marks it as active.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn handle_append_rejection(&mut self, m: &Message) {
        let pr = self.trk.progress_mut(m.from);
        pr.recent_active = true;
        let hint = EntryId {
            term: m.log_term,
            index: m.reject_hint,
        };
        let next_probe_idx = match self.probe_strategy {
            // Skip the leader's entries with a term above the
            // hint's. Before 3.5, etcd sent no term in the hint.
            ProbeStrategy::TermHint if hint.term > 0 => {
                let log = &self.log;
                log.find_conflict_by_term(hint.index, hint.term).index
            }
            ProbeStrategy::Decrement => m.index.saturating_sub(1),
            _ => hint.index,
        };
        let next_before = pr.next;
        let decreased = pr.maybe_decr_to(m.index, next_probe_idx);
        self.events.push(RaftEvent::AppendRejected {
            id: self.id,
            hint,
            from: m.from,
            index: m.index,
            search: next_probe_idx,
            next_before,
            next_after: pr.next,
            stale: !decreased,
        });
        if decreased {
            self.events.push(RaftEvent::DecreasedProgress {
                id: self.id,
                peer: m.from,
                progress: pr.summary(),
            });
            if pr.state == Replicate {
                pr.become_probe();
            }
            self.send_append(m.from);
        }
    }

    /// Handles an accepting `MsgAppResp`: the sender, which may be the leader itself, has persisted
    /// the log up to `m.index`. Marks the sender as active. Unless the response is stale, also
    /// advances its `Match`, tries to commit, sends it further entries, and continues a leadership
    /// transfer to it.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn handle_append_acceptance(&mut self, m: &Message) {
        let pr = self.trk.progress_mut(m.from);
        pr.recent_active = true;
        // A probe can succeed without advancing Match.
        let probe_matched = pr.matched == m.index && pr.state == Probe;
        if !pr.maybe_update(m.index) && !probe_matched {
            return;
        }
        match pr.state {
            Probe => pr.become_replicate(),
            // The follower can continue from the leader's log.
            Snapshot if pr.matched + 1 >= self.log.first_index() => {
                self.events.push(RaftEvent::RecoveredFromSnapshot {
                    id: self.id,
                    to: m.from,
                    progress: pr.summary(),
                });
                pr.become_probe();
                pr.become_replicate();
            }
            Snapshot => {}
            Replicate => pr.inflights.free_le(m.index),
        }
        let matched = pr.matched;
        let can_bump_commit = pr.can_bump_commit(self.log.committed);
        if self.maybe_commit() {
            self.release_pending_read_index_messages();
            self.bcast_append();
        } else if m.from != self.id && can_bump_commit {
            self.send_append(m.from);
        }
        if m.from != self.id {
            // Send as many entries as flow control now allows.
            while self.maybe_send_append(m.from, false) {}
        }
        let is_transferee = m.from == self.lead_transferee;
        if is_transferee && matched == self.log.last_index() {
            self.events.push(RaftEvent::TimeoutNowAfterAppend {
                id: self.id,
                to: m.from,
            });
            self.send_timeout_now(m.from);
        }
    }

    /// Handles `MsgHeartbeatResp`: marks the follower as active, unpauses it, sends it a `MsgApp`
    /// if it might be missing entries, and responds to the reads that a quorum has now confirmed.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn handle_heartbeat_response(&mut self, m: &Message) {
        let pr = self.trk.progress_mut(m.from);
        pr.recent_active = true;
        pr.msg_app_flow_paused = false;
        // This also retries a MsgApp that was lost.
        if pr.matched < self.log.last_index() || pr.state == Probe {
            self.send_append(m.from);
        }
        let is_safe = self.read_only.option == ReadOnlyOption::Safe;
        if !is_safe || m.context.is_empty() {
            return;
        }
        self.read_only.recv_ack(m.from, m.context.as_slice());
        let voters = &self.trk.config.voters;
        for rs in self.read_only.maybe_advance(voters) {
            self.response_to_read_index_req(rs.request, rs.index);
        }
    }

    /// Handles `MsgHeartbeat` on a follower: advances the commit index and responds (etcd
    /// `handleHeartbeat`).
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = handleHeartbeat))]
    pub(super) fn handle_heartbeat(&mut self, m: &Message) -> Result<(), StepError> {
        self.log.commit_to(m.commit)?;
        self.send(Message {
            context: m.context.clone(),
            ..Message::new(MsgHeartbeatResp, m.from)
        });
        Ok(())
    }
}
