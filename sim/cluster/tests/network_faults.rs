//! Tests link settings, partitions, held messages and healing.
use crate::support::*;
use cluster::Cluster;
use cluster::event::{Event, NetworkEvent};
use cluster::input::{Input, LinkSettings, MessageInput, NetworkInput, Setting};
use cluster::view::{MessageView, NetworkFault};
use raft_core::NodeId;
use std::collections::BTreeMap;

fn set_link(link: Option<(NodeId, NodeId)>, settings: LinkSettings) -> Input {
    Input::Set(Setting::Link { link, settings })
}

/// Proposes an entry, runs until a message is in flight, and returns that message.
fn message_in_flight(cluster: &mut Cluster, leader: NodeId) -> MessageView {
    propose(cluster, leader, "x=1");
    run_until(cluster, "a message", |c| !c.messages().is_empty());
    cluster.messages().swap_remove(0)
}

#[test]
fn a_link_can_have_its_own_delay() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    let to = leader % 3 + 1;
    let settings = LinkSettings {
        delay_ms: Some((500, 510)),
        ..LinkSettings::default()
    };
    let link = Some((leader, to));
    assert_eq!(
        cluster.apply(&set_link(link, settings)),
        [Event::Network(NetworkEvent::LinkSet { link, settings })]
    );
    assert_eq!(
        cluster.apply(&set_link(link, settings)),
        [],
        "repeating the input changes nothing"
    );
    run_for(&mut cluster, 60);
    for event in run_for(&mut cluster, 2_000) {
        if let Event::Network(NetworkEvent::Sent { message }) = event {
            let delay = message.due_ms - message.sent_ms;
            let slow = (message.from, message.to) == (leader, to);
            assert!(delay >= 20, "{message:?}");
            assert_eq!(delay >= 500, slow, "{message:?}");
        }
    }
    let views = cluster.links();
    assert_eq!(views.len(), 6);
    let link_view = |from, to| views.iter().find(|l| (l.from, l.to) == (from, to));
    assert_eq!(link_view(leader, to).map(|l| l.delay_ms), Some((500, 510)));
    assert_eq!(link_view(to, leader).map(|l| l.delay_ms), Some((20, 60)));
}

#[test]
fn setting_all_links_includes_those_with_overrides() {
    let (mut cluster, _) = stable_cluster(3, 1);
    let loss = |loss| LinkSettings {
        loss: Some(loss),
        ..LinkSettings::default()
    };
    let reorder = LinkSettings {
        reorder: Some(true),
        ..LinkSettings::default()
    };
    cluster.apply(&set_link(Some((1, 2)), loss(7)));
    cluster.apply(&set_link(Some((1, 2)), reorder));
    cluster.apply(&set_link(None, loss(9)));
    assert!(cluster.links().iter().all(|link| link.loss == 9));
    let reordering: Vec<_> = cluster.links().iter().map(|link| link.reorder).collect();
    assert_eq!(reordering.iter().filter(|on| **on).count(), 1);
}

#[test]
fn links_lose_and_duplicate_the_configured_share() {
    let shares = |loss, duplication| {
        let mut cluster = configured_cluster(1, |c| (c.loss, c.duplication) = (loss, duplication));
        let events = run_for(&mut cluster, 30_000);
        let is_copy = |event: &&Event| {
            matches!(
                event,
                Event::Network(NetworkEvent::Duplicated { chance: true, .. })
            )
        };
        let lost = count_containing(&events, "lost (random loss)");
        let duplicated = events.iter().filter(is_copy).count();
        [lost, duplicated].map(|part| (part * 1_000).div_ceil(count_containing(&events, "sent: #")))
    };
    assert_eq!(shares(0, 0), [0, 0]);
    assert_eq!(shares(1_000, 0), [1_000, 0]);
    let [lost, duplicated] = shares(100, 200);
    assert!((60..=140).contains(&lost), "{lost}");
    assert!((130..=260).contains(&duplicated), "{duplicated}");
}

#[test]
fn messages_overtake_only_on_links_that_reorder() {
    for reorder in [false, true] {
        let mut cluster = configured_cluster(5, |c| {
            c.reorder = reorder;
            c.delay_ms = (1, 300);
        });
        let mut last = BTreeMap::new();
        let mut overtaken = 0;
        for event in run_for(&mut cluster, 20_000) {
            if let Event::Network(NetworkEvent::Delivered { message }) = event {
                let before = last.insert((message.from, message.to), message.id);
                overtaken += usize::from(before > Some(message.id));
            }
        }
        assert_eq!(overtaken > 0, reorder, "{overtaken}");
        assert_eq!(cluster.violations(), []);
    }
}

#[test]
fn a_partition_cuts_between_groups_and_restores_within_them() {
    let mut cluster = cluster(5, 1);
    cluster.apply(&Input::Network(NetworkInput::Isolate { node: 1 }));
    let groups = vec![vec![1, 2], vec![3, 4]];
    let input = Input::Network(NetworkInput::Partition { groups });
    let lines = apply_and_describe(&mut cluster, &input);
    assert_eq!(lines, ["partitioned: (1,2) (3,4)"]);
    assert!(
        cluster.apply(&input).is_empty(),
        "repeating the input changes nothing"
    );
    let cuts = cluster.cuts();
    let between = [1, 2].iter().flat_map(|a| [3, 4].map(|b| (*a, b)));
    let mut expected: Vec<_> = between.flat_map(|(a, b)| [(a, b), (b, a)]).collect();
    expected.extend([(1, 5), (5, 1)]);
    expected.sort_unstable();
    assert_eq!(
        cuts, expected,
        "n5 is in no group: its links stay as they were"
    );
}

#[test]
fn a_held_message_waits_until_it_is_released_and_others_overtake_it() {
    let (mut cluster, leader) = stable_cluster(3, 3);
    let message = message_in_flight(&mut cluster, leader);
    let id = message.id;
    let events = cluster.apply(&Input::Message(id, MessageInput::Hold));
    assert!(
        matches!(&events[..], [Event::Network(NetworkEvent::Held { message })] if message.held)
    );
    let passed = run_for(&mut cluster, 3_000);
    assert!(cluster.message(id).unwrap().held);
    assert!(passed.iter().any(
        |event| matches!(event, Event::Network(NetworkEvent::Delivered { message: m })
        if (m.from, m.to) == (message.from, message.to) && m.id > id)
    ));
    assert_eq!(
        cluster.network_faults(),
        [NetworkFault::MessageHeld { message: id }]
    );
    let events = cluster.apply(&Input::Message(id, MessageInput::Release));
    assert!(
        matches!(&events[..], [Event::Network(NetworkEvent::Released { message })] if !message.held)
    );
    let due = cluster.message(id).unwrap().due_ms;
    assert!(
        (20..=60).contains(&(due - cluster.now_ms())),
        "a fresh delay"
    );
    run_for(&mut cluster, 60);
    assert!(cluster.messages().iter().all(|m| m.id != id));
}

#[test]
fn a_held_link_holds_all_its_messages() {
    let (mut cluster, from) = stable_cluster(3, 4);
    let to = from % 3 + 1;
    let hold = |on| Input::Network(NetworkInput::HoldLink { from, to, on });
    let lines = apply_and_describe(&mut cluster, &hold(true));
    assert_eq!(lines, [format!("the link n{from}->n{to} holds messages")]);
    run_for(&mut cluster, 500);
    let mut held = cluster.messages();
    held.retain(|m| (m.from, m.to) == (from, to));
    assert!(held.len() >= 3 && held.iter().all(|m| m.held), "{held:?}");
    let events = cluster.apply(&hold(false));
    assert_eq!(count_containing(&events, "released: "), held.len());
    assert!(cluster.messages().iter().all(|m| !m.held));
    assert!(cluster.network_faults().is_empty());
}

#[test]
fn a_delayed_message_arrives_later_by_the_delay() {
    let (mut cluster, leader) = stable_cluster(3, 5);
    let message = message_in_flight(&mut cluster, leader);
    let id = message.id;
    cluster.apply(&Input::Message(id, MessageInput::Delay { ms: 700 }));
    assert_eq!(cluster.message(id).unwrap().due_ms, message.due_ms + 700);
    run_until(&mut cluster, "its arrival", |c| c.message(id).is_none());
    assert_eq!(cluster.now_ms(), message.due_ms + 700);
}

#[test]
fn a_message_that_arrives_twice_is_applied_once() {
    let (mut cluster, leader) = stable_cluster(3, 6);
    let id = message_in_flight(&mut cluster, leader).id;
    let events = cluster.apply(&Input::Message(id, MessageInput::Duplicate));
    let message = cluster.messages().pop().expect("the copy is the newest");
    assert!(message.id > id && message.text == cluster.message(id).unwrap().text);
    let copied = NetworkEvent::Duplicated {
        message,
        of: id,
        chance: false,
    };
    assert_eq!(events, [Event::Network(copied)]);
    run_until(&mut cluster, "x=1", |c| applied_everywhere(c, 2));
    run_for(&mut cluster, 500);
    assert_eq!(cluster.violations(), []);
    assert!((1..=3).all(|id| terms(&cluster, id).len() == 2));
}

#[test]
fn heal_restores_all_links() {
    let mut cluster = configured_cluster(7, |c| c.loss = 5);
    let initial = cluster.links();
    run_until(&mut cluster, "a message", |c| !c.messages().is_empty());
    let message = cluster.messages()[0].id;
    let settings = LinkSettings {
        delay_ms: Some((1, 2)),
        loss: Some(100),
        duplication: Some(100),
        reorder: Some(true),
    };
    for input in [
        set_link(None, settings),
        set_link(
            Some((1, 2)),
            LinkSettings {
                loss: Some(1_000),
                ..settings
            },
        ),
        Input::Network(NetworkInput::Cut { from: 1, to: 3 }),
        Input::Network(NetworkInput::HoldLink {
            from: 2,
            to: 3,
            on: true,
        }),
        Input::Message(message, MessageInput::Hold),
    ] {
        assert!(!cluster.apply(&input).is_empty(), "{input:?}");
    }
    assert_eq!(cluster.network_faults().len(), 5, "every fault is listed");
    let lines = apply_and_describe(&mut cluster, &Input::Network(NetworkInput::Heal));
    assert_eq!((lines.len(), &*lines[0]), (2, "the network is healed"));
    assert!(lines[1].starts_with("released: "), "{lines:?}");
    assert_eq!(cluster.links(), initial);
    assert!(cluster.network_faults().is_empty());
}
