//! Distributes the width and height that an arrangement leaves unused.
use super::arrangement::Arrangement;
use super::folds::LogRoom;
use super::rows::{MAX_GAP, Spacing};
use super::{Layout, SIDE_WIDTH};
use crate::demand::Demand;

/// The extra height that the last lane gets for a count's result, before the lanes share the rest.
const RESULT_MARGIN: i32 = 8;
/// The maximum height of a request's row in the history. Bars further apart are hard to compare.
const MAX_REQUEST_HEIGHT: i32 = 72;
/// The width of a side panel column if there is room to spare. It separates adjacent headings.
const ROOMY_SIDE_WIDTH: i32 = 108;
/// The width after the logs that must remain for captions if the side panel columns are widened.
const CAPTION_ROOM: i32 = 30;
/// Beside a focus, a full lane gets this many times the spare height of a thin line.
const FULL_LANE_WEIGHT: i32 = 8;

impl Layout {
    /// Widens the cells up to twice their width, as far as the demand asks and the logs keep their
    /// folds.
    pub(super) fn widen_cells(&mut self, demand: &Demand) {
        let (ends, pitch) = ((self.words.log_x, self.side_x()), self.columns.cell.pitch);
        let Some(count) = demand.cells.fill_with else { return };
        let most = ((ends.1 - ends.0) / count.clamp(1, 1_000) as i32 - pitch).min(pitch);
        for extra in (1..=most).rev() {
            let widening = self.arrangement.widening + extra;
            let arrangement = Arrangement { widening, ..self.arrangement };
            let columns = LogRoom { demand, arrangement, ends }.reserved_columns();
            if columns.fits() && columns.folds() == self.columns.folds() {
                (self.arrangement, self.columns) = (arrangement, columns);
                return;
            }
        }
    }

    pub(super) fn widen_side(&mut self, demand: &Demand) {
        let free = self.side_x() - self.columns.right(self.columns.last) - CAPTION_ROOM;
        let needed = self.sides as i32 * (ROOMY_SIDE_WIDTH - SIDE_WIDTH);
        // Narrow lanes have no width to spare, because their text extends to the side panel.
        if demand.rules.is_tight && !self.is_narrow() && needed <= free {
            self.side_width = ROOMY_SIDE_WIDTH;
        }
    }

    /// Gives the unused height to a card's gaps, then to its history, and then to the lanes. In
    /// free play, the lanes get all of it. A picture that keeps its size takes none.
    pub(super) fn share_spare_height(&mut self, demand: &Demand, height: i32) {
        if demand.rules.keeps_own_size {
            self.gap = MAX_GAP / 2;
            return self
                .place_lanes(demand, |_| Spacing { gap: MAX_GAP / 2, ..Spacing::default() });
        }
        let limits = Vec::from_iter(self.lanes.iter().map(|lane| lane.rows.height * 3 / 2));
        if demand.rules.is_tight && !demand.rules.is_storage {
            self.open_gaps(demand, height);
            self.grow_history(height);
        }
        let spare = (height - self.height()).max(0);
        // The lanes keep their heights when the panel is given up.
        let side = &demand.side;
        let has_margin =
            self.sides > 0 || side.is_given_up && (side.fills_corners || !demand.rules.is_focused);
        let margin = if has_margin { spare.min(RESULT_MARGIN) } else { 0 };
        let shares = if demand.rules.is_focused && demand.fills_height {
            focused_shares(demand, spare - margin)
        } else if demand.fills_height {
            vec![(spare - margin) / limits.len().max(1) as i32; limits.len()]
        } else {
            self.shares_up_to(&limits, spare - margin)
        };
        let gap = self.gap;
        self.place_lanes(demand, |row| Spacing { gap, spare: shares[row], above: 0 });
        if let Some(last) = self.lanes.last_mut() {
            last.rows.height += margin;
        }
    }

    fn open_gaps(&mut self, demand: &Demand, height: i32) {
        for gap in [MAX_GAP, MAX_GAP / 2, 0] {
            self.gap = gap;
            self.place_lanes(demand, |_| Spacing { gap, ..Spacing::default() });
            if self.height() <= height {
                break;
            }
        }
    }

    fn grow_history(&mut self, height: i32) {
        let spare = height - self.height();
        if let Some(history) = &mut self.history {
            let growth = spare.min(height / 2 - history.height()).max(0);
            let grown = history.request_height + growth / history.requests.max(1);
            history.request_height = grown.min(MAX_REQUEST_HEIGHT);
        }
    }

    /// Divides `spare` among the lanes, in proportion to how far each is below its height limit.
    fn shares_up_to(&self, limits: &[i32], spare: i32) -> Vec<i32> {
        let lanes = self.lanes.iter().zip(limits);
        let wanted = Vec::from_iter(lanes.map(|(lane, limit)| (limit - lane.rows.height).max(0)));
        let total: i32 = wanted.iter().sum();
        wanted.iter().map(|own| own * spare.min(total) / total.max(1)).collect()
    }
}

fn focused_shares(demand: &Demand, spare: i32) -> Vec<i32> {
    let weights = demand.lanes.iter().map(|lane| if lane.is_thin { 1 } else { FULL_LANE_WEIGHT });
    let total: i32 = weights.clone().sum();
    weights.map(|weight| spare * weight / total).collect()
}
