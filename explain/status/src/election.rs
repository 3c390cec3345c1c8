//! The votes of a candidate, and whether a term's votes are split or late.

use crate::Status;
use crate::quorum::voters;
use cluster::view::{MessageView, NodeView};
use raft_core::{MessageType, NONE, NodeId, Rule, StateType, Term};

/// Returns whether a node is a candidate or a pre-candidate whose own vote etcd does not count yet,
/// because it is not persisted. The paper counts that vote at once.
pub fn awaits_own_vote(node: &NodeView) -> bool {
    let campaigns = matches!(node.role, StateType::Candidate | StateType::PreCandidate);
    node.up && campaigns && node.votes.iter().all(|(voter, _)| *voter != node.id)
}

/// A term whose votes are divided so that none of its candidates can win.
pub struct SplitVote<'a> {
    pub term: Term,
    /// The candidates that can reach a quorum, each with the voters that have voted for it. A
    /// candidate becomes a follower once enough voters have denied it, and is still listed here.
    pub candidates: Vec<(&'a NodeView, Vec<NodeId>)>,
}

impl Status<'_> {
    /// Returns the split vote of the latest term, once the candidates have received their votes.
    pub fn split_vote(&self) -> Option<SplitVote<'_>> {
        let term = self.nodes.iter().map(|node| node.term).max()?;
        let in_term = || self.nodes.iter().filter(|node| node.term == term);
        let is_over = in_term().any(|it| it.lead != NONE || it.role == StateType::PreCandidate);
        if is_over || !self.is_rule_enabled(Rule::OneVotePerTerm) {
            return None;
        }
        let mut candidates = Vec::new();
        for candidate in in_term().filter(|node| node.vote == node.id) {
            if self.can_win(candidate) {
                return None;
            }
            if self.reachable_voters(candidate).is_quorum {
                candidates.push((candidate, self.received_votes(candidate)?));
            }
        }
        (candidates.len() >= 2).then_some(SplitVote { term, candidates })
    }

    /// Returns whether a vote or its request is in flight, although its candidate has started a
    /// later election.
    pub fn has_late_vote(&self) -> bool {
        let is_late = |message: &MessageView| {
            let candidate = match message.kind {
                MessageType::MsgVote => self.node(message.from),
                MessageType::MsgVoteResp if !message.reject => self.node(message.to),
                _ => None,
            };
            candidate.is_some_and(|it| it.role == StateType::Candidate && it.term > message.term)
        };
        self.lab.messages().iter().any(|it| !it.held && is_late(it))
    }

    /// Returns whether a candidate's votes, and those that it can still get, form a quorum.
    fn can_win(&self, candidate: &NodeView) -> bool {
        let can_grant = |voter: &NodeView| {
            let is_free = voter.term < candidate.term || voter.vote == NONE;
            let has_denied = candidate.votes.contains(&(voter.id, false));
            has_voted_for(voter, candidate)
                || candidate.votes.contains(&(voter.id, true))
                || is_free && !has_denied && self.can_respond(voter, candidate)
        };
        self.count_voters(candidate, &self.node_ids_where(&can_grant)).is_quorum
    }

    /// Returns the voters of a candidate, or `None` while one of their votes can still arrive.
    fn received_votes(&self, candidate: &NodeView) -> Option<Vec<NodeId>> {
        let members = voters(candidate);
        let cast = |it: &NodeView| members.contains(&it.id) && has_voted_for(it, candidate);
        if candidate.role != StateType::Candidate {
            return Some(self.node_ids_where(&cast));
        }
        let is_counted = |it: &NodeView| candidate.votes.contains(&(it.id, true));
        let is_awaited =
            |it: &NodeView| cast(it) && !is_counted(it) && self.can_respond(it, candidate);
        if self.nodes.iter().any(is_awaited) {
            return None;
        }
        Some(self.node_ids_where(&|it| members.contains(&it.id) && is_counted(it)))
    }
}

fn has_voted_for(voter: &NodeView, candidate: &NodeView) -> bool {
    (voter.term, voter.vote) == (candidate.term, candidate.id)
}
