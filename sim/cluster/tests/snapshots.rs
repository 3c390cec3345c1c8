//! Tests taking, saving, sending and installing snapshots, and the compaction that follows.
use crate::support::*;
use cluster::Cluster;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, InputError, NodeInput};
use cluster::view::HostStage::{self, *};
use raft_core::NodeId;

fn cluster_with(every: u64, keep: u64, async_writes: bool) -> Cluster {
    configured(5, |c| {
        (c.snapshot_every, c.snapshot_keep) = (every, keep);
        c.async_writes = async_writes;
    })
}

/// Writes `count` keys through the leader, waiting until it has applied each one. Returns the
/// leader.
fn write(cluster: &mut Cluster, count: u64) -> NodeId {
    let leader = run_until_led(cluster);
    for at in 0..count {
        propose(cluster, leader, &format!("k{at}=v{at}"));
        run_until_it_has(cluster, leader, &format!("k{at}"));
    }
    leader
}

fn run_until_it_has(cluster: &mut Cluster, id: NodeId, key: &str) -> Vec<Event> {
    run_until(cluster, key, |c| value(c, id, key).is_some())
}

#[test]
fn a_snapshot_is_a_chain_of_stages_after_applying() {
    let mut cluster = cluster_with(3, 0, false);
    let leader = run_until_led(&mut cluster);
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
        let mut cluster = cluster_with(5, 2, async_writes);
        let leader = write(&mut cluster, 13);
        run_for(&mut cluster, 500);
        let before = node(&cluster, leader);
        restart(&mut cluster, leader);
        let after = node(&cluster, leader);
        let newest = before.host.snapshots.last().expect("one was taken");
        assert_eq!(
            after.log.first,
            newest.index + 1,
            "it starts after the snapshot"
        );
        assert_eq!(after.log.applied, newest.index);
        assert_eq!(value(&cluster, leader, "k0").as_deref(), Some("v0"));
        run_until(&mut cluster, "all of it again", |c| {
            node(c, leader).kv == before.kv
        });
        assert_eq!(cluster.violations(), []);
    }
}

#[test]
fn a_snapshot_by_hand_needs_something_new() {
    let mut cluster = cluster_with(0, 1, false);
    let leader = write(&mut cluster, 5);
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
const INSTALL: [HostStage; 5] = [SnapSave, SnapMark, WalSave, WalSync, SnapInstall];

/// Returns a cluster, its leader, and a restarted follower that needs entries which the leader has
/// compacted.
fn behind(async_writes: bool) -> (Cluster, NodeId, NodeId) {
    let mut cluster = cluster_with(4, 0, async_writes);
    let leader = write(&mut cluster, 2);
    let late = leader % 3 + 1;
    cluster.apply(&Input::Node(late, NodeInput::Crash));
    let leader = write(&mut cluster, 15);
    cluster.apply(&Input::Node(late, NodeInput::Restart));
    (cluster, leader, late)
}

#[test]
fn a_follower_that_is_too_far_behind_gets_a_snapshot() {
    for async_writes in [false, true] {
        let (mut cluster, leader, late) = behind(async_writes);
        let events = run_until_it_has(&mut cluster, late, "k14");
        assert!(count_saying(&events, &format!("n{late} installs a snapshot")) > 0);
        let arrived = Event::Node(NodeEvent::SnapshotReported {
            node: leader,
            peer: late,
            arrived: true,
        });
        assert!(events.contains(&arrived));
        let mut stages = stages_done(&events, late);
        stages.retain(|stage| stage.uses_disk() || *stage == SnapInstall);
        assert!(stages.windows(5).any(|part| part == INSTALL), "{stages:?}");
        run_for(&mut cluster, 500);
        assert_eq!(node(&cluster, late).kv, node(&cluster, leader).kv);
        assert_eq!(cluster.violations(), []);
    }
}

#[test]
fn a_crash_after_any_stage_of_an_install_breaks_no_promise() {
    for async_writes in [false, true] {
        for stage in INSTALL {
            let (mut cluster, _, late) = behind(async_writes);
            run_until(&mut cluster, "the install", |c| {
                let host = node(c, late).host;
                let append = host.threads.first().and_then(|thread| thread.stage);
                host.stage == Some(SnapSave) || append == Some(SnapSave)
            });
            cluster.apply(&Input::Node(late, NodeInput::CrashAfter { stage }));
            run_until(&mut cluster, "the crash", |c| !node(c, late).up);
            cluster.apply(&Input::Node(late, NodeInput::Restart));
            run_until_it_has(&mut cluster, late, "k14");
            assert_eq!(cluster.violations(), [], "{stage:?}");
        }
    }
}

#[test]
fn a_mark_without_the_commit_index_does_not_count() {
    let (mut cluster, _, late) = behind(false);
    run_until(&mut cluster, "the mark", |c| {
        node(c, late).host.stage == Some(WalSave) && node(c, late).host.stages.contains(&SnapMark)
    });
    let before = node(&cluster, late).host;
    assert!(before.snapshots.iter().any(|file| !file.counts));
    cluster.apply(&Input::Node(late, NodeInput::Crash));
    let down = node(&cluster, late);
    assert_eq!(down.log.last, before.wal_synced, "the old log is in force");
}

#[test]
fn a_larger_snapshot_takes_longer_and_delays_no_other_message() {
    let mut cluster = configured(5, |c| {
        c.snapshot_every = 4;
        c.snapshot_ms_per_kib = 5_000;
    });
    let leader = write(&mut cluster, 2);
    let late = leader % 3 + 1;
    cluster.apply(&Input::Node(late, NodeInput::Crash));
    write(&mut cluster, 9);
    cluster.apply(&Input::Node(late, NodeInput::Restart));
    let events = run_until_it_has(&mut cluster, late, "k8");
    let flight = events.iter().find_map(|event| match event {
        Event::Network(NetworkEvent::Sent { message })
            if message.kind == raft_core::MessageType::MsgSnap =>
        {
            Some((message.sent_ms, message.due_ms))
        }
        _ => None,
    });
    let (sent, due) = flight.expect("it was sent");
    assert!(due >= sent + 5_000);
    let heartbeats = events.iter().filter(|event| {
        matches!(event, Event::Network(NetworkEvent::Delivered { message })
            if message.to == late
                && message.kind == raft_core::MessageType::MsgHeartbeat
                && message.sent_ms > sent
                && message.due_ms < due)
    });
    assert!(heartbeats.count() > 10, "heartbeats pass it");
    assert_eq!(cluster.violations(), []);
}
