//! The order of the lanes. They are grouped by the sides of a partition, and ordered by id within
//! each side.
use super::context::DiagramContext;
use super::partition::partition_sides;
use cluster::view::NodeView;

pub(super) struct Row<'a> {
    pub node: &'a NodeView,
    /// Whether the row above is on a different side.
    pub starts_side: bool,
    /// Whether the node is not on the largest side, or on the first of several.
    pub is_cut_off: bool,
}

/// Returns the rows from top to bottom.
pub(super) fn rows<'a>(context: &'a DiagramContext) -> Vec<Row<'a>> {
    let groups = partition_sides(context);
    let main_side = (0..groups.len()).rev().max_by_key(|side| groups[*side].len());
    let mut rows = Vec::new();
    for (side, group) in groups.iter().enumerate() {
        for (place, at) in group.iter().enumerate() {
            rows.push(Row {
                node: &context.nodes[*at],
                starts_side: side > 0 && place == 0,
                is_cut_off: Some(side) != main_side,
            });
        }
    }
    rows
}
