//! A cell: an entry's term and, if the cell has room, its command.
use crate::content::entries::Entry;
use crate::geometry::{Point, Rect};
use crate::logs::layout::arrangement::CellSize;
use crate::logs::layout::columns::Cell;
use crate::logs::layout::rows::{DELETED_HEIGHT, LINE};
use crate::marks::mark::{Group, Role, Shape, Text};
use crate::marks::symbol::Symbol;
use font::{DIGIT_WIDTH, Font};
use raft_core::Index;

/// The space between a command and the sides of its cell.
const PADDING: i32 = 2;
const TAB_HEIGHT: i32 = 15;
/// The space on each side of the term in its tab.
const TAB_PADDING: i32 = 4;
/// The space on each side of the term in the badge of a flat cell.
const BADGE_PADDING: i32 = 3;
/// The depth of a torn record's jagged edge, and the number of its segments.
const TEETH: (i32, i32) = (4, 6);

/// What has become of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    InLog,
    Deleted,
    /// The log has replaced it, but `Storage` still holds it.
    Stale,
    /// Its record has reached the disk only in part.
    Torn,
}

/// Returns the cell of an entry in an area. If `is_named`, a caption or a card refers to the entry,
/// and the cell has a thick border.
pub(crate) fn cell(entry: &Entry, area: Rect, size: CellSize, fate: Fate, is_named: bool) -> Group {
    let role = if fate == Fate::InLog { Role::Cell } else { Role::DeletedCell };
    let variant = match fate {
        Fate::InLog => durability_class(entry),
        Fate::Deleted => "is-struck",
        Fate::Stale => "is-stale",
        Fate::Torn => "is-torn",
    };
    let class = if is_named { "cell__box is-named" } else { "cell__box" };
    let outline = Shape::Rect { area, radius: 5, is_hatched: entry.is_hatched };
    let mut group = Group::new(role, entry.index).variant(variant).title(&entry.title);
    let term = entry.term.to_string();
    if fate == Fate::Torn && size.has_command() {
        let half = Rect { width: area.width * 2 / 3, ..area };
        let text = Text::start(term, Font::BOLD, Point::new(half.x + TAB_PADDING, half.centre().y));
        group = group.line("cell__box", torn_outline(half));
        let fits = text.area.right() < half.right() - TEETH.0;
        return if fits { group.text("cell__term", text) } else { group };
    }
    group = group.with(class, outline);
    if matches!(fate, Fate::Deleted | Fate::Torn) {
        group = group.with("strike", strike(area));
    }
    match size {
        CellSize::Slim => group.text("cell__term", Text::centred(term, Font::BOLD, area.centre())),
        CellSize::Small => group.text("cell__term", Text::centred(term, Font::CELL, area.centre())),
        CellSize::Full if area.height > DELETED_HEIGHT => with_stacked_texts(group, entry, area),
        CellSize::Full | CellSize::Flat => with_flat_texts(group, entry, area),
    }
}

/// Returns the mark for removed entries that are folded, or whose terms are not known. The dots are
/// struck through or boxed, because plain dots mean entries that are still in the log.
pub(super) fn removed_dots(first: Index, area: Rect, is_stale: bool) -> Group {
    let group = Group::new(Role::DeletedCell, first);
    let dots = |group: Group| group.symbol("fold__dots", Symbol::Dots, area.centre());
    if is_stale {
        dots(group.variant("is-stale").rect("cell__box", area, 5))
    } else {
        dots(group.variant("is-struck")).with("strike", strike(area))
    }
}

fn strike(area: Rect) -> Shape {
    Shape::Strike(
        Point::new(area.x + 2, area.bottom() - 2),
        Point::new(area.right() - 2, area.y + 2),
    )
}

pub(super) fn durability_class(entry: &Entry) -> &'static str {
    if entry.is_still_unstable {
        "cell--unstable is-synced"
    } else if entry.is_hatched {
        "cell--unstable"
    } else if entry.is_synced {
        "cell--stored"
    } else {
        "cell--written"
    }
}

/// Puts the term in a tab in the corner, and the command under it.
fn with_stacked_texts(group: Group, entry: &Entry, area: Rect) -> Group {
    let term = entry.term.to_string();
    let tab = Rect::new(
        area.x + 1,
        area.y + 1,
        Font::BOLD.width(&term).max(8) + 2 * TAB_PADDING,
        TAB_HEIGHT,
    );
    let term = Text::centred(term, Font::BOLD, tab.centre());
    let mut group = group.rect("cell__tab", tab, 4).text("cell__term is-on-tab", term);
    let (lines, font) =
        command_lines(entry, area.width).unwrap_or_else(|| (vec![entry.kind.clone()], Font::PLAIN));
    let first_y = area.y + TAB_HEIGHT.midpoint(area.height) - LINE * (lines.len() as i32 - 1) / 2;
    for (line, words) in (0..).zip(lines) {
        let at = Point::new(area.centre().x, first_y + line * LINE);
        group = group.text(command_class(font), Text::centred(words, font, at));
    }
    group
}

/// Puts the term in a badge on the left, and beside it the command, or else its kind.
fn with_flat_texts(group: Group, entry: &Entry, area: Rect) -> Group {
    let badge = Rect { width: badge_width(entry), ..area.grown(-1, -1) };
    let term = Text::centred(entry.term.to_string(), Font::BOLD, badge.centre());
    let group = group.rect("cell__tab", badge, 4).text("cell__term is-on-tab", term);
    let room = room_beside_badge(entry, area.width);
    let (words, font) = match flat_command_font(entry, area.width) {
        Some(font) => (&entry.command, font),
        None if !entry.is_no_op && Font::PLAIN.width(&entry.kind) <= room => {
            (&entry.kind, Font::PLAIN)
        }
        None => return group,
    };
    let at = Point::new(badge.right().midpoint(area.right()), area.centre().y);
    group.text(command_class(font), Text::centred(words, font, at))
}

fn badge_width(entry: &Entry) -> i32 {
    entry.term.to_string().len() as i32 * DIGIT_WIDTH + 2 * BADGE_PADDING
}

fn room_beside_badge(entry: &Entry, cell_width: i32) -> i32 {
    cell_width - badge_width(entry) - PADDING
}

/// Returns the font of a command in a flat cell, or `None` if it does not fit.
fn flat_command_font(entry: &Entry, cell_width: i32) -> Option<Font> {
    let font = if entry.is_no_op { Font::PLAIN } else { Font::BOLD };
    (font.width(&entry.command) <= room_beside_badge(entry, cell_width)).then_some(font)
}

/// Returns whether an entry's whole command fits in its cell.
pub(super) fn shows_command(entry: &Entry, cell: Cell) -> bool {
    match cell.size {
        CellSize::Full => command_lines(entry, cell.width).is_some(),
        CellSize::Flat => flat_command_font(entry, cell.width).is_some(),
        CellSize::Small | CellSize::Slim => false,
    }
}

fn command_class(font: Font) -> &'static str {
    if font.is_bold { "cell__text ink-strong" } else { "cell__text ink-soft" }
}

/// Returns the one or two lines of a command in a full cell, or `None` if it does not fit.
fn command_lines(entry: &Entry, cell_width: i32) -> Option<(Vec<String>, Font)> {
    let room = cell_width - 2 * PADDING;
    if entry.is_no_op {
        return Some((vec![entry.command.clone()], Font::PLAIN));
    }
    if Font::CELL.width(&entry.command) <= room {
        return Some((vec![entry.command.clone()], Font::CELL));
    }
    let lines = Font::BOLD.wrap(&entry.command, room);
    let fits = lines.len() <= 2 && lines.iter().all(|line| Font::BOLD.width(line) <= room);
    fits.then_some((lines, Font::BOLD))
}

/// Returns the outline of the left part of a cell, with a jagged edge.
fn torn_outline(area: Rect) -> Vec<Point> {
    let (depth, edges) = TEETH;
    let tooth =
        |at: i32| Point::new(area.right() - depth * (at % 2), area.y + area.height * at / edges);
    let corner = Point::new(area.x, area.y);
    let mut points = vec![corner];
    points.extend((0..=edges).map(tooth));
    points.extend([Point::new(area.x, area.bottom()), corner]);
    points
}
