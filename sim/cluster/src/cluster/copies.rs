//! Finds the copies of an entry that no log shows, but that can still reach one.
use super::Cluster;
use crate::host::Host;
use crate::input::RequestId;
use crate::view::ProposalView;
use raft_core::{Entry, Index, MessageType, NodeId};

impl Cluster {
    /// Iterates over the entries in messages, in queues and in WAL records that are not fsynced.
    /// Those of a proposal have index 0.
    pub fn entries_in_transit(&self) -> impl Iterator<Item = &Entry> {
        let queued = (1..=self.node_count()).flat_map(|node| self.queued_messages(node));
        let messages = self.network.messages().chain(queued);
        messages
            .flat_map(|message| message.entries.iter())
            .chain(self.hosts.iter().flat_map(Host::waiting_entries))
    }

    /// Iterates over the proposals in messages and in queues. Unlike
    /// [`entries_in_transit`](Self::entries_in_transit), it skips the storage threads' backlog.
    pub fn proposals_in_transit(&self) -> impl Iterator<Item = &Entry> {
        let on_hosts = self.hosts.iter().flat_map(Host::messages_outside_threads);
        let messages = self.network.messages().chain(on_hosts);
        let proposals = messages.filter(|it| it.msg_type == MessageType::MsgProp);
        proposals.flat_map(|message| message.entries.iter())
    }

    /// Iterates over the proposals that wait for a node's `propc`, oldest first. No other iterator
    /// includes them.
    pub fn blocked_proposals(&self, node: NodeId) -> impl Iterator<Item = &ProposalView> {
        let host = self.existing_host(node).ok();
        host.into_iter().flat_map(Host::blocked_proposals)
    }

    /// Returns whether a proposal with the write `id` waits for a node's `propc`.
    pub fn has_blocked_write(&self, node: NodeId, id: RequestId) -> bool {
        self.existing_host(node)
            .is_ok_and(|host| host.has_blocked_write(id))
    }

    /// Returns the fsynced entry at `index`, which a crash would bring back to the node's log.
    pub fn synced_entry(&self, node: NodeId, index: Index) -> Option<&Entry> {
        self.existing_host(node).ok()?.wal().synced_log().get(index)
    }

    /// Returns whether a request waits for a paused node to resume.
    pub fn is_request_queued(&self, id: RequestId) -> bool {
        self.hosts.iter().any(|host| host.has_queued_request(id))
    }
}
