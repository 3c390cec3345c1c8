//! The sides of a partition: nodes that can reach each other, directly or through others, are on
//! the same side.
use raft_core::NodeId;
use sorting::SortWithKey;
use status::{Links, Status};
use timeline::lab::Lab;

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
        group.sort_with_key(|it| *it);
        groups.push(group);
    }
    groups
}

/// Returns the nodes on the sides of a partition whose running nodes are not a quorum.
pub(super) fn without_quorum(lab: &Lab) -> Vec<NodeId> {
    if Links::of(&lab.links()).cuts.is_empty() {
        return Vec::new();
    }
    let status = Status::of(lab);
    let ids = status.node_ids_where(&|_| true);
    let mut sides = connected_groups(&ids, &status.links.cuts);
    if sides.len() == 1 {
        return Vec::new();
    }
    sides.retain(|side| {
        let running = || side.iter().map(|at| &status.nodes[*at]).filter(|node| node.up);
        let voters = Vec::from_iter(running().map(|node| node.id));
        !running().any(|node| status.count_voters(node, &voters).is_quorum)
    });
    sides.concat().into_iter().map(|at| ids[at]).collect()
}
