//! The vertical positions in one lane, measured from its top. The y coordinate of a text is that of
//! its centre line.
mod narrow;
mod opened;
mod thin;
mod wide;

use super::arrangement::{Arrangement, CellSize, FLAT_COMMAND_WIDTH, LaneForm};
use super::columns::Cell;
use super::words::{Slots, Words};
use crate::demand::{Demand, LaneDemand};
use crate::geometry::{Point, Rect};

pub(crate) use opened::{Opened, PlaceBox};

/// The distance between two lines of single words.
pub(crate) const LINE: i32 = 13;
/// The distance between two lines of phrases, whose Chinese glyphs and punctuation are taller.
pub(crate) const TEXT_LINE: i32 = 14;
pub(crate) const STRIP_HEIGHT: i32 = 16;
pub(crate) const DELETED_HEIGHT: i32 = 22;
/// How far a message's label extends above and below the lane border that it is drawn on.
pub(crate) const LABEL_REACH: (i32, i32) = (3, 11);
/// The height of the line that says what the selected call changes.
const CHANGES_HEIGHT: i32 = 22;
/// The space under the strip of a call's slice.
const SLICE_GAP: i32 = 6;
/// The height of the carets of a call's variables, and of each line of their labels.
const CARET_HEIGHTS: (i32, i32) = (11, 16);
/// The top margin of a lane that needs no room for a message's label on its upper border.
const TOP_MARGIN: i32 = 4;
const NARROW_TOP_MARGIN: i32 = 2;
/// The space between two shapes that must not touch.
const HAIRLINE: i32 = 1;
/// The space above the cells of a low or narrow lane that has no caret row (`Rows::track`).
const TRACKLESS_GAP: i32 = 2;

/// The largest [`Spacing::gap`]. With this gap, deleted entries are as tall as the other cells.
pub(super) const MAX_GAP: i32 = 8;

/// The height that a lane gets beyond what it needs.
#[derive(Clone, Copy, Default)]
pub(super) struct Spacing {
    /// The space between a strip and its cells, around a label or a partition, and above the
    /// client's row.
    pub gap: i32,
    /// Extra height, half of it above the lane's content and half below.
    pub spare: i32,
    /// Further height above the content.
    pub above: i32,
}

/// The rows under the cells, as distances from the bottom of the cells.
#[derive(Clone, Copy)]
struct UnderCells {
    bars: [i32; 2],
    notes: i32,
    height: i32,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Rows {
    pub height: i32,
    pub has_label_room: bool,
    /// The centre of the node's disc.
    pub disc: i32,
    pub role: i32,
    /// `None` if the term follows the role on its line.
    pub term: Option<i32>,
    /// `None` if the status follows the term on its line.
    pub status: Option<i32>,
    pub values: [Point; 4],
    pub strip: Option<Strip>,
    /// The centre line of the caret row: the row above the cells that shows carets and a backoff.
    pub track: Option<i32>,
    /// The top of the deleted entries.
    pub deleted: Option<i32>,
    pub deleted_height: i32,
    /// The top of the cells. In an opened lane, they are those of `Storage`.
    pub cells: i32,
    pub cell_height: i32,
    pub opened: Option<Opened>,
    /// The centre lines of the commit bar and the applied bar.
    pub bars: [i32; 2],
    pub notes: i32,
    /// The centre line of the bottom row, which shows the client. An opened lane has none.
    pub foot: Option<i32>,
    /// The centre line of the Ready line. It equals `foot` unless the lane is opened.
    pub ready: Option<i32>,
    /// The centre line of the changes of the selected call.
    pub call_changes: Option<i32>,
    /// The top of each strip of that call's slices.
    pub slices: Vec<i32>,
    pub carets: Option<CaretRows>,
}

/// The centre lines of the carets of a call's variables, and of their labels.
#[derive(Clone, Debug)]
pub(crate) struct CaretRows {
    pub tip: i32,
    /// Nearest to the carets first.
    pub lines: Vec<i32>,
    pub point_down: bool,
}

/// The positions of the texts in a strip.
#[derive(Clone, Debug)]
pub(crate) struct Strip {
    /// The background of the texts. In a narrow lane its width is 0 here, and it is drawn up to the
    /// end of the lane.
    pub panel: Rect,
    pub words: [Point; 4],
    /// The position of the strip's title, such as `n1’s Progress for n3`, if the lane has room.
    pub owner: Option<Point>,
}

/// Builds the rows from top to bottom.
struct Builder<'a> {
    demand: &'a Demand,
    lane: LaneDemand,
    arrangement: Arrangement,
    words: &'a Words,
    gap: i32,
    /// The bottom of the rows so far.
    y: i32,
    rows: Rows,
}

impl Rows {
    /// Returns the centre line of the deleted entries.
    pub(crate) fn deleted_y(&self) -> Option<i32> {
        self.deleted.map(|top| top + self.deleted_height / 2)
    }

    /// Returns the rows of the lane in `row`.
    pub(super) fn new(
        demand: &Demand,
        row: usize,
        arrangement: Arrangement,
        words: &Words,
        Spacing { gap, spare, above }: Spacing,
    ) -> Self {
        // In narrow free play and with a focus, the label is above the ruler.
        let is_narrow_play = arrangement.lane == LaneForm::Narrow && !demand.rules.is_tight;
        let has_labels = !is_narrow_play && !demand.rules.is_focused;
        let has_label =
            |row| has_labels && demand.lanes.get(row).is_some_and(|it: &LaneDemand| it.label_above);
        let has_label_room = has_label(row);
        let margin = match (has_label_room, arrangement.lane) {
            (true, _) => LABEL_REACH.1,
            (false, LaneForm::Narrow) => NARROW_TOP_MARGIN,
            (false, _) if demand.rules.is_focused => NARROW_TOP_MARGIN,
            (false, _) => TOP_MARGIN,
        };
        let gap_at_border = |row| {
            let has_partition = demand.lanes.get(row).is_some_and(|it: &LaneDemand| it.starts_side);
            let has_heading = row == 0 && demand.side.fills_corners;
            if has_heading {
                2 * gap
            } else if has_label(row) || has_partition {
                gap
            } else {
                gap / 4
            }
        };
        let growth = opened::growth(demand, row, arrangement, spare);
        let spare = spare - growth.total;
        let top = margin + gap_at_border(row) + above + spare / 2;
        let bottom = gap_at_border(row + 1) + spare - spare / 2;
        let mut lane = demand.lanes[row];
        lane.track |= match arrangement.cell {
            CellSize::Full => false,
            CellSize::Flat => lane.quoted_width > Some(FLAT_COMMAND_WIDTH + arrangement.widening),
            CellSize::Small | CellSize::Slim => lane.quoted_width.is_some(),
        };
        lane.foot &= match arrangement.lane {
            _ if lane.wal_rows > 0 => true,
            LaneForm::Tall => true,
            LaneForm::Medium | LaneForm::Low => demand.composition.is_some(),
            LaneForm::Narrow => false,
        };
        let mut builder = Builder {
            demand,
            lane,
            arrangement,
            words,
            gap,
            y: top,
            rows: Rows {
                has_label_room,
                cell_height: Cell::height(arrangement.cell),
                ..Rows::default()
            },
        };
        if lane.is_thin {
            builder.thin(has_label(row + 1));
        } else {
            builder.full(growth.each, has_label(row + 1));
        }
        Rows {
            height: builder.y + bottom,
            has_label_room: has_labels && top >= LABEL_REACH.1,
            ..builder.rows
        }
    }
}

impl Builder<'_> {
    /// Adds the log with the rows of the selected call around it. The carets are next to the log
    /// or, in an opened lane, next to `unstable`.
    fn full(&mut self, growth: i32, has_label_below: bool) {
        for _ in 0..self.lane.variables.slices {
            let top = self.take(self.rows.cell_height + SLICE_GAP);
            self.rows.slices.push(top);
        }
        if self.lane.wal_rows > 0 {
            self.add_carets(true);
            self.opened(growth);
        } else {
            match self.arrangement.lane {
                LaneForm::Tall | LaneForm::Medium => self.tall(),
                LaneForm::Low => self.low(),
                LaneForm::Narrow => self.narrow(has_label_below),
            }
            self.add_carets(false);
        }
        if self.lane.call_changes {
            self.rows.call_changes = Some(self.take(CHANGES_HEIGHT) + CHANGES_HEIGHT / 2);
        }
        if has_label_below && (self.lane.call_changes || self.rows.carets.is_some()) {
            self.y += LABEL_REACH.0;
        }
    }

    fn add_carets(&mut self, point_down: bool) {
        let (count, (tip, line)) = (self.lane.variables.caret_lines as i32, CARET_HEIGHTS);
        if count == 0 {
            return;
        }
        let top = self.take(tip + count * line);
        let bottom = self.y;
        let from_log = |distance| if point_down { bottom - distance } else { top + distance };
        let lines = (0..count).map(|at| from_log(tip + at * line + line / 2)).collect();
        self.rows.carets = Some(CaretRows { tip: from_log(tip / 2), lines, point_down });
    }

    /// Adds a row, and returns its top.
    fn take(&mut self, height: i32) -> i32 {
        self.y += height;
        self.y - height
    }

    fn add_track(&mut self) {
        self.rows.track = Some(self.take(STRIP_HEIGHT) + STRIP_HEIGHT / 2);
        // Without a strip or deleted entries, add no gap, so that a caption stays close to its
        // cell.
        if self.lane.progress || self.has_deleted() {
            self.y += self.gap / 2;
        }
    }

    fn has_deleted(&self) -> bool {
        self.arrangement.has_deleted_row && self.lane.deleted
    }

    /// Adds the deleted entries and the cells, and returns the bottom of the cells.
    fn add_cells(&mut self) -> i32 {
        if self.has_deleted() {
            let height = if self.gap == MAX_GAP { self.rows.cell_height } else { DELETED_HEIGHT };
            self.rows.deleted_height = height;
            self.rows.deleted = Some(self.take(height + 2 * HAIRLINE + self.gap / 2) + HAIRLINE);
        }
        self.rows.cells = self.take(self.rows.cell_height);
        self.y
    }

    /// Adds the bars and the row for captions, directly under the cells.
    fn add_bars(&mut self, under: UnderCells) {
        let top = self.take(under.height);
        self.rows.bars = under.bars.map(|distance| top + distance);
        self.rows.notes = top + under.notes;
    }

    /// Adds the lines that four texts need, and returns the position of each text.
    fn add_lines(&mut self, words: &Slots, pitch: i32) -> [Point; 4] {
        let top = self.take(words.lines() * pitch);
        words.slots.map(|slot| Point::new(slot.x, top + slot.line * pitch + pitch / 2))
    }
}

/// Returns the position of each of four texts, given the y coordinate of each line.
fn place<const LINES: usize>(words: &Slots, lines: [i32; LINES]) -> [Point; 4] {
    words.slots.map(|slot| Point::new(slot.x, lines[slot.line as usize]))
}
