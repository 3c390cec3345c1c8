//! Tests that the logs and the API calls of earlier releases still work.

use crate::cluster::{Cluster, config};
use raft_core::{
    ConfState, Config, ConfigError, Entry, HardState, MemoryStorage, MessageType, NodeId, RawNode,
    Snapshot,
};
use std::path::Path;

/// Returns the contents of a file in the repository's `released` directory.
fn read_released(file: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../tests/released")
        .join(file);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Starts a cluster from stored logs and elects node 2. Asserts that committed entries survive, and
/// that the entry that only node 1 had is truncated.
fn assert_cluster_recovers(storages: Vec<(NodeId, MemoryStorage)>, founders_outside_log: bool) {
    let mut cluster = Cluster::from_storages(storages, |config| {
        config.founders_outside_log = founders_outside_log;
    });
    cluster.run();
    cluster.elect(2);
    cluster.propose(2, "z=3");
    let kept = cluster.applied_data(3);
    assert!(
        kept.ends_with(&["y=2".to_owned(), "z=3".to_owned()]),
        "{kept:?}"
    );
    for id in [1, 2] {
        assert_eq!(cluster.applied_data(id), kept);
    }
}

/// A service built on the first release stored entries and `HardState` with serde. Its initial
/// members do not appear in any entry.
#[cfg(feature = "serde")]
#[test]
fn logs_initialized_by_with_conf_state_reopen() {
    #[derive(serde::Deserialize)]
    struct Disk {
        node: NodeId,
        hard_state: HardState,
        conf_state: ConfState,
        entries: Vec<Entry>,
    }
    let disks = read_released("5858931/raft-core.jsonl");
    let stored = |line| {
        let disk: Disk = serde_json::from_str(line).expect("the line is valid JSON");
        let mut storage = MemoryStorage::with_conf_state(disk.conf_state);
        storage.append(&disk.entries).expect("there is no gap");
        storage.set_hard_state(disk.hard_state);
        (disk.node, storage)
    };
    let storages: Vec<_> = disks.lines().map(stored).collect();
    let (id, storage) = storages[0].clone();
    let config = Config {
        id,
        ..Config::default()
    };
    let error = RawNode::new(config.clone(), storage.clone()).unwrap_err();
    assert_eq!(error, ConfigError::FoundersOutsideLog);
    let node = RawNode::reopen(config, storage).expect("it is an old log");
    assert_eq!(node.raft().log().committed(), 3);
    assert_eq!(node.conf_state(), ConfState::from_voters([1, 2, 3]));
    assert_cluster_recovers(storages, true);
}

/// A service built on the second release stored the output of `encode`.
#[test]
fn logs_of_encoded_records_open() {
    let mut storages: Vec<(NodeId, MemoryStorage)> = Vec::new();
    for line in read_released("4d8aadc/raft-core.txt").lines() {
        let (kind, text) = line.split_once(' ').expect("a kind and a value");
        if kind == "node" {
            storages.push((text.parse().expect("an id"), MemoryStorage::new()));
            continue;
        }
        let digits = |at| u8::from_str_radix(&text[at..at + 2], 16).expect("hexadecimal");
        let bytes: Vec<u8> = (0..text.len()).step_by(2).map(digits).collect();
        let (_, storage) = storages.last_mut().expect("a node comes first");
        match kind {
            "snapshot" => storage
                .load_snapshot(Snapshot::decode(&bytes).unwrap())
                .unwrap(),
            "state" => storage.set_hard_state(HardState::decode(&bytes).unwrap()),
            _ => storage.append(&[Entry::decode(&bytes).unwrap()]).unwrap(),
        }
    }
    assert_cluster_recovers(storages, false);
}

#[test]
fn calls_of_the_first_release_keep_their_behaviour() {
    let config = Config {
        record_events: false,
        ..config(1)
    };
    let storage = MemoryStorage::with_conf_state(ConfState::from_voters([1]));
    let mut node = RawNode::reopen(config, storage).unwrap();
    node.step_timer(MessageType::MsgHup).unwrap();
    assert!(node.step_timer(MessageType::MsgApp).is_err());
    assert_eq!(node.raft().pending_messages(), 1, "its own vote");
    let lines: Vec<_> = node.take_events().iter().map(ToString::to_string).collect();
    assert_eq!(lines.last().unwrap(), "1 became candidate at term 1");
}
