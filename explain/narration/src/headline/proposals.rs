//! Headline rules for proposals, including membership changes: a node appends, forwards or drops
//! each one.

use super::action::Action;
use super::{blocked, progress};
use crate::arg::{Arg, shorten};
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{ClientEvent, Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::RequestId;
use cluster::view::NodeView;
use i18n::keys::*;
use raft_core::{ConfChangeRefusal, ConfChangeV2, Index, Message, MessageType, NodeId};
use status::{DropCause, voters};

/// How far back to look for an earlier copy of a request. The limit keeps each step cheap.
const DUPLICATE_SEARCH_ENTRIES: Index = 64;

/// Describes a proposal that reaches a node, from its own host or forwarded by another node.
pub(super) fn proposal_received(step: &StepContext, event: &Event) -> Option<Draft> {
    let change = |change: &ConfChangeV2| Arg::Change(Box::new(change.clone()));
    let (node, value, if_dropped) = match event {
        Event::Node(
            NodeEvent::Proposed { node, data } | NodeEvent::ProposalDropped { node, data },
        ) => (*node, Arg::Text(shorten(data)), TOLD_REFUSED_TOLD),
        Event::Log(
            LogEvent::ConfChangeProposed { node, change: proposed }
            | LogEvent::ConfChangeDropped { node, change: proposed },
        ) => (*node, change(proposed), TOLD_REFUSED_TOLD),
        Event::Network(NetworkEvent::Delivered { message })
            if message.kind == MessageType::MsgProp =>
        {
            let entry = message.text.message().entries.first()?;
            (message.to, Arg::contents(entry), TOLD_REFUSED_UNTOLD)
        }
        _ => return None,
    };
    let view = step.node(node)?;
    let is_change = matches!(value, Arg::Change(_));
    let args = typed_args![node, value, leader = view.lead];
    let action = Action::containing(step, event);
    let draft = action.cover(Draft::new(TOLD_FORWARDS, args).about(&[node, view.lead]), |other| {
        matches!(
            other,
            Event::Client(ClientEvent::RequestSent { .. }) | Event::Log(LogEvent::Appended { .. })
        )
    });
    let draft = draft.reason_if(blocked::is_unblocking(step), TOLD_UNBLOCKED);
    if let Some(index) = appended_index(action) {
        let draft = draft.with_args(typed_args![index]).at(&[index]);
        // A trace does not say that a leader has refused a change, but shows the no-op entry.
        let is_replaced = step.lab.recording().is_some()
            && step.entry_at(node, index).is_some_and(|entry| !entry.conf_change);
        let draft = if is_change && !is_replaced {
            change_appended(step, action, draft, view)
        } else {
            value_appended(step, action, draft, view, index)
        };
        let rows = progress::rows_before(action, view);
        return Some(progress::with_paused_followers(step, draft, node, rows));
    }
    // A trace records neither log lines nor queued messages, so the remaining branches are unknown.
    if step.lab.recording().is_some() {
        return None;
    }
    let is_forwarded =
        |message: &Message| message.msg_type == MessageType::MsgProp && message.to == view.lead;
    let dropped = match DropCause::of(step.lab, action.events, node) {
        Some(DropCause::Transfer(transferee)) => Some((TOLD_REFUSED_TRANSFER, transferee)),
        Some(DropCause::Quota) => Some((TOLD_REFUSED_QUOTA, 0)),
        Some(DropCause::Leaderless) => Some((TOLD_REFUSED_LEADERLESS, 0)),
        Some(DropCause::NotForwarding) => Some((TOLD_REFUSED_NOT_LEADING, 0)),
        Some(DropCause::Removed) => Some((TOLD_REFUSED, 0)),
        Some(DropCause::ChangeIgnored(_)) | None => None,
    };
    match dropped {
        Some((headline, peer)) => Some(
            draft
                .with_headline(headline)
                .with_args(typed_args![peer])
                .about(&[node, view.lead, peer])
                .reason(if_dropped)
                .reason_if(headline == TOLD_REFUSED, TOLD_REPLACE_LEADER),
        ),
        None if !step.lab.outgoing(node).iter().any(is_forwarded) => None,
        None => Some(
            draft
                .reason(TOLD_FORWARDS_WHY)
                .first_true_reason(&[TOLD_FORWARDS_DEPOSED, TOLD_FORWARDS_LOST])
                .suggest_step(TOLD_FORWARDS_NEXT),
        ),
    }
}

/// Returns the index of the entry that a proposal added to the log.
fn appended_index(action: Action) -> Option<Index> {
    action.events.iter().find_map(|effect| match effect {
        Event::Log(LogEvent::Appended { first, .. }) => Some(*first),
        _ => None,
    })
}

/// Describes a leader that appends a value, which can be a second copy of a request.
fn value_appended(
    step: &StepContext,
    action: Action,
    draft: Draft,
    leader: &NodeView,
    index: Index,
) -> Draft {
    // A node that resumes can lose the entry to a later message of the same step.
    let replaced = action.later.iter().find_map(|event| match event {
        Event::Log(LogEvent::Truncated { removed, .. }) => {
            removed.iter().find(|it| it.index == index)
        }
        _ => None,
    });
    let value = replaced.map_or_else(|| Arg::entry_at(step, leader.id, index), Arg::entry);
    let draft = draft.with_headline(TOLD_TAKES).with_args(typed_args![value]);
    let draft = with_outlook(step, draft, leader, TOLD_TAKES_WHY);
    match earlier_copy(step, leader, index) {
        Some(earlier) => draft.with_args(typed_args![earlier]).reason(TOLD_TAKES_DUPLICATE),
        None => draft,
    }
}

/// Returns the index of a recent entry that holds the same request as the entry at `index`.
///
/// Any node that applies the later entry has applied the earlier one (Log Matching), so its client
/// sessions make it skip the later one.
fn earlier_copy(step: &StepContext, leader: &NodeView, index: Index) -> Option<Index> {
    let cluster = step.lab.cluster()?;
    let request_at = |at| cluster.entry(leader.id, at).and_then(RequestId::of_write);
    let request = request_at(index)?;
    (index.saturating_sub(DUPLICATE_SEARCH_ENTRIES)..index)
        .find(|at| request_at(*at) == Some(request))
}

/// Adds any lack of voters that could persist a new entry, or else the `usual` reason.
fn with_outlook(step: &StepContext, draft: Draft, leader: &NodeView, usual: Key) -> Draft {
    let (reachable, working) = (step.reachable_voters(leader), step.working_voters(leader));
    if !reachable.is_quorum {
        // A membership change keeps its own headline.
        let headline = match draft.headline {
            TOLD_TAKES => TOLD_TAKES_ALONE,
            other => other,
        };
        draft
            .with_headline(headline)
            .with_count(reachable)
            .reason(TOLD_TAKES_ALONE_WHY)
            .reason_if(step.is_heard_by_quorum(leader), TOLD_RESPONSES_BLOCKED)
            .suggest_recovery()
    } else if !working.is_quorum {
        let nodes = step.node_ids_where(&|node| node.up && node.host.disk_stalled);
        let is_absent =
            |id: &NodeId| !step.node(*id).is_some_and(|it| step.can_respond(it, leader));
        let absent = Vec::from_iter(voters(leader).into_iter().filter(is_absent));
        let absent_count = absent.len();
        draft
            .with_args(typed_args![nodes, absent, absent_count])
            .with_count(working)
            .reason(TOLD_TAKES_STALLED)
            .reason_if(absent_count > 0, TOLD_ALSO_ABSENT)
    } else {
        let draft = draft.reason(usual);
        match draft.headline {
            TOLD_TAKES => draft.suggest_step(TOLD_TAKES_NEXT),
            _ => draft,
        }
    }
}

/// Describes a leader that appends a membership change, or a no-op entry in its place.
fn change_appended(step: &StepContext, action: Action, draft: Draft, leader: &NodeView) -> Draft {
    let Some(DropCause::ChangeIgnored(refusal)) = DropCause::of(step.lab, action.events, leader.id)
    else {
        let draft = draft.with_headline(TOLD_CHANGE);
        return with_outlook(step, draft, leader, TOLD_CHANGE_WHY);
    };
    let draft = draft.with_headline(TOLD_CHANGE_REFUSED);
    let draft = match refusal {
        ConfChangeRefusal::PossiblyUnapplied { pending, applied } => {
            let draft = draft.with_args(typed_args![pending, applied]).at(&[applied]);
            draft.reason(if leader.log.machine >= pending {
                TOLD_CHANGE_NOT_ADVANCED
            } else {
                TOLD_CHANGE_PENDING
            })
        }
        ConfChangeRefusal::MustLeaveJointFirst => draft.reason(TOLD_STILL_JOINT),
        ConfChangeRefusal::NotInJoint => draft.reason(TOLD_NO_JOINT),
        _ => draft,
    };
    draft.reason(TOLD_CHANGE_UNTOLD)
}
