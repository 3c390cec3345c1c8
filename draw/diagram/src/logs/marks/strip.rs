//! The row above a log, which shows the leader's `Progress` for that node.
use super::head::word;
use super::placed::Placed;
use crate::demand::index_set::Span;
use crate::geometry::{Point, Rect};
use crate::logs::content::progress::Progress;
use crate::logs::layout::rows::{DELETED_HEIGHT, STRIP_HEIGHT, Strip};
use crate::logs::layout::words::{STRIP_GAP, STRIP_PADDING};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Text, ink};
use crate::marks::symbol::Symbol;
use causes::evidence::BackoffPart;
use font::Font;
use i18n::keys;
use raft_core::Index;

/// The CSS classes of the carets for `Match` and `Next`.
pub(super) const CARETS: [&str; 2] = ["caret--match", "caret--next"];
/// The width of the small caret before the text `Match` or `Next`.
const CARET_WIDTH: i32 = 12;
/// If both carets are in the same column or fold, each is this far from its centre.
const SHARED_CARET_OFFSET: i32 = 6;
const BLOCK_HEIGHT: i32 = 14;
/// The distance from a word of a dense lane to the centre of its caret, or to the lane's edge.
const DENSE_GAP: i32 = 12;

pub(super) fn draw(canvas: &mut Canvas, placed: Placed) {
    let (Some(progress), Some(strip), Some(y)) =
        (&placed.lane.progress, &placed.rows.strip, placed.rows.track)
    else {
        return;
    };
    canvas.add(background(placed, strip, y).title(&progress.description));
    let is_dense = placed.layout.words.is_dense;
    if !is_dense {
        draw_words(canvas, placed, progress, strip);
    }
    draw_blocks(canvas, placed, progress, y);
    let has_moved_back = placed.lane.captions.iter().any(|it| it.part == Some(BackoffPart::Next));
    for (at, x) in caret_places(placed, progress).into_iter().enumerate() {
        let value = progress.words[2 + at].as_ref();
        let mut caret = Group::new(Role::Caret, at as u64)
            .variant(if has_moved_back { "is-sliding" } else { "" })
            .title(value.map_or("", |it| &it.text))
            .watching(value.and_then(|it| it.watch));
        // A dense lane may have no room for the highlighted word.
        if is_dense && value.is_some_and(|it| it.is_lit) {
            caret = caret.rect("lit", Symbol::Caret.area(Point::new(x, y)).grown(2, 2), 3);
        }
        canvas.add(caret.symbol(CARETS[at], Symbol::Caret, Point::new(x, y)));
    }
}

fn draw_words(canvas: &mut Canvas, placed: Placed, progress: &Progress, strip: &Strip) {
    for (slot, (value, at)) in progress.words.iter().zip(strip.words).enumerate() {
        let has_place = slot != 1 || !placed.layout.words.is_boxed;
        let Some(value) = value.as_ref().filter(|_| has_place) else { continue };
        let caret = slot.checked_sub(2).map(|at| CARETS[at]);
        let font = if slot == 0 { Font::BOLD } else { Font::PLAIN };
        let indent = if caret.is_some() { CARET_WIDTH } else { 0 };
        let text = Text::start(&value.text, font, Point::new(at.x + indent, at.y));
        let group = word(Role::Progress, slot as u64, value, ink::STRONG, text);
        canvas.add(match caret {
            Some(class) => group.symbol(class, Symbol::SmallCaret, Point::new(at.x + 4, at.y)),
            None => group,
        });
    }
}

/// Writes the words that have no fixed place, wherever the other marks have left room. A dense lane
/// has the state at either end of its strip, and `Match` and `Next` beside their carets. A boxed
/// lane has `Inflights` at either end.
pub(super) fn draw_loose_words(canvas: &mut Canvas, placed: Placed) {
    let (Some(progress), Some(y)) = (&placed.lane.progress, placed.rows.track) else {
        return;
    };
    let [match_x, next_x] = caret_places(placed, progress);
    let (words, right) = (&placed.layout.words, placed.layout.side_x());
    for (slot, value) in progress.words.iter().enumerate() {
        let Some(value) = value else { continue };
        let font = if slot == 0 { Font::BOLD } else { Font::PLAIN };
        let before = |x: i32| Text::end(&value.text, font, Point::new(x - DENSE_GAP, y));
        let after = |x: i32| Text::start(&value.text, font, Point::new(x + DENSE_GAP, y));
        let places = match slot {
            1 if words.is_boxed => vec![before(right), after(words.log_x - DENSE_GAP)],
            _ if !words.is_dense => continue,
            0 => vec![before(right), after(words.gutter)],
            2 => vec![before(match_x)],
            3 => vec![after(next_x)],
            // The blocks show `Inflights`.
            _ => continue,
        };
        if let Some(text) = places.into_iter().find(|it| canvas.is_free(it.area.grown(2, 0))) {
            canvas.add(word(Role::Progress, slot as u64, value, ink::STRONG, text));
        }
    }
}

fn background(placed: Placed, strip: &Strip, y: i32) -> Group {
    let (words, end) = (&placed.layout.words, placed.layout.side_x() - 2);
    let until_end = |area: Rect| Rect { width: end - area.x, ..area };
    let track = |x| until_end(Rect::new(x, y - STRIP_HEIGHT / 2, 0, STRIP_HEIGHT));
    let areas = match placed.is_narrow() {
        false => vec![strip.panel, track(words.log_x - STRIP_GAP + 3)],
        true if words.progress.are_in_head => {
            let above = Rect { height: track(0).y - strip.panel.y, ..strip.panel };
            vec![until_end(above), track(words.gutter)]
        }
        true => vec![until_end(strip.panel)],
    };
    areas
        .into_iter()
        .fold(Group::new(Role::Strip, 0), |group, area| group.rect("strip__box", area, 4))
}

/// Returns the x coordinates of `Match` and `Next`.
fn caret_places(placed: Placed, progress: &Progress) -> [i32; 2] {
    let [matched, next] =
        [progress.matched, progress.next].map(|it| placed.layout.columns.centre(it));
    let offset = if matched == next { SHARED_CARET_OFFSET } else { 0 };
    [matched - offset, next + offset]
}

/// Draws a block for each element of `Inflights`, over the indexes of its entries. The blocks that
/// end in a fold share its width.
fn draw_blocks(canvas: &mut Canvas, placed: Placed, progress: &Progress, y: i32) {
    let columns = &placed.layout.columns;
    let [match_x, next_x] = caret_places(placed, progress);
    let caret_reach = Symbol::Caret.area(Point::default()).right() + 1;
    let block = |id, left: i32, right: i32| {
        let area = Rect::new(left, y - BLOCK_HEIGHT / 2, (right - left).max(1), BLOCK_HEIGHT);
        (Group::new(Role::Block, id).rect("inflight__box", area, 2), area)
    };
    // An outline reaches into the row above its cells.
    let is_above_outline = |left: i32, right: i32| {
        let mut outlines = placed.lane.inspected.iter().map(|span| columns.extent(*span));
        outlines.any(|(start, end)| start < right && left < end)
    };
    let wordings = |last: Index| {
        let is_sent = last <= progress.last_sent;
        let key =
            if is_sent { keys::PICTURE_PROGRESS_IN_FLIGHT } else { keys::PICTURE_PROGRESS_QUEUED };
        [placed.picture.locale.get(key).into_owned(), "?".to_owned()]
    };
    let mut left = columns.left(progress.matched + 1);
    for (id, &last) in (0..).zip(&progress.inflights) {
        let (right, next_left) = match columns.fold_at(last) {
            Some(fold) if last < fold.1 => {
                let room = (columns.left(last), columns.right(last));
                let right = end_in_fold(progress, fold, last, room);
                (right - 1, right)
            }
            _ => (columns.right(last), columns.left(last + 1)),
        };
        let (group, area) = block(id, left, right);
        // Omit the block's text if the arcs of a backoff would end on it.
        let mut moves = placed.lane.backoff.iter().flat_map(|it| &it.moves);
        let is_under_arc = moves.any(|(before, _)| left < columns.centre(*before));
        // A caret can be in the middle of a fold that the block covers.
        let is_under_caret =
            [match_x, next_x].iter().any(|x| (left - caret_reach..right + caret_reach).contains(x));
        let is_covered = is_under_arc || is_under_caret || is_above_outline(left, right);
        canvas.add(if is_covered {
            group
        } else {
            with_first_fitting(group, area, &wordings(last))
        });
        left = next_left;
    }
    if let Some(last) = progress.pending_snapshot {
        let left = columns.left(progress.matched + 1).max(match_x + caret_reach);
        let (_, end) = columns.extent((1, last));
        let right = end.min(next_x - caret_reach).max(left + BLOCK_HEIGHT / 2);
        let (slab, area) = block(0, left, right);
        let wordings = [format!("PendingSnapshot {last}"), "PendingSnapshot".to_owned()];
        let slab = slab.title(&wordings[0]);
        canvas.add(if placed.lane.backoff.is_some() || is_above_outline(left, right) {
            slab
        } else {
            with_first_fitting(slab, area, &wordings)
        });
    }
}

fn with_first_fitting(block: Group, area: Rect, wordings: &[String]) -> Group {
    let mut texts = wordings.iter().map(|it| Text::centred(it, Font::PLAIN, area.centre()));
    match texts.find(|text| area.contains(text.area.grown(2, 0))) {
        Some(text) => block.text(ink::STRONG, text),
        None => block,
    }
}

/// Returns the right edge of the `Inflights` block that ends at index `last`, inside a fold. The
/// blocks in the fold get equal shares of its width.
fn end_in_fold(progress: &Progress, fold: Span, last: Index, (left, right): (i32, i32)) -> i32 {
    let ends_until = |end: Index| {
        progress.inflights.iter().filter(|it| (fold.0..=end).contains(it)).count() as i32
    };
    // Add the block that covers the fold's last index. It always exists, because a fold never
    // extends past the last block (see `Boundaries`).
    let blocks = ends_until(fold.1 - 1) + 1;
    left + (right - left) * ends_until(last) / blocks
}

/// Returns the centre line of the row directly above the cells, or `None` if there is no such row
/// or a strip occupies it.
pub(super) fn row_above_cells(placed: Placed) -> Option<i32> {
    match placed.rows.deleted {
        Some(top) => Some(top + placed.rows.deleted_height - DELETED_HEIGHT / 2),
        None if placed.lane.progress.is_none() => placed.rows.track,
        None => None,
    }
}

/// Writes whose `Progress` is shown, such as `n1’s Progress for n3`, if the strip has a line for
/// that title.
pub(super) fn draw_owner(canvas: &mut Canvas, placed: Placed) {
    let (Some(progress), Some(strip)) = (&placed.lane.progress, &placed.rows.strip) else {
        return;
    };
    let end_of_head = Point::new(placed.layout.side_x() - STRIP_PADDING, placed.rows.role);
    let text = match strip.owner {
        Some(at) => Text::start(&progress.owner, Font::PLAIN, at),
        None if placed.is_narrow() && placed.picture.is_tight() => {
            Text::end(&progress.owner, Font::PLAIN, end_of_head)
        }
        None => return,
    };
    let gap = Rect { x: text.area.x - STRIP_GAP, width: STRIP_GAP, ..text.area };
    if canvas.is_free(text.area) && !canvas.is_taken(gap) {
        canvas.add(Group::new(Role::Key, 0).text(ink::FAINT, text));
    }
}
