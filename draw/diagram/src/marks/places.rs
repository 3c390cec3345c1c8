//! The three rows of an opened lane, the shading under `unstable`, and the line above the WAL.
use super::canvas::Canvas;
use super::cell::Fate;
use super::log;
use super::mark::{Group, Role, Text, ink, ink_of};
use super::placed::Placed;
use super::symbol::Symbol;
use crate::content::entries::Entry;
use crate::content::places::{Places, Row, STORAGE, State, UNSTABLE, WAL};
use crate::layout::geometry::{Point, Rect};
use crate::layout::words::KEY_WIDTH;
use font::Font;
use i18n::keys;

/// The distances from the end of the rows to a caption's pointer, and to the caption.
const CAPTION_GAPS: (i32, i32) = (9, 17);
/// The distance from the line between memory and disk to the centre of the text above or below it,
/// and to the end of the lane.
const RULE_GAP: i32 = 9;

pub(super) fn draw(canvas: &mut Canvas, placed: Placed, places: &Places) {
    let Some(opened) = &placed.rows.opened else { return };
    let (tops, height) = (&opened.tops, placed.rows.cell_height);
    if let Some(span) = places.shadow {
        // A narrow lane has text between its rows, so each row is shaded separately.
        let bottom = tops[places.rows.len() - 1] + height;
        let stretches = if placed.is_narrow() {
            vec![(tops[STORAGE], tops[STORAGE] + height), (tops[WAL], bottom)]
        } else {
            vec![(tops[UNSTABLE] + height, bottom)]
        };
        let shadow =
            stretches.into_iter().fold(Group::new(Role::Shadow, 0), |group, (top, end)| {
                let area = Rect { height: end - top, ..log::cells_area(placed, span, top) };
                group.rect("shadow__box", area, 0)
            });
        canvas.add(shadow);
    }
    for (number, row) in places.rows.iter().enumerate() {
        draw_row(canvas, placed, number, row, tops[number]);
    }
    log::draw_shelf_and_bars(canvas, placed);
    // In a narrow lane, an outline would touch the text above its row.
    if !placed.is_narrow() {
        for row in [UNSTABLE, STORAGE] {
            log::draw_outlines(canvas, placed, row, places.rows[row].span, tops[row]);
        }
    }
    draw_disk(canvas, placed, places);
    for (number, row) in places.rows.iter().enumerate() {
        draw_caption(canvas, placed, places, number, row);
    }
}

fn draw_row(canvas: &mut Canvas, placed: Placed, number: usize, row: &Row, top: i32) {
    let columns = &placed.layout.columns;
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
        let cell = log::entry_cell(placed, entry, area, fate);
        canvas.add(cell.row(number).target(log::target(placed, entry)));
    };
    for span in columns.unfolded(row.span) {
        placed.picture.entries_in_row(placed.lane, number, span).iter().for_each(&mut add_cell);
    }
    let has_column = |(entry, _): &&(Entry, State)| {
        entry.index <= columns.last_entry && columns.fold_at(entry.index).is_none()
    };
    row.remains.iter().filter(has_column).for_each(add_cell);
}

/// Draws the line between memory and disk with both names, the WAL's name and its `HardState`.
fn draw_disk(canvas: &mut Canvas, placed: Placed, places: &Places) {
    let Some(opened) = &placed.rows.opened else { return };
    let (words, end) = (&placed.layout.words, placed.layout.side_x() - RULE_GAP);
    let start = if placed.is_narrow() { words.gutter } else { words.head_x };
    let rule = [start, end].map(|x| Point::new(x, opened.rule));
    canvas.add(Group::new(Role::Disk, 0).line("disk__rule", rule.to_vec()));

    let indent = if words.has_keys { KEY_WIDTH } else { 0 };
    let name =
        Text::start(&places.wal, Font::PLAIN, Point { x: opened.wal.x + indent, ..opened.wal });
    canvas.add(super::head::word(Role::Disk, 1, &places.wal_value, ink::STRONG, name));

    let mut add_first_free = |id, texts: Vec<Text>| {
        if let Some(text) = canvas.first_free(texts) {
            canvas.add(Group::new(Role::Disk, id).text(ink::SOFT, text));
        }
    };
    let starts = [words.log_x, opened.wal.x + indent].map(|x| Point::new(x, opened.hard_state));
    let placed_at = |words| starts.map(|at| Text::start(words, Font::PLAIN, at));
    add_first_free(2, places.hard_state.iter().flat_map(placed_at).collect());
    let sides =
        [(3, keys::PICTURE_PLACES_MEMORY, -RULE_GAP), (4, keys::PICTURE_PLACES_DISK, RULE_GAP)];
    for (id, key, offset) in sides {
        let (word, y) = (placed.picture.locale.get(key), opened.rule + offset);
        let text = if placed.is_narrow() {
            Text::end(word, Font::PLAIN, Point::new(end, y))
        } else {
            Text::start(word, Font::PLAIN, Point::new(start, y))
        };
        add_first_free(id, vec![text]);
    }
}

/// A caption points at its row from the right. If it does not fit there, it is left out.
fn draw_caption(canvas: &mut Canvas, placed: Placed, places: &Places, number: usize, row: &Row) {
    let Some(opened) = &placed.rows.opened else { return };
    let x = placed.layout.columns.right(places.last_index());
    let y = opened.tops[number] + placed.rows.cell_height / 2;
    let at = Point::new(x + CAPTION_GAPS.1, y);
    let texts = row.caption.iter().map(|words| Text::start(words, Font::BOLD, at));
    if let Some(text) = canvas.first_free(texts) {
        let (ink, pointer) = (ink_of(row.tone()), Point::new(x + CAPTION_GAPS.0, y));
        let group = Group::new(Role::Caption, canvas.next_id(Role::Caption));
        canvas.add(group.text(ink, text).symbol(ink, Symbol::PointerLeft, pointer));
    }
}
