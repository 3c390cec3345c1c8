//! Implements the condition functions that do more than read one field of a view.
use super::super::evaluate::{Evaluator, leader};
use super::super::{Argument, Call};
use crate::predicate::datum::{Datum, Terms};
use crate::words;
use cluster::input::Request;
use cluster::kv::Reply;
use cluster::view::{
    CellView, HostThread, MessageView, NodeView, ProgressView, RequestOutcome, RequestView,
    ThreadView,
};
use raft_core::{NodeId, StateType};

pub(super) fn campaigns(node: &NodeView) -> bool {
    node.up && matches!(node.role, StateType::Candidate | StateType::PreCandidate)
}

pub(super) fn votes(node: &NodeView) -> u64 {
    node.votes.iter().filter(|(_, granted)| *granted).count() as u64
}

/// Returns the last index covered by the node's newest snapshot, in its log or on its disk.
pub(super) fn snapshot(node: &NodeView) -> u64 {
    let files = node.host.snapshots.iter().filter(|file| file.counts);
    files
        .map(|file| file.index)
        .fold(node.log.snapshot.0, u64::max)
}

/// Returns the number of entries in the node's `unstable` log.
pub(super) fn unstable(node: &NodeView) -> u64 {
    (node.log.last + 1).saturating_sub(node.log.unstable_offset)
}

/// Returns a storage thread of the node, or `None` if asynchronous writes are off.
fn thread(node: &NodeView, thread: HostThread) -> Option<&ThreadView> {
    node.host.threads.iter().find(|view| view.thread == thread)
}

pub(super) fn queue(node: &NodeView, of: HostThread) -> Option<Datum> {
    Some(Datum::Number(thread(node, of)?.queue.len() as u64))
}

pub(super) fn next_stage(node: &NodeView, of: HostThread) -> Option<Datum> {
    Some(Datum::Word(words::next_stage(thread(node, of)?.stage)))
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

pub(super) fn is_unknown(request: &RequestView) -> bool {
    matches!(outcome(request), Some(RequestOutcome::Unknown { .. }))
}

pub(super) fn is_stale(request: &RequestView) -> bool {
    matches!(
        outcome(request),
        Some(RequestOutcome::Answered { stale: Some(_), .. })
    )
}

/// Returns whether the request failed without taking effect.
pub(super) fn is_refused(request: &RequestView) -> bool {
    outcome(request) == Some(&RequestOutcome::Failed)
}

/// Returns the value that a completed read returned, if the key existed.
pub(super) fn value(request: &RequestView) -> Option<Datum> {
    match reply(request)? {
        Reply::Value(value) => Some(Datum::Text(value.clone()?)),
        _ => None,
    }
}

/// Returns whether a completed compare-and-set found the expected value.
pub(super) fn swapped(request: &RequestView) -> Option<Datum> {
    match reply(request)? {
        Reply::Swapped { swapped } => Some(Datum::Truth(*swapped)),
        _ => None,
    }
}

pub(super) fn count(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    match lab.argument(call, 0)? {
        Datum::Nodes(nodes) => Some(Datum::Number(nodes.len() as u64)),
        _ => None,
    }
}

/// Counts the in-flight messages that match both the call's pattern and `condition`.
pub(super) fn messages(
    lab: &Evaluator<'_>,
    call: &Call,
    condition: fn(&MessageView) -> bool,
) -> Option<Datum> {
    let Argument::Messages(pattern) = call.args.first()? else {
        return None;
    };
    let mut messages = lab.lab.messages();
    messages.retain(|message| condition(message) && pattern.matches(message));
    Some(Datum::Number(messages.len() as u64))
}

pub(super) fn cut(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let link = (lab.node_id(call, 0)?, lab.node_id(call, 1)?);
    Some(Datum::Truth(lab.lab.cuts().contains(&link)))
}

/// Returns whether the named invariant is violated, or any invariant if the call names none.
pub(super) fn violated(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let mut found = lab.lab.violations().iter();
    Some(Datum::Truth(match call.args.first() {
        Some(Argument::Word(name)) => found.any(|violation| *violation.invariant == **name),
        _ => found.next().is_some(),
    }))
}

/// Returns whether the run has reached the named mark.
pub(super) fn reached(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let name = call.word(0)?;
    Some(Datum::Truth(lab.names.iter().any(|(mark, _)| mark == name)))
}

fn progress_of(leader: &NodeView, follower: NodeId) -> Option<&ProgressView> {
    let mut all = leader.progress.iter();
    all.find(|progress| progress.follower == follower)
}

/// Reads a field of the `Progress` that the first node keeps for the second node.
pub(super) fn progress(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let progress = progress_of(lab.node(call, 0)?, lab.node_id(call, 1)?)?;
    call.field?.get.value(progress)
}

/// Returns the current leader's `Progress` for the node in the first argument.
fn follower<'a>(lab: &'a Evaluator<'_>, call: &Call) -> Option<&'a ProgressView> {
    let follower = lab.node_id(call, 0)?;
    progress_of(leader(lab.nodes())?, follower)
}

pub(super) fn rejections(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    Some(Datum::Number(follower(lab, call)?.rejections))
}

pub(super) fn is_learner(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    Some(Datum::Truth(follower(lab, call)?.is_learner))
}

/// Returns whether any running node is in a joint configuration.
pub(super) fn joint(lab: &Evaluator<'_>, _: &Call) -> Option<Datum> {
    let mut running = lab.nodes().iter().filter(|node| node.up);
    Some(Datum::Truth(running.any(|node| {
        let conf = lab.lab.conf_state(node.id);
        conf.is_some_and(|conf| !conf.voters_outgoing.is_empty())
    })))
}

pub(super) fn voters(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let conf = lab.lab.conf_state(lab.node_id(call, 0)?)?;
    Some(Datum::nodes(&conf.voters))
}

pub(super) fn log(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let node = lab.node(call, 0)?;
    let cells = lab.lab.cells(node.id, 1..=u64::MAX);
    Some(Datum::Log(Terms {
        before: node.log.snapshot,
        entries: cells.iter().map(|cell| (cell.index, cell.term)).collect(),
    }))
}

/// Returns the log entry that the arguments `(node, index)` identify.
pub(super) fn cell(lab: &Evaluator<'_>, call: &Call) -> Option<CellView> {
    let index = lab.argument(call, 1)?.ordinal()?;
    let mut cells = lab.lab.cells(lab.node_id(call, 0)?, index..=index);
    cells.pop()
}

/// Looks up a key in a node's state machine, given the arguments `(node, key)`.
pub(super) fn kv(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let key = call.word(1)?;
    let mut pairs = lab.node(call, 0)?.kv.iter();
    let (_, value) = pairs.find(|(name, _)| name == key)?;
    Some(Datum::Text(value.clone()))
}

/// Counts the completed reads of the key in the first argument.
pub(super) fn reads(lab: &Evaluator<'_>, call: &Call) -> Option<Datum> {
    let key = call.word(0)?;
    Some(lab.count_requests(|request| {
        matches!(&request.request, Request::Get { key: read, .. } if read == key)
            && reply(request).is_some()
    }))
}

/// Returns whether a leader has committed its whole log, every running node has applied it, and
/// only heartbeats and their responses are in flight.
pub(super) fn quiet(lab: &Evaluator<'_>, _: &Call) -> Option<Datum> {
    let is_quiet = |leader: &NodeView| {
        let mut running = lab.nodes().iter().filter(|node| node.up);
        leader.log.committed == leader.log.last
            && running.all(|node| node.log.applied == leader.log.committed)
            && (lab.lab.messages().iter()).all(|message| message.kind.is_heartbeat())
    };
    Some(Datum::Truth(leader(lab.nodes()).is_some_and(is_quiet)))
}
