//! Finds the outcomes of elections and pre-votes.

use super::happening::Happening;
use super::replay::Step;
use cluster::event::{Event, MachineEvent, NodeEvent};
use raft_core::StateType::{Candidate, Follower, Leader, PreCandidate};
use raft_core::{NodeId, RaftEvent, Term};
use std::collections::BTreeSet;

/// Why a leader has stepped down.
#[derive(Clone, Copy)]
pub(super) enum StepDown {
    /// This node has sent it a message of this later term.
    LaterTerm(NodeId, Term),
    CheckQuorum,
}

/// The nodes whose pre-vote is in progress. A further one changes no role, so it has no event.
#[derive(Clone, Default)]
pub(super) struct Elections(BTreeSet<NodeId>);

impl Elections {
    pub(super) fn read(&mut self, step: &Step, event: &Event) -> Option<Happening> {
        match *event {
            Event::Node(NodeEvent::Raft { node, event: RaftEvent::BecamePreCandidate { .. } }) => {
                let is_first = self.0.insert(node);
                (!is_first).then_some(Happening::PreVoteFailed(node))
            }
            Event::Machine(MachineEvent::Crashed { node, .. }) => {
                self.0.remove(&node);
                None
            }
            Event::Node(NodeEvent::RoleChanged { node, term, from, to }) => {
                if to != PreCandidate {
                    self.0.remove(&node);
                }
                match (from, to) {
                    (_, Leader) => Some(Happening::Elected { node, term }),
                    (Leader, _) => Some(Happening::SteppedDown(node, why_step_down(step, node))),
                    (Follower, _) | (PreCandidate, Candidate) => None,
                    (PreCandidate, _) => Some(end_of_pre_vote(step, node)),
                    (Candidate, _) => Some(Happening::ElectionFailed(node)),
                }
            }
            _ => None,
        }
    }
}

fn end_of_pre_vote(step: &Step, node: NodeId) -> Happening {
    let nodes = step.lab.node_summaries();
    match nodes.iter().find(|it| it.id == node && it.lead != 0) {
        Some(follower) => Happening::PreVoteEnded { node, leader: follower.lead },
        None => Happening::PreVoteFailed(node),
    }
}

fn why_step_down(step: &Step, leader: NodeId) -> Option<StepDown> {
    step.events.iter().find_map(|event| match *event {
        Event::Node(NodeEvent::Raft { node, ref event }) if node == leader => match *event {
            RaftEvent::HigherTerm { from, msg_term, .. } => {
                Some(StepDown::LaterTerm(from, msg_term))
            }
            RaftEvent::SteppedDown { .. } => Some(StepDown::CheckQuorum),
            _ => None,
        },
        _ => None,
    })
}
