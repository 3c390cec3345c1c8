//! Recognizes Figure 8 of the Raft paper in any run, and checks that the narration does too.

use crate::audit::Report;
use crate::oracle::{EntryId, Oracle};
use cluster::event::{Event, LogEvent, NodeEvent, TruncateReason};
use cluster::view::{Durability, HostStage};
use raft_core::NodeId;

/// Describes each part of the figure that the last step has, but that no report tells.
pub(crate) fn omissions(oracle: &Oracle, reports: &[Report]) -> Vec<String> {
    let due = oracle.events.iter().filter_map(|event| match event {
        _ if !oracle.is_unmodified || !oracle.lab.is_interactive() => None,
        Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, work }) => {
            let (first, last) = work.entries?;
            let mut entries = (first..=last).filter_map(|index| oracle.entry_at(*node, index));
            entries
                .any(|it| !it.conf_change && reaches_majority(oracle, *node, (it.index, it.term)))
                .then_some("is on a majority")
        }
        Event::Log(LogEvent::Truncated {
            node,
            removed,
            reason: TruncateReason::Conflict { .. },
        }) => {
            let first = removed.first()?;
            let had_it = |id| {
                let has_own_copy = id == *node && first.durability == Durability::Stored;
                has_own_copy || oracle.has_persisted(id, (first.index, first.term))
            };
            oracle.is_quorum(oracle.config(), had_it).then_some("was on a majority")
        }
        _ => None,
    });
    let untold = due.filter(|words| !reports.iter().any(|it| it.text.contains(words)));
    untold.map(|words| format!("Figure 8: no report says that an entry {words}")).collect()
}

/// Returns whether the copy on `node` completes a majority for an entry that the leader has
/// inherited, and that is not committed.
fn reaches_majority(oracle: &Oracle, node: NodeId, entry: EntryId) -> bool {
    let has_it = |id| oracle.has_persisted(id, entry);
    oracle.leader().is_some_and(|leader| {
        entry.1 < leader.term
            && oracle.has_entry(leader.id, entry)
            && !oracle.is_committed(entry)
            && oracle.is_quorum(&leader.config, has_it)
            && !oracle.is_quorum(&leader.config, |id| id != node && has_it(id))
    })
}
