//! Headline rules for entries whose leader is gone: whether they are safe, and that they survive.

use super::clients;
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use crate::{namesakes, set};
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{EntryView, HostStage, NodeView};
use i18n::keys::*;
use raft_core::{Index, NodeId};
use status::voters;
use timeline::lab::Lab;

/// Describes the fsync that puts an entry on a quorum while there is no leader to count it.
pub(super) fn quorum_without_leader(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone { node, stage: HostStage::WalSync, work }) = event else {
        return None;
    };
    let (first, last) = work.entries?;
    if !step.leaders().is_empty() || !step.lab.is_interactive() || !has_one_configuration(step) {
        return None;
    }
    let view = step.node(*node)?;
    let completes_quorum = |entry: &EntryView| {
        let mut holders = step.durable_holders(entry);
        let is_quorum = step.count_voters(view, &holders).is_quorum;
        holders.retain(|id| id != node);
        is_quorum && !step.count_voters(view, &holders).is_quorum
    };
    let mut entries = step.lab.entries(*node, first..=last);
    entries.retain(|it| !step.is_committed(it) && completes_quorum(it));
    let entry = entries.last()?.clone();
    let holders = step.durable_holders(&entry);
    let draft = |headline, entries: Vec<_>| {
        let args = typed_args![
            node,
            entry_count = entries.len(),
            value = Arg::Entries(entries),
            index = entry.index
        ];
        Draft::new(headline, args).with_count(step.count_voters(view, &holders))
    };
    if has_quorum_in_term(step, view, &entry) {
        return Some(draft(TOLD_SAFE_WITHOUT_LEADER, entries).reason(TOLD_COMMITTED_WHY));
    }
    let counted = draft(TOLD_ON_MAJORITY, vec![entry.clone()]);
    Some(match rival(step, &entry) {
        Some(candidate) => {
            counted.with_args(typed_args![candidate]).reason(TOLD_CAN_BE_OVERWRITTEN)
        }
        None => counted.reason(TOLD_LATE_COPIES),
    })
}

/// Returns the last of the entries that `node` has just fsynced which is committed in the paper's
/// sense, whether or not any node knows that.
pub fn last_committed_by_fsync(
    lab: &Lab,
    node: NodeId,
    (first, last): (Index, Index),
) -> Option<Index> {
    let step = &StepContext::for_logs(lab);
    let view = step.node(node)?;
    let is_safe = |entry: &&EntryView| {
        step.is_committed(entry)
            || has_quorum_in_term(step, view, entry)
                && step.guarantees_hold()
                && has_one_configuration(step)
    };
    Some(lab.entries(node, first..=last).iter().rfind(is_safe)?.index)
}

/// A node in a later term might have voted for a log without the entry before it got its copy.
fn has_quorum_in_term(step: &StepContext, observer: &NodeView, entry: &EntryView) -> bool {
    let holders = step.durable_holders(entry);
    let in_term = step.node_ids_where(&|it| it.term == entry.term && holders.contains(&it.id));
    step.count_voters(observer, &in_term).is_quorum
}

/// Returns whether all nodes have the same voters, and no entry is going to change them.
fn has_one_configuration(step: &StepContext) -> bool {
    step.nodes.iter().all(|node| {
        let unapplied = step.lab.entries(node.id, node.log.machine + 1..=node.log.last);
        node.config == step.nodes[0].config && !unapplied.iter().any(|entry| entry.conf_change)
    })
}

/// Returns a voter that lacks `entry`, but whose log is up to date enough for a quorum of votes.
fn rival(step: &StepContext, entry: &EntryView) -> Option<NodeId> {
    let end = |node: &NodeView| (node.log.last_term, node.log.last);
    let can_win = |node: &&NodeView| {
        let votes = step.node_ids_where(&|voter| end(voter) <= end(node));
        voters(node).contains(&node.id) && step.count_voters(node, &votes).is_quorum
    };
    let mut lacking = step.nodes.iter().filter(|it| step.durability_on(it, entry).is_none());
    lacking.find(can_win).map(|node| node.id)
}

/// Describes a leader's commit that includes or directly follows the writes of other leaders.
pub(super) fn inherited_entries_committed(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Committed { node, from, to }) = event else {
        return None;
    };
    let leader = step.leaders().into_iter().find(|leader| leader.id == *node)?;
    let cluster = step.lab.cluster()?;
    let is_old_write = |entry: &EntryView| entry.term < leader.term && Arg::has_client_data(entry);
    let mut writes = step.lab.entries(*node, *from..=*to);
    writes.retain(is_old_write);
    let is_own =
        |it: &EntryView| cluster.checker().ledger().leader_of(it.term).is_none_or(|id| id == *node);
    let writes = writes.rsplit(is_own).next()?;
    let (first, last) = writes.first().zip(writes.last())?;
    let args = typed_args![
        value = Arg::Entries(writes.to_vec()),
        leader = node,
        earlier_term = last.term,
        term = leader.term,
        last = to
    ];
    let mut draft = Draft::new(TOLD_SURVIVED, args).at(&[*to]).reason(TOLD_SURVIVED_WHY);
    if writes.len() > 1 {
        let mut names = Vec::from_iter(writes.iter().map(Arg::entry));
        if step.is_rendered && names.len() <= set::MAX_LISTED {
            names.iter_mut().for_each(|name| namesakes::qualify(step, TOLD_SURVIVED, name));
        }
        draft = draft.with_args(typed_args![values = Arg::Set(names)]);
    }
    // Otherwise it would seem that only the named writes have survived.
    let mut earlier = (1..first.index).rev().map(|index| step.entry_at(*node, index));
    let has_earlier_write = earlier.any(|entry| entry.is_none_or(|it| Arg::has_client_data(&it)));
    let draft = draft.reason_if(has_earlier_write, TOLD_EARLIER_SURVIVED);
    let draft = clients::with_abandoned_writes(step, draft, leader, from + 1..=*to);
    // The fsync explains nothing in a run in which no node has lost its memory.
    let has_crashed = |node: &NodeView| cluster.replay(node.id).is_some();
    Some(draft.reason_if(step.nodes.iter().any(has_crashed), TOLD_SURVIVES_CRASHES))
}
