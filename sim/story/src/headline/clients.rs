//! Headline rules for proposals, client requests and their responses.

use crate::arg::Arg::{self, Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::Sentence;
use crate::step_context::StepContext;
use cluster::event::{ClientEvent, Event, LogEvent, NetworkEvent, NodeEvent, RetryReason};
use cluster::kv::Reply;
use raft_core::{MessageType, NodeId, StateType};

/// Describes a response to a client: a stale read, a read, a failed compare-and-swap or a write.
pub(super) fn response_received(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Client(ClientEvent::RequestAnswered {
        node,
        text,
        reply: response,
        stale,
        ..
    }) = event
    else {
        return None;
    };
    let mut args = typed_args![
        node = Node(*node),
        value = text,
        reply = Arg::Reply(response.clone())
    ]
    .to_vec();
    if let Some(stale) = stale {
        let newest = Arg::Reply(Reply::Value(stale.newest.clone()));
        args.push(("newest", newest));
        return Some(
            Draft::new(Sentence::Stale, &args)
                .reason(Sentence::StaleWhy)
                .suggest(Sentence::StaleNext),
        );
    }
    Some(match response {
        Reply::Value(_) => Draft::new(Sentence::Read, &args).reason(Sentence::ReadWhy),
        Reply::Swapped { swapped: false } => {
            Draft::new(Sentence::NotSwapped, &args).reason(Sentence::NotSwappedWhy)
        }
        _ => {
            let leader = step.leaders().first().map(|leader| Node(leader.id));
            let draft = Draft::new(Sentence::Done, &args).reason(Sentence::DoneWhy);
            match leader {
                Some(leader) => draft
                    .with_args(typed_args![leader])
                    .suggest(Sentence::DoneNext),
                None => draft,
            }
        }
    })
}

/// Describes a request that is retried, is rejected, or ends without a response.
pub(super) fn request_retried_or_failed(step: &StepContext, event: &Event) -> Option<Draft> {
    match event {
        Event::Client(ClientEvent::RequestUnknown { text, .. }) => Some(client_gave_up(step, text)),
        Event::Client(ClientEvent::RequestFailed { node, text, .. }) => {
            let args = typed_args![node = Node(*node), value = text];
            Some(Draft::new(Sentence::Refused, args).reason(Sentence::RefusedTold))
        }
        Event::Client(ClientEvent::RequestRetried {
            node, text, reason, ..
        }) => {
            let args = typed_args![node = Node(*node), value = text];
            let reason = match reason {
                RetryReason::Dropped => Sentence::RetryRefused,
                RetryReason::TimedOut => Sentence::RetryLate,
                RetryReason::Crashed => Sentence::RetryCrashed,
            };
            Some(
                Draft::new(Sentence::Retry, args)
                    .reason(reason)
                    .reason(Sentence::RetryOnce),
            )
        }
        _ => None,
    }
}

/// Describes a client that gives up on the request `text`, and whether the request's entry was
/// committed, was replaced, or is still in some logs.
fn client_gave_up(step: &StepContext, text: &str) -> Draft {
    let logs = step.nodes.iter();
    let entries = logs.flat_map(|node| step.lab.entries(node.id, node.log.first..=node.log.last));
    // A client that retried can leave several entries. The one that got furthest decides the
    // outcome.
    let entry = entries
        .filter(|entry| *entry.text == *text)
        .max_by_key(|entry| (step.is_committed(entry), !step.is_replaced(entry)));
    let Some(entry) = entry else {
        return Draft::new(Sentence::GaveUp, typed_args![value = text])
            .reason(Sentence::GaveUpUnknown);
    };
    let holders = Nodes(step.node_ids_where(&|node| step.durability_on(node, &entry).is_some()));
    Draft::new(
        Sentence::GaveUp,
        typed_args![value = Arg::entry(&entry), holders],
    )
    .first_true_reason(&[
        Sentence::GaveUpCommitted,
        Sentence::GaveUpReplaced,
        Sentence::GaveUpHeld,
        Sentence::GaveUpUnknown,
    ])
}

/// Describes a proposal or request that reaches a node, which appends, forwards or rejects it or
/// starts a read.
pub(super) fn request_received(step: &StepContext, event: &Event) -> Option<Draft> {
    let (node, value) = match event {
        Event::Node(NodeEvent::Proposed { node, data }) => (*node, data),
        Event::Node(NodeEvent::ProposalDropped { node, data }) => {
            return Some(proposal_rejected(step, *node, data));
        }
        Event::Client(ClientEvent::RequestSent { node, text, .. }) => (*node, text),
        _ => return None,
    };
    let dropped = |event: &Event| matches!(event, Event::Node(NodeEvent::ProposalDropped { node: at, .. }) if *at == node);
    if step.any_event(dropped) {
        return Some(proposal_rejected(step, node, value));
    }
    let appended = step.find_event(|event| match event {
        Event::Log(LogEvent::Appended { node: at, last, .. }) if *at == node => Some(*last),
        _ => None,
    });
    let view = step.node(node)?;
    let args = typed_args![node = Node(node), value, leader = Node(view.lead)];
    let draft = |headline| Draft::new(headline, args).with_count(step.reachable_voters(view));
    Some(match appended {
        Some(index) => draft(Sentence::Takes)
            .with_args(typed_args![value = Arg::entry_at(step, node, index), index])
            .reason(Sentence::TakesWhy)
            .suggest_step(Sentence::TakesNext)
            .fall_back_to(Sentence::TakesAlone)
            .reason(Sentence::TakesAloneWhy)
            .suggest(Sentence::TakesAloneNext),
        None if view.paused => draft(Sentence::ReadAsked),
        None if view.role == StateType::Leader => {
            if value.contains("read=index") {
                draft(Sentence::ReadAsked)
                    .first_true_reason(&[Sentence::ReadAskedAlone, Sentence::ReadAskedWhy])
            } else {
                draft(Sentence::ReadAsked)
            }
        }
        None if view.lead == 0 => return None,
        None => draft(Sentence::Forwards)
            .reason_if(!value.starts_with("get "), Sentence::ForwardsWhy)
            .first_true_reason(&[Sentence::ForwardsDeposed, Sentence::ForwardsLost])
            .suggest_step(Sentence::ForwardsNext),
    })
}

/// Describes a proposal that `node` drops, and why.
fn proposal_rejected(step: &StepContext, node: NodeId, value: &str) -> Draft {
    let view = step.node(node);
    let is_leader = view.is_some_and(|view| view.role == StateType::Leader);
    let transferee = view.map_or(0, |view| view.lead_transferee);
    let args = typed_args![node = Node(node), value, peer = Node(transferee)];
    // If the proposal was forwarded, the client is not notified.
    let is_forwarded = step.any_event(|event| match event {
        Event::Network(NetworkEvent::Delivered { message }) => {
            message.to == node && message.kind == MessageType::MsgProp
        }
        _ => false,
    });
    let lead = view.map_or(0, |view| view.lead);
    let draft = match () {
        () if transferee > 0 => Draft::new(Sentence::RefusedTransfer, args),
        () if !is_leader && lead != 0 => Draft::new(Sentence::RefusedNotLeading, args),
        () if !is_leader => Draft::new(Sentence::RefusedLeaderless, args),
        () => Draft::new(Sentence::Refused, args),
    };
    draft.reason(if is_forwarded {
        Sentence::RefusedUntold
    } else {
        Sentence::RefusedTold
    })
}
