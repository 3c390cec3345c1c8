//! Decides where everything goes, in pixels before scaling.
//!
//! A [`Layout`] depends on a [`Demand`] and the pane, but never on translated text, so both
//! languages have the same layout. `Layout::new` chooses it in this order:
//!
//! 1. The pane's width and the `Rules` give a `PaneKind`. The number of nodes has no effect on it.
//! 2. [`candidates`](arrangement::candidates) lists the arrangements for that kind, best first.
//! 3. The first candidate that fits beside the picture's required side panel is used. If none fits,
//!    the last one gets the width that it needs, and the pane scrolls sideways.
//! 4. Further side panels are added in the remaining width, as long as they change no fold.
//! 5. `folds` splits the folds at the picture's `Boundaries`. If the logs then need more width,
//!    more entries are folded, then the cells lose their commands and get narrower, and finally
//!    the pane scrolls sideways. The lanes do not move. During a repair, the columns of step 3
//!    stay instead, and later entries get the width that is left.
//! 6. `spare` gives the unused height to a card's gaps, then to its history, and then to the lanes.
//!
//! Three decisions run these steps repeatedly and compare the results:
//!
//! - `stretch` lays out all cards of a stretch, to decide whether bystanders get full lanes and
//!   whether all cards get flat cells.
//! - `Scale::choose` looks for the largest scale that changes no arrangement, side panel or fold.
//! - `choice` lays out the candidates of the picture's `Policy`, and takes the best.
pub(crate) mod arrangement;
pub(crate) mod columns;
mod folds;
pub(crate) mod history;
mod routes;
pub(crate) mod rows;
mod ruler;
pub(crate) mod scale;
mod spare;
pub(crate) mod stretch;
pub(crate) mod words;

use crate::demand::index_set::Span;
use crate::demand::{Demand, RepairDemand};
use crate::geometry::PaneSize;
use crate::geometry::scale::Scale;
use arrangement::{Arrangement, LaneForm, PaneKind};
use columns::Columns;
use folds::LogRoom;
use history::HistoryRows;
use raft_core::Index;
use rows::{Rows, Spacing};
use ruler::Ruler;
use std::cmp::Reverse;
use std::ops::RangeInclusive;
use words::Words;

/// The minimum width of one side panel column.
pub(crate) const SIDE_WIDTH: i32 = 94;
/// The minimum height of a lane beside a side panel, so that the node's vote or timer fits together
/// with the panel's heading or result.
const MIN_LANE_BESIDE_SIDE: i32 = 60;
const MIN_ONLY_LANE_BESIDE_SIDE: i32 = 90;
/// The minimum height of a thin line beside a side panel. It fits two lines of text about a voter.
const MIN_THIN_LINE_BESIDE_SIDE: i32 = 32;
/// The space above the thin line of a focus, which brings it level with its text in a side panel.
const UNDER_BORDER: i32 = 5;
const UNDER_HEADING: i32 = 34;

#[derive(Clone, Debug)]
pub(crate) struct Layout {
    pub arrangement: Arrangement,
    pub scale: Scale,
    pub width: i32,
    pub words: Words,
    pub columns: Columns,
    /// The number of side panel columns. They start at [`Layout::side_x`].
    pub sides: usize,
    pub side_width: i32,
    /// Whether a count is a line in a lane, because the logs have taken the width of its column.
    pub has_count_in_lane: bool,
    pub ruler: Ruler,
    /// Each lane, from top to bottom.
    pub lanes: Vec<Lane>,
    /// See [`Spacing::gap`].
    pub gap: i32,
    pub history: Option<HistoryRows>,
    /// Whether the content is larger than the pane.
    pub scrolls: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Lane {
    /// The distance from the top of the first lane.
    pub top: i32,
    pub rows: Rows,
}

/// The space available in a pane, before scaling.
#[derive(Clone, Copy)]
struct Room {
    width: i32,
    height: i32,
    scale: Scale,
    pane: PaneKind,
}

impl Layout {
    /// `scrolled_to` is a folded range that the user has clicked.
    pub(crate) fn new(
        demand: &Demand,
        size: PaneSize,
        scale: Scale,
        scrolled_to: Option<RangeInclusive<Index>>,
    ) -> Self {
        let pane = PaneKind::new(demand.rules, size, scale);
        let room =
            Room { width: scale.undo(size.width), height: scale.undo(size.height), scale, pane };
        let sample = demand.reserved();
        let reserved = sample.as_ref().unwrap_or(demand);
        let mut layout =
            Layout::first_that_fits(reserved, room).with_further_panels(reserved, room);
        let ends = (layout.words.log_x, layout.side_x());
        layout.widen_cells(reserved);
        let logs = LogRoom { demand, arrangement: layout.arrangement, ends };
        // So far the folds have been split only at a card's boundaries. In free play the boundaries
        // change with every message, so they are applied only now, when they cannot move a lane.
        layout.columns = match demand.repair {
            Some(_) => logs.with_later_entries(&layout.columns),
            None => logs.columns(scrolled_to.map(RangeInclusive::into_inner)),
        };
        layout.width += layout.columns.overflow;
        layout.scrolls |= !layout.columns.fits();
        layout.widen_side(demand);
        layout.share_spare_height(demand, room.height);
        layout
    }

    /// Returns whether logs of this length would need a fold because of the side panel's width.
    pub(crate) fn is_outgrown(
        demand: &Demand,
        size: PaneSize,
        scale: Scale,
        length: Index,
    ) -> bool {
        let mut empty = demand.with_entries(0);
        empty.log.widest_command =
            demand.repair.as_ref().map_or(&demand.log, |it| &it.log).widest_command;
        let layout = Layout::new(&empty, size, scale, None);
        let (long, ends) = (demand.with_entries(length), (layout.words.log_x, layout.side_x()));
        layout.sides > 0 && !Columns::new(&long, layout.columns.cell, &[], ends).fits()
    }

    /// Returns how much of a repair this layout shows. A greater value is better.
    pub(crate) fn worth_for(&self, repair: &RepairDemand) -> impl Ord + use<> {
        let Arrangement { cell, has_deleted_row, folding, .. } = self.arrangement;
        let scrolled_height = if self.scrolls { self.height() } else { 0 };
        let draws_discarded = has_deleted_row || !repair.discards;
        let names_progress = !self.words.is_dense;
        (
            Reverse(scrolled_height),
            draws_discarded,
            names_progress,
            cell.has_command(),
            Reverse(folding),
        )
    }

    /// Returns whether every lane and every unsettled entry is in view.
    fn is_whole(&self, demand: &Demand) -> bool {
        let settled = demand.log.unsettled.gaps(demand.log.last_entry);
        let is_settled = |&(first, last): &Span| {
            let first = first.max(demand.log.compacted + 1);
            first > last || settled.iter().any(|run| run.0 <= first && last <= run.1)
        };
        let is_chosen = demand.composition.is_some();
        !self.scrolls && (is_chosen || self.columns.folds().iter().all(is_settled))
    }

    fn first_that_fits(demand: &Demand, room: Room) -> Self {
        let candidates = arrangement::candidates(room.pane, demand);
        let fitting = candidates.iter().find_map(|it| Layout::fitting(demand, room, *it));
        fitting.unwrap_or_else(|| {
            // No candidate fits, which takes a tiny pane or huge numbers. Give the last candidate
            // the width that it needs, and let the pane scroll sideways.
            let last = *candidates.last().expect("every pane has an arrangement");
            let widths = (1..).map(|step| Room { width: room.width + step * SIDE_WIDTH, ..room });
            let mut layouts = widths.filter_map(|room| Layout::fitting(demand, room, last));
            Layout { scrolls: true, ..layouts.next().expect("some width is enough") }
        })
    }

    /// Returns `None` if the arrangement does not fit beside the picture's required side panel.
    fn fitting(demand: &Demand, room: Room, arrangement: Arrangement) -> Option<Self> {
        let first = demand.side.panels.first().copied().unwrap_or(0);
        let has_first = demand.side.is_required && has_side(demand, room, arrangement, first);
        Layout::with_sides(demand, room, arrangement, if has_first { first } else { 0 })
    }

    /// Adds further side panels in the width that the logs leave free, unless they change a fold.
    fn with_further_panels(mut self, demand: &Demand, room: Room) -> Self {
        let arrangement = self.arrangement;
        // Narrow lanes get at most one panel, because their captions need the remaining width.
        let most = if arrangement.lane == LaneForm::Narrow { 1 } else { usize::MAX };
        for columns in demand.side.panels.iter().take(most).skip(usize::from(self.sides > 0)) {
            let sides = self.sides + columns;
            if !has_side(demand, room, arrangement, sides) {
                break;
            }
            match Layout::with_sides(demand, room, arrangement, sides) {
                Some(wider) if wider.columns.folds() == self.columns.folds() => self = wider,
                _ => break,
            }
        }
        self
    }

    fn with_sides(
        demand: &Demand,
        room: Room,
        arrangement: Arrangement,
        sides: usize,
    ) -> Option<Self> {
        let side_x = room.width - sides as i32 * SIDE_WIDTH;
        let words = Words::new(demand, arrangement, room, side_x)?;
        let columns =
            LogRoom { demand, arrangement, ends: (words.log_x, side_x) }.reserved_columns();
        if !columns.fits() {
            return None;
        }
        let mut layout = Layout {
            arrangement,
            scale: room.scale,
            width: room.width,
            columns,
            words,
            sides,
            ruler: Ruler::new(demand, arrangement, sides),
            lanes: Vec::new(),
            side_width: SIDE_WIDTH,
            has_count_in_lane: demand.side.is_given_up,
            gap: 0,
            history: demand.history_rows.map(HistoryRows::new),
            scrolls: false,
        };
        layout.place_lanes(demand, |_| Spacing::default());
        layout.scrolls = layout.height() > room.height;
        (arrangement.scrolls || !layout.scrolls).then_some(layout)
    }

    /// Stacks the lanes from top to bottom. `spacing` is called with each lane's position.
    fn place_lanes(&mut self, demand: &Demand, spacing: impl Fn(usize) -> Spacing) {
        let count = demand.lanes.len();
        // The thin lines of a focus keep their heights when the panel is given up.
        let has_side = self.sides > 0 || demand.side.is_given_up && demand.side.fills_corners;
        let least = match count {
            _ if !has_side => 0,
            1 => MIN_ONLY_LANE_BESIDE_SIDE,
            _ => MIN_LANE_BESIDE_SIDE,
        };
        let mut top = 0;
        self.lanes.clear();
        for (row, lane) in demand.lanes.iter().enumerate() {
            let is_in_corner = demand.side.fills_corners && (row == 0 || row + 1 == count);
            let is_low = lane.is_thin && !is_in_corner;
            let least = if is_low { least.min(MIN_THIN_LINE_BESIDE_SIDE) } else { least };
            let mut spacing = spacing(row);
            if demand.rules.is_focused && lane.is_thin && has_side {
                spacing.above = if is_in_corner && row == 0 { UNDER_HEADING } else { UNDER_BORDER };
            }
            let mut rows = Rows::new(demand, row, self.arrangement, &self.words, spacing);
            rows.height = rows.height.max(least + spacing.spare);
            let height = rows.height;
            self.lanes.push(Lane { top, rows });
            top += height;
        }
    }

    /// Returns the x coordinate at which the lanes end and the side panels begin.
    pub(crate) fn side_x(&self) -> i32 {
        self.width - self.sides as i32 * self.side_width
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.arrangement.lane == LaneForm::Narrow
    }

    pub(crate) fn lanes_height(&self) -> i32 {
        self.lanes.last().map_or(0, |lane| lane.top + lane.rows.height)
    }

    fn height(&self) -> i32 {
        self.ruler.height + self.lanes_height() + self.history.map_or(0, HistoryRows::height)
    }
}

/// Returns whether `sides` side panel columns can be shown. Narrow lanes leave room for them only
/// on a card in the Paper view that has no strips.
fn has_side(demand: &Demand, room: Room, arrangement: Arrangement, sides: usize) -> bool {
    let has_strips = demand.lanes.iter().any(|lane| lane.progress);
    let lane_width = room.width - sides as i32 * SIDE_WIDTH;
    if arrangement.lane == LaneForm::Narrow {
        !demand.is_etcd && !has_strips && lane_width >= words::MIN_NARROW_WIDTH
    } else {
        !room.pane.is_column()
    }
}
