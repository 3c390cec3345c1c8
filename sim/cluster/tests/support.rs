//! Helpers that create and run clusters.
use cluster::event::{Event, NodeEvent};
use cluster::input::{Input, InputError, NodeInput};
use cluster::view::{HostStage, NodeView};
use cluster::{Cluster, ClusterConfig};
use raft_core::{NodeId, StateType};

/// The number of steps after which a test stops waiting and fails.
pub(crate) const MAX_STEPS: usize = 20_000;

pub(crate) fn cluster(nodes: u64, seed: u64) -> Cluster {
    Cluster::new(ClusterConfig::with_nodes(nodes, seed)).expect("the configuration is valid")
}

/// Returns a three-node cluster with `change` applied to the default configuration.
pub(crate) fn configured_cluster(seed: u64, change: impl FnOnce(&mut ClusterConfig)) -> Cluster {
    let mut config = ClusterConfig::with_nodes(3, seed);
    change(&mut config);
    Cluster::new(config).expect("the configuration is valid")
}

/// Returns an idle cluster in which every node has applied the first entry, and its leader.
pub(crate) fn stable_cluster(nodes: u64, seed: u64) -> (Cluster, NodeId) {
    let mut cluster = cluster(nodes, seed);
    run_until(&mut cluster, "a stable leader", |c| {
        leader(c).is_some()
            && c.nodes()
                .iter()
                .all(|n| n.log.applied >= 1 && n.host.stage.is_none())
    });
    let leader = leader(&cluster).expect("a leader exists");
    (cluster, leader)
}

/// Runs a [`configured_cluster`] until it has a leader, and returns both.
pub(crate) fn cluster_with_leader(
    seed: u64,
    change: impl FnOnce(&mut ClusterConfig),
) -> (Cluster, NodeId) {
    let mut cluster = configured_cluster(seed, change);
    let leader = run_until_leader(&mut cluster);
    (cluster, leader)
}

pub(crate) fn node(cluster: &Cluster, id: NodeId) -> NodeView {
    cluster.nodes().swap_remove(id as usize - 1)
}

/// Returns the running leader with the highest term.
pub(crate) fn leader(cluster: &Cluster) -> Option<NodeId> {
    let nodes = cluster.nodes().into_iter();
    let leaders = nodes.filter(|n| n.up && n.role == StateType::Leader);
    leaders.max_by_key(|n| n.term).map(|n| n.id)
}

/// Runs until a condition holds, and returns the events. Panics with `what` after [`MAX_STEPS`].
pub(crate) fn run_until(
    cluster: &mut Cluster,
    what: &str,
    holds: impl Fn(&Cluster) -> bool,
) -> Vec<Event> {
    let mut events = Vec::new();
    for _ in 0..MAX_STEPS {
        if holds(cluster) {
            return events;
        }
        events.extend(cluster.apply(&Input::Next));
    }
    panic!(
        "timed out waiting for {what}; nodes: {:#?}",
        cluster.nodes()
    );
}

pub(crate) fn run_until_leader(cluster: &mut Cluster) -> NodeId {
    run_until(cluster, "a leader", |c| leader(c).is_some());
    leader(cluster).expect("a leader exists")
}

/// Runs until the key `x` has the wanted value on all the given nodes.
pub(crate) fn run_until_x_is(
    cluster: &mut Cluster,
    nodes: impl IntoIterator<Item = NodeId> + Clone,
    wanted: &str,
) -> Vec<Event> {
    run_until(cluster, &format!("x={wanted}"), |c| {
        let mut nodes = nodes.clone().into_iter();
        nodes.all(|id| value(c, id, "x").as_deref() == Some(wanted))
    })
}

/// Runs all work that is due within the next `ms`, and returns the events.
pub(crate) fn run_for(cluster: &mut Cluster, ms: u64) -> Vec<Event> {
    let end = cluster.now_ms() + ms;
    let mut events = Vec::new();
    while cluster.peek().is_some_and(|at| at <= end) {
        events.extend(cluster.apply(&Input::Next));
    }
    events
}

pub(crate) fn propose(cluster: &mut Cluster, node: NodeId, data: &str) -> Vec<Event> {
    cluster.apply(&Input::Node(node, NodeInput::Propose { data: data.into() }))
}

/// Crashes a node and starts it again.
pub(crate) fn restart(cluster: &mut Cluster, node: NodeId) {
    cluster.apply(&Input::Node(node, NodeInput::Crash));
    cluster.apply(&Input::Node(node, NodeInput::Restart));
}

/// Asserts that an input is rejected and changes nothing, and returns the error.
pub(crate) fn expect_rejected(cluster: &Cluster, input: Input) -> InputError {
    let mut copy = cluster.clone();
    assert!(copy.apply(&input).is_empty(), "{input:?} does nothing");
    assert_eq!(&copy, cluster, "{input:?} changes nothing");
    cluster.check(&input).expect_err("the input is rejected")
}

/// Returns whether every node is running and has applied `index`.
pub(crate) fn applied_everywhere(cluster: &Cluster, index: u64) -> bool {
    cluster
        .nodes()
        .iter()
        .all(|n| n.up && n.log.applied >= index)
}

/// Returns the value of a key in a node's state machine.
pub(crate) fn value(cluster: &Cluster, id: NodeId, key: &str) -> Option<String> {
    let pairs = node(cluster, id).kv;
    pairs
        .iter()
        .find(|(k, _)| &**k == key)
        .map(|(_, v)| v.to_string())
}

/// Returns the term of each entry in a node's log.
pub(crate) fn terms(cluster: &Cluster, id: NodeId) -> Vec<u64> {
    cluster
        .entries(id, 1..=u64::MAX)
        .iter()
        .map(|entry| entry.term)
        .collect()
}

/// Returns the stages that a node finished, in order.
pub(crate) fn stages_done(events: &[Event], id: NodeId) -> Vec<HostStage> {
    let stage = |event: &Event| match event {
        Event::Node(NodeEvent::StageDone { node, stage, .. }) if *node == id => Some(*stage),
        _ => None,
    };
    events.iter().filter_map(stage).collect()
}

/// Returns the number of events whose `Display` output contains `text`.
pub(crate) fn count_containing(events: &[Event], text: &str) -> usize {
    let lines = events.iter().map(Event::to_string);
    lines.filter(|line| line.contains(text)).count()
}

/// Applies an input and returns the `Display` output of its events.
pub(crate) fn apply_and_describe(cluster: &mut Cluster, input: &Input) -> Vec<String> {
    cluster.apply(input).iter().map(Event::to_string).collect()
}
