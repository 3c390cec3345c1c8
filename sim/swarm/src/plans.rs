//! Sequences of inputs that single random inputs would almost never form.
use super::hunt::{put_x, read_x};
use cluster::Cluster;
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput, ReadMode};
use cluster::prng::Prng;
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, NodeId};
use std::collections::VecDeque;

/// The number of steps per node in which an election or a write usually finishes.
const STEPS_PER_NODE: u64 = 25;

/// A part of a plan. All but the first kind are repeated until nothing is left to do.
#[derive(Clone, Debug)]
enum Part {
    Once(Input),
    /// Delivers the messages to a node.
    Deliveries(NodeId),
    /// Runs the stages of a node.
    Stages(NodeId),
    /// Runs the stages of these nodes, and delivers the messages to them.
    Work(Vec<NodeId>),
}

/// The inputs that a run applies before any more random ones.
#[derive(Clone, Debug, Default)]
pub(crate) struct Plan(VecDeque<Part>);

impl Extend<Input> for Plan {
    fn extend<I: IntoIterator<Item = Input>>(&mut self, inputs: I) {
        self.0.extend(inputs.into_iter().map(Part::Once));
    }
}

impl Plan {
    pub(crate) fn next_input(&mut self, cluster: &Cluster) -> Option<Input> {
        let stage = |node: NodeId| {
            Some(Input::Node(node, NodeInput::Stage)).filter(|it| cluster.check(it).is_ok())
        };
        let delivery = |nodes: &[NodeId]| {
            let message = cluster.first_message_where(|it| nodes.contains(&it.to) && !it.held)?;
            Some(Input::Message(message, MessageInput::Deliver))
        };
        loop {
            let part = self.0.pop_front()?;
            let input = match &part {
                Part::Once(input) => return Some(input.clone()),
                Part::Deliveries(node) => delivery(&[*node]),
                Part::Stages(node) => stage(*node),
                Part::Work(nodes) => {
                    nodes.iter().copied().find_map(stage).or_else(|| delivery(nodes))
                }
            };
            if input.is_some() {
                self.0.push_front(part);
                return input;
            }
        }
    }

    fn push(&mut self, node: NodeId, input: NodeInput) {
        self.extend([Input::Node(node, input)]);
    }

    /// Plans that a follower falls behind, receives all that it has missed at once, and crashes
    /// before that is on its disk. It campaigns as soon as it is back.
    ///
    /// Single random faults miss this: they are many message delays apart, and they rarely leave a
    /// node exactly two membership changes behind.
    pub(crate) fn interrupt_catching_up(&mut self, rng: &mut Prng, cluster: &Cluster) {
        let all = Vec::from_iter(1..=cluster.node_count());
        let Some(leader) = cluster.leader() else {
            return;
        };
        let voters = cluster.raft(leader).map_or(Vec::new(), |it| it.trk().voter_nodes());
        let followers = Vec::from_iter(voters.iter().copied().filter(|it| *it != leader));
        if followers.is_empty() {
            return;
        }
        let laggard = followers[rng.below(followers.len() as u64) as usize];
        let others = Vec::from_iter(all.iter().copied().filter(|it| *it != laggard));
        let write =
            |rng: &mut Prng| NodeInput::Propose { data: format!("x={}", rng.below(100)).into() };

        // Two new voters, or two fewer, leave the laggard an old majority without the leader.
        let outsiders = Vec::from_iter(all.iter().copied().filter(|it| !voters.contains(it)));
        let peers = Vec::from_iter(followers.iter().copied().filter(|it| *it != laggard).take(2));
        let (kind, changed) = match outsiders.get(..2) {
            Some(added) => (ConfChangeType::ConfChangeAddNode, added),
            None => (ConfChangeType::ConfChangeRemoveNode, &peers[..]),
        };
        let old_quorum = [&[laggard], &peers[..]].concat();
        let missed = match rng.below(2) {
            0 => changed.iter().map(|node| single_change(kind, *node)).collect(),
            _ => vec![write(rng)],
        };
        self.0.push_back(Part::Work(all.clone()));
        for input in missed {
            self.push(leader, input);
            self.0.push_back(Part::Work(others.clone()));
        }
        self.0.push_back(Part::Deliveries(laggard));
        if rng.below(2) == 0 {
            self.push(laggard, NodeInput::Campaign);
        }
        (0..rng.below(4)).for_each(|_| self.push(laggard, NodeInput::Stage));
        self.push(laggard, NodeInput::Crash);
        if rng.below(2) == 0 {
            let rest = all.iter().copied().filter(|it| !old_quorum.contains(it)).collect();
            self.extend([Input::Network(NetworkInput::Partition {
                groups: vec![old_quorum, rest],
            })]);
            self.push(leader, write(rng));
        }
        self.0.push_back(Part::Work(others));
        self.push(laggard, NodeInput::Restart);
        self.0.push_back(Part::Stages(laggard));
        self.push(laggard, NodeInput::Campaign);
        self.0.push_back(Part::Work(all));
        self.extend([Input::Network(NetworkInput::Heal)]);
    }
}

/// Returns the proposal of a change that concerns one node.
fn single_change(change_type: ConfChangeType, node_id: NodeId) -> NodeInput {
    let changes = vec![ConfChangeSingle { change_type, node_id }];
    NodeInput::ProposeConfChange { change: ConfChangeV2 { changes, ..ConfChangeV2::default() } }
}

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
    let actions = [
        vec![Input::Node(leader, single_change(kinds[rng.below(2) as usize], leader))],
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
