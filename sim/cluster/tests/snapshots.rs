//! Tests taking, saving, sending and installing snapshots, and the compaction that follows.
use crate::support::*;
use cluster::Cluster;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, InputError, NodeInput};
use cluster::view::HostStage::{self, *};
use raft_core::NodeId;

/// Returns a cluster that takes a snapshot after `every` entries and keeps `keep` entries before
/// it.
fn snapshotting_cluster(every: u64, keep: u64, async_writes: bool) -> Cluster {
    configured_cluster(5, |c| {
        (c.snapshot_every, c.snapshot_keep) = (every, keep);
        c.async_writes = async_writes;
    })
}

/// Writes `count` keys through the leader, waiting until it has applied each one. Returns the
/// leader.
fn write_keys(cluster: &mut Cluster, count: u64) -> NodeId {
    let leader = run_until_leader(cluster);
    for at in 0..count {
        propose(cluster, leader, &format!("k{at}=v{at}"));
        run_until_key_exists(cluster, leader, &format!("k{at}"));
    }
    leader
}

fn run_until_key_exists(cluster: &mut Cluster, id: NodeId, key: &str) -> Vec<Event> {
    run_until(cluster, key, |c| value(c, id, key).is_some())
}

#[test]
fn the_snapshot_stages_follow_the_apply_stage() {
    let mut cluster = snapshotting_cluster(3, 0, false);
    let leader = run_until_leader(&mut cluster);
    let mut events = Vec::new();
    for at in 0..4 {
        propose(&mut cluster, leader, &format!("k={at}"));
        events.extend(run_for(&mut cluster, 400));
    }
    let stages = stages_done(&events, leader);
    let around = [Apply, SnapTake, SnapRecord, Compact, Advance];
    assert!(stages.windows(5).any(|part| part == around), "{stages:?}");
}

#[test]
fn a_node_restarts_from_its_snapshot_and_the_entries_after_it() {
    for async_writes in [false, true] {
        let mut cluster = snapshotting_cluster(5, 2, async_writes);
        let leader = write_keys(&mut cluster, 13);
        run_for(&mut cluster, 500);
        let before = node(&cluster, leader);
        restart(&mut cluster, leader);
        let after = node(&cluster, leader);
        let newest = before.host.snapshots.last().expect("a snapshot was taken");
        assert_eq!(
            after.log.first,
            newest.index + 1,
            "the log starts after the snapshot"
        );
        assert_eq!(after.log.applied, newest.index);
        assert_eq!(value(&cluster, leader, "k0").as_deref(), Some("v0"));
        run_until(&mut cluster, "the state machine to catch up", |c| {
            node(c, leader).kv == before.kv
        });
        assert_eq!(cluster.violations(), []);
    }
}

#[test]
fn a_manual_snapshot_requires_newly_applied_entries() {
    let mut cluster = snapshotting_cluster(0, 1, false);
    let leader = write_keys(&mut cluster, 5);
    let take = Input::Node(leader, NodeInput::TakeSnapshot);
    let events = cluster.apply(&take);
    let Event::Log(LogEvent::SnapshotTaken { index, .. }) = events[0] else {
        panic!("{events:?}");
    };
    assert!(
        matches!(events[1], Event::Log(LogEvent::Compacted { first: 1, last, .. }) if last < index)
    );
    assert_eq!(
        cluster.check(&take),
        Err(InputError::NothingToSnapshot {
            node: leader,
            index
        })
    );
    assert_eq!(cluster.violations(), []);
}

/// The stages that persist and install a received snapshot.
const INSTALL_STAGES: [HostStage; 5] = [SnapSave, SnapMark, WalSave, WalSync, SnapInstall];

/// Returns a cluster, its leader, and a restarted follower that needs entries which the leader has
/// compacted.
fn cluster_with_lagging_follower(async_writes: bool) -> (Cluster, NodeId, NodeId) {
    let mut cluster = snapshotting_cluster(4, 0, async_writes);
    let leader = write_keys(&mut cluster, 2);
    let lagging = leader % 3 + 1;
    cluster.apply(&Input::Node(lagging, NodeInput::Crash));
    let leader = write_keys(&mut cluster, 15);
    cluster.apply(&Input::Node(lagging, NodeInput::Restart));
    (cluster, leader, lagging)
}

#[test]
fn a_follower_that_is_too_far_behind_gets_a_snapshot() {
    for async_writes in [false, true] {
        let (mut cluster, leader, lagging) = cluster_with_lagging_follower(async_writes);
        let events = run_until_key_exists(&mut cluster, lagging, "k14");
        assert!(count_containing(&events, &format!("n{lagging} installs a snapshot")) > 0);
        let arrived = Event::Node(NodeEvent::SnapshotReported {
            node: leader,
            peer: lagging,
            arrived: true,
        });
        assert!(events.contains(&arrived));
        let mut stages = stages_done(&events, lagging);
        stages.retain(|stage| stage.uses_disk() || *stage == SnapInstall);
        assert!(
            stages.windows(5).any(|part| part == INSTALL_STAGES),
            "{stages:?}"
        );
        run_for(&mut cluster, 500);
        assert_eq!(node(&cluster, lagging).kv, node(&cluster, leader).kv);
        assert_eq!(cluster.violations(), []);
    }
}

#[test]
fn a_crash_after_any_snapshot_install_stage_violates_no_invariant() {
    for async_writes in [false, true] {
        for stage in INSTALL_STAGES {
            let (mut cluster, _, lagging) = cluster_with_lagging_follower(async_writes);
            run_until(&mut cluster, "the install", |c| {
                let host = node(c, lagging).host;
                let append = host.threads.first().and_then(|thread| thread.stage);
                host.stage == Some(SnapSave) || append == Some(SnapSave)
            });
            cluster.apply(&Input::Node(lagging, NodeInput::CrashAfter { stage }));
            run_until(&mut cluster, "the crash", |c| !node(c, lagging).up);
            cluster.apply(&Input::Node(lagging, NodeInput::Restart));
            run_until_key_exists(&mut cluster, lagging, "k14");
            assert_eq!(cluster.violations(), [], "{stage:?}");
        }
    }
}

#[test]
fn a_restart_ignores_a_snapshot_record_that_is_not_committed() {
    let (mut cluster, _, lagging) = cluster_with_lagging_follower(false);
    run_until(&mut cluster, "the snapshot record", |c| {
        node(c, lagging).host.stage == Some(WalSave)
            && node(c, lagging).host.stages.contains(&SnapMark)
    });
    let before = node(&cluster, lagging).host;
    assert!(before.snapshots.iter().any(|file| !file.counts));
    cluster.apply(&Input::Node(lagging, NodeInput::Crash));
    let down = node(&cluster, lagging);
    assert_eq!(
        down.log.last, before.wal_synced,
        "the node falls back to its old log"
    );
}

#[test]
fn heartbeats_overtake_a_slow_snapshot_transfer() {
    let mut cluster = configured_cluster(5, |c| {
        c.snapshot_every = 4;
        c.snapshot_ms_per_kib = 5_000;
    });
    let leader = write_keys(&mut cluster, 2);
    let lagging = leader % 3 + 1;
    cluster.apply(&Input::Node(lagging, NodeInput::Crash));
    write_keys(&mut cluster, 9);
    cluster.apply(&Input::Node(lagging, NodeInput::Restart));
    let events = run_until_key_exists(&mut cluster, lagging, "k8");
    let flight = events.iter().find_map(|event| match event {
        Event::Network(NetworkEvent::Sent { message })
            if message.kind == raft_core::MessageType::MsgSnap =>
        {
            Some((message.sent_ms, message.due_ms))
        }
        _ => None,
    });
    let (sent, due) = flight.expect("a snapshot was sent");
    assert!(due >= sent + 5_000);
    let heartbeats = events.iter().filter(|event| {
        matches!(event, Event::Network(NetworkEvent::Delivered { message })
            if message.to == lagging
                && message.kind == raft_core::MessageType::MsgHeartbeat
                && message.sent_ms > sent
                && message.due_ms < due)
    });
    assert!(heartbeats.count() > 10, "heartbeats overtake the snapshot");
    assert_eq!(cluster.violations(), []);
}
