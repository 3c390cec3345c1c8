//! Tests random faults over many seeds: no invariant is violated, nothing panics, and clusters
//! recover.
use cluster::event::{
    ClientEvent, Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent, TruncateReason,
};
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use cluster::view::{HostStage, NodeView};
use cluster::{Cluster, ClusterConfig};
use raft_core::StateType;
use std::collections::BTreeMap;
use swarm::{
    RUN_LENGTH, RandomRun, last_message_id, machines_config, random_input, random_machine_input,
    recovery,
};
use test_support::sweep;

/// The number of distinct labels that [`coverage_label`] returns.
const LABEL_COUNT: usize = 27;

/// Returns a label for each kind of event that the random runs must reach to be meaningful.
fn coverage_label(event: &Event) -> Option<&'static str> {
    Some(match event {
        Event::Log(LogEvent::Committed { .. }) => "commit",
        Event::Log(LogEvent::Truncated { reason, .. }) => match reason {
            TruncateReason::Conflict { .. } => "conflict",
            TruncateReason::Snapshot { .. } => "log replaced by a snapshot",
            TruncateReason::Crash => "lost tail",
            _ => return None,
        },
        Event::Log(LogEvent::RejectHandled { stale: false, .. }) => "rejection",
        Event::Log(LogEvent::RejectHandled { .. }) => "stale rejection",
        Event::Log(LogEvent::SnapshotTaken { .. }) => "snapshot",
        Event::Log(LogEvent::SnapshotInstalled { .. }) => "installed snapshot",
        Event::Log(LogEvent::Compacted { .. }) => "compaction",
        Event::Log(LogEvent::ConfChanged { config, .. }) => {
            if config.voters_outgoing.is_empty() {
                "membership change"
            } else {
                "joint configuration"
            }
        }
        Event::Machine(MachineEvent::Restarted { .. }) => "restart",
        Event::Machine(MachineEvent::TornTailCut { .. }) => "torn tail",
        Event::Machine(MachineEvent::Panicked { .. }) => "panic",
        Event::Machine(MachineEvent::NodeAdded { .. }) => "added machine",
        Event::Machine(MachineEvent::ProcessPaused { .. }) => "pause",
        Event::Network(NetworkEvent::Queued { .. }) => "message to a paused process",
        Event::Node(NodeEvent::SnapshotReported { arrived: true, .. }) => "arrived snapshot",
        Event::Node(NodeEvent::SnapshotReported { .. }) => "lost snapshot",
        Event::Node(NodeEvent::UnreachableReported { .. }) => "unreachable peer",
        Event::Node(NodeEvent::StageDone { stage: HostStage::Respond, .. }) => {
            "response of a storage thread"
        }
        Event::Client(ClientEvent::RequestAnswered { request, .. })
            if request.is_steady_write() =>
        {
            "steady write"
        }
        Event::Client(ClientEvent::RequestAnswered { stale: None, .. }) => "answer",
        Event::Client(ClientEvent::RequestAnswered { .. }) => "stale answer",
        Event::Client(ClientEvent::RequestFailed { .. }) => "failed request",
        Event::Client(ClientEvent::RequestUnknown { .. }) => "unknown answer",
        Event::Client(ClientEvent::RequestRetried { .. }) => "retry",
        _ => return None,
    })
}

#[test]
fn random_runs_violate_no_invariant() {
    let runs = sweep::map(sweep::seeds(1_000), |seed| {
        let mut run = RandomRun::from_any_start(seed);
        let mut labels = Vec::new();
        for _ in 0..RUN_LENGTH {
            labels.extend(run.step().iter().filter_map(coverage_label));
        }
        assert_eq!(run.violation(), None, "seed {seed}");
        (labels, run.cluster().unchecked_answers())
    });
    let mut coverage = BTreeMap::new();
    let mut unchecked = 0;
    for (labels, unchecked_answers) in runs {
        for label in labels {
            *coverage.entry(label).or_insert(0) += 1;
        }
        unchecked += unchecked_answers;
    }
    if sweep::has_known_coverage() {
        assert!(
            coverage.len() == LABEL_COUNT && coverage.values().all(|times| *times >= 10),
            "too little was covered: {coverage:?}"
        );
    }
    let answers = coverage["answer"];
    assert!(unchecked < answers / 20, "{unchecked} of {answers} answers were not checked");
}

/// A lost disk can legitimately violate invariants, so this test only looks for panics.
#[test]
fn lost_disks_never_make_the_simulator_panic() {
    for seed in sweep::seeds(40) {
        let mut rng = Prng::new(seed);
        let config = machines_config(&mut rng, seed);
        let mut cluster = Cluster::new(config).expect("the configuration is valid");
        let mut sent = 0;
        for _ in 0..1_500 {
            let nodes = cluster.node_count();
            let input = match rng.below(60) {
                0 => random_machine_input(&mut rng, &cluster),
                1 => Input::Node(rng.below(nodes + 2), NodeInput::LoseDisk),
                _ => random_input(&mut rng, nodes, sent, 80),
            };
            sent = last_message_id(&cluster.apply(&input), sent);
        }
    }
}

#[test]
fn clusters_recover_from_faults() {
    for seed in sweep::seeds(40) {
        let mut rng = Prng::new(seed);
        let config = ClusterConfig {
            async_writes: seed % 2 == 0,
            snapshot_every: seed % 3 * 5,
            snapshot_keep: 2,
            torn_tail: true,
            report_unreachable: true,
            ..ClusterConfig::with_nodes(3, seed)
        };
        let mut cluster = Cluster::new(config).expect("the configuration is valid");
        let mut sent = 0;
        for _ in 0..900 {
            let input = match rng.below(40) {
                0 => Input::Node(1 + rng.below(3), NodeInput::TakeSnapshot),
                1 => Input::Node(1 + rng.below(3), NodeInput::Pause),
                2 => Input::Node(1 + rng.below(3), NodeInput::StallDisk { on: true }),
                _ => random_input(&mut rng, 3, sent, 75),
            };
            sent = last_message_id(&cluster.apply(&input), sent);
        }
        for input in recovery(&cluster) {
            cluster.apply(&input);
        }
        let end = cluster.now_ms() + 10_000;
        while cluster.peek().is_some_and(|at| at <= end) {
            cluster.apply(&Input::Next);
        }
        let leader = run_until(&mut cluster, "a leader", |nodes| {
            let leaders = nodes.iter().filter(|n| n.up && n.role == StateType::Leader);
            leaders.max_by_key(|n| n.term).map(|n| n.id)
        });
        let data = "x=end".into();
        cluster.apply(&Input::Node(leader, NodeInput::Propose { data }));
        let has_value = |node: &NodeView| node.kv.iter().any(|(k, v)| (&**k, &**v) == ("x", "end"));
        run_until(&mut cluster, "x=end", |nodes| nodes.iter().all(has_value).then_some(()));
        assert_eq!(cluster.violations(), [], "seed {seed}");
    }
}

/// Runs until `find` returns a value for the nodes. Panics with `what` if that takes too long.
fn run_until<T>(cluster: &mut Cluster, what: &str, find: impl Fn(&[NodeView]) -> Option<T>) -> T {
    for _ in 0..20_000 {
        if let Some(found) = find(&cluster.nodes()) {
            return found;
        }
        cluster.apply(&Input::Next);
    }
    panic!("timed out waiting for {what}: {:#?}", cluster.nodes());
}
