//! Generates random runs. Every third run also disables rules and loses disks.

use cluster::input::{Input, NetworkInput, NodeInput, ReadMode, Request, Setting};
use cluster::prng::Prng;
use cluster::rule::Rule;
use cluster::{Cluster, ClusterConfig};
use raft_core::{ConfChangeSingle, ConfChangeType, ConfChangeV2, NodeId, StateType};

/// The size up to which [`InputMix::Features`] adds nodes.
const MAX_FEATURE_NODES: u64 = 6;

/// The inputs that a random run chooses from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InputMix {
    /// The inputs that a user can trigger in the web app, on a cluster with default settings.
    UserClicks,
    /// Clicks, reads and membership changes, on a cluster with random leases, PreVote, retries and
    /// snapshots. Most of these inputs are valid, so the cluster keeps making progress.
    Features,
    /// Every input that a script can give, on a cluster with random settings.
    Everything,
    /// Like `Features`, with frequent snapshots and unreachable reports. Every other run lacks a
    /// rule that safety depends on.
    Mishaps,
    /// Like `Features`, with steady writes that start, move and stop. Every other run has
    /// asynchronous writes to slow disks.
    SteadyWrites,
}

impl InputMix {
    /// The mixes that seeds alternate between. A change would give the listed seeds other runs.
    pub(crate) const ALL: [Self; 4] =
        [Self::UserClicks, Self::Features, Self::Everything, Self::Features];
}

/// Returns a configuration in which each optional feature is on in about half of the runs.
fn features_config(rng: &mut Prng, nodes: u64, seed: u64) -> ClusterConfig {
    let lease_reads = rng.below(3) == 0;
    ClusterConfig {
        lease_reads,
        check_quorum: lease_reads || rng.below(3) == 0,
        pre_vote: rng.below(2) == 0,
        client_timeout_ms: [300, 1_000, 2_500][rng.below(3) as usize],
        client_retries: rng.below(3) as u32,
        snapshot_every: rng.below(2) * (2 + rng.below(5)),
        snapshot_keep: rng.below(3),
        step_down_on_removal: rng.below(2) == 0,
        max_uncommitted_entries_size: [0, 0, 0, 30][rng.below(4) as usize],
        async_writes: rng.below(4) == 0,
        ..ClusterConfig::with_nodes(nodes, seed)
    }
}

/// Returns a change of one or two members, or a proposal to leave a joint configuration.
fn random_change(rng: &mut Prng, nodes: u64) -> ConfChangeV2 {
    let count = [0, 1, 1, 1, 2, 2][rng.below(6) as usize];
    let single = |_| ConfChangeSingle {
        change_type: match rng.below(5) {
            0 => ConfChangeType::ConfChangeRemoveNode,
            1 => ConfChangeType::ConfChangeAddLearnerNode,
            _ => ConfChangeType::ConfChangeAddNode,
        },
        node_id: 1 + rng.below(nodes),
    };
    ConfChangeV2 { changes: (0..count).map(single).collect(), ..ConfChangeV2::default() }
}

/// Returns a random read, membership change or click. Some writes have the same text, so that only
/// their identity tells them apart.
fn random_feature_input(rng: &mut Prng, cluster: &Cluster) -> Input {
    let nodes = cluster.node_count();
    let is_leader = |id: &NodeId| cluster.role(*id) == Some(StateType::Leader);
    let node = 1 + rng.below(nodes);
    let leader = (1..=nodes).find(is_leader).filter(|_| rng.below(3) > 0);
    let via = leader.unwrap_or(node);
    let ask = |request| Input::Node(via, NodeInput::Ask { request });
    let key = "x".into();
    match rng.below(30) {
        0..=3 => {
            let mode = [ReadMode::Index, ReadMode::Lease, ReadMode::Local][rng.below(3) as usize];
            ask(Request::Get { key, mode })
        }
        4 | 5 => ask(Request::Delete { key }),
        6..=9 => {
            let change = random_change(rng, nodes);
            Input::Node(via, NodeInput::ProposeConfChange { change })
        }
        10 if nodes < MAX_FEATURE_NODES => Input::AddNode,
        11 => Input::Node(via, NodeInput::TransferLeader { to: node }),
        12 => Input::Network(NetworkInput::Cut { from: node, to: via }),
        _ => random_click(rng, cluster),
    }
}

/// Returns an input that starts steady writes, or else stops them or changes their rate and node.
fn random_load(rng: &mut Prng, cluster: &Cluster) -> Input {
    if cluster.load().is_some() && rng.below(3) == 0 {
        return Input::load(0, None);
    }
    let node = rng.below(cluster.node_count() + 1);
    Input::load([5, 10, 30][rng.below(3) as usize], (node > 0).then_some(node))
}

/// Returns an input that leaves a follower behind, or that a node then needs to recover from.
fn random_mishap(rng: &mut Prng, cluster: &Cluster) -> Input {
    let nodes = cluster.node_count();
    let peer = 1 + rng.below(nodes);
    let leader = (1..=nodes).find(|id| cluster.role(*id) == Some(StateType::Leader));
    match (leader, rng.below(10)) {
        (None, 0..=2) | (_, 0) => Input::Node(peer, NodeInput::Campaign),
        (Some(leader), 1) => Input::Node(leader, NodeInput::ReportUnreachable { peer }),
        (Some(leader), 2) => Input::Network(NetworkInput::Cut { from: leader, to: peer }),
        (Some(leader), 3 | 4) => Input::Node(leader, NodeInput::Propose { data: "x".into() }),
        (_, 5) => Input::Network(NetworkInput::Heal),
        _ => random_feature_input(rng, cluster),
    }
}

/// Returns a random input that a user could trigger in the web app.
fn random_click(rng: &mut Prng, cluster: &Cluster) -> Input {
    let views = cluster.nodes();
    let nodes = views.len() as u64;
    let node = 1 + rng.below(nodes);
    let view = &views[node as usize - 1];
    let leaders = views.iter().filter(|n| n.up && n.role == StateType::Leader);
    let leader = leaders.max_by_key(|n| n.term).map(|n| n.id);
    let via = match rng.below(3) {
        0 => node,
        _ => leader.unwrap_or(node),
    };
    let key = "x".into();
    let ask = |request| Input::Node(via, NodeInput::Ask { request });
    let choice = match rng.below(40) {
        0..=12 => Some(ask(Request::Put { key, value: "".into() })),
        13 => Some(ask(Request::Get { key, mode: ReadMode::Index })),
        14..=17 if view.up => Some(Input::Node(node, NodeInput::Crash)),
        14..=23 => {
            let down = views.iter().find(|n| !n.up);
            down.map(|down| Input::Node(down.id, NodeInput::Restart))
        }
        24 | 25 if nodes > 1 => Some(Input::Network(NetworkInput::Isolate { node })),
        26..=29 => Some(Input::Network(NetworkInput::Heal)),
        30 if nodes > 1 => {
            let cut = 1 + rng.below(nodes - 1);
            let groups = vec![(1..=cut).collect(), (cut + 1..=nodes).collect()];
            Some(Input::Network(NetworkInput::Partition { groups }))
        }
        31 | 32 if view.up && view.role != StateType::Leader => {
            Some(Input::Node(node, NodeInput::Campaign))
        }
        33 if view.up && !view.paused => Some(Input::Node(node, NodeInput::Pause)),
        33..=35 => {
            let paused = views.iter().find(|n| n.paused);
            paused.map(|paused| Input::Node(paused.id, NodeInput::Resume))
        }
        36 => {
            let leader = leader.filter(|leader| *leader != node && view.up);
            leader.map(|leader| Input::Node(leader, NodeInput::TransferLeader { to: node }))
        }
        37 if view.up => {
            let on = !view.host.disk_stalled;
            Some(Input::Node(node, NodeInput::StallDisk { on }))
        }
        38 if view.up => Some(Input::Node(node, NodeInput::TakeSnapshot)),
        _ => None,
    };
    choice.unwrap_or(Input::Next)
}

/// Returns an input that breaks one of Raft's assumptions: it toggles a rule or loses a disk.
fn random_unsafe_input(rng: &mut Prng, cluster: &Cluster) -> Input {
    let down = cluster.nodes().into_iter().find(|node| !node.up);
    let rule = Rule::ALL[rng.below(Rule::ALL.len() as u64) as usize];
    let on = !cluster.rules().holds(rule);
    match down.filter(|_| rng.below(4) == 0) {
        Some(node) => Input::Node(node.id, NodeInput::LoseDisk),
        None => Input::Set(Setting::Rule { rule, on }),
    }
}

/// Sets the value of a proposal or `put` request to `serial`, so that the value identifies one
/// entry. Other inputs are unchanged.
fn make_value_unique(input: &mut Input, serial: usize) {
    match input {
        Input::Node(_, NodeInput::Propose { data }) => *data = format!("x={serial}").into(),
        Input::Node(_, NodeInput::Ask { request: Request::Put { value, .. } }) => {
            *value = serial.to_string().into();
        }
        _ => {}
    }
}

/// How the hosts of a random run are set up.
#[derive(Clone, Copy)]
pub(crate) enum Hosts {
    /// The seed picks them.
    Random,
    Plain,
    WithoutNoOp,
    WithGroupCommit,
    /// Plain hosts under the simulator with which the rare seeds were found.
    OfVersion4,
}

/// Returns a new cluster and at least `length` inputs for it.
pub(crate) fn generate(
    seed: u64,
    mix: InputMix,
    hosts: Hosts,
    length: usize,
) -> (Cluster, Vec<Input>) {
    let sizes = [3, 5, 3, 5, 3, 4, 3, 5, 1, 2];
    let nodes = sizes[(seed / 4 % 10) as usize];
    let mut config = match mix {
        InputMix::Everything => swarm::machines_config(&mut Prng::stream(seed, 77), seed),
        InputMix::Mishaps => ClusterConfig {
            snapshot_every: 3,
            snapshot_keep: 0,
            ..ClusterConfig::with_nodes(nodes, seed)
        },
        InputMix::SteadyWrites if seed % 2 == 1 => ClusterConfig {
            async_writes: true,
            fsync_ms: (20, 150),
            ..features_config(&mut Prng::stream(seed, 77), nodes, seed)
        },
        InputMix::Features | InputMix::SteadyWrites => {
            features_config(&mut Prng::stream(seed, 77), nodes, seed)
        }
        InputMix::UserClicks => ClusterConfig::with_nodes(nodes, seed),
    };
    match hosts {
        Hosts::Random => swarm::random_hosts(seed, &mut config),
        Hosts::Plain => {}
        Hosts::OfVersion4 => config.version = cluster::SimulatorVersion::V4,
        Hosts::WithoutNoOp => config.disable_no_op = true,
        Hosts::WithGroupCommit => config.group_commit = Some(true),
    }
    let mut rng = Prng::stream(seed, 78);
    let start = Cluster::new(config).expect("the configuration is valid");
    let mut cluster = start.clone();
    let clicks_per_thousand = 10 + rng.below(60);
    let mut sent = 0;
    let mut inputs = Vec::new();
    let starts = start.last_bootstrap_index() as usize;
    while inputs.len() < length {
        if mix != InputMix::UserClicks && rng.below(300) == 0 {
            for input in swarm::recovery(&cluster) {
                if !cluster.apply(&input).is_empty() {
                    inputs.push(input);
                }
            }
        }
        let mut input = match mix {
            _ if inputs.len() < starts => Input::Next,
            _ if seed % 3 == 2 && rng.below(200) == 0 => random_unsafe_input(&mut rng, &cluster),
            InputMix::Everything if rng.below(100) < 4 => {
                swarm::random_machine_input(&mut rng, &cluster)
            }
            InputMix::Everything => swarm::random_input(&mut rng, cluster.node_count(), sent, 92),
            InputMix::UserClicks if rng.below(1000) < clicks_per_thousand => {
                random_click(&mut rng, &cluster)
            }
            InputMix::SteadyWrites if inputs.len() == starts || rng.below(200) == 0 => {
                random_load(&mut rng, &cluster)
            }
            InputMix::Features | InputMix::SteadyWrites
                if rng.below(1000) < clicks_per_thousand =>
            {
                random_feature_input(&mut rng, &cluster)
            }
            InputMix::Mishaps if inputs.len() == starts && seed % 2 == 1 => {
                Input::Set(Setting::Rule {
                    rule: Rule::Raft(raft_core::Rule::UpToDateVote),
                    on: false,
                })
            }
            InputMix::Mishaps if rng.below(12) == 0 => random_mishap(&mut rng, &cluster),
            InputMix::UserClicks
            | InputMix::Features
            | InputMix::Mishaps
            | InputMix::SteadyWrites => Input::Next,
        };
        make_value_unique(&mut input, inputs.len());
        let events = cluster.apply(&input);
        sent = swarm::last_message_id(&events, sent);
        // Keep only inputs that have an effect, like a user's clicks.
        if !events.is_empty() || matches!(input, Input::Next | Input::Load { .. }) {
            inputs.push(input);
        }
    }
    (start, inputs)
}
