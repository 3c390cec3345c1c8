//! The arrow of a move between two rows. It goes around the ends of the rows, so that it passes
//! through none of them.
use crate::geometry::{Point, Rect};
use crate::logs::layout::rows::Opened;
use crate::logs::marks::placed::Placed;
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink};
use crate::storage::content::{Move, MoveKind, Places};
use font::Font;

/// The distance from the end of the rows to the upright part of the arrow.
const REACH: i32 = 13;
/// The space between the arrow and the cells at its ends.
const CELL_GAP: i32 = 2;
/// The space between the upright part and a text, or the end of the lane.
const CLEARANCE: i32 = 7;

/// Draws the arrow with its label, and returns the x coordinate of its upright part.
pub(super) fn draw(
    canvas: &mut Canvas,
    placed: Placed,
    places: &Places,
    opened: &Opened,
    moved: &Move,
) -> i32 {
    let columns = &placed.layout.columns;
    let end_of = |row: usize| {
        let x = columns.right(places.rows[row].last_index()) + CELL_GAP;
        Point::new(x, opened.tops[row] + placed.rows.cell_height / 2)
    };
    let tip = end_of(moved.to);
    let start = moved.from.map(end_of);
    let start_y = start.map_or(tip.y, |it| it.y);
    // A narrow lane has texts between its rows.
    let is_clear = |x: &i32| {
        let upright = Rect::between(Point::new(*x, start_y), Point::new(*x, tip.y));
        canvas.has_no_text_in(upright.grown(CLEARANCE, 0))
    };
    let (nearest, farthest) =
        (columns.right(places.last_index()) + REACH, placed.layout.side_x() - CLEARANCE);
    let x = (nearest..farthest).step_by(CLEARANCE as usize).find(is_clear).unwrap_or(farthest);

    let mut points = Vec::from_iter(start.into_iter().flat_map(|it| [it, Point { x, ..it }]));
    points.extend([Point { x, ..tip }, Point { x: tip.x + CLEARANCE, ..tip }]);
    let variant = match moved.kind {
        MoveKind::Write => "is-write",
        MoveKind::Fsync => "is-fsync",
        MoveKind::Copy => "is-copy",
    };
    let arrow = Group::new(Role::Move, 0).variant(variant).title(&moved.wordings[0]);
    canvas.add(arrow.line("move__line", points).arrowhead("move__tip", tip, 180));
    if let Some(text) = label(canvas, placed, moved, Point { x, ..tip }, start_y) {
        // On a card, yellow is for the values that the text names.
        let group = Group::new(Role::Move, 1);
        let is_plain = placed.picture.is_tight();
        canvas.add(if is_plain { group.text(ink::STRONG, text) } else { group.lit_text(text) });
    }
    x
}

/// Returns the label after the arrow's last `corner`, or else as near to the arrow as possible.
fn label(
    canvas: &Canvas,
    placed: Placed,
    moved: &Move,
    corner: Point,
    start_y: i32,
) -> Option<Text> {
    let text = |words, y| Text::start(words, Font::BOLD, Point::new(corner.x + CLEARANCE, y));
    let beside = canvas.first_free(moved.wordings.iter().map(|words| text(words, corner.y)));
    let nearest = |y| {
        let mut texts = moved.wordings.iter().map(|words| text(words, y));
        texts.find_map(|text| canvas.nearest_free(text, placed.layout.columns.x))
    };
    beside.or_else(|| nearest(start_y)).or_else(|| nearest(placed.rows.notes))
}
