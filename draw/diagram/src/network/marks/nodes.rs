//! The nodes, with the signs and the tags that are attached to them.
use super::NodeOptionVm;
use super::labels::{block, with_block};
use super::stage;
use crate::content::style::RoleStyle;
use crate::geometry::{Point, Rect};
use crate::logs::marks::head::disc;
use crate::marks::mark::{Group, Role, Target, Text};
use crate::marks::symbol::Symbol;
use crate::network::content::Network;
use crate::network::content::node::Node;
use crate::network::layout::{LARGE_RADIUS, Ring};
use font::Font;
use sorting::SortWithKey;

/// The radius of a sign: a term, the letter of a side, or a check mark.
const SIGN_RADIUS: i32 = 8;
/// The least horizontal and vertical distance from a node's centre to that of a sign.
const MIN_SIGN_DISTANCE: i32 = 17;
/// The width of the band around the selected node.
const SELECTION_WIDTH: i32 = 3;
/// From this radius, a disc has its name in large type.
const MIN_RADIUS_OF_LARGE_NAME: i32 = 17;
const LARGE_NAME: Font = Font { size: 16, is_bold: true };
/// How far the name is above the centre of a disc with two lines, and the second line below it.
const LINE_OFFSETS: (i32, i32) = (8, 8);
/// The second line is off the centre, where the disc is narrower.
const MAX_STATE_WIDTH: i32 = 2 * LARGE_RADIUS - 6;
const TAG_PADDING: i32 = 3;

pub(super) fn discs(network: &Network, ring: &Ring) -> Vec<Group> {
    let discs = placed(network, ring).map(|(node, centre)| draw_node(network, node, centre, ring));
    let term = placed(network, ring).find_map(|(node, centre)| term_target(node, centre, ring));
    discs.chain(term).collect()
}

pub(super) fn options(network: &Network, ring: &Ring) -> Vec<NodeOptionVm> {
    let option = |(node, centre): (&Node, Point)| {
        Some(NodeOptionVm {
            node: node.id,
            centre,
            radius: ring.reach() + SELECTION_WIDTH,
            is_selected: node.is_selected,
            summary: node.head.as_ref()?.summary.clone(),
        })
    };
    placed(network, ring).filter_map(option).collect()
}

fn placed<'a>(network: &'a Network, ring: &'a Ring) -> impl Iterator<Item = (&'a Node, Point)> {
    network.nodes.iter().zip(ring.nodes.iter().map(|(_, centre)| *centre))
}

/// Returns the second line of a node's disc, if it has room for one. Beside a head, which leaves no
/// room for a badge, a long term is only its number.
fn state_inside(node: &Node, ring: &Ring) -> Option<String> {
    let fits = |words: &String| Font::PLAIN.width(words) <= MAX_STATE_WIDTH;
    let number = ring.has_heads().then(|| node.term.to_string());
    let mut wordings = [node.state.clone()].into_iter().chain(number);
    wordings.find(fits).filter(|_| ring.radius == LARGE_RADIUS)
}

/// Returns the area in which a click asks why a node has its term. Only the selected node has one,
/// because the first click on a disc is meant to select it.
fn term_target(node: &Node, centre: Point, ring: &Ring) -> Option<Group> {
    let term =
        &node.head.as_ref().filter(|_| node.is_selected && node.style != RoleStyle::Down)?.term;
    let half_width = Font::PLAIN.width(&state_inside(node, ring)?) / 2;
    let ends =
        [-half_width, half_width].map(|dx| Point::new(centre.x + dx, centre.y + LINE_OFFSETS.1));
    let group = Group::new(Role::Value, node.id).title(&term.definition);
    Some(group.watching(Some(term.watch?)).line("term-target", ends.to_vec()))
}

fn draw_node(network: &Network, node: &Node, centre: Point, ring: &Ring) -> Group {
    let mut group = Group::new(Role::Node, node.id)
        .variant(node.style.class())
        .hue(node.hue)
        .title(&node.title)
        .target(Some(Target::Node(node.id)));
    let ground = if node.is_selected { "node-ground is-selected" } else { "node-ground" };
    group = group.circle(ground, centre, ring.reach() + SELECTION_WIDTH);
    if network.movement.timers.iter().any(|(id, _)| *id == node.id) {
        group = group.circle("badge__ring", centre, stage::timer_radius(ring));
    }
    group.marks.extend(disc(node.style, node.hue, centre, ring.radius, false).marks);
    if let Some(state) = state_inside(node, ring) {
        let [above, below] =
            [-LINE_OFFSETS.0, LINE_OFFSETS.1].map(|dy| Point::new(centre.x, centre.y + dy));
        return group
            .text("badge__label", Text::centred(&node.name, LARGE_NAME, above))
            .text("badge__state", Text::centred(state, Font::PLAIN, below));
    }
    // As in a lane, a name that does not fit loses its `n`, and is then left out.
    let font = if ring.radius >= MIN_RADIUS_OF_LARGE_NAME { LARGE_NAME } else { Font::BOLD };
    let names = [&node.name[..], &node.name[1..]].map(|name| Text::centred(name, font, centre));
    match names.into_iter().find(|it| it.area.width <= 2 * ring.radius - 4) {
        Some(name) => group.text("badge__label", name),
        None => group,
    }
}

/// Returns the signs at the rim of each node: its term if the disc has no room for that, and either
/// the letter of its side or its check mark in a count.
pub(super) fn signs(network: &Network, ring: &Ring) -> Vec<Group> {
    let counted = network.count.as_ref().map(|count| count.marked()).unwrap_or_default();
    let mut groups = Vec::new();
    for (node, centre) in placed(network, ring) {
        let [first, second] = sign_places(ring, centre);
        let is_down = node.style == RoleStyle::Down;
        let has_badge = state_inside(node, ring).is_none() && !is_down;
        if has_badge {
            groups.push(term_badge(node, first, centre, ring));
        }
        let at = if has_badge { second } else { first };
        if let Some((_, letter)) = network.editing.sides.iter().find(|(id, _)| *id == node.id) {
            let group = Group::new(Role::Side, node.id)
                .target(Some(Target::Node(node.id)))
                .rect("letter__box", Rect::around(at, SIGN_RADIUS, SIGN_RADIUS), 4)
                .text("letter__text", Text::centred(*letter, Font::BOLD, at));
            groups.push(group);
        } else if counted.contains(&node.id) {
            let group = Group::new(Role::Voter, node.id).circle("check__disc", at, SIGN_RADIUS);
            groups.push(group.symbol("check__sign", Symbol::CheckMark, at));
        }
    }
    groups
}

/// Returns the centres of two signs at a node. The first is on the outside, where no link is.
fn sign_places(ring: &Ring, node: Point) -> [Point; 2] {
    let (middle, distance) = (ring.area.centre(), MIN_SIGN_DISTANCE.max(ring.radius));
    let dx = if node.x >= middle.x { distance } else { -distance };
    let dy = if node.y > middle.y { distance } else { -distance };
    [dx, -dx].map(|dx| Point::new(node.x + dx, node.y + dy))
}

/// The badge of a long term grows away from its node.
fn term_badge(node: &Node, at: Point, centre: Point, ring: &Ring) -> Group {
    let term = node.term.to_string();
    let half_width = SIGN_RADIUS.max(Font::BOLD.width(&term) / 2 + 3);
    let x = at.x + (at.x - centre.x).signum() * (half_width - SIGN_RADIUS);
    let area = ring.moved_inside(Rect::around(Point::new(x, at.y), half_width, SIGN_RADIUS));
    Group::new(Role::TermBadge, node.id)
        .hue(node.hue)
        .title(&node.title)
        .target(Some(Target::Node(node.id)))
        .rect("cell__tab", area, 4)
        .text("cell__term is-on-tab", Text::centred(term, Font::BOLD, area.centre()))
}

/// Attaches to each node the longest of its tags that has room. The roles come before the faults.
pub(super) fn tags(network: &Network, ring: &Ring, mut taken: Vec<Rect>) -> Vec<Group> {
    let mut nodes = Vec::from_iter(placed(network, ring));
    nodes.sort_with_key(|(node, _)| match node.style {
        RoleStyle::Candidate | RoleStyle::PreCandidate => 0,
        RoleStyle::Leader => 1,
        RoleStyle::Follower | RoleStyle::Learner | RoleStyle::Down => 2,
    });
    let mut groups = Vec::new();
    for (node, centre) in nodes {
        let down = [vec![node.state.clone()]];
        let says_down = node.style == RoleStyle::Down && state_inside(node, ring).is_none();
        let tags = if says_down { &down[..] } else { &node.tags };
        let place = |lines: &Vec<String>| {
            let size = block(lines, centre).grown(TAG_PADDING, 0);
            ring.places_at(centre, (size.width / 2, size.height / 2), &taken).next()
        };
        let Some((lines, area)) = tags.iter().find_map(|lines| Some((lines, place(lines)?))) else {
            continue;
        };
        taken.push(area);
        let group = Group::new(Role::Tag, node.id)
            .variant(node.style.class())
            .hue(node.hue)
            .target(Some(Target::Node(node.id)));
        groups.push(with_block(group, "node-tag__text", lines, area));
    }
    groups
}
