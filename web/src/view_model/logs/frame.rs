//! The dimensions of the logs pane, derived from its size: lanes fill the height, and cells show what they have room for.

use super::columns::Widths;
use crate::store::layout::Size;

/// What a cell has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellText {
    Digit,
    /// The term on the left, the value on the right.
    Side,
    /// The term in the corner, the value in the middle.
    Tall,
}

/// Dimensions in pixels of the picture, before it is enlarged.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// By how much the picture is enlarged, in percent.
    pub zoom: i32,
    /// Width of a lane's head.
    pub head: i32,
    /// Space before the disc in the head, for threads.
    pub margin: i32,
    /// Radius of the node's disc in the head.
    pub radius: i32,
    /// Whether the head has room for the state of the Progress.
    pub chips: bool,
    /// Width of the drawing next to the head.
    pub width: i32,
    /// Height of a lane.
    pub lane: i32,
    /// Top of the cells within a lane.
    pub top: i32,
    /// Height of a cell.
    pub cell: i32,
    pub text: CellText,
}

/// Space between two cells.
pub const GAP: i32 = 5;
/// Height of the line between the sides of a split network.
pub const CUT: i32 = 34;
/// Height of the ruler.
pub const RULER: i32 = 30;
/// The minimum height of a lane; with less height the pane scrolls.
const MIN_LANE: i32 = 34;
/// Below this height a lane has a single line of text, and its marks are closer together.
const TIGHT: i32 = 46;
/// Below this height rails are thin, to leave room for messages.
const CLOSE: i32 = 84;
/// The maximum height of a lane.
const MAX_LANE: i32 = 260;
/// The picture is not enlarged at the cost of lanes lower than this.
const GOOD_LANE: i32 = 96;

/// The width of a column with much room.
pub(super) const MAX_COLUMN: i32 = 64;

impl Frame {
    /// The dimensions for a pane of this size: as large as `columns` and lanes have room for, within `zooms`. `cuts`: how many lanes begin
    /// another side of a split network. `deep`: whether the Progress of followers is shown.
    pub fn new(
        size: Size,
        (lanes, cuts): (usize, usize),
        deep: bool,
        columns: i32,
        zooms: (i32, i32),
    ) -> Self {
        let (smallest, largest) = zooms;
        let mut zoom = largest;
        loop {
            let frame = Self::at(zoom, size, (lanes, cuts), deep);
            let fits = frame.lane >= GOOD_LANE && frame.width >= columns;
            if fits || zoom <= smallest {
                return frame;
            }
            zoom -= 20;
        }
    }

    fn at(zoom: i32, size: Size, (lanes, cuts): (usize, usize), deep: bool) -> Self {
        let width = size.width as i32 * 100 / zoom;
        let height = size.height as i32 * 100 / zoom;
        let available = height - RULER - CUT * cuts as i32;
        let lane = (available / lanes.max(1) as i32).clamp(MIN_LANE, MAX_LANE);
        let min_cell = match lane {
            ..TIGHT => 18,
            TIGHT..60 => 20,
            _ => 26,
        };
        let cell = (lane * 2 / 5).clamp(min_cell, 54);
        // The carets of a Progress stand above the cells; without them, messages have the same room on both sides.
        let top = match deep {
            true => lane / 2 + if lane > 90 { 6 } else { 3 } - cell / 2,
            false => (lane - cell - if lane < CLOSE { 10 } else { 16 }) / 2,
        };
        let radius = match lane {
            ..TIGHT => 13,
            TIGHT..64 => 16,
            64..150 => 20,
            _ => 24,
        };
        let chips = deep && width >= 560;
        let margin = if width < 420 { 12 } else { 24 };
        let head = match (width, chips) {
            (_, true) => 248,
            (..420, _) => 138 + (radius - 16).max(0) * 2,
            _ => 162 + (radius - 16).max(0) * 2,
        };
        Frame {
            zoom,
            head,
            margin,
            radius,
            chips,
            width: (width - head).max(120),
            lane,
            top,
            cell,
            text: CellText::Tall,
        }
    }

    /// Chooses what cells show for this width of columns.
    pub(super) fn for_columns(self, column: i32) -> Self {
        let text = match column - GAP {
            ..36 => CellText::Digit,
            _ => self.text_with_value(),
        };
        Frame { text, ..self }
    }

    /// What a cell shows if it is wide enough for its value.
    fn text_with_value(&self) -> CellText {
        match self.cell {
            ..40 => CellText::Side,
            _ => CellText::Tall,
        }
    }

    /// The total height of the lanes and the ruler.
    pub fn height_of(&self, (lanes, cuts): (usize, usize)) -> i32 {
        RULER + self.lane * lanes as i32 + CUT * cuts as i32
    }

    /// The possible widths of columns, for values of up to this many letters.
    pub(super) fn widths(&self, letters: usize) -> Widths {
        Widths {
            tight: 24,
            min: 30,
            value: self.column_for(letters).clamp(46, MAX_COLUMN),
            max: MAX_COLUMN,
            fold: 48,
        }
    }

    /// The centre of the disc in a lane.
    pub fn disc(&self) -> (i32, i32) {
        (self.margin + self.radius + 8, self.lane / 2 + 3)
    }

    /// The height of the cells and the rails below them.
    pub fn under(&self) -> i32 {
        let (first, distance, thickness) = self.rails();
        first + distance + thickness - self.top
    }

    /// The width of a letter of the value.
    pub fn letter(&self) -> i32 {
        match self.text {
            CellText::Tall => 9,
            _ => 7,
        }
    }

    /// The width of a column with room for a value of this many letters.
    pub(super) fn column_for(self, letters: usize) -> i32 {
        let text = self.text_with_value();
        let frame = Frame { text, ..self };
        letters as i32 * frame.letter() - frame.value_room(0)
    }

    /// The space for the value in a column of this width.
    pub fn value_room(&self, column: i32) -> i32 {
        match self.text {
            CellText::Digit => 0,
            CellText::Side => column - GAP - 18,
            CellText::Tall => column - GAP - 4,
        }
    }

    /// Whether a lane has room for only one line of text.
    pub fn is_tight(&self) -> bool {
        self.lane < TIGHT
    }

    /// The vertical position of the tips of the carets.
    pub fn caret_line(&self) -> i32 {
        self.top - if self.is_tight() { 3 } else { 6 }
    }

    /// Whether every lane labels its carets, not only the selected one.
    pub fn labels_carets(&self) -> bool {
        self.lane > 90
    }

    /// The position of the first rail, the distance to the second, and the thickness of both.
    pub fn rails(&self) -> (i32, i32, i32) {
        let below = self.top + self.cell;
        match self.lane {
            ..TIGHT => (below + 2, 3, 2),
            TIGHT..CLOSE => (below + 3, 4, 3),
            _ => (below + 6, 6, 4),
        }
    }
}
