//! Chooses the width of the cells. It depends on the plan of the run and not on the step.
use super::{ColumnWidths, LEFT_MARGIN, RIGHT_MARGIN};
use crate::Geometry;
use crate::cell_size::MIN_VALUE_COLUMN;
use crate::context::DiagramContext;
use crate::entry_text::{self, WideColumn};
use crate::plan::RunPlan;
use raft_core::Index;

/// A short run has cells that are narrow enough for this many columns, so that it can grow.
const MIN_PLANNED_COLUMNS: Index = 4;
/// Cells show their commands only if this many of them fit, in the etcd view and the Paper view.
const MIN_COMMAND_COLUMNS: (i32, i32) = (4, 3);

pub(crate) struct CellWidths {
    /// The width of a column, and of a folded range.
    pub ordinary: i32,
    /// The indexes whose entries need more.
    pub wide: Vec<WideColumn>,
}

impl CellWidths {
    /// Cells show commands, unless the entries that are unsettled at once fit only without them.
    pub(crate) fn new(context: &DiagramContext, geometry: &Geometry) -> Self {
        let plan = &*context.run_plan;
        let available = geometry.log_width - LEFT_MARGIN - RIGHT_MARGIN;
        let mut widths = geometry.column_widths(plan.command_chars);
        let (named, changes) = entry_text::planned_wide_columns(context, geometry);
        let all = [&named[..], &changes].concat();
        let least_columns =
            if context.is_etcd_view() { MIN_COMMAND_COLUMNS.0 } else { MIN_COMMAND_COLUMNS.1 };
        // Short commands matter more than the longest one.
        widths.value = widths.value.min(available / (least_columns + 1)).max(MIN_VALUE_COLUMN);
        let with_fold = plan.columns().min(plan.unsettled + 1).min(MAX_MEASURED) as i32;
        // A conflict is a reason to hide the commands, but a backlog that is folded anyway is not.
        let narrowest = if plan.has_conflict { 0 } else { widths.tight };
        let needs_terms = (narrowest..widths.value).contains(&(available / with_fold.max(1)));
        let has_commands = !needs_terms && available / widths.value >= least_columns;
        let fitting = |wide: &[WideColumn], room| widest_fitting(plan, wide, widths, room);
        // The evidence beside the logs gets its room as long as the cells stay legible.
        let spare = available - (context.lesson_plan.evidence_width - geometry.side_width).max(0);
        if has_commands || fitting(&all, available) >= Some(widths.value) {
            let ordinary = fitting(&all, spare).unwrap_or(0).max(widths.value);
            let present = entry_text::present_changes(context, geometry);
            return CellWidths { ordinary, wide: [all, present].concat() };
        }
        let folded = (available / with_fold.max(1)).clamp(widths.tight, widths.min);
        let widest = fitting(&named, available).unwrap_or(folded);
        let ordinary = fitting(&named, spare).unwrap_or(0).max(widest.min(widths.min));
        CellWidths { ordinary, wide: named }
    }

    pub(super) fn of(&self, index: Index) -> i32 {
        width_of(index, self.ordinary, &self.wide)
    }
}

/// No pane has room for more columns.
const MAX_MEASURED: Index = 200;

fn width_of(index: Index, ordinary: i32, wide: &[WideColumn]) -> i32 {
    let own = wide.iter().filter(|(at, _)| *at == index);
    own.fold(ordinary, |widest, (_, width)| widest.max(*width))
}

/// Returns the widest ordinary column with which the whole run fits in `room`.
fn widest_fitting(
    plan: &RunPlan,
    wide: &[WideColumn],
    widths: ColumnWidths,
    room: i32,
) -> Option<i32> {
    let (first, count) = (plan.compacted.max(1), plan.columns().max(MIN_PLANNED_COLUMNS));
    let widest = widths.max.min(room / count.min(MAX_MEASURED) as i32);
    let total = |width| (first..first + count).map(|it| width_of(it, width, wide)).sum::<i32>();
    (widths.tight..=widest).rfind(|width| total(*width) <= room)
}
