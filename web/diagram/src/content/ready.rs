//! The work that a node's host has left to do.
use super::context::DiagramContext;
use super::labels;
use super::subject::Layer;
use cluster::view::{Durability, HostStage, NodeView};
use i18n::{args, keys};

/// Returns the line `Ready: …` with ever fewer items, or nothing if the node is idle.
pub(super) fn wordings(context: &DiagramContext, node: &NodeView) -> Vec<String> {
    let disclosure = context.lesson.disclosure;
    if !(context.is_etcd_view()
        && node.up
        && disclosure.leftovers
        && disclosure.shows(Layer::Ready))
    {
        return Vec::new();
    }
    let work = [persist(context, node), send(context, node), apply(context, node)];
    let mut work = Vec::from_iter(work.into_iter().flatten());
    let awaits_advance =
        node.log.applied < node.log.machine || node.log.unstable_offset <= node.log.last;
    if work.is_empty() && awaits_advance && node.host.stage == Some(HostStage::Advance) {
        work.push(context.text(keys::PICTURE_READY_ADVANCE));
    }
    let line = |count: usize| {
        let text = work[..count].join(&context.text(keys::SPOKEN_COMMA));
        context.fill(keys::WORD_LABELLED, args![name = "Ready", text])
    };
    (1..=work.len()).rev().map(line).collect()
}

/// Returns whether a card asks for the line. On an open question, yellow would hint at the answer.
pub(super) fn is_named(context: &DiagramContext) -> bool {
    context.is_at_card()
        && context.subject.layers.has(Layer::Ready)
        && context.lesson.disclosure.verdicts
}

fn persist(context: &DiagramContext, node: &NodeView) -> Option<String> {
    let (first, last) = (node.log.unstable_offset, node.log.last);
    if first > last || context.run.entry(node.id, last)?.durability == Durability::Stored {
        return None;
    }
    let entries = labels::entries(context.locale, first, last);
    Some(context.fill(keys::PICTURE_READY_PERSIST, args![entries]))
}

/// Describes the messages that wait in the outbox or for the next Ready. Heartbeats come and go too
/// often to be read.
fn send(context: &DiagramContext, node: &NodeView) -> Option<String> {
    let taken = node.host.outbox.iter().map(|message| message.kind);
    let queued = context.run.entries.outgoing(node.id).iter().map(|message| message.msg_type);
    let waiting = Vec::from_iter(taken.chain(queued).filter(|kind| !kind.is_heartbeat()));
    let (kind, count) = (*waiting.first()?, waiting.len());
    let is_uniform = waiting.iter().all(|other| *other == kind);
    let key = if is_uniform { keys::PICTURE_READY_SEND_TYPE } else { keys::PICTURE_READY_SEND };
    let kind = labels::message_name(context.locale, context.depth, kind);
    Some(context.fill(key, args![count, kind]))
}

fn apply(context: &DiagramContext, node: &NodeView) -> Option<String> {
    let log = &node.log;
    // With asynchronous storage writes, raft does not hand out unstable entries to apply.
    let applicable = if node.host.threads.is_empty() {
        log.committed
    } else {
        log.committed.min(log.unstable_offset.saturating_sub(1))
    };
    if log.machine >= applicable {
        return None;
    }
    let entries = labels::entries(context.locale, log.machine + 1, applicable);
    Some(context.fill(keys::PICTURE_READY_APPLY, args![entries]))
}
