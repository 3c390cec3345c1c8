//! Tests cut links, switching the clock, and delivering or dropping messages manually.
use crate::support::*;
use cluster::Cluster;
use cluster::event::{Event, LossReason, NetworkEvent};
use cluster::input::{Input, MessageId, MessageInput, NetworkInput, NodeInput};
use raft_core::{MessageType, NodeId};

/// Returns the ids of the appends in flight to a node.
fn appends_to(cluster: &Cluster, to: NodeId) -> Vec<MessageId> {
    let all = cluster.messages().into_iter();
    let appends = all.filter(|m| m.kind == MessageType::MsgApp && m.to == to);
    appends.map(|m| m.id).collect()
}

#[test]
fn a_cut_link_loses_both_new_messages_and_those_in_flight() {
    let (mut cluster, from) = stable_cluster(3, 2);
    let to = from % 3 + 1;
    propose(&mut cluster, from, "x=1");
    run_until(&mut cluster, "an append", |c| !appends_to(c, to).is_empty());
    let (in_flight, cut_ms) = (appends_to(&cluster, to)[0], cluster.now_ms());
    let events = cluster.apply(&Input::Network(NetworkInput::Cut { from, to }));
    assert_eq!(events, [Event::Network(NetworkEvent::LinkCut { from, to })]);
    assert_eq!(cluster.cuts(), [(from, to)]);
    let mut lost = Vec::new();
    for event in run_for(&mut cluster, 400) {
        if let Event::Network(NetworkEvent::Lost { message, reason }) = event {
            assert_eq!(reason, LossReason::Cut);
            assert_eq!((message.from, message.to), (from, to));
            lost.push(message);
        }
    }
    assert!(
        lost.iter().any(|m| m.id == in_flight),
        "the message in flight is lost"
    );
    assert!(
        lost.iter().any(|m| m.sent_ms > cut_ms),
        "later messages are lost too"
    );
    cluster.apply(&Input::Network(NetworkInput::Uncut { from, to }));
    assert!(cluster.cuts().is_empty());
    run_until_x_is(&mut cluster, [to], "1");
}

#[test]
fn a_message_to_a_crashed_node_is_lost() {
    let (mut cluster, leader) = stable_cluster(3, 3);
    let to = leader % 3 + 1;
    cluster.apply(&Input::Node(to, NodeInput::Crash));
    let events = run_for(&mut cluster, 400);
    assert!(count_containing(&events, "lost (the receiver is down)") > 0);
}

#[test]
fn a_manually_delivered_message_may_overtake_others() {
    let (mut cluster, leader) = stable_cluster(3, 4);
    propose(&mut cluster, leader, "x=1");
    let to = leader % 3 + 1;
    run_until(&mut cluster, "an append", |c| !appends_to(c, to).is_empty());
    propose(&mut cluster, leader, "x=2");
    while appends_to(&cluster, to).len() < 2 {
        cluster.apply(&Input::Node(leader, NodeInput::Stage));
    }
    let second = appends_to(&cluster, to)[1];
    let lines = apply_and_describe(&mut cluster, &Input::Message(second, MessageInput::Deliver));
    assert!(lines[2].starts_with(&format!("n{to} rejects n{leader}'s append")));
    assert!(lines[2].contains("its log is too short"), "{lines:?}");
    run_until_x_is(&mut cluster, [to], "2");
}

#[test]
fn a_dropped_message_is_eventually_sent_again() {
    let (mut cluster, leader) = stable_cluster(3, 5);
    propose(&mut cluster, leader, "x=1");
    let to = leader % 3 + 1;
    run_until(&mut cluster, "appends", |c| !appends_to(c, to).is_empty());
    for message in cluster.messages() {
        let events = cluster.apply(&Input::Message(message.id, MessageInput::Drop));
        let reason = LossReason::Dropped;
        let lost = NetworkEvent::Lost { message, reason };
        assert_eq!(events, [Event::Network(lost)]);
    }
    run_until(&mut cluster, "x=1", |c| applied_everywhere(c, 2));
}

#[test]
fn nothing_is_scheduled_while_the_clock_is_off() {
    let mut cluster = configured_cluster(1, |c| c.clock = false);
    assert_eq!(cluster.peek(), None);
    cluster.apply(&Input::Node(2, NodeInput::Campaign));
    assert_eq!(cluster.peek(), None);
    drive_manually(&mut cluster);
    assert_eq!(leader(&cluster), Some(2));
    assert!(applied_everywhere(&cluster, 1));
    assert_eq!(cluster.now_ms(), 0);

    cluster.set_clock(true);
    assert!(cluster.peek().is_some());
    propose(&mut cluster, 2, "x=1");
    run_until(&mut cluster, "x=1", |c| applied_everywhere(c, 2));
    cluster.set_clock(false);
    assert_eq!(cluster.peek(), None);
    drive_manually(&mut cluster);
    assert!(cluster.messages().is_empty());
}

/// Runs stages and deliveries until nothing is left to do.
fn drive_manually(cluster: &mut Cluster) {
    for _ in 0..1_000 {
        let busy = cluster.nodes().into_iter().find(|n| n.host.stage.is_some());
        let in_flight = cluster.messages().first().map(|m| m.id);
        match (busy, in_flight) {
            (Some(node), _) => cluster.apply(&Input::Node(node.id, NodeInput::Stage)),
            (None, Some(message)) => cluster.apply(&Input::Message(message, MessageInput::Deliver)),
            (None, None) => return,
        };
    }
    panic!("the cluster never becomes idle");
}

#[test]
fn messages_in_flight_continue_when_the_clock_is_switched_on_again() {
    let (mut cluster, leader) = stable_cluster(3, 6);
    propose(&mut cluster, leader, "x=1");
    run_until(&mut cluster, "messages", |c| c.messages().len() >= 2);
    cluster.set_clock(false);
    assert!(cluster.messages().iter().all(|m| m.due_ms == m.sent_ms));
    cluster.set_clock(true);
    let now = cluster.now_ms();
    assert!(cluster.messages().iter().all(|m| m.due_ms >= now + 20));
    run_until(&mut cluster, "x=1", |c| applied_everywhere(c, 2));
}
