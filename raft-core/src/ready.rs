//! The batch of work that a node gives its application, and the node's volatile state.

use crate::raftpb::{Entry, HardState, Message, Snapshot};
use crate::read_only::ReadState;
use crate::types::NodeId;
use std::fmt;

/// Role of a node (paper, Figure 4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum StateType {
    /// Responds to leaders and candidates.
    #[default]
    Follower,
    /// Requests votes to become the leader.
    Candidate,
    /// Accepts proposals and replicates them.
    Leader,
    /// Checks whether it could win an election before starting one (thesis, section 9.6).
    PreCandidate,
}

impl fmt::Display for StateType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Follower => "StateFollower",
            Self::Candidate => "StateCandidate",
            Self::Leader => "StateLeader",
            Self::PreCandidate => "StatePreCandidate",
        })
    }
}

/// Volatile state that the application may want to observe but does not need to persist.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SoftState {
    /// The known leader, or [`NONE`](crate::NONE).
    pub lead: NodeId,
    /// The node's role.
    pub state: StateType,
}

/// A batch of work for the application (etcd `Ready`). First persist `snapshot`, `entries` and
/// `hard_state`, in that order. Then, in any order, send `messages` and update the state machine by
/// loading the snapshot and applying `committed_entries`. Call [`advance`](crate::RawNode::advance)
/// last. If a write fails, [drop the node](crate::RawNode#when-the-disk-fails).
///
/// With [`async_storage_writes`](crate::Config::async_storage_writes), the application handles only
/// `messages`, `read_states` and `soft_state`, and does not call `advance`. The rest of the work
/// arrives as messages to [`LOCAL_APPEND_THREAD`](crate::LOCAL_APPEND_THREAD) and
/// [`LOCAL_APPLY_THREAD`](crate::LOCAL_APPLY_THREAD).
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Ready {
    /// The role and the leader, if either changed.
    pub soft_state: Option<SoftState>,
    /// The term, vote and commit index to persist, or `None` if they are unchanged. Do not persist
    /// them before `entries`, because the commit index may refer to those entries.
    pub hard_state: Option<HardState>,
    /// Reads that can be served once their index is applied.
    pub read_states: Vec<ReadState>,
    /// Entries to persist before any message is sent. They replace all persisted entries from their
    /// first index on, including any beyond their last index.
    pub entries: Vec<Entry>,
    /// A received snapshot to persist in place of the log. The application must also load it into
    /// the state machine, because the entries that it covers will not be delivered.
    pub snapshot: Option<Box<Snapshot>>,
    /// Entries to apply, in order. With synchronous writes, some may also be in `entries`. Pass
    /// [membership changes](Entry::conf_change) to
    /// [`try_apply_conf_change`](crate::RawNode::try_apply_conf_change).
    pub committed_entries: Vec<Entry>,
    /// Messages to send once the snapshot, entries and hard state are persisted. Any message may be
    /// lost, but the outcome of a `MsgSnap` must be [reported](crate::RawNode::report_snapshot).
    pub messages: Vec<Message>,
    /// Whether the writes must be synced to disk before messages are sent. It is false if only the
    /// commit index changed, which is safe to lose. Always sync a snapshot, whatever this flag
    /// says.
    pub must_sync: bool,
}

impl Ready {
    /// Creates an empty `Ready`. This is private so that `advance` can only receive a `Ready` that
    /// `ready` returned.
    pub(crate) fn empty() -> Self {
        Self {
            soft_state: None,
            hard_state: None,
            read_states: Vec::new(),
            entries: Vec::new(),
            snapshot: None,
            committed_entries: Vec::new(),
            messages: Vec::new(),
            must_sync: false,
        }
    }

    /// Clears the contents but keeps the allocations.
    pub(crate) fn clear(&mut self) {
        self.soft_state = None;
        self.hard_state = None;
        self.read_states.clear();
        self.entries.clear();
        self.snapshot = None;
        self.committed_entries.clear();
        self.messages.clear();
        self.must_sync = false;
    }

    /// Returns whether there is nothing to do.
    pub fn is_empty(&self) -> bool {
        self.soft_state.is_none()
            && self.hard_state.is_none()
            && self.read_states.is_empty()
            && self.entries.is_empty()
            && self.snapshot.is_none()
            && self.committed_entries.is_empty()
            && self.messages.is_empty()
    }
}
