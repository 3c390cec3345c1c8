//! Tests the reads that wait for a read index in etcd's server.
use std::assert_matches;

use crate::support::*;
use cluster::event::{AbortReason, Event, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput, ReadMode, Request, RequestId};
use cluster::view::RequestOutcome;
use cluster::{Cluster, ClusterConfig, HostKind, SimulatorVersion};
use raft_core::NodeId;

/// Returns a cluster of etcd servers whose clients never time out.
fn servers(change: impl FnOnce(&mut ClusterConfig)) -> Cluster {
    configured_cluster(1, |config| {
        (config.host, config.client_timeout_ms) = (HostKind::EtcdServer, 0);
        change(config);
    })
}

fn read(cluster: &mut Cluster, node: NodeId) {
    let request = Request::Get {
        key: "x".into(),
        mode: ReadMode::Index,
    };
    cluster.apply(&Input::Node(node, NodeInput::Ask { request }));
}

fn outcome(cluster: &Cluster) -> Option<RequestOutcome> {
    Some(cluster.request(RequestId(1))?.ending.clone()?.outcome)
}

/// Runs until the read has ended. Returns the times at which it was resent, and the reason why it
/// was aborted.
fn finish(cluster: &mut Cluster) -> (Vec<u64>, Option<AbortReason>) {
    let (mut resent_ms, mut abort) = (Vec::new(), None);
    while outcome(cluster).is_none() {
        assert!(cluster.now_ms() < 60_000, "the read never ends");
        for event in cluster.apply(&Input::Next) {
            match event {
                Event::Node(NodeEvent::ReadResent { .. }) => resent_ms.push(cluster.now_ms()),
                Event::Node(NodeEvent::ReadAborted { reason, .. }) => abort = Some(reason),
                _ => {}
            }
        }
    }
    (resent_ms, abort)
}

#[test]
fn a_read_without_a_leader_is_resent_until_there_is_one() {
    let mut cluster = servers(|_| {});
    read(&mut cluster, 2);
    let (resent_ms, abort) = finish(&mut cluster);
    assert_eq!(resent_ms[..2], [500, 1_000]);
    assert_eq!(abort, Some(AbortReason::LeaderChanged));
    assert_eq!(outcome(&cluster), Some(RequestOutcome::Failed));
    assert_ne!(node(&cluster, 2).lead, 0);
}

#[test]
fn a_client_that_retries_gets_its_value_from_the_new_leader() {
    let mut cluster = servers(|config| config.client_retries = 1);
    read(&mut cluster, 2);
    finish(&mut cluster);
    assert_matches!(outcome(&cluster), Some(RequestOutcome::Answered { .. }));
}

#[test]
fn the_server_gives_up_after_five_seconds_and_two_election_timeouts() {
    let mut cluster = servers(|_| {});
    cluster.apply(&Input::Network(NetworkInput::Isolate { node: 2 }));
    read(&mut cluster, 2);
    let every_500_ms = Vec::from_iter((500..7_000).step_by(500));
    assert_eq!(
        finish(&mut cluster),
        (every_500_ms, Some(AbortReason::TimedOut))
    );
    assert_eq!(cluster.now_ms(), 7_000);
}

#[test]
fn a_read_is_not_resent_after_its_client_has_given_up() {
    let mut cluster = servers(|config| config.client_timeout_ms = 700);
    read(&mut cluster, 2);
    assert_eq!(finish(&mut cluster), (vec![500], None));
    assert_eq!(
        count_containing(&run_for(&mut cluster, 3_000), "resends"),
        0
    );
}

#[test]
fn a_lost_request_is_resent_and_answered() {
    let mut cluster = servers(|_| {});
    let leader = run_until_leader(&mut cluster);
    run_for(&mut cluster, 500);
    let follower = leader % 3 + 1;
    cluster.apply(&Input::Network(NetworkInput::Cut {
        from: follower,
        to: leader,
    }));
    read(&mut cluster, follower);
    let asked_ms = cluster.now_ms();
    run_for(&mut cluster, 300);
    cluster.apply(&Input::Network(NetworkInput::Heal));
    assert_eq!(finish(&mut cluster), (vec![asked_ms + 500], None));
    assert_matches!(outcome(&cluster), Some(RequestOutcome::Answered { .. }));
}

#[test]
fn the_first_commit_of_a_term_resends_a_read_at_once() {
    let mut cluster = servers(|_| {});
    let leader = run_until_leader(&mut cluster);
    let follower = leader % 3 + 1;
    run_until(&mut cluster, "the acknowledgement", |it| {
        node(it, leader).progress.iter().all(|row| row.matched == 1)
    });
    assert_eq!(node(&cluster, follower).log.machine, 0);
    cluster.apply(&Input::Network(NetworkInput::Cut {
        from: follower,
        to: leader,
    }));
    read(&mut cluster, follower);
    let asked_ms = cluster.now_ms();
    let (resent_ms, _) = finish(&mut cluster);
    assert!(
        resent_ms[0] < asked_ms + 500,
        "{resent_ms:?} after {asked_ms}"
    );
    assert_eq!(resent_ms[1], resent_ms[0] + 500);
}

#[test]
fn a_paused_server_resends_when_it_resumes() {
    let mut cluster = servers(|config| config.election_tick = 100);
    read(&mut cluster, 2);
    cluster.apply(&Input::Node(2, NodeInput::Pause));
    assert_eq!(
        count_containing(&run_for(&mut cluster, 2_000), "resends"),
        0
    );
    cluster.apply(&Input::Node(2, NodeInput::Resume));
    assert_eq!(count_containing(&run_for(&mut cluster, 100), "resends"), 1);
}

#[test]
fn raftexample_and_simulator_version_5_drop_the_read() {
    for mut cluster in [
        servers(|config| config.host = HostKind::Raftexample),
        servers(|config| config.version = SimulatorVersion::V5),
    ] {
        read(&mut cluster, 2);
        assert_eq!(outcome(&cluster), Some(RequestOutcome::Failed));
    }
}
