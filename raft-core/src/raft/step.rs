//! The entry point for every message: compares terms, checks the leader lease, and dispatches to
//! the handler for the node's role.

use super::election::CAMPAIGN_TRANSFER;
use super::{CampaignType, Raft, StepError};
use crate::event::RaftEvent;
use crate::raftpb::Message;
use crate::raftpb::MessageType::{
    MsgApp, MsgAppResp, MsgHeartbeat, MsgHup, MsgPreVote, MsgPreVoteResp, MsgSnap,
    MsgStorageAppendResp, MsgStorageApplyResp, MsgVote,
};
use crate::ready::StateType::{Candidate, Follower, Leader, PreCandidate};
use crate::storage::Storage;
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Handles one message (etcd `Step`). Parts that the node keeps may be moved out of `m`. Even
    /// if this fails, the node may have adopted the message's higher term, or recorded the sender
    /// as the leader and reset its election timer.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = Step))]
    pub(crate) fn step(&mut self, m: &mut Message) -> Result<(), StepError> {
        if m.term == 0 {
            // A local message has no term.
        } else if m.term > self.term {
            if !self.step_higher_term(m) {
                return Ok(());
            }
        } else if m.term < self.term {
            self.step_lower_term(m);
            return Ok(());
        }
        match m.msg_type {
            MsgHup => {
                if self.pre_vote {
                    self.hup(CampaignType::PreElection);
                } else {
                    self.hup(CampaignType::Election);
                }
            }
            MsgStorageAppendResp => {
                if m.index != 0 {
                    let id = m.entry_id();
                    self.log.unstable.stable_to(id, &mut self.events);
                }
                if let Some(snap) = m.snapshot.as_deref() {
                    self.applied_snap(snap);
                }
            }
            MsgStorageApplyResp => self.step_storage_apply_resp(m)?,
            MsgVote | MsgPreVote => self.step_vote(m)?,
            _ => match self.state {
                Leader => self.step_leader(m)?,
                Follower => self.step_follower(m)?,
                Candidate | PreCandidate => self.step_candidate(m)?,
            },
        }
        Ok(())
    }

    /// Handles the term of a message from a later term, and returns whether the message still needs
    /// to be handled. The node becomes a follower, except for a pre-vote or a vote request that
    /// arrives during the leader lease.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    fn step_higher_term(&mut self, m: &Message) -> bool {
        if matches!(m.msg_type, MsgVote | MsgPreVote) {
            let force = m.context.as_slice() == CAMPAIGN_TRANSFER;
            let timeout = self.election_timeout;
            let elapsed = self.election_elapsed;
            let has_lead = self.lead != NONE;
            let in_lease = self.check_quorum && has_lead && elapsed < timeout;
            // The leader was heard recently, so it is not replaced.
            if !force && in_lease {
                self.events.push(RaftEvent::LeaseNotExpired {
                    request: self.vote_request(m),
                    remaining: timeout - elapsed,
                });
                return false;
            }
        }
        match m.msg_type {
            // A pre-vote request never changes the term.
            MsgPreVote => {}
            // A granted pre-vote has the term that is to come.
            MsgPreVoteResp if !m.reject => {}
            _ => {
                self.events.push(RaftEvent::HigherTerm {
                    id: self.id,
                    term: self.term,
                    msg_type: m.msg_type,
                    from: m.from,
                    msg_term: m.term,
                });
                // Only a leader sends these three types.
                if matches!(m.msg_type, MsgApp | MsgHeartbeat | MsgSnap) {
                    self.become_follower(m.term, m.from);
                } else {
                    self.become_follower(m.term, NONE);
                }
            }
        }
        true
    }

    /// Handles a message from an earlier term: rejects a pre-vote, records a persisted snapshot,
    /// and sends a stale leader the current term if CheckQuorum or PreVote is enabled. Any other
    /// message is logged and ignored.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    fn step_lower_term(&mut self, m: &Message) {
        let must_respond = self.check_quorum || self.pre_vote;
        match m.msg_type {
            // With these options, a stale leader might never
            // learn of the higher term without this response.
            MsgHeartbeat | MsgApp if must_respond => {
                self.send(Message::new(MsgAppResp, m.from));
            }
            MsgPreVote => self.reject_vote(m),
            MsgStorageAppendResp => {
                // A later write might overwrite the entries.
                if m.index != 0 {
                    self.events.push(RaftEvent::LowerTermAppendIgnored {
                        id: self.id,
                        term: self.term,
                        msg_type: m.msg_type,
                        msg_term: m.term,
                    });
                }
                // A snapshot is committed, so it counts in any term.
                if let Some(snap) = m.snapshot.as_deref() {
                    self.applied_snap(snap);
                }
            }
            _ => {
                self.events.push(RaftEvent::LowerTermIgnored {
                    id: self.id,
                    term: self.term,
                    msg_type: m.msg_type,
                    from: m.from,
                    msg_term: m.term,
                });
            }
        }
    }
}
