//! Sequences of inputs that single random inputs would almost never form.
use super::hunt::{put_x, read_x};
use cluster::Cluster;
use cluster::input::{Input, NetworkInput, NodeInput, ReadMode};
use cluster::prng::Prng;
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2};

/// The number of steps per node in which an election or a write usually finishes.
const STEPS_PER_NODE: u64 = 25;

/// Returns the inputs that give every node a group commit, which needs a new process.
pub(crate) fn group_commit(cluster: &Cluster) -> Vec<Input> {
    let restart = |node| [NodeInput::Crash, NodeInput::Restart].map(|it| Input::Node(node, it));
    let restarts = (1..=cluster.node_count()).flat_map(restart);
    [Input::AsyncWrites { group_commit: true }].into_iter().chain(restarts).collect()
}

/// Returns the inputs that remove the leader and isolate it. Another node then campaigns and gets a
/// write, and a client reads at the former leader after each of these.
pub(crate) fn leader_removal(rng: &mut Prng, cluster: &Cluster) -> Vec<Input> {
    let Some(leader) = cluster.leader() else {
        return Vec::new();
    };
    let successor = leader % cluster.node_count() + 1;
    let kinds = [ConfChangeType::ConfChangeRemoveNode, ConfChangeType::ConfChangeAddLearnerNode];
    let single = ConfChangeSingle { change_type: kinds[rng.below(2) as usize], node_id: leader };
    let change = ConfChangeV2 { changes: vec![single], ..ConfChangeV2::default() };
    let actions = [
        vec![Input::Node(leader, NodeInput::ProposeConfChange { change })],
        vec![
            Input::Network(NetworkInput::Isolate { node: leader }),
            Input::Node(successor, NodeInput::Campaign),
        ],
        vec![put_x(successor, rng.below(100))],
    ];
    let mut inputs = Vec::new();
    for action in actions {
        inputs.extend(action);
        let steps = STEPS_PER_NODE * cluster.node_count();
        inputs.extend((0..steps).map(|_| Input::Next));
        inputs.push(read_x(leader, ReadMode::Index));
    }
    inputs
}
