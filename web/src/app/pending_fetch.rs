//! Tracks the fetch of a run, and defers host API calls until that run is shown.

use super::{Msg, Reply};
use crate::host::api::{ApiError, Call};

/// The state of the most recent fetch of a run.
#[derive(Default)]
pub(crate) struct PendingFetch {
    /// The number of the latest request. Responses to older requests are ignored.
    latest: u32,
    is_fetching: bool,
    deferred: Vec<(Call, Reply)>,
}

impl PendingFetch {
    /// Starts a new request and returns its number.
    pub(crate) fn begin(&mut self) -> u32 {
        self.latest += 1;
        self.is_fetching = true;
        self.latest
    }

    /// Ends a request. Returns whether it is the latest one, whose result should be used.
    pub(crate) fn end(&mut self, request: u32) -> bool {
        let is_latest = request == self.latest;
        self.is_fetching &= !is_latest;
        is_latest
    }

    /// Abandons the current request, because a run that needs no fetch has started.
    pub(crate) fn cancel(&mut self) {
        self.latest += 1;
        self.is_fetching = false;
    }

    /// Queues a host API call if a fetch is in progress. Otherwise returns it to be executed now.
    pub(crate) fn defer(&mut self, call: Call, reply: Reply) -> Option<(Call, Reply)> {
        if !self.is_fetching {
            return Some((call, reply));
        }
        self.deferred.push((call, reply));
        None
    }

    /// Removes and returns the deferred calls once no fetch is in progress.
    pub(crate) fn take_deferred(&mut self) -> Vec<Msg> {
        if self.is_fetching {
            return Vec::new();
        }
        let calls = self.deferred.drain(..);
        calls.map(|(call, reply)| Msg::Call(call, reply)).collect()
    }
}

impl Drop for PendingFetch {
    fn drop(&mut self) {
        for (_, reply) in self.deferred.drain(..) {
            reply(Err(ApiError::new("gone", "the app was unmounted")));
        }
    }
}
