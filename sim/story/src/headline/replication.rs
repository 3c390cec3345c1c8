//! Headline rules for the replication of an entry, from the leader's memory to the followers'
//! disks.

use super::*;
use cluster::event::{LogEvent, LossReason, NetworkEvent, NodeEvent};
use cluster::view::HostStage;
use raft_core::{MessageType, NodeId, ProgressState};

/// Describes a node that takes entries from a `Ready`, writes them to its WAL, or fsyncs them.
pub(super) fn storage_stage_done(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::StageDone { node, stage, work }) = event else {
        return None;
    };
    let (view, range) = (step.node(*node)?, work.entries?);
    let value = Arg::entry_range(step, *node, range);
    let args = typed_args![node = Node(*node), value, count = work.messages];
    let messages_wait = work.messages > 0 && view.host.threads.is_empty();
    Some(match stage {
        HostStage::TakeReady => Draft::new("told.ready", args)
            .reason_if(messages_wait, "told.ready_why")
            .suggest_step("told.forward"),
        HostStage::WalSave => Draft::new("told.written", args)
            .reason("told.written_why")
            .suggest("told.written_next"),
        HostStage::WalSync => {
            let holders = step.durable_holders(&step.entry_at(*node, range.1)?);
            Draft::new("told.on_disk", args)
                .with_count(step.count_voters(step.best_informed_node()?, &holders))
                .first_reason(&["told.on_disk_leader", "told.count_disks"])
                .suggest_step("told.forward")
                .fall_back_to("told.on_disk_follower")
                .reason("told.count_disks")
                .suggest_step("told.forward")
        }
        _ => return None,
    })
}

/// Describes a leader that sends entries to followers.
pub(super) fn entries_sent(step: &StepContext, event: &Event) -> Option<Draft> {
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
    let others = Nodes(step.node_ids_where(&|node| appends().any(|(_, to, _)| to == node.id)));
    let value = Arg::entry_range(step, from, range);
    let args = typed_args![leader = Node(from), value, others];
    Some(Draft::new(headline, args).suggest_step("told.forward"))
}

/// Describes a node that appends entries to its log in memory.
pub(super) fn entries_appended(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::Appended { node, first, last }) = event else {
        return None;
    };
    let value = Arg::entry_range(step, *node, (*first, *last));
    let draft = Draft::new("told.in_memory", typed_args![node = Node(*node), value]);
    Some(
        draft
            .reason("told.in_memory_why")
            .suggest_step("told.forward"),
    )
}

/// Describes a leader whose `Match` for a follower advances.
pub(super) fn entry_acknowledged(step: &StepContext, event: &Event) -> Option<Draft> {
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
    let acknowledged: Vec<NodeId> = rows.map(|row| row.follower).collect();
    let value = Arg::entry_at(step, *leader, after.matched);
    let args = typed_args![leader = Node(*leader), node = Node(*follower), value];
    let draft =
        Draft::new("told.confirmed", args).with_count(step.count_voters(view, &acknowledged));
    Some(draft.reason_if(view.log.committed < after.matched, "told.confirmed_why"))
}

/// Describes a `Progress` that switches between Probe and Replicate, or whose `Inflights` fill up.
/// Only the etcd view shows these.
pub(super) fn progress_changed(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Log(LogEvent::ProgressChanged {
        leader,
        follower,
        before,
        after,
    }) = event
    else {
        return None;
    };
    let args = typed_args![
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
            Some(Draft::new("told.replicates", args).reason("told.replicates_why"))
        }
        (ProgressState::Replicate, ProgressState::Probe)
            if step.any_event(|event| {
                matches!(event, Event::Node(NodeEvent::UnreachableReported { .. }))
            }) =>
        {
            Some(Draft::new("told.unreachable", args).reason("told.unreachable_why"))
        }
        (_, ProgressState::Replicate) if after.inflights.full && !before.inflights.full => {
            Some(Draft::new("told.window", args).reason("told.window_why"))
        }
        _ => None,
    }
}

/// Describes a lost message. A lost heartbeat counts only if it was dropped manually.
pub(super) fn message_lost(_: &StepContext, event: &Event) -> Option<Draft> {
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
    let args = typed_args![
        from = Node(message.from),
        to = Node(message.to),
        message = Arg::word(message_noun(message.kind))
    ];
    Some(Draft::new("told.lost", args).reason(reason))
}

/// Returns the noun for a message type in a sentence.
fn message_noun(kind: MessageType) -> &'static str {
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
