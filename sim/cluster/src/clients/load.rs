//! The client that sends steady writes.

use crate::input::{Request, RequestId};
use raft_core::NodeId;

/// At the highest rate and the default timeout, at most five writes to a key are open, which the
/// check of linearizability can still handle. `x`, `y` and `z` are left to the user.
const KEYS: &[u8] = b"abcdefghijklmnopqrstuvwABCDEFGHIJKLMNOPQRSTUVW";

/// A longer value would not fit in a cell of the diagram.
const MAX_VALUE: u64 = 99;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Load {
    /// Writes per second, or 0 while the load is off.
    pub(crate) rate: u64,
    /// The node that gets the next write.
    pub(crate) node: NodeId,
    /// The number of steady writes in the whole run.
    sent: u64,
    /// The value of `sent` when the client chose `node`.
    sent_before_node: u64,
    /// The value of `sent` at `start_ms`.
    sent_before_start: u64,
    /// The virtual time since which the client has had its rate.
    start_ms: u64,
}

impl Load {
    pub(crate) fn set_rate(&mut self, rate: u64, now_ms: u64) {
        self.rate = rate;
        (self.start_ms, self.sent_before_start) = (now_ms, self.sent);
    }

    pub(crate) fn move_to(&mut self, node: NodeId) {
        (self.node, self.sent_before_node) = (node, self.sent);
    }

    /// Returns whether a request is a steady write that was sent since the client chose its node.
    pub(crate) fn is_on_current_node(&self, id: RequestId) -> bool {
        id > RequestId::of_steady_write(self.sent_before_node)
    }

    /// Returns the virtual time of the next write. It counts from the start, so that rounding does
    /// not change the rate.
    pub(crate) fn due_ms(&self) -> Option<u64> {
        let number = self.sent - self.sent_before_start + 1;
        Some(self.start_ms + (number * 1_000).checked_div(self.rate)?)
    }

    pub(crate) fn next_write(&mut self) -> (RequestId, Request) {
        let key_count = KEYS.len() as u64;
        let key = char::from(KEYS[(self.sent % key_count) as usize]);
        let value = self.sent / key_count % MAX_VALUE + 1;
        self.sent += 1;
        let request = Request::Put {
            key: key.to_string().into(),
            value: value.to_string().into(),
        };
        (RequestId::of_steady_write(self.sent), request)
    }
}
