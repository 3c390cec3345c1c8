//! The three rows of an opened lane in their boxes, and the shading under `unstable`.
mod arrow;
mod boxes;

use super::content::{Places, Row, STORAGE, State, UNSTABLE, WAL};
use crate::content::entries::Entry;
use crate::geometry::{Point, Rect};
use crate::logs::marks::cell::{Fate, cell};
use crate::logs::marks::log;
use crate::logs::marks::placed::Placed;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink, ink_of};
use crate::marks::symbol::Symbol;
use font::Font;
use i18n::keys;

/// The distances from the end of the rows to a caption's pointer, and to the caption.
const CAPTION_GAPS: (i32, i32) = (9, 17);

pub(crate) fn draw(canvas: &mut Canvas, placed: Placed, places: &Places) {
    let Some(opened) = &placed.rows.opened else { return };
    let (tops, height) = (&opened.tops, placed.rows.cell_height);
    boxes::draw(canvas, placed, places, opened);
    if let Some(span) = places.shadow {
        let mut shadow = Group::new(Role::Shadow, 0);
        let bottom = tops[places.rows.len() - 1] + height;
        for (top, end) in [(tops[STORAGE], tops[STORAGE] + height), (tops[WAL], bottom)] {
            let area = Rect { height: end - top, ..log::cells_area(placed, span, top) };
            shadow = shadow.rect("shadow__box", area, 0);
        }
        canvas.add(shadow);
    }
    for (number, top) in tops.iter().enumerate().take(places.rows.len()) {
        draw_row(canvas, placed, places, number, *top);
    }
    log::draw_bars(canvas, placed);
    // In a narrow lane, an outline would touch the text above its row.
    if !placed.is_narrow() {
        for row in [UNSTABLE, STORAGE] {
            log::draw_outlines(canvas, placed, row, places.rows[row].span, tops[row]);
        }
    }
    let end = match &places.moved {
        Some(moved) => arrow::draw(canvas, placed, places, opened, moved),
        None => placed.layout.columns.right(places.last_index()),
    };
    for (number, (row, top)) in places.rows.iter().zip(tops).enumerate() {
        // The label of the move already says how far the entries have come.
        let is_labelled = places.moved.as_ref().is_some_and(|it| it.to == number);
        if row.is_bad || !is_labelled {
            draw_caption(canvas, placed, row, Point::new(end, top + height / 2));
        }
    }
    for (number, row) in places.rows[..WAL].iter().enumerate() {
        draw_emptiness(canvas, placed, number, row, tops[number] + height / 2);
    }
}

fn draw_row(canvas: &mut Canvas, placed: Placed, places: &Places, number: usize, top: i32) {
    let (row, columns) = (&places.rows[number], &placed.layout.columns);
    for group in log::stand_ins(canvas, placed, row.snapshot.as_ref(), row.span, top) {
        canvas.add(group.row(number));
    }
    let mut add_cell = |(entry, state): &(Entry, State)| {
        let fate = match state {
            State::Current => Fate::InLog,
            State::Stale => Fate::Stale,
            State::Lost => Fate::Deleted,
            State::Torn => Fate::Torn,
        };
        let area = log::cells_area(placed, (entry.index, entry.index), top);
        let is_moved = places.moved.as_ref().is_some_and(|it| it.has(number, entry.index));
        let is_named = is_moved || log::is_named(placed, entry, fate);
        let cell = cell(entry, area, columns.cell.size, fate, is_named)
            .hue(placed.picture.palette.hue(entry.term));
        canvas.add(cell.row(number).target(log::target(placed, entry)));
    };
    let tail_start = row.tail.first().map_or(row.span.0, |(entry, _)| entry.index);
    for span in columns.unfolded((row.span.0, tail_start - 1)) {
        placed.picture.entries_in_row(placed.lane, number, span).iter().for_each(&mut add_cell);
    }
    let has_column = |(entry, _): &&(Entry, State)| {
        entry.index <= columns.last_entry && columns.fold_at(entry.index).is_none()
    };
    row.tail.iter().chain(&row.remains).filter(has_column).for_each(add_cell);
}

/// A caption points at its row from the `end` of the rows. If it does not fit there, it goes to a
/// free part of its row, or is left out.
fn draw_caption(canvas: &mut Canvas, placed: Placed, row: &Row, end: Point) {
    let (ink, at) = (ink_of(row.tone()), Point { x: end.x + CAPTION_GAPS.1, ..end });
    let mut texts = row.caption.iter().map(|words| Text::start(words, Font::BOLD, at));
    let group = Group::new(Role::Caption, canvas.next_id(Role::Caption));
    if let Some(text) = canvas.first_free(texts.clone()) {
        let pointer = Point { x: end.x + CAPTION_GAPS.0, ..end };
        canvas.add(group.text(ink, text).symbol(ink, Symbol::PointerLeft, pointer));
    } else if let Some(text) = texts.find_map(|it| canvas.nearest_free(it, placed.layout.columns.x))
    {
        canvas.add(group.text(ink, text));
    }
}

/// Writes that a row is empty, because a blank line would not look like a place for entries.
fn draw_emptiness(canvas: &mut Canvas, placed: Placed, number: usize, row: &Row, y: i32) {
    let words = placed.picture.locale.get(keys::PICTURE_MACHINE_EMPTY);
    let text = Text::start(words, Font::PLAIN, Point::new(placed.layout.columns.x, y));
    if row.last_index() == 0 && canvas.is_free(text.area) {
        let group = Group::new(Role::Disk, canvas.next_id(Role::Disk)).row(number);
        canvas.add(group.text(ink::FAINT, text));
    }
}
