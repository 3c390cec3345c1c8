//! Headline rules for a candidate: it starts an election or cannot, and counts its votes.

use super::action::{Action, is_term_change, logged};
use super::vocabulary::{self, ballot, message_name};
use crate::arg::Arg::Localized;
use crate::draft::{Draft, short_of_quorum};
use crate::fact::typed_args;
use crate::format::Depth;
use crate::step_context::StepContext;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::view::NodeView;
use i18n::keys::*;
use raft_core::{MessageType, NodeId, RaftEvent, StateType};
use status::{VoterCount, voters};

/// Describes a node that starts an election or a pre-vote, and why.
pub(super) fn campaign_started(step: &StepContext, event: &Event) -> Option<Draft> {
    let (node, term, is_pre_vote) = match *event {
        Event::Node(NodeEvent::RoleChanged {
            node,
            term,
            to: to @ (StateType::Candidate | StateType::PreCandidate),
            ..
        }) => (node, term, to == StateType::PreCandidate),
        // A pre-candidate that starts again changes neither its role nor its term.
        Event::Node(NodeEvent::Raft {
            event: RaftEvent::BecamePreCandidate { id, term }, ..
        }) => (id, term, true),
        _ => return None,
    };
    let (view, action) = (step.node(node)?, Action::containing(step, event));
    let is_transfer = action.has_logged(|it| matches!(it, RaftEvent::TimeoutNowReceived { .. }));
    let is_retry = matches!(action.role_change(), Some((StateType::Candidate, _)));
    let (headline, request) = match () {
        () if is_pre_vote => (TOLD_PRE_STANDS, MessageType::MsgPreVote),
        () if is_transfer => (TOLD_STANDS_HANDED, MessageType::MsgVote),
        () if is_retry => (TOLD_AGAIN, MessageType::MsgVote),
        () => (TOLD_STANDS, MessageType::MsgVote),
    };
    let mut others = voters(view);
    others.extend(implied_voters(step, node));
    let others = Vec::from_iter(others.into_iter().filter(|id| *id != node));
    let consequence = match () {
        () if is_pre_vote => TOLD_PRE_STANDS_WHY,
        () if others.is_empty() => TOLD_STANDS_ALONE,
        () => TOLD_STANDS_ASKS,
    };
    let needs_disk = !view.host.is_async() || delays_vote_requests(step, node);
    let requests_wait = consequence == TOLD_STANDS_ASKS && view.host.disk_stalled && needs_disk;
    let args = typed_args![
        node,
        term,
        earlier_term = action.term_before(node)?,
        next_term = term.saturating_add(1),
        others,
        leader = action.message_to(node).map_or(0, |message| message.from),
        message = message_name(step, request)
    ];
    let draft = vocabulary::draft(step, headline, args);
    let draft = match action.tally() {
        Some((granted, _)) => draft
            .with_count(count_of(step, view, granted))
            .reason(TOLD_STANDS_PRE)
            .reason(consequence),
        None => {
            let cause = match () {
                () if is_transfer => TOLD_STANDS_HANDED_WHY,
                () if !action.is_tick_of(node) => TOLD_STANDS_TOLD,
                () if is_retry => TOLD_AGAIN_WHY,
                () => TOLD_STANDS_WHY,
            };
            let draft = draft.with_count(step.reachable_voters(view));
            // A trace does not record why an election starts or which nodes are the first voters.
            // It records the node's vote and its requests as separate events, which might never
            // happen.
            if step.lab.recording().is_some() {
                draft
            } else {
                draft
                    .reason(cause)
                    .first_true_reason(&[TOLD_CANNOT_WIN, consequence])
                    .reason_if(action.is_tick_of(node), TOLD_TIMEOUT_RANDOM)
            }
        }
    };
    let draft = action.cover(with_implied_voters(step, draft, node), |event| {
        is_term_change(event)
            || matches!(
                event,
                Event::Node(NodeEvent::RoleChanged { .. } | NodeEvent::VoteCast { .. })
                    | Event::Network(NetworkEvent::Delivered { .. })
            )
    });
    let mut draft =
        draft.reason_if(requests_wait, TOLD_REQUESTS_WAIT).suggest_step(TOLD_VOTES_NEXT);
    // Beside a working leader, time only brings more elections that this node cannot win.
    if step.leaders().iter().any(|leader| step.reachable_voters(leader).is_quorum) {
        draft = draft.suggest(TOLD_HEAL_NEXT);
    }
    Some(draft.suggest(TOLD_PLAY_NEXT).suggest_recovery())
}

/// Returns whether the vote requests of a node wait for its append thread. In etcd, only the
/// candidate's own vote does.
pub(super) fn delays_vote_requests(step: &StepContext, node: NodeId) -> bool {
    let raft = step.lab.cluster().and_then(|cluster| cluster.raft(node));
    raft.is_some_and(|raft| raft.delays_vote_requests())
}

/// Returns the voters of the further configuration whose quorum a candidate needs, if there is one.
pub(super) fn implied_voters(step: &StepContext, node: NodeId) -> Vec<NodeId> {
    let implied = step.lab.cluster().and_then(|it| it.raft(node)?.trk().implied_voters());
    implied.map_or(Vec::new(), |voters| voters.ids().iter().collect())
}

/// Adds that a quorum of the candidate's own voters is not enough, if that is so.
fn with_implied_voters(step: &StepContext, draft: Draft, node: NodeId) -> Draft {
    let implied = implied_voters(step, node);
    if implied.is_empty() {
        return draft;
    }
    draft.with_args(typed_args![implied]).reason(TOLD_IMPLIED_VOTERS)
}

/// Describes a node of simulator version 5 that commits a membership change instead of campaigning.
pub(super) fn commit_implied(step: &StepContext, event: &Event) -> Option<Draft> {
    let RaftEvent::ImpliedCommit { id: node, index } = *logged(event)? else {
        return None;
    };
    let draft = Draft::new(TOLD_IMPLIED_COMMIT, typed_args![node, index]).at(&[index]);
    let is_commit = |other: &Event| matches!(other, Event::Log(LogEvent::Committed { .. }));
    Some(Action::containing(step, event).cover(draft.reason(TOLD_IMPLIED_COMMIT_WHY), is_commit))
}

/// Describes a node that does not start an election, although it was asked to or timed out.
pub(super) fn campaign_declined(step: &StepContext, event: &Event) -> Option<Draft> {
    let (node, reason) = match *logged(event)? {
        RaftEvent::IgnoredHup { id } => (id, TOLD_ALREADY_LEADER),
        RaftEvent::CannotCampaign { id, .. } => (id, TOLD_DECLINES_CHANGE),
        RaftEvent::TimeoutNowIgnored { id, .. } => (id, TOLD_DECLINES_CAMPAIGNING),
        // These are the two conditions of `promotable`.
        RaftEvent::Unpromotable { id } if voters(step.node(id)?).contains(&id) => {
            (id, TOLD_DECLINES_SNAPSHOT)
        }
        RaftEvent::Unpromotable { id } => (id, TOLD_DECLINES_NOT_VOTER),
        _ => return None,
    };
    let (headline, from) = match Action::containing(step, event).message_to(node) {
        Some(message) if message.kind == MessageType::MsgTimeoutNow => {
            (TOLD_DECLINES_TRANSFER, message.from)
        }
        _ => (TOLD_DECLINES, 0),
    };
    let args = typed_args![node, from];
    Some(vocabulary::draft(step, headline, args).reason(reason))
}

/// Compares `have` votes with the quorum of `node`'s configuration.
pub(super) fn count_of(step: &StepContext, node: &NodeView, have: usize) -> VoterCount {
    let votes = step.node_ids_where(&|voter| node.votes.contains(&(voter.id, true)));
    let mut count = step.count_voters(node, &votes);
    // After a change of role, the node no longer records who voted.
    if count.have != have {
        (count.have, count.halves) = (have, None);
    }
    count
}

/// Describes how many votes a candidate, or how many pre-votes a pre-candidate, has so far.
pub(super) fn vote_count_draft(step: &StepContext, node: &NodeView) -> Draft {
    let votes = step.node_ids_where(&|voter| node.votes.contains(&(voter.id, true)));
    let headline = match node.role {
        StateType::PreCandidate => TOLD_PRE_COUNTS,
        _ => TOLD_COUNTS,
    };
    let draft = Draft::new(headline, typed_args![node = node.id]).awaiting(node.id);
    with_votes_in_view(step, draft, node, step.count_voters(node, &votes))
}

/// Describes a candidate that counts a vote response and has not won.
pub(super) fn vote_counted(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    let headline = match message.kind {
        MessageType::MsgVoteResp => TOLD_COUNTS,
        MessageType::MsgPreVoteResp => TOLD_PRE_COUNTS,
        _ => return None,
    };
    let (view, action) = (step.node(message.to)?, Action::containing(step, event));
    // A trace has no tally, and does not record which nodes are the first voters.
    let (granted, denied) = action.tally()?;
    let count = count_of(step, view, granted);
    let args =
        typed_args![node = view.id, from = message.from, ballot = ballot(message.kind), denied];
    let draft = match action.role_change() {
        None => with_votes_in_view(step, Draft::new(headline, args), view, count)
            .reason_if(message.reject, TOLD_COUNTS_DENIED)
            .reason_if(step.was_disturbed(message), TOLD_VOTE_COUNTS_ONCE)
            .reason(TOLD_QUORUM_OUT_OF_REACH),
        Some((_, StateType::Follower)) => {
            let draft = Draft::new(TOLD_LOSES_ELECTION, args).with_count(count);
            let draft = with_lost_half(step, draft, view, message.from, denied);
            action.cover(draft, |event| matches!(event, Event::Node(NodeEvent::RoleChanged { .. })))
        }
        Some(_) => return None,
    };
    Some(draft)
}

/// Adds the `count` that etcd has. The Paper view also counts the candidate's own vote.
fn with_votes_in_view(
    step: &StepContext,
    draft: Draft,
    candidate: &NodeView,
    count: VoterCount,
) -> Draft {
    let draft = with_implied_voters(step, draft, candidate.id);
    if step.depth == Depth::Etcd || !status::awaits_own_vote(candidate) {
        return draft.with_count(count);
    }
    let grants = |it: &NodeView| it.id == candidate.id || candidate.votes.contains(&(it.id, true));
    draft
        .with_count(step.count_voters(candidate, &step.node_ids_where(&grants)))
        .with_args(typed_args![unsynced = candidate.id])
        .reason(TOLD_OWN_VOTE_PENDING)
}

/// If `candidate` is in a joint configuration, adds which half can no longer elect it after the
/// denial from `last`, which is one of `denied` in total.
fn with_lost_half(
    step: &StepContext,
    draft: Draft,
    candidate: &NodeView,
    last: NodeId,
    denied: usize,
) -> Draft {
    let is_joint = !candidate.config.voters_outgoing.is_empty();
    let Some(before) = is_joint.then(|| step.node_before(candidate.id)).flatten() else {
        return draft;
    };
    let has_denied = |id: &NodeId| *id == last || before.votes.contains(&(*id, false));
    let (deniers, rest): (Vec<_>, Vec<_>) = voters(candidate).into_iter().partition(has_denied);
    let halves = step.count_voters(candidate, &rest).halves;
    match halves.and_then(|halves| short_of_quorum(&halves)) {
        Some(short) if deniers.len() == denied => draft
            .with_args(typed_args![deniers, half = Localized(short)])
            .reason(TOLD_JOINT_ELECTION_LOST),
        _ => draft,
    }
}
