//! The rows of an opened lane. A box for the memory has `unstable`, `Storage` with the bars, and
//! the Ready line. A box for the disk has the WAL and the HardState.
use super::narrow;
use super::{Builder, HAIRLINE, LABEL_REACH, LINE, TEXT_LINE, UnderCells, place};
use crate::demand::Demand;
use crate::geometry::Point;
use crate::logs::layout::arrangement::{Arrangement, CellSize, LaneForm};
use crate::logs::layout::words::STRIP_PADDING;
use crate::request::layers::Layer;
use crate::storage::content::WAL;

/// The space between two rows of cells, between them and a box, and between the boxes.
const ROW_GAP: i32 = 4;
const TIGHT_GAP: i32 = 2;
/// Three rows take much height, so their cells are lower than those of a log.
const FULL_CELL_HEIGHT: i32 = 42;
const TIGHT_CELL_HEIGHT: i32 = 20;
/// The space between the boxes of two nodes. A low lane gets it only from the spare height.
const LANE_GAP: i32 = 6;
/// The most that spare height adds to each cell and to each gap.
const MAX_GROWTH: i32 = 8;
/// The distance from the top of the memory to the centre of the disc.
const DISC_DROP: i32 = 20;
const UNDER_STORAGE: UnderCells = UnderCells { bars: [10, 24], notes: 10, height: 32 };
/// In a low lane, the bars and the Ready line share the height of one line of values.
const UNDER_LOW_STORAGE: UnderCells = UnderCells { bars: [3, 7], notes: 14, height: 21 };
/// The distance from the name of the disk to the HardState, in a low lane.
const DISK_NAME_WIDTH: i32 = 34;

#[derive(Clone, Debug, Default)]
pub(crate) struct Opened {
    /// The top of the cells of `unstable`, of `Storage` and of each row of the WAL.
    pub tops: Vec<i32>,
    pub memory: PlaceBox,
    pub disk: PlaceBox,
    /// The place of the WAL's name.
    pub wal: Point,
    /// The start of each of the HardState's one or two lines. On the line of the WAL's name, it
    /// follows that name.
    pub hard_state: Vec<Point>,
}

/// The y coordinates of the box for the memory or for the disk.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct PlaceBox {
    pub top: i32,
    pub bottom: i32,
    /// The centre line of its name.
    pub name: i32,
    /// The centre line of the text that says what a crash does to it, if there is room for that.
    pub fate: Option<i32>,
}

/// The part of a lane's spare height that goes to its cells and gaps.
#[derive(Default)]
pub(super) struct Growth {
    pub each: i32,
    pub total: i32,
}

/// Only the lanes of the Storage diagram grow, because the cards of a stretch have equal cells.
pub(super) fn growth(demand: &Demand, row: usize, arrangement: Arrangement, spare: i32) -> Growth {
    if !demand.rules.is_storage || demand.lanes[row].is_thin {
        return Growth::default();
    }
    // In a wide lane, the gap under each row grows too, and so do three gaps at the boxes. Only the
    // bars follow `Storage`.
    let rows = (WAL + demand.lanes[row].wal_rows) as i32;
    let parts = if arrangement.lane == LaneForm::Narrow { rows } else { 2 * rows + 2 };
    let each = ((spare - LANE_GAP) / parts).clamp(0, MAX_GROWTH);
    Growth { each, total: each * parts }
}

impl Builder<'_> {
    pub(super) fn opened(&mut self, growth: i32) {
        let form = self.arrangement.lane;
        let is_tight =
            form == LaneForm::Low || form == LaneForm::Narrow && self.demand.rules.is_storage;
        if self.arrangement.cell == CellSize::Full {
            self.rows.cell_height = FULL_CELL_HEIGHT;
        } else if is_tight {
            self.rows.cell_height = TIGHT_CELL_HEIGHT;
        }
        self.rows.cell_height += growth;
        match form {
            LaneForm::Tall | LaneForm::Medium => self.tall_opened(ROW_GAP + growth),
            LaneForm::Low => self.low_opened(TIGHT_GAP + growth),
            LaneForm::Narrow => self.narrow_opened(),
        }
        self.y += match form {
            _ if !self.demand.rules.is_focused => LABEL_REACH.0,
            LaneForm::Tall | LaneForm::Medium => LANE_GAP,
            LaneForm::Low | LaneForm::Narrow => HAIRLINE,
        };
    }

    /// Each value is level with the cells or the bar that it describes.
    fn tall_opened(&mut self, gap: i32) {
        if self.words.is_boxed {
            self.add_low_track();
            self.y += TIGHT_GAP;
        } else {
            self.add_tall_track();
        }
        let (top, unstable) = self.add_memory_rows(gap, UNDER_STORAGE);
        let bars = self.rows.bars;
        self.place_wide_values(unstable, bars);
        if self.lane.foot {
            self.rows.ready = Some(self.take(TEXT_LINE + HAIRLINE) + LINE / 2);
        }
        let memory = PlaceBox { top, bottom: self.y, name: bars[0], fate: Some(bars[1]) };
        let top = self.take(2 * gap) + gap;
        let wal = Point::new(self.rows.values[0].x, self.y + self.rows.cell_height / 2);
        let tops = self.add_wal_rows(unstable, gap);
        self.y -= HAIRLINE;
        let (hard_state, fate) = (Point { y: self.y + LINE / 2, ..wal }, wal.y + TEXT_LINE);
        if self.demand.hidden.has(Layer::HardState) {
            self.y = (self.y + HAIRLINE).max(fate + LINE / 2 + TIGHT_GAP);
        } else {
            self.y += TEXT_LINE + HAIRLINE;
        }
        let disk = PlaceBox { top, bottom: self.y, name: wal.y, fate: Some(fate) };
        self.rows.opened = Some(Opened { tops, memory, disk, wal, hard_state: vec![hard_state] });
    }

    /// `committed` and `applied` share a line, and the HardState is to the left of the WAL.
    fn low_opened(&mut self, gap: i32) {
        self.add_low_track();
        let (top, unstable) = self.add_memory_rows(gap, UNDER_LOW_STORAGE);
        let name = self.y - UNDER_LOW_STORAGE.height / 2;
        self.place_wide_values(unstable, [name; 2]);
        self.rows.ready = Some(self.rows.notes);
        let memory = PlaceBox { top, bottom: self.y, name, fate: None };
        let top = self.take(2 * gap) + gap;
        // The two lines of the HardState are higher than a single row of cells.
        let height = self.lane.wal_rows as i32 * (self.rows.cell_height + TIGHT_GAP) + TIGHT_GAP;
        let margin = (2 * TEXT_LINE - height).max(0) / 2;
        self.y += margin;
        let x = self.rows.values[3].x.min(self.words.log_x - self.words.wal_width);
        let wal = Point::new(x, self.y + self.rows.cell_height / 2);
        let tops = self.add_wal_rows(unstable, gap);
        self.y += margin;
        let disk = PlaceBox { top, bottom: self.y, name: wal.y, fate: None };
        let x = self.words.gutter + STRIP_PADDING + DISK_NAME_WIDTH;
        let first_line = top.midpoint(self.y) - TEXT_LINE / 2;
        let hard_state = [0, LINE].map(|drop| Point::new(x, first_line + drop)).to_vec();
        self.rows.opened = Some(Opened { tops, memory, disk, wal, hard_state });
    }

    /// The values are above their rows of cells. In the Storage diagram, the Ready line and the
    /// HardState share the lines of `unstable` and of the WAL.
    fn narrow_opened(&mut self) {
        let (values, line) = (&self.words.opened_values, TEXT_LINE + HAIRLINE);
        self.add_narrow_head(values);
        let top = self.take(HAIRLINE) + HAIRLINE;
        let name = self.take(line) + line / 2;
        let unstable = self.take(self.rows.cell_height + HAIRLINE);
        self.rows.values = self.add_lines(values, line);
        self.rows.values[1].y = name;
        self.add_cells();
        self.add_bars(narrow::UNDER_CELLS);
        let memory = PlaceBox { top, bottom: self.y, name, fate: None };
        let top = self.take(TIGHT_GAP) + TIGHT_GAP;
        let wal = Point::new(self.rows.values[0].x, self.take(line) + line / 2);
        let tops = self.add_wal_rows(unstable, TIGHT_GAP);
        let hard_state = if self.demand.rules.is_storage {
            self.rows.ready = Some(name);
            wal
        } else {
            Point { y: self.take(line) + LINE / 2, ..wal }
        };
        let disk = PlaceBox { top, bottom: self.y, name: wal.y, fate: None };
        self.rows.opened = Some(Opened { tops, memory, disk, wal, hard_state: vec![hard_state] });
    }

    /// Adds the head, `unstable`, `Storage` and the bars of a wide lane. Returns the top of the
    /// memory and that of `unstable`.
    fn add_memory_rows(&mut self, gap: i32, under: UnderCells) -> (i32, i32) {
        let top = self.take(gap);
        self.set_head(top + DISC_DROP);
        let unstable = self.take(self.rows.cell_height + gap);
        self.add_cells();
        self.add_bars(under);
        (top, unstable)
    }

    fn place_wide_values(&mut self, unstable: i32, [committed, applied]: [i32; 2]) {
        let [storage, unstable] =
            [self.rows.cells, unstable].map(|top| top + self.rows.cell_height / 2);
        self.rows.values =
            place(&self.words.opened_values, [storage, unstable, committed, applied]);
    }

    /// Adds the rows of the WAL, and returns the tops of all rows.
    fn add_wal_rows(&mut self, unstable: i32, gap: i32) -> Vec<i32> {
        let mut tops = vec![unstable, self.rows.cells];
        for _ in 0..self.lane.wal_rows {
            tops.push(self.take(self.rows.cell_height + gap));
        }
        tops
    }
}
