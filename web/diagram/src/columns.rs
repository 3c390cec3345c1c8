//! The columns of the logs: where each index and each folded range is placed. All lanes share the
//! columns, so an index has the same x coordinate in every log.
mod choice;
mod widths;

pub(super) use widths::CellWidths;

use super::Extent;
use raft_core::Index;

/// The space before index 1, where the caret for a Match of 0 is drawn.
pub(super) const LEFT_MARGIN: i32 = 16;
/// Space after the last column.
const RIGHT_MARGIN: i32 = 6;
/// Labels for higher indexes would take the room of the entries, so only a tooltip has them.
const MAX_LABELLED_INDEX: Index = 999;

/// The possible widths of a column, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct ColumnWidths {
    /// The width of a column that shows only the term.
    pub tight: i32,
    /// The minimum width of a normal column.
    pub min: i32,
    /// The width of a column that shows values in full.
    pub value: i32,
    pub max: i32,
}

/// A range of indexes that is shown entry by entry, or folded into one block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Span {
    pub first: Index,
    pub last: Index,
    /// The left edge.
    pub x: i32,
    /// The total width.
    pub width: i32,
    pub folded: bool,
}

/// All indexes from 1 to the end of the longest log, in spans from left to right.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Columns {
    pub spans: Vec<Span>,
    /// The width of a column, unless it is wider for the subject or a membership change.
    pub column_width: i32,
    /// The highest index that this step needs, which is at least the free slot after every log.
    pub needed: Index,
}

impl Columns {
    /// Appends a column or a folded range, `width` pixels wide, that ends at index `last`. Adjacent
    /// columns of one width are merged into a span. Does nothing if `last` is already covered.
    fn extend_to(&mut self, last: Index, width: i32, folded: bool) {
        let first = self.last_covered_index() + 1;
        let x = self.spans.last().map_or(LEFT_MARGIN, |span| span.x + span.width);
        match self.spans.last_mut() {
            _ if first > last => {}
            Some(span)
                if !span.folded && !folded && span.width == width * (first - span.first) as i32 =>
            {
                span.last = last;
                span.width += width;
            }
            _ => self.spans.push(Span { first, last, x, width, folded }),
        }
    }

    /// Returns the left edge of an index, interpolated if the index is in a folded range.
    pub(super) fn left(&self, index: Index) -> i32 {
        match self.spans.iter().rev().find(|span| span.first <= index) {
            None if index == 0 => 0,
            None => LEFT_MARGIN,
            Some(span) if index > span.last => span.x + span.width,
            Some(span) => {
                let count = i128::from(span.last - span.first + 1);
                span.x + (i128::from(span.width) * i128::from(index - span.first) / count) as i32
            }
        }
    }

    /// Returns the right edge of an index. For index 0 this is the end of the left margin.
    pub(super) fn right(&self, index: Index) -> i32 {
        self.left(index + 1).max(self.left(index))
    }

    /// Returns the horizontal extent of an inclusive range of indexes.
    pub(super) fn extent(&self, first: Index, last: Index) -> Extent {
        Extent { x: self.left(first), width: self.right(last) - self.left(first) }
    }

    /// Returns the column of an index.
    pub(super) fn column(&self, index: Index) -> Extent {
        self.extent(index, index)
    }

    /// Returns the horizontal centre of an index. For index 0 this is in the left margin.
    pub(super) fn centre(&self, index: Index) -> i32 {
        match index {
            0 => self.left(1) / 2,
            _ if index > self.last_covered_index() => self.left(index),
            _ => (self.left(index) + self.right(index)) / 2,
        }
    }

    /// Returns whether an index has its own column.
    pub(super) fn shows(&self, index: Index) -> bool {
        self.expanded().any(|span| (span.first..=span.last).contains(&index))
    }

    /// Returns the spans that are shown entry by entry.
    pub(super) fn expanded(&self) -> impl Iterator<Item = &Span> {
        self.spans.iter().filter(|span| !span.folded)
    }

    pub(super) fn folded(&self) -> impl Iterator<Item = &Span> {
        self.spans.iter().filter(|span| span.folded)
    }

    /// Returns the last index that has a column or is folded, or 0 if there are no spans.
    pub(super) fn last_covered_index(&self) -> Index {
        self.spans.last().map_or(0, |span| span.last)
    }
}

/// Returns the width of a log that has `columns` columns of this width.
pub(super) fn log_width(columns: Index, column_width: i32) -> i32 {
    LEFT_MARGIN + columns.min(MAX_LABELLED_INDEX) as i32 * column_width + RIGHT_MARGIN
}
