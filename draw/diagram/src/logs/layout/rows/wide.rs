//! The rows of tall, medium and low lanes, whose text is to the left of the log.
use super::{
    Builder, HAIRLINE, LABEL_REACH, LINE, STRIP_HEIGHT, Strip, TEXT_LINE, TRACKLESS_GAP,
    UnderCells, place,
};
use crate::geometry::{Point, Rect};
use crate::logs::layout::arrangement::{CellSize, LaneForm};
use crate::logs::layout::words::{STRIP_GAP, STRIP_PADDING};

/// The distance from the top of full cells to the centre of the head.
const HEAD_BESIDE_FULL: i32 = 20;
/// The distance from the top of other cells to the centre of the head, in a tall and in a low lane.
const TALL_HEAD: i32 = 16;
const LOW_HEAD: i32 = 15;
/// The same distance for a head that is raised to end above the values (`Words::is_compact`), and
/// the height that this head needs above the cells.
const COMPACT_HEAD: i32 = 6;
const COMPACT_HEAD_ROOM: i32 = 11;
/// If a node's disc is centred this far below the top of the cells, its ring clears the strip.
const CLEAR_DISC: i32 = 18;
/// The distance from the centre of the head up to the role.
const ROLE_RISE: i32 = 9;

/// The distances from the top of the cells to the values `Storage` and `unstable` in a tall lane.
const VALUES_BESIDE_FULL: [i32; 2] = [24, 39];
const VALUES_BESIDE_SMALL: [i32; 2] = [5, 20];

const UNDER_TALL: UnderCells = UnderCells { bars: [12, 26], notes: 12, height: 33 };
const UNDER_TALL_WITH_ONE_BAR: UnderCells = UnderCells { height: 19, ..UNDER_TALL };
const UNDER_LOW: UnderCells = UnderCells { bars: [7, 12], notes: 9, height: 19 };
const FOOT_HEIGHT: i32 = 30;

/// The height above the caret row that the arcs of a backoff need.
const TALL_ARC_ROOM: i32 = 9;
const LOW_ARC_ROOM: i32 = 6;
/// The space under a strip, and between a message's label and the strip of a medium lane.
const STRIP_MARGIN: i32 = 3;

impl Builder<'_> {
    pub(super) fn tall(&mut self) {
        let is_full = self.arrangement.cell == CellSize::Full;
        let top = self.y;
        self.add_tall_track();
        let head_rises = self.words.is_compact && !is_full;
        if head_rises && !self.has_deleted() {
            self.y = self.y.max(top + COMPACT_HEAD_ROOM);
        }
        self.add_cells();
        let cells = self.rows.cells;
        let (head, values) = match (is_full, head_rises) {
            (true, _) => (HEAD_BESIDE_FULL, VALUES_BESIDE_FULL),
            (false, true) => (COMPACT_HEAD, VALUES_BESIDE_SMALL),
            (false, false) => (TALL_HEAD, VALUES_BESIDE_SMALL),
        };
        self.set_head(cells + head);
        self.add_bars(if self.demand.bars > 1 { UNDER_TALL } else { UNDER_TALL_WITH_ONE_BAR });
        let [storage, unstable] = values.map(|distance| cells + distance);
        let [committed, applied] = self.rows.bars;
        self.rows.values = place(&self.words.values, [storage, unstable, committed, applied]);
        self.add_foot();
    }

    pub(super) fn low(&mut self) {
        self.add_low_track();
        let bottom = self.add_cells();
        let cells = self.rows.cells;
        let is_full = self.arrangement.cell == CellSize::Full;
        self.set_head(cells + if is_full { HEAD_BESIDE_FULL } else { LOW_HEAD });
        self.rows.disc = self.rows.disc.max(cells + CLEAR_DISC);
        self.add_bars(UNDER_LOW);
        // In the Paper view the first value is `commitIndex`, so it goes near the bars and not
        // beside the cells.
        let second = self.rows.bars[0];
        let first =
            if self.demand.has_etcd_values { cells.midpoint(bottom) } else { second - TEXT_LINE };
        self.rows.values = place(&self.words.values, [first, second]);
        if self.lane.foot {
            self.add_foot();
        }
    }

    /// Puts the role above the disc's centre line, and the term and the status below it.
    pub(super) fn set_head(&mut self, disc: i32) {
        let role = disc - ROLE_RISE;
        let rows = &mut self.rows;
        (rows.disc, rows.role) = (disc, role);
        (rows.term, rows.status) = (Some(role + LINE), Some(role + 2 * LINE));
    }

    /// Adds the client's row, if the lane has one, and room for a label on the lower border.
    fn add_foot(&mut self) {
        if self.lane.foot {
            self.y += self.gap;
            self.rows.foot = Some(self.take(FOOT_HEIGHT) + LINE);
            self.rows.ready = self.rows.foot;
        }
        self.y += LABEL_REACH.0;
    }

    pub(super) fn add_tall_track(&mut self) {
        if self.lane.progress {
            self.add_tall_strip();
        } else if self.lane.track {
            self.y += TALL_ARC_ROOM;
            self.add_track();
            self.y += HAIRLINE;
        }
    }

    /// Adds a strip with two lines of text under its title. The carets are level with the second
    /// line, or with the first if the deleted entries need the height of the second.
    fn add_tall_strip(&mut self) {
        let (is_etcd, is_tall) = (self.demand.is_etcd, self.arrangement.lane == LaneForm::Tall);
        let top = self.take(match is_tall {
            true if is_etcd || !self.demand.rules.is_tight => STRIP_HEIGHT,
            false if self.rows.has_label_room => STRIP_MARGIN,
            _ => TALL_ARC_ROOM,
        });
        let panel = self.panel(2);
        let lines = [panel.y + STRIP_HEIGHT / 2, panel.bottom() - STRIP_HEIGHT / 2];
        // The Paper view omits the state and `Inflights`, so the strip's title uses their line.
        let owner_y =
            if is_etcd { is_tall.then_some(top + STRIP_HEIGHT / 2) } else { Some(lines[0]) };
        self.rows.strip = Some(Strip {
            panel,
            words: place(&self.words.progress, lines),
            owner: owner_y.map(|y| Point::new(panel.x + STRIP_PADDING, y)),
        });
        self.rows.track = Some(if self.has_deleted() { lines[0] } else { lines[1] });
        self.y += STRIP_MARGIN + self.gap / 2;
        self.y += if self.has_deleted() { STRIP_HEIGHT } else { panel.height };
    }

    pub(super) fn add_low_track(&mut self) {
        if !self.lane.track {
            self.y += TRACKLESS_GAP;
            return;
        }
        if !self.rows.has_label_room && !self.words.is_boxed {
            self.y += LOW_ARC_ROOM;
        }
        let panel = self.panel(1);
        self.add_track();
        self.y += HAIRLINE;
        if self.lane.progress {
            let words = place(&self.words.progress, [panel.centre().y]);
            self.rows.strip = Some(Strip { panel, words, owner: None });
        }
    }

    /// Returns the background for this many lines of a strip's text, starting at `self.y`.
    fn panel(&self, lines: i32) -> Rect {
        let (left, right) = (self.words.gutter, self.words.log_x - STRIP_GAP);
        Rect::new(left, self.y, right - left, lines * STRIP_HEIGHT)
    }
}
