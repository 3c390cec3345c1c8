//! The membership of a cluster: its voters, its learners and the state of a joint configuration.

use crate::quorum::{JointConfig, MajorityConfig};
use crate::types::NodeId;
use std::collections::BTreeSet;
use std::fmt;

/// The active configuration (etcd `tracker.Config`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct TrackerConfig {
    /// The nodes that count towards a quorum.
    pub voters: JointConfig,
    /// Whether the leader leaves the joint configuration automatically once it is applied.
    /// Invariant: false unless the configuration is joint.
    pub auto_leave: bool,
    /// Nodes that receive the log but do not vote. Invariant: none is a voter in either half.
    pub learners: BTreeSet<NodeId>,
    /// Outgoing voters that become learners when the joint configuration is left, and still vote
    /// until then. Invariant: empty unless the configuration is joint.
    pub learners_next: BTreeSet<NodeId>,
}

impl TrackerConfig {
    /// Returns a copy with `auto_leave` cleared, as etcd's `Config.Clone` does.
    /// [`Status`](crate::Status) shows this copy, and membership changes start from it.
    pub fn clone_without_auto_leave(&self) -> Self {
        Self {
            auto_leave: false,
            ..self.clone()
        }
    }
}

impl fmt::Display for TrackerConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "voters={}", self.voters)?;
        for (name, ids) in [
            ("learners", &self.learners),
            ("learners_next", &self.learners_next),
        ] {
            if !ids.is_empty() {
                write!(
                    f,
                    " {name}={}",
                    ids.iter().copied().collect::<MajorityConfig>()
                )?;
            }
        }
        if self.auto_leave {
            f.write_str(" autoleave")?;
        }
        Ok(())
    }
}
