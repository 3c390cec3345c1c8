//! The layout of the Backoff diagram. It depends on the whole backoff, so nothing moves between
//! two probes.
use crate::demand::index_set::Span;
use crate::geometry::scale::Scale;
use crate::geometry::{PaneSize, Rect};
use font::Font;
use raft_core::Index;
use what_if::strategies::{BackoffComparison, Course};

/// The size that a wide diagram keeps when it is enlarged, before scaling.
const DESIGN_SIZE: (f64, f64) = (700.0, 386.0);
const MAX_SCALE: i32 = 300;
/// In a narrower diagram, the names and counts are above the cells instead of beside them.
const MIN_WIDE_WIDTH: i32 = 560;
pub(crate) const MARGIN: i32 = 8;
/// The room for the names on the left of a wide diagram, and for the counts on its right.
const SIDES: (i32, i32) = (176, 90);
/// The room for a node's name on the left of a narrow diagram.
const NARROW_NAME_WIDTH: i32 = 38;
pub(crate) const BUTTON_HEIGHT: i32 = 24;
/// The height of a line of text.
pub(crate) const LINE: i32 = 16;
/// The height of the arcs above a row's cells, and of the signs below them.
const ARCS_HEIGHT: i32 = 15;
const SIGNS_HEIGHT: i32 = 16;
/// The height of a row without its heading and its cells.
const AROUND_CELLS: i32 = ARCS_HEIGHT + SIGNS_HEIGHT + LINE + 4;
/// The height of the line with a strategy's name and count in a narrow diagram.
const HEADING_HEIGHT: i32 = LINE + 2;
/// The least and the greatest height of a cell.
const CELL_HEIGHTS: (i32, i32) = (20, 36);
/// The least and the greatest distance between two cells.
const PITCHES: (i32, i32) = (24, 52);
const CELL_GAP: i32 = 4;
/// The number of cells whose room a fold takes.
const FOLD_SLOTS: Index = 2;
/// The number of entries that can have their own cells, next to each end of the backoff.
const REACH: Index = 12;

pub(crate) struct ProbesLayout {
    pub scale: Scale,
    pub width: i32,
    pub is_wide: bool,
    pub scrolls: bool,
    pub ruler_height: i32,
    pub leader_height: i32,
    /// The height of one strategy's row.
    pub row_height: i32,
    /// The height of the key below the rows.
    pub key_height: i32,
    cell_height: i32,
    /// The left and the right end of the room for the columns.
    room: (i32, i32),
}

/// The vertical positions in one strategy's row. Those of texts and signs are their centres.
pub(crate) struct RowLines {
    pub top: i32,
    pub heading: i32,
    pub cells: Rect,
    pub signs: i32,
    pub caption: i32,
}

/// The columns, each with one index or with a fold of several.
pub(crate) struct Columns {
    pub spans: Vec<Span>,
    x: i32,
    pitch: i32,
}

impl ProbesLayout {
    pub(crate) fn new(size: PaneSize) -> Self {
        let fitting = (size.width / DESIGN_SIZE.0).min(size.height / DESIGN_SIZE.1);
        let scale = Scale(((fitting * 100.0) as i32).clamp(Scale::ONE.0, MAX_SCALE));
        let (width, height) = (scale.undo(size.width), scale.undo(size.height));
        let is_wide = width >= MIN_WIDE_WIDTH;
        let ruler_height = BUTTON_HEIGHT + LINE + 6;
        let key_height = if is_wide { LINE + 2 } else { 2 * LINE + 2 };
        let around_cells = AROUND_CELLS + if is_wide { 0 } else { HEADING_HEIGHT };
        let around_leader = 10;
        let spare = height - ruler_height - key_height - around_leader - 4 * around_cells;
        let cell_height = (spare / 5).clamp(CELL_HEIGHTS.0, CELL_HEIGHTS.1);
        ProbesLayout {
            scale,
            width,
            is_wide,
            scrolls: spare < 5 * cell_height,
            ruler_height,
            leader_height: cell_height + around_leader,
            row_height: around_cells + cell_height + (spare - 5 * cell_height).max(0) / 4,
            key_height,
            cell_height,
            room: if is_wide {
                (SIDES.0, width - SIDES.1)
            } else {
                (NARROW_NAME_WIDTH, width - MARGIN / 2)
            },
        }
    }

    /// Returns the height of the follower's lane, which has all rows and the key.
    pub(crate) fn follower_height(&self) -> i32 {
        4 * self.row_height + self.key_height
    }

    /// Returns the band of the leader's cells.
    pub(crate) fn leader_cells(&self) -> Rect {
        self.cells((self.leader_height - self.cell_height) / 2)
    }

    pub(crate) fn row(&self, number: usize) -> RowLines {
        let top = number as i32 * self.row_height;
        let heading_height = if self.is_wide { 0 } else { HEADING_HEIGHT };
        let used = heading_height + AROUND_CELLS + self.cell_height;
        let start = top + (self.row_height - used) / 2 + 1;
        let cells = self.cells(start + heading_height + ARCS_HEIGHT);
        RowLines {
            top,
            heading: if self.is_wide { cells.centre().y - LINE } else { start + LINE / 2 + 1 },
            cells,
            signs: cells.bottom() + SIGNS_HEIGHT / 2 + 1,
            caption: cells.bottom() + SIGNS_HEIGHT + LINE / 2 + 1,
        }
    }

    fn cells(&self, top: i32) -> Rect {
        Rect::new(self.room.0, top, self.room.1 - self.room.0, self.cell_height)
    }

    /// Gives their own columns to as many indexes as fit, in the order of their importance.
    pub(crate) fn columns(&self, backoff: &BackoffComparison) -> Columns {
        let (x, room) = (self.room.0, self.room.1 - self.room.0);
        let high = backoff.first_index() + 1;
        let low = backoff.courses.iter().map(Course::last_index).min().unwrap_or(0);
        let digits = (high + REACH).max(backoff.term).ilog10() as usize + 1;
        let least_pitch = PITCHES.0.max(Font::CELL.width(&"0".repeat(digits)) + 2 * CELL_GAP);
        let mut shown = vec![low, high];
        for index in probed_indexes(backoff).into_iter().chain(context(backoff, (low, high))) {
            if let Err(at) = shown.binary_search(&index) {
                shown.insert(at, index);
                if slots(&spans(&shown)) * least_pitch > room {
                    shown.remove(at);
                }
            }
        }
        let spans = spans(&shown);
        Columns { pitch: (room / slots(&spans)).min(PITCHES.1), spans, x }
    }
}

/// Returns the indexes that the probes check, name or make `Next`, most important first.
fn probed_indexes(backoff: &BackoffComparison) -> Vec<Index> {
    let mut indexes = vec![backoff.first_index()];
    for course in &backoff.courses {
        indexes.extend([course.last_index(), course.last_index() + 1]);
    }
    for number in 0..REACH as usize {
        for rejection in backoff.courses.iter().rev().filter_map(|it| it.rejections.get(number)) {
            indexes.extend([rejection.index, rejection.next]);
            indexes.extend(rejection.hint.index().filter(|it| *it < rejection.index));
        }
    }
    indexes
}

/// Returns the other indexes that are worth a column: those between `low` and `high`, and then
/// those around them.
fn context(backoff: &BackoffComparison, (low, high): Span) -> impl Iterator<Item = Index> {
    let last = backoff.leader_log.last.max(backoff.follower_log.last);
    let between = (low..high).take(2 * REACH as usize);
    let before = (low.saturating_sub(REACH).max(1)..low).rev();
    between.chain(before).chain(high..=last.min(high + REACH))
}

/// Returns a span for each of the sorted `indexes`, and folds the gaps for which that saves room.
fn spans(indexes: &[Index]) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    for &index in indexes {
        let first = spans.last().map_or(index, |(_, last)| last + 1);
        if index - first > FOLD_SLOTS {
            spans.push((first, index - 1));
            spans.push((index, index));
        } else {
            spans.extend((first..=index).map(|it| (it, it)));
        }
    }
    spans
}

fn slots(spans: &[Span]) -> i32 {
    spans.iter().map(|(first, last)| if first == last { 1 } else { FOLD_SLOTS as i32 }).sum()
}

impl Columns {
    /// Returns the number of the column that has an index, if there is one.
    pub(crate) fn of(&self, index: Index) -> Option<usize> {
        self.spans.iter().position(|&(first, last)| (first..=last).contains(&index))
    }

    /// Returns the part of a band of cells that a column takes.
    pub(crate) fn area(&self, column: usize, band: Rect) -> Rect {
        let x = self.x + slots(&self.spans[..column]) * self.pitch;
        Rect { x, width: slots(&self.spans[column..=column]) * self.pitch - CELL_GAP, ..band }
    }

    /// Returns the centre of the column that has an index, or else of the first one.
    pub(crate) fn centre(&self, index: Index) -> i32 {
        self.area(self.of(index).unwrap_or(0), Rect::default()).centre().x
    }
}
