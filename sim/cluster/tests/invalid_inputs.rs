//! Tests that invalid inputs are rejected with a reason and change nothing.
use crate::support::*;
use cluster::input::{
    Input, InputError, LinkSettings, MessageId, MessageInput, NetworkInput, NodeInput,
    PROPOSAL_LIMIT, Setting,
};
use cluster::{Cluster, ClusterConfig, ClusterError};
use raft_core::ProbeStrategy;

fn proposal(node: u64, data: &str) -> Input {
    Input::Node(node, NodeInput::Propose { data: data.into() })
}

#[track_caller]
fn assert_rejected_with(cluster: &Cluster, input: Input, reason: &str) {
    assert_eq!(expect_rejected(cluster, input).to_string(), reason);
}

#[test]
fn inputs_about_nodes_that_do_not_exist_are_rejected() {
    let (cluster, _) = stable_cluster(3, 1);
    for node in [0, 4, u64::MAX] {
        let unknown = InputError::UnknownNode { node };
        for input in [
            Input::Node(node, NodeInput::Tick),
            Input::Node(node, NodeInput::Stage),
            Input::Node(node, NodeInput::Campaign),
            proposal(node, "x=1"),
            Input::Node(node, NodeInput::Crash),
            Input::Node(node, NodeInput::Restart),
            Input::Network(NetworkInput::Cut { from: node, to: 1 }),
            Input::Network(NetworkInput::Uncut { from: 1, to: node }),
            Input::Network(NetworkInput::Isolate { node }),
        ] {
            assert_eq!(expect_rejected(&cluster, input), unknown);
        }
    }
    assert!(cluster.entries(9, 1..=5).is_empty());
}

#[test]
fn restart_needs_a_crashed_node_and_raft_inputs_need_a_running_one() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    for input in [NodeInput::Restart, NodeInput::LoseDisk] {
        let error = expect_rejected(&cluster, Input::Node(leader, input));
        assert_eq!(error, InputError::NodeUp { node: leader });
    }
    cluster.apply(&Input::Node(leader, NodeInput::Crash));
    let down = format!("n{leader} is down; restart it first");
    for input in [
        Input::Node(leader, NodeInput::Tick),
        Input::Node(leader, NodeInput::Stage),
        Input::Node(leader, NodeInput::Campaign),
        proposal(leader, "x=1"),
        Input::Node(leader, NodeInput::Crash),
    ] {
        assert_rejected_with(&cluster, input, &down);
    }
}

#[test]
fn proposals_need_content_of_a_sensible_length() {
    let (mut cluster, leader) = stable_cluster(3, 1);
    assert_eq!(
        expect_rejected(&cluster, proposal(1, "")),
        InputError::EmptyProposal
    );
    let too_long = "the proposal is 10000 bytes long; the limit is 1024";
    assert_rejected_with(&cluster, proposal(1, &"x".repeat(10_000)), too_long);
    assert!(!propose(&mut cluster, leader, &"x".repeat(PROPOSAL_LIMIT)).is_empty());
    assert!(!propose(&mut cluster, leader, "<script>alert(1)</script>").is_empty());
}

#[test]
fn an_idle_host_has_no_stage() {
    let (cluster, _) = stable_cluster(3, 1);
    let stage = Input::Node(1, NodeInput::Stage);
    assert_eq!(
        expect_rejected(&cluster, stage),
        InputError::NothingToDo { node: 1 }
    );
}

#[test]
fn invalid_message_inputs_are_rejected() {
    use MessageInput::*;
    let mut cluster = cluster(3, 8);
    let message = MessageId(1);
    let error_for =
        |cluster: &Cluster, input| expect_rejected(cluster, Input::Message(message, input));
    for input in [Deliver, Drop, Hold, Duplicate] {
        assert_eq!(
            error_for(&cluster, input),
            InputError::UnknownMessage { message }
        );
    }
    run_until(&mut cluster, "a message", |c| c.message_count() > 0);
    assert_eq!(
        error_for(&cluster, Release),
        InputError::MessageNotHeld { message }
    );
    let too_long = format!("delay: {} is out of range: expected 1 to 600000", u64::MAX);
    assert_eq!(
        error_for(&cluster, Delay { ms: u64::MAX }).to_string(),
        too_long
    );
    let delay = Delay { ms: 5 };
    cluster.set_clock(false);
    assert_eq!(error_for(&cluster, delay), InputError::ClockOff);
    cluster.apply(&Input::Message(message, Hold));
    assert_eq!(
        error_for(&cluster, delay),
        InputError::MessageHeld { message }
    );
}

#[test]
fn a_partition_needs_disjoint_groups_of_nodes() {
    let error_for = |groups: &[&[u64]]| {
        let groups = groups.iter().map(|group| group.to_vec()).collect();
        let partition = Input::Network(NetworkInput::Partition { groups });
        expect_rejected(&cluster(3, 1), partition)
    };
    let twice = |node| InputError::NodeInTwoGroups { node };
    assert_eq!(error_for(&[]), InputError::EmptyGroup);
    assert_eq!(error_for(&[&[1], &[]]), InputError::EmptyGroup);
    assert_eq!(error_for(&[&[1, 2], &[2, 3]]), twice(2));
    assert_eq!(error_for(&[&[1, 1]]), twice(1));
    assert_eq!(
        error_for(&[&[1], &[9]]),
        InputError::UnknownNode { node: 9 }
    );
}

#[test]
fn a_link_needs_two_ends_and_settings_in_range() {
    let cluster = cluster(3, 1);
    let set = |link, settings| Input::Set(Setting::Link { link, settings });
    let mut settings = LinkSettings::default();
    let (from, to) = (1, 1);
    for input in [
        set(Some((from, to)), settings),
        Input::Network(NetworkInput::Cut { from, to }),
        Input::Network(NetworkInput::HoldLink { from, to, on: true }),
    ] {
        assert_eq!(
            expect_rejected(&cluster, input),
            InputError::NoSuchLink { from, to }
        );
    }
    settings.delay_ms = Some((5, 4));
    let reason = "delay: 5..4 is not a valid range: expected two numbers from 0 to 600000, the smaller first";
    assert_rejected_with(&cluster, set(Some((1, 2)), settings), reason);
    settings.loss = Some(1_001);
    let reason = "loss: 1001 is out of range: expected 0 to 1000";
    assert_rejected_with(&cluster, set(Some((1, 2)), settings), reason);
}

#[test]
fn nothing_is_scheduled_when_all_nodes_are_down_and_all_messages_gone() {
    let mut cluster = cluster(1, 1);
    cluster.apply(&Input::Node(1, NodeInput::Crash));
    assert_eq!(
        expect_rejected(&cluster, Input::Next),
        InputError::NothingScheduled
    );
}

#[test]
fn inputs_that_change_nothing_emit_no_events() {
    let (mut cluster, _) = stable_cluster(3, 1);
    let before = cluster.clone();
    let strategy = ProbeStrategy::default();
    for input in [
        Input::Network(NetworkInput::Heal),
        Input::Set(Setting::Probe(strategy)),
        Input::SetClock { on: true },
        Input::Network(NetworkInput::Uncut { from: 1, to: 2 }),
    ] {
        assert_eq!(cluster.check(&input), Ok(()));
        assert!(cluster.apply(&input).is_empty());
    }
    assert_eq!(cluster, before);
}

/// Returns the error for the default configuration with `change` applied.
fn config_error(change: impl FnOnce(&mut ClusterConfig)) -> ClusterError {
    let mut config = ClusterConfig::default();
    change(&mut config);
    Cluster::new(config).expect_err("the configuration is invalid")
}

#[test]
fn invalid_configurations_are_rejected_with_the_expected_values() {
    assert_eq!(
        config_error(|c| c.voters.clear()),
        ClusterError::NodeCount { nodes: 0 }
    );
    let too_many =
        Cluster::new(ClusterConfig::with_nodes(300, 1)).expect_err("300 nodes are too many");
    assert_eq!(
        too_many.to_string(),
        "cannot create a cluster of 300 nodes: expected 1 to 9"
    );
    for ids in [[2, 3], [1, 1]] {
        let voters = ids.to_vec();
        let error = config_error(|c| c.voters = voters.clone());
        assert_eq!(error, ClusterError::NodeIds { voters });
    }
    let name = |change: fn(&mut ClusterConfig)| match config_error(change) {
        ClusterError::Range { name, .. } | ClusterError::Number { name, .. } => name,
        other => panic!("{other:?}"),
    };
    assert_eq!(name(|c| c.delay_ms = (60, 20)), "delay");
    assert_eq!(name(|c| c.delay_ms.1 = u64::MAX), "delay");
    assert_eq!(name(|c| c.fsync_ms = (0, 5)), "fsync");
    assert_eq!(name(|c| c.loss = 1_001), "loss");
    assert_eq!(name(|c| c.tick_ms = 0), "tick");
    assert_eq!(name(|c| c.heartbeat_tick = 0), "heartbeat");
    assert_eq!(name(|c| c.election_tick = 1), "election");
    assert_eq!(name(|c| c.max_inflight_msgs = 0), "inflight");
}

#[test]
fn clusters_can_have_one_to_nine_nodes() {
    for nodes in 1..=9 {
        let (cluster, _) = stable_cluster(nodes, 1);
        assert_eq!(cluster.nodes().len() as u64, nodes);
        assert!(cluster.nodes().iter().all(|node| !node.isolated));
    }
}

#[test]
fn a_cluster_rejects_disks_that_no_node_could_have_written() {
    use cluster::{Cluster, ClusterConfig, ClusterError, Disk};
    use raft_core::{ConfState, Entry};
    let rejected_number = |change: fn(&mut Disk)| {
        let mut disk = Disk {
            node: 1,
            ..Disk::default()
        };
        disk.snapshot.conf_state = ConfState::from_voters([1, 2, 3]);
        disk.state.term = 2;
        disk.entries.push(Entry {
            index: 1,
            term: 2,
            ..Entry::normal("x=1")
        });
        change(&mut disk);
        let config = ClusterConfig {
            disks: vec![disk],
            ..ClusterConfig::default()
        };
        Cluster::new(config).err().map(|error| match error {
            ClusterError::Number { name, .. } => name,
            other => panic!("{other}"),
        })
    };
    assert_eq!(rejected_number(|_| {}), None);
    assert_eq!(rejected_number(|it| it.node = 0), Some("disk node"));
    assert_eq!(
        rejected_number(|it| it.state.commit = 2),
        Some("disk commit")
    );
    assert_eq!(rejected_number(|it| it.state.term = 1), Some("disk term"));
    assert_eq!(
        rejected_number(|it| it.entries[0].index = 3),
        Some("disk entry index")
    );
    assert_eq!(
        rejected_number(|it| it.entries[0].term = 0),
        Some("disk entry term")
    );
}
