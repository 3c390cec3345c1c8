//! The order of the lanes. It is that of the ring, except in the compact diagram.
use super::partition::{node_order, partition_sides};
use crate::context::Context;
use cluster::view::NodeView;
use sorting::SortWithKey;

/// The number of lanes that fill the compact diagram beside the source. More lanes scroll.
const COMPACT_LANES: usize = 2;

pub(crate) struct Row<'a> {
    pub node: &'a NodeView,
    /// The number of the node's side of a partition.
    pub side: usize,
    /// Whether the row above is on a different side of a partition.
    pub starts_side: bool,
    /// Whether the node is outside the largest side of a partition. In a tie, the first side counts
    /// as the largest.
    pub is_cut_off: bool,
}

/// Returns the rows from top to bottom.
pub(crate) fn rows<'a>(context: &'a Context) -> Vec<Row<'a>> {
    let groups = partition_sides(context);
    let main_side = (0..groups.len()).rev().max_by_key(|side| groups[*side].len());
    let side_of = |node: usize| groups.iter().position(|it| it.contains(&node)).unwrap_or(0);
    let mut order = node_order(&groups);
    if let Some(shown) = &context.selection.shown_nodes {
        let rank = |node: usize| shown.iter().position(|id| *id == context.run.nodes[node].id);
        order.retain(|node| rank(*node).is_some());
        // The compact diagram has room for few lanes, so the important nodes and sides come first.
        if shown.len() > COMPACT_LANES {
            let side_rank = |node| groups[side_of(node)].iter().filter_map(|it| rank(*it)).min();
            order.sort_with_key(|node| (side_rank(*node), rank(*node)));
        }
    }
    let mut rows: Vec<Row> = Vec::new();
    for node in order {
        let side = side_of(node);
        rows.push(Row {
            node: &context.run.nodes[node],
            side,
            starts_side: rows.last().is_some_and(|above| above.side != side),
            is_cut_off: Some(side) != main_side,
        });
    }
    rows
}
