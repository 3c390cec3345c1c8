//! Starts, sends and redirects steady writes.

use super::settings::check_number;
use super::{Cluster, Step};
use crate::input::{InputError, MAX_LOAD_RATE, RequestId};
use raft_core::NodeId;
use std::ops::Range;

impl Cluster {
    /// Returns the number of steady writes per second and the node that gets the next one, or
    /// `None` if the [load](crate::input::Input::load) is off.
    pub fn load(&self) -> Option<(u64, NodeId)> {
        let load = &self.clients.load;
        (load.rate > 0).then_some((load.rate, load.node))
    }

    /// Returns whether a steady write that was sent within `sent_ms` waits for its response.
    pub fn has_open_steady_write(&self, sent_ms: Range<u64>) -> bool {
        self.clients
            .open_steady_writes()
            .any(|it| sent_ms.contains(&it.asked_ms))
    }

    pub(super) fn check_load(&self, rate: u64, node: Option<NodeId>) -> Result<(), InputError> {
        if let Some(node) = node {
            self.existing_host(node)?;
        }
        check_number("load", rate, (0, MAX_LOAD_RATE))
    }

    /// Without a leader, the default node is the first one that runs.
    pub(super) fn set_load(&mut self, rate: u64, node: Option<NodeId>) {
        let node = node
            .or(self.leader())
            .or(self.next_active_node(0))
            .unwrap_or(1);
        self.clients.load.move_to(node);
        self.clients.load.set_rate(rate, self.now_ms);
    }

    pub(super) fn send_steady_write(&mut self, step: &mut Step) {
        let (id, request) = self.clients.load.next_write();
        self.submit_request(id, self.clients.load.node, &request, step);
    }

    /// Sends later writes to the next node. The other writes to the same node often fail too, which
    /// must not move the client again.
    pub(super) fn redirect_load_after(&mut self, failed: RequestId) {
        if self.clients.load.is_on_current_node(failed)
            && let Some(next) = self.next_active_node(self.clients.load.node)
        {
            self.clients.load.move_to(next);
        }
    }
}
