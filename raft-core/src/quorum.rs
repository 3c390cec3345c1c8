//! Quorum calculations for simple and joint configurations (etcd's `quorum` package).

use crate::types::{Index, NodeId};
use std::collections::BTreeMap;
use std::fmt;

mod joint;
mod majority;

pub use joint::JointConfig;
pub use majority::MajorityConfig;
pub(crate) use majority::majority_index;

/// The outcome of a vote so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum VoteResult {
    /// The outcome depends on votes that have not arrived yet.
    VotePending,
    /// A quorum can no longer be reached.
    VoteLost,
    /// A quorum granted its votes.
    VoteWon,
}

impl fmt::Display for VoteResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// Looks up the highest index that each voter has acknowledged (etcd `AckedIndexer`).
pub trait AckedIndexer {
    /// Returns the highest index that `voter` acknowledged, or `None` if it is unknown.
    fn acked_index(&self, voter: NodeId) -> Option<Index>;
}

impl AckedIndexer for BTreeMap<NodeId, Index> {
    fn acked_index(&self, voter: NodeId) -> Option<Index> {
        self.get(&voter).copied()
    }
}
