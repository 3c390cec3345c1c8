//! Tests for starting a node: as an initial member, as a new member, and after a restart.

use crate::cluster::*;
use raft_core::{
    ConfState, Config, ConfigError, HardState, MemoryStorage, Message, MessageType, Peer, RawNode,
    Snapshot, SnapshotMetadata, SnapshotStatus, StateType, StorageError,
};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Starts node 1 on `storage` with the default options, as a service would.
fn start(storage: MemoryStorage) -> Result<RawNode<MemoryStorage>, ConfigError> {
    let config = Config {
        id: 1,
        ..Config::default()
    };
    RawNode::new(config, storage)
}

/// Returns a cluster of three initial members, led by node 1, that has just added node 4.
fn cluster_with_new_node() -> Cluster {
    let founders = (1..=3).map(|id| (id, MemoryStorage::for_founders([1, 2, 3])));
    let new_node = (4, MemoryStorage::new());
    let mut cluster = Cluster::from_storages(founders.chain([new_node]), |config| {
        config.founders_outside_log = false;
    });
    cluster.elect(1);
    cluster.propose_conf_change(1, v2("v4"));
    cluster
}

#[test]
fn a_node_that_joins_never_commits_on_its_own() {
    let mut cluster = cluster_with_new_node();
    cluster.isolated.insert(4);
    cluster.tick(4, 100);
    cluster.run();
    assert_eq!(cluster.state(4), StateType::Follower);
    let _ = cluster.node_mut(4).propose("4=b");
    cluster.propose(1, "3=a");
    assert_eq!(cluster.applied_data(3), ["3=a"]);
    assert!(cluster.applied_data(4).is_empty());
}

#[test]
fn a_new_node_catches_up_from_a_snapshot_that_includes_it() {
    let mut cluster = cluster_with_new_node();
    let node = cluster.node_mut(1);
    let applied = node.raft().log().applied();
    let metadata = node.snapshot_metadata(applied).unwrap();
    node.storage_mut()
        .create_snapshot(metadata, "state")
        .unwrap();
    node.report_snapshot(4, SnapshotStatus::Failure);
    for _ in 0..3 {
        cluster.tick(1, 1);
        cluster.run();
    }
    cluster.propose(1, "x");
    assert_eq!(cluster.applied_data(4), ["x"]);
}

#[test]
fn snapshot_metadata_is_unavailable_while_a_received_snapshot_is_installed() {
    let mut node = start(MemoryStorage::for_founders([1, 2, 3])).unwrap();
    let founders = node.snapshot_metadata(1).unwrap();
    assert_eq!(founders.conf_state, ConfState::from_voters([1, 2, 3]));
    assert_eq!(node.snapshot_metadata(2), Err(StorageError::Unavailable));
    let metadata = SnapshotMetadata {
        conf_state: ConfState::from_voters([1, 4, 5]),
        index: 50,
        term: 2,
    };
    node.step(Message {
        snapshot: Some(Box::new(Snapshot {
            data: "state".into(),
            metadata: metadata.clone(),
        })),
        ..message(MessageType::MsgSnap, 2, 1, 2)
    })
    .unwrap();
    let later = Err(StorageError::SnapshotTemporarilyUnavailable);
    assert_eq!(node.snapshot_metadata(1), later);
    let mut ready = node.ready();
    let snapshot = ready.snapshot.take().unwrap();
    node.storage_mut().apply_snapshot(*snapshot).unwrap();
    assert_eq!(node.snapshot_metadata(50), later);
    node.advance(ready);
    assert_eq!(node.snapshot_metadata(50), Ok(metadata));
    assert_eq!(
        node.snapshot_metadata(1),
        later,
        "the state machine is older than the snapshot"
    );
}

#[test]
#[should_panic(expected = "advance before storing")]
fn advance_panics_if_entries_were_not_persisted() {
    let mut node = start(MemoryStorage::for_founders([1])).unwrap();
    node.campaign().unwrap();
    while node.has_ready() {
        let ready = node.ready();
        node.advance(ready);
    }
}

#[test]
fn an_initial_configuration_outside_the_log_is_rejected() {
    let storage = MemoryStorage::with_conf_state(ConfState::from_voters([1, 2, 3]));
    assert_eq!(start(storage), Err(ConfigError::FoundersOutsideLog));
}

#[test]
fn an_applied_or_commit_index_outside_the_log_is_rejected() {
    let mut compacted = MemoryStorage::new();
    compacted.append(&entries(&[1, 1, 1])).unwrap();
    compacted.compact_unchecked(2).unwrap();
    let error = ConfigError::AppliedOutOfRange {
        applied: 0,
        first: 2,
        last: 3,
    };
    assert_eq!(start(compacted), Err(error));
    let mut shortened = MemoryStorage::for_founders([1]);
    shortened.set_hard_state(HardState {
        term: 1,
        vote: 1,
        commit: 7,
    });
    let error = ConfigError::CommitOutOfRange { commit: 7, last: 1 };
    assert_eq!(start(shortened), Err(error));
}

#[test]
fn applied_entries_are_committed_even_if_the_commit_index_was_lost() {
    let mut storage = MemoryStorage::for_founders([1]);
    storage.append(&entries(&[1, 1, 1])[1..]).unwrap();
    let metadata = SnapshotMetadata {
        conf_state: ConfState::from_voters([1]),
        index: 3,
        term: 1,
    };
    storage.create_snapshot(metadata, "state").unwrap();
    assert_eq!(storage.hard_state().commit, 1);
    assert_eq!(start(storage).unwrap().raft().log().committed(), 3);
}

/// If the follower mistook the failed read for a missing entry, the delayed append of entry 2 would
/// truncate entry 3, which the leader counts as replicated.
#[test]
fn a_failed_read_panics_without_losing_entries() {
    let mut cluster = Cluster::new(3);
    cluster.step_and_take_messages(append(1, 2, 1, id(0, 0), &[1, 1, 1]));
    cluster.set_read_failures(1);
    let delayed = append(1, 2, 1, id(0, 0), &[1, 1]);
    let node = cluster.node_mut(2);
    let panic = catch_unwind(AssertUnwindSafe(|| node.step(delayed))).unwrap_err();
    let message = panic.downcast_ref::<String>().unwrap();
    assert!(
        message.starts_with("storage cannot be read: the disk failed"),
        "{message}"
    );
    cluster.set_read_failures(0);
    cluster.restart(2);
    assert_eq!(cluster.log_terms(2), [1, 1, 1]);
}

#[test]
fn bootstrap_peers_carry_their_context() {
    let mut node = start(MemoryStorage::new()).unwrap();
    let peer = |id| Peer {
        id,
        context: format!("10.0.0.{id}").into(),
    };
    node.bootstrap_peers(vec![peer(1), peer(2)]).unwrap();
    let contexts = node.ready().committed_entries.clone();
    let contexts = contexts
        .iter()
        .map(|entry| entry.conf_change().unwrap().unwrap().context);
    assert_eq!(
        Vec::from_iter(contexts),
        ["10.0.0.1".into(), "10.0.0.2".into()]
    );
}
