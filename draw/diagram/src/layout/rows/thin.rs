//! The rows of a thin line.
use super::{Builder, HAIRLINE, LABEL_REACH};
use crate::content::policy::Policy;
use crate::layout::arrangement::LaneForm;

const CELL_HEIGHT: i32 = 17;
/// The height of a thin line's text in a narrow pane, where the text is above the cells.
const WORDS_HEIGHT: i32 = 17;
/// The distance from the cells to the first bar, and from there to the second.
const BAR_PITCH: i32 = 4;
const BOTTOM_MARGIN: i32 = 2;
/// A thin line has hardly any margin, so it keeps this distance from the label of a message.
const LABEL_GAP: i32 = 5;

impl Builder<'_> {
    pub(super) fn thin(&mut self, has_label_below: bool) {
        let is_narrow = self.arrangement.lane == LaneForm::Narrow;
        // During a repair, lines are thin only because the height is needed.
        let label_gap = if self.demand.policy == Policy::Repair { HAIRLINE } else { LABEL_GAP };
        if self.rows.has_label_room && !is_narrow {
            self.y += label_gap;
        }
        let top = self.take(if is_narrow { WORDS_HEIGHT } else { 0 });
        self.rows.cell_height = CELL_HEIGHT;
        let bottom = self.add_cells();
        let middle = self.rows.cells.midpoint(bottom);
        let words = if is_narrow { top + WORDS_HEIGHT / 2 } else { middle };
        (self.rows.disc, self.rows.role, self.rows.notes) = (words, words, middle);
        self.rows.bars = [bottom + BAR_PITCH, bottom + 2 * BAR_PITCH];
        self.y += BAR_PITCH * self.demand.bars.max(1) as i32 + BOTTOM_MARGIN;
        if has_label_below {
            self.y += LABEL_REACH.0 + label_gap;
        }
    }
}
