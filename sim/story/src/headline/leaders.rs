//! Headline rules for changes of leadership.

use super::*;
use cluster::event::{NetworkEvent, NodeEvent};
use raft_core::{MessageType, RaftEvent, StateType};

/// Describes a node that wins an election. If an old leader is still running, prefers to say that.
pub(super) fn leader_elected(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::RoleChanged {
        node,
        term,
        to: StateType::Leader,
        ..
    }) = *event
    else {
        return None;
    };
    let view = step.node(node)?;
    let before_noop = step.entry_at(node, view.log.last.saturating_sub(1));
    let value = Arg::Entries(Vec::from_iter(before_noop.filter(Arg::has_client_data)));
    let mut draft = Draft::new("told.elected", typed_args![node = Node(node), term, value])
        .with_count(elections::winning_votes(step, view))
        .first_reason(&["told.elected_with", "told.elected_why"])
        .suggest_step("told.elected_next");
    draft.preferred = two_leaders(step).map(Box::new);
    Some(draft)
}

/// Describes two running nodes that both consider themselves leader.
pub(super) fn two_leaders(step: &StepContext) -> Option<Draft> {
    let [new, old, ..] = step.leaders()[..] else {
        return None;
    };
    let args = typed_args![old = Node(old.id), new = Node(new.id), term = new.term];
    let draft = Draft::new("told.two_lead", args).reason("told.two_lead_why");
    let draft = draft.suggest(match old.log.last > old.log.committed {
        true => "told.heal_next",
        false => "told.two_lead_next",
    });
    Some(draft)
}

/// Describes a leader that steps down, and why.
pub(super) fn leader_steps_down(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::RoleChanged {
        node,
        term,
        from: StateType::Leader,
        to: StateType::Follower,
    }) = *event
    else {
        return None;
    };
    let received = step.find_event(|event| match event {
        Event::Network(NetworkEvent::Delivered { message }) if message.to == node => Some(message),
        _ => None,
    });
    let args = typed_args![node = Node(node)];
    let mut reasons = step.raft_events();
    if reasons.any(|reason| matches!(reason, RaftEvent::SteppedDown { .. })) {
        let draft = Draft::new("told.no_quorum", args).reason("told.no_quorum_why");
        return Some(draft.with_count(step.count_voters(step.node(node)?, &[])));
    }
    let Some(message) = received.filter(|message| message.term >= term) else {
        return Some(Draft::new("told.stops_leading", args));
    };
    let args = typed_args![old = Node(node), from = Node(message.from), term];
    Some(match message.kind {
        MessageType::MsgVote | MessageType::MsgPreVote => {
            Draft::new("told.deposed_vote", args).reason("told.deposed_vote_why")
        }
        MessageType::MsgApp | MessageType::MsgHeartbeat | MessageType::MsgSnap => {
            let dropped = step.find_event(|event| repair::conflict_truncated(step, event));
            let draft = Draft::new("told.deposed", args);
            match dropped {
                Some(dropped) => draft.with_args(&dropped.args).reason("told.deposed_drops"),
                None => draft,
            }
        }
        _ => Draft::new("told.deposed_answer", args),
    })
}

/// Describes the start of a leadership transfer.
pub(super) fn transfer_started(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::TransferAsked { node, to }) = *event else {
        return None;
    };
    let leader = step.node(node).filter(|node| node.lead_transferee == to)?;
    let progress = leader.progress.iter().find(|row| row.follower == to);
    let is_up_to_date = progress.is_some_and(|row| row.matched == leader.log.last);
    let args = typed_args![
        leader = Node(node),
        peer = Node(to),
        next = progress.map_or(0, |row| row.matched + 1)
    ];
    Some(match is_up_to_date {
        true => Draft::new("told.hands_over", args)
            .reason("told.hands_over_why")
            .suggest_step("told.hands_over_next"),
        false => Draft::new("told.prepares", args).reason("told.prepares_why"),
    })
}
