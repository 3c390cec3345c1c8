//! Tests the replies, timeouts, retries and consistency guarantees of client requests.
use crate::support::*;
use cluster::Cluster;
use cluster::SimulatorVersion;
use cluster::event::{ClientEvent, Event, NodeEvent, UnknownReason};
use cluster::input::{
    Input, InputError, NetworkInput, NodeInput, ReadMode, Request, RequestId, Setting,
};
use cluster::kv::Reply;
use cluster::view::{RequestOutcome, RequestView, Stale};
use raft_core::NodeId;
use std::assert_matches;
use std::sync::Arc;

fn put(key: &str, value: &str) -> Request {
    Request::Put {
        key: key.into(),
        value: value.into(),
    }
}

fn get(key: &str, mode: ReadMode) -> Request {
    Request::Get {
        key: key.into(),
        mode,
    }
}

fn send_request(cluster: &mut Cluster, node: NodeId, request: Request) -> Vec<Event> {
    let input = Input::Node(node, NodeInput::Ask { request });
    assert_eq!(cluster.check(&input), Ok(()));
    cluster.apply(&input)
}

/// Runs until all requests have finished, and returns the one that finished last.
fn run_until_requests_finish(cluster: &mut Cluster) -> RequestView {
    run_until(cluster, "all requests to finish", |c| {
        c.open_requests().is_empty()
    });
    cluster.finished_requests(1).swap_remove(0)
}

fn outcome(view: &RequestView) -> RequestOutcome {
    view.ending
        .clone()
        .expect("the request has finished")
        .outcome
}

/// Sends a request, runs until it has finished, and returns its reply.
fn request_reply(cluster: &mut Cluster, node: NodeId, request: Request) -> Reply {
    send_request(cluster, node, request);
    match outcome(&run_until_requests_finish(cluster)) {
        RequestOutcome::Answered { reply, .. } => reply,
        other => panic!("the request got no reply: {other:?}"),
    }
}

fn read_reply(value: &str) -> Reply {
    Reply::Value(Some(Arc::from(value)))
}

fn stable_cluster_with_timeout(
    nodes: u64,
    seed: u64,
    timeout_ms: u64,
    retries: u32,
) -> (Cluster, NodeId) {
    let (mut cluster, leader) = stable_cluster(nodes, seed);
    cluster.apply(&Input::Set(Setting::Client {
        timeout_ms,
        retries,
    }));
    (cluster, leader)
}

#[test]
fn every_kind_of_request_is_answered_through_any_node() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    let cas = |expected: Option<&str>, value: &str| Request::Cas {
        key: "x".into(),
        expected: expected.map(Arc::from),
        value: value.into(),
    };
    for node in 1..=3 {
        let value = node.to_string();
        let mut reply_to = |request| request_reply(&mut cluster, node, request);
        assert_eq!(reply_to(put("x", &value)), Reply::Put);
        for mode in [ReadMode::Index, ReadMode::Local] {
            assert_eq!(reply_to(get("x", mode)), read_reply(&value));
        }
        let swapped = |swapped| Reply::Swapped { swapped };
        assert_eq!(reply_to(cas(None, "no")), swapped(false));
        assert_eq!(reply_to(cas(Some(&value), "yes")), swapped(true));
        let delete = || Request::Delete { key: "x".into() };
        let deleted = |existed| Reply::Deleted { existed };
        assert_eq!(reply_to(delete()), deleted(true));
        assert_eq!(reply_to(delete()), deleted(false));
        let index = get("x", ReadMode::Index);
        assert_eq!(reply_to(index), Reply::Value(None));
    }
    assert_eq!(cluster.violations(), []);
    assert_eq!(cluster.unchecked_answers(), 0);
    let texts: Vec<String> = cluster
        .entries(leader, 2..=5)
        .iter()
        .map(|entry| entry.text.to_string())
        .collect();
    assert_eq!(texts, ["x=1", "cas x none->no", "cas x 1->yes", "del x"]);
}

#[test]
fn client_commands_are_readable_in_events() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    send_request(&mut cluster, leader, put("x", "1"));
    let events = run_until(&mut cluster, "x=1", |c| applied_everywhere(c, 2));
    assert!(count_containing(&events, r#"EntryNormal \"x=1\""#) > 0);
    assert_eq!(count_containing(&events, r#"applies 2 "x=1""#), 3);
}

#[test]
fn a_local_read_is_answered_immediately_and_flagged_if_stale() {
    let (mut cluster, leader) = stable_cluster(3, 2);
    let cut_off = leader % 3 + 1;
    cluster.apply(&Input::Network(NetworkInput::Isolate { node: cut_off }));
    assert_eq!(
        request_reply(&mut cluster, leader, put("x", "1")),
        Reply::Put
    );
    let stale = |events: &[Event]| match events {
        [
            Event::Client(ClientEvent::RequestSent { .. }),
            Event::Client(ClientEvent::RequestAnswered { reply, stale, .. }),
        ] => (reply.clone(), stale.clone()),
        _ => panic!("{events:?}"),
    };
    let local = || get("x", ReadMode::Local);
    let fresh = stale(&send_request(&mut cluster, leader, local()));
    assert_eq!(fresh, (read_reply("1"), None));
    let behind = stale(&send_request(&mut cluster, cut_off, local()));
    let missed = Stale {
        newest: Some(Arc::from("1")),
        committed: 2,
    };
    assert_eq!(behind, (Reply::Value(None), Some(missed)));
    assert_eq!(cluster.violations(), [], "a local read may be stale");
}

#[test]
fn a_read_through_a_node_that_lags_waits_until_it_has_applied_the_index() {
    let (mut cluster, leader) = stable_cluster(3, 3);
    let slow = leader % 3 + 1;
    cluster.apply(&Input::Network(NetworkInput::HoldLink {
        from: leader,
        to: slow,
        on: true,
    }));
    assert_eq!(
        request_reply(&mut cluster, leader, put("x", "1")),
        Reply::Put
    );
    assert_eq!(value(&cluster, slow, "x"), None);
    send_request(&mut cluster, slow, get("x", ReadMode::Index));
    run_for(&mut cluster, 200);
    assert_eq!(
        cluster.open_requests().len(),
        1,
        "the read is still waiting"
    );
    cluster.apply(&Input::Network(NetworkInput::Heal));
    let view = run_until_requests_finish(&mut cluster);
    assert!(
        matches!(outcome(&view), RequestOutcome::Answered { reply, index, .. }
            if reply == read_reply("1") && index >= 2)
    );
}

#[test]
fn a_request_that_raft_dropped_has_failed() {
    let mut cluster = configured_cluster(5, |config| config.version = SimulatorVersion::V4);
    let events = send_request(&mut cluster, 1, put("x", "1"));
    assert_matches!(
        events[..],
        [
            Event::Client(ClientEvent::RequestSent { .. }),
            Event::Node(NodeEvent::ProposalDropped { .. }),
            Event::Node(NodeEvent::Raft { .. }),
            Event::Client(ClientEvent::RequestFailed { .. })
        ]
    );
    let events = send_request(&mut cluster, 2, get("x", ReadMode::Index));
    assert_matches!(
        events[..],
        [
            Event::Client(ClientEvent::RequestSent { .. }),
            Event::Client(ClientEvent::RequestFailed { .. })
        ]
    );
    assert_eq!(cluster.finished_request_count(), 2);
}

#[test]
fn a_request_to_a_node_that_crashes_is_retried_or_ends_as_unknown() {
    for (retries, moved) in [(0, false), (1, true)] {
        let (mut cluster, leader) = stable_cluster_with_timeout(3, 8, 5_000, retries);
        let follower = leader % 3 + 1;
        send_request(&mut cluster, follower, put("x", "1"));
        let events = cluster.apply(&Input::Node(follower, NodeInput::Crash));
        let unknown = count_containing(&events, "unknown outcome (the node crashed)");
        assert_eq!(unknown, usize::from(!moved));
        let view = run_until_requests_finish(&mut cluster);
        let next = follower % 3 + 1;
        assert_eq!(view.node, if moved { next } else { follower });
    }
}

#[test]
fn without_the_clock_requests_do_not_time_out() {
    let (mut cluster, leader) = stable_cluster_with_timeout(3, 9, 200, 3);
    cluster.set_clock(false);
    send_request(&mut cluster, leader, put("x", "1"));
    assert_eq!(cluster.peek(), None);
    cluster.set_clock(true);
    run_until_requests_finish(&mut cluster);
}

#[test]
fn clients_read_the_values_of_plain_proposals() {
    let (mut cluster, leader) = stable_cluster(3, 10);
    assert_eq!(
        request_reply(&mut cluster, leader, put("x", "1")),
        Reply::Put
    );
    propose(&mut cluster, leader, "x=2");
    run_until(&mut cluster, "x=2", |c| applied_everywhere(c, 3));
    let read = request_reply(&mut cluster, leader, get("x", ReadMode::Index));
    assert_eq!(read, read_reply("2"));
    assert_eq!(cluster.violations(), []);
}

/// Isolates the leader, writes through its successor, and then sends a lease read to the old
/// leader. Returns the cluster once the read has finished, or `None` if a leader was missing.
fn lease_read_from_deposed_leader(seed: u64) -> Option<Cluster> {
    let mut cluster = configured_cluster(seed, |c| {
        c.check_quorum = true;
        c.lease_reads = true;
    });
    run_until(&mut cluster, "a leader", |c| applied_everywhere(c, 1));
    let old = leader(&cluster)?;
    run_for(&mut cluster, seed * 37 % 1_000);
    cluster.apply(&Input::Network(NetworkInput::Isolate { node: old }));
    run_until(&mut cluster, "another leader", |c| {
        leader(c).is_some_and(|leads| leads != old)
    });
    let new = leader(&cluster)?;
    send_request(&mut cluster, new, put("x", "1"));
    run_until_requests_finish(&mut cluster);
    send_request(&mut cluster, old, get("x", ReadMode::Lease));
    run_until_requests_finish(&mut cluster);
    Some(cluster)
}

#[test]
fn a_lease_read_of_a_deposed_leader_violates_the_linearizable_history() {
    let broken = (1..200).find_map(|seed| {
        let cluster = lease_read_from_deposed_leader(seed)?;
        cluster.violations().first().cloned()
    });
    let violation = broken.expect("a lease outlives its leader on some seed");
    assert_eq!(violation.invariant, "linearizable-history");
    assert_eq!(violation.section, "8");
    let evidence =
        "returned none, which no valid order of the requests allows: the value could only be 1";
    assert!(violation.evidence.ends_with(evidence), "{violation:?}");
}

#[test]
fn invalid_requests_are_rejected() {
    let cluster = cluster(3, 11);
    let error_for =
        |node, request| expect_rejected(&cluster, Input::Node(node, NodeInput::Ask { request }));
    assert_eq!(error_for(1, get("x", ReadMode::Lease)), InputError::NoLease);
    assert_eq!(error_for(1, put("", "1")), InputError::BadKey);
    assert_eq!(error_for(1, put("a=b", "1")), InputError::BadKey);
    let long = error_for(1, put("x", &"v".repeat(2_000))).to_string();
    assert_eq!(long, "the proposal is 2001 bytes long; the limit is 1024");
    assert_eq!(
        error_for(9, put("x", "1")),
        InputError::UnknownNode { node: 9 }
    );
}

#[test]
fn requests_to_a_crashed_or_paused_node_end_as_unknown() {
    let (mut cluster, leader) = stable_cluster(3, 11);
    let (dead, paused) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    cluster.apply(&Input::Node(dead, NodeInput::Crash));
    cluster.apply(&Input::Node(paused, NodeInput::Pause));
    send_request(&mut cluster, dead, put("x", "1"));
    send_request(&mut cluster, paused, put("x", "2"));
    run_for(&mut cluster, 3_000);
    let outcomes: Vec<_> = cluster.finished_requests(9).iter().map(outcome).collect();
    let reasons = [UnknownReason::Crashed, UnknownReason::TimedOut];
    assert_eq!(
        outcomes,
        reasons.map(|reason| RequestOutcome::Unknown { reason })
    );
}

#[test]
fn open_and_finished_requests_are_visible() {
    let (mut cluster, leader) = stable_cluster(3, 12);
    send_request(&mut cluster, leader, put("x", "1"));
    send_request(&mut cluster, leader, get("x", ReadMode::Index));
    let open: Vec<_> = cluster.open_requests().iter().map(|r| r.id).collect();
    assert_eq!(open, [RequestId(1), RequestId(2)]);
    run_until_requests_finish(&mut cluster);
    let done = cluster.finished_requests(10);
    let called: Vec<_> = done.iter().map(|r| (r.id, r.called)).collect();
    assert!(called.contains(&(RequestId(1), 1)) && called.contains(&(RequestId(2), 2)));
    let moments: Vec<_> = done
        .iter()
        .filter_map(|r| r.ending.as_ref())
        .map(|e| e.moment)
        .collect();
    assert_eq!(moments, [3, 4]);
}

/// A terminal would interpret control characters, and SVG does not allow them.
#[test]
fn control_characters_are_escaped() {
    let (mut cluster, leader) = stable_cluster(3, 12);
    let write = put("a\u{7}", "\u{1b}[31m");
    assert_eq!(write.to_string(), "a␇=␛[31m");
    request_reply(&mut cluster, leader, write);
    let read = get("a\u{7}", ReadMode::Index);
    assert_eq!(read.to_string(), "get a␇ read=index");
    assert_eq!(
        request_reply(&mut cluster, leader, read).to_string(),
        "␛[31m"
    );
    let pairs = &cluster.nodes()[leader as usize - 1].kv;
    assert_eq!(pairs[..], [("a␇".into(), "␛[31m".into())]);
}

#[test]
fn a_sole_voter_serves_no_stale_reads_after_a_restart() {
    let (mut cluster, leader) = stable_cluster(1, 13);
    assert_eq!(
        request_reply(&mut cluster, leader, put("x", "1")),
        Reply::Put
    );
    restart(&mut cluster, leader);
    cluster.apply(&Input::Node(leader, NodeInput::Campaign));
    for _ in 0..40 {
        let request = get("x", ReadMode::Index);
        send_request(&mut cluster, leader, request);
        cluster.apply(&Input::Next);
    }
    run_for(&mut cluster, 3_000);
    let answered = |view: &RequestView| match outcome(view) {
        RequestOutcome::Answered { reply, .. } => Some(reply),
        _ => None,
    };
    let done = cluster.finished_requests(40);
    let replies: Vec<_> = done.iter().filter_map(answered).collect();
    assert!(!replies.is_empty() && replies.iter().all(|reply| *reply == read_reply("1")));
    assert_eq!(cluster.violations(), []);
}
