//! Linearizable reads with ReadIndex (thesis, section 6.4).

use super::{Raft, StepError};
use crate::config::ReadOnlyOption;
use crate::errors::Malformed;
use crate::event::RaftEvent;
use crate::raftpb::{Message, MessageType};
use crate::read_only::ReadState;
use crate::rules::Rule;
use crate::storage::Storage;
use crate::types::{Index, NONE};

impl<S: Storage> Raft<S> {
    /// Handles `MsgReadIndex` on the leader. A single voter responds at once. Otherwise the read
    /// waits until an entry of the current term is committed, because the commit index might be
    /// stale before that.
    pub(super) fn step_read_index(&mut self, m: &mut Message) -> Result<(), StepError> {
        if m.entries.len() != 1 {
            return Err(Malformed::EntryCount(m.entries.len()).into());
        }
        let m = std::mem::take(m);
        if self.trk.is_singleton() {
            self.respond_to_read(m, self.log.committed);
        } else if self.has_committed_in_term() || !self.rules.holds(Rule::ReadAfterOwnCommit) {
            self.start_read(m);
        } else {
            self.pending_read_index_messages.push(m);
        }
        Ok(())
    }

    /// Starts the reads that were waiting for the first commit of the term (etcd
    /// `releasePendingReadIndexMessages`).
    pub(super) fn release_pending_reads(&mut self) {
        if self.pending_read_index_messages.is_empty() {
            return;
        }
        if !self.has_committed_in_term() {
            return self.events.push(RaftEvent::ReadReleasedTooEarly);
        }
        for m in std::mem::take(&mut self.pending_read_index_messages) {
            self.start_read(m);
        }
    }

    /// Records a `MsgHeartbeatResp` and responds to the reads that a quorum has now confirmed.
    pub(super) fn confirm_reads(&mut self, m: &Message) {
        if self.read_only.option != ReadOnlyOption::Safe || m.context.is_empty() {
            return;
        }
        self.read_only.recv_ack(m.from, m.context.as_slice());
        for read in self.read_only.maybe_advance(&self.trk.config.voters) {
            self.respond_to_read(read.request, read.index);
        }
    }

    /// Handles `MsgReadIndexResp` on the follower that forwarded the read.
    pub(super) fn step_read_index_resp(&mut self, m: &Message) {
        let [entry] = &m.entries[..] else {
            let (id, from, entries) = (self.id, m.from, m.entries.len());
            return self
                .events
                .push(RaftEvent::InvalidReadIndexResp { id, from, entries });
        };
        self.read_states.push(ReadState {
            index: m.index,
            request_ctx: entry.data.clone(),
        });
    }

    /// Starts a heartbeat round to confirm a read, or responds at once if reads are lease-based
    /// (etcd `sendMsgReadIndexResponse`).
    fn start_read(&mut self, m: Message) {
        match self.read_only.option {
            ReadOnlyOption::Safe if self.rules.holds(Rule::ReadQuorumRound) => {
                self.read_only.add_request(self.log.committed, m);
                let own = self.read_only.heartbeat_context();
                self.read_only.recv_ack(self.id, own.as_slice());
                self.bcast_heartbeat();
            }
            _ => self.respond_to_read(m, self.log.committed),
        }
    }

    /// Adds a local read to the next `Ready`, or sends `MsgReadIndexResp` for a forwarded read
    /// (etcd `responseToReadIndexReq`).
    fn respond_to_read(&mut self, request: Message, index: Index) {
        if request.from == NONE || request.from == self.id {
            let contexts = request.entries.iter().map(|entry| entry.data.clone());
            let states = contexts.map(|request_ctx| ReadState { index, request_ctx });
            return self.read_states.extend(states);
        }
        self.send(Message {
            msg_type: MessageType::MsgReadIndexResp,
            to: request.from,
            index,
            entries: request.entries,
            ..Message::default()
        });
    }

    /// Returns whether an entry of the current term is committed (etcd
    /// `committedEntryInCurrentTerm`).
    fn has_committed_in_term(&self) -> bool {
        self.log.term_or_zero(self.log.committed) == self.term
    }
}
