//! Observes a raft node from outside, turning its state into views and its state changes into
//! events.
//!
//! Both the simulated hosts and the driver for etcd's test scripts use this module. They call
//! [`Observer::observe`] after every action on a raft node.
mod decisions;
mod derive;
mod internals;
mod views;

pub use internals::{MAX_LISTED_ENTRIES, internals};
pub(crate) use views::lossy_text;
pub(crate) use views::{describe_readable, shared_message_view};
pub use views::{
    entry_name, entry_view, entry_views, escape_control_chars, message_view, node_view,
    payload_text, queued_message_view, storage_view,
};

use crate::view::ProgressView;
use litemap::LiteMap;
use raft_core::{Index, Message, MessageType, NodeId, RawNode, StateType, Storage, Term};

/// Remembers the last seen state of a raft node, in order to derive events from its changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Observer {
    last_state: ObservedState,
    /// The `Progress` of each member in order of id, or empty if the node is not the leader.
    progress: Vec<ProgressView>,
    /// The number of rejections from each follower in the current term as leader, excluding stale
    /// ones.
    rejections: LiteMap<NodeId, u64>,
    /// The target of the leadership transfer that the last action aborted, if it aborted one.
    pub(crate) aborted_transferee: Option<NodeId>,
}

/// The part of raft's state that is compared to derive events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ObservedState {
    role: StateType,
    term: Term,
    vote: NodeId,
    lead_transferee: NodeId,
    last: Index,
    committed: Index,
    /// The number of messages that are waiting for the next Ready.
    outgoing: usize,
}

impl Observer {
    /// Creates an observer that starts from the current state of a node.
    pub fn new<S: Storage>(raw: &RawNode<S>) -> Self {
        let mut observer = Self {
            last_state: ObservedState::from_raw_node(raw),
            progress: Vec::new(),
            rejections: LiteMap::new(),
            aborted_transferee: None,
        };
        observer.update_progress(raw, &mut Vec::new());
        observer
    }

    /// Creates an observer that starts from a node in term 0 with an empty log.
    pub(crate) fn of_empty_node() -> Self {
        Self {
            last_state: ObservedState {
                role: StateType::Follower,
                term: 0,
                vote: 0,
                lead_transferee: 0,
                last: 0,
                committed: 0,
                outgoing: 0,
            },
            progress: Vec::new(),
            rejections: LiteMap::new(),
            aborted_transferee: None,
        }
    }

    /// Returns the `Progress` of each member in order of id, or an empty slice if the node is not
    /// the leader.
    pub fn progress(&self) -> &[ProgressView] {
        &self.progress
    }

    /// Returns the number of rejections from a follower in the node's current term as leader,
    /// excluding stale ones.
    pub fn rejections(&self, follower: NodeId) -> u64 {
        self.rejections.get(&follower).copied().unwrap_or(0)
    }
}

/// Returns the sender of the message if it is a `MsgHeartbeatResp`.
pub fn heartbeat_responder(message: &Message) -> Option<NodeId> {
    (message.msg_type == MessageType::MsgHeartbeatResp).then_some(message.from)
}

impl ObservedState {
    fn from_raw_node<S: Storage>(raw: &RawNode<S>) -> Self {
        let raft = raw.raft();
        Self {
            role: raft.state(),
            term: raft.term(),
            vote: raft.vote(),
            lead_transferee: raft.lead_transferee(),
            last: raft.log().last_index(),
            committed: raft.log().committed(),
            outgoing: raft.outgoing().len(),
        }
    }
}
