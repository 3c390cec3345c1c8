//! Summaries of a node's state, for monitoring.

use crate::raft::Raft;
use crate::raftpb::HardState;
use crate::ready::{SoftState, StateType};
use crate::storage::Storage;
use crate::tracker::{ProgressMap, TrackerConfig};
use crate::types::{Index, NodeId};

/// The fixed-size part of a node's status (etcd `BasicStatus`).
#[derive(Clone, Copy, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct BasicStatus {
    /// The node's id.
    pub id: NodeId,
    /// The current term, vote and commit index, which might not be persisted yet.
    pub hard_state: HardState,
    /// Role and leader.
    pub soft_state: SoftState,
    /// Highest index that the application reported as applied.
    pub applied: Index,
    /// Target of the leadership transfer in progress, or [`NONE`](crate::NONE).
    pub lead_transferee: NodeId,
}

/// The state of a node and, on a leader, the `Progress` of each member (etcd `Status`).
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct Status {
    /// The node's own state.
    pub basic: BasicStatus,
    /// The active configuration. As in etcd, `auto_leave` is always false here.
    pub config: TrackerConfig,
    /// The `Progress` of every member; empty unless the node is the leader.
    pub progress: ProgressMap,
}

impl BasicStatus {
    pub(crate) fn from_raft<S: Storage>(raft: &Raft<S>) -> Self {
        Self {
            id: raft.id,
            hard_state: raft.hard_state(),
            soft_state: raft.soft_state(),
            applied: raft.log.applied,
            lead_transferee: raft.lead_transferee,
        }
    }
}

impl Status {
    pub(crate) fn from_raft<S: Storage>(raft: &Raft<S>) -> Self {
        let progress = match raft.state {
            StateType::Leader => raft.trk.progress.clone(),
            _ => ProgressMap::default(),
        };
        let config = raft.trk.config.clone_without_auto_leave();
        Self {
            basic: BasicStatus::from_raft(raft),
            config,
            progress,
        }
    }
}
