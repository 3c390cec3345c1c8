//! The words beside the nodes if the network has the whole pane, and the label of a timer.
use super::ballots::{DENIED, with_cross};
use super::labels::{block, corner};
use crate::content::labels;
use crate::geometry::vector::Vector;
use crate::geometry::{Point, Rect};
use crate::logs::marks::head::word;
use crate::marks::mark::{Group, Role, Shape, Target, Text, ink};
use crate::network::content::Network;
use crate::network::content::head::{Line, Slots};
use crate::network::content::node::Node;
use crate::network::layout::{HEAD_LINE, Ring};
use font::Font;

/// The greatest width of a slot with the gap after it, and that gap.
const SLOT_STEP: i32 = 27;
const SLOT_GAP: i32 = 3;
const SLOT_HEIGHT: i32 = 16;
/// Narrower slots have only the numbers of their voters.
const MIN_STEP_FOR_NAMES: i32 = 21;
/// More than any row has, so that each slot of a node has a number of its own.
const SLOTS_PER_ROW: usize = 100;
/// The width for the name of a half of a joint configuration. It is fixed, so that both rows of
/// slots start together.
const HALF_WIDTH: i32 = 28;
/// The width for the sign before some words, and the radius of a sample timer.
const SIGN_WIDTH: i32 = 16;
const SAMPLE_RADIUS: i32 = 4;

/// The room for one line of a head.
#[derive(Clone, Copy)]
struct Row<'a> {
    node: &'a Node,
    /// The centre of the node.
    centre: Point,
    area: Rect,
    number: usize,
}

impl Row<'_> {
    /// Returns where the centre line of something of this width starts. It is as near to the node
    /// as the row allows.
    fn start(self, width: i32) -> Point {
        let x = (self.centre.x - width / 2).min(self.area.right() - width).max(self.area.x);
        Point::new(x, self.area.centre().y)
    }

    /// Returns the first of the `wordings` that fits after an indent.
    fn text(self, wordings: &[String], font: Font, indent: i32) -> Option<Text> {
        let words = wordings.iter().find(|it| indent + font.width(it) <= self.area.width)?;
        let start = self.start(indent + font.width(words));
        Some(Text::start(words, font, Point::new(start.x + indent, start.y)))
    }

    fn group(self, role: Role) -> Group {
        let id = self.node.id;
        Group::new(role, id).row(self.number).hue(self.node.hue).target(Some(Target::Node(id)))
    }
}

pub(super) fn draw(network: &Network, ring: &Ring) -> Vec<Group> {
    let mut groups = Vec::new();
    for ((node, (_, centre)), area) in network.nodes.iter().zip(&ring.nodes).zip(&ring.heads) {
        let Some(head) = &node.head else { continue };
        let lines = head.lines((area.height / HEAD_LINE) as usize);
        // A head above its node stands on it.
        let is_above = area.bottom() <= centre.y;
        let top = if is_above { area.bottom() - HEAD_LINE * lines.len() as i32 } else { area.y };
        for (number, line) in lines.iter().enumerate() {
            let area = Rect { y: top + HEAD_LINE * number as i32, height: HEAD_LINE, ..*area };
            let row = Row { node, centre: *centre, area, number };
            match line {
                Line::Slots(slots) => groups.extend(draw_slots(slots, row)),
                _ => groups.extend(draw_words(line, row)),
            }
        }
    }
    groups
}

fn draw_words(line: &Line, row: Row) -> Option<Group> {
    let group = row.group(Role::Head);
    match line {
        Line::Role(role) => {
            let in_font = |font| row.text(std::slice::from_ref(&role.text), font, 0);
            let text = in_font(Font::CELL).or_else(|| in_font(Font::BOLD))?;
            let role = word(Role::Head, row.node.id, role, ink::STRONG, text);
            Some(Group { target: role.target.or(group.target), ..role.row(row.number) })
        }
        Line::Status { words, is_lit } => {
            let text = row.text(std::slice::from_ref(words), Font::BOLD, 0)?;
            Some(if *is_lit { group.lit_text(text) } else { group.text(ink::STRONG, text) })
        }
        Line::Votes(wordings) => Some(group.text(ink::SOFT, row.text(wordings, Font::PLAIN, 0)?)),
        Line::Denials(wordings) => {
            let text = row.text(wordings, Font::PLAIN, SIGN_WIDTH)?;
            let sign = Point::new(text.area.x - SIGN_WIDTH / 2 - 1, row.area.centre().y);
            Some(with_cross(group.variant(DENIED).text(ink::SOFT, text), sign))
        }
        Line::Slots(_) => None,
    }
}

fn draw_slots(slots: &Slots, row: Row) -> Vec<Group> {
    let indent = if slots.half.is_empty() { 0 } else { HALF_WIDTH };
    let count = slots.needed.max(1) as i32;
    let step = SLOT_STEP.min((row.area.width - indent + SLOT_GAP) / count);
    let start = row.start(indent + step * count - SLOT_GAP);
    let has_names = step >= MIN_STEP_FOR_NAMES;
    let mut groups = Vec::new();
    if indent > 0 {
        let half = Text::start(&slots.half, Font::PLAIN, start);
        groups.push(row.group(Role::Head).text(ink::SOFT, half));
    }
    for at in 0..slots.needed {
        let x = start.x + indent + step * at as i32;
        let area = Rect::new(x, start.y - SLOT_HEIGHT / 2, step - SLOT_GAP, SLOT_HEIGHT);
        let group = row.group(Role::Slot).row(row.number * SLOTS_PER_ROW + at);
        let Some(voter) = slots.voters.get(at) else {
            groups.push(group.rect("vote-slot__box is-empty", area, 4));
            continue;
        };
        let name = if has_names { labels::node(*voter) } else { voter.to_string() };
        let (group, name) =
            (group.rect("vote-slot__box", area, 4), Text::centred(name, Font::BOLD, area.centre()));
        groups.push(if name.area.width < area.width {
            group.text("vote-slot__voter", name)
        } else {
            group
        });
    }
    groups
}

/// Names the first election timer that has room for a label on its outside, or else has the label
/// in a corner. A small copy of the timer shows what the label is about.
pub(super) fn timer_label(network: &Network, ring: &Ring, taken: &[Rect]) -> Option<Group> {
    let (words, timers) = (network.timer_label.as_ref()?, &network.movement.timers);
    let size = block(std::slice::from_ref(words), Point::default()).grown(SIGN_WIDTH / 2, 0);
    let taken = [taken, &ring.heads].concat();
    let at_node = |&(node, _): &(u64, _)| {
        let centre = ring.centre(node)?;
        let outwards = Vector::towards(ring.area.centre(), centre);
        let is_outside = |area: &Rect| {
            Vector::between(centre, area.centre()).dot(outwards) >= 0.0 && ring.is_off_links(*area)
        };
        let mut areas = ring.places_at(centre, (size.width / 2, size.height / 2), &taken);
        Some((node, areas.find(is_outside)?))
    };
    let in_corner = || Some((timers.first()?.0, corner(ring, size, &taken)?));
    let (node, area) = timers.iter().find_map(at_node).or_else(in_corner)?;
    let centre = Point::new(area.x + SIGN_WIDTH / 2 + 1, area.centre().y);
    let start = Point::new(area.x + SIGN_WIDTH + 2, centre.y);
    let group = Group::new(Role::Key, node)
        .rect("node-ground", area, 0)
        .circle("badge__ring", centre, SAMPLE_RADIUS)
        .with("badge__timer", Shape::Arc { centre, radius: SAMPLE_RADIUS, degrees: 240 });
    Some(group.text(ink::SOFT, Text::start(words, Font::PLAIN, start)))
}
