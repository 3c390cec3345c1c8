//! The sides of a partition: nodes that can reach each other, directly or through others, are on
//! the same side.
use super::context::DiagramContext;
use raft_core::NodeId;
use status::{Links, Status};
use timeline::lab::Lab;

/// Returns the nodes on each side, as indexes into `context.run.nodes`. A connected network has a
/// single side.
pub(crate) fn partition_sides(context: &DiagramContext) -> Vec<Vec<usize>> {
    let ids: Vec<NodeId> = context.run.nodes.iter().map(|node| node.id).collect();
    connected_groups(&ids, &context.run.cuts)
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

/// Returns whether a node is shaded, in its lane and in the network. The shade would answer a
/// question about the quorum.
pub(super) fn is_shaded(context: &DiagramContext, node: NodeId) -> bool {
    context.lesson.disclosure.verdicts && context.run.impairments.without_quorum.contains(&node)
}

/// With more sides, finding their best order would take too long.
const MAX_ORDERED_SIDES: usize = 9;

/// Returns the nodes in the order of the lanes and of the ring. If each side is a run of neighbours
/// around the ring, that is their usual order. Otherwise the sides follow each other, and as many
/// nodes as possible keep their places.
pub(super) fn node_order(sides: &[Vec<usize>]) -> Vec<usize> {
    let count: usize = sides.iter().map(Vec::len).sum();
    let is_run = |side: &Vec<usize>| {
        let ends = side.iter().filter(|node| !side.contains(&((*node + 1) % count)));
        ends.count() <= 1
    };
    if sides.iter().all(is_run) {
        return Vec::from_iter(0..count);
    }
    if sides.len() > MAX_ORDERED_SIDES {
        return sides.concat();
    }
    let unmoved = |order: &[usize]| order.iter().enumerate().filter(|(at, it)| at == *it).count();
    // The best order of each subset of the sides, by the bits of its index.
    let mut best = vec![Vec::new()];
    for subset in 1..1_usize << sides.len() {
        let members = (0..sides.len()).filter(|side| subset & 1 << side != 0);
        let orders = members.map(|last| followed_by(&best[subset ^ 1 << last], &sides[last]));
        let order = orders.max_by_key(|order| unmoved(order));
        best.push(order.unwrap_or_default());
    }
    best.pop().unwrap_or_default()
}

/// Appends a side to an order. Its nodes keep their usual places if those are among the new ones.
fn followed_by(order: &[usize], side: &[usize]) -> Vec<usize> {
    let places = order.len()..order.len() + side.len();
    let mut moved = side.iter().copied().filter(|node| !places.contains(node));
    let node_at = |place| if side.contains(&place) { Some(place) } else { moved.next() };
    order.iter().copied().chain(places.clone().filter_map(node_at)).collect()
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
    fn neighbours_keep_their_order_and_other_sides_move_as_few_nodes_as_possible() {
        let order =
            |sides: &[&[usize]]| node_order(&Vec::from_iter(sides.iter().map(|it| it.to_vec())));
        assert_eq!(order(&[&[0, 2], &[1]]), [0, 1, 2]);
        assert_eq!(order(&[&[0, 1, 4], &[2, 3]]), [0, 1, 2, 3, 4]);
        assert_eq!(order(&[&[0, 2, 4], &[1], &[3]]), [0, 4, 2, 3, 1]);
        assert_eq!(order(&[&[0, 2, 4], &[1, 3]]), [0, 4, 2, 3, 1]);
        assert_eq!(order(&[&[0, 2, 3, 5, 6], &[1, 4]]), [4, 1, 2, 3, 0, 5, 6]);
    }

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
