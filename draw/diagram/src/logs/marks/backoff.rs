//! The shapes of a backoff: the checks at the follower's cells, the arcs of `Next` in its strip,
//! and each node's search in its own log.
use super::placed::Placed;
use super::strip::row_above_cells;
use crate::geometry::{Point, Rect};
use crate::logs::content::backoff::Probes;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Shape};
use crate::marks::symbol::Symbol;
use causes::evidence::BackoffPart;
use raft_core::Index;

/// The radius of a cross, a check mark and a letter.
pub(crate) const SIGN_RADIUS: i32 = 7;
/// The maximum horizontal distance from an end of an arc to its control point.
const MAX_BEND: i32 = 22;
/// A cell of this height has room for a sign beside its term.
const FULL_CELL_HEIGHT: i32 = 40;
/// The length of the two ends of a search's arrow.
const SEARCH_LEG: i32 = 8;

/// Returns the CSS class that makes the marks of a part appear after those of its causes.
pub(super) fn class_of(part: BackoffPart) -> &'static str {
    match part {
        BackoffPart::Check => "",
        BackoffPart::Hint => "is-hint",
        BackoffPart::Search => "is-search",
        BackoffPart::Next | BackoffPart::Snapshot => "is-move",
    }
}

pub(crate) fn draw(canvas: &mut Canvas, placed: Placed) {
    if let Some(backoff) = &placed.lane.backoff {
        draw_checks(canvas, placed, backoff);
        draw_moves(canvas, placed, backoff);
    }
    draw_search(canvas, placed);
}

/// Returns the place of the sign of a check: in the corner of a full cell, on the lower edge of
/// another, or where a missing cell would be.
pub(super) fn sign_place(placed: Placed, index: Index) -> Point {
    let (lane, rows, columns) = (placed.lane, placed.rows, &placed.layout.columns);
    let struck = lane.deleted.as_ref().filter(|it| it.is_in_place).map_or(0, |it| it.span.1);
    let has_own_cell = index >= lane.log.0 && columns.fold_at(index).is_none();
    if index == 0 || index > lane.log.1.max(struck) {
        Point::new(columns.centre(index), placed.cells_y())
    } else if has_own_cell && rows.cell_height >= FULL_CELL_HEIGHT {
        Point::new(columns.right(index) - SIGN_RADIUS - 2, rows.cells + SIGN_RADIUS + 2)
    } else {
        Point::new(columns.centre(index), rows.cells + rows.cell_height + SIGN_RADIUS - 3)
    }
}

pub(super) fn sign_area(at: Point) -> Rect {
    Rect::around(at, SIGN_RADIUS, SIGN_RADIUS)
}

fn draw_checks(canvas: &mut Canvas, placed: Placed, backoff: &Probes) {
    let passed = if backoff.has_agreed { backoff.end } else { None };
    for index in backoff.failed.iter().copied().chain(passed) {
        let (at, group) =
            (sign_place(placed, index), Group::new(Role::Check, canvas.next_id(Role::Check)));
        if canvas.has_no_text_in(sign_area(at)) {
            canvas.add(if passed.is_some() {
                with_check_mark(group, at, SIGN_RADIUS)
            } else {
                with_cross(group, at)
            });
        }
    }
}

/// Draws an arc for each move of `Next`, from an outline of its old caret. Each has its own group,
/// so that only the new one appears with a delay.
fn draw_moves(canvas: &mut Canvas, placed: Placed, backoff: &Probes) {
    let Some(y) = placed.rows.track else {
        return;
    };
    let moves = Vec::from_iter(backoff.moves.iter().chain(&backoff.snapshot_move));
    let is_low = placed.is_narrow() || placed.layout.words.is_boxed;
    let mut groups = Vec::new();
    for (id, &(before, after)) in (0..).zip(moves) {
        let [from, to] = [before, after].map(|it| Point::new(placed.layout.columns.centre(it), y));
        let mut group = Group::new(Role::Backoff, id).variant(class_of(BackoffPart::Next));
        if from == to {
            continue;
        }
        if !canvas.is_taken(Symbol::Caret.area(from)) {
            group = with_outline(group, from);
        }
        groups.push(with_arc(group, from, to, is_low || before < after));
    }
    groups.into_iter().for_each(|group| canvas.add(group));
}

pub(super) fn with_outline(group: Group, at: Point) -> Group {
    group.symbol("caret--old", Symbol::Caret, at)
}

/// Adds an arc from one caret to another. Only a snapshot leads to the right.
pub(super) fn with_arc(group: Group, from: Point, to: Point, is_flat: bool) -> Group {
    let y = from.y - SIGN_RADIUS;
    let top = if is_flat { y - 4 } else { y - 10 };
    let way = (to.x - from.x).signum();
    let (start, end) = (from.x + 2 * way, to.x - 3 * way);
    let bend = ((end - start) / 4).clamp(-MAX_BEND, MAX_BEND);
    let controls = [(start, y), (start + bend, top), (end - bend, top), (end, y)];
    // A flat arc's arrowhead stays as low as the arc, so that it does not touch the text above.
    let (drop, slant) = if is_flat { (2, 70) } else { (1, 50) };
    let [line, tip] =
        if way < 0 { ["backoff__arc", "backoff__tip"] } else { ["shelf__line", "ink-strong"] };
    group.with(line, Shape::Curve(controls.map(|(x, y)| Point::new(x, y)))).arrowhead(
        tip,
        Point::new(end + way, y + drop),
        90 - way * slant,
    )
}

pub(crate) fn with_cross(group: Group, at: Point) -> Group {
    group.circle("cross__disc", at, SIGN_RADIUS).symbol("cross__sign", Symbol::Cross, at)
}

pub(crate) fn with_check_mark(group: Group, at: Point, radius: i32) -> Group {
    group.circle("check__disc", at, radius).symbol("check__sign", Symbol::CheckMark, at)
}

/// Draws an arrow from the entry at which a search starts to the one at which it stops. It is under
/// the cells if a strip or deleted entries are directly above them.
fn draw_search(canvas: &mut Canvas, placed: Placed) {
    let (Some(search), rows) = (&placed.lane.search, placed.rows) else {
        return;
    };
    let (first, last) = search.skipped;
    let [from, to] = [last, first - 1].map(|it| placed.layout.columns.centre(it));
    let has_arcs_above = placed.lane.backoff.is_some() && rows.deleted.is_none();
    let (y, leg) = match row_above_cells(placed) {
        Some(y) if !has_arcs_above && placed.lane.deleted.is_none() => (y, SEARCH_LEG),
        _ => (rows.cells + rows.cell_height + 2 * SIGN_RADIUS, -SEARCH_LEG),
    };
    let area = Rect::between(Point::new(from, y), Point::new(to, y + leg)).grown(4, 1);
    if from != to && canvas.has_no_text_in(area) {
        let group = Group::new(Role::Search, 0).variant(class_of(search.part));
        canvas.add(with_search(group, (from, to), y, leg));
    }
}

/// Adds an arrow along `y` whose ends reach `leg` down, or up if that is negative.
pub(super) fn with_search(group: Group, (from, to): (i32, i32), y: i32, leg: i32) -> Group {
    let points = [(from, y + leg * 3 / 4), (from, y), (to, y), (to, y + leg / 2)];
    group.line("shelf__line", points.map(|(x, y)| Point::new(x, y)).to_vec()).arrowhead(
        "ink-strong",
        Point::new(to, y + leg),
        90 * leg.signum(),
    )
}
