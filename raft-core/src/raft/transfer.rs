//! Leadership transfer (thesis, section 3.10).

use super::Raft;
use crate::event::RaftEvent;
use crate::raftpb::Message;
use crate::raftpb::MessageType::MsgTimeoutNow;
use crate::storage::Storage;
use crate::types::{NONE, NodeId};

impl<S: Storage> Raft<S> {
    /// Handles `MsgTransferLeader`: starts a transfer to the voter `to`, first bringing its log up
    /// to date if necessary. This resets the election timer and aborts any transfer to another
    /// node. The transfer is aborted after one election timeout, and proposals are dropped while it
    /// is in progress.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn step_transfer_leader(&mut self, to: NodeId) {
        let (id, term) = (self.id, self.term);
        let pr = self.trk.progress_mut(to);
        if pr.is_learner {
            self.events.push(RaftEvent::TransferToLearner { id });
            return;
        }
        let matched = pr.matched;
        let last_lead_transferee = self.lead_transferee;
        if last_lead_transferee != NONE {
            if last_lead_transferee == to {
                self.events
                    .push(RaftEvent::TransferInProgress { id, term, to });
                return;
            }
            self.abort_leader_transfer();
            self.events.push(RaftEvent::TransferAborted {
                id,
                term,
                to: last_lead_transferee,
            });
        }
        if to == id {
            self.events.push(RaftEvent::TransferToSelf { id });
            return;
        }
        self.events
            .push(RaftEvent::TransferStarted { id, term, to });
        // The transfer has one election timeout to finish.
        self.election_elapsed = 0;
        self.lead_transferee = to;
        if matched == self.log.last_index() {
            self.send_timeout_now(to);
            self.events.push(RaftEvent::TimeoutNowSent { id, to });
        } else {
            // Bring the target's log up to date first.
            self.send_append(to);
        }
    }

    /// Ends any leadership transfer in progress (etcd `abortLeaderTransfer`).
    #[cfg_attr(feature = "calls", traced(etcd = abortLeaderTransfer))]
    pub(super) fn abort_leader_transfer(&mut self) {
        self.lead_transferee = NONE;
    }

    /// Tells the transfer target to start an election immediately (etcd `sendTimeoutNow`).
    #[cfg_attr(feature = "calls", traced(etcd = sendTimeoutNow))]
    pub(super) fn send_timeout_now(&mut self, to: NodeId) {
        self.send(Message::new(MsgTimeoutNow, to));
    }
}
