//! Headline rules for changes of leadership.

use super::{elections, repair};
use crate::arg::Arg::{self, Node};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::Sentence;
use crate::step_context::StepContext;
use cluster::event::{Event, NetworkEvent, NodeEvent};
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
    let mut draft = Draft::new(
        Sentence::Elected,
        typed_args![node = Node(node), term, value],
    )
    .with_count(elections::winning_votes(step, view))
    .first_true_reason(&[Sentence::ElectedWith, Sentence::ElectedWhy])
    .suggest_step(Sentence::ElectedNext);
    draft.preferred = two_leaders(step).map(Box::new);
    Some(draft)
}

/// Describes two running nodes that both consider themselves leader.
pub(super) fn two_leaders(step: &StepContext) -> Option<Draft> {
    let [new, old, ..] = step.leaders()[..] else {
        return None;
    };
    let args = typed_args![old = Node(old.id), new = Node(new.id), term = new.term];
    let draft = Draft::new(Sentence::TwoLead, args).reason(Sentence::TwoLeadWhy);
    let draft = draft.suggest(if old.log.last > old.log.committed {
        Sentence::HealNext
    } else {
        Sentence::TwoLeadNext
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
        let draft = Draft::new(Sentence::NoQuorum, args).reason(Sentence::NoQuorumWhy);
        return Some(draft.with_count(step.count_voters(step.node(node)?, &[])));
    }
    let Some(message) = received.filter(|message| message.term >= term) else {
        return Some(Draft::new(Sentence::StopsLeading, args));
    };
    let args = typed_args![old = Node(node), from = Node(message.from), term];
    Some(match message.kind {
        MessageType::MsgVote | MessageType::MsgPreVote => {
            Draft::new(Sentence::DeposedVote, args).reason(Sentence::DeposedVoteWhy)
        }
        MessageType::MsgApp | MessageType::MsgHeartbeat | MessageType::MsgSnap => {
            let dropped = step.find_event(|event| repair::conflict_truncated(step, event));
            let draft = Draft::new(Sentence::Deposed, args);
            match dropped {
                Some(dropped) => draft
                    .with_args(&dropped.args)
                    .reason(Sentence::DeposedDrops),
                None => draft,
            }
        }
        _ => Draft::new(Sentence::DeposedAnswer, args),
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
    Some(if is_up_to_date {
        Draft::new(Sentence::HandsOver, args)
            .reason(Sentence::HandsOverWhy)
            .suggest_step(Sentence::HandsOverNext)
    } else {
        Draft::new(Sentence::Prepares, args).reason(Sentence::PreparesWhy)
    })
}
