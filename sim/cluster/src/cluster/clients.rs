//! Routes client requests to nodes, and handles replies, timeouts and retries. The durations and
//! limits are in `config.rs`.
use super::{Cluster, Step};
use crate::clients::{Clients, Wait};
use crate::event::{ClientEvent, Event, MachineEvent, RetryReason, UnknownReason};
use crate::host::{HttpRequest, Response, Write};
use crate::input::{InputError, ReadMode, Request, RequestId};
use crate::kv::Reply;
use crate::view::RequestOutcome;
use raft_core::{Index, NodeId, ReadState};
use std::sync::Arc;

impl Cluster {
    /// Checks that the node exists, that the request is well formed, and that lease reads are on if
    /// the request needs them. The node may be down or paused.
    pub(super) fn check_request(&self, node: NodeId, request: &Request) -> Result<(), InputError> {
        self.existing_host(node)?;
        request.check()?;
        match request {
            Request::Get {
                mode: ReadMode::Lease,
                ..
            } if !self.config.lease_reads => Err(InputError::NoLease),
            _ => Ok(()),
        }
    }

    /// Opens a client request and makes its first attempt through `node`.
    pub(super) fn submit_request(
        &mut self,
        id: RequestId,
        node: NodeId,
        request: &Request,
        step: &mut Step,
    ) {
        self.clients.open_request(id, node, request, self.now_ms);
        step.events.push(Event::Client(ClientEvent::RequestSent {
            request: id,
            node,
            text: Arc::from(request.to_string()),
        }));
        self.send_attempt(id, step);
    }

    /// Handles the expired timer of a request: retries through the next active node, or gives up.
    pub(super) fn on_client_timer(&mut self, id: RequestId, step: &mut Step) {
        let Some(open) = self.clients.get(id) else {
            return;
        };
        let (previous_node, wait, text) = (open.view.node, open.wait, open.text());
        let host = self.touch_host(previous_node, step);
        if wait == Wait::Propc {
            host.end_request_context(id, &mut step.events);
        }
        let (reason, timed_out) = match wait {
            Wait::Retry(reason) => (reason, false),
            _ => (RetryReason::TimedOut, true),
        };
        if timed_out && self.config.version.queues_requests() {
            self.clients.note_timeout(id);
        }
        if timed_out && !self.clients.may_retry(id) {
            return self.give_up(id, reason, step);
        }
        let Some(node) = self.next_active_node(previous_node) else {
            return self.give_up(id, reason, step);
        };
        self.clients.count_retry(id, node);
        step.events.push(Event::Client(ClientEvent::RequestRetried {
            request: id,
            node,
            text,
            reason,
        }));
        self.send_attempt(id, step);
    }

    /// Returns the next node after `node`, wrapping around, that is running and not paused. `node`
    /// itself is considered last.
    pub(super) fn next_active_node(&self, node: NodeId) -> Option<NodeId> {
        let nodes = self.hosts.len() as u64;
        let candidates = (0..nodes).map(|offset| (node + offset) % nodes + 1);
        candidates
            .into_iter()
            .find(|next| self.active_host(*next).is_ok())
    }

    /// Sends a request to the node that it is currently addressed to, and starts its timer. A local
    /// read is answered immediately, and a paused node queues the request. If the node is down or
    /// raft drops the request, retries or gives up.
    fn send_attempt(&mut self, id: RequestId, step: &mut Step) {
        let Some(open) = self.clients.get(id) else {
            return;
        };
        let (node, request) = (open.view.node, open.view.request.clone());
        self.touch_host(node, step);
        match self.active_host(node) {
            Ok(_) => self.handle_request(node, id, &request, Some(self.now_ms), step),
            Err(InputError::NodePaused { .. }) => {
                self.clients.set_wait(id, Wait::ReadState, self.now_ms);
                if self.config.version.queues_requests() {
                    self.host_mut(node).queue_request(id, request);
                }
            }
            Err(_) => self.retry_or_give_up(id, RetryReason::Crashed, step),
        }
    }

    /// Handles the requests that waited for a node to resume. The node does not know whether a
    /// client has stopped waiting, so it proposes every write.
    pub(super) fn handle_queued_requests(&mut self, node: NodeId, step: &mut Step) {
        for (id, request) in self.host_mut(node).take_requests() {
            if self.host_mut(node).has_panicked() {
                break;
            }
            let open = self.clients.get(id);
            if open.is_some_and(|open| open.view.node == node && open.wait == Wait::ReadState) {
                self.handle_request(node, id, &request, None, step);
            } else if let put @ HttpRequest::Put(_) = http_request(id, &request) {
                let host = self.host_mut(node);
                if let Response::Blocked = host.serve(put, &mut step.events) {
                    host.end_request_context(id, &mut step.events);
                }
            }
        }
    }

    /// Passes the oldest blocked proposal of a node to raft, and tells its client the result if
    /// that is still waiting for it.
    pub(super) fn unblock_proposal(&mut self, node: NodeId, step: &mut Step) {
        let taken = self.touch_host(node, step).take_proposal(&mut step.events);
        let Some((id, response)) = taken else {
            return;
        };
        let open = self.clients.get(id);
        if !open.is_some_and(|open| open.view.node == node && open.wait == Wait::Propc) {
            return;
        }
        match response {
            Response::Accepted => self.clients.change_wait(id, Wait::Entry),
            _ => self.retry_or_give_up(id, RetryReason::Dropped, step),
        }
    }

    /// Passes a request to a running node. If the client has just sent it, its timer starts at
    /// `sent_ms`. Otherwise the timer keeps running.
    fn handle_request(
        &mut self,
        node: NodeId,
        id: RequestId,
        request: &Request,
        sent_ms: Option<u64>,
        step: &mut Step,
    ) {
        let request = http_request(id, request);
        let is_write = matches!(request, HttpRequest::Put(_));
        let host = self.host_mut(node);
        let wait = match host.serve(request, &mut step.events) {
            Response::Value(value) => {
                let index = host.applied();
                return self.answer_request(id, Reply::Value(value), index, step);
            }
            Response::Dropped => return self.retry_or_give_up(id, RetryReason::Dropped, step),
            Response::Blocked => Wait::Propc,
            Response::Accepted if is_write => Wait::Entry,
            Response::Accepted => {
                self.start_read_timers(node, id);
                Wait::ReadState
            }
        };
        match sent_ms {
            Some(sent_ms) => self.clients.set_wait(id, wait, sent_ms),
            None => self.clients.change_wait(id, wait),
        }
    }

    /// Handles a request that raft dropped or whose node is down: schedules a retry if one is left,
    /// and gives up otherwise.
    pub(super) fn retry_or_give_up(&mut self, id: RequestId, reason: RetryReason, step: &mut Step) {
        if self.clients.may_retry(id) {
            self.clients.set_wait(id, Wait::Retry(reason), self.now_ms);
        } else {
            self.give_up(id, reason, step);
        }
    }

    /// Finishes a request without a reply. The outcome is `Failed` if raft dropped this attempt and
    /// no earlier one can take effect, and `Unknown` otherwise.
    fn give_up(&mut self, id: RequestId, reason: RetryReason, step: &mut Step) {
        let may_take_effect = self
            .clients
            .get(id)
            .is_some_and(|open| open.may_take_effect);
        let outcome = match reason {
            RetryReason::Dropped if !may_take_effect => RequestOutcome::Failed,
            RetryReason::Crashed => RequestOutcome::Unknown {
                reason: UnknownReason::Crashed,
            },
            _ => RequestOutcome::Unknown {
                reason: UnknownReason::TimedOut,
            },
        };
        self.redirect_load_after(id);
        self.finish_request(id, outcome, step);
    }

    /// Finishes a request, and adds any linearizability violation to `step` for the invariant
    /// check.
    fn finish_request(&mut self, id: RequestId, outcome: RequestOutcome, step: &mut Step) {
        let violation = self
            .clients
            .finish(id, outcome, self.now_ms, &mut step.events);
        step.unexplained.extend(violation);
    }

    /// Updates the clients after a step on `node`: records newly committed entries and read
    /// indexes, then completes the requests that the node can now answer or has lost in a crash.
    pub(super) fn serve_clients(&mut self, node: NodeId, reads: &[ReadState], step: &mut Step) {
        let host = &self.hosts[node as usize - 1];
        let committed = host.raw().map_or(0, |raw| raw.raft().log().committed());
        while self.clients.commit_index() < committed
            && let Some(entry) = host.entry(self.clients.commit_index() + 1)
        {
            self.clients.apply_committed(entry);
        }
        if self.clients.is_idle() {
            return;
        }
        for read in reads {
            let id = request_id_from_read(read);
            let awaits_read_index = |id: &RequestId| {
                let open = self.clients.get(*id);
                open.is_some_and(|o| o.view.node == node && o.wait == Wait::ReadState)
            };
            if let Some(id) = id.filter(awaits_read_index) {
                self.clients
                    .set_wait(id, Wait::Applied(read.index), self.now_ms);
            }
        }
        let is_crash = |event: &Event| match event {
            Event::Machine(MachineEvent::Crashed { node: crashed, .. }) => *crashed == node,
            _ => false,
        };
        let affected = if !host.is_up() && step.events.iter().any(is_crash) {
            self.clients.open_at_node(node)
        } else {
            self.clients.answerable_by(host)
        };
        for id in affected {
            self.try_answer(id, step);
        }
    }

    /// Answers a request if its node has applied enough entries. If the node is down, retries or
    /// gives up.
    fn try_answer(&mut self, id: RequestId, step: &mut Step) {
        let Some(open) = self.clients.get(id) else {
            return;
        };
        let host = &mut self.hosts[open.view.node as usize - 1];
        let answer = match open.wait {
            Wait::Retry(_) => return,
            _ if !host.is_up() => return self.retry_or_give_up(id, RetryReason::Crashed, step),
            Wait::Entry => host.reply(Clients::tag(id)).cloned(),
            Wait::Applied(index) if host.applied() >= index => {
                let value = host.finish_read(open.view.request.key());
                Some((host.applied(), Reply::Value(value)))
            }
            Wait::Propc | Wait::Applied(_) | Wait::ReadState => None,
        };
        if let Some((index, reply)) = answer {
            self.answer_request(id, reply, index, step);
        }
    }

    /// Finishes a request with a reply. `Clients::finish` determines whether the reply is stale.
    fn answer_request(&mut self, id: RequestId, reply: Reply, index: Index, step: &mut Step) {
        let outcome = RequestOutcome::Answered {
            reply,
            index,
            stale: None,
        };
        self.finish_request(id, outcome, step);
    }
}

fn http_request(id: RequestId, request: &Request) -> HttpRequest {
    match request.command() {
        Some(command) => HttpRequest::Put(Write::Tagged(command, Clients::tag(id))),
        None if request.is_local_read() => HttpRequest::Get(request.key().clone()),
        None => HttpRequest::ReadIndex(read_context(id)),
    }
}

/// Returns the `ReadIndex` context for a request, which raft echoes in its `ReadState`.
pub(super) fn read_context(id: RequestId) -> String {
    format!("read {}", id.0)
}

/// Parses the request id from a context that [`read_context`] created.
fn request_id_from_read(read: &ReadState) -> Option<RequestId> {
    let text = std::str::from_utf8(read.request_ctx.as_slice()).ok()?;
    text.strip_prefix("read ")?.parse().ok().map(RequestId)
}
