//! Message handling for followers.

use super::election::CampaignType;
use super::{Raft, StepError};
use crate::config::ReadOnlyOption;
use crate::errors::{DropReason, Malformed};
use crate::event::RaftEvent;
use crate::raftpb::{Message, MessageType};
use crate::storage::Storage;
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Handles a message as a follower (etcd `stepFollower`).
    pub(super) fn step_follower(&mut self, m: &mut Message) -> Result<(), StepError> {
        let (id, term) = (self.id, self.term);
        match m.msg_type {
            MessageType::MsgProp => return self.forward_proposal(m),
            MessageType::MsgApp => return self.step_append(m),
            MessageType::MsgHeartbeat | MessageType::MsgSnap => {
                self.election_elapsed = 0;
                self.lead = m.from;
                return self.handle_from_leader(m);
            }
            MessageType::MsgTransferLeader if self.lead == NONE => {
                self.events
                    .push(RaftEvent::NoLeaderForTransfer { id, term });
            }
            MessageType::MsgReadIndex if self.lead == NONE => {
                self.events.push(RaftEvent::NoLeaderForRead { id, term });
            }
            MessageType::MsgTransferLeader | MessageType::MsgReadIndex => {
                self.forward_to_leader(m)?;
            }
            MessageType::MsgForgetLeader => self.forget_leader(),
            MessageType::MsgTimeoutNow => {
                self.events.push(RaftEvent::TimeoutNowReceived {
                    id,
                    term,
                    from: m.from,
                });
                // Skip PreVote, because the leader knows that this node's log is up to date.
                self.hup(CampaignType::Transfer);
            }
            MessageType::MsgReadIndexResp => self.step_read_index_resp(m),
            _ => {}
        }
        Ok(())
    }

    /// Handles `MsgApp`: resets the election timer, records the leader and appends the entries.
    #[inline(never)]
    pub(super) fn step_append(&mut self, m: &mut Message) -> Result<(), StepError> {
        self.election_elapsed = 0;
        self.lead = m.from;
        self.handle_append_entries(m)
    }

    /// Dispatches `MsgApp`, `MsgHeartbeat` or `MsgSnap`, which only the current leader sends.
    pub(super) fn handle_from_leader(&mut self, m: &mut Message) -> Result<(), StepError> {
        match m.msg_type {
            MessageType::MsgApp => self.handle_append_entries(m),
            MessageType::MsgHeartbeat => self.handle_heartbeat(m),
            _ => self.handle_snapshot(m),
        }
    }

    /// Forwards `MsgProp` to the leader, or drops it if no leader is known or forwarding is
    /// disabled.
    fn forward_proposal(&mut self, m: &mut Message) -> Result<(), StepError> {
        let (id, lead, term) = (self.id, self.lead, self.term);
        if m.entries.is_empty() {
            return Err(Malformed::EntryCount(0).into());
        }
        if lead == NONE {
            self.events
                .push(RaftEvent::NoLeaderForProposal { id, term });
            return Err(DropReason::NoLeader.into());
        }
        if self.disable_proposal_forwarding {
            self.events
                .push(RaftEvent::NotForwarding { id, lead, term });
            return Err(DropReason::NotForwarding { lead }.into());
        }
        Ok(self.forward_to_leader(m)?)
    }

    /// Handles `MsgForgetLeader`: clears the known leader so that the node can grant votes at once.
    /// The vote and the election timer are unchanged. Does nothing with lease-based reads, because
    /// the lease depends on followers remembering their leader.
    fn forget_leader(&mut self) {
        if self.read_only.option == ReadOnlyOption::LeaseBased {
            return self.events.push(RaftEvent::ForgetLeaderRefused);
        }
        if self.lead != NONE {
            let (id, lead, term) = (self.id, self.lead, self.term);
            self.events
                .push(RaftEvent::ForgettingLeader { id, lead, term });
            self.lead = NONE;
        }
    }
}
