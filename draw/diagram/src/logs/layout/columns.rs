//! The columns of the logs: one for each index, except that a fold replaces a range of indexes.
use super::arrangement::{Arrangement, CellSize};
use super::words::ARROW_ROOM;
use crate::demand::index_set::{IndexSet, Span};
use crate::demand::{Demand, Digits, LogDemand};
use font::DIGIT_WIDTH;
use raft_core::Index;
use sorting::SortWithKey;

/// The minimum width of a last column that has no entry, only a caret and an index.
const MIN_SPARE_WIDTH: i32 = 16;
/// The space after the last column.
const END_MARGIN: i32 = 2;
/// The space after the last entry for the arrow of a move and its short label. The Storage diagram
/// reserves it if the columns have at least the second width.
const LABELLED_ARROW_ROOM: (i32, i32) = (70, 380);
/// The distance from the first column to the place of index 0.
const ZERO_OFFSET: i32 = 8;
/// The width of a fold in addition to the digits of its range, such as `3–9`.
const FOLD_PADDING: i32 = 12;
/// A fold of free play grows by half the columns at once, but by no fewer and no more than these.
const FOLD_GROWTH: (i32, i32) = (3, 4);

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Cell {
    pub size: CellSize,
    pub width: i32,
    pub height: i32,
    /// The distance from one column to the next.
    pub pitch: i32,
}

impl Cell {
    /// The cell is widened if the longest term has too many digits for the usual width.
    pub(crate) fn new(arrangement: Arrangement, digits: Digits) -> Self {
        let size = arrangement.cell;
        let beyond = |digits: usize, room: i32| (digits as i32 - room).max(0) * (DIGIT_WIDTH + 2);
        let (width, gap) = match size {
            CellSize::Full => (52 + beyond(digits.term, 5), 4),
            CellSize::Flat => (53 + beyond(digits.entry_term, 1).max(beyond(digits.term, 5)), 3),
            CellSize::Small => (24 + beyond(digits.term, 2), 4),
            CellSize::Slim => (18 + beyond(digits.term, 2), 3),
        };
        let width = width + arrangement.widening;
        Cell { size, width, height: Cell::height(size), pitch: width + gap }
    }

    pub(super) fn height(size: CellSize) -> i32 {
        if size == CellSize::Full { 48 } else { 24 }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Columns {
    pub cell: Cell,
    /// The left edge of the first column.
    pub x: i32,
    /// The last index on the ruler.
    pub last: Index,
    pub last_entry: Index,
    /// The width by which the columns are too wide.
    pub overflow: i32,
    /// In order.
    folds: Vec<Span>,
    fold_pitch: i32,
    /// A fold ends at a multiple of this if it can, so that the next entries move no column.
    fold_growth: Index,
    /// The x coordinate at which a last column without an entry is cut off.
    limit: i32,
    /// The space that opened lanes need after the last entry.
    arrow_room: i32,
}

impl Columns {
    /// Returns the columns between two x coordinates. Folds the index ranges in `runs`, in order,
    /// until the columns fit. If that is not enough, the columns [overflow](Self::overflow).
    pub(super) fn new(
        demand: &Demand,
        mut cell: Cell,
        runs: &[Span],
        (x, end): (i32, i32),
    ) -> Self {
        let mut fold_pitch = 2 * demand.digits.index as i32 * DIGIT_WIDTH + FOLD_PADDING;
        if demand.rules.passes_entries {
            let columns_per_fold = ((fold_pitch + cell.pitch / 2) / cell.pitch).max(1);
            let pitch = cell.pitch.max((fold_pitch + columns_per_fold - 1) / columns_per_fold);
            cell = Cell { width: cell.width + pitch - cell.pitch, pitch, ..cell };
            fold_pitch = columns_per_fold * pitch;
        }
        let fold_growth = if demand.rules.grows_folds {
            ((end - x) / cell.pitch / 2).clamp(FOLD_GROWTH.0, FOLD_GROWTH.1)
        } else {
            1
        };
        let mut columns = Columns {
            cell,
            x,
            last: demand.log.last_column,
            last_entry: demand.log.last_entry,
            folds: Vec::new(),
            fold_pitch,
            fold_growth: fold_growth as Index,
            overflow: 0,
            limit: 0,
            arrow_room: arrow_room(demand, end - x),
        };
        // A repair keeps room for a fold of the entries that are appended before it ends.
        let last_width =
            if demand.rules.holds_repair { fold_pitch + END_MARGIN } else { columns.last_width() };
        let before_last = columns.last.saturating_sub(1).saturating_mul(cell.pitch as u64);
        let needed_end = before_last.saturating_add((x + last_width) as u64);
        let excess = columns.fold(runs, needed_end.saturating_sub(end.max(0) as u64));
        columns.overflow = i32::try_from(excess).unwrap_or(i32::MAX);
        columns.limit = end.saturating_add(columns.overflow) - END_MARGIN;
        columns
    }

    /// Returns the columns that have exactly these folds, as far as they are within the logs.
    pub(super) fn with_folds(
        demand: &Demand,
        cell: Cell,
        folds: &[Span],
        ends: (i32, i32),
    ) -> Self {
        let mut columns = Columns::new(demand, cell, &[], ends);
        let within = folds.iter().map(|&(first, last)| (first, last.min(columns.last)));
        columns.folds = within.filter(|(first, last)| first <= last).collect();
        let last_width = match columns.fold_at(columns.last) {
            Some(_) => columns.fold_pitch + columns.arrow_room,
            None => columns.last_width(),
        };
        columns.overflow = (columns.left(columns.last) + last_width - ends.1).max(0);
        columns.limit = ends.1 + columns.overflow - END_MARGIN;
        columns
    }

    /// Adds columns up to the end of `log`, and folds the ranges in `runs` until they fit. Returns
    /// `None` if that is not enough.
    pub(super) fn extended(&self, log: &LogDemand, runs: &[Span]) -> Option<Self> {
        let mut columns = self.reaching(log);
        let needed_end = columns.left(columns.last) + columns.last_width();
        let excess = u64::try_from(needed_end - self.limit - END_MARGIN).unwrap_or(0);
        (columns.fold(runs, excess) == 0).then_some(columns)
    }

    /// Adds one fold for all further columns of `log`, including that after its last entry.
    pub(super) fn with_final_fold(&self, log: &LogDemand) -> Self {
        let mut columns = self.reaching(log);
        columns.folds.push((self.last_entry + 1, columns.last));
        columns
    }

    fn reaching(&self, log: &LogDemand) -> Self {
        let (last, last_entry) =
            (self.last.max(log.last_column), self.last_entry.max(log.last_entry));
        Columns { last, last_entry, ..self.clone() }
    }

    /// Folds until the `excess` width is saved, and returns the excess that remains.
    fn fold(&mut self, runs: &[Span], mut excess: u64) -> u64 {
        let (pitch, fold_pitch) = (self.cell.pitch as u64, self.fold_pitch as u64);
        // A fold must cover at least two entries, and be narrower than the cells that it replaces.
        let least = (fold_pitch / pitch + 1).max(2);
        for &(first, last) in runs {
            if excess == 0 {
                break;
            }
            let wanted = excess.saturating_add(fold_pitch).div_ceil(pitch).max(least);
            let wanted_last =
                (first + wanted.min(last - first + 1) - 1).next_multiple_of(self.fold_growth);
            let count = wanted_last.min(last) - first + 1;
            if count >= least {
                self.folds.push((first, first + count - 1));
                excess = excess.saturating_sub(count.saturating_mul(pitch) - fold_pitch);
            }
        }
        self.folds.sort_with_key(Clone::clone);
        excess
    }

    pub(super) fn fits(&self) -> bool {
        self.overflow == 0
    }

    /// Returns the width that the last column needs.
    fn last_width(&self) -> i32 {
        let label_width = self.last.to_string().len() as i32 * DIGIT_WIDTH;
        if self.last > self.last_entry {
            MIN_SPARE_WIDTH.max(label_width).max(self.arrow_room) + END_MARGIN
        } else {
            self.cell.pitch + self.arrow_room
        }
    }

    pub(crate) fn folds(&self) -> &[Span] {
        &self.folds
    }

    pub(crate) fn fold_at(&self, index: Index) -> Option<Span> {
        self.folds.iter().copied().find(|(first, last)| (*first..=*last).contains(&index))
    }

    /// Returns the ranges of indexes within `span` that are not folded.
    pub(crate) fn unfolded(&self, (first, last): Span) -> Vec<Span> {
        let mut folded = IndexSet::default();
        folded.add_span((1, first.saturating_sub(1)));
        for fold in &self.folds {
            folded.add_span(*fold);
        }
        folded.gaps(last.min(self.last))
    }

    /// Returns the range of each column, from left to right.
    pub(crate) fn spans(&self) -> Vec<Span> {
        let indexes =
            self.unfolded((1, self.last)).into_iter().flat_map(|(first, last)| first..=last);
        let mut spans =
            Vec::from_iter(indexes.map(|index| (index, index)).chain(self.folds.clone()));
        spans.sort_with_key(Clone::clone);
        spans
    }

    /// Returns the left edge of an index's cell, or of the fold that it is in.
    pub(crate) fn left(&self, index: Index) -> i32 {
        let start = self.fold_at(index).map_or(index, |(first, _)| first);
        let (mut cells, mut x) = (start.saturating_sub(1), self.x);
        for (first, last) in self.folds.iter().filter(|(_, last)| *last < start) {
            cells -= last - first + 1;
            x += self.fold_pitch;
        }
        x + cells as i32 * self.cell.pitch
    }

    /// Returns the right edge of an index's cell or fold. An index past the end of the ruler is
    /// treated as the last index.
    pub(crate) fn right(&self, index: Index) -> i32 {
        let Cell { width, pitch, .. } = self.cell;
        match index.min(self.last) {
            0 => self.x,
            index if self.fold_at(index).is_some() => {
                self.left(index) + self.fold_pitch - (pitch - width)
            }
            index => (self.left(index) + width).min(self.limit),
        }
    }

    /// Returns the left and the right edge of a range. If the range starts or ends partway through
    /// a fold, that edge is the fold's centre.
    pub(crate) fn extent(&self, (first, last): Span) -> (i32, i32) {
        let starts_inside = self.fold_at(first).is_some_and(|fold| fold.0 < first);
        let ends_inside = self.fold_at(last).is_some_and(|fold| last < fold.1);
        (
            if starts_inside { self.centre(first) } else { self.left(first) },
            if ends_inside { self.centre(last) } else { self.right(last) },
        )
    }

    pub(crate) fn centre(&self, index: Index) -> i32 {
        match index.min(self.last) {
            0 => self.x - ZERO_OFFSET,
            index => self.left(index).midpoint(self.right(index)),
        }
    }
}

/// Returns the space after the last entry, among columns of this width.
fn arrow_room(demand: &Demand, width: i32) -> i32 {
    let has_opened_lane = demand.lanes.iter().any(|lane| lane.wal_rows > 0);
    let is_about_moves = demand.rules.is_storage || has_opened_lane && demand.rules.labels_moves;
    if is_about_moves && width >= LABELLED_ARROW_ROOM.1 {
        LABELLED_ARROW_ROOM.0
    } else if has_opened_lane {
        ARROW_ROOM
    } else {
        0
    }
}
