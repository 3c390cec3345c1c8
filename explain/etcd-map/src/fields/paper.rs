//! The state that Figure 2 of the Raft paper gives every server.
use super::builder::{Tree, node_name};
use super::{Target, log};
use cluster::view::{NodeView, ProgressView};
use raft_core::{Index, NONE};
use timeline::lab::Lab;

/// Adds the persistent state and, for a running node, the volatile state.
pub(super) fn state(tree: &mut Tree, lab: &Lab, node: &NodeView) {
    tree.field("currentTerm", &node.term);
    match node.vote {
        NONE => tree.field("votedFor", &"null"),
        vote => tree.field("votedFor", &node_name(vote)),
    };
    log::entries(tree, "log[]", lab, node);
    if !node.up {
        return;
    }
    tree.field("commitIndex", &node.log.committed).shows(Target::Committed);
    tree.field("lastApplied", &node.log.machine).shows(Target::Applied);
    per_follower(tree, node, "nextIndex", |row| (row.next, Target::Next(row.follower)));
    per_follower(tree, node, "matchIndex", |row| (row.matched, Target::Match(row.follower)));
}

/// Adds one of a leader's arrays. Other nodes have none.
fn per_follower(
    tree: &mut Tree,
    node: &NodeView,
    name: &'static str,
    value: fn(&ProgressView) -> (Index, Target),
) {
    if node.progress.is_empty() {
        return;
    }
    tree.field(&format!("{name}[]"), &"").summary().expanded();
    tree.children(name, &mut |tree| {
        for row in node.progress.iter().filter(|row| row.follower != node.id) {
            let (index, target) = value(row);
            let name = node_name(row.follower);
            tree.element(&row.follower, &name, &index.to_string()).shows(target);
        }
    });
}
