//! Headline rules for proposals, client requests and their responses.

use super::*;
use cluster::event::{ClientEvent, LogEvent, NetworkEvent, NodeEvent, RetryReason};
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
            Draft::new("told.stale", &args)
                .reason("told.stale_why")
                .suggest("told.stale_next"),
        );
    }
    Some(match response {
        Reply::Value(_) => Draft::new("told.read", &args).reason("told.read_why"),
        Reply::Swapped { swapped: false } => {
            Draft::new("told.not_swapped", &args).reason("told.not_swapped_why")
        }
        _ => {
            let leader = step.leaders().first().map(|leader| Node(leader.id));
            let draft = Draft::new("told.done", &args).reason("told.done_why");
            match leader {
                Some(leader) => draft
                    .with_args(typed_args![leader])
                    .suggest("told.done_next"),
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
            Some(Draft::new("told.refused", args).reason("told.refused_told"))
        }
        Event::Client(ClientEvent::RequestRetried {
            node, text, reason, ..
        }) => {
            let args = typed_args![node = Node(*node), value = text];
            let why = match reason {
                RetryReason::Dropped => "told.retry_refused",
                RetryReason::TimedOut => "told.retry_late",
                RetryReason::Crashed => "told.retry_crashed",
            };
            Some(
                Draft::new("told.retry", args)
                    .reason(why)
                    .reason("told.retry_once"),
            )
        }
        _ => None,
    }
}

/// Describes a client that gives up on the request `text`, and what became of the request's entry.
fn client_gave_up(step: &StepContext, text: &str) -> Draft {
    let logs = step.nodes.iter();
    let entries = logs.flat_map(|node| step.lab.entries(node.id, node.log.first..=node.log.last));
    // A client that retried can leave several entries. The one that got furthest decides the
    // outcome.
    let entry = entries
        .filter(|entry| *entry.text == *text)
        .max_by_key(|entry| (step.is_committed(entry), !step.is_replaced(entry)));
    let Some(entry) = entry else {
        return Draft::new("told.gave_up", typed_args![value = text])
            .reason("told.gave_up_unknown");
    };
    let holders = Nodes(step.node_ids_where(&|node| step.durability_on(node, &entry).is_some()));
    Draft::new(
        "told.gave_up",
        typed_args![value = Arg::entry(&entry), holders],
    )
    .first_reason(&[
        "told.gave_up_committed",
        "told.gave_up_replaced",
        "told.gave_up_held",
        "told.gave_up_unknown",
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
        Some(index) => draft("told.takes")
            .with_args(typed_args![value = Arg::entry_at(step, node, index), index])
            .reason("told.takes_why")
            .suggest_step("told.takes_next")
            .fall_back_to("told.takes_alone")
            .reason("told.takes_alone_why")
            .suggest("told.takes_alone_next"),
        None if view.paused => draft("told.read_asked"),
        None if view.role == StateType::Leader => match value.contains("read=index") {
            true => draft("told.read_asked")
                .first_reason(&["told.read_asked_alone", "told.read_asked_why"]),
            false => draft("told.read_asked"),
        },
        None if view.lead == 0 => return None,
        None => draft("told.forwards")
            .reason_if(!value.starts_with("get "), "told.forwards_why")
            .first_reason(&["told.forwards_deposed", "told.forwards_lost"])
            .suggest_step("told.forwards_next"),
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
        () if transferee > 0 => Draft::new("told.refused_transfer", args),
        () if !is_leader && lead != 0 => Draft::new("told.refused_not_leading", args),
        () if !is_leader => Draft::new("told.refused_leaderless", args),
        () => Draft::new("told.refused", args),
    };
    draft.reason(if is_forwarded {
        "told.refused_untold"
    } else {
        "told.refused_told"
    })
}
