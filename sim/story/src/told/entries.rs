//! Headline rules for the replication of an entry, from the leader's memory to the followers'
//! disks.

use super::*;
use cluster::event::{LogEvent, LossReason, NetworkEvent, NodeEvent};
use cluster::view::HostStage;
use raft_core::{MessageType, NodeId, ProgressState};

/// Describes a node that takes entries from a `Ready`, writes them to its WAL, or fsyncs them.
pub(super) fn stage(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone { node, stage, work }) = event else {
        return None;
    };
    let (view, range) = (step.node(*node)?, work.entries?);
    let value = Arg::range(step, *node, range);
    let args = facts![node = Node(*node), value, count = work.messages];
    let messages_wait = work.messages > 0 && view.host.threads.is_empty();
    Some(match stage {
        HostStage::TakeReady => Draft::new("told.ready", args)
            .why_if(messages_wait, "told.ready_why")
            .forward("told.forward"),
        HostStage::WalSave => Draft::new("told.written", args)
            .why("told.written_why")
            .next("told.written_next"),
        HostStage::WalSync => {
            let holders = step.holders(&step.cell(*node, range.1)?);
            Draft::new("told.on_disk", args)
                .count(step.count(step.best_informed()?, &holders))
                .why_of(&["told.on_disk_leader", "told.count_disks"])
                .forward("told.forward")
                .otherwise("told.on_disk_follower")
                .why("told.count_disks")
                .forward("told.forward")
        }
        _ => return None,
    })
}

/// Describes a leader that sends entries to followers.
pub(super) fn sent(step: &Moment, event: &Event) -> Option<Draft> {
    let append = |event: &Event| match event {
        Event::Network(NetworkEvent::Sent { message }) if message.kind == MessageType::MsgApp => {
            Some((message.from, message.to, message.entries?))
        }
        _ => None,
    };
    let (from, _, range) = append(event)?;
    let appends = || step.events.iter().filter_map(append);
    let headline = match appends().all(|(.., other)| other == range) {
        true => "told.sends",
        false => "told.sends_several",
    };
    let others = Nodes(step.those(&|node| appends().any(|(_, to, _)| to == node.id)));
    let value = Arg::range(step, from, range);
    let args = facts![leader = Node(from), value, others];
    Some(Draft::new(headline, args).forward("told.forward"))
}

/// Describes a node that appends entries to its log in memory.
pub(super) fn arrived(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Appended { node, first, last }) = event else {
        return None;
    };
    let value = Arg::range(step, *node, (*first, *last));
    let draft = Draft::new("told.in_memory", facts![node = Node(*node), value]);
    Some(draft.why("told.in_memory_why").forward("told.forward"))
}

/// Describes a leader whose `Match` for a follower advances.
pub(super) fn confirmed(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::ProgressChanged {
        leader,
        follower,
        before,
        after,
    }) = event
    else {
        return None;
    };
    if leader == follower || after.matched <= before.matched {
        return None;
    }
    let view = step.node(*leader)?;
    let rows = view.progress.iter();
    let rows = rows.filter(|row| row.matched >= after.matched);
    let known: Vec<NodeId> = rows.map(|row| row.follower).collect();
    let value = Arg::at(step, *leader, after.matched);
    let args = facts![leader = Node(*leader), node = Node(*follower), value];
    let draft = Draft::new("told.confirmed", args).count(step.count(view, &known));
    Some(draft.why_if(view.log.committed < after.matched, "told.confirmed_why"))
}

/// Describes a `Progress` that switches between Probe and Replicate, or whose `Inflights` fill up.
/// Only the etcd view shows these.
pub(super) fn progress(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::ProgressChanged {
        leader,
        follower,
        before,
        after,
    }) = event
    else {
        return None;
    };
    let args = facts![
        leader = Node(*leader),
        node = Node(*follower),
        matched = after.matched,
        next = after.next,
        count = after.inflights.slots.len()
    ];
    match (before.state, after.state) {
        _ if step.depth == Depth::Paper => None,
        (ProgressState::Probe, ProgressState::Replicate)
            if before.matched > 0 || after.matched > 1 =>
        {
            Some(Draft::new("told.replicates", args).why("told.replicates_why"))
        }
        (ProgressState::Replicate, ProgressState::Probe)
            if step.any(|event| {
                matches!(event, Event::Node(NodeEvent::UnreachableReported { .. }))
            }) =>
        {
            Some(Draft::new("told.unreachable", args).why("told.unreachable_why"))
        }
        (_, ProgressState::Replicate) if after.inflights.full && !before.inflights.full => {
            Some(Draft::new("told.window", args).why("told.window_why"))
        }
        _ => None,
    }
}

/// Describes a lost message. A lost heartbeat counts only if it was dropped manually.
pub(super) fn lost(_: &Moment, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Lost { message, reason }) = event else {
        return None;
    };
    let is_heartbeat = matches!(
        message.kind,
        MessageType::MsgHeartbeat | MessageType::MsgHeartbeatResp
    );
    if is_heartbeat && *reason != LossReason::Dropped {
        return None;
    }
    let reason = match reason {
        LossReason::Cut => "told.lost_cut",
        LossReason::Down | LossReason::QueueFull => "told.lost_down",
        _ => "told.lost_network",
    };
    let args = facts![
        from = Node(message.from),
        to = Node(message.to),
        message = Arg::word(kind(message.kind))
    ];
    Some(Draft::new("told.lost", args).why(reason))
}

/// Returns the noun for a message type in a sentence.
fn kind(kind: MessageType) -> &'static str {
    match kind {
        MessageType::MsgApp => "told.message_append",
        MessageType::MsgVote | MessageType::MsgPreVote => "told.message_request",
        MessageType::MsgProp => "told.message_value",
        MessageType::MsgSnap => "told.message_snapshot",
        MessageType::MsgHeartbeat => "told.message_heartbeat",
        MessageType::MsgReadIndex => "told.message_read",
        kind if kind.is_response() => "told.message_answer",
        _ => "told.message_order",
    }
}
