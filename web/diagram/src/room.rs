//! Divides the width of the pane among the gutter, the logs and the side column. This depends on
//! the plan of the run and not on the step.

use super::bands::MIN_COLUMN_WIDTH;
use super::columns::log_width;
use super::geometry::Geometry;
use crate::context::DiagramContext;
use crate::subject::Layer;
use raft_core::Index;
use story::format::Depth;

/// The narrowest gutter that has room for the label of the narrated message, in each view.
const LABEL_GUTTER: i32 = 124;
const ETCD_LABEL_GUTTER: i32 = 132;
/// A narrower pane cannot afford that gutter.
const MIN_PAPER_WIDTH_FOR_LABELS: i32 = 560;
const MIN_ETCD_WIDTH_FOR_LABELS: i32 = 680;
const MAX_PHONE_WIDTH: i32 = 420;
const MIN_GUTTER: i32 = 40;
/// The width that a gutter has for each further lane: without labels, and in the Paper view.
const PLAIN_GUTTER_PER_LANE: i32 = 13;
const PAPER_GUTTER_PER_LANE: i32 = 28;
/// Those gutters take at most one of this many parts of the pane.
const PLAIN_GUTTER_PARTS: i32 = 7;
const PAPER_GUTTER_PARTS: i32 = 5;
/// The width of a gutter with room to spare: a base, a width for each node, and at most a
/// percentage of the pane.
const WIDE_GUTTER_BASE: i32 = 85;
const WIDE_GUTTER_PER_NODE: i32 = 48;
const MAX_WIDE_GUTTER_PERCENT: i32 = 40;
/// The fewest columns that the logs keep beside the side column, in the etcd view and the Paper
/// view, and beside a wide gutter.
const MIN_COLUMNS_BESIDE_SIDE: (Index, Index) = (4, 3);
const MIN_COLUMNS_BESIDE_GUTTER: Index = 4;
/// The width of the side column, and its width in a narrow pane.
const SIDE_WIDTHS: [i32; 2] = [104, 68];
/// With more nodes, the gutter gets spare width before the cells do.
const MAX_FEW_NODES: usize = 5;
/// The width that a wide gutter leaves for a column of voters beside the state machines.
const VOTERS_WIDTH: i32 = 160;
/// The width of a column that shows a value with ease, and one that just does.
const COLUMN_WIDTHS: (i32, i32) = (60, 46);
/// The width of a column that shows only a term.
const TERM_COLUMN_WIDTH: i32 = 18;
/// The side column narrows for the values of this many entries. A longer log is collapsed anyway.
const MAX_PRIORITY_COLUMNS: Index = 6;
/// The same in a lesson that is about the state machine.
const MIN_PRIORITY_COLUMNS: Index = 4;
/// The fewest and the most columns that a pane keeps room for as it zooms in.
const ZOOMED_COLUMNS: (Index, Index) = (6, 10);

/// Returns the width of the gutter that is never given up.
pub(super) fn narrow_gutter(width: i32, lanes: usize, depth: Depth) -> i32 {
    let links = lanes.saturating_sub(1) as i32;
    let has_labels = width
        >= match depth {
            Depth::Paper => MIN_PAPER_WIDTH_FOR_LABELS,
            Depth::Etcd => MIN_ETCD_WIDTH_FOR_LABELS,
        };
    let plain = (PLAIN_GUTTER_PER_LANE * links).min(width / PLAIN_GUTTER_PARTS).max(MIN_GUTTER);
    // Lanes can be lower with the `Progress` in its own column, which is worth a few pixels.
    let beside = width - MIN_COLUMN_WIDTH;
    match depth {
        Depth::Etcd if (MIN_GUTTER..plain).contains(&beside) => beside,
        // On a phone, the table leaves the logs little enough.
        Depth::Etcd if width < MAX_PHONE_WIDTH => MIN_GUTTER,
        _ if !has_labels => plain,
        Depth::Paper => {
            (PAPER_GUTTER_PER_LANE * links).min(width / PAPER_GUTTER_PARTS).max(LABEL_GUTTER)
        }
        Depth::Etcd => ETCD_LABEL_GUTTER,
    }
}

/// Returns the width that the logs of the run and the side column take with ease. A pane zooms in
/// only as far as that is left.
pub(super) fn wanted_width(context: &DiagramContext) -> i32 {
    let columns = context.run_plan.columns().clamp(ZOOMED_COLUMNS.0, ZOOMED_COLUMNS.1);
    log_width(columns, COLUMN_WIDTHS.1) + SIDE_WIDTHS[0]
}

impl Geometry {
    /// Gives the width that the logs of the run do not need to the side column, then to the gutter.
    pub(super) fn for_run(mut self, context: &DiagramContext) -> Self {
        let (run, layers) = (context.run_size, context.lesson_plan.subject.layers);
        let columns = context.run_plan.columns();
        let is_subject = layers.has(Layer::StateMachine) || layers.has(Layer::Applied);
        let priority = if is_subject { MIN_PRIORITY_COLUMNS } else { MAX_PRIORITY_COLUMNS };
        let log_beside = |side: i32| self.log_width + self.side_overlap().min(side) - side;
        let least = if context.is_etcd_view() {
            MIN_COLUMNS_BESIDE_SIDE.0
        } else {
            MIN_COLUMNS_BESIDE_SIDE.1
        };
        let mut needed = log_width(columns.clamp(least, priority), COLUMN_WIDTHS.1);
        // Beside a table the counts have no other place, so the commands give way.
        if self.table().is_some() {
            needed = needed
                .min(log_width(columns, TERM_COLUMN_WIDTH).max(log_width(least, COLUMN_WIDTHS.1)));
        }
        // Beside a table, the side column is wide only if the logs have no use for that width.
        let is_modest = |side: i32| {
            self.table().is_none()
                || side < SIDE_WIDTHS[0]
                || log_beside(side) >= log_width(columns, COLUMN_WIDTHS.0)
        };
        let side = SIDE_WIDTHS.into_iter().find(|it| is_modest(*it) && log_beside(*it) >= needed);
        if let Some(side) = side.filter(|_| run.has_state_machines) {
            (self.log_width, self.side_width) = (log_beside(side), side);
        }
        let columns = columns.max(MIN_COLUMNS_BESIDE_GUTTER).next_multiple_of(2);
        // Many curves need the width more than the commands do.
        let wanted = if run.nodes > MAX_FEW_NODES {
            log_width(columns, COLUMN_WIDTHS.1) + context.lesson_plan.evidence_width
        } else {
            log_width(columns, COLUMN_WIDTHS.0) + VOTERS_WIDTH
        };
        let wide = (WIDE_GUTTER_BASE + WIDE_GUTTER_PER_NODE * run.nodes as i32)
            .min(self.lane_width() * MAX_WIDE_GUTTER_PERCENT / 100);
        let extra = (wide - self.gutter).min(self.log_width - wanted).max(0);
        for x in [&mut self.gutter, &mut self.disc.x, &mut self.name_x, &mut self.head_width] {
            *x += extra;
        }
        Geometry { width: self.width - extra, log_width: self.log_width - extra, ..self }
    }
}
