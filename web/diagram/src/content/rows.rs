//! The order of the lanes. They are grouped by the sides of a partition, and ordered by id within
//! each side.
use super::context::DiagramContext;
use super::partition::partition_sides;
use cluster::view::NodeView;

/// The number of lanes that fill the compact diagram beside the source. More lanes scroll.
const COMPACT_LANES: usize = 2;

pub(super) struct Row<'a> {
    pub node: &'a NodeView,
    /// Whether the row above is on a different side of a partition.
    pub starts_side: bool,
    /// Whether the node is outside the largest side of a partition. In a tie, the first side counts
    /// as the largest.
    pub is_cut_off: bool,
}

/// Returns the rows from top to bottom.
pub(super) fn rows<'a>(context: &'a DiagramContext) -> Vec<Row<'a>> {
    let groups = partition_sides(context);
    let main_side = (0..groups.len()).rev().max_by_key(|side| groups[*side].len());
    let shown = context.selection.shown_nodes.as_deref();
    // The compact diagram has room for few lanes, so the important nodes and sides come first.
    let order = shown.filter(|ids| ids.len() > COMPACT_LANES).unwrap_or_default();
    let rank = |node: usize| order.iter().position(|id| *id == context.run.nodes[node].id);
    let mut sides = Vec::from_iter(0..groups.len());
    sides.sort_by_cached_key(|side| groups[*side].iter().filter_map(|at| rank(*at)).min());
    let mut rows = Vec::new();
    for side in sides {
        let mut group = groups[side].clone();
        group.sort_by_cached_key(|at| rank(*at));
        let first_row = rows.len();
        for node in group.iter().map(|at| &context.run.nodes[*at]) {
            if shown.is_none_or(|ids| ids.contains(&node.id)) {
                let starts_side = first_row > 0 && rows.len() == first_row;
                rows.push(Row { node, starts_side, is_cut_off: Some(side) != main_side });
            }
        }
    }
    rows
}
