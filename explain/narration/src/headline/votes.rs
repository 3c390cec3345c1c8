//! Headline rules for the receiver of a message: it grants or denies a vote, updates its term, or
//! ignores a message from an earlier term.

use super::action::{Action, is_term_change, logged};
use super::commits;
use super::vocabulary::{ballot, message_name};
use crate::draft::Draft;
use crate::fact::typed_args;
use crate::step_context::StepContext;
use cluster::event::{Event, NetworkEvent, NodeEvent};
use i18n::keys::*;
use raft_core::{MessageType, RaftEvent, Rule, StateType, Term, VoteRequest};
use status::voters;

/// Describes how a node decides on a vote or pre-vote request, and why.
pub(super) fn vote_decided(step: &StepContext, event: &Event) -> Option<Draft> {
    if let Event::Node(NodeEvent::VoteCast { node, term, candidate }) = *event {
        // A trace records the vote, but not the decision.
        let args = typed_args![node, from = candidate, term];
        return (node != candidate).then(|| Draft::new(TOLD_VOTES, args));
    }
    let decision = logged(event)?;
    let (RaftEvent::CastVote(request)
    | RaftEvent::RejectedVote(request)
    | RaftEvent::LeaseNotExpired { request, .. }) = decision
    else {
        return None;
    };
    let action = Action::containing(step, event);
    let term = action.message_to(request.id)?.term;
    let leader = action.known_leader(request.id);
    let draft = match decision {
        RaftEvent::CastVote(_) => action.cover(granted(step, action, request, term), |event| {
            is_term_or_role_change(event)
                || matches!(event, Event::Node(NodeEvent::VoteCast { .. }))
        }),
        RaftEvent::LeaseNotExpired { remaining, .. } => {
            let headline = match leader {
                Some(leader) if leader == request.id => TOLD_IGNORES_LEADS,
                Some(_) => TOLD_IGNORES,
                None => TOLD_REFUSES,
            };
            let args = typed_args![leader = leader.unwrap_or(0), remaining];
            Draft::new(headline, args).reason(TOLD_IGNORES_WHY)
        }
        _ => denied(step, request, term, leader.is_some()),
    };
    let draft = draft.at(&[request.last.index, request.candidate_last.index]);
    Some(draft.with_args(typed_args![
        node = request.id,
        from = request.from,
        voted_for = request.vote,
        term,
        current = request.term,
        ballot = ballot(request.msg_type),
        message = message_name(step, request.msg_type),
        own_index = request.last.index,
        own = request.last.term,
        their_index = request.candidate_last.index,
        theirs = request.candidate_last.term
    ]))
}

/// Returns whether the candidate's log is less up to date than the voter's (`isUpToDate`).
fn is_behind(request: &VoteRequest) -> bool {
    let (own, theirs) = (request.last, request.candidate_last);
    (theirs.term, theirs.index) < (own.term, own.index)
}

/// Returns whether the voter already voted for a different node in the request's `term`.
fn has_voted(request: &VoteRequest, term: Term) -> bool {
    request.term == term && ![0, request.from].contains(&request.vote)
}

fn granted(step: &StepContext, action: Action, request: &VoteRequest, term: Term) -> Draft {
    let is_pre_vote = request.msg_type == MessageType::MsgPreVote;
    let headline = match () {
        () if is_pre_vote => TOLD_WOULD_VOTE,
        () if request.vote == request.from => TOLD_VOTES_AGAIN,
        () => TOLD_VOTES,
    };
    let comparison = if is_behind(request) {
        TOLD_VOTES_UNCHECKED_WHY
    } else if request.candidate_last == request.last {
        TOLD_EQUALLY_UP_TO_DATE
    } else {
        TOLD_VOTES_WHY
    };
    let is_learner = step.node(request.id).is_some_and(|voter| voter.is_learner);
    let candidate = step.node(request.from).filter(|it| it.up);
    let is_counted = candidate.is_some_and(|it| voters(it).contains(&request.id));
    let is_stranger = step.node(request.id).is_some_and(|it| !voters(it).contains(&request.from));
    Draft::new(headline, &[])
        .reason_if(was_campaigning(action), TOLD_FOLLOWS_WHY)
        .reason_if(is_learner, TOLD_LEARNER_VOTES)
        .reason_if(is_learner && is_counted, TOLD_COUNTED_AS_VOTER)
        .reason_if(is_stranger, TOLD_CANDIDATE_UNKNOWN)
        .reason(comparison)
        .reason_if(has_voted(request, term), TOLD_VOTES_TWICE_WHY)
        .reason_if(is_pre_vote, TOLD_WOULD_VOTE_WHY)
        .reason_if(headline == TOLD_VOTES, TOLD_VOTES_PERSISTED)
}

/// Names the first condition that fails, in the order in which etcd's `Step` tests them: the term,
/// then `canVote`, then `isUpToDate`.
fn denied(step: &StepContext, request: &VoteRequest, term: Term, has_leader: bool) -> Draft {
    let votes_once = step.is_rule_enabled(Rule::OneVotePerTerm);
    let follows = votes_once && request.term == term && request.vote == 0 && has_leader;
    let draft = |headline| Draft::new(headline, &[]);
    if term < request.term {
        draft(TOLD_OLD_TERM)
    } else if votes_once && has_voted(request, term) {
        let headline =
            if request.vote == request.id { TOLD_REFUSES_SELF } else { TOLD_REFUSES_VOTED };
        draft(headline).reason(TOLD_REFUSES_VOTED_WHY)
    } else if follows || !is_behind(request) || !step.is_rule_enabled(Rule::UpToDateVote) {
        draft(TOLD_REFUSES_LEADER)
    } else if request.candidate_last.index == 0 {
        draft(TOLD_REFUSES_EMPTY).reason(TOLD_REFUSES_WHY)
    } else if request.last.term == request.candidate_last.term {
        draft(TOLD_REFUSES_SHORT).reason(TOLD_REFUSES_WHY)
    } else {
        draft(TOLD_REFUSES_TERM).reason(TOLD_REFUSES_WHY)
    }
}

/// Describes a node that ignores a request from an earlier term. Heartbeats are left out, because
/// a stale leader repeats them on every tick.
pub(super) fn stale_request_ignored(step: &StepContext, event: &Event) -> Option<Draft> {
    use MessageType::{MsgApp, MsgSnap, MsgTimeoutNow, MsgVote};
    let is_request = matches!(event, Event::Network(NetworkEvent::Delivered { message })
        if matches!(message.kind, MsgApp | MsgSnap | MsgTimeoutNow | MsgVote));
    is_request.then(|| stale_message(step, event)).flatten()
}

/// Describes a node that ignores a message from an earlier term.
pub(super) fn stale_message(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    let action = Action::containing(step, event);
    let current = action.term_before(message.to)?;
    // A trace can come from an implementation that handles such a message differently.
    if message.term >= current || step.lab.recording().is_some() {
        return None;
    }
    let args = typed_args![
        node = message.to,
        from = message.from,
        message = message_name(step, message.kind),
        term = message.term,
        current
    ];
    let is_silent = action.has_logged(|it| matches!(it, RaftEvent::LowerTermIgnored { .. }));
    Some(Draft::new(TOLD_STALE_TERM, args).reason_if(!is_silent, TOLD_STALE_TERM_RESPONDS))
}

/// Describes a node that starts to follow a leader, or learns of a later term from a message.
pub(super) fn term_or_leader_learned(step: &StepContext, event: &Event) -> Option<Draft> {
    let (Event::Node(NodeEvent::RoleChanged { node, term, to: StateType::Follower, .. })
    | Event::Node(NodeEvent::TermChanged { node, to: term, .. })) = event
    else {
        return None;
    };
    let action = Action::containing(step, event);
    let old = action.term_before(*node)?;
    let (headline, from, kind) = match action.message_to(*node) {
        Some(message) if is_from_leader(message.kind) => (TOLD_FOLLOWS, message.from, message.kind),
        Some(message) if old < *term => (TOLD_NEW_TERM, message.from, message.kind),
        // A trace records the change separately from the message that caused it.
        _ => (
            TOLD_FOLLOWS,
            action.known_leader(*node).filter(|leader| leader != node)?,
            MessageType::MsgApp,
        ),
    };
    let args = typed_args![
        node,
        leader = from,
        from,
        message = message_name(step, kind),
        earlier_term = old,
        term
    ];
    let mut draft = Draft::new(headline, args)
        .about(&[*node, from])
        .reason_if(was_campaigning(action), TOLD_FOLLOWS_WHY);
    if let Some(message) = action.message_to(*node) {
        draft = commits::with_spared_conflict(step, draft, message);
    }
    Some(action.cover(draft, is_term_or_role_change))
}

/// Describes a node that follows a leader again after `ForgetLeader`. If its term or role changes
/// too, [`term_or_leader_learned`] reports that.
pub(super) fn leader_relearned(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    let cluster = step.lab.cluster()?;
    if !cluster.relearned_leader_from(message.to, message.id) {
        return None;
    }
    let mut events = Action::containing(step, event).events.iter();
    let args = typed_args![
        node = message.to,
        leader = message.from,
        message = message_name(step, message.kind),
        term = message.term
    ];
    (!events.any(is_term_or_role_change))
        .then(|| Draft::new(TOLD_FOLLOWS, args).reason(TOLD_FOLLOWS_AFTER_FORGETTING))
}

fn was_campaigning(action: Action) -> bool {
    matches!(action.role_change(), Some((StateType::Candidate | StateType::PreCandidate, _)))
}

/// Returns whether `event` changes a node's term or makes it a follower.
pub(super) fn is_term_or_role_change(event: &Event) -> bool {
    is_term_change(event)
        || matches!(event, Event::Node(NodeEvent::RoleChanged { to: StateType::Follower, .. }))
}

/// Returns whether a node recognizes the sender of such a message as the leader.
pub(super) fn is_from_leader(kind: MessageType) -> bool {
    matches!(kind, MessageType::MsgApp | MessageType::MsgHeartbeat | MessageType::MsgSnap)
}
