//! Which follower has caught up. Entries count only once they are on its disk.

use crate::{Status, ends_like_leader};
use cluster::view::{Durability, NodeView};
use raft_core::Index;

impl Status<'_> {
    /// Returns whether a running follower has persisted the whole log of the latest leader.
    pub fn has_caught_up(&self, node: &NodeView) -> bool {
        self.latest_leader().is_some_and(|leader| {
            ends_like_leader(node, leader) && self.has_persisted(node, leader, leader.log.last)
        })
    }

    /// Returns whether a running follower has persisted every entry that the latest leader has
    /// committed. Under steady writes, it might never catch up, because the newest entries are
    /// always in flight.
    pub fn keeps_up(&self, node: &NodeView) -> bool {
        self.latest_leader().is_some_and(|leader| {
            node.log.last_term == leader.term
                && self.has_persisted(node, leader, leader.log.committed)
        })
    }

    /// A snapshot counts once it is installed.
    fn has_persisted(&self, node: &NodeView, leader: &NodeView, index: Index) -> bool {
        let entries = self.lab.entries(node.id, index..=index);
        node.up
            && node.id != leader.id
            && node.log.machine >= node.log.snapshot.0
            && index <= node.log.last.min(node.host.wal_synced)
            && entries.iter().all(|it| it.durability == Durability::Stored)
    }
}
