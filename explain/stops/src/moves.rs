//! Finds the moves of the markers that a view draws.

use crate::shown::Shown;
use cluster::Cluster;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::HostStage;
use narration::format::Depth;
use narration::{Move, Stage};
use raft_core::{Entry, Index, NodeId};

/// Returns the moves in a step. A node that has crashed in it has none.
pub(crate) fn of_step(cluster: &Cluster, events: &[Event], shown: Shown) -> Vec<Move> {
    let mut moves = Vec::new();
    let mut add = |stage, node, (first, last)| {
        if first <= last && cluster.raft(node).is_some() {
            moves.push(Move { stage, node, entries: (first, last) });
        }
    };
    for event in events {
        match *event {
            Event::Log(LogEvent::Appended { node, first, last }) => {
                add(Stage::Appended, node, (first, last));
            }
            Event::Log(LogEvent::Committed { node, from, to }) => {
                add(Stage::Committed, node, (from + 1, to));
            }
            Event::Node(NodeEvent::StageDone { node, stage, ref work }) => {
                match (shown.depth, stage, work.entries) {
                    (depth, HostStage::WalSync, Some(it)) if depth == Depth::Paper || shown.wal => {
                        add(Stage::Persisted, node, it)
                    }
                    (Depth::Paper, HostStage::Apply, Some(it)) => add(Stage::Executed, node, it),
                    (Depth::Etcd, HostStage::StorageAppend, Some(it)) => {
                        add(Stage::Stored, node, it)
                    }
                    (Depth::Etcd, HostStage::Advance | HostStage::Respond, _) => {
                        let before = cluster.markers_before_stage(node);
                        if let Some(((offset, applied), raft)) = before.zip(cluster.raft(node)) {
                            add(Stage::Stable, node, (offset, raft.log().unstable().offset() - 1));
                            add(Stage::Applied, node, (applied + 1, raft.log().applied()));
                        }
                    }
                    _ => {}
                }
            }
            _ => {}
        }
    }
    moves
}

/// Returns whether some entries of a node's log are more than no-ops. Compacted ones count.
pub(crate) fn has_write(cluster: &Cluster, node: NodeId, (first, last): (Index, Index)) -> bool {
    (first..=last).any(|index| cluster.entry(node, index).is_none_or(is_write))
}

pub(crate) fn is_write(entry: &Entry) -> bool {
    !entry.data.is_empty() || !matches!(entry.conf_change(), Ok(None))
}
