//! The deciding node before and after a step.
use super::Trigger;
use crate::{Answer, Depth, Explanation, Kind, Question};
use cluster::event::Event;
use cluster::view::{NodeView, ProgressView};
use raft_core::{Index, NodeId, StateType, Term};
use timeline::lab::Lab;

/// A step, seen from the node that decides in it.
pub(super) struct Step<'a> {
    trigger: &'a Trigger<'a>,
    pub(super) view: Depth,
    pub(super) events: &'a [Event],
    pub(super) lab_before: &'a Lab,
    pub(super) lab_after: &'a Lab,
    pub(super) before: NodeView,
    pub(super) after: NodeView,
}

impl<'a> Step<'a> {
    pub(super) fn new(trigger: &'a Trigger<'a>, lab_before: &'a Lab, view: Depth) -> Option<Self> {
        Some(Self {
            trigger,
            view,
            events: trigger.events,
            lab_before,
            lab_after: trigger.after,
            before: node_view(lab_before, trigger.node)?,
            after: node_view(trigger.after, trigger.node)?,
        })
    }

    /// Returns a question of this step that has no misconceptions yet.
    pub(super) fn ask(&self, kind: Kind, answer: Answer, explanation: Explanation) -> Question {
        let message = self.trigger.message;
        let stays_in_term = message.is_none_or(|it| it.term <= self.before.term);
        Question {
            kind,
            node: self.before.id,
            peer: message.map(|it| it.from),
            message: message.cloned(),
            is_leader: self.before.role == StateType::Leader && stays_in_term,
            answer,
            explanation,
            misconceptions: Vec::new(),
            impossible: Vec::new(),
            also_right: 0..0,
            input: self.trigger.input.clone(),
        }
    }

    /// Returns the term at `index` in a node's log before the step, if the node knows it.
    pub(super) fn term_at(&self, node: &NodeView, index: Index) -> Option<Term> {
        if index == node.log.snapshot.0 {
            return Some(node.log.snapshot.1);
        }
        let entries = self.lab_before.entries(node.id, index..=index);
        entries.first().map(|entry| entry.term)
    }

    /// Returns a follower's `Progress` before and after the step, if the node leads throughout.
    pub(super) fn progress(&self, follower: NodeId) -> Option<(&ProgressView, &ProgressView)> {
        let is_follower = |progress: &&ProgressView| progress.follower == follower;
        let before = self.before.progress.iter().find(is_follower)?;
        Some((before, self.after.progress.iter().find(is_follower)?))
    }
}

pub(super) fn node_view(lab: &Lab, id: NodeId) -> Option<NodeView> {
    lab.node_summaries().into_iter().find(|node| node.id == id)
}
