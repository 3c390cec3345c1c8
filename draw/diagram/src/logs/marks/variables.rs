//! The variables of the selected call: a strip for each slice, and a caret for each index.
use super::cell::{Fate, cell};
use super::placed::Placed;
use crate::context::variables::{Caret, Slice};
use crate::geometry::{Point, Rect};
use crate::logs::layout::rows::CaretRows;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Shape, Text, ink};
use crate::marks::symbol::Symbol;
use font::Font;
use sorting::SortWithKey;

/// The space between a name and the cells or the name beside it.
const NAME_GAP: i32 = 8;

pub(super) fn draw(canvas: &mut Canvas, placed: Placed) {
    let Some(variables) = &placed.lane.variables else { return };
    for (row, (slice, top)) in variables.slices.iter().zip(&placed.rows.slices).enumerate() {
        draw_slice(canvas, placed, slice, row, *top);
    }
    if let Some(rows) = &placed.rows.carets {
        // From the left, because a label whose place is taken can only move to the right.
        let mut carets = Vec::from_iter(&variables.carets);
        carets.sort_with_key(|caret| caret.index);
        for caret in carets {
            draw_caret(canvas, placed, caret, rows);
        }
    }
}

fn draw_slice(canvas: &mut Canvas, placed: Placed, slice: &Slice, row: usize, top: i32) {
    let (picture, columns) = (placed.picture, &placed.layout.columns);
    let area = |span| {
        let (left, right) = columns.extent(span);
        Rect::new(left, top, right - left, placed.rows.cell_height)
    };
    for (first, last) in columns.spans() {
        let span = (first.max(slice.span.0), last.min(slice.span.1));
        if span.0 > span.1 {
            continue;
        }
        let group = match picture.entry_of_slice(placed.lane, slice, first) {
            Some(entry) if first == last => {
                let group = cell(&entry, area(span), columns.cell.size, Fate::InLog, false);
                group.hue(picture.palette.hue(entry.term))
            }
            _ => {
                let centre = area((first, last)).centre();
                Group::new(Role::Slice, first).symbol("fold__dots", Symbol::Dots, centre)
            }
        };
        canvas.add(Group { role: Role::Slice, ..group }.row(row));
    }
    let whole = area(slice.span);
    let [before, after] = [whole.x - NAME_GAP, whole.right() + NAME_GAP];
    let y = whole.centre().y;
    let places = [
        Text::end(slice.name, Font::CELL, Point::new(before, y)),
        Text::start(slice.name, Font::CELL, Point::new(after, y)),
    ];
    let name = canvas.first_free(places);
    canvas.add(name.into_iter().fold(variable(canvas), |it, name| it.text(ink::STRONG, name)));
}

fn draw_caret(canvas: &mut Canvas, placed: Placed, caret: &Caret, rows: &CaretRows) {
    let x = placed.layout.columns.centre(caret.index);
    let degrees = if rows.point_down { 0 } else { 180 };
    let group = variable(canvas).with(
        "caret--match",
        Shape::Symbol { symbol: Symbol::SmallCaret, at: Point::new(x, rows.tip), degrees },
    );
    let labels =
        rows.lines.iter().map(|y| Text::centred(&caret.label, Font::BOLD, Point::new(x, *y)));
    let beside = |label| canvas.nearest_free(label, placed.layout.words.gutter);
    let stands_apart = |label: &Text| !canvas.is_taken(label.area.grown(NAME_GAP, 0));
    let label = canvas.first_free(labels.clone().filter(stands_apart));
    let label =
        label.or_else(|| labels.filter_map(beside).min_by_key(|it| (it.area.centre().x - x).abs()));
    canvas.add(match label {
        Some(label) if caret.is_new => group.lit_text(label),
        Some(label) => group.text(ink::STRONG, label),
        None => group,
    });
}

fn variable(canvas: &Canvas) -> Group {
    Group::new(Role::Variable, canvas.next_id(Role::Variable))
}
