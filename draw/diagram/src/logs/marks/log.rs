//! The shapes of a log: its cells, its folds, the shelf of `Storage` and the bars.
use super::cell::{Fate, cell, removed_dots};
use super::placed::Placed;
use crate::content::entries::{Entry, Snapshot};
use crate::demand::index_set::Span;
use crate::geometry::{Point, Rect};
use crate::logs::content::deleted::Deleted;
use crate::logs::layout::arrangement::LaneForm;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Shape, Target, Text, ink};
use crate::marks::symbol::Symbol;
use crate::storage::content::UNSTABLE;
use font::Font;
use i18n::{args, keys};
use raft_core::Index;

/// The distance from the cells to the shelf, and to an outline.
const MARGIN: i32 = 2;
/// The height of the ends of a shelf.
const SHELF_HEIGHT: i32 = 5;

pub(crate) fn draw(canvas: &mut Canvas, placed: Placed) {
    let (lane, top) = (placed.lane, placed.rows.cells);
    for group in stand_ins(canvas, placed, lane.snapshot.as_ref(), lane.log, top) {
        canvas.add(group);
    }
    for span in placed.layout.columns.unfolded(lane.log) {
        for entry in placed.picture.entries(lane, span) {
            let area = cells_area(placed, (entry.index, entry.index), top);
            canvas
                .add(entry_cell(placed, &entry, area, Fate::InLog).target(target(placed, &entry)));
        }
    }
    if let Some(deleted) = &lane.deleted {
        draw_deleted(canvas, placed, deleted);
    }
    draw_shelf(canvas, placed);
    draw_bars(canvas, placed);
    draw_outlines(canvas, placed, 0, (1, placed.layout.columns.last_entry), top);
}

/// On a card, writes that a log is empty, because a blank lane would not look like a log.
pub(crate) fn draw_emptiness(canvas: &mut Canvas, placed: Placed) {
    let (picture, lane, columns) = (placed.picture, placed.lane, &placed.layout.columns);
    if !picture.names_emptiness()
        || lane.log.1 > 0
        || lane.places.is_some()
        || placed.rows.cell_height == 0
    {
        return;
    }
    let words = picture.locale.get(keys::PICTURE_LOGS_EMPTY);
    let text = Text::start(words, Font::PLAIN, Point::new(columns.x, placed.cells_y()));
    if canvas.is_free(text.area) {
        canvas.add(Group::new(Role::Key, 1).text(ink::FAINT, text));
    }
}

/// Returns the marks that replace cells in a row: its snapshot, and the folds within `span`.
pub(crate) fn stand_ins(
    canvas: &Canvas,
    placed: Placed,
    snapshot: Option<&Snapshot>,
    span: Span,
    top: i32,
) -> Vec<Group> {
    let mut groups = Vec::new();
    if let Some(snapshot) = snapshot {
        let area = cells_area(placed, (1, snapshot.index), top);
        groups.push(snapshot_block(canvas, snapshot, area));
    }
    for &folded in placed.layout.columns.folds() {
        // The folds of a repair stay while a log grows into them. Its dots then take half a fold.
        let held = (span.0.max(folded.0), span.1.min(folded.1));
        if held.0 <= held.1 && (held.0 == folded.0 || held.1 == folded.1) {
            groups.push(fold(placed, folded, held, top));
        }
    }
    groups
}

pub(crate) fn target(placed: Placed, entry: &Entry) -> Option<Target> {
    if placed.picture.asks_index {
        Some(Target::Answer(entry.index))
    } else {
        entry.watch.map(Target::Why)
    }
}

fn draw_shelf(canvas: &mut Canvas, placed: Placed) {
    if let Some((first, last)) = placed.lane.values.shelf {
        // End the shelf before the first entry that `unstable` has replaced, because from there on
        // the cells do not show the entries in `Storage`.
        let stale = placed.lane.deleted.as_ref().filter(|it| it.is_stale);
        let last = stale.map_or(last, |it| it.span.0 - 1);
        if first <= last {
            let area = cells_area(placed, (first, last), placed.rows.cells).grown(MARGIN, MARGIN);
            let points = shelf_points(area.x, area.right(), area.bottom());
            canvas.add(Group::new(Role::Shelf, 0).line("shelf__line", points));
        }
    }
}

/// Outlines those entries within a row's `span` that the inspector's open tab refers to.
pub(crate) fn draw_outlines(canvas: &mut Canvas, placed: Placed, row: usize, span: Span, top: i32) {
    for (id, &(first, last)) in (0..).zip(&placed.lane.inspected) {
        let span = (first.max(span.0), last.min(span.1));
        if span.0 <= span.1 {
            let area = cells_area(placed, span, top).grown(MARGIN, MARGIN);
            canvas.add(Group::new(Role::Outline, id).row(row).rect("is-inspected", area, 7));
        }
    }
}

pub(crate) fn cells_area(placed: Placed, span: Span, top: i32) -> Rect {
    let (left, right) = placed.layout.columns.extent(span);
    Rect::new(left, top, right - left, placed.rows.cell_height)
}

fn entry_cell(placed: Placed, entry: &Entry, area: Rect, fate: Fate) -> Group {
    let (size, is_named) = (placed.layout.columns.cell.size, is_named(placed, entry, fate));
    cell(entry, area, size, fate, is_named).hue(placed.picture.palette.hue(entry.term))
}

/// If a rejection hint names a deleted entry, only that entry gets the thick border, and not the
/// new entry at the same index.
pub(crate) fn is_named(placed: Placed, entry: &Entry, fate: Fate) -> bool {
    match fate {
        Fate::InLog => placed.lane.named.contains(&entry.index),
        _ => placed.lane.named_deleted == Some(entry.index),
    }
}

pub(super) fn shelf_points(left: i32, right: i32, y: i32) -> Vec<Point> {
    let top = y - SHELF_HEIGHT;
    [(left, top), (left, y), (right, y), (right, top)].map(|(x, y)| Point::new(x, y)).to_vec()
}

/// Returns the dots for the entries `first..=last` of a fold.
fn fold(placed: Placed, folded: Span, (first, last): Span, top: i32) -> Group {
    let area = cells_area(placed, (first, last), top);
    let title = placed.picture.locale.format(keys::PICTURE_LOGS_FOLD_TITLE, args![first, last]);
    Group::new(Role::Fold, folded.0)
        .title(&title)
        .target(Some(Target::Expand(first, last)))
        .rect("hit-area", area, 0)
        .symbol("fold__dots", Symbol::Dots, area.centre())
}

fn snapshot_block(canvas: &Canvas, snapshot: &Snapshot, area: Rect) -> Group {
    let group = Group::new(Role::Snapshot, 0)
        .variant(if snapshot.is_hatched { "snapshot--unstable" } else { "" })
        .title(&snapshot.wordings[0])
        .with("snapshot__box", Shape::Rect { area, radius: 5, is_hatched: snapshot.is_hatched });
    let mut texts =
        snapshot.wordings.iter().map(|it| Text::centred(it, Font::PLAIN, area.centre()));
    match texts.find(|text| area.contains(text.area) && canvas.is_free(text.area)) {
        Some(text) => group.text(ink::SOFT, text),
        // No wording fits, so `draw_snapshot_key` explains the empty block in the ruler.
        None => group,
    }
}

/// Draws deleted entries above the entries that replaced them, or in their old places. If the
/// layout has no row for them, draws nothing, and a caption names them instead.
fn draw_deleted(canvas: &mut Canvas, placed: Placed, deleted: &Deleted) {
    let columns = &placed.layout.columns;
    let (top, height) = match placed.rows.deleted {
        _ if deleted.is_in_place => (placed.rows.cells, columns.cell.height),
        Some(top) => (top, placed.rows.deleted_height),
        None => return,
    };
    let area = |span| Rect { height, ..cells_area(placed, span, top) };
    let fate = |index: Index| match index {
        _ if deleted.is_stale => Fate::Stale,
        _ if deleted.is_torn && index == deleted.span.0 => Fate::Torn,
        _ => Fate::Deleted,
    };
    let mut own_columns = columns.spans();
    own_columns.retain(|(first, last)| deleted.span.0 <= *first && *last <= deleted.span.1);
    for (first, last) in own_columns {
        let area = area((first, last));
        match deleted.entries.iter().find(|it| (it.index, it.index) == (first, last)) {
            Some(entry) => canvas.add(entry_cell(placed, entry, area, fate(first))),
            None if canvas.is_taken(area) => {}
            None => canvas.add(removed_dots(first, area, deleted.is_stale)),
        }
    }
}

pub(crate) fn draw_bars(canvas: &mut Canvas, placed: Placed) {
    let (values, columns) = (&placed.lane.values, &placed.layout.columns);
    let thickness = match placed.layout.arrangement.lane {
        _ if placed.lane.thin.is_some() => 2,
        LaneForm::Tall | LaneForm::Medium => 4,
        LaneForm::Low | LaneForm::Narrow => 3,
    };
    let ends = [values.committed_bar, values.applied_bar];
    let solid =
        |row: usize, class, title| (ends[row] > 0).then_some(((1, ends[row]), class, title, row));
    let dashed = |row: usize, class| {
        values.dashed_bars[row].map(|(last, title)| ((ends[row] + 1, last), class, title, row))
    };
    // Under `unstable` there is room for only one bar, and the replaced entries were not applied.
    let avoids_replaced = |last: Index| replaced_from(placed).is_none_or(|first| last < first);
    let bars = [
        dashed(0, "bar--unknown"),
        solid(0, "bar--committed", keys::PICTURE_RAIL_COMMITTED),
        solid(1, "bar--applied", keys::PICTURE_RAIL_APPLIED),
        dashed(1, "bar--unreported").filter(|((_, last), ..)| avoids_replaced(*last)),
    ];
    for (id, bar) in (0..).zip(bars) {
        let Some(((first, index), class, title, row)) = bar else { continue };
        let watch = values.words[2 + row].as_ref().and_then(|value| value.watch);
        let title = placed.picture.locale.format(title, args![index]);
        let mut bar = Group::new(Role::Bar, id).title(&title).watching(watch);
        for (span, y) in bar_pieces(placed, row, (first, index)) {
            let (left, right) = columns.extent(span);
            bar = bar.rect(class, Rect::new(left, y - 2, right - left, thickness), 2);
        }
        canvas.add(bar);
    }
}

/// Returns the indexes and the centre line of each piece of a bar. Where `unstable` has replaced
/// entries in an opened lane, the commit bar moves from the `Storage` row to the `unstable` row,
/// because the replaced entries are not the committed ones.
fn bar_pieces(placed: Placed, row: usize, (first, last): Span) -> Vec<(Span, i32)> {
    let usual_y = placed.rows.bars[row];
    let mut pieces = match (replaced_from(placed), &placed.rows.opened) {
        (Some(replaced), Some(opened)) if row == 0 => {
            let unstable_y = opened.tops[UNSTABLE] + placed.rows.cell_height;
            vec![
                ((first, last.min(replaced - 1)), usual_y),
                ((first.max(replaced), last), unstable_y),
            ]
        }
        _ => vec![((first, last), usual_y)],
    };
    pieces.retain(|((first, last), _)| first <= last);
    pieces
}

/// Returns the first index at which `unstable` has replaced `Storage`, if the lane is opened.
fn replaced_from(placed: Placed) -> Option<Index> {
    placed.lane.places.as_ref()?.replaced_from
}
