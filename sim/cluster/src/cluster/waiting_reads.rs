//! A read that waits for its read index in etcd 3.6's server (`requestCurrentIndex`).
//!
//! Raft silently drops the request if it knows no leader, and the network can lose it. The server
//! therefore sends it again, until it has a read index, learns of a new leader or times out. In the
//! last two cases, the client gets an error and can retry.
use super::clients::read_context;
use super::{Cluster, Step};
use crate::event::{AbortReason, Event, NodeEvent, RetryReason};
use crate::host::{HttpRequest, StageOutcome};
use crate::input::RequestId;
use raft_core::{Entry, EntryType, NodeId};

impl Cluster {
    /// Returns the virtual time at which etcd's server gives up on a read, if the read is waiting
    /// there for its read index.
    pub fn read_deadline_ms(&self, id: RequestId) -> Option<u64> {
        self.clients.waiting_reads.deadline_ms(id)
    }

    /// Starts the timers of a read that `node` has just passed to raft, if its host has any.
    pub(super) fn start_read_timers(&mut self, node: NodeId, id: RequestId) {
        if let Some(timeout_ms) = self.host_mut(node).read_timeout_ms() {
            let reads = &mut self.clients.waiting_reads;
            reads.note_sent(id, self.now_ms, self.now_ms + timeout_ms);
        }
    }

    /// Returns the waiting read that is due first, and its virtual time in ms. The timers of a
    /// paused process fire when it resumes.
    pub(super) fn next_read_timer(&self) -> Option<(u64, RequestId)> {
        let is_active = |id| {
            self.node_of(id)
                .is_some_and(|it| self.active_host(it).is_ok())
        };
        let (at_ms, id) = self
            .clients
            .waiting_reads
            .iter()
            .find(|(_, id)| is_active(*id))?;
        Some((at_ms.max(self.now_ms), id))
    }

    /// Sends a waiting read to raft again, or ends it if it has timed out.
    pub(super) fn on_read_timer(&mut self, id: RequestId, step: &mut Step) {
        let Some((node, deadline_ms)) = self.node_of(id).zip(self.read_deadline_ms(id)) else {
            return;
        };
        self.touch_host(node, step);
        if self.now_ms >= deadline_ms {
            return self.abort_read(node, id, AbortReason::TimedOut, step);
        }
        self.clients
            .waiting_reads
            .note_sent(id, self.now_ms, deadline_ms);
        step.events
            .push(Event::Node(NodeEvent::ReadResent { node, request: id }));
        let request = HttpRequest::ReadIndex(read_context(id));
        self.host_mut(node).serve(request, &mut step.events);
    }

    /// Ends the waiting reads of a node that has learned of a new leader. If it has applied the
    /// first entry of a term, they are sent again at once.
    pub(super) fn update_waiting_reads(
        &mut self,
        node: NodeId,
        outcome: &StageOutcome,
        step: &mut Step,
    ) {
        let is_no_op = |it: &Entry| it.entry_type == EntryType::EntryNormal && it.data.is_empty();
        if !outcome.has_new_leader && !outcome.applied.iter().any(is_no_op) {
            return;
        }
        let waiting = self.clients.waiting_reads.iter().map(|(_, id)| id);
        for id in Vec::from_iter(waiting.filter(|id| self.node_of(*id) == Some(node))) {
            if outcome.has_new_leader {
                self.abort_read(node, id, AbortReason::LeaderChanged, step);
            } else {
                self.clients.waiting_reads.hasten(id, self.now_ms);
            }
        }
    }

    fn abort_read(&mut self, node: NodeId, id: RequestId, reason: AbortReason, step: &mut Step) {
        step.events.push(Event::Node(NodeEvent::ReadAborted {
            node,
            request: id,
            reason,
        }));
        self.retry_or_give_up(id, RetryReason::Dropped, step);
    }

    /// Returns the node to which an open request was last sent.
    fn node_of(&self, id: RequestId) -> Option<NodeId> {
        self.clients.get(id).map(|open| open.view.node)
    }
}
