//! Chooses the cell size and the fold, and places the indexes. Equal indexes line up in all logs.

use super::GAP;
use super::cell::CellSize;
use super::text::{self, FONT_SIZE};
use cluster::view::NodeView;
use raft_core::{Index, Term};

/// More nodes get small cells, so that the poster is neither tall nor a large file.
const MAX_FULL_LANES: usize = 5;
const MAX_FULL_COLUMNS: u64 = 10;
const MAX_SMALL_COLUMNS: u64 = 16;

/// The highest term that fits in a small cell.
const MAX_SMALL_TERM: Term = 99;

/// The space between two cells.
const CELL_GAP: u64 = 4;

pub(super) struct Columns {
    pub size: CellSize,
    /// The left edge of the logs.
    pub start: u64,
    /// The last index in the fold, which starts at index 1. It is 0 if there is no fold.
    pub folded: Index,
    last: Index,
}

impl Columns {
    pub(super) fn new(nodes: &[NodeView], start: u64) -> Self {
        let last = nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
        let has_room = nodes.len() <= MAX_FULL_LANES && last <= MAX_FULL_COLUMNS;
        let has_long_term = nodes.iter().any(|node| node.log.last_term > MAX_SMALL_TERM);
        let (size, max_columns) = if has_room || has_long_term {
            (CellSize::Full, MAX_FULL_COLUMNS)
        } else {
            (CellSize::Small, MAX_SMALL_COLUMNS)
        };
        // The fold takes the place of two columns.
        let folded = if last > max_columns { last - (max_columns - 2) } else { 0 };
        Columns { size, start, folded, last }
    }

    /// Returns the left edge of the cell or the fold that has this index.
    pub(super) fn left(&self, index: Index) -> u64 {
        if index <= self.folded {
            return self.start;
        }
        self.start + self.fold_width() + self.pitch() * (index - self.folded - 1)
    }

    /// Returns where a bar ends that reaches this index. Within the fold, that is its middle.
    pub(super) fn right(&self, index: Index) -> u64 {
        if index < self.folded {
            self.fold_centre()
        } else if index == self.folded {
            self.start + self.fold_width().saturating_sub(CELL_GAP)
        } else {
            self.left(index.min(self.last)) + self.size.width()
        }
    }

    /// Returns the right edge of the longest log.
    pub(super) fn end(&self) -> u64 {
        self.right(self.last)
    }

    pub(super) fn fold_centre(&self) -> u64 {
        self.start + self.fold_width().saturating_sub(CELL_GAP) / 2
    }

    /// Returns the centre and the text of each label of the ruler. If an index is wider than its
    /// column, only some columns have a label.
    pub(super) fn labels(&self) -> Vec<(u64, String)> {
        let mut labels = Vec::new();
        if self.folded > 0 {
            labels.push((self.fold_centre(), self.fold_label()));
        }
        let label_width = text::width(&self.last.to_string(), FONT_SIZE) + CELL_GAP;
        let columns_per_label = label_width.div_ceil(self.pitch());
        // A wide label needs room on both sides, so the columns at the edges get none.
        let spare = columns_per_label / 2;
        let indexes = self.folded + 1 + spare..=self.last.saturating_sub(spare);
        for index in indexes.step_by(columns_per_label as usize) {
            labels.push((self.left(index) + self.size.width() / 2, index.to_string()));
        }
        labels
    }

    fn pitch(&self) -> u64 {
        self.size.width() + CELL_GAP
    }

    fn fold_label(&self) -> String {
        format!("1–{}", self.folded)
    }

    fn fold_width(&self) -> u64 {
        if self.folded == 0 { 0 } else { text::width(&self.fold_label(), FONT_SIZE) + 2 * GAP }
    }
}
