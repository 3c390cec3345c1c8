//! The nodes that the focus chooses, or that the Storage diagram chooses without a focus.
use super::Context;
use crate::request::layers::Layer;
use crate::request::look::Diagram;
use cluster::view::NodeView;
use narration::running_nodes_by_term;
use raft_core::{NodeId, StateType};

impl Context<'_> {
    /// Returns the nodes of the focus. In the Storage diagram they have the three rows, and without
    /// a focus they are the leader and one follower.
    pub(crate) fn chosen_nodes(&self) -> Vec<NodeId> {
        let mut nodes = self.look.focus.clone();
        nodes.retain(|node| self.run.node(*node).is_some());
        if nodes.is_empty() && self.look.diagram == Diagram::Storage {
            nodes.extend(leading_node(self));
            nodes.extend(follower(self, nodes.first().copied()));
        }
        nodes
    }

    /// Returns whether a node's lane is opened into three rows. The Storage diagram opens its
    /// nodes. A picture of a subject also opens a node whose `unstable` overrides entries in
    /// `Storage`.
    pub(crate) fn is_opened(&self, node: &NodeView) -> bool {
        let is_open_by_itself = || {
            self.is_at_subject()
                && self.shows(Layer::Storage)
                && self.disclosure.verdicts
                && !self.run.storage(node).stale.is_empty()
        };
        let is_chosen =
            self.look.diagram == Diagram::Storage && self.chosen_nodes().contains(&node.id);
        (is_chosen || is_open_by_itself()) && self.run.has_rows(node, self.look.depth)
    }
}

/// Returns the leader, or else a candidate, or else the leader that a node still follows, or else
/// the first node.
fn leading_node(context: &Context) -> Option<NodeId> {
    let nodes = &context.run.nodes;
    let candidates = running_nodes_by_term(nodes, |role| role != StateType::Follower);
    let followed = || nodes.iter().find_map(|node| context.run.node(node.lead));
    let node = context.shown_leader().or(candidates.first().copied()).or_else(followed);
    node.or(nodes.first()).map(|node| node.id)
}

/// Returns the node that a question, a repair or the latest action is about, or else the first that
/// the latest write has reached. The headline does not decide, because it moves between the
/// followers several times during one write.
fn follower(context: &Context, leader: Option<NodeId>) -> Option<NodeId> {
    let (run, recent) = (&context.run, &context.run.recent);
    let mut nodes = context.subject.nodes.clone();
    // A scope starts before the rejection, which a question might be about.
    if let Some(scope) = recent.scope.as_ref().filter(|_| context.disclosure.forecasts) {
        nodes.extend(scope.followers.iter().map(|it| it.follower));
    }
    nodes.extend(run.recent_repairs().map(|it| it.follower));
    nodes.extend(recent.acted_on);
    nodes.extend(recent.first_receiver);
    nodes.extend(run.nodes.iter().filter(|node| node.up).chain(&run.nodes).map(|node| node.id));
    nodes.into_iter().find(|node| Some(*node) != leader && run.node(*node).is_some())
}
