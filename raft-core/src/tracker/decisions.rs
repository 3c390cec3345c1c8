//! The tracker's quorum decisions: the commit index, the outcome of an election, and CheckQuorum.

use super::ProgressTracker;
use crate::quorum::{MajorityConfig, VoteResult, majority_index};
use crate::rules::Rule;
use crate::types::{Index, NodeId};
use std::collections::BTreeMap;

impl ProgressTracker {
    /// Returns the highest index that a quorum has persisted (paper, section 5.3; etcd
    /// `Committed`).
    pub fn committed(&self) -> Index {
        let voters = &self.config.voters;
        if !self.rules.all_hold() {
            return self.committed_with_rules_disabled();
        }
        // Every voter has a `Progress`. If the counts are equal, the members are exactly the
        // voters, so no lookups are needed.
        if !voters.is_joint() && voters.incoming.len() == self.progress.len() {
            majority_index(self.progress.iter().map(|(_, progress)| progress.matched))
        } else {
            voters.committed_index(&self.progress)
        }
    }

    /// Computes [`committed`](Self::committed) when some safety rules are disabled.
    fn committed_with_rules_disabled(&self) -> Index {
        let index = |half| self.committed_in_half(half);
        self.deciding_halves()
            .map(index)
            .min()
            .unwrap_or(Index::MAX)
    }

    /// Returns whether the leader has heard from a quorum since the last CheckQuorum (etcd
    /// `QuorumActive`).
    pub fn quorum_active(&self) -> bool {
        let voters = self
            .progress
            .iter()
            .filter(|(_, progress)| !progress.is_learner);
        let active = voters
            .map(|(id, progress)| (id, progress.recent_active))
            .collect();
        self.vote_result(&active) == VoteResult::VoteWon
    }

    /// Returns the outcome of a vote, which is lost if any half of the configuration lost it and
    /// won if all halves won it.
    pub(super) fn vote_result(&self, votes: &BTreeMap<NodeId, bool>) -> VoteResult {
        use VoteResult::{VoteLost, VotePending, VoteWon};
        if self.rules.all_hold() {
            return self.config.voters.vote_result(votes);
        }
        let results = self
            .deciding_halves()
            .map(|half| half.vote_result_with_quorum(votes, self.quorum_size(half)));
        results.fold(VoteWon, |so_far, result| match (so_far, result) {
            (VoteLost, _) | (_, VoteLost) => VoteLost,
            (VoteWon, VoteWon) => VoteWon,
            _ => VotePending,
        })
    }

    /// Iterates over the halves of the configuration that must each reach a quorum.
    fn deciding_halves(&self) -> impl Iterator<Item = &MajorityConfig> {
        let voters = &self.config.voters;
        let outgoing = voters.is_joint() && self.rules.holds(Rule::JointQuorum);
        std::iter::once(&voters.incoming).chain(outgoing.then_some(&voters.outgoing))
    }

    /// Returns the highest index that a quorum of `half` has persisted.
    fn committed_in_half(&self, half: &MajorityConfig) -> Index {
        half.committed_index_with_quorum(&self.progress, self.quorum_size(half))
    }

    /// Returns the number of voters that form a quorum of `half`.
    fn quorum_size(&self, half: &MajorityConfig) -> usize {
        if self.rules.holds(Rule::QuorumSize) {
            half.len() / 2 + 1
        } else {
            (half.len() / 2).max(1)
        }
    }
}
