//! Implements the condition functions that do more than read one field of a view.
use super::super::evaluate::{Evaluator, leader};
use super::super::{Argument, Call};
use crate::keywords;
use crate::predicate::datum::{Datum, Terms};
use cluster::input::Request;
use cluster::kv::Reply;
use cluster::observe::escape_control_chars;
use cluster::view::{
    EntryView, HostThread, MessageView, NodeView, ProgressView, RequestOutcome, RequestView,
    ThreadView,
};
use raft_core::{NodeId, StateType};

pub(super) fn is_campaigning(node: &NodeView) -> bool {
    node.up && matches!(node.role, StateType::Candidate | StateType::PreCandidate)
}

pub(super) fn granted_votes(node: &NodeView) -> u64 {
    node.votes.iter().filter(|(_, granted)| *granted).count() as u64
}

/// Returns the last index covered by the node's newest snapshot, in its log or on its disk.
pub(super) fn snapshot_index(node: &NodeView) -> u64 {
    let files = node.host.snapshots.iter().filter(|file| file.counts);
    files.map(|file| file.index).fold(node.log.snapshot.0, u64::max)
}

/// Returns the number of entries in the node's `unstable` log.
pub(super) fn unstable_len(node: &NodeView) -> u64 {
    (node.log.last + 1).saturating_sub(node.log.unstable_offset)
}

/// Returns a storage thread of the node, or `None` if asynchronous writes are off.
fn find_thread(node: &NodeView, thread: HostThread) -> Option<&ThreadView> {
    node.host.threads.iter().find(|view| view.thread == thread)
}

/// Returns the length of a storage thread's queue, or `None` if the node has no such thread.
pub(super) fn queue_len(node: &NodeView, thread: HostThread) -> Option<Datum> {
    Some(Datum::Number(find_thread(node, thread)?.queue.len() as u64))
}

/// Returns the keyword for a storage thread's next stage, or `None` if the node has no such thread.
pub(super) fn next_stage(node: &NodeView, thread: HostThread) -> Option<Datum> {
    Some(Datum::Word(keywords::next_stage(find_thread(node, thread)?.stage)))
}

fn outcome(request: &RequestView) -> Option<&RequestOutcome> {
    request.ending.as_ref().map(|ending| &ending.outcome)
}

pub(super) fn reply(request: &RequestView) -> Option<&Reply> {
    match outcome(request)? {
        RequestOutcome::Answered { reply, .. } => Some(reply),
        _ => None,
    }
}

/// Returns whether the request ended without the client learning whether it took effect.
pub(super) fn is_unknown(request: &RequestView) -> bool {
    matches!(outcome(request), Some(RequestOutcome::Unknown { .. }))
}

/// Returns whether the response to the request was older than a committed write.
pub(super) fn is_stale(request: &RequestView) -> bool {
    matches!(outcome(request), Some(RequestOutcome::Answered { stale: Some(_), .. }))
}

/// Returns whether the request failed without taking effect.
pub(super) fn has_failed(request: &RequestView) -> bool {
    outcome(request) == Some(&RequestOutcome::Failed)
}

/// Returns the value that a completed read returned, if the key existed.
pub(super) fn read_value(request: &RequestView) -> Option<Datum> {
    match reply(request)? {
        Reply::Value(value) => Some(Datum::Text(value.clone()?)),
        _ => None,
    }
}

/// Returns whether a completed compare-and-set found the expected value.
pub(super) fn cas_succeeded(request: &RequestView) -> Option<Datum> {
    match reply(request)? {
        Reply::Swapped { swapped } => Some(Datum::Truth(*swapped)),
        _ => None,
    }
}

pub(super) fn count_nodes(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    match evaluator.argument(call, 0)? {
        Datum::Nodes(nodes) => Some(Datum::Number(nodes.len() as u64)),
        _ => None,
    }
}

/// Counts the in-flight messages that match both the call's pattern and `condition`.
pub(super) fn count_messages(
    evaluator: &Evaluator<'_>,
    call: &Call,
    condition: fn(&MessageView) -> bool,
) -> Option<Datum> {
    let Argument::Messages(pattern) = call.args.first()? else {
        return None;
    };
    let mut messages = evaluator.lab.messages();
    evaluator.count_examined(messages.len());
    messages.retain(|message| condition(message) && pattern.matches(message));
    Some(Datum::Number(messages.len() as u64))
}

/// Returns whether the link from the first node to the second node is cut.
pub(super) fn is_cut(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let link = (evaluator.node_id(call, 0)?, evaluator.node_id(call, 1)?);
    Some(Datum::Truth(evaluator.lab.cuts().contains(&link)))
}

/// Returns whether the named invariant is violated, or any invariant if the call names none.
pub(super) fn is_violated(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let mut found = evaluator.lab.violations().iter();
    Some(Datum::Truth(match call.args.first() {
        Some(Argument::Word(name)) => found.any(|violation| *violation.invariant == **name),
        _ => found.next().is_some(),
    }))
}

/// Returns whether the run has reached the named mark.
pub(super) fn is_mark_reached(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let name = call.word(0)?;
    Some(Datum::Truth(evaluator.names.iter().any(|(mark, _)| mark == name)))
}

fn find_progress(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
    let mut all = leader.progress.iter();
    all.find(|progress| progress.follower == follower)
}

/// Reads a field of the `Progress` that the first node keeps for the second node.
pub(super) fn progress_field(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let progress = find_progress(evaluator.node(call, 0)?, evaluator.node_id(call, 1)?)?;
    call.field?.get.value(progress)
}

/// Returns the current leader's `Progress` for the node in the first argument.
fn leader_progress<'a>(evaluator: &'a Evaluator<'_>, call: &Call) -> Option<&'a ProgressView> {
    let follower = evaluator.node_id(call, 0)?;
    find_progress(leader(evaluator.nodes())?, follower)
}

/// Returns how many rejections the current leader has received from the node in the argument.
pub(super) fn rejections(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    Some(Datum::Number(leader_progress(evaluator, call)?.rejections))
}

/// Returns whether the current leader tracks the node in the argument as a learner.
pub(super) fn is_learner(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    Some(Datum::Truth(leader_progress(evaluator, call)?.is_learner))
}

/// Returns whether any running node is in a joint configuration.
pub(super) fn is_joint(evaluator: &Evaluator<'_>, _: &Call) -> Option<Datum> {
    let mut running = evaluator.nodes().iter().filter(|node| node.up);
    Some(Datum::Truth(running.any(|node| {
        let conf = evaluator.lab.conf_state(node.id);
        conf.is_some_and(|conf| !conf.voters_outgoing.is_empty())
    })))
}

/// Returns the voters in the configuration of the node in the argument, without the outgoing voters
/// of a joint configuration.
pub(super) fn voters(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let conf = evaluator.lab.conf_state(evaluator.node_id(call, 0)?)?;
    Some(Datum::nodes(&conf.voters))
}

pub(super) fn log_terms(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let node = evaluator.node(call, 0)?;
    let entries = evaluator.lab.entries(node.id, 1..=u64::MAX);
    evaluator.count_examined(entries.len());
    Some(Datum::Log(Terms {
        before: node.log.snapshot,
        entries: entries.iter().map(|entry| (entry.index, entry.term)).collect(),
    }))
}

/// Returns the log entry that the arguments `(node, index)` identify.
pub(super) fn entry_at(evaluator: &Evaluator<'_>, call: &Call) -> Option<EntryView> {
    let index = evaluator.argument(call, 1)?.as_number()?;
    let mut entries = evaluator.lab.entries(evaluator.node_id(call, 0)?, index..=index);
    entries.pop()
}

/// Looks up a key in a node's state machine, given the arguments `(node, key)`.
pub(super) fn lookup_key(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let key = call.word(1)?;
    // Views escape unprintable characters, so only a plain key is sure to be spelled as stored.
    let is_plain = key.bytes().all(|byte| byte.is_ascii_graphic());
    if let Some(cluster) = evaluator.lab.cluster().filter(|_| is_plain) {
        let value = cluster.value(evaluator.node_id(call, 0)?, key)?;
        return Some(Datum::Text(escape_control_chars(value)));
    }
    let mut pairs = evaluator.full_node(call, 0)?.kv.iter();
    let (_, value) = pairs.find(|(name, _)| name == key)?;
    Some(Datum::Text(value.clone()))
}

/// Counts the completed reads of the key in the first argument.
pub(super) fn count_reads(evaluator: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let key = call.word(0)?;
    Some(evaluator.count_requests(|request| {
        matches!(&request.request, Request::Get { key: read, .. } if read == key)
            && reply(request).is_some()
    }))
}

/// Returns whether a leader has committed its whole log, every running node has applied it, and
/// only heartbeats and their responses are in flight.
fn has_only_heartbeats(evaluator: &Evaluator<'_>) -> bool {
    let is_other = |message: &MessageView| {
        evaluator.count_examined(1);
        !message.kind.is_heartbeat()
    };
    match evaluator.lab.cluster() {
        Some(cluster) => cluster.first_message_where(is_other).is_none(),
        None => !evaluator.lab.messages().iter().any(is_other),
    }
}

pub(super) fn is_quiet(evaluator: &Evaluator<'_>, _: &Call) -> Option<Datum> {
    let has_settled = |leader: &NodeView| {
        let mut running = evaluator.nodes().iter().filter(|node| node.up);
        leader.log.committed == leader.log.last
            && running.all(|node| node.fully_applied() == leader.log.committed)
            && has_only_heartbeats(evaluator)
    };
    Some(Datum::Truth(leader(evaluator.nodes()).is_some_and(has_settled)))
}

/// Returns the state machine's index. With raftexample, scripts have always seen it from `Advance`
/// on, which the apply thread of etcd's server does not wait for.
pub(super) fn applied_index(node: &NodeView) -> u64 {
    if node.host.is_server() { node.log.machine } else { node.log.applied }
}
