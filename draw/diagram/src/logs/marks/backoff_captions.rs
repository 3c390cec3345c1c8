//! Places the captions of a backoff. Each stays at its mark, and never moves beside another entry.
//! If it has no room there, its letter stays and its text goes. Only the hint must never go, so it
//! then continues the line of another caption, or takes any free place. It names its own index.
use super::backoff::{SIGN_RADIUS, class_of, sign_area, sign_place};
use super::captions::{anywhere, min_x};
use super::placed::Placed;
use super::strip::row_above_cells;
use crate::geometry::{Point, Rect};
use crate::logs::content::caption::{Anchor, Caption};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink_of};
use crate::marks::symbol::Symbol;
use font::Font;

/// The distance from the centre of a mark to that of a letter beside it.
const PITCH: i32 = 2 * SIGN_RADIUS + 2;
/// The distance from the centre of a mark or a letter to a text beside it.
const REACH: i32 = SIGN_RADIUS + 4;

/// The places from which a caption belongs to its mark.
struct Site {
    /// The centre of the mark's column.
    x: i32,
    /// The left and the right edge of that column.
    edges: (i32, i32),
    /// The x coordinate at which the mark ends on the left. Only a search reaches beyond `x`.
    start: i32,
    /// The centre lines of the rows, best first.
    lines: Vec<i32>,
}

pub(super) fn is_of_backoff(caption: &Caption) -> bool {
    match caption.anchor {
        Anchor::Check(_) | Anchor::Hint(_) | Anchor::Search => true,
        Anchor::Track(_) => caption.part.is_some(),
        _ => false,
    }
}

/// Draws all letters before any text, so that no text takes the room of a letter.
pub(super) fn draw(canvas: &mut Canvas, placed: Placed, captions: &[&Caption]) {
    let sites =
        Vec::from_iter(captions.iter().filter_map(|it| Some((*it, Site::of(placed, it.anchor)?))));
    let mut planned = canvas.clone();
    let mut letters = Vec::new();
    for (caption, site) in &sites {
        let place = caption.letter.and_then(|letter| {
            let at = site.place_of_letter(canvas, &planned, placed, caption)?;
            let text = Text::centred(letter, Font::BOLD, at);
            let group = group(Role::Letter, caption)
                .rect("letter__box", sign_area(at), SIGN_RADIUS)
                .text("letter__text", text);
            planned.add(group.clone());
            canvas.add(group);
            // Later letters avoid the text that this one is going to get, if they can.
            if let Some(text) = site.text_at(&planned, placed, caption, &[at]) {
                planned.add(Group::new(Role::Caption, 0).text("", text));
            }
            Some(at)
        });
        letters.push(place);
    }
    let (mut written, mut crowded_hint) = (Vec::new(), None);
    for ((caption, site), letter) in sites.iter().zip(letters) {
        let in_column = Vec::from_iter(site.lines.iter().map(|y| Point::new(site.x, *y)));
        let places = letter.map_or(in_column, |at| vec![at]);
        let Some(text) = site.text_at(canvas, placed, caption, &places) else {
            if matches!(caption.anchor, Anchor::Hint(_)) {
                crowded_hint = Some((caption, site.x));
            }
            continue;
        };
        written.push(text.area);
        let at = Point::new(site.x, text.area.centre().y);
        let mut group = group(Role::Caption, caption).text(ink_of(caption.tone), text);
        // In an opened lane, a pointer would seem to mean only one of the rows.
        let is_at_cell = matches!(caption.anchor, Anchor::Hint(1..) | Anchor::Check(1..))
            && placed.lane.places.is_none();
        let pointer = if at.y < placed.cells_y() { Symbol::PointerDown } else { Symbol::PointerUp };
        if is_at_cell && canvas.has_room_for_sign(pointer.area(at)) {
            group = group.symbol(ink_of(caption.tone), pointer, at);
        }
        canvas.add(group);
    }
    let Some((hint, x)) = crowded_hint else { return };
    let in_lane = || anywhere(canvas, placed, &hint.beside, Font::BOLD, (min_x(placed), x));
    if let Some(text) = text_after(canvas, hint, &written).or_else(in_lane) {
        canvas.add(group(Role::Caption, hint).text(ink_of(hint.tone), text));
    }
}

/// Returns the longest wording of `caption` that fits right after one of the texts in `areas`.
fn text_after(canvas: &Canvas, caption: &Caption, areas: &[Rect]) -> Option<Text> {
    let starts = || areas.iter().map(|it| Point::new(it.right() + REACH, it.centre().y));
    let texts = |words| starts().map(move |at| Text::start(words, Font::BOLD, at));
    canvas.first_free(caption.beside.iter().flat_map(texts))
}

/// A part keeps its elements from step to step, and is apart from the lane's other captions.
fn group(role: Role, caption: &Caption) -> Group {
    let id = caption.part.map_or(0, |part| part as u64 + 1);
    Group::new(role, id).row(1).variant(caption.part.map_or("", class_of))
}

impl Site {
    fn of(placed: Placed, anchor: Anchor) -> Option<Self> {
        let (rows, columns) = (placed.rows, &placed.layout.columns);
        let (above, beside, below) =
            (row_above_cells(placed), Some(placed.cells_y()), Some(rows.notes));
        let (index, lines) = match anchor {
            Anchor::Check(index) if sign_place(placed, index).y < placed.cells_y() => {
                (index, [above, beside, below, rows.track])
            }
            Anchor::Check(index) => (index, [beside, below, above, rows.track]),
            Anchor::Hint(index) => (index, [below, above, beside, rows.track]),
            Anchor::Search => {
                (placed.lane.search.as_ref()?.skipped.1, [above, rows.track, below, None])
            }
            Anchor::Track(index) => (index, [rows.track, above, beside, None]),
            _ => return None,
        };
        let x = columns.centre(index);
        // Beside a wide fold, a caption would seem to belong to the next entry.
        let has_cell = index > 0 && columns.fold_at(index).is_none();
        let edges = if has_cell { (columns.left(index), columns.right(index)) } else { (x, x) };
        let start = match (anchor, &placed.lane.search) {
            (Anchor::Search, Some(search)) => columns.centre(search.skipped.0 - 1),
            _ => x,
        };
        Some(Site { x, edges, start, lines: lines.into_iter().flatten().collect() })
    }

    /// Prefers a place at which the caption has room too, in the `planned` drawing.
    fn place_of_letter(
        &self,
        canvas: &Canvas,
        planned: &Canvas,
        placed: Placed,
        caption: &Caption,
    ) -> Option<Point> {
        let xs = [self.x, self.x + PITCH, self.x - PITCH];
        let mut places = self.lines.iter().flat_map(|y| xs.map(|x| Point::new(x, *y)));
        let mut clear = places.clone().filter(|at| planned.has_room_for_sign(sign_area(*at)));
        let with_text =
            clear.clone().find(|at| self.text_at(planned, placed, caption, &[*at]).is_some());
        with_text
            .or_else(|| clear.next())
            .or_else(|| places.find(|at| canvas.has_room_for_sign(sign_area(*at))))
    }

    /// Returns the longest wording that fits beside one of `places`, or beside the column there.
    fn text_at(
        &self,
        canvas: &Canvas,
        placed: Placed,
        caption: &Caption,
        places: &[Point],
    ) -> Option<Text> {
        let around = |words: &str, at: Point| {
            let after =
                |x: i32| Text::start(words, Font::BOLD, Point::new(x.max(at.x + REACH), at.y));
            let before =
                |x: i32| Text::end(words, Font::BOLD, Point::new(x.min(at.x - REACH), at.y));
            let (left, right) = (self.edges.0 - SIGN_RADIUS, self.edges.1 + SIGN_RADIUS);
            [
                after(self.x + REACH),
                before(self.x - REACH),
                after(right),
                before(left),
                before(self.start - REACH),
            ]
        };
        let texts =
            caption.beside.iter().flat_map(|words| places.iter().flat_map(|at| around(words, *at)));
        canvas.first_free(texts.filter(|text| text.area.x >= min_x(placed)))
    }
}
