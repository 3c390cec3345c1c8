//! Headline rules for elections: campaigns, and votes that are granted or denied.

use crate::arg::Arg::{Node, Nodes};
use crate::arg::{IntoArg, typed_args};
use crate::draft::Draft;
use crate::keys::Sentence;
use crate::step_context::{StepContext, VoterCount, voters};
use cluster::event::{Event, NetworkEvent, NodeEvent};
use cluster::view::{MessageView, NodeView};
use raft_core::{MessageType, NodeId, RaftEvent, StateType, Term};

/// Describes a node that starts an election or a pre-vote, or votes for another node.
pub(super) fn campaign_or_vote(step: &StepContext, event: &Event) -> Option<Draft> {
    match *event {
        Event::Node(NodeEvent::RoleChanged {
            node,
            term,
            from,
            to,
        }) => {
            let view = step.node(node)?;
            let (headline, reason) = match to {
                StateType::Candidate => campaign_cause(step, view, from),
                StateType::PreCandidate => (Sentence::PreStands, Sentence::PreStandsWhy),
                _ => return None,
            };
            Some(
                campaign_draft(step, view, term, headline)
                    .first_true_reason(&[Sentence::CannotWin, reason]),
            )
        }
        Event::Node(NodeEvent::VoteCast {
            node,
            term,
            candidate,
        }) if node != candidate => {
            let args = typed_args![node = Node(node), from = Node(candidate), term];
            let reason = [Sentence::VotesWhy, Sentence::VotesUncheckedWhy];
            Some(Draft::new(Sentence::Votes, args).first_true_reason(&reason))
        }
        _ => None,
    }
}

/// Returns the sender of a `MsgTimeoutNow` that was delivered in this step, if there is one.
fn transferring_leader(step: &StepContext) -> Option<NodeId> {
    step.find_event(|event| match event {
        Event::Network(NetworkEvent::Delivered { message }) => {
            (message.kind == MessageType::MsgTimeoutNow).then_some(message.from)
        }
        _ => None,
    })
}

/// Returns the headline and the reason for a node that becomes a candidate after having the role
/// `from`.
fn campaign_cause(step: &StepContext, node: &NodeView, from: StateType) -> (Sentence, Sentence) {
    let ticked = Event::Node(NodeEvent::Ticked { node: node.id });
    match from {
        _ if transferring_leader(step).is_some() => {
            (Sentence::StandsHanded, Sentence::StandsHandedWhy)
        }
        StateType::PreCandidate if step.granted_votes().is_some() => {
            (Sentence::Stands, Sentence::StandsPre)
        }
        StateType::Candidate => (Sentence::Again, Sentence::AgainWhy),
        _ if voters(node).len() == 1 => (Sentence::Stands, Sentence::StandsAlone),
        _ if step.events.contains(&ticked) => (Sentence::Stands, Sentence::StandsWhy),
        _ => (Sentence::Stands, Sentence::StandsTold),
    }
}

/// Builds the draft for a node that starts an election or a pre-vote in `term`.
fn campaign_draft(step: &StepContext, node: &NodeView, term: Term, headline: Sentence) -> Draft {
    let others = voters(node).into_iter().filter(|id| *id != node.id);
    let args = typed_args![
        node = Node(node.id),
        term,
        old = term.saturating_sub(1),
        next_term = term.saturating_add(1),
        others = Nodes(others.collect()),
        leader = Node(transferring_leader(step).unwrap_or(0))
    ];
    let too_few = Some(step.reachable_voters(node)).filter(|reach| !reach.is_quorum);
    Draft::new(headline, args)
        .with_count(too_few.unwrap_or_else(|| winning_votes(step, node)))
        .suggest_step(Sentence::VotesNext)
        .suggest(Sentence::StuckNext)
        .suggest(Sentence::PlayNext)
}

/// Counts the votes with which `node` wins an election or pre-vote in this step. Without a tally,
/// assumes exactly a quorum.
pub(super) fn winning_votes(step: &StepContext, node: &NodeView) -> VoterCount {
    let count = step.count_voters(node, &[]);
    let have = step.granted_votes().unwrap_or(count.needed);
    VoterCount { have, ..count }
}

/// Describes how many votes a candidate has so far.
pub(super) fn vote_count_draft(step: &StepContext, node: &NodeView) -> Draft {
    let votes = step.node_ids_where(&|voter| node.votes.contains(&(voter.id, true)));
    Draft::new(Sentence::Counts, typed_args![node = Node(node.id)])
        .with_count(step.count_voters(node, &votes))
}

/// Describes a delivered vote request that does not lead to a new vote, or a vote response that
/// reaches a candidate.
pub(super) fn vote_message_delivered(step: &StepContext, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    let to = step.node(message.to)?;
    match message.kind {
        MessageType::MsgVote | MessageType::MsgPreVote => Some(vote_decision(step, to, message)),
        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
            let is_campaigning = matches!(to.role, StateType::Candidate | StateType::PreCandidate);
            is_campaigning.then(|| vote_count_draft(step, to))
        }
        _ => None,
    }
}

/// Describes how the node `to` responds to a vote or pre-vote request, and why.
fn vote_decision(step: &StepContext, to: &NodeView, request: &MessageView) -> Draft {
    let (log_is_behind, own, theirs) = if request.log_term == to.log.last_term {
        (Sentence::RefusesShort, to.log.last, request.index)
    } else {
        (Sentence::RefusesTerm, to.log.last_term, request.log_term)
    };
    let args = typed_args![
        node = Node(to.id),
        from = Node(request.from),
        other = Node(to.vote),
        leader = Node(to.lead),
        own,
        theirs,
        term = request.term
    ];
    let draft = |headline| Draft::new(headline, args);
    let has_voted = to.term == request.term && ![0, request.from].contains(&to.vote);
    let decision = match step.raft_events().next() {
        Some(RaftEvent::LeaseNotExpired { .. }) => draft(Sentence::IgnoresLeads)
            .reason(Sentence::IgnoresWhy)
            .fall_back_to(Sentence::Ignores)
            .reason(Sentence::IgnoresWhy),
        Some(RaftEvent::CastVote(vote)) => match vote.msg_type {
            MessageType::MsgVote => draft(Sentence::VotesAgain),
            _ => draft(Sentence::WouldVote).reason(Sentence::WouldVoteWhy),
        },
        _ if to.term > request.term => draft(Sentence::OldTerm),
        _ if theirs < own => draft(log_is_behind).reason(Sentence::RefusesWhy),
        _ if has_voted => draft(Sentence::RefusesVoted).reason(Sentence::RefusesVotedWhy),
        _ => return draft(Sentence::Refuses),
    };
    decision.fall_back_to(Sentence::Refuses)
}

/// Describes a node that starts to follow a leader.
pub(super) fn starts_following(step: &StepContext, event: &Event) -> Option<Draft> {
    let (Event::Node(NodeEvent::RoleChanged {
        node,
        term,
        to: StateType::Follower,
        ..
    })
    | Event::Node(NodeEvent::TermChanged { node, to: term, .. })) = event
    else {
        return None;
    };
    let lead = step.node(*node)?.lead;
    let from = match event {
        Event::Node(NodeEvent::RoleChanged { from, .. }) => *from,
        _ => StateType::Follower,
    };
    let args = typed_args![node = Node(*node), leader = Node(lead), term];
    (lead != 0).then(|| {
        let draft = Draft::new(Sentence::Follows, args);
        let term_changed =
            step.any_event(|event| matches!(event, Event::Node(NodeEvent::TermChanged { .. })));
        draft.reason_if(
            from == StateType::Candidate && !term_changed,
            Sentence::FollowsWhy,
        )
    })
}
