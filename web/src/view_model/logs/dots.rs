//! How close an entry is to being committed: under what a leader has not committed, a dot for each disk of a majority, filled once the leader
//! knows that one has the entry. When all are full, the line under committed entries takes their place.

use super::DotsVm;
use super::columns::Columns;
use crate::i18n::args;
use crate::view_model::moment::Moment;
use cluster::view::{Durability, NodeView};
use raft_core::{Index, NodeId, StateType};

pub(super) fn dots(moment: &Moment, node: &NodeView, columns: &Columns) -> Vec<DotsVm> {
    if !node.up || node.role != StateType::Leader {
        return Vec::new();
    }
    let majorities = [&node.config.voters, &node.config.voters_outgoing];
    let majorities = majorities.into_iter().filter(|voters| !voters.is_empty());
    let rows = |index: Index| -> Vec<(usize, usize)> {
        // Its own disk it knows before it counts it.
        let own = moment.entries.cells(node.id, index..=index);
        let is_stored = own.iter().any(|cell| cell.durability == Durability::Stored);
        let knows = |voter: &&NodeId| match Moment::belief(node, **voter) {
            _ if **voter == node.id => is_stored,
            progress => progress.is_some_and(|progress| progress.matched >= index),
        };
        let rows = majorities.clone();
        let row = |voters: &Vec<NodeId>| {
            let needed = voters.len() / 2 + 1;
            (voters.iter().filter(knows).count().min(needed), needed)
        };
        rows.map(row).collect()
    };
    // Entries that are on the same disks need them only once.
    let is_last = |index: &Index| *index == node.log.last || rows(*index) != rows(*index + 1);
    let open = (node.log.committed + 1..=node.log.last).filter(|index| columns.shows(*index));
    let dots = open.filter(is_last).map(|index| {
        let rows = rows(index);
        let (have, needed) = rows[0];
        DotsVm {
            x: columns.centre(index),
            title: moment.fill("picture.dots", args![index, have, needed]),
            rows,
        }
    });
    dots.collect()
}
