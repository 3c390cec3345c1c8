//! The logs pane, laid out in pixels: one lane for each node under a shared ruler of indexes.
//! `components::logs` renders it.

mod columns;
mod dots;
mod geometry;
mod lane;
mod messages;
mod progress;
mod screen_reader;
mod step_effects;
#[cfg(test)]
mod tests;
mod vm;

pub(crate) use geometry::{BADGE_PADDING, BarMetrics, DISC_RIM_TIGHT};
pub(crate) use geometry::{CELL_GAP, CellText, Geometry};
pub(crate) use messages::HEARTBEAT_SIZE;
pub(crate) use vm::{
    AnimationTiming, ArcVm, CaretLabelVm, CellVm, ConnectorVm, DividerVm, Durability, Extent,
    FoldLabelVm, FoldVm, HeadVm, HighlightVm, LaneVm, LogsVm, MessageLayerVm, MessageMarkerVm,
    MessageStyle, OutboxVm, Point, PrefixBarVm, PrefixKind, ProgressCaretsVm, ProgressChipVm,
    QuorumCount, QuorumDotsVm, RejectHintVm, RejectionVm, RemovedEntriesVm, RemovedEntryVm,
    RulerVm, SearchVm, Size, SnapshotVm, TableVm, TagVm, TermRunVm, TextAnchor, TickVm,
};

use super::diagram_context::DiagramContext;
use super::legend;
use super::network_diagram::partition_sides;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::sizes::Size as PaneSize;
use cluster::view::NodeView;
use columns::{Columns, MIN_COLUMNS};
use geometry::{LaneCount, ZoomRange};
use raft_core::Index;
use std::rc::Rc;

/// The longest time that a message takes to move into position, in real milliseconds.
const MAX_ANIMATION_MS: f64 = 420.0;
/// The longest time that a message takes to move into position during playback, in virtual
/// milliseconds. It is less than half of a typical message's delay.
const MAX_ANIMATION_VIRTUAL_MS: f64 = 18.0;
/// In a narrower pane, large type does not force a larger zoom.
const MIN_WIDTH_FOR_LARGE_TYPE: f64 = 420.0;
/// A presentation reserves this many fewer columns for future entries.
const PRESENTING_FEWER_COLUMNS: Index = 2;

impl AnimationTiming {
    /// Returns the timing for the current step. Nothing is animated after a seek or if the user
    /// prefers reduced motion.
    pub(crate) fn from_store(store: &Store) -> Self {
        let duration_ms = match store.playback_rate() {
            _ if store.playback.has_reduced_motion() => 0.0,
            None if store.playback.seek_target == Some(store.position()) => 0.0,
            None => MAX_ANIMATION_MS,
            Some(rate) => MAX_ANIMATION_MS.min(MAX_ANIMATION_VIRTUAL_MS / rate),
        };
        AnimationTiming {
            position: store.position(),
            now_ms: store.lab().now_ms(),
            duration_ms: duration_ms as u32,
        }
    }
}

/// Builds the logs pane for the current position, including the timing of its animations.
pub(crate) fn logs(store: &Store, size: PaneSize) -> LogsVm {
    LogsVm {
        timing: AnimationTiming::from_store(store),
        ..from_context(&DiagramContext::from_store(store), size)
    }
}

/// Lays out the logs pane for `context`, without animation.
pub(crate) fn from_context(context: &DiagramContext, size: PaneSize) -> LogsVm {
    let (nodes, divider) = nodes_by_side(context);
    let count = LaneCount {
        lanes: nodes.len(),
        dividers: usize::from(divider.is_some()),
    };
    let chars = longest_value_chars(context);
    let zooms = match (context.large_type, context.presenting) {
        (true, _) if size.width >= MIN_WIDTH_FOR_LARGE_TYPE => ZoomRange::LARGE_TYPE,
        (_, true) => ZoomRange::PRESENTING,
        _ => ZoomRange::NORMAL,
    };
    // An audience needs large text more than it needs room for future entries.
    let spare = if context.presenting {
        PRESENTING_FEWER_COLUMNS
    } else {
        0
    };
    let wanted =
        columns::last_needed_index(context).max(MIN_COLUMNS - spare) as i32 * geometry::MAX_COLUMN;
    let geometry = Geometry::new(size, count, context.depth, wanted, zooms);
    let columns = Columns::choose(context, geometry.width, geometry.column_widths(chars));
    let geometry = geometry.for_columns(columns.column_width);
    let layout = messages::MessageLayout {
        context,
        nodes: &nodes,
        divider,
        columns: &columns,
        geometry: &geometry,
    };
    let messages = Rc::new(messages::message_layer(&layout));
    let lanes = nodes
        .iter()
        .map(|node| Rc::new(lane::lane(context, node, &columns, &geometry)));
    let lanes: Vec<Rc<LaneVm>> = lanes.collect();
    LogsVm {
        legend: Rc::new(legend::visible(
            context,
            &lanes,
            &messages,
            size.width as i32,
        )),
        divider: divider.map(|row| DividerVm {
            row,
            label: context.text(keys::PICTURE_LOGS_CUT),
        }),
        scrolls: geometry.total_height(count) > size.height as i32 * 100 / geometry.zoom,
        table: Rc::new(screen_reader::table(context.locale, &lanes)),
        ruler: Rc::new(lane::ruler(context, &columns)),
        lanes,
        label: context.text(keys::PICTURE_LOGS_LABEL),
        messages,
        timing: AnimationTiming::default(),
        geometry,
    }
}

/// The longest log whose values are measured to choose a column width.
const MAX_MEASURED_LOG: Index = 16;

/// Returns the number of characters in the longest value, or 0 if any log is too long to measure.
fn longest_value_chars(context: &DiagramContext) -> usize {
    if context
        .nodes
        .iter()
        .any(|node| node.log.last > MAX_MEASURED_LOG)
    {
        return 0;
    }
    let nodes = context.nodes.iter();
    let entries = nodes.flat_map(|node| context.entries.in_range(node.id, 1..=node.log.last));
    let chars = entries.map(|entry| lane::display_value(&entry).chars().count());
    chars.max().unwrap_or(0)
}

/// Returns the nodes in lane order, and the row of the divider if there is one. Lanes are ordered
/// by id, unless the network has exactly two sides. They are then grouped by side, and the divider
/// is above the returned row.
fn nodes_by_side<'m>(context: &'m DiagramContext) -> (Vec<&'m NodeView>, Option<usize>) {
    let sides = partition_sides(context);
    match &sides[..] {
        [first, second] => {
            let order = first.iter().chain(second);
            let nodes = order.filter_map(|position| context.nodes.get(*position));
            (nodes.collect(), Some(first.len()))
        }
        _ => (context.nodes.iter().collect(), None),
    }
}
