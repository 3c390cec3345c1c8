//! Message handling for candidates and pre-candidates.

use super::{CampaignType, Raft, StepError};
use crate::errors::DropReason;
use crate::event::RaftEvent;
use crate::quorum::VoteResult::{VoteLost, VotePending, VoteWon};
use crate::raftpb::Message;
use crate::raftpb::MessageType::{
    MsgApp, MsgHeartbeat, MsgPreVoteResp, MsgProp, MsgSnap, MsgTimeoutNow, MsgVoteResp,
};
use crate::ready::StateType;
use crate::storage::Storage;
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Handles a message as a candidate or pre-candidate (etcd `stepCandidate`). As in etcd, a
    /// leader's message without a term, which the interaction test harness can send, takes the node
    /// back to term 0.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = stepCandidate))]
    pub(super) fn step_candidate(&mut self, m: &mut Message) -> Result<(), StepError> {
        // A late pre-vote response must not count as a vote.
        let my_vote_resp_type = match self.state {
            StateType::PreCandidate => MsgPreVoteResp,
            _ => MsgVoteResp,
        };
        match m.msg_type {
            MsgProp => {
                self.events.push(RaftEvent::NoLeaderForProposal {
                    id: self.id,
                    term: self.term,
                });
                return Err(DropReason::NoLeader.into());
            }
            // These three show that another node won this term.
            MsgApp => {
                self.become_follower(m.term, m.from);
                self.handle_append_entries(m)?;
            }
            MsgHeartbeat => {
                self.become_follower(m.term, m.from);
                self.handle_heartbeat(m)?;
            }
            MsgSnap => {
                self.become_follower(m.term, m.from);
                self.handle_snapshot(m)?;
            }
            t if t == my_vote_resp_type => self.count_vote(m),
            MsgTimeoutNow => {
                self.events.push(RaftEvent::TimeoutNowIgnored {
                    id: self.id,
                    term: self.term,
                    state: self.state,
                    from: m.from,
                });
            }
            _ => {}
        }
        Ok(())
    }

    /// Records a vote response and acts on the outcome: starts the real election after a won
    /// PreVote round, becomes leader after a won election, or becomes a follower after a loss.
    #[cfg_attr(feature = "calls", traced(part))]
    fn count_vote(&mut self, m: &Message) {
        let tally = self.poll(m.from, m.msg_type, !m.reject);
        self.events.push(RaftEvent::VoteTally {
            id: self.id,
            granted: tally.granted,
            response: m.msg_type,
            rejected: tally.rejected,
        });
        match tally.result {
            VoteWon => {
                if self.state == StateType::PreCandidate {
                    self.campaign(CampaignType::Election);
                } else {
                    self.become_leader();
                    self.bcast_append();
                }
            }
            VoteLost => self.become_follower(self.term, NONE),
            VotePending => {}
        }
    }
}
