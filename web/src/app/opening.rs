//! Tracks the fetch of a run, and defers host API calls until that run is shown.

use super::{Msg, Reply};
use crate::host_api::{ApiError, Call};

/// The state of the most recent fetch of a run.
#[derive(Default)]
pub(crate) struct Opening {
    /// The number of the latest request. Responses to older requests are ignored.
    newest: u32,
    is_fetching: bool,
    waiting: Vec<(Call, Reply)>,
}

impl Opening {
    /// Starts a new request and returns its number.
    pub(crate) fn begin(&mut self) -> u32 {
        self.newest += 1;
        self.is_fetching = true;
        self.newest
    }

    /// Ends a request. Returns whether it is the latest one, whose result should be used.
    pub(crate) fn end(&mut self, number: u32) -> bool {
        let is_wanted = number == self.newest;
        self.is_fetching &= !is_wanted;
        is_wanted
    }

    /// Abandons the current request, because a run that needs no fetch has started.
    pub(crate) fn cancel(&mut self) {
        self.newest += 1;
        self.is_fetching = false;
    }

    /// Queues a host API call if a fetch is in progress. Otherwise returns it to be executed now.
    pub(crate) fn delay(&mut self, call: Call, reply: Reply) -> Option<(Call, Reply)> {
        if !self.is_fetching {
            return Some((call, reply));
        }
        self.waiting.push((call, reply));
        None
    }

    /// Removes and returns the deferred calls once no fetch is in progress.
    pub(crate) fn due(&mut self) -> Vec<Msg> {
        if self.is_fetching {
            return Vec::new();
        }
        let calls = self.waiting.drain(..);
        calls.map(|(call, reply)| Msg::Call(call, reply)).collect()
    }
}

impl Drop for Opening {
    fn drop(&mut self) {
        for (_, reply) in self.waiting.drain(..) {
            reply(Err(ApiError::new("gone", "the page was taken away")));
        }
    }
}
