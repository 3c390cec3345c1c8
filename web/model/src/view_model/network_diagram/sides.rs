//! The outlines of the sides of a partition, and the line between them.
use super::layout::CircleLayout;
use super::{Point, SideVm};
use crate::i18n::{args, keys};
use diagram::context::DiagramContext;
use diagram::partition::partition_sides;

/// Returns the outline of each side of a partition, ordered by lowest node. The list is empty while
/// all nodes are connected.
pub(super) fn sides(context: &DiagramContext, layout: &CircleLayout) -> Vec<SideVm> {
    let groups = partition_sides(context);
    if groups.len() < 2 {
        return Vec::new();
    }
    let side = |(number, group): (usize, &Vec<usize>)| {
        let at = |position: &usize| layout.at[(*position).min(layout.at.len() - 1)];
        let args = args![number = number + 1, nodes = context.node_names(group)];
        SideVm {
            // The nodes are on a circle, so in order they form a convex shape. The path is closed
            // because a zero-length path gets round caps only then.
            outline: polyline(group.iter().map(at)) + "Z",
            width: layout.radius * 2.0 + 2.0 * SIDE_PADDING,
            title: context.fill(keys::PICTURE_RING_SIDE, args),
        }
    };
    groups.iter().enumerate().map(side).collect()
}

/// Returns the path of a zigzag line between two sides, or `None` unless there are exactly two
/// sides with several nodes each.
pub(super) fn divider(context: &DiagramContext, layout: &CircleLayout) -> Option<String> {
    let groups = partition_sides(context);
    let [first, second] = &groups[..] else {
        return None;
    };
    // A single node needs no divider, because it visibly has no links.
    if first.len() == 1 || second.len() == 1 {
        return None;
    }
    let centroid = |group: &[usize]| {
        let at = group.iter().filter_map(|position| layout.at.get(*position));
        let count = group.len().max(1) as f64;
        let (x, y) = at.fold((0.0, 0.0), |(x, y), at| (x + at.x, y + at.y));
        Point::new(x / count, y / count)
    };
    let (a, b) = (centroid(first), centroid(second));
    let length = (b.x - a.x).hypot(b.y - a.y).max(1.0);
    let centre = Point::new((a.x + b.x) / 2.0, (a.y + b.y) / 2.0);
    let towards = Point::new((b.x - a.x) / length, (b.y - a.y) / length);
    // Move the line towards the smaller side.
    let bias = (first.len() as f64 - second.len() as f64) * layout.radius * DIVIDER_BIAS;
    Some(polyline((-TEETH..=TEETH).map(|tooth| {
        let across = bias + if tooth % 2 == 0 { -TOOTH_DEPTH } else { TOOTH_DEPTH };
        centre.offset(towards, across, f64::from(tooth) * TOOTH_WIDTH)
    })))
}

/// The number of teeth on each side of the divider's midpoint.
const TEETH: i32 = 26;
/// The distance between two teeth along the divider.
const TOOTH_WIDTH: f64 = 4.5;
/// How far a tooth extends to each side of the divider.
const TOOTH_DEPTH: f64 = 3.0;
/// How far the divider moves towards the smaller side for each node by which the sides differ, in
/// node radii.
const DIVIDER_BIAS: f64 = 0.2;
/// How far the outline of a side extends beyond its nodes.
const SIDE_PADDING: f64 = 11.0;

/// Returns an SVG path of straight lines through the points.
fn polyline(points: impl Iterator<Item = Point>) -> String {
    let points: Vec<String> = points.map(|point| point.to_string()).collect();
    format!("M{}", points.join("L"))
}
