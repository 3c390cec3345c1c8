//! The labels of the links. Their places do not depend on the messages, so they do not move.
use super::links;
use crate::content::network::Network;
use crate::content::network::faults::Label;
use crate::layout::geometry::{Point, Rect};
use crate::layout::ring::{Ring, Way, nearest};
use crate::marks::mark::{Group, Role, Target, Text, ink};
use font::Font;

/// More labels would hide the messages. The other links keep their signs, and their controls have
/// the numbers.
const MAX_LABELS: usize = 6;
pub(super) const LINE_HEIGHT: i32 = 14;
const PADDING: i32 = 3;
/// The horizontal and the vertical room that a label leaves to the chips on its link.
const CHIP_ROOM: (i32, i32) = (34, 20);
const DOT_ROOM: (i32, i32) = (12, 12);
/// How far a label moves from the middle of its link to leave that room.
const MAX_DISTANCE: i32 = 110;

pub(super) fn of_faults(network: &Network, ring: &Ring, mut taken: Vec<Rect>) -> Vec<Group> {
    let mut groups = Vec::new();
    if let Some(label) = &network.faults.of_all_links {
        let lines = lines(label);
        let corner = ring.moved_inside(block(&lines, Point::default()));
        if let Some(area) = nearest(corner, ring.area.width, |it| ring.is_free(it, &taken)) {
            taken.push(area);
            groups.push(with_block(Group::new(Role::LinkLabel, 0), ink::STRONG, &lines, area));
        }
    }
    let pairs = network.pairs_within_sides();
    let labels = pairs.iter().flat_map(|pair| network.faults.labels(*pair));
    let on_demand = links::drawn_on_demand(network);
    let drawn = pairs.iter().filter(|it| !on_demand.contains(it)).filter_map(|it| ring.link(*it));
    let links = Vec::from_iter(drawn.flat_map(|link| ring.between_nodes(link).samples()));
    for ((from, to), label) in labels.take(MAX_LABELS) {
        let lines = lines(&label);
        let area =
            ring.link((from, to)).and_then(|link| beside(ring, link, &lines, &taken, &links));
        let Some(area) = area else { continue };
        taken.push(area);
        let is_cut = network.faults.cuts.contains(&(from, to));
        let target = network.editing.offers_links.then_some(Target::Link(from, to));
        let group = Group::new(Role::LinkLabel, from).row(to as usize).target(target);
        groups.push(with_block(group, if is_cut { ink::BAD } else { ink::STRONG }, &lines, area));
    }
    groups
}

fn lines(label: &Label) -> Vec<String> {
    [std::slice::from_ref(&label.link), &label.notes].concat()
}

/// Returns the place of a label near the middle of its link. If possible, it is out of the chips'
/// way, and on no other link, to which it would seem to belong.
fn beside(
    ring: &Ring,
    link: Way,
    lines: &[String],
    taken: &[Rect],
    links: &[Rect],
) -> Option<Rect> {
    let wanted = block(lines, ring.dot_way(link).point(0.5));
    let own = Vec::from_iter(ring.between_nodes(link).samples());
    let attempts = [
        (CHIP_ROOM, links, MAX_DISTANCE),
        (DOT_ROOM, links, MAX_DISTANCE),
        (DOT_ROOM, &[], MAX_DISTANCE),
        ((0, 0), &[], ring.area.width),
    ];
    attempts.into_iter().find_map(|((x, y), links, distance)| {
        let is_clear = |area: Rect, of: &[Rect]| !of.iter().any(|it| it.overlaps(area));
        nearest(wanted, distance, |area| {
            ring.is_free(area, taken) && is_clear(area.grown(x, y), &own) && is_clear(area, links)
        })
    })
}

/// Returns the box of some lines of text around a point.
pub(super) fn block(lines: &[String], centre: Point) -> Rect {
    let width = lines.iter().map(|line| Font::BOLD.width(line)).max().unwrap_or(0);
    Rect::around(centre, width / 2 + PADDING, LINE_HEIGHT * lines.len() as i32 / 2 + 1)
}

/// Adds centred lines of text on an opaque box, which hides the links behind them.
pub(super) fn with_block(group: Group, ink: &'static str, lines: &[String], area: Rect) -> Group {
    let mut group = group.rect("link-label__box", area, 4);
    for (row, line) in (0..).zip(lines) {
        let at = Point::new(area.centre().x, area.y + 1 + LINE_HEIGHT * row + LINE_HEIGHT / 2);
        group = group.text(ink, Text::centred(line, Font::BOLD, at));
    }
    group
}
