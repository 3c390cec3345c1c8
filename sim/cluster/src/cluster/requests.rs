//! Finds a client request by its id: in log entries, in messages and among the open requests.
use super::Cluster;
use crate::clients::Wait;
use crate::input::RequestId;
use crate::kv::Command;
use raft_core::{Entry, Index, NodeId};

impl RequestId {
    /// Returns the write request whose command is in `entry`, or `None` for any other entry.
    pub fn of_write(entry: &Entry) -> Option<Self> {
        let (tag, _) = Command::decode(entry.data.as_slice())?;
        Some(Self(tag.sequence))
    }
}

impl Cluster {
    /// Returns the entry at `index` in a node's log, or on its disk while the node is down.
    pub fn entry(&self, node: NodeId, index: Index) -> Option<&Entry> {
        self.existing_host(node).ok()?.entry(index)
    }

    /// Returns what a request is waiting for, or `None` if it is not open.
    pub fn request_wait(&self, id: RequestId) -> Option<Wait> {
        self.clients.get(id).map(|open| open.wait)
    }

    /// Returns the index at which a write was first committed. Returns `None` if no node has
    /// committed it, or if it has left the session [`WINDOW`](crate::kv::WINDOW).
    pub fn request_commit_index(&self, id: RequestId) -> Option<Index> {
        self.clients.commit_index_of(id)
    }
}
