//! How wide a column can be, and how much of an entry fits in its cell.

use super::columns::ColumnWidths;
use super::geometry::{CELL_GAP, Geometry};

/// How a cell arranges its term and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellText {
    /// Only the term, centred.
    TermOnly,
    /// The term in a tab on the left, and the value beside it.
    SideBySide,
    /// The term in a tab in the corner, the value in the middle.
    Stacked,
}

/// The maximum width of a column.
const MAX_COLUMN: i32 = 76;
/// The width of a column that shows only the term.
const TIGHT_COLUMN: i32 = 18;
/// The widths of the columns in a slim pane, where showing every entry matters most.
const SLIM_COLUMNS: ColumnWidths =
    ColumnWidths { tight: TIGHT_COLUMN, min: 24, value: MIN_VALUE_COLUMN, max: MAX_COLUMN };
/// The minimum width of a normal column.
const MIN_COLUMN: i32 = 30;
/// The minimum width of a column that is meant to show values.
pub(super) const MIN_VALUE_COLUMN: i32 = 46;
/// From this height on, a cell shows its value below its term.
const MIN_STACKED_CELL_HEIGHT: i32 = 41;
/// A narrower cell shows only its term.
const MIN_CELL_WIDTH_FOR_VALUE: i32 = 36;
/// The width of a character of a value next to the term.
const CHAR_WIDTH: i32 = 7;
/// The width of a character of a value below the term.
const CHAR_WIDTH_STACKED: i32 = 9;
/// The space that the term and the padding take in a side-by-side cell.
const TERM_WIDTH: i32 = 20;
/// The total horizontal padding in a stacked cell.
const STACKED_PADDING: i32 = 4;

impl Geometry {
    /// Returns this geometry with the cell layout that suits columns of width `column`.
    pub(super) fn for_columns(self, column: i32) -> Self {
        let text = match column - CELL_GAP {
            ..MIN_CELL_WIDTH_FOR_VALUE => CellText::TermOnly,
            _ => self.text_with_value(),
        };
        Geometry { text, ..self }
    }

    /// Returns the layout of a cell that is wide enough for its value.
    fn text_with_value(&self) -> CellText {
        match self.cell_height {
            ..MIN_STACKED_CELL_HEIGHT => CellText::SideBySide,
            _ => CellText::Stacked,
        }
    }

    /// Returns the possible widths of a column for values of up to `chars` characters.
    pub(super) fn column_widths(&self, chars: usize) -> ColumnWidths {
        let value = self.column_width_for(chars).clamp(MIN_VALUE_COLUMN, MAX_COLUMN);
        if self.is_slim() {
            return ColumnWidths { value, ..SLIM_COLUMNS };
        }
        ColumnWidths { tight: TIGHT_COLUMN, min: MIN_COLUMN, value, max: MAX_COLUMN }
    }

    /// Returns the width of one character of a value.
    pub(crate) fn char_width(&self) -> i32 {
        match self.text {
            CellText::Stacked => CHAR_WIDTH_STACKED,
            _ => CHAR_WIDTH,
        }
    }

    /// Returns how many characters of a name, such as `no-op`, fit in a column of width `column`.
    /// Names are set in the small font in every layout.
    pub(super) fn name_chars(&self, column: i32) -> usize {
        (self.value_width(column) / CHAR_WIDTH).max(0) as usize
    }

    /// Returns the width of a column that fits a value of `chars` characters.
    pub(super) fn column_width_for(self, chars: usize) -> i32 {
        let text = self.text_with_value();
        let geometry = Geometry { text, ..self };
        chars as i32 * geometry.char_width() - geometry.value_width(0)
    }

    /// Returns the width available for the value in a column of width `column`.
    pub(crate) fn value_width(&self, column: i32) -> i32 {
        match self.text {
            CellText::TermOnly => 0,
            CellText::SideBySide => column - CELL_GAP - TERM_WIDTH,
            CellText::Stacked => column - CELL_GAP - STACKED_PADDING,
        }
    }
}
