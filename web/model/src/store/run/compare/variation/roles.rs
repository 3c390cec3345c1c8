//! Matches the nodes of two runs. Another setting can elect another leader, and an action on the
//! leader must still hit the leader.

use crate::store::run::faults::target::Target;
use cluster::input::{Input, NetworkInput, NodeInput, Setting};
use cluster::{Cluster, MAX_NODES};
use raft_core::NodeId;

/// For each node id of the original run, the node in the other run.
type Matching = [NodeId; MAX_NODES + 1];

pub(super) struct Roles {
    current: Matching,
    /// The matching with which each fault was caused. Its repair must reach the same nodes.
    of_faults: Vec<(Target, Matching)>,
}

impl Default for Roles {
    fn default() -> Self {
        Roles { current: std::array::from_fn(|id| id as NodeId), of_faults: Vec::new() }
    }
}

impl Roles {
    /// Returns the action for the `other` cluster that corresponds to one on the `original`.
    pub(super) fn translate(
        &mut self,
        action: Input,
        original: &Cluster,
        other: &Cluster,
    ) -> Input {
        if let (Some(leader), Some(other_leader)) = (original.leader(), other.leader())
            && let Some(matched) = self.current.iter().position(|it| *it == other_leader)
        {
            self.current.swap(leader as usize, matched);
        }
        let (targets, faulty) =
            (Target::all_of(&action, original.node_count()), Target::faulty(original));
        self.of_faults.retain(|(target, _)| faulty.contains(target));
        let repaired = self.of_faults.iter().rfind(|(target, _)| targets == [*target]);
        let matching = repaired.map_or(self.current, |(_, matching)| *matching);
        self.of_faults.extend(targets.into_iter().map(|target| (target, matching)));
        rename(action, &matching)
    }
}

fn rename(mut action: Input, matching: &Matching) -> Input {
    if let Input::Load { rate, node } = action {
        return Input::load(rate, node.map(|id| matching[id as usize]));
    }
    let nodes: Vec<&mut NodeId> = match &mut action {
        Input::Node(node, NodeInput::ProposeConfChange { change }) => {
            change.changes.iter_mut().map(|it| &mut it.node_id).chain([node]).collect()
        }
        Input::Node(
            from,
            NodeInput::TransferLeader { to } | NodeInput::ReportUnreachable { peer: to },
        )
        | Input::Network(
            NetworkInput::Cut { from, to }
            | NetworkInput::Uncut { from, to }
            | NetworkInput::HoldLink { from, to, .. },
        )
        | Input::Set(Setting::Link { link: Some((from, to)), .. }) => vec![from, to],
        Input::Node(node, _) | Input::Network(NetworkInput::Isolate { node }) => vec![node],
        Input::Set(Setting::Fsync { node, .. } | Setting::Tick { node, .. }) => {
            node.iter_mut().collect()
        }
        Input::Network(NetworkInput::Partition { groups }) => groups.iter_mut().flatten().collect(),
        _ => Vec::new(),
    };
    for node in nodes {
        *node = matching[*node as usize];
    }
    action
}
