//! Tests that a crash between any two stages loses exactly the unsynced data and no acknowledged
//! write.
use crate::support::*;
use cluster::Cluster;
use cluster::event::{Event, LogEvent, MachineEvent, NodeEvent, TruncateReason};
use cluster::input::{Input, NodeInput};
use cluster::view::{Durability, HostStage, HostStage::*};
use raft_core::{NodeId, StateType};

const STAGES: [HostStage; 7] = [
    TakeReady,
    WalSave,
    WalSync,
    StorageAppend,
    Send,
    Apply,
    Advance,
];

/// Proposes values until the host of `id` is about to run `stage`. Skips Readys with only three
/// stages, such as those that only send heartbeats.
fn run_until_stage(cluster: &mut Cluster, id: NodeId, stage: HostStage) {
    let leader = leader(cluster).expect("a stable cluster has a leader");
    for value in 0..50 {
        propose(cluster, leader, &format!("x={value}"));
        for _ in 0..60 {
            if node(cluster, id).host.stage == Some(stage)
                && node(cluster, id).host.stages.len() != 3
            {
                return;
            }
            cluster.apply(&Input::Next);
        }
    }
    panic!("n{id} never reached {stage:?}");
}

/// Crashes a node, and asserts that it keeps exactly its fsynced entries and HardState.
fn crash_and_check(cluster: &mut Cluster, id: NodeId) {
    let entries = cluster.entries(id, 1..=u64::MAX).into_iter();
    let (kept, lost): (Vec<_>, _) =
        entries.partition(|entry| entry.durability == Durability::Stored);
    let unsent = node(cluster, id).host.outbox.len();
    let events = cluster.apply(&Input::Node(id, NodeInput::Crash));
    let crashed = format!("n{id} crashes; unsent messages: {unsent}");
    assert_eq!(events[0].to_string(), crashed);
    let truncated = (!lost.is_empty()).then_some(Event::Log(LogEvent::Truncated {
        node: id,
        removed: lost,
        reason: TruncateReason::Crash,
    }));
    assert_eq!(&events[1..], truncated.as_slice());
    assert_eq!(cluster.entries(id, 1..=u64::MAX), kept);
    let down = node(cluster, id);
    assert_eq!(down.log.last, kept.len() as u64);
    assert_eq!((down.role, down.up), (StateType::Follower, false));
    assert_eq!(down.host.wal_last, down.host.wal_synced);
    let hard_state = (down.term, down.vote, down.log.committed);
    assert_eq!(hard_state, down.host.synced_hard_state);
}

#[test]
fn a_crash_before_any_stage_loses_exactly_the_unsynced_tail() {
    for stage in STAGES {
        for crash_leader in [true, false] {
            let (mut cluster, leader) = stable_cluster(3, 11);
            let id = if crash_leader { leader } else { leader % 3 + 1 };
            run_until_stage(&mut cluster, id, stage);
            println!("n{id} crashes before {stage:?}");
            crash_and_check(&mut cluster, id);
            run_for(&mut cluster, 3_000);
            cluster.apply(&Input::Node(id, NodeInput::Restart));
            let new_leader = run_until_leader(&mut cluster);
            propose(&mut cluster, new_leader, "x=end");
            run_until_x_is(&mut cluster, 1..=3, "end");
            assert_eq!(terms(&cluster, 1), terms(&cluster, 2));
            assert_eq!(terms(&cluster, 2), terms(&cluster, 3));
            assert_eq!(cluster.violations(), []);
        }
    }
}

#[test]
fn stages_run_in_the_order_of_raftexample_and_only_where_needed() {
    let (mut cluster, leader) = stable_cluster(3, 5);
    propose(&mut cluster, leader, "x=1");
    let events = run_until(&mut cluster, "Advance", |c| {
        node(c, leader).host.stage.is_none()
    });
    let needed = [TakeReady, WalSave, WalSync, StorageAppend, Send, Advance];
    assert_eq!(stages_done(&events, leader), needed);
}

#[test]
fn messages_are_sent_only_after_the_fsync() {
    let (mut cluster, leader) = stable_cluster(3, 6);
    propose(&mut cluster, leader, "x=1");
    run_until_stage(&mut cluster, leader, WalSync);
    let waiting = node(&cluster, leader);
    assert!(!waiting.host.outbox.is_empty(), "appends wait for the disk");
    assert!(waiting.host.wal_synced < waiting.host.wal_last);
    let last = waiting.log.last;
    let written = cluster.entries(leader, last..=last).remove(0);
    assert_eq!(written.durability, Durability::Written);
    let events = cluster.apply(&Input::Node(leader, NodeInput::Stage));
    assert_eq!(stages_done(&events, leader), [WalSync]);
    assert_eq!(events.len(), 1, "nothing is sent yet");
    let synced = cluster.entries(leader, last..=last).remove(0);
    assert_eq!(synced.durability, Durability::Stored);
}

#[test]
fn a_commit_index_alone_is_written_without_an_fsync_and_may_lag_after_a_crash() {
    let (mut cluster, leader) = stable_cluster(3, 7);
    let follower = leader % 3 + 1;
    propose(&mut cluster, leader, "x=1");
    run_until(&mut cluster, "x=1 everywhere", |c| applied_everywhere(c, 2));
    let before = node(&cluster, follower);
    assert_eq!(before.log.committed, 2);
    assert!(
        before.host.synced_hard_state.2 < 2,
        "the commit index is not fsynced for its own sake"
    );
    cluster.apply(&Input::Node(follower, NodeInput::Crash));
    assert!(node(&cluster, follower).log.committed < 2);
    cluster.apply(&Input::Node(follower, NodeInput::Restart));
    run_until(&mut cluster, "the commit index again", |c| {
        node(c, follower).log.applied == 2
    });
    assert_eq!(cluster.violations(), []);
}

#[test]
fn every_node_may_crash_at_once() {
    let (mut cluster, leader) = stable_cluster(3, 8);
    propose(&mut cluster, leader, "x=1");
    run_until(&mut cluster, "x=1 everywhere", |c| applied_everywhere(c, 2));
    for node in 1..=3 {
        cluster.apply(&Input::Node(node, NodeInput::Crash));
    }
    while cluster.peek().is_some() {
        cluster.apply(&Input::Next);
    }
    assert!(
        cluster.messages().is_empty(),
        "the messages in flight are lost"
    );
    for node in 1..=3 {
        cluster.apply(&Input::Node(node, NodeInput::Restart));
    }
    run_until_x_is(&mut cluster, 1..=3, "1");
    assert_eq!(cluster.violations(), []);
}

#[test]
fn the_election_timeout_varies_between_restarts() {
    let mut cluster = cluster(3, 9);
    let mut drawn = std::collections::BTreeSet::new();
    for _ in 0..20 {
        drawn.insert(node(&cluster, 1).timers.randomized_election_timeout);
        restart(&mut cluster, 1);
    }
    assert!(drawn.len() > 3, "{drawn:?}");
}

#[test]
fn a_restarted_node_replays_its_log() {
    let (mut cluster, id) = stable_cluster(3, 1);
    let events = propose(&mut cluster, id, "x=1");
    let data = "x=1".into();
    assert_eq!(
        events[0],
        Event::Node(NodeEvent::Proposed { node: id, data })
    );
    run_until(&mut cluster, "x=1 everywhere", |c| applied_everywhere(c, 2));
    cluster.apply(&Input::Node(id, NodeInput::Crash));
    let down = node(&cluster, id);
    assert!(down.kv.is_empty() && down.progress.is_empty());
    assert_eq!((down.log.last, down.log.applied, down.lead), (2, 0, 0));
    let events = cluster.apply(&Input::Node(id, NodeInput::Restart));
    assert!(
        matches!(events[0], Event::Machine(MachineEvent::Restarted { node, last: 2, .. }) if node == id),
        "{events:?}"
    );
    assert_eq!(value(&cluster, id, "x"), None, "nothing is applied yet");
    let events = run_until_x_is(&mut cluster, [id], "1");
    assert_eq!(count_containing(&events, &format!("n{id} applies 2")), 1);
}
