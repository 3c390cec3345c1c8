//! Places the captions of a lane, most important first. A caption goes beside its `Anchor`, in the
//! longest wording that fits. If none fits, it moves in a wording that names the index, or is
//! omitted. On a card it can move anywhere in the lane, and otherwise only to another row at its
//! entries.
use super::backoff_captions::{self, is_of_backoff};
use super::cell::shows_command;
use super::placed::Placed;
use super::side;
use super::strip::row_above_cells;
use crate::content::side::Panel;
use crate::demand::index_set::Span;
use crate::geometry::{Point, Rect};
use crate::logs::content::caption::{Anchor, Caption};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink, ink_of};
use crate::marks::symbol::Symbol;
use font::Font;
use i18n::{args, keys};
use raft_core::Index;

/// The distance to a caption from the centre of its pointer or caret.
const REACH: i32 = 10;
/// The distance from the end of some cells to their caption.
const GAP: i32 = 8;
/// The distance from the end of some cells to the centre of a caption's pointer.
const POINTER_GAP: i32 = 6;
/// The most that a moved caption is away from its entries, which leaves room for a caret.
const MAX_DISTANCE: i32 = 18;
/// The space at a caption's far end, so that it does not run into another mark.
const END_MARGIN: i32 = 6;

/// A place for a caption, which starts or ends at a point.
#[derive(Clone, Copy)]
struct Spot {
    at: Point,
    is_before: bool,
    pointer: Option<(Symbol, Point)>,
}

impl Spot {
    /// Returns the places after `right` and before `left`.
    fn around(left: i32, right: i32, y: i32) -> [Spot; 2] {
        [(right, false), (left, true)].map(|(x, is_before)| Spot {
            at: Point::new(x, y),
            is_before,
            pointer: None,
        })
    }

    /// Returns the places on both sides of a pointer.
    fn pointing(symbol: Symbol, at: Point) -> [Spot; 2] {
        let spots = Spot::around(at.x - REACH + 1, at.x + REACH - 1, at.y);
        spots.map(|spot| Spot { pointer: Some((symbol, at)), ..spot })
    }

    /// Returns the places after and before some cells, each with a pointer at them.
    fn beside(cells: Rect) -> [Spot; 2] {
        let y = cells.centre().y;
        let (left, right) = (cells.x - POINTER_GAP, cells.right() + POINTER_GAP);
        let [after, before] = Spot::around(left - GAP, right + GAP, y);
        [
            Spot { pointer: Some((Symbol::PointerLeft, Point::new(right, y))), ..after },
            Spot { pointer: Some((Symbol::PointerRight, Point::new(left, y))), ..before },
        ]
    }

    /// Returns the room that a caption needs here.
    fn room(self, text: &Text) -> Rect {
        let x = if self.is_before { text.area.x - END_MARGIN } else { text.area.x };
        Rect { x, width: text.area.width + END_MARGIN, ..text.area }
    }

    fn text(self, words: &str) -> Text {
        if self.is_before {
            Text::end(words, Font::BOLD, self.at)
        } else {
            Text::start(words, Font::BOLD, self.at)
        }
    }
}

pub(super) fn draw(canvas: &mut Canvas, placed: Placed) {
    let lane = placed.lane;
    draw_call_changes(canvas, placed);
    // If the lane has a row for the Ready line, the line goes there.
    if let Some(y) = placed.rows.ready {
        let at = Point::new(placed.layout.columns.x, y);
        let mut texts = lane.ready.iter().map(|words| Text::start(words, Font::PLAIN, at));
        // In an opened lane, the line makes way for the arrow of a move. A composition must not
        // lose it, however narrow its logs are.
        let text = if lane.places.is_some() || placed.picture.is_composed() {
            texts.find_map(|text| canvas.nearest_free(text, placed.layout.words.head_x))
        } else {
            canvas.first_free(texts)
        };
        add_ready(canvas, placed, text);
    }
    if let Some(caption) = &lane.narrated_command
        && is_needed(placed, caption)
    {
        draw_caption(canvas, placed, caption);
    }
    // If the pane scrolls sideways, keep captions in view, because its edge could cut off a digit.
    let overflow = placed.layout.columns.overflow;
    if overflow > 0 {
        let edge = placed.layout.side_x() - overflow;
        canvas.reserve(Rect::new(edge, 0, overflow, placed.rows.height));
    }
    let spoken = if lane.speaks { &lane.captions[..] } else { &[] };
    let others = spoken.iter().filter(|it| Some(*it) != lane.narrated_command.as_ref());
    let (of_backoff, others): (Vec<_>, Vec<_>) = others.partition(|it| is_of_backoff(it));
    if !of_backoff.is_empty() {
        backoff_captions::draw(canvas, placed, &of_backoff);
    }
    for caption in others.into_iter().filter(|it| is_needed(placed, it)) {
        draw_caption(canvas, placed, caption);
    }
    if placed.picture.is_tight() {
        draw_displaced(canvas, placed);
    }
}

fn draw_call_changes(canvas: &mut Canvas, placed: Placed) {
    let (Some(wordings), Some(y)) = (&placed.lane.call_changes, placed.rows.call_changes) else {
        return;
    };
    let at = Point::new(placed.layout.words.gutter + GAP, y);
    let texts = wordings.iter().map(|words| Text::start(words, Font::BOLD, at));
    if let Some(text) = canvas.first_free(texts) {
        canvas.add(Group::new(Role::Caption, canvas.next_id(Role::Caption)).lit_text(text));
    }
}

fn add_plain(canvas: &mut Canvas, role: Role, text: Option<Text>) {
    if let Some(text) = text {
        canvas.add(Group::new(role, 0).text(ink::SOFT, text));
    }
}

fn add_ready(canvas: &mut Canvas, placed: Placed, text: Option<Text>) {
    if let Some(text) = text {
        canvas.add(super::head::word(Role::Ready, 0, &placed.lane.ready_value, ink::SOFT, text));
    }
}

/// Puts a card's Ready line, election timer or state machine wherever the lane has room, if the
/// arrangement has no row or side panel for it.
fn draw_displaced(canvas: &mut Canvas, placed: Placed) {
    let (picture, lane) = (placed.picture, placed.lane);
    let range = (placed.layout.words.log_x, placed.layout.side_x());
    if lane.speaks && placed.rows.ready.is_none() {
        add_ready(canvas, placed, anywhere(canvas, placed, &lane.ready, Font::PLAIN, range));
    }
    if let (0, Some(Panel::Timers(timers))) = (placed.layout.sides, picture.side.first())
        && picture.moves_timers_into_lanes()
    {
        side::draw_timer_in_lane(canvas, placed, timers);
    }
    let displaced = picture.side.iter().skip(picture.panels_in(placed.layout.sides).len());
    for panel in displaced {
        let Panel::Machines(machines) = panel else { continue };
        let Some(machine) = machines.iter().find(|it| it.node == lane.node && it.is_named) else {
            continue;
        };
        let name = picture.locale.get(keys::PICTURE_MACHINE);
        let wording = |count: usize| {
            let text = machine.items(count, picture.locale).join(" ");
            picture.locale.format(keys::WORD_LABELLED, args![name = name, text])
        };
        let wordings = Vec::from_iter((1..=machine.values.len()).rev().map(wording));
        add_plain(canvas, Role::Machine, anywhere(canvas, placed, &wordings, Font::PLAIN, range));
    }
}

/// Returns `false` for a caption that would only repeat the command shown in its cell.
fn is_needed(placed: Placed, caption: &Caption) -> bool {
    let (Anchor::Command(index), columns) = (caption.anchor, &placed.layout.columns) else {
        return true;
    };
    if columns.fold_at(index).is_some() {
        return true;
    }
    let entries = placed.picture.entries(placed.lane, (index, index));
    entries.iter().any(|entry| !shows_command(entry, columns.cell))
}

fn draw_caption(canvas: &mut Canvas, placed: Placed, caption: &Caption) {
    let (spots, ink) = (spots(placed, caption.anchor), ink_of(caption.tone));
    let group = Group::new(Role::Caption, canvas.next_id(Role::Caption));
    let min_x = min_x(placed);
    for words in &caption.beside {
        for spot in &spots {
            let text = spot.text(words);
            let pointer = spot.pointer.map(|(symbol, at)| symbol.area(at));
            if text.area.x >= min_x
                && canvas.is_free(text.area)
                && !canvas.is_taken(spot.room(&text))
                && !pointer.is_some_and(|area| canvas.is_taken(area))
            {
                let group = group.text(ink, text);
                return canvas.add(match spot.pointer {
                    Some((symbol, at)) => group.symbol(ink, symbol, at),
                    None => group,
                });
            }
        }
    }
    let anywhere = || elsewhere(canvas, placed, caption, spots.first().map_or(0, |spot| spot.at.x));
    let moved = match indexes_of(placed, caption.anchor) {
        // The headline's command must be in the picture, even if there is no room at its entry.
        Some(span) if placed.picture.is_narrated_command(caption.anchor) => {
            at_entries(canvas, placed, caption, span).or_else(anywhere)
        }
        Some(span) if !placed.picture.is_tight() => at_entries(canvas, placed, caption, span),
        _ => anywhere(),
    };
    if let Some(text) = moved
        && !canvas.has_caption(&text.words)
    {
        canvas.add(group.text(ink, text));
    }
}

/// Returns the indexes that a caption is about, unless it is about the whole node.
fn indexes_of(placed: Placed, anchor: Anchor) -> Option<Span> {
    match anchor {
        Anchor::Entry(index)
        | Anchor::Command(index)
        | Anchor::DeletedEntry(index)
        | Anchor::Check(index)
        | Anchor::Hint(index)
        | Anchor::Track(index) => Some((index, index)),
        Anchor::Deleted => placed.lane.deleted.as_ref().map(|it| it.span),
        Anchor::Search | Anchor::Node => None,
    }
}

/// Returns the longest wording that fits above or below the entries of `span`, or just beside them.
fn at_entries(canvas: &Canvas, placed: Placed, caption: &Caption, span: Span) -> Option<Text> {
    let columns = &placed.layout.columns;
    let (left, right) = (columns.left(span.0), columns.right(span.1));
    let mut texts = moved(canvas, placed, &caption.elsewhere, Font::BOLD, (columns.x, left));
    texts.find(|text| {
        text.area.x <= right + MAX_DISTANCE && left - MAX_DISTANCE <= text.area.right()
    })
}

/// Returns the longest wording that fits anywhere in the lane, as near to `x` as possible.
fn elsewhere(canvas: &Canvas, placed: Placed, caption: &Caption, x: i32) -> Option<Text> {
    // A caption about deleted entries starts no further left than they do, because it would
    // otherwise seem to describe the remaining entries.
    let start = match (caption.anchor, deleted_area(placed)) {
        (Anchor::Deleted, Some(area)) => area.x,
        _ => placed.layout.words.log_x,
    };
    let from = |start| anywhere(canvas, placed, &caption.elsewhere, Font::BOLD, (start, x));
    let is_torn = placed.lane.deleted.as_ref().is_some_and(|it| it.is_torn);
    // A torn record has its own caption, and the deleted entries after it need none.
    from(start).or_else(|| if is_torn { None } else { from(placed.layout.words.log_x) })
}

/// Returns the leftmost x coordinate for a lane's captions, which must not cover a strip's text.
pub(super) fn min_x(placed: Placed) -> i32 {
    let words = &placed.layout.words;
    match &placed.rows.strip {
        _ if placed.is_narrow() => words.gutter,
        Some(strip) => strip.panel.right(),
        None => words.head_x,
    }
}

/// Returns the places beside an anchor, best first.
fn spots(placed: Placed, anchor: Anchor) -> Vec<Spot> {
    let (lane, columns) = (placed.lane, &placed.layout.columns);
    match anchor {
        Anchor::Entry(index) | Anchor::Command(index) => spots_at_entry(placed, index),
        Anchor::DeletedEntry(index) => match deleted_area(placed) {
            Some(area) if area.y == placed.rows.cells => spots_at_entry(placed, index),
            Some(area)
                if columns.right(index) == area.right() && columns.fold_at(index).is_none() =>
            {
                vec![Spot::beside(area)[0]]
            }
            Some(area) => Spot::around(area.x - GAP, area.right() + GAP, area.centre().y).to_vec(),
            None => Vec::new(),
        },
        Anchor::Deleted => deleted_area(placed).into_iter().flat_map(Spot::beside).collect(),
        Anchor::Track(index) => {
            let (x, y) = (columns.centre(index), placed.rows.track);
            let mut spots =
                Vec::from_iter(y.into_iter().flat_map(|y| Spot::around(x - REACH, x + REACH, y)));
            // If the row for deleted entries is empty, use it too: it is right under the carets.
            if let (Some(y), None) = (placed.rows.deleted_y(), &lane.deleted) {
                spots.extend(Spot::around(x + GAP, x - GAP, y));
            }
            spots
        }
        Anchor::Node | Anchor::Check(_) | Anchor::Hint(_) | Anchor::Search => Vec::new(),
    }
}

/// Returns the places from which a caption can point at a cell: below it, or else above it.
fn spots_at_entry(placed: Placed, index: Index) -> Vec<Spot> {
    let columns = &placed.layout.columns;
    let has_column = (1..=columns.last).contains(&index) && columns.fold_at(index).is_none();
    // An opened lane has three rows of cells, and a pointer would seem to mean only one of them.
    if !has_column || placed.lane.places.is_some() {
        return Vec::new();
    }
    let x = columns.centre(index);
    let mut spots = Spot::pointing(Symbol::PointerUp, Point::new(x, placed.rows.notes)).to_vec();
    if let Some(y) = row_above_cells(placed) {
        spots.extend(Spot::pointing(Symbol::PointerDown, Point::new(x, y)));
    }
    spots
}

/// Returns the box of the deleted entries, if they are drawn.
fn deleted_area(placed: Placed) -> Option<Rect> {
    let (deleted, columns) = (placed.lane.deleted.as_ref()?, &placed.layout.columns);
    let (y, height) = if deleted.is_in_place {
        (placed.rows.cells, columns.cell.height)
    } else {
        (placed.rows.deleted?, placed.rows.deleted_height)
    };
    let x = columns.left(deleted.span.0);
    Some(Rect::new(x, y, columns.right(deleted.span.1) - x, height))
}

/// Returns the longest wording that fits along the log from `min_x` on, as near to `x` as possible.
pub(super) fn anywhere(
    canvas: &Canvas,
    placed: Placed,
    wordings: &[String],
    font: Font,
    range: (i32, i32),
) -> Option<Text> {
    moved(canvas, placed, wordings, font, range).next()
}

/// Iterates over the free places of [`anywhere`], one for each wording and row.
fn moved(
    canvas: &Canvas,
    placed: Placed,
    wordings: &[String],
    font: Font,
    (min_x, x): (i32, i32),
) -> impl Iterator<Item = Text> {
    let rows = placed.rows;
    let mut lines = vec![rows.notes, placed.cells_y()];
    lines.extend(rows.deleted_y());
    lines.extend(rows.track);
    lines.extend(rows.foot);
    if placed.is_narrow() {
        lines.extend([rows.role].into_iter().chain(rows.term));
    }
    let places =
        wordings.iter().flat_map(move |it| lines.clone().into_iter().map(move |y| (it, y)));
    places.filter_map(move |(wording, y)| {
        canvas.nearest_free(Text::start(wording, font, Point::new(x.max(min_x), y)), min_x)
    })
}
