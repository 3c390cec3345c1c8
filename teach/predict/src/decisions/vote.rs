//! A node's decision on a `MsgVote`.
use super::step::Step;
use crate::Misconception::{IgnoresLog, LongerLog, VotesTwice};
use crate::explanation::fact;
use crate::{Answer, Choice, Explanation, Kind, Question};
use cluster::event::{Event, NodeEvent};
use cluster::view::{MessageView, NodeView};
use raft_core::{NONE, RaftEvent};
use std::cmp::Ordering::{Equal, Greater, Less};

pub(super) fn question(step: &Step<'_>, request: &MessageView) -> Option<Question> {
    let node = &step.before;
    let is_new_term = request.term > node.term;
    // etcd also denies the vote if it knows a leader, which is not one of the paper's rules.
    if !is_new_term && node.lead != NONE {
        return None;
    }
    let granted = step.events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::Raft { event, .. }) => match event {
            RaftEvent::CastVote(_) => Some(true),
            RaftEvent::RejectedVote(_) => Some(false),
            _ => None,
        },
        _ => None,
    })?;
    let can_vote = is_new_term || node.vote == NONE || node.vote == request.from;
    let is_as_long = request.index >= node.log.last;
    let is_up_to_date = (request.log_term, request.index) >= (node.log.last_term, node.log.last);
    let mut question =
        step.ask(Kind::Vote, vote(granted), explain(&step.before, request, can_vote));
    question.consider(IgnoresLog, vote(can_vote));
    question.consider(LongerLog, vote(can_vote && is_as_long));
    question.consider(VotesTwice, vote(is_up_to_date));
    Some(question)
}

fn explain(node: &NodeView, request: &MessageView, can_vote: bool) -> Explanation {
    let (term, index, theirs) = (request.term, request.index, request.log_term);
    let (last, own) = (node.log.last, node.log.last_term);
    if !can_vote {
        return Explanation::new("one-vote", [fact!("voted", vote = vec![node.vote], term)]);
    }
    let is_free = fact!("vote-is-free", term);
    let explanation = match (theirs.cmp(&own), index < last) {
        (Less, _) => Explanation::new("last-term", [fact!("earlier-term", theirs, own)]),
        (Greater, _) => Explanation::new("last-term", [fact!("later-term", theirs, own), is_free]),
        (Equal, true) => Explanation::new("length", [fact!("shorter", own, index, last)]),
        (Equal, false) => Explanation::new("length", [fact!("as-long", own, index, last), is_free]),
    };
    explanation.about(last)
}

fn vote(granted: bool) -> Answer {
    if granted { Choice::Grant } else { Choice::Deny }.alone()
}
