//! The labels of the links. Their places do not depend on the messages, so they do not move.
use crate::geometry::{Point, Rect};
use crate::marks::mark::{Group, Role, Target, Text, ink};
use crate::network::content::Network;
use crate::network::layout::{Ring, Way};
use font::Font;

/// More labels would hide the messages. The other links keep their signs, and their controls have
/// the numbers.
const MAX_LABELS: usize = 6;
pub(super) const LINE_HEIGHT: i32 = 14;
const PADDING: i32 = 3;
/// How far along its link a label can be, best first.
const PLACES: [f64; 5] = [0.5, 0.62, 0.38, 0.72, 0.28];
/// A label beside its link leaves this much room for the dots.
const DOT_ROOM: f64 = 11.0;
/// A label is at least this much further from any other link than from its own.
const CLEARANCE: f64 = 6.0;

pub(super) fn of_faults(network: &Network, ring: &Ring, mut taken: Vec<Rect>) -> Vec<Group> {
    let mut groups = Vec::new();
    let of_all = &network.faults.of_all_links;
    if !of_all.is_empty()
        && let Some(area) = corner(ring, block(of_all, Point::default()), &taken)
    {
        taken.push(area);
        groups.push(with_block(Group::new(Role::LinkLabel, 0), ink::STRONG, of_all, area));
    }
    let pairs = network.pairs_within_sides();
    let labels = pairs.iter().flat_map(|pair| network.faults.labels(*pair));
    for ((from, to), lines) in labels.take(MAX_LABELS) {
        let others = pairs.iter().filter(|pair| ![(from, to), (to, from)].contains(pair));
        let others = Vec::from_iter(others.filter_map(|pair| ring.link(*pair)));
        let area =
            ring.link((from, to)).and_then(|link| along(ring, link, &lines, &taken, &others));
        let Some(area) = area else { continue };
        taken.push(area);
        let target = network.editing.offers_links.then_some(Target::Link(from, to));
        let group = Group::new(Role::LinkLabel, from).row(to as usize).target(target);
        groups.push(with_block(group, ink::STRONG, &lines, area));
    }
    groups
}

/// Returns a box of this size in a free corner.
pub(super) fn corner(ring: &Ring, size: Rect, taken: &[Rect]) -> Option<Rect> {
    let (right, bottom) = (ring.area.right(), ring.area.bottom());
    let corners = [(0, 0), (right, 0), (0, bottom), (right, bottom)];
    let areas = corners.map(|(x, y)| ring.moved_inside(Rect { x, y, ..size }));
    areas.into_iter().find(|area| ring.is_free(*area, taken))
}

/// Returns the place of a label beside its link, or else on it. Returns `None` if it would seem to
/// belong to one of the `others`.
fn along(ring: &Ring, link: Way, lines: &[String], taken: &[Rect], others: &[Way]) -> Option<Rect> {
    let (size, right) = (block(lines, link.start), link.direction().to_the_right());
    let aside = right.extent_of(size.width / 2, size.height / 2) + DOT_ROOM;
    let is_clear = |area: &Rect| {
        let own = link.distance_to(area.centre());
        ring.is_free(*area, taken)
            && others.iter().all(|other| other.distance_to(area.centre()) >= own + CLEARANCE)
    };
    let at = |offset| PLACES.map(|it| block(lines, link.point(it).moved(right.times(offset))));
    [aside, -aside, 0.0].into_iter().flat_map(at).find(is_clear)
}

/// Returns the box of some lines of text around a point.
pub(super) fn block(lines: &[String], centre: Point) -> Rect {
    let width = lines.iter().map(|line| Font::BOLD.width(line)).max().unwrap_or(0);
    Rect::around(centre, width / 2 + PADDING, LINE_HEIGHT * lines.len() as i32 / 2 + 1)
}

/// Adds centred lines of text on an opaque box, which hides the links behind them.
pub(super) fn with_block(group: Group, ink: &'static str, lines: &[String], area: Rect) -> Group {
    let mut group = group.rect("link-label__box", area, 8);
    for (row, line) in (0..).zip(lines) {
        let at = Point::new(area.centre().x, area.y + 1 + LINE_HEIGHT * row + LINE_HEIGHT / 2);
        group = group.text(ink, Text::centred(line, Font::BOLD, at));
    }
    group
}
