//! The highest rate of steady writes, and their request ids.

use super::RequestId;

/// The highest rate of steady writes, per second of virtual time.
pub const MAX_LOAD_RATE: u64 = 100;

/// Steady writes count from this id, so that they do not renumber the other requests.
const LOAD_REQUEST_OFFSET: u64 = 1_000_000_000;

impl RequestId {
    /// Returns the id of the steady write with this number, counting from 1.
    pub(crate) fn of_steady_write(number: u64) -> Self {
        Self(LOAD_REQUEST_OFFSET + number)
    }

    /// Returns whether the client of a [`load`](super::Input::load) has sent this request.
    pub fn is_steady_write(self) -> bool {
        self.0 > LOAD_REQUEST_OFFSET
    }
}
