//! Chooses where the markers and the `Progress` go, and divides the height of a lane into bands.
//! As room shrinks, labels next to what they name become a table.

use story::format::Depth;

/// Where a lane shows `Storage`, `unstable`, `committed` and `applied`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkerLayout {
    /// On brackets above the log and at the ends of the bars under it.
    Inline,
    /// In two columns after the log, with two values each.
    Table,
    /// In one column after the log.
    NarrowTable,
    /// As bars, with numbers only for the subject. The Paper view uses this in low or narrow lanes.
    BarsOnly,
}

/// Where a lane shows the leader's `Progress` for its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgressLayout {
    /// In full under the role and the term. The leader shows its Ready there.
    Block,
    /// The state and `Inflights` in a column after the role. The carets have the other numbers.
    Column,
    /// The same on two lines under the role and the term.
    UnderRole,
    /// Nowhere, because the Paper view has no `Progress`.
    Hidden,
}

/// The heights of a ruler with one line in low lanes, and with one, two and four lines.
pub(super) const LOW_RULER: i32 = 20;
pub(super) const ONE_LINE_RULER: i32 = 24;
pub(super) const TWO_LINE_RULER: i32 = 30;
const FOUR_LINE_RULER: i32 = 56;

const MIN_BLOCK_WIDTH: i32 = 520;
const MIN_BLOCK_LANE: i32 = 118;
const MIN_INLINE_LANE: i32 = 113;
const MIN_PAPER_INLINE_WIDTH: i32 = 400;
const MIN_PAPER_INLINE_LANE: i32 = 99;
/// From this width on, the `Progress` has its own column. In low lanes it needs one sooner.
const ROOMY_COLUMN_WIDTH: i32 = 640;
pub(super) const MIN_COLUMN_WIDTH: i32 = 530;
const MIN_TABLE_WIDTH: i32 = 430;
/// The height of a lane with four lines of text.
const FOUR_LINE_LANE: i32 = 56;

/// Returns the most explicit layouts that fit this width beside the gutter, and their ruler's
/// height. `lane` returns the height of a lane under a ruler.
pub(super) fn choose_layouts(
    depth: Depth,
    width: i32,
    lane: impl Fn(i32) -> i32,
) -> (MarkerLayout, ProgressLayout, i32) {
    use MarkerLayout::{BarsOnly, Inline, NarrowTable, Table};
    use ProgressLayout::{Block, Column, Hidden, UnderRole};
    match (depth, width, lane(ONE_LINE_RULER), lane(TWO_LINE_RULER)) {
        (Depth::Paper, MIN_PAPER_INLINE_WIDTH.., MIN_PAPER_INLINE_LANE.., _) => {
            (Inline, Hidden, ONE_LINE_RULER)
        }
        (Depth::Paper, ..) => (BarsOnly, Hidden, LOW_RULER),
        (_, MIN_BLOCK_WIDTH.., MIN_BLOCK_LANE.., _) => (Inline, Block, ONE_LINE_RULER),
        (_, _, _, MIN_INLINE_LANE..) => (Inline, UnderRole, TWO_LINE_RULER),
        (_, ROOMY_COLUMN_WIDTH.., ..) | (_, MIN_COLUMN_WIDTH.., _, ..FOUR_LINE_LANE) => {
            (Table, Column, TWO_LINE_RULER)
        }
        (_, MIN_TABLE_WIDTH.., ..) => (Table, UnderRole, TWO_LINE_RULER),
        _ => (NarrowTable, UnderRole, FOUR_LINE_RULER),
    }
}

/// A vertical range within a lane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Band {
    pub top: i32,
    pub height: i32,
}

impl Band {
    pub fn centre(self) -> i32 {
        self.top + self.height / 2
    }

    pub fn bottom(self) -> i32 {
        self.top + self.height
    }
}

/// The bands of a lane, from top to bottom. A band that the layout does not use has no height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bands {
    /// The carets for `Match` and `Next`, and the hops of a repair.
    pub carets: Band,
    /// The brackets for `Storage` and `unstable`.
    pub brackets: Band,
    pub cells: Band,
    /// The commit bar and the applied bar.
    pub bars: Band,
    /// Notes about the current step.
    pub notes: Band,
}

/// The minimum and maximum height of a band.
type Limits = (i32, i32);

const UNUSED: Limits = (0, 0);
/// A lower band has carets and hops, but no text.
pub(super) const MIN_LABELLED_CARET_BAND: i32 = 13;
/// The spare height that the cells of the Paper view get before any other band.
const PAPER_CELL_PRIORITY: i32 = 5;
/// The space above the first band and under the last one.
const PADDING: Limits = (0, 6);

impl Bands {
    /// Divides a lane of the `wanted` height, in which all bands grow together from their minimum
    /// to their maximum. Also returns the actual height, which is greater if they do not fit.
    pub(super) fn new(markers: MarkerLayout, progress: ProgressLayout, wanted: i32) -> (Self, i32) {
        let [carets, cells, bars, notes] = match markers {
            MarkerLayout::Inline => [(15, 26), (28, 54), (34, 42), (17, 27)],
            MarkerLayout::Table | MarkerLayout::NarrowTable => {
                [(MIN_LABELLED_CARET_BAND, 22), (16, 36), (6, 14), (14, 19)]
            }
            MarkerLayout::BarsOnly => [(6, 22), (18, 44), (6, 16), (14, 20)],
        };
        let has_brackets = markers == MarkerLayout::Inline && progress != ProgressLayout::Hidden;
        let brackets = if has_brackets { (19, 28) } else { UNUSED };
        let mut limits = [PADDING, carets, brackets, cells, bars, notes, PADDING];
        let wanted = match progress {
            ProgressLayout::UnderRole => wanted.max(FOUR_LINE_LANE),
            _ => wanted,
        };
        let spare = wanted - limits.iter().map(|(min, _)| min).sum::<i32>();
        // The first spare pixels go to the carets, so that they can be named.
        // In the Paper view, cells of a legible height come before that.
        let for_cells = match markers {
            MarkerLayout::BarsOnly => spare.clamp(0, PAPER_CELL_PRIORITY),
            _ => 0,
        };
        limits[1].0 += (MIN_LABELLED_CARET_BAND - carets.0).min(spare - for_cells).max(0);
        limits[3].0 += for_cells;
        Self::divide(limits, wanted)
    }

    /// Divides a lane that has given its carets and its notes to a history.
    pub(super) fn low(wanted: i32) -> (Self, i32) {
        let (padding, cells, bars) = ((1, 6), (17, 34), (7, 10));
        Self::divide([padding, UNUSED, UNUSED, cells, bars, UNUSED, padding], wanted)
    }

    pub(super) fn lowered(self, distance: i32) -> Self {
        let Bands { carets, brackets, cells, bars, notes } = self;
        let [carets, brackets, cells, bars, notes] = [carets, brackets, cells, bars, notes]
            .map(|band| Band { top: band.top + distance, ..band });
        Bands { carets, brackets, cells, bars, notes }
    }

    /// Divides a lane among the bands and the padding around them.
    fn divide(limits: [Limits; 7], wanted: i32) -> (Self, i32) {
        let (min, max) = limits.iter().fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
        let lane_height = wanted.max(min);
        let growth = lane_height.min(max) - min;
        let heights = limits.map(|(low, high)| low + (high - low) * growth / (max - min));
        let mut top = (lane_height - heights.iter().sum::<i32>()) / 2;
        let [_, carets, brackets, cells, bars, notes, _] = heights.map(|height| {
            top += height;
            Band { top: top - height, height }
        });
        (Bands { carets, brackets, cells, bars, notes }, lane_height)
    }
}
