//! Client requests: the open ones, the outcome of the others, and the linearizability check of the whole history.
//!
//! A write goes into the log with a tag, so that it is applied once however often it is proposed. It is answered when
//! the node that it was last sent to has applied it. A `ReadIndex` read is answered when that node has applied the
//! index that raft returned; a local read is answered at once. A request that times out, is dropped by raft or loses
//! its node is retried through the next node until no retry is left.
//!
//! An entry that belongs to no request takes effect when the first node learns that it is committed.
mod history;
mod open;

pub(crate) use open::{OpenRequest, Wait};

use crate::cluster::{ClusterConfig, RETRY_MS};
use crate::event::Event;
use crate::input::{Request, RequestId};
use crate::kv::{Kv, Tag};
use crate::linearizability::Search;
use crate::view::{Ending, RequestOutcome, RequestView};
use imbl::Vector;
use raft_core::{Entry, Index, NodeId};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Client id in the tags of commands: there is one client, with any number of open requests.
const CLIENT: u64 = 1;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Clients {
    /// How long a client waits for an answer, ms; 0 = forever.
    timeout_ms: u64,
    retries: u32,
    /// Whether the virtual clock runs.
    clock: bool,
    request_count: u64,
    /// Number of calls and returns so far: gives them an order.
    moments: u64,
    open: BTreeMap<RequestId, OpenRequest>,
    /// When requests time out or are retried.
    timers: BTreeSet<(u64, RequestId)>,
    /// Finished requests, in order of their end.
    done: Vector<RequestView>,
    /// The key-value machine after all committed entries.
    newest: Kv,
    /// The linearizability search of each key.
    searches: BTreeMap<Arc<str>, Arc<Search>>,
    /// Answers that were not checked, because the search space was too large.
    not_judged: u64,
}

impl Clients {
    pub(crate) fn new(config: &ClusterConfig) -> Self {
        Self {
            timeout_ms: config.client_timeout_ms,
            retries: config.client_retries,
            clock: config.clock,
            ..Self::default()
        }
    }

    /// What was committed up to an index is unknown.
    pub(crate) fn start_after(&mut self, index: Index) {
        self.newest = Kv::after(index);
    }

    pub(crate) fn policy(&self) -> (u64, u32) {
        (self.timeout_ms, self.retries)
    }

    /// Returns whether it changed.
    pub(crate) fn set_policy(&mut self, timeout_ms: u64, retries: u32) -> bool {
        let changed = self.policy() != (timeout_ms, retries);
        (self.timeout_ms, self.retries) = (timeout_ms, retries);
        changed
    }

    pub(crate) fn ask(&mut self, node: NodeId, request: &Request, now_ms: u64) -> RequestId {
        self.request_count += 1;
        let id = RequestId(self.request_count);
        let view = RequestView {
            id,
            node,
            request: request.clone(),
            attempts: 1,
            asked_ms: now_ms,
            called: self.moment(),
            ending: None,
        };
        self.record_call(id, request);
        let open = OpenRequest {
            view,
            wait: Wait::ReadState,
            due_ms: None,
            may_be_done: false,
        };
        self.open.insert(id, open);
        id
    }

    pub(crate) fn tag(id: RequestId) -> Tag {
        Tag {
            client: CLIENT,
            sequence: id.0,
        }
    }

    pub(crate) fn get(&self, id: RequestId) -> Option<&OpenRequest> {
        self.open.get(&id)
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.open.is_empty()
    }

    /// Open requests that were last sent to `node`.
    pub(crate) fn at_node(&self, node: NodeId) -> Vec<RequestId> {
        let here = self.open.values().filter(|open| open.view.node == node);
        here.map(|open| open.view.id).collect()
    }

    /// Sets what a request waits for, and schedules its timeout or retry.
    pub(crate) fn wait(&mut self, id: RequestId, wait: Wait, now_ms: u64) {
        let Some(open) = self.open.get_mut(&id) else {
            return;
        };
        open.may_be_done |= wait == Wait::Entry;
        open.wait = wait;
        let delay_ms = match wait {
            Wait::Retry(_) => RETRY_MS,
            Wait::Entry | Wait::ReadState => self.timeout_ms,
            // The timeout of the read keeps running.
            Wait::Applied(_) => return,
        };
        let due = (self.clock && delay_ms > 0).then(|| now_ms + delay_ms);
        let before = std::mem::replace(&mut open.due_ms, due);
        before.map(|at_ms| self.timers.remove(&(at_ms, id)));
        due.map(|at_ms| self.timers.insert((at_ms, id)));
    }

    /// Counts another attempt, through `node`.
    pub(crate) fn retry(&mut self, id: RequestId, node: NodeId) {
        if let Some(open) = self.open.get_mut(&id) {
            open.view.node = node;
            open.view.attempts += 1;
        }
    }

    pub(crate) fn may_retry(&self, id: RequestId) -> bool {
        let attempts = self.open.get(&id).map_or(0, |open| open.view.attempts);
        self.clock && attempts <= self.retries
    }

    /// Ends a request. Returns the evidence if no linearization explains the outcome.
    pub(crate) fn end(
        &mut self,
        id: RequestId,
        mut outcome: RequestOutcome,
        now_ms: u64,
        events: &mut Vec<Event>,
    ) -> Option<String> {
        let mut open = self.open.remove(&id)?;
        open.due_ms.map(|at_ms| self.timers.remove(&(at_ms, id)));
        let moment = self.moment();
        let broken = self.record_return(&open.view, &mut outcome);
        events.push(open.end_event(&outcome));
        open.view.ending = Some(Ending {
            at_ms: now_ms,
            moment,
            outcome,
        });
        self.done.push_back(open.view);
        broken
    }

    /// The next timeout or retry.
    pub(crate) fn next(&self) -> Option<(u64, RequestId)> {
        self.timers.first().copied()
    }

    /// Starts or stops the clock: without it requests neither time out nor are retried.
    pub(crate) fn set_clock(&mut self, on: bool, now_ms: u64) {
        self.clock = on;
        let waiting: Vec<_> = self.open.values().map(|o| (o.view.id, o.wait)).collect();
        for (id, wait) in waiting {
            // First the plain timeout, which `Wait::Applied` leaves as it is.
            self.wait(id, Wait::ReadState, now_ms);
            self.wait(id, wait, now_ms);
        }
    }

    /// Applies an entry that was committed for the first time.
    pub(crate) fn apply_committed(&mut self, entry: &Entry) {
        self.newest.apply(entry);
        self.record_entry(entry);
    }

    /// Highest index known to be committed.
    pub(crate) fn committed(&self) -> Index {
        self.newest.applied()
    }

    /// Open requests, oldest first.
    pub(crate) fn open_views(&self) -> Vec<RequestView> {
        self.open.values().map(|open| open.view.clone()).collect()
    }

    pub(crate) fn done_count(&self) -> usize {
        self.done.len()
    }

    /// The `last` requests that finished most recently, in order of their end.
    pub(crate) fn done_views(&self, last: usize) -> Vec<RequestView> {
        let before = self.done.len().saturating_sub(last);
        self.done.iter().skip(before).cloned().collect()
    }

    pub(crate) fn not_judged(&self) -> u64 {
        self.not_judged
    }

    fn moment(&mut self) -> u64 {
        self.moments += 1;
        self.moments
    }
}
