//! Headline rules for changes of leadership: elections that are won, leaders that step down, and
//! leadership transfers.

use super::action::{Action, is_term_change, logged};
use super::{cluster_state, commits, elections, vocabulary, votes};
use crate::arg::Arg;
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::format::Depth;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use i18n::keys::*;
use raft_core::{MessageType, NodeId, RaftEvent, StateType};
use status::{StepDown, voters};

/// Describes a node that wins an election.
pub(super) fn leader_elected(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Node(NodeEvent::RoleChanged { node, term, to: StateType::Leader, .. }) = *event
    else {
        return None;
    };
    let (view, action) = (step.node(node)?, Action::containing(step, event));
    let args = typed_args![node, term];
    let Some((granted, _)) = action.tally() else {
        // A trace does not record how many votes the node counted.
        return Some(Draft::new(TOLD_ELECTED_UNCOUNTED, args));
    };
    let noop_index = action.events.iter().find_map(|event| match event {
        Event::Log(LogEvent::Appended { first, .. }) => Some(*first),
        _ => None,
    });
    let before_noop = noop_index.and_then(|index| step.entry_at(node, index - 1));
    let value = Arg::Entries(Vec::from_iter(before_noop.filter(Arg::has_client_data)));
    let draft = vocabulary::draft(step, TOLD_ELECTED, args)
        .with_args(typed_args![value])
        .with_count(elections::count_of(step, view, granted));
    let mut draft = commits::with_joint_reason(draft, view);
    // With `no-op=false`, a new leader appends nothing.
    if noop_index.is_some() {
        draft = draft
            .first_true_reason(&[TOLD_ELECTED_WITH, TOLD_ELECTED_WHY])
            .suggest_step(TOLD_ELECTED_NEXT);
        // While the logs are empty, a `Match` of 0 needs no explanation.
        let is_news = step.depth == Depth::Etcd || noop_index > Some(1);
        let has_followers = voters(view).len() + view.config.learners.len() > 1;
        draft = draft.reason_if(has_followers && is_news, TOLD_STARTS_PROBING);
    }
    let config = step.lab.config();
    let has_quota = config.is_some_and(|config| config.max_uncommitted_entries_size > 0);
    let inherits = noop_index.map_or(view.log.last, |index| index - 1) > view.log.committed;
    let draft = draft.reason_if(has_quota && inherits, TOLD_QUOTA_RESTARTS);
    Some(action.cover(draft, |event| matches!(event, Event::Log(LogEvent::Appended { .. }))))
}

/// Describes the election of a leader while an earlier one is still running.
pub(super) fn second_leader_elected(step: &StepContext, event: &Event) -> Option<Draft> {
    matches!(logged(event)?, RaftEvent::BecameLeader { .. }).then(|| two_leaders(step))?
}

/// Describes two running nodes that both consider themselves leader.
pub(super) fn two_leaders(step: &StepContext) -> Option<Draft> {
    let [new, old, ..] = step.leaders()[..] else {
        return None;
    };
    let args =
        typed_args![old_leader = old.id, new_leader = new.id, term = new.term, old_term = old.term];
    let draft = Draft::new(TOLD_TWO_LEAD, args)
        .with_args(typed_args![other_count = step.leaders().len() - 1])
        .about(&[old.id, new.id])
        .reason(TOLD_TWO_LEAD_WHY);
    let draft = cluster_state::with_stopped_ticks(draft, old);
    let draft = draft.suggest(if old.log.last > old.log.committed {
        TOLD_HEAL_NEXT
    } else {
        TOLD_TWO_LEAD_NEXT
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
    let action = Action::containing(step, event);
    let args = typed_args![node];
    let message = match StepDown::of(action.events, node, term) {
        Some(StepDown::LaterTerm { .. }) => action.message_to(node)?,
        Some(StepDown::NoQuorum) => {
            let draft = Draft::new(TOLD_NO_QUORUM, args).reason(TOLD_NO_QUORUM_WHY);
            return Some(draft.with_count(step.count_voters(step.node(node)?, &[])));
        }
        Some(StepDown::NotVoter) => {
            return Some(Draft::new(TOLD_STOPS_LEADING, args).reason(TOLD_DECLINES_NOT_VOTER));
        }
        None => return Some(Draft::new(TOLD_STOPS_LEADING, args)),
    };
    let headline = match message.kind {
        MessageType::MsgVote => TOLD_DEPOSED_VOTE,
        kind if votes::is_from_leader(kind) => TOLD_DEPOSED,
        _ => TOLD_DEPOSED_ANSWER,
    };
    let args = typed_args![old_leader = node, from = message.from, term];
    // Only a message from an earlier term than the follower's can get such a response.
    let is_reply = message.kind == MessageType::MsgAppResp && step.lab.recording().is_none();
    let has_lease = step.lab.config().is_some_and(|it| it.check_quorum);
    let draft = Draft::new(headline, args)
        .reason_if(is_reply, TOLD_REPLY_TO_OLD_TERM)
        .reason_if(is_reply && has_lease, TOLD_LEASE_ONLY_VOTES)
        .reason_if(headline != TOLD_DEPOSED, TOLD_DEPOSED_VOTE_WHY);
    Some(action.cover(commits::with_spared_conflict(step, draft, message), is_term_change))
}

/// Describes a leadership transfer that starts, or whose target has caught up.
pub(super) fn transfer_advanced(step: &StepContext, event: &Event) -> Option<Draft> {
    let is_sent: fn(&RaftEvent) -> bool = |it| {
        matches!(it, RaftEvent::TimeoutNowSent { .. } | RaftEvent::TimeoutNowAfterAppend { .. })
    };
    let (RaftEvent::TransferStarted { id, to, .. } | RaftEvent::TimeoutNowAfterAppend { id, to }) =
        *logged(event)?
    else {
        return None;
    };
    let (headline, reason) = if Action::containing(step, event).has_logged(is_sent) {
        (TOLD_HANDS_OVER, TOLD_HANDS_OVER_WHY)
    } else {
        (TOLD_PREPARES, TOLD_PREPARES_WHY)
    };
    let args = typed_args![leader = id, peer = to];
    Some(
        vocabulary::draft(step, headline, args)
            .about(&[id, to])
            .reason(reason)
            .reason(TOLD_TRANSFER_DROPS)
            .suggest_step(TOLD_FORWARD),
    )
}

/// Describes a request for a leadership transfer that a node forwards or ignores.
pub(super) fn transfer_not_started(step: &StepContext, event: &Event) -> Option<Draft> {
    let (node, peer) = match event {
        Event::Node(NodeEvent::TransferAsked { node, to }) => (*node, *to),
        // The `From` field of this message names the target.
        Event::Network(NetworkEvent::Delivered { message })
            if message.kind == MessageType::MsgTransferLeader =>
        {
            (message.to, message.text.message().from)
        }
        _ => return None,
    };
    let action = Action::containing(step, event);
    let leader = action.known_leader(node);
    let args = typed_args![node, peer, leader = leader.unwrap_or(0)];
    let ignored = Draft::new(TOLD_TRANSFER_IGNORED, args).about(&[node, leader.unwrap_or(0), peer]);
    let decision = action.events.iter().filter_map(logged).next_back();
    Some(match decision {
        Some(RaftEvent::TransferToLearner { .. }) => ignored.reason(TOLD_TRANSFER_LEARNER),
        Some(RaftEvent::TransferToSelf { .. }) => ignored.reason(TOLD_ALREADY_LEADER),
        Some(RaftEvent::TransferInProgress { .. }) => ignored.reason(TOLD_TRANSFER_REPEATED),
        Some(RaftEvent::NoProgress { .. }) => ignored.reason(TOLD_TRANSFER_NOT_MEMBER),
        Some(RaftEvent::NoLeaderForTransfer { .. }) => ignored.reason(TOLD_TRANSFER_NO_LEADER),
        Some(RaftEvent::LowerTermIgnored { .. }) => ignored.reason(TOLD_TRANSFER_STALE),
        Some(_) => return None,
        // A trace has no log lines, so their absence proves nothing.
        None if step.lab.recording().is_some() => return None,
        None if leader.is_some() => ignored.with_headline(TOLD_TRANSFER_FORWARDED),
        // A candidate ignores the request without logging it.
        None if action.later.is_empty() => ignored.reason(TOLD_TRANSFER_NO_LEADER),
        None => return None,
    })
}

/// Describes a leader that aborts a leadership transfer, and why.
pub(super) fn transfer_aborted(step: &StepContext, event: &Event) -> Option<Draft> {
    let target = |leader: NodeId| step.lab.cluster()?.aborted_transferee(leader);
    let (leader, peer, reason) = match *event {
        Event::Node(NodeEvent::Ticked { node }) => (node, target(node)?, TOLD_TRANSFER_LATE),
        _ => match *logged(event)? {
            RaftEvent::TransferAborted { id, to, .. } => (id, to, TOLD_TRANSFER_REPLACED),
            RaftEvent::SwitchedConfig { id, .. } => (id, target(id)?, TOLD_TRANSFER_REMOVED),
            _ => return None,
        },
    };
    let args = typed_args![leader, peer];
    Some(Draft::new(TOLD_TRANSFER_ABORTED, args).about(&[leader, peer]).reason(reason))
}
