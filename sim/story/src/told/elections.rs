//! Headline rules for elections: campaigns, and votes that are granted or denied.

use super::*;
use cluster::event::{NetworkEvent, NodeEvent};
use cluster::view::{MessageView, NodeView};
use raft_core::{MessageType, NodeId, RaftEvent, StateType, Term};

/// Describes a node that starts an election or a pre-vote, or votes for another node.
pub(super) fn stands_or_votes(step: &Moment, event: &Event) -> Option<Draft> {
    match *event {
        Event::Node(NodeEvent::RoleChanged {
            node,
            term,
            from,
            to,
        }) => {
            let view = step.node(node)?;
            let (headline, why) = match to {
                StateType::Candidate => cause(step, view, from),
                StateType::PreCandidate => ("told.pre_stands", "told.pre_stands_why"),
                _ => return None,
            };
            Some(stands(step, view, term, headline).why_of(&["told.cannot_win", why]))
        }
        Event::Node(NodeEvent::VoteCast {
            node,
            term,
            candidate,
        }) if node != candidate => {
            let args = facts![node = Node(node), from = Node(candidate), term];
            let why = ["told.votes_why", "told.votes_unchecked_why"];
            Some(Draft::new("told.votes", args).why_of(&why))
        }
        _ => None,
    }
}

/// Returns the leader whose `MsgTimeoutNow` was delivered in this step.
fn handed_over_by(step: &Moment) -> Option<NodeId> {
    step.find(|event| match event {
        Event::Network(NetworkEvent::Delivered { message }) => {
            (message.kind == MessageType::MsgTimeoutNow).then_some(message.from)
        }
        _ => None,
    })
}

/// Returns the headline and the reason for a node that becomes a candidate after having the role
/// `from`.
fn cause(step: &Moment, node: &NodeView, from: StateType) -> (&'static str, &'static str) {
    let ticked = Event::Node(NodeEvent::Ticked { node: node.id });
    match from {
        _ if handed_over_by(step).is_some() => ("told.stands_handed", "told.stands_handed_why"),
        StateType::PreCandidate if step.granted().is_some() => ("told.stands", "told.stands_pre"),
        StateType::Candidate => ("told.again", "told.again_why"),
        _ if voters(node).len() == 1 => ("told.stands", "told.stands_alone"),
        _ if step.events.contains(&ticked) => ("told.stands", "told.stands_why"),
        _ => ("told.stands", "told.stands_told"),
    }
}

/// Builds the draft for a node that starts an election or a pre-vote in `term`.
fn stands(step: &Moment, node: &NodeView, term: Term, headline: &'static str) -> Draft {
    let others = voters(node).into_iter().filter(|id| *id != node.id);
    let args = facts![
        node = Node(node.id),
        term,
        old = term.saturating_sub(1),
        next_term = term.saturating_add(1),
        others = Nodes(others.collect()),
        leader = Node(handed_over_by(step).unwrap_or(0))
    ];
    let too_few = Some(step.reach(node)).filter(|reach| !reach.is_enough);
    Draft::new(headline, args)
        .count(too_few.unwrap_or_else(|| tally(step, node)))
        .forward("told.votes_next")
        .next("told.stuck_next")
        .next("told.play_next")
}

/// Counts the votes with which `node` wins an election or pre-vote in this step. Without a tally,
/// assumes exactly a quorum.
pub(super) fn tally(step: &Moment, node: &NodeView) -> Count {
    let count = step.count(node, &[]);
    let have = step.granted().unwrap_or(count.needed);
    Count { have, ..count }
}

/// Describes how many votes a candidate has so far.
pub(super) fn counts(step: &Moment, node: &NodeView) -> Draft {
    let votes = step.those(&|voter| node.votes.contains(&(voter.id, true)));
    Draft::new("told.counts", facts![node = Node(node.id)]).count(step.count(node, &votes))
}

/// Describes a delivered vote request that does not lead to a new vote, or a vote response that
/// reaches a candidate.
pub(super) fn answers(step: &Moment, event: &Event) -> Option<Draft> {
    let Event::Network(NetworkEvent::Delivered { message }) = event else {
        return None;
    };
    let to = step.node(message.to)?;
    match message.kind {
        MessageType::MsgVote | MessageType::MsgPreVote => Some(decides(step, to, message)),
        MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
            let stands = matches!(to.role, StateType::Candidate | StateType::PreCandidate);
            stands.then(|| counts(step, to))
        }
        _ => None,
    }
}

/// Describes how the node `to` responds to a vote or pre-vote request, and why.
fn decides(step: &Moment, to: &NodeView, request: &MessageView) -> Draft {
    let (behind, own, theirs) = match request.log_term == to.log.last_term {
        true => ("told.refuses_short", to.log.last, request.index),
        false => ("told.refuses_term", to.log.last_term, request.log_term),
    };
    let args = facts![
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
        Some(RaftEvent::LeaseNotExpired { .. }) => draft("told.ignores_leads")
            .why("told.ignores_why")
            .otherwise("told.ignores")
            .why("told.ignores_why"),
        Some(RaftEvent::CastVote(vote)) => match vote.msg_type {
            MessageType::MsgVote => draft("told.votes_again"),
            _ => draft("told.would_vote").why("told.would_vote_why"),
        },
        _ if to.term > request.term => draft("told.old_term"),
        _ if theirs < own => draft(behind).why("told.refuses_why"),
        _ if has_voted => draft("told.refuses_voted").why("told.refuses_voted_why"),
        _ => return draft("told.refuses"),
    };
    decision.otherwise("told.refuses")
}

/// Describes a node that starts to follow a leader.
pub(super) fn follows(step: &Moment, event: &Event) -> Option<Draft> {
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
    let args = facts![node = Node(*node), leader = Node(lead), term];
    (lead != 0).then(|| {
        let draft = Draft::new("told.follows", args);
        let is_later =
            step.any(|event| matches!(event, Event::Node(NodeEvent::TermChanged { .. })));
        draft.why_if(
            from == StateType::Candidate && !is_later,
            "told.follows_why",
        )
    })
}
