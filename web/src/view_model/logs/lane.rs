//! Builds the ruler and the lanes of the logs pane. A lane shows one node's role, term and entries.

use super::columns::{Columns, GUTTER, Span};
use super::geometry::{CELL_GAP, CellText, RULER_HEIGHT};
use super::{
    CellVm, Extent, FoldLabelVm, FoldVm, Geometry, HeadVm, HighlightVm, LaneVm, OutboxVm,
    PrefixBarVm, PrefixKind, RulerVm, SnapshotVm, TermRunVm, TickVm,
};
use super::{dots, progress, screen_reader, step_effects};
use crate::action::Hover;
use crate::i18n::{args, keys};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::highlights::LessonHighlight;
use crate::view_model::labels;
use crate::view_model::style::{RoleStyle, hue, text_width};
use cluster::event::{Event, MachineEvent, NodeEvent};
use cluster::view::{EntryView, NodeView};
use raft_core::{Index, StateType};

/// The font size of the ruler and of the small labels in a lane.
const FONT_SIZE: i32 = 12;
/// The minimum space between two indexes on the ruler.
const TICK_SPACING: i32 = 6;
/// The total horizontal padding of a snapshot's label.
const SNAPSHOT_PADDING: i32 = 4;
/// The total horizontal padding of the outbox label.
const OUTBOX_PADDING: i32 = 14;
/// The space between the last entry and the outbox label.
const OUTBOX_GAP: i32 = 4;
/// Maximum number of messages that the outbox tooltip lists.
const MAX_OUTBOX_LINES: usize = 6;

/// Builds the ruler. If the columns are too narrow for their indexes, only every n-th is labelled.
pub(super) fn ruler(context: &DiagramContext, columns: &Columns) -> RulerVm {
    let highlighted = highlighted_index(context);
    let label_width =
        text_width(&columns.last_covered_index().to_string(), FONT_SIZE) + TICK_SPACING;
    let stride = ((label_width + columns.column_width - 1) / columns.column_width).max(1) as Index;
    let ticks = columns
        .expanded()
        .flat_map(|span| span.first..=span.last)
        .filter(|index| index.is_multiple_of(stride) || highlighted == Some(*index));
    let ticks = ticks.map(|index| TickVm {
        x: columns.centre(index),
        text: index.to_string(),
        highlighted: highlighted == Some(index),
    });
    let folds = columns.folded().map(|span| {
        let count = span.last - span.first + 1;
        let text = context.fill(keys::PICTURE_LOGS_FOLD, args![count]);
        FoldLabelVm {
            x: span.x + span.width / 2,
            text,
        }
    });
    RulerVm {
        height: RULER_HEIGHT,
        ticks: ticks.collect(),
        folds: folds.collect(),
        highlighted_column: highlighted_column(context, columns),
        highlights: context
            .highlights
            .columns
            .iter()
            .filter(|(index, _)| columns.shows(*index))
            .map(|&(index, kind)| HighlightVm {
                x: columns.centre(index),
                kind,
            })
            .collect(),
    }
}

/// Returns the hovered index, or else the index that a rejection compared in this step.
fn highlighted_index(context: &DiagramContext) -> Option<Index> {
    match context.hovered {
        Some(Hover::Cell { index, .. }) => Some(index),
        _ => step_effects::compared_index(context),
    }
}

fn highlighted_column(context: &DiagramContext, columns: &Columns) -> Option<Extent> {
    highlighted_index(context)
        .filter(|index| columns.shows(*index))
        .map(|index| Extent {
            x: columns.left(index),
            width: columns.column_width,
        })
}

/// Builds the lane of one node.
pub(super) fn lane(
    context: &DiagramContext,
    node: &NodeView,
    columns: &Columns,
    geometry: &Geometry,
) -> LaneVm {
    let entries = columns
        .expanded()
        .flat_map(|span| context.entries.in_range(node.id, span.first..=span.last));
    let entries: Vec<EntryView> = entries.collect();
    LaneVm {
        id: node.id,
        head: head(context, node, geometry),
        selected: context.selected == Some(node.id),
        highlighted_column: highlighted_column(context, columns),
        highlights: context
            .highlights
            .in_log(node.id)
            .filter(|(index, _)| columns.shows(*index))
            // An outline around an empty slot would look like an entry, so answers skip those.
            .filter(|(index, highlight)| {
                *highlight == LessonHighlight::Focus || *index <= node.log.last
            })
            .map(|(index, kind)| HighlightVm {
                x: columns.left(index),
                kind,
            })
            .collect(),
        asks_index: context.highlights.asks_index,
        column_width: columns.column_width,
        snapshot: snapshot(context, node, columns),
        folds: columns
            .folded()
            .filter_map(|span| fold(context, node, span, columns))
            .collect(),
        cells: entries
            .iter()
            .map(|entry| cell_vm(context, node, entry, columns, geometry))
            .collect(),
        prefix_bars: prefix_bars(context, node, columns),
        dots: dots::quorum_dots(context, node, columns),
        outbox: outbox(context, node, columns)
            .filter(|outbox| outbox.x + outbox.width <= geometry.width),
        carets: progress::carets(context, node, columns, geometry),
        rejection: step_effects::rejection(context, node, columns),
        search: step_effects::search(context, node, columns),
        removed: step_effects::removed_entries(context, node, columns, geometry),
        summary: screen_reader::summary(context, node),
        table_row: std::rc::Rc::new(screen_reader::table_row(context, node, &entries)),
    }
}

/// Returns whether the node that `voter` voted for is still a candidate, or the leader, in that
/// term.
fn voted_for_active_node(context: &DiagramContext, voter: &NodeView) -> bool {
    let mut nodes = context.nodes.iter().filter(|node| node.id == voter.vote);
    nodes.any(|node| node.up && node.term == voter.term && node.role != StateType::Follower)
}

/// Returns whether `node` is missing from the leader's configuration. The node's own configuration
/// is not enough, because a node that is down might never learn of its removal.
fn is_removed(context: &DiagramContext, node: &NodeView) -> bool {
    context.leaders().first().is_some_and(|leader| {
        let config = &leader.config;
        let members = [&config.voters, &config.voters_outgoing, &config.learners];
        !config.voters.is_empty() && !members.iter().any(|ids| ids.contains(&node.id))
    })
}

/// Builds the head of a lane, which shows the node's badge, role and term.
fn head(context: &DiagramContext, node: &NodeView, geometry: &Geometry) -> HeadVm {
    let locale = context.locale;
    let role = RoleStyle::new(node.up, node.role);
    let term = context.fill(keys::PICTURE_HEAD_TERM, args![term = node.term]);
    let detail = match role {
        _ if !node.up && is_removed(context, node) => context.text(keys::PICTURE_HEAD_OUTSIDE),
        _ if node.up && node.host.disk_stalled => context.text(keys::PICTURE_HEAD_STALLED),
        RoleStyle::Candidate | RoleStyle::PreCandidate => labels::votes(locale, node),
        RoleStyle::Follower if node.lead == 0 && voted_for_active_node(context, node) => {
            context.fill(keys::PICTURE_HEAD_VOTED, args![vote = node.vote])
        }
        _ if node.isolated && node.up && !geometry.is_narrow() => {
            context.fill(keys::PICTURE_HEAD_ISOLATED, args![term])
        }
        _ => term,
    };
    let changed = |changed_node: fn(&Event) -> Option<u64>| {
        let mut nodes = context.events.iter().filter_map(changed_node);
        nodes.any(|id| id == node.id)
    };
    HeadVm {
        name: format!("n{}", node.id),
        role,
        role_label: labels::role(locale, node),
        hue: hue(node.term),
        detail,
        timer: context.election_timer_percent(node),
        chip: progress::chip(context, node).filter(|_| geometry.has_chips),
        highlight: context.highlights.node(node.id),
        role_changed: changed(|event| match event {
            Event::Node(NodeEvent::RoleChanged { node, .. })
            | Event::Machine(MachineEvent::Crashed { node, .. })
            | Event::Machine(MachineEvent::Restarted { node, .. }) => Some(*node),
            _ => None,
        }),
        term_changed: changed(|event| match event {
            Event::Node(NodeEvent::TermChanged { node, .. }) => Some(*node),
            _ => None,
        }),
        title: context.fill(keys::PICTURE_HEAD_TITLE, args![node = node.id]),
    }
}

/// Returns the block that replaces a node's compacted entries, with the longest label that fits.
fn snapshot(context: &DiagramContext, node: &NodeView, columns: &Columns) -> Option<SnapshotVm> {
    let (index, term) = node.log.snapshot;
    if index == 0 {
        return None;
    }
    let (x, width) = (GUTTER, columns.right(index) - GUTTER);
    let args = args![index, term];
    let title = context.fill(keys::PICTURE_LOGS_SNAPSHOT, args);
    let short = context.fill(keys::PICTURE_LOGS_SNAPSHOT_SHORT, args);
    let room = width - CELL_GAP - SNAPSHOT_PADDING;
    let text = [title.clone(), short]
        .into_iter()
        .find(|text| text_width(text, FONT_SIZE) <= room);
    Some(SnapshotVm {
        x,
        width,
        text: text.unwrap_or_default(),
        title,
    })
}

/// Returns the label after the last entry that counts the messages waiting for a disk write. Only
/// the etcd view has it.
fn outbox(context: &DiagramContext, node: &NodeView, columns: &Columns) -> Option<OutboxVm> {
    let queued = &node.host.outbox;
    if !context.is_etcd_view() || queued.is_empty() {
        return None;
    }
    let count = queued.len();
    let text = context.fill(keys::PICTURE_RING_WAITING, args![count]);
    let mut title = context.fill(keys::PICTURE_RING_OUTBOX, args![node = node.id, count]);
    for message in queued.iter().take(MAX_OUTBOX_LINES) {
        title.push_str(&format!("\n{}", message.text));
    }
    let width = text_width(&text, FONT_SIZE) + OUTBOX_PADDING;
    Some(OutboxVm {
        x: columns.right(node.log.last) + OUTBOX_GAP,
        width,
        text,
        title,
    })
}

/// Maximum number of terms that are distinguished within a fold.
const MAX_RUNS_PER_FOLD: usize = 8;

/// Returns the part of a node's log within a folded span, or `None` if it has no entries there.
fn fold(
    context: &DiagramContext,
    node: &NodeView,
    span: &Span,
    columns: &Columns,
) -> Option<FoldVm> {
    let (first, last) = (span.first.max(node.log.first), span.last.min(node.log.last));
    if first > last {
        return None;
    }
    let mut runs = Vec::new();
    let mut at = first;
    while at <= last && runs.len() < MAX_RUNS_PER_FOLD {
        let term = context.term_at(node.id, at)?;
        let to = if runs.len() + 1 == MAX_RUNS_PER_FOLD {
            last
        } else {
            last_index_of_term(context, node.id, at, last, term)
        };
        runs.push(TermRunVm {
            extent: columns.extent(at, to),
            hue: hue(term),
        });
        at = to + 1;
    }
    let Extent { x, width } = columns.extent(first, last);
    Some(FoldVm {
        x,
        width,
        runs,
        text: fold_label(last - first + 1, width),
        title: context.fill(keys::PICTURE_LOGS_FOLD_TITLE, args![first, last]),
    })
}

/// Returns the number of folded entries between ellipses, or one ellipsis if that does not fit.
fn fold_label(count: Index, width: i32) -> String {
    let text = format!("…{count}…");
    if text_width(&text, FONT_SIZE) <= width {
        text
    } else {
        "…".to_owned()
    }
}

/// Returns the last index in `first..=last` that has `term`, the term at `first`. A binary search
/// works because terms never decrease along a log.
fn last_index_of_term(
    context: &DiagramContext,
    node: u64,
    first: Index,
    last: Index,
    term: u64,
) -> Index {
    let (mut low, mut high) = (first, last);
    while low < high {
        let middle = high - (high - low) / 2;
        if context.term_at(node, middle) == Some(term) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    low
}

/// Returns the value of an entry as the diagrams show it, which is `∅` for a no-op entry.
pub(super) fn display_value(cell: &EntryView) -> &str {
    match (&*cell.text, cell.conf_change) {
        ("", true) => "conf",
        ("", false) => "∅",
        (text, _) => text,
    }
}

/// Returns as much of the first line of an entry's value as fits in a cell. A value that is too
/// long is shortened with an ellipsis in a stacked cell, and omitted in any other.
pub(super) fn truncated_value(cell: &EntryView, columns: &Columns, geometry: &Geometry) -> String {
    let value = display_value(cell).lines().next().unwrap_or_default();
    let room = (geometry.value_width(columns.column_width) / geometry.char_width()).max(0) as usize;
    match value.chars().count() {
        _ if geometry.text == CellText::TermOnly || room == 0 => String::new(),
        count if count <= room => value.to_owned(),
        _ if geometry.text == CellText::SideBySide => String::new(),
        _ => value.chars().take(room - 1).chain(['…']).collect(),
    }
}

fn cell_vm(
    context: &DiagramContext,
    node: &NodeView,
    cell: &EntryView,
    columns: &Columns,
    geometry: &Geometry,
) -> CellVm {
    let value = match (cell.text.is_empty(), cell.conf_change) {
        (_, true) => context.fill(keys::PICTURE_CELL_CONF, args![text = cell.text]),
        (true, false) => context.text(keys::PICTURE_CELL_EMPTY),
        (false, false) => cell.text.to_string(),
    };
    CellVm {
        index: cell.index,
        x: columns.left(cell.index),
        term: cell.term.to_string(),
        hue: hue(cell.term),
        text: truncated_value(cell, columns, geometry),
        durability: cell.durability,
        highlighted: step_effects::cell_changed(context, node.id, cell.index),
        title: context.fill(
            keys::PICTURE_CELL_TITLE,
            args![
                node = node.id,
                index = cell.index,
                term = cell.term,
                value = value,
                state = context.text(screen_reader::durability_key(cell.durability))
            ],
        ),
    }
}

/// Returns the bars under a log that show its committed and applied prefixes.
fn prefix_bars(context: &DiagramContext, node: &NodeView, columns: &Columns) -> Vec<PrefixBarVm> {
    use PrefixKind::{Applied, Committed, CommittedElsewhere};
    let mut bars = Vec::new();
    let mut add = |kind, after: Index, index: Index, key| {
        if index > after {
            bars.push(PrefixBarVm {
                kind,
                x: columns.right(after),
                width: columns.right(index) - columns.right(after) - CELL_GAP,
                title: context.fill(key, args![index]),
            });
        }
    };
    // A running leader has quorum dots in place of this bar.
    if !node.up || node.role != StateType::Leader {
        let actual = context.last_unknowingly_committed_index(node);
        add(
            CommittedElsewhere,
            node.log.committed,
            actual,
            keys::PICTURE_RAIL_UNKNOWN,
        );
    }
    add(
        Committed,
        0,
        node.log.committed,
        keys::PICTURE_RAIL_COMMITTED,
    );
    add(Applied, 0, node.log.machine, keys::PICTURE_RAIL_APPLIED);
    bars
}
