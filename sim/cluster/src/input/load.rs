//! The input that starts and stops steady writes.

use super::{Input, MessageId, MessageInput, RequestId};
use raft_core::NodeId;

/// The highest rate of steady writes, per second of virtual time.
pub const MAX_LOAD_RATE: u64 = 100;

/// The message ids from here on stand for the node of a load. No run sends that many messages.
const FIRST_LOAD_TARGET: u64 = 1 << 62;

/// Steady writes count from this id, so that they do not renumber the other requests.
const LOAD_REQUEST_OFFSET: u64 = 1_000_000_000;

impl Input {
    /// Returns the input that starts a client which sends `rate` writes a second to `node`, without
    /// waiting for responses. The default node is the leader. A rate of 0 stops the client.
    ///
    /// Like a [`wait`](Self::wait), it is represented as a delay of a message that cannot exist.
    pub fn load(rate: u64, node: Option<NodeId>) -> Self {
        let node = match node {
            Some(node) if rate > 0 => node.min(u32::MAX.into()),
            _ => 0,
        };
        let target = MessageId(FIRST_LOAD_TARGET + node);
        Self::Message(target, MessageInput::Delay { ms: rate })
    }

    /// Returns the rate and the node if this input is a [`load`](Self::load).
    pub fn as_load(&self) -> Option<(u64, Option<NodeId>)> {
        let Self::Message(MessageId(target), MessageInput::Delay { ms: rate }) = *self else {
            return None;
        };
        let node = u32::try_from(target.checked_sub(FIRST_LOAD_TARGET)?).ok()?;
        Some((rate, (node > 0).then_some(node.into())))
    }
}

impl RequestId {
    /// Returns the id of the steady write with this number, counting from 1.
    pub(crate) fn of_steady_write(number: u64) -> Self {
        Self(LOAD_REQUEST_OFFSET + number)
    }

    /// Returns whether the client of a [`load`](Input::load) has sent this request.
    pub fn is_steady_write(self) -> bool {
        self.0 > LOAD_REQUEST_OFFSET
    }
}
