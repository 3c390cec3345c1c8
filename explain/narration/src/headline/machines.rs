//! Headline rules for faults of a process or its disk.

use super::action::Action;
use super::order::Rank;
use super::{restarts, vocabulary, votes};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format::Depth;
use crate::report::Report;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::event::{StateAtCrash, TruncateReason};
use cluster::view::{Durability, EntryView, NodeView};
use i18n::keys::*;
use raft_core::{MessageType, NodeId, StateType};

/// Describes a node that crashes, panics, restarts, pauses or resumes, or whose disk fails.
pub(super) fn node_fault(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Machine(fault) = event else {
        return None;
    };
    let node_draft = |node: &NodeId, headline| Draft::new(headline, typed_args![node]);
    Some(match fault {
        // The call that panics can first update the term, but that update is lost with the process.
        MachineEvent::Panicked { node, reason } => {
            let action = Action::containing(step, event);
            action.cover(panic_draft(step, action, *node, reason), votes::is_term_or_role_change)
        }
        MachineEvent::Crashed { node, was: before_crash, .. } => {
            with_lost_quorum(step, crash_draft(step, step.node(*node)?, before_crash))
        }
        MachineEvent::DiskLost { node } => with_risk(step, node_draft(node, TOLD_DISK_LOST))
            .covering(step, &is_recovery)
            .suggest(TOLD_DISK_LOST_NEXT),
        MachineEvent::Restarted { node, commit, .. } => {
            restarts::restart_draft(step, step.node(*node)?, *commit).covering(step, &is_recovery)
        }
        MachineEvent::DiskStalled { node, on: true } => {
            let is_synchronous =
                step.node(*node).is_some_and(|view| view.up && !view.host.is_async());
            node_draft(node, TOLD_STALLED)
                .reason(TOLD_STALLED_WHY)
                .reason_if(is_synchronous, TOLD_STALLED_BLOCKS)
                .reason_if(is_synchronous, TOLD_STALLED_SENDS_FIRST)
        }
        MachineEvent::ProcessPaused { node } => {
            node_draft(node, TOLD_PAUSED).reason(TOLD_PAUSED_WHY).reason(TOLD_PAUSED_LEADS)
        }
        MachineEvent::ProcessResumed { node, waiting } => node_draft(node, TOLD_RESUMED)
            .with_args(typed_args![count = waiting])
            .reason_if(*waiting > 0, TOLD_RESUMED_WHY),
        _ => return None,
    })
}

/// Explains each message from a node that is down, in the first of `reports` about its delivery.
/// Otherwise a crashed node would seem to be sending.
pub(super) fn note_crashed_senders(step: &StepContext, reports: &mut [(Rank, Report)]) {
    for (at, event) in step.events.iter().enumerate() {
        // In a trace, a node that is not running might not have recorded its start yet.
        if let Event::Network(NetworkEvent::Delivered { message }) = event
            && step.lab.recording().is_none()
        {
            let about_it = reports.iter_mut().filter(|((start, ..), _)| *start == at);
            if let Some((_, report)) = about_it.min_by_key(|(rank, _)| *rank) {
                let args = typed_args![sender = message.from];
                report.add_reason(step, TOLD_SENT_BEFORE_CRASH, args);
            }
        }
    }
}

/// Returns whether an event of a restart or a disk loss only shows the node taking on the state of
/// its disk.
fn is_recovery(event: &Event) -> bool {
    matches!(
        event,
        Event::Node(_) | Event::Log(_) | Event::Machine(MachineEvent::TornTailCut { .. })
    )
}

/// Adds whether the loss of a disk puts a committed entry at risk.
fn with_risk(step: &StepContext, draft: Draft) -> Draft {
    let index = step.lab.committed().unwrap_or(0);
    let last_committed = step.lab.committed_entry(index);
    let Some(((term, text), informed)) = last_committed.zip(step.best_informed_node()) else {
        return draft.reason(TOLD_DISK_GONE);
    };
    let holders = step.durable_holders(&EntryView {
        index,
        term,
        durability: Durability::Stored,
        text,
        conf_change: false,
    });
    if !step.count_voters(informed, &holders).is_quorum {
        return draft.reason(TOLD_DISK_LOST_WHY);
    }
    draft.with_args(typed_args![holders]).reason(TOLD_DISK_GONE).reason(TOLD_STILL_ON_QUORUM)
}

/// Describes a panic. A heartbeat causes one only if it commits an entry that the node has lost.
fn panic_draft(step: &StepContext, action: Action, node: NodeId, reason: &str) -> Draft {
    let draft = vocabulary::draft(step, TOLD_PANICKED, typed_args![node, reason])
        .reason(TOLD_PANICKED_WHY)
        .suggest(TOLD_RESTART_NEXT);
    match action.message_to(node) {
        Some(message) if message.kind == MessageType::MsgHeartbeat => draft
            .with_args(typed_args![leader = message.from, commit = message.commit])
            .reason(TOLD_COMMIT_BEYOND_LOG),
        _ => draft,
    }
}

/// Describes a crash, what the node loses in it, and what follows if it was the leader.
fn crash_draft(step: &StepContext, node: &NodeView, before_crash: &StateAtCrash) -> Draft {
    let lost = step.find_event(|event| match event {
        Event::Log(LogEvent::Truncated { removed, reason: TruncateReason::Crash, .. })
            if !removed.is_empty() =>
        {
            Some(removed)
        }
        _ => None,
    });
    let args = typed_args![node = node.id, last = node.log.last, term = before_crash.term];
    let draft = |headline| {
        Draft::new(headline, args).at(&[node.log.last]).covering(step, &|event| {
            matches!(event, Event::Log(LogEvent::Truncated { reason: TruncateReason::Crash, .. }))
        })
    };
    let cluster = step.lab.cluster();
    let snapshot = cluster.and_then(|cluster| cluster.snapshot_lost_in_crash(node.id));
    let (old_commit, commit) = (before_crash.commit, node.log.committed);
    // Only the etcd view shows the commit index of a node that is down.
    let lowers_commit = cluster.is_some() && step.depth == Depth::Etcd && commit < old_commit;
    let with_damage = |draft: Draft| {
        draft
            .with_args(typed_args![snapshot = snapshot.unwrap_or(0), old_commit, commit])
            .reason_if(snapshot.is_some(), TOLD_CRASH_SNAPSHOT)
            .reason_if(node.host.wal_torn, TOLD_CRASH_TEARS)
            .reason_if(lowers_commit, TOLD_COMMIT_NOT_SYNCED)
            .reason_if(lowers_commit, why_commit_is_lost(step, node, before_crash))
    };
    let was_leader = before_crash.role == StateType::Leader;
    let Some(lost) = lost else {
        // A trace records no fsyncs, so only the restart shows what the disk has.
        let is_trace = step.lab.recording().is_some();
        let draft = with_damage(if is_trace || node.host.wal_torn {
            Draft::new(TOLD_CRASHES, args).at(&[node.log.last])
        } else {
            draft(TOLD_CRASH_SAFE)
        });
        return match before_crash.role {
            StateType::Leader if step.nodes.len() == 1 => draft.first_reason(TOLD_CRASH_LED_ALONE),
            StateType::Leader => with_succession(step, node.id, draft.first_reason(TOLD_CRASH_LED)),
            _ if is_trace => draft,
            _ if (node.term, node.vote) == (before_crash.term, before_crash.vote) => {
                draft.reason(match (node.log.last, node.term) {
                    (0, 0) => TOLD_RESTARTED_EMPTY,
                    (0, _) => TOLD_CRASH_KEPT_TERM,
                    _ => TOLD_CRASH_KEPT,
                })
            }
            _ => draft.reason(TOLD_CRASH_FORGOT),
        };
    };
    let has_all =
        |other: &NodeView| lost.iter().all(|entry| step.durability_on(other, entry).is_some());
    let others = step.node_ids_where(&has_all);
    let only_copy = draft(TOLD_CRASH_LOSES)
        .with_args(typed_args![value = Arg::Entries(lost.clone()), others])
        .reason(TOLD_CRASH_LOSES_WHY);
    let one_copy = restarts::with_revived_entries(step, with_damage(only_copy), node)
        .reason_if(was_leader, TOLD_CRASH_LED_ALONE);
    let one_copy = with_lost_quorum(step, one_copy)
        .fall_back_to(TOLD_CRASH_COPY)
        .first_true_reason(&[TOLD_CRASH_COPY_WHY, TOLD_CRASH_PARTLY]);
    restarts::with_revived_entries(step, with_damage(one_copy), node)
        .reason_if(was_leader, TOLD_CRASH_LED_ALONE)
}

/// Adds that a crash has left no quorum, if it has, and how to recover.
fn with_lost_quorum(step: &StepContext, draft: Draft) -> Draft {
    draft
        // A trace does not record which nodes are the first voters.
        .reason_if(step.lab.is_interactive(), TOLD_CRASH_BLOCKS_ELECTION)
        .reason(TOLD_HEAL_AND_RESTART)
        .suggest(TOLD_RESTART_NEXT)
}

/// Says why the commit index that `node` had at its crash is not on its disk.
pub(super) fn why_commit_is_lost(step: &StepContext, node: &NodeView, was: &StateAtCrash) -> Key {
    let loses_entries = step.any_event(|event| {
        matches!(event, Event::Log(LogEvent::Truncated { reason: TruncateReason::Crash, .. }))
    });
    let loses_snapshot = step.lab.cluster().and_then(|it| it.snapshot_lost_in_crash(node.id));
    let was_sync_due = loses_entries
        || loses_snapshot.is_some()
        || node.host.wal_torn
        || (node.term, node.vote) != (was.term, was.vote);
    if was_sync_due { TOLD_CRASH_BEFORE_SYNC } else { TOLD_COMMIT_NEEDS_NO_SYNC }
}

/// Adds what follows the crash of the leader `crashed`: another node is the leader already, or a
/// forecast shows an election.
fn with_succession(step: &StepContext, crashed: NodeId, draft: Draft) -> Draft {
    if let Some(leader) = step.leaders().first() {
        let args = typed_args![leader = leader.id, next_term = leader.term];
        return draft.with_args(args).reason(TOLD_CRASH_OTHER_LEADER).about(&[crashed, leader.id]);
    }
    let mut campaigns = false;
    let is_elected = step.forecast(&mut |_, event| {
        let Event::Node(NodeEvent::RoleChanged { node, to, .. }) = *event else {
            return false;
        };
        let followed = step.node(node).is_some_and(|view| view.lead == crashed);
        campaigns |= followed && to != StateType::Follower;
        to == StateType::Leader
    });
    let draft = draft.reason_if(campaigns, TOLD_CRASH_ELECTION);
    match is_elected {
        Some(true) => draft.suggest(TOLD_CRASH_LED_NEXT),
        _ => draft,
    }
}
