//! The rows of an opened lane: `unstable`, `Storage` with the bars, a dividing line, and the WAL.
use super::wide::{CLEAR_DISC, HEAD_BESIDE_FULL};
use super::{Builder, HAIRLINE, LABEL_REACH, LINE, TEXT_LINE, UnderCells, narrow, place};
use crate::layout::arrangement::{CellSize, LaneForm};
use crate::layout::geometry::Point;

/// The space between two rows of cells.
const ROW_GAP: i32 = 4;
/// The height of a line of text between two rows of cells.
const WORDS_HEIGHT: i32 = 16;
const UNDER_WIDE_STORAGE: UnderCells = UnderCells { bars: [11, 25], notes: 11, height: 34 };
/// The distance from the line between memory and disk down to the WAL, in a wide lane.
const RULE_GAP: i32 = 6;

#[derive(Clone, Debug, Default)]
pub(crate) struct Opened {
    /// The top of the cells of `unstable`, of `Storage` and of each row of the WAL.
    pub tops: Vec<i32>,
    /// The y coordinate of the line between memory and disk.
    pub rule: i32,
    /// The place of the WAL's name.
    pub wal: Point,
    pub hard_state: i32,
}

impl Builder<'_> {
    /// Adds the rows of a wide opened lane. Each value is level with the cells or the bar that it
    /// describes.
    pub(super) fn wide_opened(&mut self) {
        if self.arrangement.lane == LaneForm::Low {
            self.add_low_track();
        } else {
            self.add_tall_track();
        }
        let height = self.rows.cell_height;
        let unstable = self.take(height + ROW_GAP);
        let is_full = self.arrangement.cell == CellSize::Full;
        self.set_head(unstable + if is_full { HEAD_BESIDE_FULL } else { CLEAR_DISC });
        self.add_cells();
        self.add_bars(UNDER_WIDE_STORAGE);
        let bars = self.rows.bars;
        let [storage_y, unstable_y] = [self.rows.cells, unstable].map(|top| top + height / 2);
        self.rows.values =
            place(&self.words.opened_values, [storage_y, unstable_y, bars[0], bars[1]]);
        // The Ready is in memory, so it goes above the dividing line. The client goes under the
        // WAL.
        if self.lane.foot {
            self.rows.ready = Some(self.take(WORDS_HEIGHT) + LINE / 2);
        }
        let rule = self.take(RULE_GAP);
        let wal = Point::new(self.rows.values[0].x, self.y + height / 2);
        self.add_wal_and_hard_state_rows(unstable, rule, wal);
        self.lane.foot &= self.demand.has_client || !self.demand.policy.is_card();
        self.add_foot();
    }

    /// Adds the rows of a narrow opened lane. The values are above their rows of cells.
    pub(super) fn narrow_opened(&mut self) {
        let values = &self.words.opened_values;
        self.add_narrow_head(values);
        let unstable_y = self.take(WORDS_HEIGHT) + WORDS_HEIGHT / 2;
        let unstable = self.take(self.rows.cell_height + HAIRLINE);
        self.rows.values = self.add_lines(values, WORDS_HEIGHT);
        self.rows.values[1].y = unstable_y;
        self.add_cells();
        self.add_bars(narrow::UNDER_CELLS);
        let rule = self.take(HAIRLINE);
        let wal = Point::new(self.rows.values[0].x, self.take(WORDS_HEIGHT) + WORDS_HEIGHT / 2);
        self.add_wal_and_hard_state_rows(unstable, rule, wal);
        self.y += LABEL_REACH.0;
    }

    /// Adds the WAL's rows and the `HardState`. The arguments are the positions of the `unstable`
    /// row, of the line between memory and disk, and of the WAL's name.
    fn add_wal_and_hard_state_rows(&mut self, unstable: i32, rule: i32, wal: Point) {
        let mut tops = vec![unstable, self.rows.cells];
        for _ in 0..self.lane.wal_rows {
            tops.push(self.take(self.rows.cell_height + ROW_GAP));
        }
        let hard_state = self.take(TEXT_LINE) + LINE / 2;
        self.rows.opened = Some(Opened { tops, rule, wal, hard_state });
    }
}
