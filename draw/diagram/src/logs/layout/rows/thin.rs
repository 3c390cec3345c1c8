//! The rows of a thin line.
use super::{Builder, HAIRLINE, LABEL_REACH};
use crate::logs::layout::arrangement::LaneForm;

/// The height of the cells, the distance from one bar to the next, and the margin under the bars.
const USUAL: (i32, i32, i32) = (17, 4, 2);
/// The same beside a focus, whose lanes need the height.
const TIGHT: (i32, i32, i32) = (15, 3, 1);
/// A thin line has hardly any margin, so it keeps this distance from the label of a message.
const LABEL_GAP: i32 = 5;

impl Builder<'_> {
    pub(super) fn thin(&mut self, has_label_below: bool) {
        let is_narrow = self.arrangement.lane == LaneForm::Narrow;
        // During a repair, lines are thin only because the height is needed.
        let label_gap = if self.demand.rules.holds_repair { HAIRLINE } else { LABEL_GAP };
        if self.rows.has_label_room && !is_narrow {
            self.y += label_gap;
        }
        let (height, bar_pitch, margin) = if self.demand.rules.is_focused { TIGHT } else { USUAL };
        // In a narrow pane, the text is above the cells.
        let top = self.take(if is_narrow { height } else { 0 });
        self.rows.cell_height = height;
        let bottom = self.add_cells();
        let middle = self.rows.cells.midpoint(bottom);
        let words = if is_narrow { top + height / 2 } else { middle };
        (self.rows.disc, self.rows.role, self.rows.notes) = (words, words, middle);
        self.rows.bars = [bottom + bar_pitch, bottom + 2 * bar_pitch];
        self.y += bar_pitch * self.demand.bars.max(1) as i32 + margin;
        if has_label_below {
            self.y += LABEL_REACH.0 + label_gap;
        }
    }
}
