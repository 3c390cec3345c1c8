//! Joint quorums, which need a majority in each of two sets of voters (thesis, section 4.3).

use super::{AckedIndexer, MajorityConfig, VoteResult};
use crate::types::{Index, NodeId};
use std::collections::BTreeMap;
use std::fmt;

/// The voters of a configuration that may be joint (etcd `JointConfig`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct JointConfig {
    /// The voters of the new configuration (etcd `Voters[0]`).
    pub incoming: MajorityConfig,
    /// The voters of the old configuration; empty unless the configuration is joint (etcd
    /// `Voters[1]`).
    pub outgoing: MajorityConfig,
}

impl JointConfig {
    /// Returns whether two majorities are needed.
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns whether `id` votes in either half.
    pub fn contains(&self, id: NodeId) -> bool {
        self.incoming.contains(id) || self.outgoing.contains(id)
    }

    /// Returns the voters of both halves as one set (etcd `IDs`).
    pub fn ids(&self) -> MajorityConfig {
        self.incoming.iter().chain(self.outgoing.iter()).collect()
    }

    /// Returns the highest index that a majority of each half acknowledged (etcd `CommittedIndex`).
    pub fn committed_index(&self, acked: &impl AckedIndexer) -> Index {
        let incoming = self.incoming.committed_index(acked);
        if self.is_joint() {
            incoming.min(self.outgoing.committed_index(acked))
        } else {
            incoming
        }
    }

    /// Returns the outcome of a vote, which is lost if either half lost it and won if both halves
    /// won it (etcd `VoteResult`).
    pub fn vote_result(&self, votes: &BTreeMap<NodeId, bool>) -> VoteResult {
        use VoteResult::{VoteLost, VotePending, VoteWon};
        match (
            self.incoming.vote_result(votes),
            self.outgoing.vote_result(votes),
        ) {
            (VoteWon, VoteWon) => VoteWon,
            (VoteLost, _) | (_, VoteLost) => VoteLost,
            _ => VotePending,
        }
    }

    /// Formats the table of [`MajorityConfig::describe`] for the voters of both halves.
    pub fn describe(&self, acked: &impl AckedIndexer) -> String {
        self.ids().describe(acked)
    }
}

impl fmt::Display for JointConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.incoming)?;
        if self.is_joint() {
            write!(f, "&&{}", self.outgoing)?;
        }
        Ok(())
    }
}
