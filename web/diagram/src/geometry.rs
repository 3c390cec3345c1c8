//! The dimensions of the logs pane. They depend only on its size, the size of the run and the view,
//! so nothing moves between steps. Each kind of label has its own band in a lane, so labels of
//! different kinds cannot overlap.

use super::bands::{
    Band, Bands, MIN_LABELLED_CARET_BAND, MarkerLayout, ONE_LINE_RULER, ProgressLayout,
    TWO_LINE_RULER, choose_layouts,
};
use super::cell_size::CellText;
use super::room::narrow_gutter;
use super::{Extent, Point};
use story::format::Depth;

/// The width and the height of a pane, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PaneSize {
    pub width: f64,
    pub height: f64,
}

impl PaneSize {
    pub const fn new(width: f64, height: f64) -> Self {
        PaneSize { width, height }
    }

    /// Returns the size that is left above a part of this height.
    pub(super) fn less(self, height: i32) -> Self {
        PaneSize { height: self.height - f64::from(height), ..self }
    }
}

/// The dimensions of the logs pane, in pixels before zooming.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Geometry {
    /// The zoom, in percent.
    pub zoom: i32,
    pub markers: MarkerLayout,
    pub progress: ProgressLayout,
    /// The font size of the labels. `pictures.css` has a `font-…` class for each size.
    pub font: i32,
    /// The width to the left of the discs, in which messages travel.
    pub gutter: i32,
    /// The width of a lane's head, which has the gutter, the node and its `Progress`.
    pub head_width: i32,
    /// The centre of the node's disc, relative to its lane.
    pub disc: Point,
    /// The radius of the node's disc.
    pub radius: i32,
    /// Whether there is room for the election timer around the disc.
    pub has_timer: bool,
    /// The left edge of the role and the term.
    pub name_x: i32,
    /// The width that the role and the term may take.
    pub name_width: i32,
    /// The width of a lane to the right of its head.
    pub width: i32,
    /// The part of `width` that holds the entries. The table and the side column take the rest.
    pub log_width: i32,
    /// The width of the table of the markers after the logs, or 0 if there is none.
    pub table_width: i32,
    /// The width of the side column, or 0 if there is no room for it.
    pub side_width: i32,
    pub ruler_height: i32,
    /// The height under the lanes, for the results of the counts or for a history.
    pub foot_height: i32,
    /// The number of lanes among which the height is divided.
    pub lanes: usize,
    pub lane_height: i32,
    /// The part of `lane_height` that a lesson has added above the log.
    pub headroom: i32,
    pub bands: Bands,
    /// The distance from the top of a lane to its cells.
    pub cell_top: i32,
    pub cell_height: i32,
    pub text: CellText,
}

/// How the pane chooses its zoom, in percent. `pictures.css` has a `zoom-…` class for each step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ZoomRange {
    /// The zoom that is used even if labels have to be shortened for it, unless the lanes would no
    /// longer fit.
    pub wanted: i32,
    pub max: i32,
}

impl ZoomRange {
    pub(crate) const NORMAL: Self = Self { wanted: NO_ZOOM, max: 140 };
    pub(crate) const LARGE_TYPE: Self = Self { wanted: 120, max: 200 };
}

/// The vertical layout of the commit bar and the applied bar under the cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BarMetrics {
    /// The distance from the top of the lane to the commit bar.
    pub top: i32,
    /// The distance from the top of the commit bar to the top of the applied bar.
    pub spacing: i32,
    pub thickness: i32,
}

/// The horizontal space between two cells.
pub const CELL_GAP: i32 = 5;
/// The space between the rightmost label and the edge of the pane.
pub(super) const EDGE_MARGIN: i32 = 6;
/// The space after the last column for a label at the end of a bar.
const INLINE_LABEL_RESERVE: i32 = 56;

/// The pane never zooms out, because its text would be too small. It scrolls instead.
pub(super) const NO_ZOOM: i32 = 100;
/// The difference between two zoom levels, in percent.
const ZOOM_STEP: i32 = 20;
/// The pane zooms in further than wanted only as long as the lanes keep this height.
const MIN_ZOOMED_LANE: i32 = 130;
/// The same for the Paper view, which has fewer labels.
const MIN_ZOOMED_PAPER_LANE: i32 = 99;
/// The pane does not zoom in to less than this width.
const MIN_ZOOMED_WIDTH: i32 = 350;

/// The maximum height of a lane.
const MAX_LANE: i32 = 260;
/// A narrower pane has a slim margin, a slim head and small labels.
const SLIM_PANE_WIDTH: i32 = 440;
/// From this width on, tall lanes have a large disc, large labels and a wide head.
const ROOMY_PANE_WIDTH: i32 = 760;
/// The minimum height of a lane with a large disc and large labels.
const ROOMY_LANE: i32 = 150;
/// The space around a disc for the election timer.
const TIMER_RIM: i32 = 7;
/// The space around a disc that has no election timer.
const PLAIN_RIM: i32 = 2;
const MIN_RADIUS: i32 = 13;
/// The space between the disc and the role.
const NAME_GAP: i32 = 5;
/// The minimum height of the `Progress` block under the role and the term.
pub(super) const MIN_BLOCK_HEIGHT: i32 = 72;
const MAX_BLOCK_HEIGHT: i32 = 92;
/// The height that the disc keeps in a head with a `Progress` block before the block grows.
const BLOCK_DISC_HEIGHT: i32 = 64;
/// The width of the column with the state and `Inflights`.
const PROGRESS_WIDTH: i32 = 78;
/// The widths of the table of the markers, with two columns and with one.
const TABLE_WIDTH: i32 = 126;
const NARROW_TABLE_WIDTH: i32 = 46;
/// The minimum width of the log next to the head.
const MIN_LOG_WIDTH: i32 = 96;

/// The minimum distance between two bars that have labels at their ends.
const MIN_LABELLED_BAR_SPACING: i32 = 16;
/// The maximum height of a caret.
const CARET_HEIGHT: i32 = 9;
/// A caret keeps this height even if it has to reach out of its band.
const MIN_CARET_HEIGHT: i32 = 5;

/// The measures that vary with the width of the pane.
struct Scale {
    font: i32,
    max_radius: i32,
    name_width: i32,
}

impl Scale {
    fn new(width: i32, lane_height: i32, markers: MarkerLayout, progress: ProgressLayout) -> Self {
        let is_inline = markers == MarkerLayout::Inline;
        let (font, max_radius, name_width) = match width {
            ..SLIM_PANE_WIDTH if progress == ProgressLayout::UnderRole => (11, MIN_RADIUS, 68),
            ..SLIM_PANE_WIDTH => (11, MIN_RADIUS, 72),
            ROOMY_PANE_WIDTH.. if is_inline && lane_height >= ROOMY_LANE => (13, 24, 104),
            _ if progress == ProgressLayout::Column => (12, 17, 70),
            _ if is_inline => (12, 17, 88),
            _ => (12, 17, 76),
        };
        let name_width = match progress {
            // The widest line is like `Match 10 Next 11 → 4`.
            ProgressLayout::Block => 13 * font,
            _ => name_width,
        };
        Scale { font, max_radius, name_width }
    }
}

impl Geometry {
    /// Returns the dimensions for a pane of this size, at the largest zoom that suits it. It zooms
    /// in further than wanted only as long as `min_width` is left beside the heads.
    pub fn new(
        size: PaneSize,
        lanes: usize,
        depth: Depth,
        zooms: ZoomRange,
        min_width: i32,
    ) -> Self {
        let min_lane = match depth {
            Depth::Etcd => MIN_ZOOMED_LANE,
            Depth::Paper => MIN_ZOOMED_PAPER_LANE,
        };
        let mut zoom = zooms.max;
        loop {
            let geometry = Self::at_zoom(zoom, size, lanes, depth);
            let suits = if zoom > zooms.wanted {
                geometry.lane_height >= min_lane
                    && geometry.width - geometry.table_width >= min_width
            } else {
                !geometry.scrolls(size, lanes) && geometry.lane_width() >= MIN_ZOOMED_WIDTH
            };
            if suits || zoom <= NO_ZOOM {
                return geometry;
            }
            zoom -= ZOOM_STEP;
        }
    }

    /// Returns the dimensions at this zoom, with the most explicit layouts that fit.
    pub(super) fn at_zoom(zoom: i32, size: PaneSize, lanes: usize, depth: Depth) -> Self {
        let (width, height) = (size.width as i32 * 100 / zoom, size.height as i32 * 100 / zoom);
        let gutter = narrow_gutter(width, lanes, depth);
        let share = |ruler: i32| lane_share(height - ruler, lanes);
        let (markers, progress, ruler_height) = choose_layouts(depth, width - gutter, share);
        let scale = Scale::new(width - gutter, share(ruler_height), markers, progress);
        let (bands, lane_height) = Bands::new(markers, progress, share(ruler_height));
        // The disc is on the line of the log, unless the block of the `Progress` is under it.
        let (zone, centre) = match progress {
            ProgressLayout::Block => {
                let above = lane_height - block_height(lane_height);
                (above, above / 2 + 1)
            }
            _ => (lane_height, bands.cells.centre()),
        };
        let radius = (centre.min(zone / 2) - TIMER_RIM).clamp(MIN_RADIUS, scale.max_radius);
        let has_timer = zone >= 2 * (radius + TIMER_RIM);
        let rim = radius + if has_timer { TIMER_RIM } else { PLAIN_RIM };
        let name_x = gutter + 2 * rim + NAME_GAP;
        let progress_width = if progress == ProgressLayout::Column { PROGRESS_WIDTH } else { 0 };
        let head_width = name_x + scale.name_width + progress_width;
        let (table_width, label_width) = match (markers, progress) {
            (MarkerLayout::Table, _) => (TABLE_WIDTH, 0),
            (MarkerLayout::NarrowTable, _) => (NARROW_TABLE_WIDTH, 0),
            (MarkerLayout::BarsOnly, _) | (_, ProgressLayout::UnderRole) => (0, 0),
            (MarkerLayout::Inline, _) => (0, INLINE_LABEL_RESERVE),
        };
        let width = (width - head_width).max(MIN_LOG_WIDTH + table_width);
        Geometry {
            zoom,
            markers,
            progress,
            font: scale.font,
            gutter,
            head_width,
            disc: Point { x: gutter + rim, y: centre.max(rim) },
            radius,
            has_timer,
            name_x,
            name_width: scale.name_width,
            width,
            log_width: width - table_width - label_width,
            table_width,
            side_width: 0,
            ruler_height,
            foot_height: 0,
            lanes,
            lane_height,
            headroom: 0,
            bands,
            cell_top: bands.cells.top,
            cell_height: bands.cells.height,
            text: CellText::Stacked,
        }
    }

    /// Returns the width of a lane including its head.
    pub fn lane_width(&self) -> i32 {
        self.head_width + self.width
    }

    /// Returns how much of the width after the logs the side column can share, because the labels
    /// there are above and below it.
    pub(super) fn side_overlap(&self) -> i32 {
        self.width - self.table_width - self.log_width
    }

    /// Returns whether the ruler and the lanes are taller than a pane of this size.
    pub(super) fn scrolls(&self, size: PaneSize, lanes: usize) -> bool {
        self.ruler_height + self.lane_height * lanes as i32 > size.height as i32 * 100 / self.zoom
    }

    /// Returns the radius of a disc including its election timer.
    pub(super) fn disc_rim(&self) -> i32 {
        self.radius + if self.has_timer { TIMER_RIM } else { PLAIN_RIM }
    }

    /// Returns whether the pane is as narrow as on a phone.
    pub(super) fn is_slim(&self) -> bool {
        self.lane_width() - self.gutter < SLIM_PANE_WIDTH
    }

    /// Returns the place of the table of the markers, relative to the log, if there is one.
    pub fn table(&self) -> Option<Extent> {
        (self.table_width > 0).then_some(Extent { x: self.log_width, width: self.table_width })
    }

    /// Returns the centres of `N` lines of text, as close to the line of the log as they fit.
    pub(super) fn text_lines<const N: usize>(&self) -> [i32; N] {
        let (pitch, count) = (self.font + 2, N as i32);
        let top = self.bands.cells.centre() - pitch * count / 2;
        let top = top.min(self.lane_height - pitch * count).max(0);
        std::array::from_fn(|line| top + pitch * line as i32 + pitch / 2)
    }

    /// Returns the centre of a line of the ruler, counted upwards from the line of the indexes.
    pub fn ruler_line(&self, line: i32) -> i32 {
        let is_tight = self.ruler_height == TWO_LINE_RULER;
        let rise = if is_tight { self.font * 2 / 3 } else { ONE_LINE_RULER / 2 - 1 };
        self.ruler_height - rise - line * (self.font + 1)
    }

    /// Returns the dimensions of lanes that have only a log, to make room for a history.
    pub(super) fn low(&self, wanted_height: i32) -> Self {
        let (bands, lane_height) = Bands::low(wanted_height);
        Geometry {
            markers: MarkerLayout::BarsOnly,
            disc: Point { y: lane_height / 2, ..self.disc },
            radius: MIN_RADIUS.min(lane_height / 2 - 1),
            has_timer: false,
            lane_height,
            bands,
            cell_top: bands.cells.top,
            cell_height: bands.cells.height,
            ..*self
        }
    }

    /// Returns the dimensions of a lane that has this much more height above its log.
    pub(super) fn with_headroom(&self, headroom: i32) -> Self {
        Geometry {
            headroom,
            lane_height: self.lane_height + headroom,
            disc: Point { y: self.disc.y + headroom, ..self.disc },
            bands: self.bands.lowered(headroom),
            cell_top: self.cell_top + headroom,
            ..*self
        }
    }

    /// Returns whether the lanes have only their logs.
    pub(super) fn is_low(&self) -> bool {
        self.bands.notes.height == 0
    }

    /// Returns the vertical extent of the carets.
    pub fn caret(&self) -> Band {
        let band = self.bands.carets;
        let height = (band.height - 2).clamp(MIN_CARET_HEIGHT, CARET_HEIGHT);
        let gap = if self.labels_carets() { 3 } else { 1 };
        Band { top: band.bottom() - gap - height, height }
    }

    /// Returns whether there is room for text next to the carets.
    pub(super) fn labels_carets(&self) -> bool {
        self.bands.carets.height >= MIN_LABELLED_CARET_BAND
    }

    /// Returns the layout of the bars under the cells.
    pub fn bar_metrics(&self) -> BarMetrics {
        let Band { top, height } = self.bands.bars;
        let thickness = (height / 3).clamp(2, 4);
        let (gap, spacing) = match self.markers {
            // Each bar is in the middle of the line that holds its label.
            MarkerLayout::Inline => {
                (height / 4 - 1, (height * 4 / 9).max(MIN_LABELLED_BAR_SPACING))
            }
            _ => (height / 5, thickness + (height / 6).min(2)),
        };
        BarMetrics { top: top + gap, spacing, thickness }
    }
}

/// Returns the height of each of `lanes` lanes that share `height` pixels.
fn lane_share(height: i32, lanes: usize) -> i32 {
    (height / lanes.max(1) as i32).min(MAX_LANE)
}

/// Returns the height of the `Progress` block in a lane of this height.
pub(super) fn block_height(lane_height: i32) -> i32 {
    (lane_height - BLOCK_DISC_HEIGHT).clamp(MIN_BLOCK_HEIGHT, MAX_BLOCK_HEIGHT)
}
