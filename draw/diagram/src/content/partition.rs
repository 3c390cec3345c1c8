//! The order and the shade of the nodes during a partition.
use crate::context::Context;
use crate::context::sides::connected_groups;
use raft_core::NodeId;

/// Returns the nodes on each side, as indexes into `context.run.nodes`. A connected network has a
/// single side.
pub(crate) fn partition_sides(context: &Context) -> Vec<Vec<usize>> {
    let ids: Vec<NodeId> = context.run.nodes.iter().map(|node| node.id).collect();
    connected_groups(&ids, &context.run.cuts)
}

/// Returns whether a node is shaded, in its lane and in the network. The shade would answer a
/// question about the quorum.
pub(crate) fn is_shaded(context: &Context, node: NodeId) -> bool {
    context.disclosure.verdicts && context.run.impairments.without_quorum.contains(&node)
}

/// With more sides, finding their best order would take too long.
const MAX_ORDERED_SIDES: usize = 9;

/// Returns the nodes in the order of the lanes and of the ring. If each side is a run of neighbours
/// around the ring, that is their usual order. Otherwise the sides follow each other, and as many
/// nodes as possible keep their places.
pub(crate) fn node_order(sides: &[Vec<usize>]) -> Vec<usize> {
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
