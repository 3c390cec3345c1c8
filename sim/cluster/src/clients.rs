//! Tracks client requests: the open ones, the outcomes of the finished ones, and the
//! linearizability check of the whole history.
//!
//! A write enters the log with a tag, so it is applied once even if it is proposed several times.
//! The client gets its reply when the node that it last contacted has applied the write. A
//! `ReadIndex` read completes when that node has applied the index that raft returned, and a local
//! read completes immediately. If a request times out, raft drops it or its node crashes, the
//! client retries through the next node until it has no retries left.
//!
//! An entry that belongs to no request takes effect when the first node learns that it is
//! committed.
mod history;
mod load;
mod open;
mod waiting_reads;

pub(crate) use open::OpenRequest;
pub use open::Wait;

use crate::config::{ClusterConfig, RETRY_MS};
use crate::event::Event;
use crate::host::Host;
use crate::input::{Request, RequestId};
use crate::kv::{Kv, Tag};
use crate::linearizability::{KeyHistory, Verdict};
use crate::version::SimulatorVersion;
use crate::view::{Ending, RequestOutcome, RequestView};
use imbl::Vector;
use load::Load;
use raft_core::{Entry, Index, NodeId};
use sorting::SortWithKey;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use waiting_reads::WaitingReads;

/// The client id of the requests of a user or a script. A client can have any number of open
/// requests.
const CLIENT: u64 = 1;

/// Steady writes have their own session, or they would push other requests out of its window.
const LOAD_CLIENT: u64 = 2;

/// The client side of a cluster: all requests, their timers and their history.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Clients {
    /// How long a client waits for a reply, in ms. 0 means forever.
    timeout_ms: u64,
    /// How many times a client retries a request.
    retries: u32,
    /// Whether the virtual clock runs.
    clock: bool,
    request_count: u64,
    pub(crate) load: Load,
    /// The number of calls and returns so far, which gives each of them a position in the history.
    history_len: u64,
    open: BTreeMap<RequestId, OpenRequest>,
    /// The virtual time, in ms, at which each open request times out or is retried.
    timers: BTreeSet<(u64, RequestId)>,
    /// The open reads that are in [`Wait::Applied`], each after its read index.
    indexed_reads: BTreeSet<(Index, RequestId)>,
    /// The open reads in [`Wait::ReadState`] that etcd's server sends again.
    pub(crate) waiting_reads: WaitingReads,
    /// Finished requests, in the order in which they finished.
    finished: Vector<RequestView>,
    /// The state machine with all committed entries applied.
    committed_kv: Kv,
    version: SimulatorVersion,
    /// The linearizability check of each key.
    histories: BTreeMap<Arc<str>, Arc<KeyHistory>>,
    /// The number of replies that were not checked because the search space was too large.
    unchecked_answers: u64,
    /// The keys of those replies.
    unchecked_keys: BTreeSet<Arc<str>>,
}

impl Clients {
    pub(crate) fn new(config: &ClusterConfig) -> Self {
        Self {
            version: config.version,
            timeout_ms: config.client_timeout_ms,
            retries: config.client_retries,
            clock: config.clock,
            ..Self::default()
        }
    }

    /// Treats the entries up to `index` as committed, with unknown content.
    pub(crate) fn start_after(&mut self, index: Index) {
        self.committed_kv = Kv::starting_after(index);
    }

    /// Returns the timeout in ms and the number of retries.
    pub(crate) fn retry_policy(&self) -> (u64, u32) {
        (self.timeout_ms, self.retries)
    }

    /// Sets the timeout and the number of retries. Returns whether either changed.
    pub(crate) fn set_retry_policy(&mut self, timeout_ms: u64, retries: u32) -> bool {
        let changed = self.retry_policy() != (timeout_ms, retries);
        (self.timeout_ms, self.retries) = (timeout_ms, retries);
        changed
    }

    pub(crate) fn next_request_id(&mut self) -> RequestId {
        self.request_count += 1;
        RequestId(self.request_count)
    }

    /// Opens a request addressed to `node`, and records its call in the history.
    pub(crate) fn open_request(
        &mut self,
        id: RequestId,
        node: NodeId,
        request: &Request,
        now_ms: u64,
    ) {
        let view = RequestView {
            id,
            node,
            request: request.clone(),
            attempts: 1,
            asked_ms: now_ms,
            called: self.next_position(),
            ending: None,
        };
        self.record_call(id, request);
        let open = OpenRequest {
            view,
            wait: Wait::ReadState,
            due_ms: None,
            may_take_effect: false,
        };
        self.open.insert(id, open);
    }

    /// Returns the tag that identifies the request's command in the log.
    pub(crate) fn tag(id: RequestId) -> Tag {
        Tag {
            client: if id.is_steady_write() {
                LOAD_CLIENT
            } else {
                CLIENT
            },
            sequence: id.0,
        }
    }

    pub(crate) fn get(&self, id: RequestId) -> Option<&OpenRequest> {
        self.open.get(&id)
    }

    /// Returns whether no request is open.
    pub(crate) fn is_idle(&self) -> bool {
        self.open.is_empty()
    }

    pub(crate) fn open_steady_writes(&self) -> impl Iterator<Item = &RequestView> {
        let steady = self.open.range(RequestId::of_steady_write(1)..);
        steady.map(|(_, open)| &open.view)
    }

    /// Returns the open requests that were last sent to `node`.
    pub(crate) fn open_at_node(&self, node: NodeId) -> Vec<RequestId> {
        let at_node = self.open.values().filter(|open| open.view.node == node);
        at_node.map(|open| open.view.id).collect()
    }

    /// Returns the open requests that `host` might be able to answer now, oldest first. It does not
    /// look at the others, because thousands can be open and this runs after every step.
    pub(crate) fn answerable_by(&self, host: &Host) -> Vec<RequestId> {
        let mut ids = Vec::new();
        let windows = [CLIENT, LOAD_CLIENT].map(|client| host.session_window(client));
        for window in windows.into_iter().flatten() {
            let in_window = RequestId(*window.start())..=RequestId(*window.end());
            let open = self.open.range(in_window);
            let writes = open.filter(|(_, open)| open.wait == Wait::Entry);
            ids.extend(writes.map(|(id, _)| *id));
        }
        let reads = self.indexed_reads.iter();
        let applied = reads.take_while(|(index, _)| *index <= host.applied());
        ids.extend(applied.map(|(_, id)| *id));
        ids.retain(|id| self.open[id].view.node == host.id());
        ids.sort_with_key(Clone::clone);
        ids
    }

    /// Sets what a request waits for, and restarts its timeout or retry timer. `Wait::Applied`
    /// leaves the running timer alone, and `Wait::Entry` also marks the request as one that may
    /// take effect.
    pub(crate) fn set_wait(&mut self, id: RequestId, wait: Wait, now_ms: u64) {
        let Some(open) = self.open.get_mut(&id) else {
            return;
        };
        open.may_take_effect |= wait == Wait::Entry;
        if let Wait::Applied(index) = std::mem::replace(&mut open.wait, wait) {
            self.indexed_reads.remove(&(index, id));
        }
        if wait != Wait::ReadState {
            self.waiting_reads.remove(id);
        }
        let delay_ms = match wait {
            Wait::Retry(_) => RETRY_MS,
            Wait::Propc | Wait::Entry | Wait::ReadState => self.timeout_ms,
            Wait::Applied(index) => {
                self.indexed_reads.insert((index, id));
                // The timeout of the read keeps running.
                return;
            }
        };
        let due = (self.clock && delay_ms > 0).then(|| now_ms + delay_ms);
        let before = std::mem::replace(&mut open.due_ms, due);
        before.map(|at_ms| self.timers.remove(&(at_ms, id)));
        due.map(|at_ms| self.timers.insert((at_ms, id)));
    }

    /// Sets what a request waits for after it has been queued at its node. Its timeout keeps
    /// running.
    pub(crate) fn change_wait(&mut self, id: RequestId, wait: Wait) {
        if let Some(open) = self.open.get_mut(&id) {
            open.may_take_effect |= wait == Wait::Entry;
            open.wait = wait;
        }
    }

    /// Notes that an attempt timed out. The client cannot tell what became of a write.
    pub(crate) fn note_timeout(&mut self, id: RequestId) {
        if let Some(open) = self.open.get_mut(&id) {
            open.may_take_effect |= open.view.request.command().is_some();
        }
    }

    /// Redirects a request to `node` and counts the new attempt.
    pub(crate) fn count_retry(&mut self, id: RequestId, node: NodeId) {
        self.waiting_reads.remove(id);
        if let Some(open) = self.open.get_mut(&id) {
            open.view.node = node;
            open.view.attempts += 1;
        }
    }

    /// Returns whether the request has a retry left. Nothing is retried while the clock is off.
    pub(crate) fn may_retry(&self, id: RequestId) -> bool {
        let attempts = self.open.get(&id).map_or(0, |open| open.view.attempts);
        self.clock && attempts <= self.retries && !id.is_steady_write()
    }

    /// Finishes an open request: cancels its timer, records its return in the history and emits its
    /// final event. Returns a description of the violation if the outcome is not linearizable.
    pub(crate) fn finish(
        &mut self,
        id: RequestId,
        mut outcome: RequestOutcome,
        now_ms: u64,
        events: &mut Vec<Event>,
    ) -> Option<String> {
        let mut open = self.open.remove(&id)?;
        open.due_ms.map(|at_ms| self.timers.remove(&(at_ms, id)));
        if let Wait::Applied(index) = open.wait {
            self.indexed_reads.remove(&(index, id));
        }
        self.waiting_reads.remove(id);
        let moment = self.next_position();
        let verdict = self.record_return(&open.view, &mut outcome);
        let violation = history::describe_violation(&open.view, &outcome, &verdict);
        events.push(open.end_event(&outcome));
        open.view.ending = Some(Ending {
            at_ms: now_ms,
            moment,
            outcome,
            is_unchecked: verdict == Verdict::Unchecked,
        });
        self.finished.push_back(open.view);
        violation
    }

    /// Returns the virtual time and the request of the earliest timeout or retry.
    pub(crate) fn next_timer(&self) -> Option<(u64, RequestId)> {
        self.timers.first().copied()
    }

    /// Starts or stops the clock, which restarts or cancels the timers of all open requests. While
    /// it is off, requests neither time out nor are retried.
    pub(crate) fn set_clock(&mut self, on: bool, now_ms: u64) {
        self.clock = on;
        let waiting: Vec<_> = self.open.values().map(|o| (o.view.id, o.wait)).collect();
        for (id, wait) in waiting {
            // Restart the timeout first, because `Wait::Applied` does not set one.
            self.set_wait(id, Wait::ReadState, now_ms);
            self.set_wait(id, wait, now_ms);
        }
    }

    /// Applies an entry that has just been committed for the first time on any node. A plain
    /// proposal is also added to the history of its key.
    pub(crate) fn apply_committed(&mut self, entry: &Entry) {
        self.committed_kv.apply(entry);
        self.record_entry(entry);
    }

    /// Returns the highest index known to be committed.
    pub(crate) fn commit_index(&self) -> Index {
        self.committed_kv.applied()
    }

    /// Returns the index at which a write was first committed, while its session keeps it.
    pub(crate) fn commit_index_of(&self, id: RequestId) -> Option<Index> {
        Some(self.committed_kv.reply(Self::tag(id))?.0)
    }

    /// Returns the open requests, oldest first.
    pub(crate) fn open_views(&self) -> Vec<RequestView> {
        let mut views = Vec::from_iter(self.open.values().map(|open| open.view.clone()));
        views.sort_with_key(|view| view.called);
        views
    }

    /// Returns an open or finished request.
    pub(crate) fn view(&self, id: RequestId) -> Option<&RequestView> {
        match self.open.get(&id) {
            Some(open) => Some(&open.view),
            None if id.0 > self.request_count && !id.is_steady_write() => None,
            None => self.finished.iter().rfind(|view| view.id == id),
        }
    }

    /// Returns the number of open requests, keys and unresolved writes that a clone has to copy.
    pub(crate) fn backlog(&self) -> usize {
        let histories = self.histories.values().map(|it| 1 + it.open_count());
        self.open.len() + histories.sum::<usize>()
    }

    pub(crate) fn finished_count(&self) -> usize {
        self.finished.len()
    }

    /// Returns the `last` most recently finished requests, in the order in which they finished.
    pub(crate) fn finished_views(&self, last: usize) -> Vec<RequestView> {
        let mut views = Vec::from_iter(self.finished.iter().rev().take(last).cloned());
        views.reverse();
        views
    }

    pub(crate) fn unchecked_answers(&self) -> u64 {
        self.unchecked_answers
    }

    pub(crate) fn unchecked_keys(&self) -> impl Iterator<Item = &str> {
        self.unchecked_keys.iter().map(|key| &**key)
    }

    /// Advances the history by one call or return, and returns the new position, counting from 1.
    fn next_position(&mut self) -> u64 {
        self.history_len += 1;
        self.history_len
    }
}
