//! The rows of a narrow lane, whose text is above and below its log.
use super::{Builder, LABEL_REACH, LINE, STRIP_HEIGHT, Strip, TRACKLESS_GAP, UnderCells, place};
use crate::geometry::Rect;
use crate::logs::layout::arrangement::CellSize;
use crate::logs::layout::words::{STRIP_PADDING, Slots};

/// The head has two lines, the first at this distance from its top.
const HEAD_HEIGHT: i32 = 27;
const FIRST_HEAD_LINE: i32 = 7;
/// The height above the caret row that the arcs of a backoff need.
const ARC_ROOM: i32 = 3;
pub(super) const UNDER_CELLS: UnderCells = UnderCells { bars: [6, 11], notes: 9, height: 16 };
const VALUES_HEIGHT: i32 = 17;
/// The space between the values and the label of a message below them.
const LABEL_GAP: i32 = 3;

impl Builder<'_> {
    pub(super) fn narrow(&mut self, has_label_below: bool) {
        let values = &self.words.values;
        self.add_narrow_head(values);
        // Smaller cells mean that space is short, so a card without entries omits the empty row.
        if self.demand.log.last_column == 0 && self.arrangement.cell != CellSize::Full {
            self.rows.cell_height = 0;
        }
        self.add_cells();
        self.add_bars(UNDER_CELLS);
        if !values.are_in_head {
            self.rows.values = self.add_lines(values, VALUES_HEIGHT);
        }
        if has_label_below {
            self.y += LABEL_REACH.0 + if values.are_in_head { 0 } else { LABEL_GAP };
        }
    }

    /// Adds the head and the strip.
    pub(super) fn add_narrow_head(&mut self, values: &Slots) {
        let progress = &self.words.progress;
        let head = self.take(HEAD_HEIGHT);
        let head_lines = [head + FIRST_HEAD_LINE, head + FIRST_HEAD_LINE + LINE];
        self.rows.disc = head + HEAD_HEIGHT / 2;
        if values.are_in_head {
            (self.rows.role, self.rows.term) = (head_lines[0], Some(head_lines[1]));
            self.rows.values = place(values, head_lines);
        } else {
            self.rows.role = self.rows.disc;
        }
        if self.lane.progress {
            let (x, top, words) = if progress.are_in_head {
                (progress.slots[3].x - STRIP_PADDING, head, place(progress, head_lines))
            } else if self.words.is_dense {
                let top = self.y + ARC_ROOM;
                (self.words.gutter, top, place(progress, [top + STRIP_HEIGHT / 2; 4]))
            } else {
                let top = self.y;
                (self.words.gutter, top, self.add_lines(progress, STRIP_HEIGHT))
            };
            let panel = Rect::new(x, top, 0, self.y + ARC_ROOM + STRIP_HEIGHT - top);
            self.rows.strip = Some(Strip { panel, words, owner: None });
        }
        if self.lane.track {
            self.y += ARC_ROOM;
            self.add_track();
        } else {
            self.y += TRACKLESS_GAP;
        }
    }
}
