//! The effects of the current step on a log: changed cells, rejections and removed entries.

use super::columns::Columns;
use super::lane::truncated_value;
use super::{ArcVm, Extent, Geometry, RejectionVm, RemovedEntriesVm, RemovedEntryVm, SearchVm};
use crate::i18n::{args, keys};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::style::hue;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, MessageView, NodeView};
use raft_core::{Index, MessageType, NodeId};

/// The minimum width of the outline around an index, which might be in a folded range.
const MIN_OUTLINE_WIDTH: i32 = 8;

/// Returns whether an entry was appended or changed its durability in this step.
pub(super) fn cell_changed(context: &DiagramContext, node_id: NodeId, index: Index) -> bool {
    let mut changed = context.events.iter().filter_map(|event| match event {
        Event::Log(LogEvent::Appended { node, first, last }) if *node == node_id => {
            Some((*first, *last))
        }
        Event::Node(NodeEvent::StageDone {
            node,
            stage: HostStage::WalSave | HostStage::WalSync | HostStage::StorageAppend,
            work,
        }) if *node == node_id => work.entries,
        _ => None,
    });
    changed.any(|(first, last)| (first..=last).contains(&index))
}

/// Returns the index that a rejection compared in this step. Its column is highlighted in all
/// lanes.
pub(super) fn compared_index(context: &DiagramContext) -> Option<Index> {
    context.log_events().rev().find_map(|event| match event {
        LogEvent::AppRejected { index, .. } => Some(*index),
        LogEvent::RejectHandled {
            rejected,
            stale: false,
            ..
        } => Some(*rejected),
        _ => None,
    })
}

/// Returns the rejection to draw in a follower's lane. It is shown from the step in which the
/// follower rejects an append to the step in which the leader lowers Next.
pub(super) fn rejection(
    context: &DiagramContext,
    node: &NodeView,
    columns: &Columns,
) -> Option<RejectionVm> {
    handled_by_leader(context, node.id, columns)
        .or_else(|| rejected_by_follower(context, node.id, columns))
        .or_else(|| rejection_in_flight(context, node, columns))
}

/// Returns the horizontal extent of an index, at least [`MIN_OUTLINE_WIDTH`] wide.
fn column_extent(columns: &Columns, index: Index) -> Extent {
    let left = columns.left(index);
    Extent {
        x: left,
        width: (columns.right(index) - left).max(MIN_OUTLINE_WIDTH),
    }
}

/// Describes the compared terms, such as `3, not 6`. `own` is `None` if the follower has no entry
/// at the index.
fn describe_mismatch(context: &DiagramContext, own: Option<u64>, leader: u64) -> String {
    match own {
        Some(own) => context.fill(keys::PICTURE_REJECT_TERM, args![own, leader]),
        None => context.text(keys::PICTURE_REJECT_MISSING),
    }
}

/// Returns the rejection that the follower `node_id` issued in this step.
fn rejected_by_follower(
    context: &DiagramContext,
    node_id: NodeId,
    columns: &Columns,
) -> Option<RejectionVm> {
    context.log_events().rev().find_map(|event| match event {
        LogEvent::AppRejected {
            follower,
            index,
            leader_term,
            follower_term,
            ..
        } if *follower == node_id => Some(RejectionVm {
            compared: column_extent(columns, *index),
            in_flight: false,
            arc: None,
            text: describe_mismatch(context, *follower_term, *leader_term),
        }),
        _ => None,
    })
}

/// Returns the rejection from `node_id` that the leader handled in this step, with the move of
/// Next.
fn handled_by_leader(
    context: &DiagramContext,
    node_id: NodeId,
    columns: &Columns,
) -> Option<RejectionVm> {
    context.log_events().rev().find_map(|event| match *event {
        LogEvent::RejectHandled {
            leader,
            follower,
            rejected,
            next_before,
            next_after,
            stale: false,
            ..
        } if follower == node_id => {
            let (from, to) = (columns.centre(next_before), columns.centre(next_after));
            let leader_term = context.term_at(leader, rejected).unwrap_or(0);
            Some(RejectionVm {
                compared: column_extent(columns, rejected),
                in_flight: false,
                arc: (from != to).then_some(ArcVm { from, to }),
                text: describe_mismatch(context, context.term_at(node_id, rejected), leader_term),
            })
        }
        _ => None,
    })
}

/// Returns a rejection from `node` that is still in its outbox or in flight. Returns `None` if any
/// node issued or handled a rejection in this step.
fn rejection_in_flight(
    context: &DiagramContext,
    node: &NodeView,
    columns: &Columns,
) -> Option<RejectionVm> {
    // If this step has its own rejection, only that one is drawn.
    if context.log_events().any(|event| {
        matches!(
            event,
            LogEvent::AppRejected { .. } | LogEvent::RejectHandled { .. }
        )
    }) {
        return None;
    }
    let mut messages = context.messages.iter().chain(&node.host.outbox);
    let is_rejection = |message: &&MessageView| {
        message.from == node.id && message.kind == MessageType::MsgAppResp && message.reject
    };
    let message = messages.rfind(is_rejection)?;
    Some(RejectionVm {
        compared: column_extent(columns, message.index),
        in_flight: true,
        arc: None,
        text: String::new(),
    })
}

/// Returns the range of its own log that a leader searched after it received a hint with a term
/// (`RaftLog::find_conflict_by_term`).
pub(super) fn search(
    context: &DiagramContext,
    node: &NodeView,
    columns: &Columns,
) -> Option<SearchVm> {
    context.log_events().rev().find_map(|event| match event {
        LogEvent::RejectHandled {
            leader,
            hint,
            hint_term,
            search,
            stale: false,
            ..
        } if *leader == node.id && *hint_term > 0 && 0 < *search && search < hint => {
            Some(SearchVm {
                from: column_extent(columns, *hint),
                to: column_extent(columns, *search),
                text: context.fill(keys::PICTURE_REJECT_SEARCH, args![leader, term = hint_term]),
            })
        }
        _ => None,
    })
}

/// Returns the entries that were removed from a node's log in this step.
pub(super) fn removed_entries(
    context: &DiagramContext,
    node: &NodeView,
    columns: &Columns,
    geometry: &Geometry,
) -> Option<RemovedEntriesVm> {
    let removed = context.log_events().find_map(|event| match event {
        LogEvent::Truncated {
            node: node_id,
            removed,
            ..
        } if *node_id == node.id => Some(removed),
        _ => None,
    })?;
    let first = removed.first()?.index;
    let visible = removed.iter().filter(|cell| columns.shows(cell.index));
    Some(RemovedEntriesVm {
        replaced: node.log.last >= first,
        cells: visible
            .map(|cell| RemovedEntryVm {
                x: columns.left(cell.index),
                term: cell.term.to_string(),
                hue: hue(cell.term),
                text: truncated_value(cell, columns, geometry),
            })
            .collect(),
    })
}
