//! Fills a whole pane with the ring, and reserves a box beside each node for its head.
//!
//! The result depends only on the pane and on the number of nodes, so nothing moves during a run.
use super::{INSET, LARGE_DISTANCE, LARGE_RADIUS, Ring, Way, least_distance, places};
use crate::geometry::scale::Scale;
use crate::geometry::{PaneSize, Point, Rect};
use crate::request::Audience;
use raft_core::NodeId;

/// The height of one line of a head.
pub(crate) const HEAD_LINE: i32 = 18;
/// The width and the height of a head with all of its lines, and of one for a phone.
const FULL_HEAD: (i32, i32) = (120, 4 * HEAD_LINE);
const SHORT_HEAD: (i32, i32) = (88, 2 * HEAD_LINE);
/// The horizontal or vertical distance from a node's centre to its head, which clears its signs.
const HEAD_DISTANCE: i32 = LARGE_RADIUS + INSET;
/// The space between a head and the side of the pane.
const EDGE: i32 = 3;
/// With this margin above the top node, its head can be beside it and still above its links.
const LIFT: i32 = 24;
/// The margins above and below the ring take at most this many percent of the height.
const MAX_MARGINS: i32 = 40;
/// Largest first. From 160%, the smallest text has 19 px.
const SCALES: [i32; 10] = [300, 250, 225, 200, 175, 160, 150, 135, 117, 100];
const MAX_SCALE_AT_DESK: i32 = 160;
/// The drawing is not enlarged so far that it is lower than this.
const MIN_ENLARGED_HEIGHT: i32 = 280;
/// Neighbours that are this far apart have room for any chip between them. Only a cluster of at
/// most this many nodes gets that room, because the text of a larger one would be too small.
const ROOM_FOR_CHIPS: (f64, usize) = (145.0, 5);
/// Neighbours that are this far apart still have room for the arrow of a vote.
const ROOM_FOR_ARROW: f64 = 90.0;

impl Ring {
    /// Returns the largest ring whose nodes all have a head, or `None` if the pane is too small.
    pub(crate) fn with_heads(
        ids: &[NodeId],
        size: PaneSize,
        audience: Audience,
    ) -> Option<(Scale, Self)> {
        let at = |scale: Scale, head, distance| {
            let area = Rect::new(0, 0, scale.undo(size.width), scale.undo(size.height));
            Some((scale, arrange(ids, area, head, distance)?))
        };
        let is_allowed = |scale: &Scale| {
            (audience != Audience::Desk || scale.0 <= MAX_SCALE_AT_DESK)
                && scale.undo(size.height) >= MIN_ENLARGED_HEIGHT
        };
        let (wide, max_nodes) = ROOM_FOR_CHIPS;
        let distance = if ids.len() <= max_nodes { wide } else { LARGE_DISTANCE };
        let mut scales = SCALES.into_iter().map(Scale).filter(is_allowed);
        scales
            .find_map(|scale| at(scale, FULL_HEAD, distance))
            .or_else(|| at(Scale::ONE, FULL_HEAD, ROOM_FOR_ARROW))
            .or_else(|| at(Scale::ONE, SHORT_HEAD, distance))
            .or_else(|| at(Scale::ONE, SHORT_HEAD, ROOM_FOR_ARROW))
    }

    /// Returns whether an area is clear of the links between neighbours, which enclose all others.
    pub(crate) fn is_off_links(&self, area: Rect) -> bool {
        let ends = self.nodes.iter().zip(self.nodes.iter().cycle().skip(1));
        let mut samples = ends.flat_map(|(a, b)| Way { start: a.1, end: b.1 }.samples());
        !samples.any(|it| it.overlaps(area))
    }

    /// Returns the first free box of this size on the outside of a node. In a wide ring, a place
    /// beside the node comes before one above or below it.
    fn place_of_head(&self, node: Point, size: (i32, i32), is_wide: bool) -> Option<Rect> {
        let (width, height) = size;
        let middle = self.area.centre();
        let outwards = Point::new(
            if node.x >= middle.x { 1 } else { -1 },
            if node.y > middle.y { 1 } else { -1 },
        );
        let (beside, beyond) = (HEAD_DISTANCE + width / 2, HEAD_DISTANCE + height / 2);
        // Most heads have two lines, which this puts level with the node.
        let level = (height / 2 - HEAD_LINE) * outwards.y;
        let mut offsets = [(beside, level), (beside, height / 2), (0, beyond), (width / 2, beyond)];
        if !is_wide {
            offsets.rotate_left(2);
        }
        let areas = offsets.map(|(x, y)| {
            let centre = Point::new(node.x + x * outwards.x, node.y + y * outwards.y);
            self.moved_inside(Rect::around(centre, width / 2, height / 2))
        });
        let around =
            |(_, centre): &(NodeId, Point)| Rect::around(*centre, HEAD_DISTANCE, HEAD_DISTANCE);
        let taken = Vec::from_iter(self.nodes.iter().map(around).chain(self.heads.clone()));
        areas.into_iter().find(|area| self.is_free(*area, &taken) && self.is_off_links(*area))
    }
}

/// Returns a ring in `area` whose neighbours are at least `distance` apart, with heads of this
/// size. The margins for the heads are at the sides if the area is wide, and otherwise at the top
/// and the bottom.
fn arrange(ids: &[NodeId], area: Rect, head: (i32, i32), distance: f64) -> Option<Ring> {
    let (width, height) = head;
    let has_bottom_node = ids.len().is_multiple_of(2);
    let below = |top| if has_bottom_node { top } else { 0 };
    let margins = [
        (width, LIFT, below(LIFT)),
        (width, height, below(height)),
        (width / 2, height, height),
        (0, height, height),
    ];
    let leaves_room =
        |(_, top, bottom): &(i32, i32, i32)| 100 * (top + bottom) <= MAX_MARGINS * area.height;
    margins.into_iter().filter(leaves_room).find_map(|(side, top, bottom)| {
        let room = Rect::new(side, top, area.width - 2 * side, area.height - top - bottom);
        let centres = places(ids.len(), room.grown(-HEAD_DISTANCE - EDGE, -HEAD_DISTANCE));
        if least_distance(&centres) < distance {
            return None;
        }
        let nodes = ids.iter().copied().zip(centres.clone()).collect();
        let mut ring = Ring { area, radius: LARGE_RADIUS, nodes, heads: Vec::new() };
        for centre in centres {
            ring.heads.push(ring.place_of_head(centre, head, side == width)?);
        }
        Some(ring)
    })
}
