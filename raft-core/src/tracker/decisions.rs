//! The tracker's quorum decisions: the commit index, the outcome of an election, and CheckQuorum.

use super::ProgressTracker;
use crate::quorum::{MajorityConfig, VoteResult, majority_index};
use crate::rules::Rule;
use crate::types::{Index, NodeId};
use std::collections::BTreeMap;

impl ProgressTracker {
    /// Returns the highest index that a quorum has persisted (paper, section 5.3; etcd
    /// `Committed`).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = Committed))]
    pub fn committed(&self) -> Index {
        if !self.rules.all_hold() {
            return self.committed_with_rules_disabled();
        }
        let voters = &self.config.voters;
        let all_vote = voters.incoming.len() == self.progress.len();
        if voters.is_joint() || !all_vote {
            return voters.committed_index(&self.progress);
        }
        // Every member votes, so no lookups are needed.
        let members = self.progress.iter();
        majority_index(members.map(|(_, pr)| pr.matched))
    }

    /// Computes [`committed`](Self::committed) when some safety rules are disabled.
    fn committed_with_rules_disabled(&self) -> Index {
        let index = |voter_set| self.committed_in_half(voter_set);
        self.deciding_halves()
            .map(index)
            .min()
            .unwrap_or(Index::MAX)
    }

    /// Returns whether the leader has heard from a quorum since the last CheckQuorum (etcd
    /// `QuorumActive`).
    #[cfg_attr(feature = "calls", traced(etcd = QuorumActive))]
    pub fn quorum_active(&self) -> bool {
        let mut votes = BTreeMap::new();
        for (id, pr) in self.progress.iter() {
            if !pr.is_learner {
                let active = pr.recent_active;
                votes.insert(id, active);
            }
        }
        self.vote_result(&votes) == VoteResult::VoteWon
    }

    /// Returns the outcome of a vote. It stays pending while the active configuration has won it
    /// but the [implied voters](Self::implied_voters) have not.
    pub(super) fn vote_result(&self, votes: &BTreeMap<NodeId, bool>) -> VoteResult {
        use VoteResult::{VotePending, VoteWon};
        match (self.own_vote_result(votes), &self.implied_voters) {
            (VoteWon, Some(implied)) if implied.vote_result(votes) != VoteWon => VotePending,
            (result, _) => result,
        }
    }

    /// Returns the outcome of a vote, which is lost if the incoming or the outgoing voters lost it
    /// and won if both sets won it. Only the sets in [`deciding_halves`](Self::deciding_halves)
    /// count.
    fn own_vote_result(&self, votes: &BTreeMap<NodeId, bool>) -> VoteResult {
        use VoteResult::{VoteLost, VotePending, VoteWon};
        if self.rules.all_hold() {
            return self.config.voters.vote_result(votes);
        }
        let results = self
            .deciding_halves()
            .map(|voter_set| voter_set.vote_result_with_quorum(votes, self.quorum_size(voter_set)));
        results.fold(VoteWon, |so_far, result| match (so_far, result) {
            (VoteLost, _) | (_, VoteLost) => VoteLost,
            (VoteWon, VoteWon) => VoteWon,
            _ => VotePending,
        })
    }

    /// Iterates over the voter sets that must each reach a quorum: the incoming voters and, in a
    /// joint configuration, the outgoing voters. etcd calls these sets the *halves* of the
    /// configuration. The outgoing voters are left out if [`Rule::JointQuorum`] is disabled.
    fn deciding_halves(&self) -> impl Iterator<Item = &MajorityConfig> {
        let voters = &self.config.voters;
        let outgoing = voters.is_joint() && self.rules.holds(Rule::JointQuorum);
        std::iter::once(&voters.incoming).chain(outgoing.then_some(&voters.outgoing))
    }

    /// Returns the highest index that a quorum of `voter_set` has persisted.
    fn committed_in_half(&self, voter_set: &MajorityConfig) -> Index {
        voter_set.committed_index_with_quorum(&self.progress, self.quorum_size(voter_set))
    }

    /// Returns the number of voters that form a quorum of `voter_set`: a majority or, if
    /// [`Rule::QuorumSize`] is disabled, half of the voters, rounded down but at least one.
    fn quorum_size(&self, voter_set: &MajorityConfig) -> usize {
        if self.rules.holds(Rule::QuorumSize) {
            voter_set.len() / 2 + 1
        } else {
            (voter_set.len() / 2).max(1)
        }
    }
}
