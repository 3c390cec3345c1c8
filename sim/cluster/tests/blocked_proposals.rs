//! Tests the proposals that wait while `propc` is nil.
use std::assert_matches;

use crate::support::*;
use cluster::event::{BlockReason, Event, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput, Request, RequestId};
use cluster::view::RequestOutcome;
use cluster::{Cluster, HostKind};
use raft_core::{ConfChangeV2, NodeId, conf_changes_from_str};

const HOSTS: [HostKind; 2] = [HostKind::Raftexample, HostKind::EtcdServer];

fn put_x(cluster: &mut Cluster, node: NodeId, value: &str) -> Vec<Event> {
    let (key, value) = ("x".into(), value.into());
    let request = Request::Put { key, value };
    cluster.apply(&Input::Node(node, NodeInput::Ask { request }))
}

fn propose_change(cluster: &mut Cluster, node: NodeId, change: &str) -> Vec<Event> {
    let change = ConfChangeV2 {
        changes: conf_changes_from_str(change).unwrap(),
        ..ConfChangeV2::default()
    };
    cluster.apply(&Input::Node(node, NodeInput::ProposeConfChange { change }))
}

fn block_reason(events: &[Event]) -> Option<BlockReason> {
    events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::ProposalBlocked { reason, .. }) => Some(*reason),
        _ => None,
    })
}

fn outcome(cluster: &Cluster) -> Option<RequestOutcome> {
    Some(cluster.request(RequestId(1))?.ending.clone()?.outcome)
}

#[test]
fn a_write_before_the_first_election_commits_after_it() {
    for (host, seed) in HOSTS
        .into_iter()
        .flat_map(|host| (1..=5).map(move |seed| (host, seed)))
    {
        let mut cluster = configured_cluster(seed, |config| {
            (config.host, config.client_timeout_ms) = (host, 10_000);
        });
        let events = put_x(&mut cluster, 1, "1");
        assert_eq!(block_reason(&events), Some(BlockReason::NoLeader));
        run_until_x_is(&mut cluster, 1..=3, "1");
        assert_matches!(outcome(&cluster), Some(RequestOutcome::Answered { .. }));
    }
}

#[test]
fn writes_and_changes_reach_raft_in_the_order_in_which_they_were_made() {
    let mut cluster = cluster(3, 1);
    propose(&mut cluster, 2, "x=1");
    propose_change(&mut cluster, 2, "l4");
    propose(&mut cluster, 2, "x=2");
    run_until(&mut cluster, "a leader at n2", |it| node(it, 2).lead != 0);
    let events = propose(&mut cluster, 2, "x=3");
    assert_eq!(block_reason(&events), Some(BlockReason::EarlierProposals));
    run_until_x_is(&mut cluster, 1..=3, "3");
    let texts = cluster
        .entries(1, 2..=5)
        .into_iter()
        .map(|it| it.text.to_string());
    assert_eq!(Vec::from_iter(texts), ["x=1", "", "x=2", "x=3"]);
}

#[test]
fn only_the_server_gives_up_together_with_its_client() {
    for host in HOSTS {
        let mut cluster = configured_cluster(1, |config| {
            (config.host, config.client_timeout_ms) = (host, 500);
        });
        put_x(&mut cluster, 1, "1");
        run_for(&mut cluster, 5_000);
        assert_matches!(outcome(&cluster), Some(RequestOutcome::Unknown { .. }));
        assert_eq!(
            value(&cluster, 1, "x").is_some(),
            host == HostKind::Raftexample
        );
    }
}

#[test]
fn a_crash_loses_the_waiting_proposals() {
    let mut cluster = cluster(3, 1);
    propose(&mut cluster, 1, "x=1");
    restart(&mut cluster, 1);
    run_for(&mut cluster, 5_000);
    assert!(leader(&cluster).is_some() && value(&cluster, 1, "x").is_none());
}

#[test]
fn a_forwarded_proposal_waits_at_a_node_that_has_lost_its_leader() {
    let (mut cluster, old) = stable_cluster(3, 1);
    propose(&mut cluster, old % 3 + 1, "x=1");
    restart(&mut cluster, old);
    let events = run_until_x_is(&mut cluster, 1..=3, "1");
    assert_eq!(block_reason(&events), Some(BlockReason::NoLeader));
}

#[test]
fn a_removed_leader_blocks_proposals() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    propose_change(&mut cluster, leader, &format!("r{leader}"));
    run_until(&mut cluster, "the removal", |it| {
        node(it, leader).config.voters.len() == 2
    });
    let events = propose(&mut cluster, leader, "x=1");
    assert_eq!(block_reason(&events), Some(BlockReason::Removed));
}

#[test]
fn a_leader_that_is_transferring_still_drops_a_proposal() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    let to = leader % 3 + 1;
    cluster.apply(&Input::Network(NetworkInput::Isolate { node: to }));
    cluster.apply(&Input::Node(leader, NodeInput::TransferLeader { to }));
    put_x(&mut cluster, leader, "1");
    assert_eq!(outcome(&cluster), Some(RequestOutcome::Failed));
}
