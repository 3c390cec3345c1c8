//! Generates random cluster configurations.
use cluster::prng::Prng;
use cluster::{ClusterConfig, HostKind};

/// The PRNG stream that picks the hosts. It is separate, so that it changes no other choice.
const HOSTS_STREAM: u64 = 2_001;

/// Returns a random configuration with an unreliable network and with client timeouts and retries.
pub(crate) fn random_network_config(rng: &mut Prng, seed: u64) -> ClusterConfig {
    let nodes = 1 + rng.below(7);
    ClusterConfig {
        pre_vote: rng.below(3) == 0,
        check_quorum: rng.below(3) == 0,
        max_inflight_msgs: 1 + rng.below(8) as usize,
        max_size_per_msg: if rng.below(2) == 0 { 0 } else { u64::MAX },
        delay_ms: (1, 1 + rng.below(300)),
        fsync_ms: (1, 1 + rng.below(100)),
        loss: rng.below(3) as u16 * 20,
        duplication: rng.below(3) as u16 * 30,
        reorder: rng.below(3) == 0,
        client_timeout_ms: rng.below(4) * 1_000,
        client_retries: rng.below(4) as u32,
        ..ClusterConfig::with_nodes(nodes, seed)
    }
}

/// Returns a random configuration for testing host and disk faults, which may have learners,
/// snapshots, torn tails and asynchronous writes.
pub fn machines_config(rng: &mut Prng, seed: u64) -> ClusterConfig {
    let voters = 1 + rng.below(5);
    let learners = rng.below(2);
    let check_quorum = rng.below(3) == 0;
    ClusterConfig {
        voters: (1..=voters).collect(),
        learners: (voters + 1..=voters + learners).collect(),
        seed,
        pre_vote: rng.below(3) == 0,
        check_quorum,
        lease_reads: false,
        max_inflight_msgs: 1 + rng.below(8) as usize,
        max_size_per_msg: if rng.below(2) == 0 { 0 } else { 200 },
        max_inflight_bytes: if rng.below(2) == 0 { 0 } else { 400 },
        max_uncommitted_entries_size: if rng.below(3) == 0 { 100 } else { 0 },
        max_committed_size_per_ready: if rng.below(3) == 0 { 60 } else { 0 },
        disable_proposal_forwarding: rng.below(5) == 0,
        step_down_on_removal: rng.below(2) == 0,
        async_writes: rng.below(2) == 0,
        snapshot_every: rng.below(2) * (1 + rng.below(8)),
        snapshot_keep: rng.below(5),
        snapshot_ms_per_kib: rng.below(400),
        torn_tail: rng.below(2) == 0,
        report_unreachable: rng.below(2) == 0,
        delay_ms: (1, 1 + rng.below(200)),
        fsync_ms: (1, 1 + rng.below(100)),
        ..ClusterConfig::default()
    }
}

/// Chooses etcd's server for a third of the seeds, and a bootstrap for a quarter. Removes the
/// settings that these exclude.
pub fn random_hosts(seed: u64, config: &mut ClusterConfig) {
    let mut rng = Prng::stream(seed, HOSTS_STREAM);
    if rng.below(3) == 0 {
        config.host = HostKind::EtcdServer;
        config.async_writes = false;
    }
    if rng.below(4) == 0 {
        config.bootstrap = true;
        config.voters.append(&mut config.learners);
    }
}
