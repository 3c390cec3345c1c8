//! Headline rules for proposals, client requests and their responses.

use super::*;
use cluster::event::{ClientEvent, LogEvent, NetworkEvent, NodeEvent, RetryReason};
use cluster::kv::Reply;
use raft_core::{MessageType, NodeId, StateType};

/// Describes a response to a client: a stale read, a read, a failed compare-and-swap or a write.
pub(super) fn answered(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Client(ClientEvent::RequestAnswered {
        node,
        text,
        reply: given,
        stale,
        ..
    }) = event
    else {
        return None;
    };
    let mut args = facts![
        node = Node(*node),
        value = text,
        reply = Arg::Reply(given.clone())
    ]
    .to_vec();
    if let Some(stale) = stale {
        let newest = Arg::Reply(Reply::Value(stale.newest.clone()));
        args.push(("newest", newest));
        return Some(
            Draft::new("told.stale", &args)
                .why("told.stale_why")
                .next("told.stale_next"),
        );
    }
    Some(match given {
        Reply::Value(_) => Draft::new("told.read", &args).why("told.read_why"),
        Reply::Swapped { swapped: false } => {
            Draft::new("told.not_swapped", &args).why("told.not_swapped_why")
        }
        _ => {
            let leader = step.leaders().first().map(|leader| Node(leader.id));
            let draft = Draft::new("told.done", &args).why("told.done_why");
            match leader {
                Some(leader) => draft.with(facts![leader]).next("told.done_next"),
                None => draft,
            }
        }
    })
}

/// Describes a request that is retried, is rejected, or ends without a response.
pub(super) fn ended(step: &Moment, event: &Event) -> Option<Draft> {
    match event {
        Event::Client(ClientEvent::RequestUnknown { text, .. }) => Some(gave_up(step, text)),
        Event::Client(ClientEvent::RequestFailed { node, text, .. }) => {
            let args = facts![node = Node(*node), value = text];
            Some(Draft::new("told.refused", args).why("told.refused_told"))
        }
        Event::Client(ClientEvent::RequestRetried {
            node, text, reason, ..
        }) => {
            let args = facts![node = Node(*node), value = text];
            let why = match reason {
                RetryReason::Dropped => "told.retry_refused",
                RetryReason::TimedOut => "told.retry_late",
                RetryReason::Crashed => "told.retry_crashed",
            };
            Some(
                Draft::new("told.retry", args)
                    .why(why)
                    .why("told.retry_once"),
            )
        }
        _ => None,
    }
}

/// Describes a client that gives up on the request `text`, and what became of the request's entry.
fn gave_up(step: &Moment, text: &str) -> Draft {
    let logs = step.nodes.iter();
    let entries = logs.flat_map(|node| step.lab.cells(node.id, node.log.first..=node.log.last));
    // A client that retried can leave several entries. The one that got furthest decides the
    // outcome.
    let entry = entries
        .filter(|entry| *entry.text == *text)
        .max_by_key(|entry| (step.is_committed(entry), !step.is_replaced(entry)));
    let Some(entry) = entry else {
        return Draft::new("told.gave_up", facts![value = text]).why("told.gave_up_unknown");
    };
    let holders = Nodes(step.those(&|node| step.copy(node, &entry).is_some()));
    Draft::new("told.gave_up", facts![value = Arg::entry(&entry), holders]).why_of(&[
        "told.gave_up_committed",
        "told.gave_up_replaced",
        "told.gave_up_held",
        "told.gave_up_unknown",
    ])
}

/// Describes a proposal or request that reaches a node, which appends, forwards or rejects it or
/// starts a read.
pub(super) fn asked(step: &Moment, event: &Event) -> Option<Draft> {
    let (node, value) = match event {
        Event::Node(NodeEvent::Proposed { node, data }) => (*node, data),
        Event::Node(NodeEvent::ProposalDropped { node, data }) => {
            return Some(refused(step, *node, data));
        }
        Event::Client(ClientEvent::RequestSent { node, text, .. }) => (*node, text),
        _ => return None,
    };
    let dropped = |event: &Event| matches!(event, Event::Node(NodeEvent::ProposalDropped { node: at, .. }) if *at == node);
    if step.any(dropped) {
        return Some(refused(step, node, value));
    }
    let appended = step.find(|event| match event {
        Event::Log(LogEvent::Appended { node: at, last, .. }) if *at == node => Some(*last),
        _ => None,
    });
    let view = step.node(node)?;
    let args = facts![node = Node(node), value, leader = Node(view.lead)];
    let draft = |headline| Draft::new(headline, args).count(step.reach(view));
    Some(match appended {
        Some(index) => draft("told.takes")
            .with(facts![value = Arg::at(step, node, index), index])
            .why("told.takes_why")
            .forward("told.takes_next")
            .otherwise("told.takes_alone")
            .why("told.takes_alone_why")
            .next("told.takes_alone_next"),
        None if view.paused => draft("told.read_asked"),
        None if view.role == StateType::Leader => match value.contains("read=index") {
            true => {
                draft("told.read_asked").why_of(&["told.read_asked_alone", "told.read_asked_why"])
            }
            false => draft("told.read_asked"),
        },
        None if view.lead == 0 => return None,
        None => draft("told.forwards")
            .why_if(!value.starts_with("get "), "told.forwards_why")
            .why_of(&["told.forwards_deposed", "told.forwards_lost"])
            .forward("told.forwards_next"),
    })
}

/// Describes a proposal that `node` drops, and why.
fn refused(step: &Moment, node: NodeId, value: &str) -> Draft {
    let view = step.node(node);
    let is_leader = view.is_some_and(|view| view.role == StateType::Leader);
    let transferee = view.map_or(0, |view| view.lead_transferee);
    let args = facts![node = Node(node), value, peer = Node(transferee)];
    // If the proposal was forwarded, the client is not notified.
    let is_forwarded = step.any(|event| match event {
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
    draft.why(if is_forwarded {
        "told.refused_untold"
    } else {
        "told.refused_told"
    })
}
