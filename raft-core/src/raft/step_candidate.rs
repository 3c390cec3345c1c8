//! Message handling for candidates and pre-candidates.

use super::election::CampaignType;
use super::{Raft, StepError};
use crate::errors::DropReason;
use crate::event::RaftEvent;
use crate::quorum::VoteResult;
use crate::raftpb::{Message, MessageType};
use crate::ready::StateType;
use crate::storage::Storage;
use crate::types::NONE;

impl<S: Storage> Raft<S> {
    /// Handles a message as a candidate or pre-candidate (etcd `stepCandidate`).
    pub(super) fn step_candidate(&mut self, m: &mut Message) -> Result<(), StepError> {
        let (id, term) = (self.id, self.term);
        // A candidate can still receive late pre-vote responses, which must not count as votes.
        let my_response = match self.state {
            StateType::PreCandidate => MessageType::MsgPreVoteResp,
            _ => MessageType::MsgVoteResp,
        };
        match m.msg_type {
            MessageType::MsgProp => {
                self.events
                    .push(RaftEvent::NoLeaderForProposal { id, term });
                return Err(DropReason::NoLeader.into());
            }
            MessageType::MsgApp | MessageType::MsgHeartbeat | MessageType::MsgSnap => {
                // Another node won this term. As in etcd, a message without a term, which the
                // interaction test harness can send, takes the node back to term 0.
                self.become_follower(m.term, m.from);
                return self.handle_from_leader(m);
            }
            MessageType::MsgTimeoutNow => {
                let (state, from) = (self.state, m.from);
                self.events.push(RaftEvent::TimeoutNowIgnored {
                    id,
                    term,
                    state,
                    from,
                });
            }
            msg_type if msg_type == my_response => self.count_vote(m),
            _ => {}
        }
        Ok(())
    }

    /// Records a vote response and acts on the outcome: starts the real election after a won
    /// PreVote round, becomes leader after a won election, or becomes a follower after a loss.
    fn count_vote(&mut self, m: &Message) {
        let tally = self.poll(m.from, m.msg_type, !m.reject);
        self.events.push(RaftEvent::VoteTally {
            id: self.id,
            granted: tally.granted,
            response: m.msg_type,
            rejected: tally.rejected,
        });
        match tally.result {
            VoteResult::VoteWon if self.state == StateType::PreCandidate => {
                self.campaign(CampaignType::Election);
            }
            VoteResult::VoteWon => {
                self.become_leader();
                self.bcast_append();
            }
            VoteResult::VoteLost => self.become_follower(self.term, NONE),
            VoteResult::VotePending => {}
        }
    }
}
