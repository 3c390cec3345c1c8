//! The count of votes or acknowledgements: a mark or a reason at each node, and the tally.
use super::labels::{LINE_HEIGHT, block, with_block};
use super::{SIGN_RADIUS, sign_place};
use crate::content::counts::{CountColumn, Voter};
use crate::content::style::Tone;
use crate::layout::geometry::{Point, Rect};
use crate::layout::ring::{Ring, nearest};
use crate::marks::mark::{Group, Role, ink, ink_of};
use crate::marks::symbol::Symbol;
use font::Font;

/// The room below the nodes, for two lines that say what is counted and one with the result.
const TALLY_HEIGHT: i32 = 3 * LINE_HEIGHT + 6;
/// The room above and below the nodes, which includes a line for the reasons.
pub(super) const MARGINS: (i32, i32) = (LINE_HEIGHT, LINE_HEIGHT + TALLY_HEIGHT);
const MAX_HEADING_LINES: usize = 2;
const CORNER_GAP: i32 = 4;
const REASON_WIDTH: i32 = 92;
/// A reason that was further from its place would seem to belong to another node.
const MAX_REASON_SHIFT: i32 = 16;

/// The tally is below the nodes if the drawing `has_margins`, and otherwise in its top left corner.
pub(super) fn signs_and_tally(count: &CountColumn, ring: &Ring, has_margins: bool) -> Vec<Group> {
    let mut groups = Vec::new();
    for (node, voter) in &count.voters {
        let Some(centre) = ring.centre(*node) else { continue };
        let (group, at) = (Group::new(Role::Voter, *node), sign_place(ring, centre, false));
        match voter {
            Voter::Counted | Voter::Shared(_) => {
                groups.push(group.circle("check__disc", at, SIGN_RADIUS).symbol(
                    "check__sign",
                    Symbol::CheckMark,
                    at,
                ))
            }
            Voter::Example => groups.push(group.circle("example__disc", at, SIGN_RADIUS)),
            Voter::Words(..) => {}
        }
    }
    let mut top = if has_margins { ring.area.bottom() - TALLY_HEIGHT } else { CORNER_GAP };
    let mut add = |role, ink, lines: &[String]| {
        let centred = block(lines, ring.area.centre());
        let area = Rect { x: if has_margins { centred.x } else { CORNER_GAP }, y: top, ..centred };
        if ring.is_free(area, &[]) {
            top = area.bottom();
            groups.push(with_block(Group::new(role, 0), ink, lines, area));
        }
    };
    let mut heading = Font::BOLD.wrap(&count.heading.join(" "), ring.area.width - LINE_HEIGHT);
    heading.truncate(MAX_HEADING_LINES);
    add(Role::Heading, ink::SOFT, &heading);
    if let Some(verdict) = &count.verdict {
        add(Role::Result, ink_of(verdict.tone), &[verdict.lines.join(" · ")]);
    }
    groups
}

/// Says above or below each node why it is not counted, where there is room.
pub(super) fn reasons(count: &CountColumn, ring: &Ring, mut taken: Vec<Rect>) -> Vec<Group> {
    let mut groups = Vec::new();
    for (node, voter) in &count.voters {
        let (Voter::Words(words, tone), Some(centre)) = (voter, ring.centre(*node)) else {
            continue;
        };
        let lines = Font::BOLD.wrap(words, REASON_WIDTH);
        let distance = ring.reach() + block(&lines, centre).height / 2 + 1;
        let outwards = if centre.y > ring.area.centre().y { distance } else { -distance };
        let area = [outwards, -outwards].into_iter().find_map(|dy| {
            let wanted = ring.moved_inside(block(&lines, Point::new(centre.x, centre.y + dy)));
            nearest(wanted, MAX_REASON_SHIFT, |it| ring.is_free(it, &taken))
        });
        if let (Some(area), false) = (area, lines.is_empty()) {
            taken.push(area);
            let ink = if *tone == Tone::Neutral { ink::SOFT } else { ink_of(*tone) };
            groups.push(with_block(Group::new(Role::Voter, *node), ink, &lines, area));
        }
    }
    groups
}
