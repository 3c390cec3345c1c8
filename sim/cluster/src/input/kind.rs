//! What an input really is.
//!
//! A new variant of [`Input`] would break the programs that match on it. A newer input is therefore
//! stored as the delay of a message that cannot exist, and only this file knows that encoding.

use super::{Input, MessageId, MessageInput, NetworkInput, NodeInput, Setting};
use raft_core::NodeId;

/// The message id of a wait. The ids of messages count from 1.
const WAIT: u64 = 0;

/// The message ids from here on stand for the node of a load. No run sends that many messages.
const FIRST_LOAD: u64 = 1 << 62;
const LAST_LOAD: u64 = FIRST_LOAD + u32::MAX as u64;

/// The message id of the input that turns on asynchronous writes.
const ASYNC_WRITES: u64 = FIRST_LOAD - 1;

/// An [`Input`], with a variant for each of those that have none there.
///
/// Match on this instead of the input. To have a forgotten case reported outside this crate, list
/// every variant and put `#[deny(clippy::wildcard_enum_match_arm)]` on the match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputKind<'a> {
    /// See [`Input::Next`].
    Next,
    /// See [`Input::wait`].
    Wait {
        /// The duration in ms.
        ms: u64,
    },
    /// See [`Input::Node`].
    Node(NodeId, &'a NodeInput),
    /// See [`Input::Message`].
    Message(MessageId, MessageInput),
    /// See [`Input::Network`].
    Network(&'a NetworkInput),
    /// See [`Input::AddNode`].
    AddNode,
    /// See [`Input::Set`].
    Set(&'a Setting),
    /// See [`Input::SetClock`].
    SetClock {
        /// Whether the clock runs from now on.
        on: bool,
    },
    /// See [`Input::async_writes`].
    AsyncWrites {
        /// Whether the append thread has a group commit.
        group_commit: bool,
    },
    /// See [`Input::load`].
    Load {
        /// The number of writes a second, or 0 to stop them.
        rate: u64,
        /// The node that gets the writes, or `None` for the leader.
        node: Option<NodeId>,
    },
}

impl Input {
    /// Returns what the input really is.
    pub fn kind(&self) -> InputKind<'_> {
        match *self {
            Self::Next => InputKind::Next,
            Self::Node(node, ref input) => InputKind::Node(node, input),
            Self::Message(id, MessageInput::Delay { ms }) => decode_delay(id, ms),
            Self::Message(id, input) => InputKind::Message(id, input),
            Self::Network(ref input) => InputKind::Network(input),
            Self::AddNode => InputKind::AddNode,
            Self::Set(ref setting) => InputKind::Set(setting),
            Self::SetClock { on } => InputKind::SetClock { on },
        }
    }

    /// Returns the input that advances the virtual clock by `ms` without running anything. The
    /// clock must be on, and no work may be due within that time.
    pub fn wait(ms: u64) -> Self {
        encode_as_delay(WAIT, ms)
    }

    /// Returns the duration in ms if this input is a [`wait`](Self::wait).
    pub fn wait_ms(&self) -> Option<u64> {
        match self.kind() {
            InputKind::Wait { ms } => Some(ms),
            _ => None,
        }
    }

    /// Returns whether the input only lets time pass: it is [`Next`](Self::Next) or a
    /// [`wait`](Self::wait).
    pub fn is_passing_time(&self) -> bool {
        matches!(self.kind(), InputKind::Next | InputKind::Wait { .. })
    }

    /// Returns the input that turns on [`Setting::AsyncWrites`], and also sets whether the append
    /// thread uses a [group commit](crate::ClusterOptions::group_commit). Both take effect when a
    /// process next starts.
    pub fn async_writes(group_commit: bool) -> Self {
        encode_as_delay(ASYNC_WRITES, group_commit.into())
    }

    /// Returns the input that starts a client which sends `rate` writes a second to `node`, without
    /// waiting for responses. The default node is the leader. A rate of 0 stops the client.
    pub fn load(rate: u64, node: Option<NodeId>) -> Self {
        let id = match node {
            Some(node) if rate > 0 => FIRST_LOAD.saturating_add(node).min(LAST_LOAD),
            _ => FIRST_LOAD,
        };
        encode_as_delay(id, rate)
    }

    /// Returns the rate and the node if this input is a [`load`](Self::load).
    pub fn as_load(&self) -> Option<(u64, Option<NodeId>)> {
        match self.kind() {
            InputKind::Load { rate, node } => Some((rate, node)),
            _ => None,
        }
    }
}

fn encode_as_delay(id: u64, value: u64) -> Input {
    Input::Message(MessageId(id), MessageInput::Delay { ms: value })
}

fn decode_delay(id: MessageId, value: u64) -> InputKind<'static> {
    match id.0 {
        WAIT => InputKind::Wait { ms: value },
        ASYNC_WRITES => InputKind::AsyncWrites {
            group_commit: value > 0,
        },
        FIRST_LOAD..=LAST_LOAD => {
            let node = id.0 - FIRST_LOAD;
            InputKind::Load {
                rate: value,
                node: (node > 0).then_some(node),
            }
        }
        _ => InputKind::Message(id, MessageInput::Delay { ms: value }),
    }
}
