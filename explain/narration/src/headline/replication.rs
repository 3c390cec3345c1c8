//! Headline rules for the replication of an entry, from the leader's memory to the followers'
//! disks.

use super::action::{Action, logged};
use super::{commits, progress, repair};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format::Depth;
use crate::step_context::StepContext;
use crate::subject::message_of;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::rule::Rule;
use cluster::view::{HostStage, MessageView, NodeView};
use i18n::keys::*;
use raft_core::{Index, Message, MessageType, NodeId, RaftEvent, StateType};
use std::collections::BTreeSet;

/// Describes a node that takes entries from a `Ready`, writes them to its WAL, fsyncs them, or
/// appends them to `Storage`.
pub(super) fn storage_stage_done(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone { node, stage, work }) = event else {
        return None;
    };
    let (view, range) = (step.node(*node)?, work.entries?);
    let value = Arg::entry_range(step, *node, range);
    let args = typed_args![node, value];
    let sends_first = view.host.is_async() || view.host.stage == Some(HostStage::Send);
    let messages_wait = work.messages > 0 && !sends_first;
    Some(match stage {
        HostStage::TakeReady => Draft::new(TOLD_READY, args)
            .with_args(typed_args![count = work.messages])
            .reason_if(messages_wait, TOLD_READY_WHY)
            .suggest_step(TOLD_FORWARD),
        HostStage::WalSave => {
            Draft::new(TOLD_WRITTEN, args).reason(TOLD_WRITTEN_WHY).suggest(TOLD_WRITTEN_NEXT)
        }
        HostStage::WalSync => {
            let entry = step.entry_at(*node, range.1)?;
            let holders = step.durable_holders(&entry);
            let is_leader = view.role == StateType::Leader;
            let headline = if !is_leader && holds_acknowledgement(step, *node) {
                TOLD_ON_DISK_FOLLOWER
            } else {
                TOLD_ON_DISK
            };
            let draft = Draft::new(headline, args).suggest_step(TOLD_FORWARD);
            // The current configuration might not be the one that committed the entry.
            if step.is_committed(&entry) {
                let reasons = [TOLD_ALREADY_COMMITTED, TOLD_ALREADY_ON_QUORUM];
                return Some(draft.first_true_reason(&reasons));
            }
            let counter = step.best_informed_node()?;
            let draft = draft
                .with_args(typed_args![index = entry.index])
                .with_count(step.count_voters(counter, &holders));
            let is_learner = counter.config.learners.contains(node);
            let draft = if is_leader {
                draft.first_true_reason(&[TOLD_ON_DISK_LEADER, TOLD_COUNT_DISKS])
            } else {
                draft.reason_if(is_learner, TOLD_LEARNER_COPY).reason(TOLD_COUNT_DISKS)
            };
            match step.leaders().first() {
                Some(leader) if step.durability_on(leader, &entry).is_some() => {
                    let draft = commits::with_own_fsync(step, draft, leader, &entry);
                    commits::with_own_term_rule(draft, leader, &entry)
                }
                _ => draft,
            }
        }
        HostStage::StorageAppend if step.depth == Depth::Etcd => {
            // The log might have replaced the entries since the `Ready` was taken.
            let storage = step.lab.cluster().and(step.lab.storage(*node))?;
            if !storage.stale.is_empty() || view.log.first > range.0 {
                return None;
            }
            Draft::new(TOLD_IN_STORAGE, args).reason(TOLD_IN_STORAGE_WHY).suggest_step(TOLD_FORWARD)
        }
        _ => return None,
    })
}

/// Returns whether the host of `node` has kept an acknowledgement back until its fsync. The rule
/// alone does not show that, because it might have been off when the host took the `Ready`.
fn holds_acknowledgement(step: &StepContext, node: NodeId) -> bool {
    let is_acknowledgement = |message: &Message| {
        message.msg_type == MessageType::MsgAppResp && !message.reject && message.to != node
    };
    let cluster = step.lab.cluster();
    step.lab.rules().holds(Rule::PersistBeforeSend)
        && cluster.is_none_or(|cluster| cluster.taken_messages(node).any(is_acknowledgement))
}

/// The consecutive entries that a leader sends to one follower in a step.
#[derive(PartialEq)]
struct Batch {
    last: Index,
    messages: usize,
    held_back: Option<(Index, Index)>,
}

/// Describes a leader that sends entries to followers. Consecutive messages share a report, and so
/// do followers for which it would be the same. A probe has its own report.
pub(super) fn entries_sent(step: &StepContext, event: &Event) -> Option<Draft> {
    let append = |event: &Event| match event {
        Event::Network(NetworkEvent::Sent { message })
            if message.kind == MessageType::MsgApp && !repair::is_probe(step, message) =>
        {
            Some(((message.from, message.term), message.to, message.entries?))
        }
        _ => None,
    };
    let (sender @ (from, term), to, own) = append(event)?;
    let appends = step.events.iter().filter_map(append);
    let appends = Vec::from_iter(appends.filter(|it| it.0 == sender));
    // Returns the entries that `to` gets without a gap, from the first entry of this message on.
    let batch_for = |to: NodeId| {
        let (mut last, mut messages) = (own.0 - 1, 0);
        for &(_, receiver, (start, end)) in &appends {
            if receiver == to && start == last + 1 {
                last = end;
                messages += 1;
            }
        }
        let held_back = progress::held_back(step, from, to).filter(|(first, _)| *first > last);
        Batch { last, messages, held_back }
    };
    let batch = batch_for(to);
    // A membership change can add a node that does not exist, so the receivers are not looked up.
    let mut others = BTreeSet::from_iter(appends.iter().map(|it| it.1));
    others.retain(|id| batch_for(*id) == batch);
    let is_included = |event: &Event| {
        append(event).is_some_and(|(by, to, (first, last))| {
            by == sender && others.contains(&to) && own.0 <= first && last <= batch.last
        })
    };
    // While the message waited for an fsync, a later leader might have replaced its entries.
    let value = if step.node(from).is_some_and(|node| node.term > term) {
        Arg::Indexes(own.0, batch.last)
    } else {
        Arg::entry_range(step, from, (own.0, batch.last))
    };
    let is_before_own_fsync = step.node(from).is_some_and(|node| {
        let is_leader = node.role == StateType::Leader && node.term == term;
        is_leader
            && node.host.is_server()
            && node.host.stage == Some(HostStage::WalSave)
            && node.host.wal_synced < batch.last
    });
    let receivers = Vec::from_iter(others.iter().copied());
    let args = typed_args![leader = from, value, others = receivers, count = batch.messages];
    let mut draft = Draft::new(TOLD_SENDS, args)
        .with_receivers(others.len())
        .covering(step, &is_included)
        .reason_if(batch.messages > 1, TOLD_SENDS_SEVERAL)
        .reason(TOLD_SENDS_DUPLICATE)
        .reason_if(is_before_own_fsync, TOLD_SENDS_BEFORE_FSYNC);
    if step.is_rendered {
        // The headline says that the entries are sent, so it is about a copy that was not lost.
        let in_flight = step.lab.messages();
        let mut copies = step.events.iter().filter(|it| is_included(it)).filter_map(message_of);
        let survivor = copies.find(|copy| in_flight.iter().any(|it| it.id == copy.id));
        draft.subject.message = survivor.map(|it| it.id);
    }
    Some(progress::with_full_window(step, draft, from, batch.held_back).suggest_step(TOLD_FORWARD))
}

/// Describes a follower that catches up. Its append matters more than the commit index that the
/// same message brings.
pub(super) fn committed_entries_appended(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Appended { node, first, .. }) = event else {
        return None;
    };
    let view = step.node(*node)?;
    if view.role == StateType::Leader || view.log.committed < *first {
        return None;
    }
    entries_appended(step, event)
}

/// Describes a node that appends entries to its log in memory.
pub(super) fn entries_appended(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Appended { node, first, last }) = event else {
        return None;
    };
    let value = Arg::entry_range(step, *node, (*first, *last));
    let draft = Draft::new(TOLD_IN_MEMORY, typed_args![node, value]);
    let draft = commits::with_lower_commit(step, draft, Action::containing(step, event), *node);
    Some(
        draft
            .reason_if(step.node(*node)?.role != StateType::Leader, TOLD_IN_MEMORY_WHY)
            .suggest_step(TOLD_FORWARD),
    )
}

/// Describes a leader whose `Match` for a follower advances.
pub(super) fn entry_acknowledged(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::ProgressChanged { leader, follower, before, after }) = event else {
        return None;
    };
    if leader == follower || after.matched <= before.matched {
        return None;
    }
    let view = step.node(*leader)?;
    let acknowledged = acknowledgers(view, after.matched);
    let value = Arg::entry_at(step, *leader, after.matched);
    let args = typed_args![leader, node = follower, value];
    let draft = Draft::new(TOLD_CONFIRMED, args).with_count(step.count_voters(view, &acknowledged));
    if after.matched <= view.log.committed {
        return Some(draft);
    }
    let is_learner = view.config.learners.contains(follower);
    let draft = draft.reason_if(is_learner, TOLD_LEARNER_COPY).reason(TOLD_CONFIRMED_WHY);
    Some(commits::with_own_term_rule(draft, view, &step.entry_at(*leader, after.matched)?))
}

/// Returns the members whose `Match` has reached `index` in the view of `leader`.
pub(super) fn acknowledgers(leader: &NodeView, index: Index) -> Vec<NodeId> {
    let rows = leader.progress.iter().filter(|row| row.matched >= index);
    rows.map(|row| row.follower).collect()
}

/// Describes a follower that acknowledges an entry which a crash can still lose.
pub(super) fn early_acknowledgement(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Sent { message }) = event else {
        return None;
    };
    let is_acknowledgement = message.kind == MessageType::MsgAppResp && !message.reject;
    if !is_acknowledgement {
        return None;
    }
    let entry = step.entry_at(message.from, message.index)?;
    (entry.term <= message.term).then(|| {
        let args = typed_args![node = message.from, value = Arg::entry(&entry)];
        Draft::new(TOLD_EARLY_ACKNOWLEDGEMENT, args)
    })
}

/// Describes a node that ignores the response to an asynchronous write from an earlier term.
pub(super) fn old_write_ignored(_: &StepContext, event: &Event) -> Option<Draft> {
    let RaftEvent::LowerTermAppendIgnored { id, term, msg_term, .. } = *logged(event)? else {
        return None;
    };
    let args = typed_args![node = id, term, earlier_term = msg_term];
    Some(Draft::new(TOLD_OLD_WRITE, args).reason(TOLD_OLD_WRITE_WHY))
}

/// Returns whether a `MsgApp` from `leader` to `follower`, or its response, is yet to be handled.
pub(super) fn has_append_in_progress(
    step: &StepContext,
    leader: &NodeView,
    follower: &NodeView,
) -> bool {
    let is_append = |it: &MessageView| {
        let link = (it.kind, it.from, it.to);
        link == (MessageType::MsgApp, leader.id, follower.id)
            || link == (MessageType::MsgAppResp, follower.id, leader.id)
    };
    let waiting = [&leader.host.inbox, &follower.host.outbox];
    step.lab.messages().iter().chain(waiting.into_iter().flatten()).any(is_append)
}
