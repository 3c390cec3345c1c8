//! Tests asynchronous storage writes, where the append thread and the apply thread run
//! independently.
use crate::support::*;
use cluster::input::{Input, InputError, NodeInput, Setting};
use cluster::view::{HostStage::*, HostThread, ThreadView};
use cluster::{Cluster, ClusterConfig};
use raft_core::{MessageType, NodeId};

/// Returns a cluster with asynchronous writes and slow disks, and its leader.
fn slow_disk_cluster(seed: u64) -> (Cluster, NodeId) {
    let (mut cluster, leader) = cluster_with_leader(seed, |c| {
        (c.async_writes, c.group_commit) = (true, Some(false));
        c.fsync_ms = (80, 120);
    });
    run_for(&mut cluster, 900);
    (cluster, leader)
}

fn append_thread(cluster: &Cluster, id: NodeId) -> ThreadView {
    node(cluster, id).host.threads.swap_remove(0)
}

#[test]
fn several_appends_are_in_progress_while_the_host_takes_the_next_ready() {
    let (mut cluster, leader) = slow_disk_cluster(3);
    for at in 0..6 {
        propose(&mut cluster, leader, &format!("x={at}"));
        run_for(&mut cluster, 5);
    }
    let append = append_thread(&cluster, leader);
    assert!(append.queue.len() > 2, "{append:?}");
    assert_eq!(node(&cluster, leader).host.stage, None, "the host is idle");
    run_until_x_is(&mut cluster, 1..=3, "5");
    assert_eq!(cluster.violations(), []);
}

#[test]
fn a_follower_keeps_its_response_in_the_outbox_before_the_fsync() {
    let (mut cluster, leader) = slow_disk_cluster(3);
    let follower = leader % 3 + 1;
    propose(&mut cluster, leader, "x=1");
    run_until(&mut cluster, "the append thread before its fsync", |c| {
        let append = append_thread(c, follower);
        append.stage == Some(WalSync) && append.queue[0].is_some()
    });
    let waiting = node(&cluster, follower).host.outbox;
    assert!(waiting.iter().any(|m| m.kind == MessageType::MsgAppResp));
    assert_eq!(cluster.violations(), []);
}

#[test]
fn threads_can_be_driven_manually_one_stage_at_a_time() {
    let (mut cluster, node) = slow_disk_cluster(3);
    cluster.set_clock(false);
    let (host, thread) = (Input::Node(node, NodeInput::Stage), HostThread::Append);
    let append = Input::Node(node, NodeInput::ThreadStage { thread });
    while cluster.check(&host).is_ok() {
        cluster.apply(&host);
    }
    assert_eq!(
        cluster.check(&append),
        Err(InputError::NothingToDo { node })
    );
    propose(&mut cluster, node, "x=1");
    cluster.apply(&host);
    cluster.apply(&host);
    for stage in [WalSave, WalSync, StorageAppend, Respond] {
        assert_eq!(stages_done(&cluster.apply(&append), node), [stage]);
    }
    assert_eq!(
        cluster.check(&append),
        Err(InputError::NothingToDo { node })
    );
}

#[test]
fn the_async_writes_setting_takes_effect_at_the_next_restart() {
    let (mut cluster, leader) = stable_cluster(3, 3);
    cluster.apply(&Input::Set(Setting::AsyncWrites(true)));
    assert!(node(&cluster, leader).host.threads.is_empty());
    for id in 1..=3 {
        restart(&mut cluster, id);
        assert_eq!(node(&cluster, id).host.threads.len(), 2);
        run_for(&mut cluster, 4_000);
    }
    let leader = run_until_leader(&mut cluster);
    propose(&mut cluster, leader, "x=1");
    run_until_x_is(&mut cluster, 1..=3, "1");
    assert_eq!(cluster.violations(), []);
}

/// Returns a leader with a group commit whose append thread has just written `x=0`.
fn leader_before_fsync() -> (Cluster, NodeId) {
    let config = ClusterConfig {
        async_writes: true,
        group_commit: Some(true),
        fsync_ms: (100, 100),
        ..ClusterConfig::with_nodes(1, 1)
    };
    let mut cluster = Cluster::new(config).unwrap();
    let leader = run_until_leader(&mut cluster);
    run_for(&mut cluster, 900);
    propose(&mut cluster, leader, "x=0");
    run_until(&mut cluster, "the first fsync", |c| {
        append_thread(c, leader).stage == Some(WalSync)
    });
    (cluster, leader)
}

#[test]
fn a_group_commit_persists_all_writes_that_arrived_during_an_fsync_with_the_next_one() {
    let (mut cluster, leader) = leader_before_fsync();
    for at in 1..=5 {
        propose(&mut cluster, leader, &format!("x={at}"));
        run_for(&mut cluster, 5);
    }
    assert_eq!(
        append_thread(&cluster, leader).queue,
        [Some((2, 2)), Some((3, 7))]
    );
    let mut fsyncs = Vec::new();
    while node(&cluster, leader).log.committed < 7 {
        if stages_done(&cluster.apply(&Input::Next), leader).contains(&WalSync) {
            let view = node(&cluster, leader);
            fsyncs.push((view.host.wal_synced, view.log.committed));
        }
    }
    assert_eq!(fsyncs, [(2, 1), (7, 2)]);
}

#[test]
fn a_group_commit_is_turned_on_with_async_writes_and_starts_with_the_next_process() {
    let (mut cluster, leader) = stable_cluster(3, 3);
    assert_eq!(
        cluster
            .apply(&Input::AsyncWrites { group_commit: true })
            .len(),
        1
    );
    assert_eq!(
        cluster.apply(&Input::AsyncWrites { group_commit: true }),
        []
    );
    assert!(!cluster.has_group_commit(leader));
    restart(&mut cluster, leader);
    cluster.apply(&Input::AddNode);
    for id in [leader, 4] {
        assert!(cluster.has_group_commit(id) && node(&cluster, id).host.threads.len() == 2);
    }
}
