//! The timers of the reads for which etcd's server has requested a read index.
use crate::input::RequestId;
use std::collections::{BTreeMap, BTreeSet};

/// The time after which the server requests a read index again, in ms (`readIndexRetryTime`).
const RESEND_MS: u64 = 500;

/// The virtual times of one read, in ms.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Timers {
    /// When the server next acts on the read.
    due_ms: u64,
    /// When the server gives up.
    deadline_ms: u64,
}

/// The open reads that wait for a read index in etcd's server.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct WaitingReads {
    timers: BTreeMap<RequestId, Timers>,
    by_due_time: BTreeSet<(u64, RequestId)>,
}

impl WaitingReads {
    /// Notes that raft has just received the request for a read index.
    pub(crate) fn note_sent(&mut self, id: RequestId, now_ms: u64, deadline_ms: u64) {
        self.schedule(id, now_ms + RESEND_MS, deadline_ms);
    }

    /// Makes a waiting read due at once.
    pub(crate) fn hasten(&mut self, id: RequestId, now_ms: u64) {
        if let Some(deadline_ms) = self.deadline_ms(id) {
            self.schedule(id, now_ms, deadline_ms);
        }
    }

    fn schedule(&mut self, id: RequestId, at_ms: u64, deadline_ms: u64) {
        self.remove(id);
        let due_ms = at_ms.min(deadline_ms);
        self.timers.insert(
            id,
            Timers {
                due_ms,
                deadline_ms,
            },
        );
        self.by_due_time.insert((due_ms, id));
    }

    pub(super) fn remove(&mut self, id: RequestId) {
        if let Some(timers) = self.timers.remove(&id) {
            self.by_due_time.remove(&(timers.due_ms, id));
        }
    }

    /// Returns the virtual time at which the server gives up on a read, if that is waiting.
    pub(crate) fn deadline_ms(&self, id: RequestId) -> Option<u64> {
        self.timers.get(&id).map(|timers| timers.deadline_ms)
    }

    /// Iterates over the reads with the virtual time at which each is due, earliest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, RequestId)> {
        self.by_due_time.iter().copied()
    }
}
