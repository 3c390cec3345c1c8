//! The Ready line: the work that is left in a node's current `Ready`, or else in its next one.

use crate::content::labels;
use crate::context::Context;
use crate::request::layers::Layer;
use cluster::view::{HostStage, Internals, MessageFields, NodeView, ReadyView};
use i18n::{Key, args, keys};
use raft_core::is_local_msg_target;

/// Returns ever shorter versions of the line `Ready: …`, or nothing if the node is idle. Once a
/// Ready has passed its work to the storage threads, the line names their messages instead.
pub(super) fn wordings(context: &Context, node: &NodeView) -> Vec<String> {
    let disclosure = context.disclosure;
    let is_shown = context.is_etcd_view()
        && disclosure.leftovers
        && context.shows(Layer::Ready)
        && context.may_place(Layer::Ready);
    if !is_shown || is_known_idle(context, node) {
        return Vec::new();
    }
    let Some(internals) = context.run.entries.internals(node.id) else {
        return Vec::new();
    };
    let comma = context.text(keys::SPOKEN_COMMA);
    let shortened = |items: Vec<String>| {
        Vec::from_iter((1..=items.len()).rev().map(|count| items[..count].join(&comma)))
    };
    let mut lines = Vec::new();
    if let Some(ready) = &internals.ready {
        let ready = &without_handed_over(ready, node);
        lines = shortened(work(context, ready, keys::PICTURE_READY_PERSIST));
        if ready.hard_state.is_some() && !lines.is_empty() {
            lines.insert(0, work(context, ready, keys::PICTURE_READY_PERSIST_BOTH).join(&comma));
            lines.dedup();
        }
    }
    if lines.is_empty() {
        return shortened(work_of_threads(context, &internals));
    }
    let labelled =
        |text: String| context.fill(keys::WORD_LABELLED, args![name = "Ready", text = text]);
    lines.into_iter().map(labelled).collect()
}

/// etcd's server sends the committed entries on `applyc` as soon as it takes a Ready.
fn without_handed_over(ready: &ReadyView, node: &NodeView) -> ReadyView {
    let mut ready = ready.clone();
    if node.host.is_server() && ready.stages_done > 0 {
        ready.committed_entries = None;
    }
    ready
}

/// Returns whether to highlight the Ready line because a card is about it. During a question, the
/// highlight would hint at the answer.
pub(super) fn is_named(context: &Context) -> bool {
    context.is_at_subject()
        && context.subject.layers.has(Layer::Ready)
        && context.disclosure.verdicts
}

/// A cheap check for an idle node, because most nodes are idle in most frames and reading their
/// internals is costly. It cannot decide for a paused node or a node of an etcd test script,
/// because those report no stage even if they have a Ready.
fn is_known_idle(context: &Context, node: &NodeView) -> bool {
    let reports_stages = context.run.kind.has_state_machines && !node.paused;
    let has_busy_thread = node.host.threads.iter().any(|thread| thread.stage.is_some());
    reports_stages && node.host.stage.is_none() && !has_busy_thread
}

/// Lists the work that is left in a Ready. `persist_entries` is the text for persisting its
/// entries.
fn work(context: &Context, ready: &ReadyView, persist_entries: Key) -> Vec<String> {
    let (done, left) = ready.stages.split_at(ready.stages_done);
    let with_entries = |key, (first, last)| {
        context.fill(key, args![entries = labels::entries(context.locale, first, last)])
    };
    let install = ready
        .snapshot
        .map(|id| context.fill(keys::PICTURE_READY_SNAPSHOT, args![index = id.index]));
    let persist = match ready.entries {
        Some(span) => Some(with_entries(persist_entries, span)),
        None => ready.must_sync.then(|| context.text(keys::PICTURE_READY_HARD_STATE)),
    };
    let apply = ready.committed_entries.map(|span| with_entries(keys::PICTURE_READY_APPLY, span));
    let moves_log = ready.snapshot.is_some() || ready.entries.is_some() || apply.is_some();
    if left == [HostStage::Advance] && moves_log {
        return vec![context.text(keys::PICTURE_READY_ADVANCE)];
    }
    let mut items = [
        (HostStage::SnapInstall, install),
        (HostStage::WalSync, persist),
        (HostStage::Send, send(context, ready)),
        (HostStage::Apply, apply),
    ];
    if ready.stages.get(1) == Some(&HostStage::Send) {
        items.swap(1, 2);
    }
    let pending = items.into_iter().filter(|(stage, _)| !done.contains(stage));
    pending.filter_map(|(_, text)| text).collect()
}

/// Describes the messages to other nodes. Heartbeats are left out, because the text would change
/// too fast to read.
fn send(context: &Context, ready: &ReadyView) -> Option<String> {
    let to_peers = ready.messages.iter().filter(|message| !is_local_msg_target(message.to));
    let kinds = Vec::from_iter(to_peers.map(|it| it.kind).filter(|kind| !kind.is_heartbeat()));
    let (kind, count) = (*kinds.first()?, kinds.len());
    let is_uniform = kinds.iter().all(|other| *other == kind);
    let key = if is_uniform { keys::PICTURE_READY_SEND_TYPE } else { keys::PICTURE_READY_SEND };
    let kind = labels::message_name(context.locale, context.look.depth, kind);
    Some(context.fill(key, args![count, kind]))
}

/// Describes the oldest message with entries that each storage thread has not finished.
fn work_of_threads(context: &Context, internals: &Internals) -> Vec<String> {
    if let Some((first, last)) = internals.applyc.entries {
        let text = labels::entries(context.locale, first, last);
        return vec![context.fill(keys::WORD_LABELLED, args![name = "applyc", text])];
    }
    let describe = |message: &MessageFields| {
        let (first, last) = message.entries?;
        let text = labels::entries(context.locale, first, last);
        Some(context.fill(keys::WORD_LABELLED, args![name = message.kind, text]))
    };
    let queues = [&internals.append_queue, &internals.apply_queue];
    queues.into_iter().filter_map(|queue| queue.iter().find_map(describe)).collect()
}
