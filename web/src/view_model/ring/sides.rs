//! The sides of a partition: nodes that can reach each other, directly or through others, are on the same side.
use super::places::Places;
use super::{Point, SideVm};
use crate::i18n::args;
use crate::view_model::moment::Moment;
use raft_core::NodeId;

/// The sides of a partitioned network, in order of their lowest node; empty while all nodes are connected.
pub(super) fn sides(moment: &Moment, places: &Places) -> Vec<SideVm> {
    let groups = groups(moment);
    if groups.len() < 2 {
        return Vec::new();
    }
    let side = |(number, group): (usize, &Vec<usize>)| {
        let at = |place: &usize| places.at[(*place).min(places.at.len() - 1)];
        let args = args![number = number + 1, nodes = moment.names(group)];
        SideVm {
            // Nodes are on a ring, so in order they form a convex shape. A path without length has round caps only if it is closed.
            outline: path(group.iter().map(at)) + "Z",
            width: places.radius * 2.0 + 22.0,
            title: moment.fill("picture.ring.side", args),
        }
    };
    groups.iter().enumerate().map(side).collect()
}

/// The line between two sides: jagged, halfway between them.
pub(super) fn cut(moment: &Moment, places: &Places) -> Option<String> {
    let groups = groups(moment);
    let [first, second] = &groups[..] else {
        return None;
    };
    // A single node is visibly separate: no link leads to it.
    if first.len() == 1 || second.len() == 1 {
        return None;
    }
    let middle = |group: &[usize]| {
        let at = group.iter().filter_map(|place| places.at.get(*place));
        let count = group.len().max(1) as f64;
        let (x, y) = at.fold((0.0, 0.0), |(x, y), at| (x + at.x, y + at.y));
        Point::new(x / count, y / count)
    };
    let (a, b) = (middle(first), middle(second));
    let length = (b.x - a.x).hypot(b.y - a.y).max(1.0);
    let centre = Point::new((a.x + b.x) / 2.0, (a.y + b.y) / 2.0);
    let towards = Point::new((b.x - a.x) / length, (b.y - a.y) / length);
    // Closer to the smaller side.
    let off = (first.len() as f64 - second.len() as f64) * places.radius * 0.2;
    Some(path((-TEETH..=TEETH).map(|tooth| {
        let across = off + if tooth % 2 == 0 { -3.0 } else { 3.0 };
        centre.moved(towards, across, f64::from(tooth) * TOOTH)
    })))
}

/// Teeth of the line on either side of its middle, and their width.
const TEETH: i32 = 26;
const TOOTH: f64 = 4.5;

/// The positions of the nodes on each side; a single side if the network is whole.
pub fn groups(moment: &Moment) -> Vec<Vec<usize>> {
    let ids: Vec<NodeId> = moment.nodes.iter().map(|node| node.id).collect();
    connected_groups(&ids, &moment.cuts)
}

/// Groups of nodes that are connected in at least one direction, directly or through others.
fn connected_groups(ids: &[NodeId], cuts: &[(NodeId, NodeId)]) -> Vec<Vec<usize>> {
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

/// Straight lines through the points.
fn path(points: impl Iterator<Item = Point>) -> String {
    let points: Vec<String> = points.map(|point| point.to_string()).collect();
    format!("M{}", points.join("L"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_open_direction_keeps_two_nodes_together() {
        let cut = |pairs: &[(u64, u64)]| connected_groups(&[1, 2, 3], pairs);
        assert_eq!(cut(&[(1, 2)]), [vec![0, 1, 2]]);
        assert_eq!(cut(&[(1, 2), (2, 1)]), [vec![0, 1, 2]]);
        let alone = [(1, 2), (2, 1), (1, 3), (3, 1)];
        assert_eq!(cut(&alone), [vec![0], vec![1, 2]]);
        assert_eq!(cut(&alone[..3]), [vec![0, 1, 2]]);
    }
}
