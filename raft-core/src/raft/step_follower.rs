//! Message handling for followers.

use super::{CampaignType, Raft, StepError};
use crate::config::ReadOnlyOption;
use crate::errors::{DropReason, Malformed};
use crate::event::RaftEvent;
use crate::raftpb::Message;
use crate::raftpb::MessageType::{
    MsgApp, MsgForgetLeader, MsgHeartbeat, MsgProp, MsgReadIndex, MsgReadIndexResp, MsgSnap,
    MsgTimeoutNow, MsgTransferLeader,
};
use crate::storage::Storage;
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Handles a message as a follower (etcd `stepFollower`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = stepFollower))]
    pub(super) fn step_follower(&mut self, m: &mut Message) -> Result<(), StepError> {
        match m.msg_type {
            MsgProp => self.forward_proposal(m)?,
            MsgApp => {
                self.election_elapsed = 0;
                self.lead = m.from;
                self.handle_append_entries(m)?;
            }
            MsgHeartbeat => {
                self.election_elapsed = 0;
                self.lead = m.from;
                self.handle_heartbeat(m)?;
            }
            MsgSnap => {
                self.election_elapsed = 0;
                self.lead = m.from;
                self.handle_snapshot(m)?;
            }
            MsgTransferLeader if self.lead == NONE => {
                self.events.push(RaftEvent::NoLeaderForTransfer {
                    id: self.id,
                    term: self.term,
                });
            }
            MsgTransferLeader => self.forward_to_leader(m)?,
            MsgForgetLeader => self.forget_leader(),
            MsgTimeoutNow => {
                self.events.push(RaftEvent::TimeoutNowReceived {
                    id: self.id,
                    term: self.term,
                    from: m.from,
                });
                // Skip PreVote, because the leader knows that
                // this node's log is up to date.
                self.hup(CampaignType::Transfer);
            }
            MsgReadIndex if self.lead == NONE => {
                self.events.push(RaftEvent::NoLeaderForRead {
                    id: self.id,
                    term: self.term,
                });
            }
            MsgReadIndex => self.forward_to_leader(m)?,
            MsgReadIndexResp => self.step_read_index_resp(m),
            _ => {}
        }
        Ok(())
    }

    /// Forwards `MsgProp` to the leader, or drops it if no leader is known or forwarding is
    /// disabled.
    #[cfg_attr(feature = "calls", traced(part))]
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
    #[cfg_attr(feature = "calls", traced(part))]
    fn forget_leader(&mut self) {
        if self.read_only.option == ReadOnlyOption::LeaseBased {
            self.events.push(RaftEvent::ForgetLeaderRefused);
            return;
        }
        if self.lead != NONE {
            let (id, lead, term) = (self.id, self.lead, self.term);
            self.events
                .push(RaftEvent::ForgettingLeader { id, lead, term });
            self.lead = NONE;
        }
    }
}
