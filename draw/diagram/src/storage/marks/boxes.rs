//! The boxes for the memory and for the disk of an opened lane, with the texts around the WAL.
use crate::content::style::RoleStyle;
use crate::geometry::{Point, Rect};
use crate::logs::layout::rows::{Opened, PlaceBox};
use crate::logs::layout::words::{ARROW_ROOM, STRIP_PADDING};
use crate::logs::marks::head::word;
use crate::logs::marks::placed::Placed;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink};
use crate::storage::content::Places;
use font::Font;
use i18n::{Key, keys};

/// The space between a box and the end of the lane.
const END_MARGIN: i32 = 4;
/// The least distance from the left edge of a box to the node's disc, which clears its ring.
const DISC_MARGIN: i32 = 5;
/// The space between the WAL's name and the HardState, if they share a line.
const WORD_GAP: i32 = 12;
/// The width at which a HardState of two lines breaks after its term.
const HARD_STATE_WIDTH: i32 = 130;

pub(super) fn draw(canvas: &mut Canvas, placed: Placed, places: &Places, opened: &Opened) {
    let is_down = placed.lane.head.style == RoleStyle::Down;
    let memory = if is_down { "place-box is-memory is-emptied" } else { "place-box is-memory" };
    let boxes = Group::new(Role::Box, 0).rect(memory, area(placed, opened.memory), 6);
    canvas.add(boxes.rect("place-box is-disk", area(placed, opened.disk), 6));

    let name = Text::start(&places.wal, Font::BOLD, opened.wal);
    let mut hard_state = opened.hard_state.clone();
    if hard_state[0].y == opened.wal.y {
        hard_state[0].x = name.area.right() + WORD_GAP;
    }
    canvas.add(word(Role::Disk, 0, &places.wal_value, ink::STRONG, name));
    let of_memory = [keys::PICTURE_PLACES_MEMORY, keys::PICTURE_PLACES_MEMORY_FATE];
    draw_name(canvas, placed, opened.memory, of_memory);
    let of_disk = [keys::PICTURE_PLACES_DISK, keys::PICTURE_PLACES_DISK_FATE];
    draw_name(canvas, placed, opened.disk, of_disk);
    draw_hard_state(canvas, places, &hard_state);
}

fn area(placed: Placed, place: PlaceBox) -> Rect {
    let words = &placed.layout.words;
    let left = words.gutter.min(words.disc_x - words.disc_radius - DISC_MARGIN);
    let right = placed.layout.side_x() - END_MARGIN;
    Rect::between(Point::new(left, place.top), Point::new(right, place.bottom))
}

/// Writes the name of a box, and under it what a crash does to the box. That could answer a
/// question.
fn draw_name(canvas: &mut Canvas, placed: Placed, place: PlaceBox, [name, fate]: [Key; 2]) {
    let (locale, start) = (placed.picture.locale, placed.layout.words.gutter + STRIP_PADDING);
    let name = if placed.is_narrow() {
        let end = Point::new(placed.layout.side_x() - ARROW_ROOM, place.name);
        Text::end(locale.get(name), Font::BOLD, end)
    } else {
        Text::start(locale.get(name), Font::BOLD, Point::new(start, place.name))
    };
    let y = place.fate.filter(|_| placed.lane.places.as_ref().is_some_and(|it| it.has_verdicts));
    let fate = y.map(|y| Text::start(locale.get(fate), Font::PLAIN, Point::new(start, y)));
    for (ink, text) in [(ink::STRONG, Some(name)), (ink::SOFT, fate)] {
        if let Some(text) = canvas.first_free(text) {
            canvas.add(Group::new(Role::Disk, canvas.next_id(Role::Disk)).text(ink, text));
        }
    }
}

/// Writes the longest wording of the HardState that fits on the lines that begin at `starts`.
fn draw_hard_state(canvas: &mut Canvas, places: &Places, starts: &[Point]) {
    let width = if starts.len() > 1 { HARD_STATE_WIDTH } else { i32::MAX };
    for wording in &places.hard_state {
        let lines = Font::PLAIN.wrap(wording, width);
        let placed = lines.iter().zip(starts).map(|(line, at)| Text::start(line, Font::PLAIN, *at));
        let texts = Vec::from_iter(placed.filter(|text| canvas.is_free(text.area)));
        if texts.len() < lines.len() {
            continue;
        }
        let mut group = Group::new(Role::Disk, canvas.next_id(Role::Disk));
        for text in texts {
            group = group.text(ink::SOFT, text);
        }
        return canvas.add(group.title(&places.hard_state[0]));
    }
}
