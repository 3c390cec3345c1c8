//! The nodes that the focus chooses, or that the Storage diagram chooses without a focus.
use super::context::{DiagramContext, Mode};
use super::progress::shown_leader;
use super::subject::Diagram;
use narration::running_nodes_by_term;
use raft_core::{NodeId, StateType};

/// Returns the nodes of the focus. In the Storage diagram they have the three rows, and without a
/// focus they are the leader and one follower.
pub(super) fn nodes(context: &DiagramContext) -> Vec<NodeId> {
    let mut nodes = context.subject.focus.clone();
    nodes.retain(|node| context.run.node(*node).is_some());
    if nodes.is_empty() && context.subject.diagram == Diagram::Storage {
        nodes.extend(leading_node(context));
        nodes.extend(follower(context, nodes.first().copied()));
    }
    nodes
}

/// Returns whether all nodes but the chosen ones have thin lines. A card that opens a node into its
/// rows features its own nodes instead, and the diagram beside the source has few lanes anyway.
pub(super) fn are_exclusive(context: &DiagramContext) -> bool {
    let (subject, lesson) = (&context.subject, &context.lesson);
    let has_focus = subject.focus.iter().any(|node| context.run.node(*node).is_some());
    let is_exclusive = match subject.diagram {
        Diagram::Storage => !(has_focus && lesson.is_open && lesson.mode == Mode::Card),
        Diagram::Logs | Diagram::Backoff | Diagram::Network => has_focus,
    };
    is_exclusive && context.selection.shown_nodes.is_none()
}

/// Returns the leader, or else a candidate, or else the leader that the others still follow.
fn leading_node(context: &DiagramContext) -> Option<NodeId> {
    let nodes = &context.run.nodes;
    let candidates = running_nodes_by_term(nodes, |role| role != StateType::Follower);
    let followed = || nodes.iter().find_map(|node| context.run.node(node.lead));
    let node = shown_leader(context).or(candidates.first().copied()).or_else(followed);
    node.or(nodes.first()).map(|node| node.id)
}

/// Returns the node that a question, a repair or the latest action is about, or else the first that
/// the latest write has reached. The headline does not decide, because it moves between the
/// followers several times during one write.
fn follower(context: &DiagramContext, leader: Option<NodeId>) -> Option<NodeId> {
    let (run, recent) = (&context.run, &context.run.recent);
    let mut nodes = context.subject.nodes.clone();
    // A scope starts before the rejection, which Predict might ask about.
    if let Some(scope) = recent.scope.as_ref().filter(|_| context.lesson.disclosure.forecasts) {
        nodes.extend(scope.followers.iter().map(|it| it.follower));
    }
    nodes.extend(run.recent_repairs().map(|it| it.follower));
    nodes.extend(recent.acted_on);
    nodes.extend(recent.first_receiver);
    nodes.extend(run.nodes.iter().filter(|node| node.up).chain(&run.nodes).map(|node| node.id));
    nodes.into_iter().find(|node| Some(*node) != leader && run.node(*node).is_some())
}
