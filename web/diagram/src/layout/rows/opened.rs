//! The rows of an opened lane: `unstable`, `Storage` with the bars and, under a rule, the WAL.
use super::{Builder, LABEL_REACH, LINE, place};
use crate::layout::arrangement::{CellSize, LaneForm};
use crate::layout::geometry::Point;

/// The space between two rows of cells.
const ROW_GAP: i32 = 4;
/// The height of a line of words between the rows.
const WORDS_HEIGHT: i32 = 16;

#[derive(Clone, Debug, Default)]
pub(crate) struct Opened {
    /// The top of the cells of `unstable`, of `Storage` and of each row of the WAL.
    pub tops: Vec<i32>,
    /// The rule between memory and disk.
    pub rule: i32,
    /// The place of the WAL's name.
    pub wal: Point,
    pub hard_state: i32,
}

impl Builder<'_> {
    /// Each value stands on the line of its row.
    pub(super) fn wide_opened(&mut self) {
        let is_tall = self.arrangement.lane == LaneForm::Tall;
        if is_tall {
            self.add_tall_track();
        } else {
            self.add_low_track();
        }
        let height = self.rows.cell_height;
        let unstable = self.take(height + ROW_GAP);
        self.set_head(unstable + if self.arrangement.cell == CellSize::Full { 20 } else { 18 });
        let bottom = self.add_cells();
        let bars = [bottom + 11, bottom + 25];
        (self.rows.bars, self.rows.notes) = (bars, bars[0]);
        let [storage_y, unstable_y] = [self.rows.cells, unstable].map(|top| top + height / 2);
        self.rows.values =
            place(&self.words.opened_values, [storage_y, unstable_y, bars[0], bars[1]]);
        self.y += 34;
        let rule = self.take(6);
        let wal = Point::new(self.rows.values[0].x, self.y + height / 2);
        self.add_wal(unstable, rule, wal);
        if self.lane.foot && is_tall {
            self.rows.foot = Some(self.take(2 * LINE + 4) + LINE);
        }
        self.y += LABEL_REACH.0;
    }

    /// The values stand above their rows.
    pub(super) fn narrow_opened(&mut self) {
        let values = &self.words.opened_values;
        self.add_narrow_head(values);
        let unstable_y = self.take(WORDS_HEIGHT) + WORDS_HEIGHT / 2;
        let unstable = self.take(self.rows.cell_height + 1);
        self.rows.values = self.add_lines(values, WORDS_HEIGHT);
        self.rows.values[1].y = unstable_y;
        let bottom = self.add_cells();
        (self.rows.bars, self.rows.notes) = ([bottom + 6, bottom + 11], bottom + 9);
        self.y += 16;
        let rule = self.take(1);
        let wal = Point::new(self.rows.values[0].x, self.take(WORDS_HEIGHT) + WORDS_HEIGHT / 2);
        self.add_wal(unstable, rule, wal);
        self.y += LABEL_REACH.0;
    }

    fn add_wal(&mut self, unstable: i32, rule: i32, wal: Point) {
        let mut tops = vec![unstable, self.rows.cells];
        for _ in 0..self.lane.wal_rows {
            tops.push(self.take(self.rows.cell_height + ROW_GAP));
        }
        let hard_state = self.take(LINE + 1) + LINE / 2;
        self.rows.opened = Some(Opened { tops, rule, wal, hard_state });
    }
}
