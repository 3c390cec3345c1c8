//! The bars under a log that show its committed and applied prefixes, and their inline labels.

use super::label::{Align, Draft, LabelVm, Line};
use super::{CELL_GAP, Extent, Layout, PointerVm, PrefixBarVm, PrefixKind, QuorumDotsVm};
use crate::subject::Layer;
use analysis::why::Variable;
use cluster::view::NodeView;
use i18n::{args, keys};
use raft_core::Index;

/// The space that a label keeps from a pointer's line. Half of it is taken by the arrowhead.
const POINTER_CLEARANCE: i32 = 9;
/// A label interrupts a dashed bar only if this much of the bar stays visible.
const MIN_VISIBLE_BAR: i32 = 30;
/// A label moves at most this far from the end of its bar to let a pointer pass.
const MAX_DETOUR: i32 = 36;
/// The end of a bar tells its index, so no label covers this much of it.
const VISIBLE_END: i32 = 12;

/// Everything that shares the space under a log with the labels of the bars.
pub(super) struct UnderLog<'l> {
    pub bars: &'l [PrefixBarVm],
    pub dots: &'l [QuorumDotsVm],
    pub pointers: &'l [PointerVm],
}

impl UnderLog<'_> {
    /// Places the labels of the commit bar and of the applied bar.
    pub(super) fn place_labels(&self, layout: &Layout, drafts: [Option<Draft>; 2]) -> Vec<LabelVm> {
        let rows = drafts.into_iter().enumerate();
        rows.filter_map(|(row, draft)| self.place_label(layout, row, draft?)).collect()
    }

    /// Places a label after the bar in `row`, or as close to its end as possible.
    fn place_label(&self, layout: &Layout, row: usize, mut draft: Draft) -> Option<LabelVm> {
        let (metrics, columns) = (layout.geometry.bar_metrics(), layout.columns);
        let line =
            layout.line(metrics.top + row as i32 * metrics.spacing + metrics.thickness / 2, 0);
        let end_of = |kind| {
            self.bars.iter().find(|bar| bar.kind == kind).map(|bar| bar.x + bar.width + CELL_GAP)
        };
        let solid_end =
            end_of([PrefixKind::Committed, PrefixKind::Applied][row]).unwrap_or(columns.right(0));
        let dashed_end =
            end_of(PrefixKind::CommittedElsewhere).filter(|_| row == 0).unwrap_or(solid_end);
        let width = draft.place(0, line.y, line.font).extent.width;
        let dots = self.dots.iter().filter(|_| row == 0);
        let half_column = columns.column_width / 2;
        let dashes_allow =
            dashed_end == solid_end || solid_end + width + MIN_VISIBLE_BAR <= dashed_end;
        let dots_allow = dots.clone().all(|it| solid_end + width <= it.x - half_column);
        let left = if dashes_allow && dots_allow {
            solid_end
        } else if columns.right(0) + MIN_VISIBLE_BAR + width <= solid_end {
            // What follows the bar is too short to be covered, so the label interrupts the bar.
            solid_end - width - CELL_GAP - VISIBLE_END
        } else {
            dots.fold(dashed_end, |left, it| left.max(it.x + half_column))
        };
        draft = draft.at(Align::Start, left);
        let mut label =
            Line { left, ..line }.pack(std::slice::from_ref(&draft)).pop().or_else(|| {
                // At the edge of the pane, the shortest text interrupts its bar.
                draft.texts.drain(..draft.texts.len() - 1);
                line.pack(&[draft]).pop()
            })?;
        label.extent = self.avoid_obstacles(label.extent, line, &[solid_end, dashed_end]);
        label.has_backdrop = label.extent.x < dashed_end - CELL_GAP;
        Some(label)
    }

    /// Moves a label by the shortest distance at which it leaves the `ends` of the bars visible
    /// and, if possible, no pointer crosses it.
    fn avoid_obstacles(&self, extent: Extent, line: Line, ends: &[i32]) -> Extent {
        let ends = ends.iter().map(|end| Extent {
            x: end - CELL_GAP - VISIBLE_END,
            width: VISIBLE_END + CELL_GAP / 2,
        });
        let ends = Vec::from_iter(ends.filter(|end| end.x > 0));
        let pointers = self.pointers.iter().map(clearance);
        let all = Vec::from_iter(pointers.chain(ends.iter().copied()));
        nearest_free(extent, line, &all)
            .filter(|moved| (moved.x - extent.x).abs() <= MAX_DETOUR)
            .or_else(|| nearest_free(extent, line, &ends))
            .unwrap_or(extent)
    }
}

/// Returns the space that a label keeps free for a pointer.
pub(super) fn clearance(pointer: &PointerVm) -> Extent {
    Extent {
        x: pointer.from.min(pointer.to) - POINTER_CLEARANCE,
        width: (pointer.from - pointer.to).abs() + 2 * POINTER_CLEARANCE,
    }
}

fn nearest_free(extent: Extent, line: Line, obstacles: &[Extent]) -> Option<Extent> {
    let beside =
        obstacles.iter().flat_map(|obstacle| [obstacle.x - extent.width, obstacle.right()]);
    let candidates = beside.chain([extent.x]).map(|x| Extent { x, ..extent });
    let is_free = |moved: &Extent| {
        moved.x >= line.left
            && moved.right() <= line.right
            && !obstacles.iter().any(|it| it.overlaps(*moved))
    };
    candidates.filter(is_free).min_by_key(|moved| (moved.x - extent.x).abs())
}

/// Returns the bars under a log that show its committed and applied prefixes.
pub(super) fn prefix_bars(layout: &Layout, node: &NodeView) -> Vec<PrefixBarVm> {
    use PrefixKind::{Applied, Committed, CommittedElsewhere};
    let (context, columns) = (layout.context, layout.columns);
    let mut bars = Vec::new();
    let mut add = |kind, after: Index, index: Index, key| {
        let variable = match kind {
            CommittedElsewhere | Committed => Variable::Committed,
            Applied => context.applied_variable(),
        };
        let layer = if kind == Applied { Layer::Applied } else { Layer::Committed };
        if index > after && layout.shows(layer) {
            bars.push(PrefixBarVm {
                kind,
                x: columns.right(after),
                width: columns.right(index) - columns.right(after) - CELL_GAP,
                watch: context.watch(node.id, variable),
                title: context.fill(key, args![index]),
            });
        }
    };
    if node.up {
        let actual = context.last_unknowingly_committed_index(node);
        add(CommittedElsewhere, node.log.committed, actual, keys::PICTURE_RAIL_UNKNOWN);
    }
    // etcd persists the commit index, but in the paper it is lost in a crash.
    if node.up || context.is_etcd_view() {
        add(Committed, 0, node.log.committed, keys::PICTURE_RAIL_COMMITTED);
    }
    if node.up {
        add(Applied, 0, node.log.machine, keys::PICTURE_RAIL_APPLIED);
    }
    bars
}
