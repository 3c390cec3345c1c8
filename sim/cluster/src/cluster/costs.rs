//! Queries whose cost does not grow with the queues and the key-value stores of a cluster, and the
//! cost of a clone.
use super::Cluster;
use crate::host::{Detail, Host};
use crate::input::RequestId;
use crate::view::{NodeView, RequestView};
use raft_core::{EntryId, NodeId, Raft, Storage};
use std::sync::Arc;

impl Cluster {
    /// Works like [`nodes`](Self::nodes), but leaves the lists empty that can grow with the run:
    /// `kv`, the outbox, the inbox, the WAL records and the queues of the storage threads.
    pub fn node_summaries(&self) -> Vec<NodeView> {
        self.node_views(Detail::Summary)
    }

    /// Works like [`node_summaries`](Self::node_summaries), but includes the outbox and the inbox.
    pub fn node_summaries_with_messages(&self) -> Vec<NodeView> {
        self.node_views(Detail::Messages)
    }

    pub(super) fn node_views(&self, detail: Detail) -> Vec<NodeView> {
        let view = |host: &Host| {
            let mut view = host.view(self.config.clock, detail);
            view.isolated = self.is_isolated(host.id());
            view
        };
        self.hosts.iter().map(view).collect()
    }

    /// Returns the state of a node's raft, or `None` if the node is down or does not exist.
    pub fn raft(&self, node: NodeId) -> Option<&Raft<impl Storage>> {
        Some(self.existing_host(node).ok()?.raw()?.raft())
    }

    /// Returns the entry whose record is torn at the end of a crashed node's WAL. Returns `None` if
    /// no record is torn, or if that record is a HardState.
    pub fn torn_entry(&self, node: NodeId) -> Option<EntryId> {
        self.existing_host(node).ok()?.torn_entry()
    }

    /// Returns the value of a key in a node's state machine, or `None` if the key is missing, or
    /// the node is down or does not exist.
    pub fn value(&self, node: NodeId, key: &str) -> Option<Arc<str>> {
        self.existing_host(node).ok()?.value(key)
    }

    /// Returns a client request, whether open or finished. Recently finished requests are the
    /// quickest to find.
    pub fn request(&self, id: RequestId) -> Option<&RequestView> {
        self.clients.view(id)
    }

    /// Returns the number of waiting messages, entries and requests. A clone copies these, but
    /// shares the logs, the key-value stores and the finished requests.
    pub fn backlog(&self) -> usize {
        let on_hosts: usize = self.hosts.iter().map(Host::backlog).sum();
        on_hosts + self.network.len() + self.clients.backlog()
    }
}
