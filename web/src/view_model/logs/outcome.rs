//! The effect of this step on a log: changed cells, a rejection and its consequence, removed entries.

use super::columns::Columns;
use super::lane::value_text;
use super::{Frame, GhostVm, GhostsVm, RejectionVm, SearchVm};
use crate::i18n::args;
use crate::view_model::mark::hue;
use crate::view_model::moment::Moment;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, MessageView, NodeView};
use raft_core::{Index, MessageType, NodeId};

/// Whether an entry was added or changed its durability in this step.
pub(super) fn cell_changed(moment: &Moment, at: NodeId, index: Index) -> bool {
    let mut changed = moment.events.iter().filter_map(|event| match event {
        Event::Log(LogEvent::Appended { node, first, last }) if *node == at => {
            Some((*first, *last))
        }
        Event::Node(NodeEvent::StageDone {
            node,
            stage: HostStage::WalSave | HostStage::WalSync | HostStage::StorageAppend,
            work,
        }) if *node == at => work.entries,
        _ => None,
    });
    changed.any(|(first, last)| (first..=last).contains(&index))
}

/// The index that a rejection of this step compared; its column is highlighted in all lanes.
pub(super) fn compared(moment: &Moment) -> Option<Index> {
    moment.log_events().rev().find_map(|event| match event {
        LogEvent::AppRejected { index, .. } => Some(*index),
        LogEvent::RejectHandled {
            rejected,
            stale: false,
            ..
        } => Some(*rejected),
        _ => None,
    })
}

/// The rejection at a follower's log, from the follower's answer until the leader has moved Next.
pub(super) fn rejection(
    moment: &Moment,
    node: &NodeView,
    columns: &Columns,
) -> Option<RejectionVm> {
    handled(moment, node.id, columns)
        .or_else(|| refused(moment, node.id, columns))
        .or_else(|| in_flight(moment, node, columns))
}

fn column(columns: &Columns, index: Index) -> (i32, i32) {
    let left = columns.left(index);
    (left, (columns.right(index) - left).max(8))
}

/// The compared terms: `3, not 6`.
fn mismatch(moment: &Moment, own: Option<u64>, leader: u64) -> String {
    match own {
        Some(own) => moment.fill("picture.reject.term", args![own, leader]),
        None => moment.text("picture.reject.missing"),
    }
}

fn refused(moment: &Moment, at: NodeId, columns: &Columns) -> Option<RejectionVm> {
    moment.log_events().rev().find_map(|event| match event {
        LogEvent::AppRejected {
            follower,
            index,
            leader_term,
            follower_term,
            ..
        } if *follower == at => Some(RejectionVm {
            compared: column(columns, *index),
            in_flight: false,
            arc: None,
            text: mismatch(moment, *follower_term, *leader_term),
        }),
        _ => None,
    })
}

fn handled(moment: &Moment, at: NodeId, columns: &Columns) -> Option<RejectionVm> {
    moment.log_events().rev().find_map(|event| match *event {
        LogEvent::RejectHandled {
            leader,
            follower,
            rejected,
            next_before,
            next_after,
            stale: false,
            ..
        } if follower == at => {
            let (from, to) = (columns.centre(next_before), columns.centre(next_after));
            let leader_term = moment.term_at(leader, rejected).unwrap_or(0);
            Some(RejectionVm {
                compared: column(columns, rejected),
                in_flight: false,
                arc: (from != to).then_some((from, to)),
                text: mismatch(moment, moment.term_at(at, rejected), leader_term),
            })
        }
        _ => None,
    })
}

/// A rejection that is in the outbox or in flight: its compared index stays marked.
fn in_flight(moment: &Moment, node: &NodeView, columns: &Columns) -> Option<RejectionVm> {
    // Only the rejection of this step is drawn, if there is one.
    if moment.log_events().any(|event| {
        matches!(
            event,
            LogEvent::AppRejected { .. } | LogEvent::RejectHandled { .. }
        )
    }) {
        return None;
    }
    let mut messages = moment.messages.iter().chain(&node.host.outbox);
    let is_rejection = |message: &&MessageView| {
        message.from == node.id && message.kind == MessageType::MsgAppResp && message.reject
    };
    let message = messages.rfind(is_rejection)?;
    Some(RejectionVm {
        compared: column(columns, message.index),
        in_flight: true,
        arc: None,
        text: String::new(),
    })
}

/// The range that a leader searched in its own log after a hint with a term (`RaftLog::find_conflict_by_term`).
pub(super) fn search(moment: &Moment, node: &NodeView, columns: &Columns) -> Option<SearchVm> {
    moment.log_events().rev().find_map(|event| match event {
        LogEvent::RejectHandled {
            leader,
            hint,
            hint_term,
            search,
            stale: false,
            ..
        } if *leader == node.id && *hint_term > 0 && 0 < *search && search < hint => {
            Some(SearchVm {
                from: column(columns, *hint),
                to: column(columns, *search),
                text: moment.fill("picture.reject.search", args![leader, term = hint_term]),
            })
        }
        _ => None,
    })
}

/// Entries that were removed in this step.
pub(super) fn ghosts(
    moment: &Moment,
    node: &NodeView,
    columns: &Columns,
    frame: &Frame,
) -> Option<GhostsVm> {
    let removed = moment.log_events().find_map(|event| match event {
        LogEvent::Truncated {
            node: at, removed, ..
        } if *at == node.id => Some(removed),
        _ => None,
    })?;
    let first = removed.first()?.index;
    let visible = removed.iter().filter(|cell| columns.shows(cell.index));
    Some(GhostsVm {
        replaced: node.log.last >= first,
        cells: visible
            .map(|cell| GhostVm {
                x: columns.left(cell.index),
                term: cell.term.to_string(),
                hue: hue(cell.term),
                text: value_text(cell, columns, frame),
            })
            .collect(),
    })
}
