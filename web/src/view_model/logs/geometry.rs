//! The dimensions of the logs pane, derived from its size. The lanes fill the height, and each cell
//! shows as much as it has room for.

use super::Point;
use super::columns::ColumnWidths;
use crate::store::prefs::Depth;
use crate::store::sizes::Size;

/// How a cell arranges its term and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CellText {
    /// Only the term, centred.
    TermOnly,
    /// The term on the left, the value on the right.
    SideBySide,
    /// The term in the corner, the value in the middle.
    Stacked,
}

/// The dimensions of the logs pane, in pixels before zooming.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Geometry {
    /// The zoom, in percent.
    pub zoom: i32,
    /// The width of a lane's head, which shows the node.
    pub head_width: i32,
    /// The space to the left of the disc, where connectors run.
    pub margin: i32,
    /// The radius of the node's disc.
    pub radius: i32,
    /// Whether the head shows the state of the node's `Progress`.
    pub has_chips: bool,
    /// The width of the log, to the right of the head.
    pub width: i32,
    pub lane_height: i32,
    /// The distance from the top of a lane to its cells.
    pub cell_top: i32,
    pub cell_height: i32,
    pub text: CellText,
}

/// The number of rows in the pane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LaneCount {
    pub lanes: usize,
    /// The number of dividers between the sides of a partitioned network.
    pub dividers: usize,
}

/// The allowed zoom, in percent. `pictures.css` has a `zoom-…` class for each step above 100.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ZoomRange {
    pub min: i32,
    pub max: i32,
}

impl ZoomRange {
    pub(crate) const NORMAL: Self = Self { min: 100, max: 140 };
    pub(crate) const PRESENTING: Self = Self { min: 100, max: 200 };
    pub(crate) const LARGE_TYPE: Self = Self { min: 120, max: 200 };
}

/// The vertical layout of the commit bar and the applied bar under the cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BarMetrics {
    /// The distance from the top of the lane to the commit bar.
    pub top: i32,
    /// The distance from the top of the commit bar to the top of the applied bar.
    pub spacing: i32,
    pub thickness: i32,
}

/// The horizontal space between two cells.
pub(crate) const CELL_GAP: i32 = 5;
/// The height of the divider between the sides of a partitioned network.
pub(super) const DIVIDER_HEIGHT: i32 = 34;
/// The height of the ruler.
pub(super) const RULER_HEIGHT: i32 = 30;
/// The minimum height of a lane. If the lanes do not fit at this height, the pane scrolls.
const MIN_LANE: i32 = 34;
/// Below this height a lane has a single line of text, and everything in it is closer together.
const TIGHT_LANE: i32 = 46;
/// Below this height the bars under the cells are thin, to leave room for messages.
const CLOSE_LANE: i32 = 84;
/// The maximum height of a lane.
const MAX_LANE: i32 = 260;
/// The pane zooms in only as long as the lanes keep this height.
const MIN_ZOOMED_LANE: i32 = 96;

/// The maximum width of a column.
pub(super) const MAX_COLUMN: i32 = 64;
/// The difference between two zoom levels, in percent.
const ZOOM_STEP: i32 = 20;
/// Above this height a lane has room for labels above its carets.
const LABELLED_LANE: i32 = 90;
/// The maximum height of a cell.
const MAX_CELL_HEIGHT: i32 = 54;
/// From this height on, a cell shows its value below its term.
const MIN_STACKED_CELL_HEIGHT: i32 = 40;
/// A narrower cell shows only its term.
const MIN_CELL_WIDTH_FOR_VALUE: i32 = 36;
/// The minimum width of the log next to the head.
const MIN_LOG_WIDTH: i32 = 120;
/// A narrower pane has no `Progress` chips.
const MIN_WIDTH_FOR_CHIPS: i32 = 560;
/// A narrower pane has a slim margin and a slim head.
const SLIM_PANE_WIDTH: i32 = 420;
/// The space to the left of the disc.
const MARGIN: i32 = 24;
/// The space to the left of the disc in a slim pane.
const MARGIN_SLIM: i32 = 12;
/// The width of a head whose disc has at most [`BASE_RADIUS`].
const HEAD_WIDTH: i32 = 162;
/// The width of a head in a slim pane, if its disc has at most [`BASE_RADIUS`].
const HEAD_WIDTH_SLIM: i32 = 138;
/// The width of a head with a `Progress` chip.
const HEAD_WIDTH_WITH_CHIP: i32 = 248;
/// A narrower head uses short texts.
const NARROW_HEAD_WIDTH: i32 = 160;
/// A disc with a larger radius widens the head.
const BASE_RADIUS: i32 = 16;
/// The space around a disc, which holds the election timer.
pub(crate) const BADGE_PADDING: i32 = 8;
/// How far the disc is below the middle of its lane.
const DISC_OFFSET_Y: i32 = 3;
/// How far the election timer extends beyond a disc.
const DISC_RIM: i32 = 7;
/// The space around a disc in a tight lane, which has no election timer.
pub(crate) const DISC_RIM_TIGHT: i32 = 2;
/// The minimum height of a message tag between two discs.
const MIN_DISC_TAG_HEIGHT: i32 = 8;
/// The maximum height of a message tag between two discs.
const MAX_DISC_TAG_HEIGHT: i32 = 19;
/// The width of a column that shows only the term.
const TIGHT_COLUMN: i32 = 24;
/// The minimum width of a normal column.
const MIN_COLUMN: i32 = 30;
/// The minimum width of a column that is meant to show values.
const MIN_VALUE_COLUMN: i32 = 46;
/// The width of a folded range.
const FOLD_WIDTH: i32 = 48;
/// The width of a character of a value next to the term.
const CHAR_WIDTH: i32 = 7;
/// The width of a character of a value below the term.
const CHAR_WIDTH_STACKED: i32 = 9;
/// The space that the term and the padding take in a side-by-side cell.
const TERM_WIDTH: i32 = 18;
/// The total horizontal padding in a stacked cell.
const STACKED_PADDING: i32 = 4;
/// The distance between the tip of a caret and the cells.
const CARET_GAP: i32 = 6;
/// The distance between the tip of a caret and the cells in a tight lane.
const CARET_GAP_TIGHT: i32 = 3;

/// Returns the height of a cell: two fifths of its lane, but enough for legible text.
fn cell_height(lane_height: i32) -> i32 {
    const MEDIUM_LANE: i32 = 60;
    let min = match lane_height {
        ..TIGHT_LANE => 18,
        TIGHT_LANE..MEDIUM_LANE => 20,
        _ => 26,
    };
    (lane_height * 2 / 5).clamp(min, MAX_CELL_HEIGHT)
}

/// Returns the distance from the top of a lane to its cells.
fn cell_top(lane_height: i32, cell_height: i32, depth: Depth) -> i32 {
    match depth {
        // The cells move down to make room for the carets and their labels.
        Depth::Etcd => {
            let caret_shift = if lane_height > LABELLED_LANE { 6 } else { 3 };
            lane_height / 2 + caret_shift - cell_height / 2
        }
        // The cells and bars are centred, so that messages have equal room on both sides.
        Depth::Paper => {
            let bars_height = if lane_height < CLOSE_LANE { 10 } else { 16 };
            (lane_height - cell_height - bars_height) / 2
        }
    }
}

/// Returns the radius of the node's disc in a lane of this height.
fn disc_radius(lane_height: i32) -> i32 {
    const MEDIUM_LANE: i32 = 64;
    const TALL_LANE: i32 = 150;
    match lane_height {
        ..TIGHT_LANE => 13,
        TIGHT_LANE..MEDIUM_LANE => BASE_RADIUS,
        MEDIUM_LANE..TALL_LANE => 20,
        _ => 24,
    }
}

impl Geometry {
    /// Returns the dimensions for a pane of this size. It uses the largest zoom within `zooms` at
    /// which the lanes stay tall and the log is at least `wanted_width` wide, or else the smallest
    /// zoom.
    pub(crate) fn new(
        size: Size,
        count: LaneCount,
        depth: Depth,
        wanted_width: i32,
        zooms: ZoomRange,
    ) -> Self {
        let mut zoom = zooms.max;
        loop {
            let geometry = Self::at_zoom(zoom, size, count, depth);
            let fits = geometry.lane_height >= MIN_ZOOMED_LANE && geometry.width >= wanted_width;
            if fits || zoom <= zooms.min {
                return geometry;
            }
            zoom -= ZOOM_STEP;
        }
    }

    fn at_zoom(zoom: i32, size: Size, count: LaneCount, depth: Depth) -> Self {
        let width = size.width as i32 * 100 / zoom;
        let height = size.height as i32 * 100 / zoom;
        let available = height - RULER_HEIGHT - DIVIDER_HEIGHT * count.dividers as i32;
        let lane_height = (available / count.lanes.max(1) as i32).clamp(MIN_LANE, MAX_LANE);
        let cell_height = cell_height(lane_height);
        let radius = disc_radius(lane_height);
        let has_chips = depth == Depth::Etcd && width >= MIN_WIDTH_FOR_CHIPS;
        let is_slim = width < SLIM_PANE_WIDTH;
        let extra_diameter = (radius - BASE_RADIUS).max(0) * 2;
        let head_width = if has_chips {
            HEAD_WIDTH_WITH_CHIP
        } else if is_slim {
            HEAD_WIDTH_SLIM + extra_diameter
        } else {
            HEAD_WIDTH + extra_diameter
        };
        Geometry {
            zoom,
            head_width,
            margin: if is_slim { MARGIN_SLIM } else { MARGIN },
            radius,
            has_chips,
            width: (width - head_width).max(MIN_LOG_WIDTH),
            lane_height,
            cell_top: cell_top(lane_height, cell_height, depth),
            cell_height,
            text: CellText::Stacked,
        }
    }

    /// Returns this geometry with the cell layout that suits columns of width `column`.
    pub(super) fn for_columns(self, column: i32) -> Self {
        let text = match column - CELL_GAP {
            ..MIN_CELL_WIDTH_FOR_VALUE => CellText::TermOnly,
            _ => self.text_with_value(),
        };
        Geometry { text, ..self }
    }

    /// Returns the layout of a cell that is wide enough for its value.
    fn text_with_value(&self) -> CellText {
        match self.cell_height {
            ..MIN_STACKED_CELL_HEIGHT => CellText::SideBySide,
            _ => CellText::Stacked,
        }
    }

    /// Returns the total height of the ruler, the lanes and the dividers.
    pub(crate) fn total_height(&self, count: LaneCount) -> i32 {
        RULER_HEIGHT
            + self.lane_height * count.lanes as i32
            + DIVIDER_HEIGHT * count.dividers as i32
    }

    /// Returns the possible widths of a column for values of up to `chars` characters.
    pub(super) fn column_widths(&self, chars: usize) -> ColumnWidths {
        ColumnWidths {
            tight: TIGHT_COLUMN,
            min: MIN_COLUMN,
            value: self
                .column_width_for(chars)
                .clamp(MIN_VALUE_COLUMN, MAX_COLUMN),
            max: MAX_COLUMN,
            fold: FOLD_WIDTH,
        }
    }

    /// Returns the centre of the node's disc, relative to its lane.
    pub(crate) fn disc_centre(&self) -> Point {
        Point {
            x: self.margin + self.radius + BADGE_PADDING,
            y: self.lane_height / 2 + DISC_OFFSET_Y,
        }
    }

    /// Returns the radius of a disc including its election timer or, in a tight lane, its padding.
    pub(crate) fn disc_rim(&self) -> i32 {
        self.radius
            + if self.is_tight() {
                DISC_RIM_TIGHT
            } else {
                DISC_RIM
            }
    }

    /// Returns the height of a message tag such that two tags fit between adjacent discs.
    pub(crate) fn tag_height_between_discs(&self) -> i32 {
        let gap = self.lane_height - 2 * (self.radius + DISC_RIM);
        (gap * 45 / 100).clamp(MIN_DISC_TAG_HEIGHT, MAX_DISC_TAG_HEIGHT)
    }

    /// Returns whether the head is so narrow that it needs short texts and tags.
    pub(crate) fn is_narrow(&self) -> bool {
        self.head_width < NARROW_HEAD_WIDTH
    }

    /// Returns whether the pane uses the slim left margin.
    pub(crate) fn is_slim(&self) -> bool {
        self.margin == MARGIN_SLIM
    }

    /// Returns the height of the cells together with the bars under them.
    pub(crate) fn cells_and_bars_height(&self) -> i32 {
        let bars = self.bar_metrics();
        bars.top + bars.spacing + bars.thickness - self.cell_top
    }

    /// Returns the width of one character of a value.
    pub(crate) fn char_width(&self) -> i32 {
        match self.text {
            CellText::Stacked => CHAR_WIDTH_STACKED,
            _ => CHAR_WIDTH,
        }
    }

    /// Returns the width of a column that fits a value of `chars` characters.
    pub(super) fn column_width_for(self, chars: usize) -> i32 {
        let text = self.text_with_value();
        let geometry = Geometry { text, ..self };
        chars as i32 * geometry.char_width() - geometry.value_width(0)
    }

    /// Returns the width available for the value in a column of width `column`.
    pub(crate) fn value_width(&self, column: i32) -> i32 {
        match self.text {
            CellText::TermOnly => 0,
            CellText::SideBySide => column - CELL_GAP - TERM_WIDTH,
            CellText::Stacked => column - CELL_GAP - STACKED_PADDING,
        }
    }

    /// Returns whether a lane has room for only one line of text.
    pub(crate) fn is_tight(&self) -> bool {
        self.lane_height < TIGHT_LANE
    }

    /// Returns the y coordinate of the tips of the carets, relative to the lane.
    pub(crate) fn caret_y(&self) -> i32 {
        self.cell_top
            - if self.is_tight() {
                CARET_GAP_TIGHT
            } else {
                CARET_GAP
            }
    }

    /// Returns whether every lane has room to label its carets.
    pub(crate) fn always_labels_carets(&self) -> bool {
        self.lane_height > LABELLED_LANE
    }

    /// Returns the layout of the bars under the cells.
    pub(crate) fn bar_metrics(&self) -> BarMetrics {
        let (gap, spacing, thickness) = match self.lane_height {
            ..TIGHT_LANE => (2, 3, 2),
            TIGHT_LANE..CLOSE_LANE => (3, 4, 3),
            _ => (6, 6, 4),
        };
        BarMetrics {
            top: self.cell_top + self.cell_height + gap,
            spacing,
            thickness,
        }
    }
}
