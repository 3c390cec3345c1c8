//! The rows of one lane, from its top. The y coordinate of a text is that of its centre line.
mod opened;

use super::arrangement::{Arrangement, CellSize, LaneForm};
use super::columns::Cell;
use super::geometry::{Point, Rect};
use super::words::{STRIP_GAP, STRIP_PADDING, Slots, Words};
use crate::content::demand::{Demand, LaneDemand, Mode};
use opened::Opened;

/// The distance between two lines of single words.
pub(crate) const LINE: i32 = 13;
/// Likewise for phrases, whose Chinese glyphs and punctuation reach further.
pub(crate) const TEXT_LINE: i32 = 14;
pub(crate) const STRIP_HEIGHT: i32 = 16;
pub(crate) const DELETED_HEIGHT: i32 = 22;
/// How far the label of a message reaches above and below the border that it lies on.
pub(crate) const LABEL_REACH: (i32, i32) = (3, 11);
/// The height above the track of a narrow lane into which the arcs of a backoff rise.
const NARROW_ARC_ROOM: i32 = 3;
const THIN_CELL_HEIGHT: i32 = 17;
/// A thin line has no margin of its own, so it keeps this distance from the label of a message.
const THIN_LABEL_GAP: i32 = 5;

#[derive(Clone, Debug, Default)]
pub(crate) struct Rows {
    pub height: i32,
    pub has_label_room: bool,
    /// The centre of the disc.
    pub disc: i32,
    pub role: i32,
    /// `None` if the term follows the role on its line.
    pub term: Option<i32>,
    /// `None` if the status follows the term on its line.
    pub status: Option<i32>,
    pub values: [Point; 4],
    pub strip: Option<Strip>,
    /// The centre line of the carets and the backoff.
    pub track: Option<i32>,
    /// The top of the deleted entries.
    pub deleted: Option<i32>,
    /// The top of the cells. In an opened lane, they are those of `Storage`.
    pub cells: i32,
    pub cell_height: i32,
    pub opened: Option<Opened>,
    /// The centre lines of the commit bar and the applied bar.
    pub bars: [i32; 2],
    pub notes: i32,
    /// The centre line of the client and the Ready.
    pub foot: Option<i32>,
}

/// The words of a `Progress`.
#[derive(Clone, Debug)]
pub(crate) struct Strip {
    /// The background of the words. A narrow lane's ends with the lane.
    pub panel: Rect,
    pub words: [Point; 4],
    /// Where the lane says whose `Progress` this is, if it has room for that.
    pub owner: Option<Point>,
}

/// Builds the rows from top to bottom.
struct Builder<'a> {
    demand: &'a Demand,
    lane: LaneDemand,
    arrangement: Arrangement,
    words: &'a Words,
    /// The bottom of the rows so far.
    y: i32,
    rows: Rows,
}

impl Rows {
    /// Returns the rows of the lane in `row`, centred in `spare` extra pixels.
    pub(super) fn new(
        demand: &Demand,
        row: usize,
        arrangement: Arrangement,
        words: &Words,
        spare: i32,
    ) -> Self {
        // In narrow free play the label is above the ruler.
        let has_labels = arrangement.lane != LaneForm::Narrow || demand.mode == Mode::Card;
        let has_label =
            |row| has_labels && demand.lanes.get(row).is_some_and(|it: &LaneDemand| it.label_above);
        let has_label_room = has_label(row);
        let margin = match (has_label_room, arrangement.lane) {
            (true, _) => LABEL_REACH.1,
            (false, LaneForm::Narrow) => 2,
            (false, _) => 4,
        };
        let mut lane = demand.lanes[row];
        lane.track |= lane.quotes_command && arrangement.cell != CellSize::Full;
        let mut builder = Builder {
            demand,
            lane,
            arrangement,
            words,
            y: margin + spare / 2,
            rows: Rows {
                has_label_room,
                cell_height: Cell::height(arrangement.cell),
                ..Rows::default()
            },
        };
        match arrangement.lane {
            _ if lane.is_thin => builder.thin(has_label(row + 1)),
            LaneForm::Narrow if lane.wal_rows > 0 => builder.narrow_opened(),
            _ if lane.wal_rows > 0 => builder.wide_opened(),
            LaneForm::Tall => builder.tall(),
            LaneForm::Low => builder.low(),
            LaneForm::Narrow => builder.narrow(has_label(row + 1)),
        }
        Rows { height: builder.y + spare - spare / 2, ..builder.rows }
    }
}

impl Builder<'_> {
    /// Adds a row, and returns its top.
    fn take(&mut self, height: i32) -> i32 {
        self.y += height;
        self.y - height
    }

    fn add_track(&mut self) {
        self.rows.track = Some(self.take(STRIP_HEIGHT) + STRIP_HEIGHT / 2);
    }

    fn has_deleted(&self) -> bool {
        self.arrangement.has_deleted_row && self.lane.deleted
    }

    /// Adds the deleted entries and the cells, and returns the bottom of the cells.
    fn add_cells(&mut self) -> i32 {
        if self.has_deleted() {
            self.rows.deleted = Some(self.take(DELETED_HEIGHT + 2) + 1);
        }
        self.rows.cells = self.take(self.rows.cell_height);
        self.y
    }

    /// Puts the role above the disc's centre line, and the term and the status below it.
    fn set_head(&mut self, disc: i32) {
        let role = disc - 9;
        let rows = &mut self.rows;
        (rows.disc, rows.role) = (disc, role);
        (rows.term, rows.status) = (Some(role + LINE), Some(role + 2 * LINE));
    }

    /// Returns the background of the words of a wide lane's strip.
    fn wide_panel(&self, top: i32, lines: i32) -> Rect {
        let Words { gutter, log_x, .. } = *self.words;
        Rect::new(gutter, top, log_x - STRIP_GAP - gutter, lines * STRIP_HEIGHT)
    }

    /// The words of a narrow thin line are above its cells.
    fn thin(&mut self, has_label_below: bool) {
        let is_narrow = self.arrangement.lane == LaneForm::Narrow;
        if self.rows.has_label_room && !is_narrow {
            self.y += THIN_LABEL_GAP;
        }
        let top = self.take(if is_narrow { LINE + 4 } else { 0 });
        self.rows.cell_height = THIN_CELL_HEIGHT;
        let bottom = self.add_cells();
        let middle = self.rows.cells.midpoint(bottom);
        let words = if is_narrow { top + 8 } else { middle };
        (self.rows.disc, self.rows.role, self.rows.notes) = (words, words, middle);
        self.rows.bars = [bottom + 4, bottom + 8];
        self.y += 2 + 4 * self.demand.bars.max(1) as i32;
        if has_label_below {
            self.y += LABEL_REACH.0 + THIN_LABEL_GAP;
        }
    }

    fn add_tall_track(&mut self) {
        if self.lane.progress {
            self.add_tall_strip();
        } else if self.lane.track {
            // The arcs of a backoff rise above the track.
            self.y += 9;
            self.add_track();
            self.y += 1;
        }
    }

    fn tall(&mut self) {
        let is_full = self.arrangement.cell == CellSize::Full;
        let top = self.y;
        self.add_tall_track();
        // Beside small cells, a compact head starts above them so that it ends above the values.
        let rises = self.words.is_compact && !is_full;
        if rises && !self.has_deleted() {
            self.y = self.y.max(top + 11);
        }
        let bottom = self.add_cells();
        let cells = self.rows.cells;
        let disc_drop = match (is_full, rises) {
            (true, _) => 20,
            (false, true) => 6,
            (false, false) => 16,
        };
        self.set_head(cells + disc_drop);

        let upper = if is_full { cells + 24 } else { cells + 5 };
        self.rows.bars = [bottom + 12, bottom + 26];
        self.rows.notes = bottom + 12;
        self.rows.values = place(&self.words.values, [upper, upper + 15, bottom + 12, bottom + 26]);
        self.y += if self.demand.bars > 1 { 33 } else { 19 };
        if self.lane.foot {
            self.rows.foot = Some(self.take(2 * LINE + 4) + LINE);
        }
        self.y += LABEL_REACH.0;
    }

    /// The words take two lines under the name of their owner. The track is beside the second line,
    /// or beside the first if the deleted entries are in its place.
    fn add_tall_strip(&mut self) {
        // The Paper view has no state, so the owner takes its line.
        let has_owner_line = self.demand.is_etcd || self.demand.mode == Mode::FreePlay;
        let top = self.take(if has_owner_line { STRIP_HEIGHT } else { 9 });
        let panel = self.wide_panel(self.y, 2);
        let lines = [panel.y + STRIP_HEIGHT / 2, panel.bottom() - STRIP_HEIGHT / 2];
        let owner_y = if self.demand.is_etcd { top + STRIP_HEIGHT / 2 } else { lines[0] };
        self.rows.strip = Some(Strip {
            panel,
            words: place(&self.words.progress, lines),
            owner: Some(Point::new(panel.x + STRIP_PADDING, owner_y)),
        });
        self.rows.track = Some(if self.has_deleted() { lines[0] } else { lines[1] });
        self.y += if self.has_deleted() { STRIP_HEIGHT + 3 } else { panel.height + 3 };
    }

    fn add_low_track(&mut self) {
        if self.lane.track {
            if !self.rows.has_label_room {
                self.y += 6;
            }
            let panel = self.wide_panel(self.y, 1);
            self.add_track();
            self.y += 1;
            if self.lane.progress {
                let words = place(&self.words.progress, [panel.centre().y]);
                self.rows.strip = Some(Strip { panel, words, owner: None });
            }
        } else {
            self.y += 2;
        }
    }

    fn low(&mut self) {
        self.add_low_track();
        let bottom = self.add_cells();
        let cells = self.rows.cells;
        let is_full = self.arrangement.cell == CellSize::Full;
        self.set_head(cells + if is_full { 20 } else { 15 });
        // The ring of the timer stays clear of the strip.
        self.rows.disc = self.rows.disc.max(cells + 18);
        self.rows.bars = [bottom + 7, bottom + 12];
        self.rows.notes = bottom + 9;
        self.rows.values = place(&self.words.values, [cells.midpoint(bottom), bottom + 7]);
        self.y += 19;
    }

    /// Adds the head and the strip of a narrow lane.
    fn add_narrow_head(&mut self, values: &Slots) {
        let progress = &self.words.progress;
        let head = self.take(2 * LINE + 1);
        let head_lines = [head + 7, head + 7 + LINE];
        self.rows.disc = head + LINE;
        if values.are_in_head {
            (self.rows.role, self.rows.term) = (head_lines[0], Some(head_lines[1]));
            self.rows.values = place(values, head_lines);
        } else {
            self.rows.role = self.rows.disc;
        }
        if self.lane.progress {
            let (x, top, words) = if progress.are_in_head {
                (progress.slots[3].x - STRIP_PADDING, head, place(progress, head_lines))
            } else {
                let top = self.y;
                (self.words.gutter, top, self.add_lines(progress, STRIP_HEIGHT))
            };
            let panel = Rect::new(x, top, 0, self.y + NARROW_ARC_ROOM + STRIP_HEIGHT - top);
            self.rows.strip = Some(Strip { panel, words, owner: None });
        }
        if self.lane.track {
            self.y += NARROW_ARC_ROOM;
            self.add_track();
        } else {
            self.y += 2;
        }
    }

    fn narrow(&mut self, has_label_below: bool) {
        let values = &self.words.values;
        self.add_narrow_head(values);
        let bottom = self.add_cells();
        self.rows.bars = [bottom + 6, bottom + 11];
        self.rows.notes = bottom + 9;
        self.y += 16;
        if !values.are_in_head {
            self.rows.values = self.add_lines(values, 17);
        }
        if has_label_below {
            self.y += LABEL_REACH.0;
        }
    }

    /// Adds the lines of some words, and returns the place of each word.
    fn add_lines(&mut self, words: &Slots, pitch: i32) -> [Point; 4] {
        let top = self.take(words.lines() * pitch);
        words.slots.map(|slot| Point::new(slot.x, top + slot.line * pitch + pitch / 2))
    }
}

/// Returns the place of each word, given the y coordinate of each line.
fn place<const LINES: usize>(words: &Slots, lines: [i32; LINES]) -> [Point; 4] {
    words.slots.map(|slot| Point::new(slot.x, lines[slot.line as usize]))
}
