//! Tests that no response leaves a node with a group commit before its fsync, in random runs with
//! crashes and torn tails.
use cluster::event::{Event, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::prng::Prng;
use cluster::view::{HostStage, MessageView};
use cluster::{Cluster, ClusterConfig};
use raft_core::MessageType;
use std::collections::BTreeSet;
use swarm::{RUN_LENGTH, last_message_id, random_input, recovery};
use test_support::sweep;

/// Returns a cluster under steady writes, whose disks are slow enough for several writes to wait.
fn busy_cluster(seed: u64) -> Cluster {
    let config = ClusterConfig {
        async_writes: true,
        group_commit: Some(true),
        torn_tail: true,
        fsync_ms: (20, 200),
        snapshot_every: seed % 2 * 6,
        ..ClusterConfig::with_nodes(3, seed)
    };
    let mut cluster = Cluster::new(config).expect("the configuration is valid");
    cluster.apply(&Input::Node(1, NodeInput::Campaign));
    cluster.apply(&Input::load(20, None));
    cluster
}

/// Returns whether the sender's disk has what a response promises. A later term on the disk
/// releases the sender from that promise.
fn is_durable(cluster: &Cluster, response: &MessageView) -> bool {
    let sender = &cluster.node_summaries()[response.from as usize - 1];
    let (term, vote, _) = sender.host.synced_hard_state;
    if term != response.term || response.reject {
        return term >= response.term;
    }
    if response.kind == MessageType::MsgVoteResp {
        return vote == response.to;
    }
    // An older entry at the same index does not count.
    let on_disk = cluster.synced_entry(sender.id, response.index);
    let is_current = match on_disk.zip(cluster.entry(sender.id, response.index)) {
        Some((on_disk, in_memory)) => on_disk == in_memory || sender.term > term,
        None => true,
    };
    sender.host.wal_synced >= response.index && is_current
}

/// Checks the responses of one step, and returns the situations that it covers.
fn check_step(cluster: &Cluster, events: &[Event], seed: u64) -> Vec<&'static str> {
    let mut covered = Vec::new();
    for event in events {
        match event {
            Event::Network(NetworkEvent::Sent { message })
                if [MessageType::MsgAppResp, MessageType::MsgVoteResp].contains(&message.kind) =>
            {
                assert!(is_durable(cluster, message), "seed {seed}: {}", message.text);
                covered.push(if covered.is_empty() { "response" } else { "several responses" });
            }
            Event::Machine(MachineEvent::Crashed { outbox_lost: 2.., .. }) => {
                covered.push("crash with several responses");
            }
            Event::Machine(MachineEvent::TornTailCut { .. }) => covered.push("torn tail"),
            Event::Node(NodeEvent::StageDone { stage: HostStage::SnapInstall, .. }) => {
                covered.push("snapshot");
            }
            _ => {}
        }
    }
    covered
}

#[test]
fn no_response_leaves_before_its_fsync() {
    let covered = sweep::map(sweep::seeds(100), |seed| {
        let (mut cluster, mut rng) = (busy_cluster(seed), Prng::new(seed));
        let (mut last_id, mut covered) = (0, BTreeSet::new());
        for _ in 0..RUN_LENGTH {
            let inputs = match rng.below(200) {
                0 | 1 => recovery(&cluster),
                2 => vec![Input::Node(1 + rng.below(3), NodeInput::Crash)],
                _ => vec![random_input(&mut rng, 3, last_id, 97)],
            };
            for input in inputs {
                let events = cluster.apply(&input);
                covered.extend(check_step(&cluster, &events, seed));
                last_id = last_message_id(&events, last_id);
            }
        }
        assert_eq!(cluster.violations(), [], "seed {seed}");
        covered
    });
    let covered = BTreeSet::from_iter(covered.into_iter().flatten());
    let expected_count = if sweep::has_known_coverage() { 5 } else { 2 };
    assert!(covered.len() >= expected_count, "too little was covered: {covered:?}");
}
