//! Randomized tests: clusters keep the paper's safety properties under random faults, and arbitrary
//! messages never cause a panic.

use crate::cluster::*;
use proptest::prelude::*;
use raft_core::{
    ConfState, Config, Entry, EntryType, MemoryStorage, Message, MessageType, NodeId, Payload,
    Prng, ProbeStrategy, RawNode, ReadOnlyOption, Snapshot, SnapshotMetadata, StateType, Term,
};
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use test_support::sweep;

/// Checks the safety properties after every step, and keeps the history needed for that.
#[derive(Default)]
struct SafetyChecker {
    /// The leader of each term.
    leaders: BTreeMap<Term, NodeId>,
    /// The first entry that any node applied at each index.
    applied: BTreeMap<u64, Entry>,
    /// Each node's commit index at the last check.
    commits: BTreeMap<NodeId, u64>,
}

impl SafetyChecker {
    /// Asserts Election Safety, State Machine Safety, Log Matching, the order of each node's
    /// indexes, and that no follower lost an acknowledged entry. Records the current leaders,
    /// applied entries and commit indexes for later checks.
    fn check(&mut self, cluster: &Cluster) {
        for (&id, node) in &cluster.nodes {
            let raft = node.raft();
            if raft.state() == StateType::Leader {
                let first = *self.leaders.entry(raft.term()).or_insert(id);
                assert_eq!(
                    first,
                    id,
                    "Election Safety: two leaders in term {}",
                    raft.term()
                );
            }
            for entry in &cluster.applied[&id] {
                let first = self
                    .applied
                    .entry(entry.index)
                    .or_insert_with(|| entry.clone());
                assert_eq!(first, entry, "State Machine Safety at {}", entry.index);
            }
            let log = raft.log();
            assert!(log.applied() <= log.applying() && log.applying() <= log.committed());
            assert!(log.committed() <= log.last_index());
            let before = self.commits.insert(id, log.committed()).unwrap_or(0);
            assert!(before <= log.committed(), "the commit index of {id} fell");
            for (_, progress) in raft.trk().progress().iter() {
                assert!(progress.matched < progress.next);
            }
        }
        check_log_matching(cluster);
        check_acknowledged(cluster);
    }
}

/// Asserts that every follower still has the entries that it acknowledged to its current leader.
fn check_acknowledged(cluster: &Cluster) {
    let leaders = cluster.nodes.values().map(|node| node.raft());
    for leader in leaders.filter(|raft| raft.state() == StateType::Leader) {
        for (id, progress) in leader.trk().progress().iter() {
            let Some(node) = cluster.nodes.get(&id) else {
                continue;
            };
            let (log, index) = (node.raft().log(), progress.matched);
            if node.raft().term() == leader.term() && index >= log.first_index() {
                assert_eq!(
                    log.term(index),
                    leader.log().term(index),
                    "{id} lost {index}"
                );
            }
        }
    }
}

/// Asserts that any two logs with the same term at an index have the same terms before it.
fn check_log_matching(cluster: &Cluster) {
    let logs: Vec<_> = cluster
        .nodes
        .keys()
        .map(|&id| cluster.log_terms(id))
        .collect();
    for (a, b) in logs.iter().flat_map(|a| logs.iter().map(move |b| (a, b))) {
        let same = |at: &usize| a[*at] == b[*at];
        if let Some(last) = (0..a.len().min(b.len())).rev().find(same) {
            assert_eq!(a[..last], b[..last], "Log Matching");
        }
    }
}

/// Drives a cluster with random ticks, proposals, membership changes and restarts, and with lost,
/// duplicated and reordered messages. Asserts the safety properties after every step. One in
/// `fail_one_in` storage reads fails, or none if it is 0. A failed read makes the node panic, and
/// it is then restarted.
fn run_swarm(seed: u64, fail_one_in: u64) {
    let mut rng = Prng::new(seed, 0);
    let strategy = ProbeStrategy::ALL[rng.below(3) as usize];
    let (pre_vote, check_quorum) = (rng.below(2) == 0, rng.below(2) == 0);
    let (limit, window) = (
        [0, 20, u64::MAX][rng.below(3) as usize],
        1 + rng.below(3) as usize,
    );
    let mut cluster = Cluster::with_config(3 + 2 * rng.below(2), |config| {
        config.election_seed = seed;
        config.probe_strategy = strategy;
        (config.pre_vote, config.check_quorum) = (pre_vote, check_quorum);
        (config.max_size_per_msg, config.max_inflight_msgs) = (limit, window);
        config.max_committed_size_per_ready = limit.max(1);
    });
    let mut checker = SafetyChecker::default();
    for step in 0..1_500 {
        cluster.set_read_failures(fail_one_in);
        let outcome = catch_unwind(AssertUnwindSafe(|| {
            random_action(&mut cluster, &mut rng, step)
        }));
        cluster.set_read_failures(0);
        if let Err(panic) = &outcome {
            let text = panic.downcast_ref::<String>().map_or("", String::as_str);
            let by_disk = text.contains("the disk failed") || text.contains("Err(Io(");
            assert!(by_disk, "seed {seed}: {text}");
        }
        if !outcome.unwrap_or(false) {
            let id = cluster.last_active;
            cluster.restart(id);
            checker.commits.remove(&id);
        }
        checker.check(&cluster);
    }
    assert!(
        !checker.leaders.is_empty(),
        "no leader was elected with seed {seed}"
    );
}

/// Performs one random action on a random node, which becomes `last_active`. Returns false if the
/// chosen action is a restart of that node, which the caller must perform.
fn random_action(cluster: &mut Cluster, rng: &mut Prng, step: u64) -> bool {
    let size = cluster.nodes.len() as u64;
    let (id, other) = (1 + rng.below(size), 1 + rng.below(size));
    cluster.last_active = id;
    match rng.below(100) {
        0..30 => cluster.node_mut(id).tick(),
        30..60 if cluster.node(id).has_ready() => cluster.handle_ready(id),
        60..63 => drop(cluster.node_mut(id).propose(format!("{step}"))),
        63 => {
            // Node 1 is never demoted, so that every change can be applied.
            let text = ["l2", "v2", "l3 v2", "v3 l2", "v3"][rng.below(5) as usize];
            let _ = cluster.node_mut(id).propose_conf_change(v2(text));
        }
        64 => cluster.node_mut(id).transfer_leader(other),
        65 => cluster.node_mut(id).report_unreachable(other),
        66 => return false,
        _ => deliver_random(cluster, rng),
    }
    true
}

/// Takes one queued message, usually the oldest, and delivers, duplicates or drops it.
fn deliver_random(cluster: &mut Cluster, rng: &mut Prng) {
    let waiting = cluster.queue.len() as u64;
    if waiting == 0 {
        return;
    }
    let at = if rng.below(4) == 0 {
        rng.below(waiting)
    } else {
        0
    };
    let Some(message) = cluster.queue.remove(at as usize) else {
        return;
    };
    match rng.below(20) {
        0 => {}
        1 => {
            cluster.queue.push_back(message.clone());
            cluster.deliver(message);
        }
        _ => cluster.deliver(message),
    }
}

#[test]
fn random_faults_violate_no_safety_property() {
    sweep::for_each(sweep::seeds(150), |seed| run_swarm(seed, 0));
}

#[test]
fn failed_storage_reads_violate_no_safety_property() {
    sweep::for_each(sweep::seeds(100), |seed| run_swarm(seed, 14));
}

#[test]
fn the_same_calls_have_the_same_outcome() {
    let run = |seed| {
        let mut cluster = Cluster::with_config(5, |config| config.election_seed = seed);
        for round in 0..100 {
            (1..=5).for_each(|id| cluster.tick(id, 1));
            let _ = cluster.node_mut(1 + round % 5).propose(format!("{round}"));
            cluster.run();
        }
        let lines: Vec<_> = cluster
            .nodes
            .values_mut()
            .flat_map(take_log_lines)
            .collect();
        (lines, cluster.nodes)
    };
    let (lines, nodes) = run(3);
    assert!(lines.len() > 10 && nodes[&1].raft().log().committed() > 10);
    assert_eq!(run(3), (lines, nodes));
}

/// Generates a number that is usually below 6, and otherwise the id of a storage thread.
fn small_number() -> impl Strategy<Value = u64> {
    prop_oneof![8 => 0u64..6, 1 => Just(u64::MAX), 1 => Just(u64::MAX - 1)]
}

fn arbitrary_entry() -> impl Strategy<Value = Entry> {
    let entry_type = prop_oneof![
        4 => Just(EntryType::EntryNormal),
        1 => Just(EntryType::EntryConfChange),
        1 => Just(EntryType::EntryConfChangeV2),
    ];
    (
        entry_type,
        any::<bool>(),
        small_number(),
        small_number(),
        prop::collection::vec(any::<u8>(), 0..4),
    )
        .prop_map(|(entry_type, type_set, term, index, data)| Entry {
            entry_type,
            type_set,
            term,
            index,
            data: data.into(),
        })
}

fn arbitrary_snapshot() -> impl Strategy<Value = Snapshot> {
    let ids = || prop::collection::vec(0u64..5, 0..4);
    (
        ids(),
        ids(),
        ids(),
        ids(),
        any::<bool>(),
        small_number(),
        small_number(),
    )
        .prop_map(
            |(voters, learners, voters_outgoing, learners_next, auto_leave, index, term)| {
                Snapshot {
                    data: Payload::nil(),
                    metadata: SnapshotMetadata {
                        conf_state: ConfState {
                            voters,
                            learners,
                            voters_outgoing,
                            learners_next,
                            auto_leave,
                        },
                        index,
                        term,
                    },
                }
            },
        )
}

pub(crate) fn arbitrary_message() -> impl Strategy<Value = Message> {
    let numbers = (
        small_number(),
        small_number(),
        small_number(),
        small_number(),
        small_number(),
        small_number(),
    );
    let entries = prop::collection::vec(arbitrary_entry(), 0..3);
    let snapshot = prop::option::weighted(0.3, arbitrary_snapshot());
    let kind = (0..MessageType::ALL.len(), any::<bool>(), any::<bool>());
    (kind, numbers, entries, snapshot, small_number()).prop_map(
        |((kind, reject, transfer), numbers, entries, snapshot, reject_hint)| {
            let (from, term, log_term, index, commit, vote) = numbers;
            let context = if transfer {
                "CampaignTransfer".into()
            } else {
                Payload::nil()
            };
            Message {
                msg_type: MessageType::ALL[kind],
                to: 1,
                from,
                term,
                log_term,
                index,
                entries: entries.into(),
                commit,
                vote: vote.into(),
                snapshot: snapshot.map(Box::new),
                reject,
                reject_hint,
                context,
                responses: Default::default(),
            }
        },
    )
}

/// Steps each message and persists the resulting `Ready`, ignoring snapshots that the storage
/// rejects. After every fourth message, the node also ticks and campaigns. Formats all events, to
/// check that formatting does not panic.
fn step_all(mut node: RawNode<MemoryStorage>, messages: Vec<Message>, is_async: bool) {
    for (round, message) in messages.into_iter().enumerate() {
        let _ = node.step(message);
        if round % 4 == 0 {
            node.tick();
            let _ = node.campaign();
        }
        let mut ready = node.ready();
        if let Some(snapshot) = ready.snapshot.take() {
            let _ = node.storage_mut().apply_snapshot(*snapshot);
        }
        node.storage_mut()
            .append(&ready.entries)
            .expect("entries are consecutive");
        if !is_async {
            node.advance(ready);
        }
        node.take_events()
            .iter()
            .for_each(|event| drop(event.to_string()));
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sweep::cases(2_000),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn arbitrary_messages_never_panic(
        messages in prop::collection::vec(arbitrary_message(), 1..40),
        flags in prop::array::uniform5(any::<bool>()),
    ) {
        let [is_async, pre_vote, check_quorum, lease, small_messages] = flags;
        let config = Config {
            async_storage_writes: is_async,
            pre_vote,
            check_quorum: check_quorum || lease,
            read_only_option: if lease { ReadOnlyOption::LeaseBased } else { ReadOnlyOption::Safe },
            max_size_per_msg: if small_messages { 0 } else { 1 << 20 },
            max_inflight_msgs: 2,
            ..config(1)
        };
        step_all(RawNode::new(config, storage_with_log(3, &[], 0)).unwrap(), messages, is_async);
    }
}
