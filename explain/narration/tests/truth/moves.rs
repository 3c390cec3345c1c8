//! Judges the sentences that say which markers have moved, on one node or on several.

use crate::audit::Report;
use crate::judge::{Judge, Verdict};
use crate::oracle::Oracle;
use crate::sets;
use cluster::event::{Event, NodeEvent};
use cluster::view::{HostStage, LogView};
use i18n::keys::*;
use raft_core::{Index, NodeId};
use std::ops::RangeInclusive;

type Marker = fn(&LogView) -> Index;

/// The headlines about a marker, each with the last index that the marker has passed.
const MARKERS: [(Key, Marker); 5] = [
    (TOLD_LEAVES_UNSTABLE, |log| log.unstable_offset.saturating_sub(1)),
    (TOLD_KNOWS, |log| log.committed),
    (TOLD_LEARNS, |log| log.committed),
    (TOLD_APPLIES, |log| log.machine),
    (TOLD_MOVES_APPLIED, |log| log.applied),
];

/// The headlines about a write, which can replace entries without moving the end of the log.
const WRITES: [(Key, HostStage); 2] =
    [(TOLD_ON_DISK, HostStage::WalSync), (TOLD_IN_STORAGE, HostStage::StorageAppend)];

/// The entries of which each of those headlines is true in one step, by node.
pub(crate) struct Moves(Vec<(Key, NodeId, RangeInclusive<Index>)>);

impl Moves {
    /// Compares the states before and after the oracle's last step.
    pub(crate) fn of_step(oracle: &Oracle) -> Self {
        let mut moves = Vec::new();
        for node in &oracle.nodes {
            let before = oracle.node_before(node.id).unwrap_or(node);
            moves.extend(
                MARKERS.map(|(key, at)| (key, node.id, at(&before.log) + 1..=at(&node.log))),
            );
        }
        for event in &oracle.events {
            if let Event::Node(NodeEvent::StageDone { node, stage, work }) = event
                && let Some((key, _)) = WRITES.iter().find(|(_, it)| it == stage)
            {
                moves.extend(work.entries.map(|(first, last)| (*key, *node, first..=last)));
            }
        }
        Moves(moves)
    }
}

pub(crate) fn is_about_moves(report: &Report) -> bool {
    let mut headlines = MARKERS.iter().map(|it| it.0).chain(WRITES.iter().map(|it| it.0));
    headlines.any(|key| key == report.sentences[0])
}

/// Returns whether each entry that `report` names has moved on each of its nodes in these `steps`.
pub(crate) fn are_told_truly(oracle: &Oracle, report: &Report, steps: &[&Moves]) -> bool {
    let (headline, value) = (report.sentences[0], report.arg("value").unwrap_or_default());
    let is_true_of = |node: NodeId| {
        let has_moved = |index: Index| {
            let mut moves = steps.iter().flat_map(|step| &step.0);
            moves.any(|(key, id, entries)| {
                (*key, *id) == (headline, node) && entries.contains(&index)
            })
        };
        if value.starts_with("entr") {
            return sets::numbers(value).into_iter().all(has_moved);
        }
        oracle
            .entries_named(value)
            .into_iter()
            .any(|it| has_moved(it.0) && oracle.has_entry(node, it))
    };
    // The judge knows the other headlines only as those of a single step.
    let is_known = [TOLD_LEAVES_UNSTABLE, TOLD_MOVES_APPLIED].contains(&headline);
    let judge = Judge::new(oracle, &report.args);
    sets::numbers(report.arg("node").unwrap_or("n0")).into_iter().all(is_true_of)
        && (!is_known || report.sentences.iter().all(|it| judge.verdict(*it) == Verdict::True))
}
