//! Campaigning and voting (paper, sections 5.2 and 5.4.1; thesis, section 9.6).

use super::Raft;
use crate::errors::Malformed;
use crate::event::{RaftEvent, VoteRequest};
use crate::raftpb::MessageType::{MsgPreVote, MsgVote};
use crate::raftpb::{Message, MessageType, Payload};
use crate::ready::StateType;
use crate::rules::Rule;
use crate::storage::Storage;
use crate::tracker::Tally;
use crate::types::{NONE, NodeId};

/// Context of the vote requests sent during a leadership transfer. Voters consider them even while
/// the leader lease is valid.
pub(super) const CAMPAIGN_TRANSFER: &[u8] = b"CampaignTransfer";

/// The kind of a campaign (etcd `CampaignType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CampaignType {
    /// A PreVote round, which tests whether an election could be won.
    PreElection,
    /// A regular election.
    Election,
    /// An election that the leader requested with `MsgTimeoutNow`.
    Transfer,
}

impl<S: Storage> Raft<S> {
    /// Starts a campaign, unless the node is already the leader, is not promotable, or has an
    /// unapplied membership change (etcd `hup`).
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(etcd = hup))]
    pub(super) fn hup(&mut self, t: CampaignType) {
        let (id, term) = (self.id, self.term);
        if self.state == StateType::Leader {
            self.events.push(RaftEvent::IgnoredHup { id });
            return;
        }
        if !self.promotable() {
            self.events.push(RaftEvent::Unpromotable { id });
            return;
        }
        // Only for replaying simulator version 5.
        if let Some(index) = self.implied_commit() {
            self.commit_implied(index);
        }
        // The node might count the votes of the wrong members.
        if self.log.has_unapplied_conf_changes() {
            self.events.push(RaftEvent::CannotCampaign { id, term });
            return;
        }
        self.events.push(RaftEvent::StartingElection { id, term });
        self.campaign(t);
    }

    /// Returns whether this node can become leader: it is a voter and has no unstable snapshot
    /// (etcd `promotable`). A node whose log implies that it is a voter counts as one.
    pub(super) fn promotable(&self) -> bool {
        let progress = self.trk.progress.get(self.id);
        let is_voter = progress.is_some_and(|progress| !progress.is_learner);
        !self.log.has_unstable_snapshot() && (is_voter || self.is_implied_voter())
    }

    /// Becomes a candidate or pre-candidate and requests a vote from every voter (etcd `campaign`).
    /// The node's own vote counts only after it is persisted.
    #[cfg_attr(feature = "calls", traced(etcd = campaign))]
    pub(super) fn campaign(&mut self, t: CampaignType) {
        let id = self.id;
        if !self.promotable() {
            self.events.push(RaftEvent::CampaignUnpromotable { id });
        }
        let (vote_msg, term) = if t == CampaignType::PreElection {
            self.become_pre_candidate();
            // Ask about the next term without starting it.
            (MsgPreVote, self.term.saturating_add(1))
        } else {
            self.become_candidate();
            (MsgVote, self.term)
        };
        let ctx = match t {
            CampaignType::Transfer => CAMPAIGN_TRANSFER.into(),
            _ => Payload::nil(),
        };
        let last = self.log.last_entry_id();
        self.require_implied_voters();
        for to in self.trk.electorate() {
            if to == id {
                // The own vote counts once it is persisted.
                self.send(Message {
                    term,
                    ..Message::new(vote_msg.vote_response(), to)
                });
                continue;
            }
            self.events.push(RaftEvent::SentVoteRequest {
                id,
                last,
                vote_type: vote_msg,
                to,
                term: self.term,
            });
            self.send(Message {
                term,
                index: last.index,
                log_term: last.term,
                context: ctx.clone(),
                ..Message::new(vote_msg, to)
            });
        }
    }

    /// Records a response of type `t` from voter `id`, who granted the vote if `v` is true, and
    /// returns the new tally (etcd `poll`).
    #[cfg_attr(feature = "calls", traced(etcd = poll))]
    pub(super) fn poll(&mut self, id: NodeId, t: MessageType, v: bool) -> Tally {
        self.events.push(RaftEvent::ReceivedVote {
            id: self.id,
            response: t,
            from: id,
            term: self.term,
            granted: v,
        });
        self.trk.record_vote(id, v);
        self.trk.tally_votes()
    }

    /// Grants or rejects a `MsgVote` of the current term, or a `MsgPreVote` of this or a later
    /// term. Granting a `MsgVote` records the vote and resets the election timer. Learners vote
    /// too, because the candidate might know of a promotion that they have not seen yet. Fails if
    /// the request must be rejected while this node is still in term 0.
    #[inline(never)]
    #[cfg_attr(feature = "calls", traced(part))]
    pub(super) fn step_vote(&mut self, m: &Message) -> Result<(), Malformed> {
        // A node can repeat its vote, cast its first vote of a
        // term without a leader, or pre-vote for a later term.
        let can_vote = self.vote == m.from
            || (self.vote == NONE && self.lead == NONE)
            || (m.msg_type == MsgPreVote && m.term > self.term)
            || !self.rules.holds(Rule::OneVotePerTerm);
        let cand_last_id = m.entry_id();
        let any_log = !self.rules.holds(Rule::UpToDateVote);
        if can_vote && (self.log.is_up_to_date(cand_last_id) || any_log) {
            let request = self.vote_request(m);
            self.events.push(RaftEvent::CastVote(request));
            // A granted pre-vote carries the requested term, or
            // the candidate would ignore it.
            self.send(Message {
                term: m.term,
                ..Message::new(m.msg_type.vote_response(), m.from)
            });
            // A pre-vote is not recorded.
            if m.msg_type == MsgVote {
                self.election_elapsed = 0;
                self.vote = m.from;
            }
        } else if self.term == 0 {
            return Err(Malformed::NoTermToRefuseIn);
        } else {
            self.reject_vote(m);
        }
        Ok(())
    }

    /// Logs the rejection of a vote request and sends it with this node's term.
    pub(super) fn reject_vote(&mut self, m: &Message) {
        self.events
            .push(RaftEvent::RejectedVote(self.vote_request(m)));
        self.send(Message {
            term: self.term,
            reject: true,
            ..Message::new(m.msg_type.vote_response(), m.from)
        });
    }

    /// Combines a vote request with this node's state, for logging it.
    pub(super) fn vote_request(&self, m: &Message) -> VoteRequest {
        VoteRequest {
            id: self.id,
            last: self.log.last_entry_id(),
            vote: self.vote,
            msg_type: m.msg_type,
            from: m.from,
            candidate_last: m.entry_id(),
            term: self.term,
        }
    }
}
