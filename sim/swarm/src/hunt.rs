//! Hunts, which are random runs tuned to violate an invariant when one rule is off.
//!
//! A hunt uses a small cluster with the clock off, so that every stage and every delivery is an
//! input. It favours the faults that the rule protects against.
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput, ReadMode, Request};
use cluster::prng::Prng;
use cluster::rule::Rule;
use cluster::{Cluster, ClusterConfig};
use raft_core::Rule as RaftRule;
use raft_core::raftpb::conf_changes_from_str;
use raft_core::{ConfChangeTransition, ConfChangeV2, NodeId, StateType};

/// The cluster size and the mix of inputs that are likely to violate an invariant when one rule is
/// off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hunt {
    /// The rule that the hunt targets.
    pub rule: Rule,
    /// The name of the invariant that is violated when the rule is off.
    pub invariant: &'static str,
    voters: u64,
    learners: u64,
    /// Whether every append is limited to one entry.
    single_entries: bool,
    weights: Weights,
}

/// The number of inputs of each kind per 1,000. The rest are stages, deliveries and restarts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Weights {
    campaign: u64,
    propose: u64,
    put: u64,
    read: u64,
    crash: u64,
    tick: u64,
    drop: u64,
    partition: u64,
    heal: u64,
    change: u64,
}

/// The total that [`Weights`] are shares of.
const TOTAL_WEIGHT: u64 = 1_000;

const DEFAULT_WEIGHTS: Weights = Weights {
    campaign: 10,
    propose: 15,
    put: 0,
    read: 0,
    crash: 2,
    tick: 0,
    drop: 5,
    partition: 15,
    heal: 4,
    change: 0,
};

/// Returns the name of the invariant that is violated when `rule` is off.
fn expected_invariant(rule: Rule) -> &'static str {
    use RaftRule::*;
    match rule {
        Rule::Raft(OneVotePerTerm | QuorumSize | JointQuorum) | Rule::PersistVote => {
            "election-safety"
        }
        Rule::Raft(OwnTermCommit | UpToDateVote | TruncateOnlyOnConflict | AppendCommitLimit)
        | Rule::PersistBeforeCampaign
        | Rule::OneUnappliedChange => "leader-completeness",
        Rule::Raft(LogMatchingCheck) => "log-matching",
        Rule::Raft(ReadQuorumRound | ReadAfterOwnCommit) => "linearizable-history",
        Rule::Raft(HeartbeatCommitLimit) => "state-machine-safety",
        Rule::PersistBeforeSend => "committed-is-durable",
    }
}

impl Hunt {
    /// Returns the hunt for a rule.
    pub fn for_rule(rule: Rule) -> Self {
        use RaftRule::*;
        let mut hunt = Self {
            rule,
            invariant: expected_invariant(rule),
            voters: 3,
            learners: 0,
            single_entries: false,
            weights: DEFAULT_WEIGHTS,
        };
        let weights = &mut hunt.weights;
        match rule {
            Rule::Raft(OwnTermCommit) => (hunt.voters, hunt.single_entries) = (5, true),
            Rule::Raft(QuorumSize) => hunt.voters = 4,
            Rule::Raft(JointQuorum) => {
                (hunt.learners, weights.campaign, weights.change) = (2, 15, 12)
            }
            Rule::Raft(ReadQuorumRound | ReadAfterOwnCommit) => {
                (weights.propose, weights.put, weights.read) = (0, 15, 20);
            }
            Rule::Raft(HeartbeatCommitLimit) => weights.tick = 30,
            Rule::Raft(AppendCommitLimit) => hunt.single_entries = true,
            Rule::Raft(_) => {}
            Rule::PersistBeforeSend => weights.crash = 40,
            Rule::PersistVote => (weights.crash, weights.campaign) = (30, 30),
            Rule::PersistBeforeCampaign => (weights.partition, weights.heal) = (2, 15),
            Rule::OneUnappliedChange => {
                (hunt.learners, weights.partition, weights.heal) = (2, 2, 15)
            }
        }

        hunt
    }

    /// Returns the cluster configuration of the hunt, with the clock off. The targeted rule is left
    /// on, so that a hunt can also run against an unmodified Raft.
    pub(super) fn config(&self, seed: u64) -> ClusterConfig {
        ClusterConfig {
            voters: (1..=self.voters).collect(),
            learners: (self.voters + 1..=self.voters + self.learners).collect(),
            max_size_per_msg: if self.single_entries {
                0
            } else {
                ClusterConfig::default().max_size_per_msg
            },
            async_writes: self.rule == Rule::PersistBeforeCampaign,
            torn_tail: self.rule == Rule::OneUnappliedChange,
            clock: false,
            seed,
            ..ClusterConfig::default()
        }
    }

    /// Picks a random input according to the hunt's weights.
    pub(super) fn next_input(&self, rng: &mut Prng, cluster: &Cluster) -> Input {
        let node = 1 + rng.below(cluster.node_count());
        let weights = &self.weights;
        // Each kind of input claims the next `weight` numbers, and the random number picks one.
        let mut left = rng.below(TOTAL_WEIGHT);
        let mut is_chosen = |weight: u64| match left.checked_sub(weight) {
            Some(rest) => {
                left = rest;
                false
            }
            None => true,
        };
        if is_chosen(weights.campaign) {
            return Input::Node(node, NodeInput::Campaign);
        }
        if is_chosen(weights.propose) {
            let data = format!("x={}", rng.below(100)).into();
            return Input::Node(leader_or_node(cluster, node), NodeInput::Propose { data });
        }
        if is_chosen(weights.put) {
            return put_x(leader_or_node(cluster, node), rng.below(100));
        }
        if is_chosen(weights.read) {
            return read_x(leader_or_node(cluster, node), ReadMode::Index);
        }
        if is_chosen(weights.crash) {
            return Input::Node(node, NodeInput::Crash);
        }
        if is_chosen(weights.tick) {
            return Input::Node(leader_or_node(cluster, node), NodeInput::Tick);
        }
        if is_chosen(weights.drop) {
            return random_message_input(rng, cluster, MessageInput::Drop)
                .unwrap_or(Input::Node(node, NodeInput::Campaign));
        }
        if is_chosen(weights.partition) {
            return random_partition(rng, cluster.node_count());
        }
        if is_chosen(weights.heal) {
            return Input::Network(NetworkInput::Heal);
        }
        if is_chosen(weights.change) {
            return random_joint_change_input(rng, leader_or_node(cluster, node));
        }
        random_progress_input(rng, cluster, node)
    }
}

/// Returns a client request that sets `x` through a node.
pub(super) fn put_x(node: NodeId, value: u64) -> Input {
    let (key, value) = ("x".into(), value.to_string().into());
    let request = Request::Put { key, value };
    Input::Node(node, NodeInput::Ask { request })
}

/// Returns a client request that reads `x` through a node.
pub(super) fn read_x(node: NodeId, mode: ReadMode) -> Input {
    let key = "x".into();
    let request = Request::Get { key, mode };
    Input::Node(node, NodeInput::Ask { request })
}

/// Returns the first leader at or after `node`, wrapping around, or `node` itself if there is no
/// leader.
pub(super) fn leader_or_node(cluster: &Cluster, node: NodeId) -> NodeId {
    let count = cluster.node_count();
    let nodes = (0..count).map(|offset| 1 + (node - 1 + offset) % count);
    let is_leader = |node: &NodeId| cluster.role(*node) == Some(StateType::Leader);
    nodes.into_iter().find(is_leader).unwrap_or(node)
}

/// Picks a random input that makes progress while the clock is off: a stage of `node`, a delivery,
/// or occasionally the restart of `node` if it is down.
pub(super) fn random_progress_input(rng: &mut Prng, cluster: &Cluster, node: NodeId) -> Input {
    let restart = Input::Node(node, NodeInput::Restart);
    if cluster.check(&restart).is_ok() && rng.below(4) == 0 {
        return restart;
    }
    let stage = Input::Node(node, NodeInput::Stage);
    if rng.below(2) == 0 && cluster.check(&stage).is_ok() {
        return stage;
    }
    random_message_input(rng, cluster, MessageInput::Deliver).unwrap_or(stage)
}

/// Targets `input` at a random message in flight, or returns `None` if there is none.
pub(super) fn random_message_input(
    rng: &mut Prng,
    cluster: &Cluster,
    input: MessageInput,
) -> Option<Input> {
    let count = cluster.message_count() as u64;
    let index = (count > 0).then(|| rng.below(count))?;
    Some(Input::Message(cluster.message_at(index as usize)?, input))
}

/// Returns a random partition of the nodes into at most two groups.
pub(super) fn random_partition(rng: &mut Prng, nodes: u64) -> Input {
    let mut groups = vec![Vec::new(), Vec::new()];
    for node in 1..=nodes {
        groups[rng.below(2) as usize].push(node);
    }
    groups.retain(|group| !group.is_empty());
    Input::Network(NetworkInput::Partition { groups })
}

/// Returns an input that proposes, through `node`, a membership change picked at random from a
/// fixed list. Every change uses an explicit joint transition. Most add or remove several voters,
/// so that the old and the new majority share few nodes.
fn random_joint_change_input(rng: &mut Prng, node: NodeId) -> Input {
    let texts = ["v4 v5 r1", "v4 v5 r2 r3", "v1 v2 v3 r4 r5", "v4", "v5 r1", ""];
    let text = texts[rng.below(texts.len() as u64) as usize];
    let change = ConfChangeV2 {
        transition: ConfChangeTransition::ConfChangeTransitionJointExplicit,
        changes: conf_changes_from_str(text).unwrap_or_default(),
        ..ConfChangeV2::default()
    };
    Input::Node(node, NodeInput::ProposeConfChange { change })
}
