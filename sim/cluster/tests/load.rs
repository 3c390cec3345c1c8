//! Tests the client that sends steady writes.

use std::assert_matches;

use crate::support::{expect_rejected, run_for, stable_cluster};
use cluster::event::{ClientEvent, Event};
use cluster::input::{Input, InputError, NetworkInput, NodeInput, Request, RequestId, Setting};

fn targets(events: &[Event]) -> Vec<u64> {
    let target = |event: &Event| match event {
        Event::Client(ClientEvent::RequestSent { node, .. }) => Some(*node),
        _ => None,
    };
    events.iter().filter_map(target).collect()
}

#[test]
fn the_leader_gets_exactly_the_rate_until_the_load_is_off() {
    for rate in [1, 7, 100] {
        let (mut cluster, leader) = stable_cluster(3, 1);
        cluster.apply(&Input::load(rate, None));
        assert_eq!(
            targets(&run_for(&mut cluster, 3_000)),
            vec![leader; 3 * rate as usize]
        );
        cluster.apply(&Input::load(0, None));
        assert_eq!(targets(&run_for(&mut cluster, 1_000)), [0; 0]);
    }
}

#[test]
fn many_timeouts_move_the_client_once_and_nothing_is_retried() {
    let (mut cluster, leader) = stable_cluster(5, 1);
    let stranded = leader % 5 + 1;
    cluster.apply(&Input::Set(Setting::Client {
        timeout_ms: 500,
        retries: 3,
    }));
    cluster.apply(&Input::Network(NetworkInput::Isolate { node: stranded }));
    cluster.apply(&Input::load(20, Some(stranded)));
    let events = run_for(&mut cluster, 2_000);
    let mut nodes = targets(&events);
    nodes.dedup();
    assert_eq!(nodes, [stranded, stranded % 5 + 1]);
    assert!(
        cluster
            .finished_requests(usize::MAX)
            .iter()
            .all(|it| it.attempts == 1)
    );
}

#[test]
fn a_request_keeps_its_number_and_its_session_among_hundreds_of_steady_writes() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    let follower = leader % 3 + 1;
    let hold = |on| {
        Input::Network(NetworkInput::HoldLink {
            from: follower,
            to: leader,
            on,
        })
    };
    cluster.apply(&Input::Set(Setting::Client {
        timeout_ms: 0,
        retries: 0,
    }));
    cluster.apply(&Input::load(100, None));
    run_for(&mut cluster, 100);
    cluster.apply(&hold(true));
    let request = Request::Put {
        key: "x".into(),
        value: "1".into(),
    };
    cluster.apply(&Input::Node(follower, NodeInput::Ask { request }));
    run_for(&mut cluster, 3_000);
    cluster.apply(&hold(false));
    run_for(&mut cluster, 1_000);
    assert!(cluster.request(RequestId(1)).unwrap().ending.is_some());
    assert_eq!(cluster.value(leader, "x").as_deref(), Some("1"));
}

#[test]
fn every_response_of_an_overloaded_cluster_is_checked() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    cluster.apply(&Input::Set(Setting::Fsync {
        node: Some(leader),
        ms: (450, 450),
    }));
    cluster.apply(&Input::load(100, None));
    run_for(&mut cluster, 8_000);
    assert!(cluster.finished_request_count() >= 600);
    assert_eq!(
        (cluster.unchecked_answers(), cluster.violations()),
        (0, &[][..])
    );
}

#[test]
fn a_rate_above_the_limit_and_an_unknown_node_are_rejected() {
    let (cluster, _) = stable_cluster(3, 1);
    let error = expect_rejected(&cluster, Input::load(101, None));
    assert_matches!(
        error,
        InputError::OutOfRange {
            allowed: (0, 100),
            ..
        }
    );
    assert_eq!(
        expect_rejected(&cluster, Input::load(5, Some(4))),
        InputError::UnknownNode { node: 4 }
    );
}
