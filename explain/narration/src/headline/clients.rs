//! Headline rules for the client's side of a request: waiting, retrying, giving up and receiving a
//! response. Requests are matched by id, because several can have the same text.

use super::reads;
use super::vocabulary::message_name;
use crate::arg::Arg;
use crate::draft::Draft;
use crate::election_wait::waits_for_disk;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::Cluster;
use cluster::event::{
    AbortReason, ClientEvent, Event, LogEvent, NodeEvent, RetryReason, UnknownReason,
};
use cluster::input::{ReadMode, Request, RequestId};
use cluster::kv::Reply;
use cluster::view::{EntryView, NodeView, RequestOutcome, RequestWait};
use i18n::keys::*;
use raft_core::{Index, Message, MessageType, NodeId, StateType, Term};
use std::ops::RangeInclusive;

/// The number of finished requests among which a commit looks for abandoned writes. The limit keeps
/// each step cheap.
const RECENT_REQUESTS: usize = 256;

/// Describes an attempt. A write that reaches raft is left to [`proposals`](super::proposals), and
/// a local read to its response.
pub(super) fn request_sent(step: &StepContext, event: &Event) -> Option<Draft> {
    let (id, node, text, retry) = match event {
        Event::Client(ClientEvent::RequestSent { request, node, text }) => {
            (request, node, text, None)
        }
        Event::Client(ClientEvent::RequestRetried { request, node, text, reason }) => {
            (request, node, text, Some(*reason))
        }
        _ => return None,
    };
    let (request, view) = (find_request(step, *id)?, step.node(*node)?);
    let value = Arg::Request(*id, text.to_string());
    let args = typed_args![node, value];
    let mut draft = match retry {
        None => Draft::new(TOLD_READ_ASKED, args),
        Some(reason) => Draft::new(TOLD_RETRY, args)
            .reason(match reason {
                RetryReason::Dropped => TOLD_RETRY_REFUSED,
                RetryReason::TimedOut => TOLD_RETRY_LATE,
                RetryReason::Crashed => TOLD_RETRY_CRASHED,
            })
            .reason_if(reason != RetryReason::Dropped && !is_read(&request), TOLD_RETRY_ONCE),
    };
    if retry == Some(RetryReason::Crashed)
        && let Some(crashed) = step.node_of_request_before(*id)
    {
        draft = draft.with_args(typed_args![crashed]);
    }
    Some(match step.lab.cluster()?.request_wait(*id) {
        _ if view.paused => draft.reason(TOLD_REQUEST_PAUSED),
        _ if !view.up => draft.reason(TOLD_REQUEST_DOWN),
        _ if !is_read(&request) || is_local_read(&request) => return retry.map(|_| draft),
        // The host drops a read that raft could not serve now.
        Some(RequestWait::Retry(_)) | None if view.lead == 0 => draft.reason(TOLD_READ_LEADERLESS),
        Some(RequestWait::Retry(_)) | None => draft.reason(TOLD_READ_TOO_EARLY),
        Some(_) => with_read_outcome(step, draft, view, *id),
    })
}

/// Adds what raft has done with the read `id`, and whether the host keeps one that raft dropped.
fn with_read_outcome(step: &StepContext, draft: Draft, node: &NodeView, id: RequestId) -> Draft {
    let is_kept = step.lab.cluster().is_some_and(|it| it.read_deadline_ms(id).is_some());
    reads::with_branch(step, draft.with_entry_of_request(node.log.committed), node)
        .reason_if(is_kept && node.lead == 0, TOLD_READ_KEPT)
}

/// Describes a read that etcd's server passes to raft again, or ends with an error.
pub(super) fn waiting_read_handled(step: &StepContext, event: &Event) -> Option<Draft> {
    let (node, id, abort) = match *event {
        Event::Node(NodeEvent::ReadResent { node, request }) => (node, request, None),
        Event::Node(NodeEvent::ReadAborted { node, request, reason }) => {
            (node, request, Some(reason))
        }
        _ => return None,
    };
    let args = typed_args![node, value = Arg::Request(id, find_request(step, id)?.to_string())];
    Some(match abort {
        None => with_read_outcome(step, Draft::new(TOLD_READ_RESENT, args), step.node(node)?, id),
        Some(reason) => Draft::new(TOLD_READ_ABORTED, args).reason(match reason {
            AbortReason::LeaderChanged => TOLD_READ_NEW_LEADER,
            AbortReason::TimedOut => TOLD_READ_TIMED_OUT,
        }),
    })
}

/// Describes a request that is answered, fails, or ends with an unknown outcome.
pub(super) fn request_ended(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Client(
        ending @ (ClientEvent::RequestAnswered { request: id, node, text, .. }
        | ClientEvent::RequestFailed { request: id, node, text }
        | ClientEvent::RequestUnknown { request: id, node, text, .. }),
    ) = event
    else {
        return None;
    };
    let request = find_request(step, *id)?;
    let value = Arg::Request(*id, text.to_string());
    let draft = Draft::new(TOLD_GAVE_UP, typed_args![node, value])
        .covering(step, &|other| {
            matches!(other, Event::Client(ClientEvent::RequestSent { request, .. }) if request == id)
        });
    match ending {
        ClientEvent::RequestUnknown { reason, .. } => {
            let draft = draft.reason(match reason {
                UnknownReason::Crashed => TOLD_REQUEST_DOWN,
                UnknownReason::TimedOut => TOLD_GAVE_UP_LATE,
            });
            let view = step.node(*node)?;
            let draft = draft
                .reason_if(view.paused, TOLD_REQUEST_PAUSED)
                .reason_if(waits_for_disk(view), TOLD_WAITS_DISK);
            if is_read(&request) {
                return Some(draft);
            }
            Some(with_fate_of_write(step, step.lab.cluster()?, draft, *id))
        }
        ClientEvent::RequestFailed { .. } => {
            Some(draft.with_headline(TOLD_FAILED).reason(TOLD_FAILED_WHY))
        }
        _ => response(step, draft, ending, &request),
    }
}

/// Returns the operation of a request that is open or finished in this step.
fn find_request(step: &StepContext, id: RequestId) -> Option<Request> {
    let finished = step.lab.finished_requests(step.events.len());
    let mut views = finished.into_iter().chain(step.lab.open_requests());
    views.find(|view| view.id == id).map(|view| view.request)
}

fn is_read(request: &Request) -> bool {
    matches!(request, Request::Get { .. })
}

fn is_local_read(request: &Request) -> bool {
    matches!(request, Request::Get { mode: ReadMode::Local, .. })
}

/// Describes a response: a stale read, a read, a failed compare-and-swap or a write.
fn response(
    step: &StepContext,
    draft: Draft,
    event: &ClientEvent,
    request: &Request,
) -> Option<Draft> {
    let ClientEvent::RequestAnswered { node, reply, index, stale, .. } = event else {
        return None;
    };
    let draft = draft
        .with_args(typed_args![reply = Arg::Reply(reply.clone())])
        .with_entry_of_request(*index);
    let is_local = is_local_read(request);
    Some(match (reply, stale) {
        (_, Some(stale)) => {
            let newest = Arg::Reply(Reply::Value(stale.newest.clone()));
            let draft = draft
                .with_headline(TOLD_STALE)
                .with_args(typed_args![newest, committed = stale.committed])
                .reason_if(*index < stale.committed, TOLD_STALE_WHY);
            if !is_local {
                return Some(draft);
            }
            draft.reason(TOLD_READ_LOCAL).suggest(TOLD_STALE_NEXT)
        }
        (Reply::Value(value), _) => draft
            .with_args(typed_args![
                name = match value {
                    Some(value) =>
                        Arg::Text(crate::arg::shorten(&format!("{}={value}", request.key()))),
                    None => Arg::Reply(reply.clone()),
                }
            ])
            .with_headline(TOLD_READ)
            .reason(TOLD_READ_WHY)
            .reason_if(is_local, TOLD_READ_LOCAL),
        (Reply::Swapped { swapped: false }, _) => {
            draft.with_headline(TOLD_NOT_SWAPPED).reason(TOLD_NOT_SWAPPED_WHY)
        }
        _ => {
            let source = if is_from_snapshot(step, *node, *index) {
                TOLD_DONE_IN_SNAPSHOT
            } else {
                TOLD_DONE_WHY
            };
            let draft = draft.with_headline(TOLD_DONE).reason(source);
            let draft = super::applying::with_lagging_marker(step, draft, *node)
                .reason(TOLD_COMMIT_SURVIVES);
            match step.leaders().first() {
                Some(leader) => {
                    draft.with_args(typed_args![leader = leader.id]).suggest(TOLD_DONE_NEXT)
                }
                None => draft,
            }
        }
    })
}

/// Returns whether a node has installed a snapshot with the entry at `index` in this step.
fn is_from_snapshot(step: &StepContext, node: NodeId, index: Index) -> bool {
    step.any_event(|event| {
        matches!(*event, Event::Log(LogEvent::SnapshotInstalled { node: own, index: last, .. })
            if own == node && index <= last)
    })
}

/// Adds where the write `id` is now that its client has given up.
fn with_fate_of_write(step: &StepContext, cluster: &Cluster, draft: Draft, id: RequestId) -> Draft {
    let mut copies = Vec::new();
    for node in &step.nodes {
        for index in node.log.first..=node.log.last {
            if cluster.entry(node.id, index).and_then(RequestId::of_write) == Some(id) {
                copies.extend(step.entry_at(node.id, index));
            }
        }
    }
    let committed = copies.iter().find(|entry| step.is_committed(entry));
    let committed = cluster.request_commit_index(id).or(committed.map(|entry| entry.index));
    if let Some(index) = committed {
        let fate =
            if step.shows_commit(index) { TOLD_GAVE_UP_COMMITTED } else { TOLD_WRITE_ON_QUORUM };
        return draft.with_entry_of_request(index).reason(fate);
    }
    // Each attempt can leave its own entry. One that can still be committed matters most.
    let viable = copies.iter().find(|entry| superseded_by(step, entry).is_none());
    let draft = match viable.or(copies.first()) {
        None => with_lost_forwarding(step, draft, id)
            .with_args(typed_args![append = message_name(step, MessageType::MsgApp)])
            .reason(TOLD_GAVE_UP_ABSENT)
            .reason_if(is_being_replicated(step, id), TOLD_WRITE_IN_APPEND),
        Some(entry) => {
            let holders =
                step.node_ids_where(&|node| step.term_at(node.id, entry.index) == Some(entry.term));

            let draft = draft
                .with_args(typed_args![holders, earlier_term = entry.term])
                .with_entry_of_request(entry.index);
            match superseded_by(step, entry) {
                None => draft.reason(TOLD_GAVE_UP_HELD),
                Some((committed, term)) => {
                    draft.with_args(typed_args![committed, term]).reason(TOLD_GAVE_UP_REPLACED)
                }
            }
        }
    };
    super::blocked::with_blocked_copies(step, draft, id)
        .reason_if(is_being_forwarded(step, id), TOLD_GAVE_UP_IN_FLIGHT)
        .reason(TOLD_GAVE_UP_UNKNOWN)
}

/// Adds that a node has forwarded the write `id` in a message that was lost, if one has.
fn with_lost_forwarding(step: &StepContext, draft: Draft, id: RequestId) -> Draft {
    match step.recent_losses().find(|it| forwards(it.text.message(), id)) {
        Some(lost) => draft
            .with_args(typed_args![from = lost.from, to = lost.to])
            .reason(TOLD_GAVE_UP_FORWARDING_LOST),
        None => draft,
    }
}

/// Adds the writes that a leader commits at `indexes` although their clients have given up.
pub(super) fn with_abandoned_writes(
    step: &StepContext,
    draft: Draft,
    node: &NodeView,
    indexes: RangeInclusive<Index>,
) -> Draft {
    let Some(cluster) = step.lab.cluster().filter(|_| node.role == StateType::Leader) else {
        return draft;
    };
    let writes = indexes.filter_map(|index| {
        let id = RequestId::of_write(cluster.entry(node.id, index)?)?;
        cluster.request_wait(id).is_none().then_some((index, id))
    });
    let ended = Vec::from_iter(writes);
    if ended.is_empty() {
        return draft;
    }
    let finished = cluster.finished_requests(RECENT_REQUESTS);
    let mut abandoned = Vec::new();
    for (index, id) in ended {
        let view = finished.iter().find(|view| view.id == id);
        // Without the outcome of every write, the first one and the count could be wrong.
        let (Some(view), Some(first_copy)) = (view, cluster.request_commit_index(id)) else {
            return draft;
        };
        let outcome = view.ending.as_ref().map(|it| &it.outcome);
        if first_copy == index && matches!(outcome, Some(RequestOutcome::Unknown { .. })) {
            abandoned.push((index, view));
        }
    }
    let mut abandoned = abandoned.into_iter();
    let Some((write_index, view)) = abandoned.next() else {
        return draft;
    };
    let (write, more) = (Arg::Request(view.id, view.request.to_string()), abandoned.count());
    draft
        .with_args(typed_args![write, write_index, more])
        .reason(TOLD_COMMITTED_AFTER_ALL)
        .reason_if(more > 0, TOLD_MORE_AFTER_ALL)
}

/// Returns the index and term of a committed entry that keeps `entry` from ever being committed.
///
/// Every later leader has all committed entries (Leader Completeness), and the terms in a log never
/// decrease. So no such leader has `entry` if another entry is committed at its index, or if an
/// entry from a later term is committed before it. An earlier leader cannot commit it either,
/// because a quorum has moved to a later term.
fn superseded_by(step: &StepContext, entry: &EntryView) -> Option<(Index, Term)> {
    let index = step.lab.committed()?.min(entry.index);
    let (term, _) = step.lab.committed_entry(index)?;
    let conflicts = term > entry.term || (index == entry.index && term != entry.term);
    conflicts.then_some((index, term))
}

/// Returns whether a `MsgApp` with the write `id` is in flight.
fn is_being_replicated(step: &StepContext, id: RequestId) -> bool {
    let is_write = |entry| RequestId::of_write(entry) == Some(id);
    let in_flight = step.lab.messages();
    let mut appends = in_flight.iter().filter(|it| it.kind == MessageType::MsgApp);
    appends.any(|view| view.text.message().entries.iter().any(is_write))
}

/// Returns whether a message is a `MsgProp` with the write `id`.
fn forwards(message: &Message, id: RequestId) -> bool {
    message.msg_type == MessageType::MsgProp
        && message.entries.first().and_then(RequestId::of_write) == Some(id)
}

/// Returns whether a `MsgProp` with the write `id` is queued at a node or is in flight.
fn is_being_forwarded(step: &StepContext, id: RequestId) -> bool {
    let carries = |message: &Message| forwards(message, id);
    let in_flight = step.lab.messages();
    in_flight.iter().any(|view| carries(view.text.message()))
        || step.nodes.iter().any(|node| {
            let mut queued = node.host.inbox.iter().chain(&node.host.outbox);
            queued.any(|view| carries(view.text.message()))
                || step.lab.outgoing(node.id).iter().any(carries)
        })
}

/// Describes what the oldest open request is waiting for. A write is left to the rules for
/// replication while the leader has uncommitted entries.
pub(super) fn request_pending(step: &StepContext) -> Option<Draft> {
    let leader = *step.leaders().first()?;
    let is_replicating = leader.log.last > leader.log.committed;
    let mut open = step.lab.open_requests().into_iter();
    let open = open.find(|open| !is_replicating || is_read(&open.request))?;
    let (cluster, node) = (step.lab.cluster()?, step.node(open.node)?);
    let args = typed_args![
        node = node.id,
        value = Arg::Request(open.id, open.request.to_string()),
        applied = node.log.machine
    ];
    let draft = Draft::new(TOLD_PENDING, args)
        .awaiting(node.id)
        .at(&[node.log.machine])
        .suggest_step(TOLD_FORWARD);
    Some(match cluster.request_wait(open.id)? {
        RequestWait::Retry(_) => draft.with_headline(TOLD_PENDING_RETRY),
        _ if node.paused => draft.reason(TOLD_REQUEST_PAUSED),
        RequestWait::Entry => match cluster.request_commit_index(open.id) {
            Some(index) => draft
                .with_entry_of_request(index)
                .reason_if(node.log.machine < index, TOLD_PENDING_APPLY),
            None => super::blocked::with_blocked_copies(step, draft, open.id)
                .reason_if(is_being_forwarded(step, open.id), TOLD_GAVE_UP_IN_FLIGHT),
        },
        RequestWait::Propc => super::blocked::with_blocked_copies(step, draft, open.id),
        RequestWait::Applied(index) => {
            draft.with_entry_of_request(index).reason(TOLD_PENDING_APPLY)
        }
        RequestWait::ReadState if is_read(&open.request) => reads::with_round(step, draft, node),
        _ => draft,
    })
}
