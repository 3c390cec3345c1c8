//! A node's decision on a `MsgVote`.
use super::step::Step;
use crate::Misconception::{IgnoresLog, LongerLog, VotesTwice};
use crate::{Answer, Choice, Kind, Question};
use cluster::event::{Event, NodeEvent};
use cluster::view::MessageView;
use raft_core::{NONE, RaftEvent};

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
    let mut question = step.ask(Kind::Vote, vote(granted));
    question.consider(IgnoresLog, vote(can_vote));
    question.consider(LongerLog, vote(can_vote && is_as_long));
    question.consider(VotesTwice, vote(is_up_to_date));
    Some(question)
}

fn vote(granted: bool) -> Answer {
    if granted { Choice::Grant } else { Choice::Deny }.alone()
}
