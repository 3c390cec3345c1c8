//! The replication states that a leader keeps for each follower.

use std::fmt;

/// State of a [`Progress`](super::Progress) (etcd `tracker.StateType`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ProgressState {
    /// The leader searches for the last matching entry, with one `MsgApp` per round trip.
    #[default]
    Probe,
    /// The last matching entry is known, so the leader sends entries without waiting for responses.
    Replicate,
    /// The follower needs a snapshot, so the leader sends it no entries.
    Snapshot,
}

impl fmt::Display for ProgressState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Probe => "StateProbe",
            Self::Replicate => "StateReplicate",
            Self::Snapshot => "StateSnapshot",
        })
    }
}
