//! Linearizable reads with ReadIndex (thesis, section 6.4).

use super::{Raft, StepError};
use crate::config::ReadOnlyOption;
use crate::errors::Malformed;
use crate::event::RaftEvent;
use crate::raftpb::Message;
use crate::raftpb::MessageType::MsgReadIndexResp;
use crate::read_only::ReadState;
use crate::rules::Rule;
use crate::storage::Storage;
use crate::types::{Index, NONE};

impl<S: Storage> Raft<S> {
    /// Handles `MsgReadIndex` on the leader. The read waits until an entry of the current term is
    /// committed, because the commit index might be stale before that.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part, fold(takes_unfixed_shortcut)))]
    pub(super) fn step_read_index(&mut self, m: &mut Message) -> Result<(), StepError> {
        if m.entries.len() != 1 {
            return Err(Malformed::EntryCount(m.entries.len()).into());
        }
        let m = std::mem::take(m);
        if self.takes_unfixed_shortcut() {
            self.response_to_read_index_req(m, self.log.committed);
            return Ok(());
        }
        // A new leader's commit index might be stale.
        let must_wait = self.rules.holds(Rule::ReadAfterOwnCommit);
        if must_wait && !self.committed_entry_in_current_term() {
            self.pending_read_index_messages.push(m);
            return Ok(());
        }
        self.send_msg_read_index_response(m);
        Ok(())
    }

    /// Returns whether a read skips every check, as it does at cdfbeed if there is one voter.
    fn takes_unfixed_shortcut(&self) -> bool {
        !self.has_read_fixes && self.trk.is_singleton()
    }

    /// Starts the reads that were waiting for the first commit of the term (etcd
    /// `releasePendingReadIndexMessages`).
    #[cfg_attr(feature = "calls", traced(etcd = releasePendingReadIndexMessages))]
    pub(super) fn release_pending_read_index_messages(&mut self) {
        let is_limited = self.commit_limit.is_some();
        if self.pending_read_index_messages.is_empty() || is_limited {
            return;
        }
        if !self.committed_entry_in_current_term() {
            self.events.push(RaftEvent::ReadReleasedTooEarly);
            return;
        }
        let msgs = &mut self.pending_read_index_messages;
        for m in std::mem::take(msgs) {
            self.send_msg_read_index_response(m);
        }
    }

    /// Handles `MsgReadIndexResp` on the follower that forwarded the read.
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn step_read_index_resp(&mut self, m: &Message) {
        let [entry] = &m.entries[..] else {
            self.events.push(RaftEvent::InvalidReadIndexResp {
                id: self.id,
                from: m.from,
                entries: m.entries.len(),
            });
            return;
        };
        self.read_states.push(ReadState {
            index: m.index,
            request_ctx: entry.data.clone(),
        });
    }

    /// Starts a heartbeat round to confirm a read. Responds at once if this node is the only voter,
    /// or if reads are lease-based (etcd `sendMsgReadIndexResponse`).
    #[cfg_attr(feature = "calls", traced(etcd = sendMsgReadIndexResponse))]
    fn send_msg_read_index_response(&mut self, m: Message) {
        let committed = self.log.committed;
        // No other node can have become the leader.
        let is_alone = self.trk.is_voter(self.id) && self.trk.is_singleton();
        if is_alone && self.has_read_fixes {
            self.response_to_read_index_req(m, committed);
            return;
        }
        let is_safe = self.read_only.option == ReadOnlyOption::Safe;
        if is_safe && self.rules.holds(Rule::ReadQuorumRound) {
            self.read_only.add_request(committed, m);
            // The leader counts towards the quorum.
            let ctx = self.read_only.heartbeat_ctx();
            self.read_only.recv_ack(self.id, ctx.as_slice());
            self.bcast_heartbeat();
        } else {
            self.response_to_read_index_req(m, committed);
        }
    }

    /// Adds a local read to the next `Ready`, or sends `MsgReadIndexResp` for a forwarded read
    /// (etcd `responseToReadIndexReq`, whose callers do the sending). `req` has one entry.
    #[cfg_attr(feature = "calls", traced(etcd = responseToReadIndexReq))]
    pub(super) fn response_to_read_index_req(&mut self, req: Message, read_index: Index) {
        if req.from == NONE || req.from == self.id {
            self.read_states.push(ReadState {
                index: read_index,
                request_ctx: req.entries[0].data.clone(),
            });
            return;
        }
        self.send(Message {
            index: read_index,
            entries: req.entries,
            ..Message::new(MsgReadIndexResp, req.from)
        });
    }

    /// Returns whether an entry of the current term is committed (etcd
    /// `committedEntryInCurrentTerm`).
    #[cfg_attr(feature = "calls", traced(etcd = committedEntryInCurrentTerm))]
    fn committed_entry_in_current_term(&self) -> bool {
        let committed = self.log.committed;
        let term = self.log.term_or_zero(committed);
        term == self.term
    }
}
