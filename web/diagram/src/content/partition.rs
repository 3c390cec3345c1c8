//! The sides of a partition: nodes that can reach each other, directly or through others, are on
//! the same side.
use super::context::DiagramContext;
use raft_core::NodeId;

/// Returns the nodes on each side, as indexes into `context.run.nodes`. A connected network has a
/// single side.
pub fn partition_sides(context: &DiagramContext) -> Vec<Vec<usize>> {
    let ids: Vec<NodeId> = context.run.nodes.iter().map(|node| node.id).collect();
    connected_groups(&ids, &context.run.cuts)
}

/// Groups the nodes that are connected in at least one direction, directly or through other nodes.
/// The groups contain indexes into `ids`.
pub fn connected_groups(ids: &[NodeId], cuts: &[(NodeId, NodeId)]) -> Vec<Vec<usize>> {
    let connected = |a: NodeId, b: NodeId| !cuts.contains(&(a, b)) || !cuts.contains(&(b, a));
    let mut groups: Vec<Vec<usize>> = Vec::new();
    let mut seen = vec![false; ids.len()];
    for first in 0..ids.len() {
        if seen[first] {
            continue;
        }
        seen[first] = true;
        let mut group = vec![first];
        let mut next = 0;
        while next < group.len() {
            let current = ids[group[next]];
            for (position, id) in ids.iter().enumerate() {
                if !seen[position] && connected(current, *id) {
                    seen[position] = true;
                    group.push(position);
                }
            }
            next += 1;
        }
        group.sort_unstable();
        groups.push(group);
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_open_direction_keeps_two_nodes_together() {
        let cut = |pairs: &[(u64, u64)]| connected_groups(&[1, 2, 3], pairs);
        assert_eq!(cut(&[(1, 2)]), [vec![0, 1, 2]]);
        assert_eq!(cut(&[(1, 2), (2, 1)]), [vec![0, 1, 2]]);
        let isolated = [(1, 2), (2, 1), (1, 3), (3, 1)];
        assert_eq!(cut(&isolated), [vec![0], vec![1, 2]]);
        assert_eq!(cut(&isolated[..3]), [vec![0, 1, 2]]);
    }
}
