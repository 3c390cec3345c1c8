//! The line below the nodes that counts the acknowledgements or the confirmations.
use super::labels::{LINE_HEIGHT, block, with_block};
use crate::content::counts::CountColumn;
use crate::geometry::Point;
use crate::marks::mark::{Group, Role, ink, ink_of};
use crate::network::layout::Ring;

/// The room that the line needs.
pub(super) const HEIGHT: i32 = LINE_HEIGHT + 8;

/// Returns the line with as much of its heading as fits.
pub(super) fn line(count: &CountColumn, ring: &Ring) -> Option<Group> {
    let centre = Point::new(ring.area.centre().x, ring.area.bottom() - HEIGHT / 2);
    let results = count.verdict.as_ref().map_or(&[][..], |verdict| &verdict.lines);
    let ink = count.verdict.as_ref().map_or(ink::SOFT, |verdict| ink_of(verdict.tone));
    (1..=count.heading.len()).rev().find_map(|kept| {
        let line = [[&[count.heading[..kept].join(" ")], results].concat().join(" · ")];
        let area = block(&line, centre);
        let group = Group::new(Role::Result, 0).title(&count.description);
        ring.is_free(area, &[]).then(|| with_block(group, ink, &line, area))
    })
}
