//! The left part of a lane: the node's disc, its role, its term, its status and its values.
use super::captions;
use super::placed::Placed;
use crate::content::style::{Hue, RoleStyle};
use crate::content::values::Value;
use crate::geometry::{Point, Rect};
use crate::logs::content::picture::Picture;
use crate::logs::layout::Layout;
use crate::logs::layout::words::KEY_WIDTH;
use crate::logs::vm::RingVm;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Shape, Target, Text, ink};
use font::Font;

/// The distance from a disc to the ring of its election timer.
const RING_GAP: i32 = 2;
/// The space between two words on one line of a head.
const WORD_GAP: i32 = 7;
/// The extra space between a status and the values, if one of its wordings is short enough.
const STATUS_MARGIN: i32 = 3;
/// The least space after a value, which its highlight and the shelf need.
const VALUE_MARGIN: i32 = 3;
/// The width of the icon before a value.
const SAMPLE_WIDTH: i32 = 10;

pub(crate) fn draw(canvas: &mut Canvas, placed: Placed) {
    let (head, words, rows) = (&placed.lane.head, &placed.layout.words, placed.rows);
    let (centre, radius) = (Point::new(words.disc_x, rows.disc), words.disc_radius);
    let hue = placed.picture.palette.hue(head.current_term);
    let mut node = disc(head.style, hue, centre, radius, head.timer.is_some());
    // If the name does not fit in the disc, drop its `n`. If it still does not fit, omit it.
    let font = if placed.is_narrow() { Font::BOLD } else { Font::TITLE };
    let names = [&head.name[..], &head.name[1..]].map(|name| Text::centred(name, font, centre));
    if let Some(name) = names.into_iter().find(|it| it.area.width <= 2 * radius - 4) {
        node = node.text("badge__label", name);
    }
    canvas.add(node);

    let (role, term) = role_and_term(placed);
    canvas.add(word(Role::Head, 0, &head.role, ink::STRONG, role));
    canvas.add(word(Role::Head, 1, &head.term, ink::SOFT, term));
    draw_values(canvas, placed);
}

fn role_and_term(placed: Placed) -> (Text, Text) {
    let (head, x, rows) = (&placed.lane.head, placed.layout.words.head_x, placed.rows);
    // Chinese glyphs fill their whole line, so larger ones would touch the term.
    let font = if head.role.text.is_ascii() { Font::TITLE } else { Font::BOLD };
    let role = Text::start(&head.role.text, font, Point::new(x, rows.role));
    let at = match rows.term {
        Some(y) => Point::new(x, y),
        None => Point::new(role.area.right() + WORD_GAP, rows.role),
    };
    (role, Text::start(&head.term.text, Font::PLAIN, at))
}

/// Returns the disc of a node. A leader is filled, a candidate has a double ring, a learner is
/// square, and a node that is down is dashed.
pub(crate) fn disc(
    style: RoleStyle,
    hue: Hue,
    centre: Point,
    radius: i32,
    has_ring: bool,
) -> Group {
    let mut group = Group::new(Role::Node, 0).variant(style.class()).hue(hue);
    if has_ring {
        group = group.circle("badge__ring", centre, radius + RING_GAP);
    }
    let radius = radius - 1;
    match style {
        RoleStyle::Learner => group.rect("badge__disc", Rect::around(centre, radius, radius), 4),
        RoleStyle::Candidate | RoleStyle::PreCandidate => group
            .circle("badge__disc", centre, radius + 1)
            .circle("badge__inner", centre, radius - 1),
        _ => group.circle("badge__disc", centre, radius),
    }
}

pub(crate) fn ring(picture: &Picture, layout: &Layout, row: usize) -> Option<RingVm> {
    let (lane, place) = (&picture.lanes[row], &layout.lanes[row]);
    if lane.thin.is_some() {
        return None;
    }
    Some(RingVm {
        node: lane.node,
        centre: Point::new(layout.words.disc_x, place.top + place.rows.disc),
        radius: layout.words.disc_radius + RING_GAP,
        percent: lane.head.timer?,
    })
}

/// Returns a value's text: highlighted if `is_lit`, for example because it has changed, and
/// outlined if the inspector's open tab refers to it.
pub(crate) fn word(role: Role, id: u64, value: &Value, ink: &'static str, text: Text) -> Group {
    let target = value.watch.map(Target::Why).or(value.named.map(Target::Define));
    let (group, area) = (Group::new(role, id).title(&value.definition).target(target), text.area);
    let group = if value.is_lit { group.lit_text(text) } else { group.text(ink, text) };
    if value.is_inspected { group.rect("is-inspected", area.grown(2, 0), 3) } else { group }
}

fn draw_values(canvas: &mut Canvas, placed: Placed) {
    const INKS: [&str; 4] = [ink::STRONG, ink::STRONG, ink::COMMITTED, ink::APPLIED];
    let (values, places) = (&placed.lane.values, placed.rows.values);
    for (slot, value) in values.words.iter().enumerate() {
        let Some(value) = value else { continue };
        // In an opened lane, `Storage` and `unstable` are the names of rows.
        let is_name = slot < 2 && placed.lane.places.is_some();
        let has_key = placed.layout.words.has_keys && !is_name;
        let font = if is_name { Font::BOLD } else { Font::PLAIN };
        let indent = if has_key { KEY_WIDTH } else { 0 };
        let text =
            |words: &str, at: Point| Text::start(words, font, Point::new(at.x + indent, at.y));
        let details = values.details.get(slot).map_or(&[][..], Vec::as_slice);
        let mut longer = details.iter().map(|words| text(words, places[slot]));
        let fitting = longer.find(|text| text.area.right() <= end_of_value(placed, slot));
        let shown = fitting.unwrap_or_else(|| text(&value.text, places[slot]));
        let mut group = word(Role::Value, slot as u64, value, INKS[slot], shown);
        if let Some(longest) = details.first() {
            group = group.title(&format!("{longest}\n{}", value.definition));
        }
        if has_key {
            group = with_sample(group, slot, places[slot]);
        }
        // A node that is down has no applied index, so the `on_disk` text uses that space.
        if let (2, Some(on_disk)) = (slot, &values.on_disk) {
            let end = text(&value.text, places[2]).area.right() + Font::PLAIN.width(" ");
            let is_on_one_line = places[3].y == places[2].y;
            let at = if is_on_one_line { Point::new(end - indent, places[2].y) } else { places[3] };
            group = group.text(ink::COMMITTED, text(on_disk, at));
        }
        canvas.add(group);
    }
}

/// Returns the x coordinate up to which the value in a slot has room.
fn end_of_value(placed: Placed, slot: usize) -> i32 {
    let (layout, own) = (placed.layout, placed.rows.values[slot]);
    let next = placed.rows.values.iter().find(|it| it.y == own.y && it.x > own.x);
    let end_of_line = if placed.is_narrow() { layout.side_x() } else { layout.words.log_x };
    next.map_or(end_of_line, |it| it.x) - VALUE_MARGIN
}

/// Adds the icon before a value, which shows how the log draws it: the shelf, hatching or a bar.
pub(super) fn with_sample(group: Group, slot: usize, Point { x, y }: Point) -> Group {
    let bar = Rect::new(x, y - 2, SAMPLE_WIDTH, 4);
    match slot {
        0 => group.line("shelf__line", super::log::shelf_points(x, x + SAMPLE_WIDTH, y + 3)),
        1 => {
            let area = Rect::new(x, y - 5, SAMPLE_WIDTH, SAMPLE_WIDTH);
            group.with("hatch-sample", Shape::Rect { area, radius: 2, is_hatched: true })
        }
        2 => group.rect("bar--committed", bar, 2),
        _ => group.rect("bar--applied", bar, 2),
    }
}

/// Writes the status in the head or, if it does not fit there, wherever the lane has room.
pub(super) fn draw_status(canvas: &mut Canvas, placed: Placed) {
    let Some(status) = &placed.lane.head.status else {
        return;
    };
    let (rows, (role, term)) = (placed.rows, role_and_term(placed));
    let after = |text: &Text, y| Point::new(text.area.right() + WORD_GAP, y);
    let places = match (rows.status, rows.term) {
        (Some(y), _) => vec![Point::new(placed.layout.words.head_x, y)],
        (None, Some(y)) => vec![after(&term, y), after(&role, rows.role)],
        (None, None) => vec![after(&term, rows.role)],
    };
    let font = if status.is_lit { Font::BOLD } else { Font::PLAIN };
    let texts = status
        .wordings
        .iter()
        .flat_map(|words| places.iter().map(move |at| Text::start(words, font, *at)));
    let is_clear = |text: &Text| canvas.is_free(text.area.grown(STATUS_MARGIN, 0));
    let text = texts.clone().find(is_clear).or_else(|| canvas.first_free(texts));
    let range = (placed.layout.words.log_x, 0);
    let text = text.or_else(|| captions::anywhere(canvas, placed, &status.wordings, font, range));
    if let Some(text) = text {
        let group = Group::new(Role::Head, 2);
        canvas.add(if status.is_lit { group.lit_text(text) } else { group.text(ink::SOFT, text) });
    }
}
