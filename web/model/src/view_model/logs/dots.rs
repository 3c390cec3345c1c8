//! Shows how close an entry is to being committed. An uncommitted entry in a leader's log has one
//! dot for each member of a majority, and a dot is filled when the leader knows that another node
//! has persisted the entry. Once the entry is committed, the commit bar replaces the dots.

use super::columns::Columns;
use super::{QuorumCount, QuorumDotsVm};
use crate::i18n::{args, keys};
use crate::view_model::diagram_context::DiagramContext;
use cluster::view::{Durability, NodeView};
use raft_core::{Index, NodeId, StateType};

/// Returns the dots under the uncommitted entries of `node`; empty unless it is a running leader.
pub(super) fn quorum_dots(
    context: &DiagramContext,
    node: &NodeView,
    columns: &Columns,
) -> Vec<QuorumDotsVm> {
    if !node.up || node.role != StateType::Leader {
        return Vec::new();
    }
    let majorities = [&node.config.voters, &node.config.voters_outgoing];
    let majorities = majorities.into_iter().filter(|voters| !voters.is_empty());
    let rows = |index: Index| -> Vec<QuorumCount> {
        // The leader knows that its own write is durable before its Match reflects that.
        let own = context.entries.in_range(node.id, index..=index);
        let is_stored = own.iter().any(|cell| cell.durability == Durability::Stored);
        let has_persisted = |voter: &&NodeId| match DiagramContext::progress_of(node, **voter) {
            _ if **voter == node.id => is_stored,
            progress => progress.is_some_and(|progress| progress.matched >= index),
        };
        let rows = majorities.clone();
        let row = |voters: &Vec<NodeId>| {
            let needed = voters.len() / 2 + 1;
            let have = voters.iter().filter(has_persisted).count().min(needed);
            QuorumCount { have, needed }
        };
        rows.map(row).collect()
    };
    // Consecutive entries with the same counts share the dots under the last of them.
    let ends_group = |index: &Index| *index == node.log.last || rows(*index) != rows(*index + 1);
    let uncommitted =
        (node.log.committed + 1..=node.log.last).filter(|index| columns.shows(*index));
    let dots = uncommitted.filter(ends_group).map(|index| {
        let rows = rows(index);
        let QuorumCount { have, needed } = rows[0];
        QuorumDotsVm {
            x: columns.centre(index),
            title: context.fill(keys::PICTURE_DOTS, args![index, have, needed]),
            rows,
        }
    });
    dots.collect()
}
