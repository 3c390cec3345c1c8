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
fn with_newcomer() -> Cluster {
    let founders = (1..=3).map(|id| (id, MemoryStorage::for_founders([1, 2, 3])));
    let newcomer = (4, MemoryStorage::new());
    let mut cluster = Cluster::from_storages(founders.chain([newcomer]), |config| {
        config.founders_outside_log = false;
    });
    cluster.elect(1);
    cluster.change(1, v2("v4"));
    cluster
}

#[test]
fn a_node_that_joins_never_commits_on_its_own() {
    let mut cluster = with_newcomer();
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
fn a_node_joins_with_a_snapshot_that_is_as_new_as_its_addition() {
    let mut cluster = with_newcomer();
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
fn a_snapshot_has_the_members_of_its_index_though_a_received_one_has_others() {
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
    assert_eq!(node.snapshot_metadata(1), later, "the state is older");
}

#[test]
#[should_panic(expected = "advance before storing")]
fn entries_that_were_not_stored_are_missed_at_once() {
    let mut node = start(MemoryStorage::for_founders([1])).unwrap();
    node.campaign().unwrap();
    while node.has_ready() {
        let ready = node.ready();
        node.advance(ready);
    }
}

#[test]
fn a_configuration_that_others_cannot_learn_is_refused() {
    let storage = MemoryStorage::with_conf_state(ConfState::from_voters([1, 2, 3]));
    assert_eq!(start(storage), Err(ConfigError::FoundersOutsideLog));
}

#[test]
fn a_log_that_does_not_fit_the_state_machine_is_refused() {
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
fn what_is_applied_is_committed_though_the_disk_lost_the_commit_index() {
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
fn a_disk_that_cannot_be_read_ends_the_node_and_loses_nothing() {
    let mut cluster = Cluster::new(3);
    cluster.ask(append(1, 2, 1, id(0, 0), &[1, 1, 1]));
    cluster.set_odds(1);
    let delayed = append(1, 2, 1, id(0, 0), &[1, 1]);
    let node = cluster.node_mut(2);
    let panic = catch_unwind(AssertUnwindSafe(|| node.step(delayed))).unwrap_err();
    let message = panic.downcast_ref::<String>().unwrap();
    assert!(
        message.starts_with("storage cannot be read: the disk failed"),
        "{message}"
    );
    cluster.set_odds(0);
    cluster.restart(2);
    assert_eq!(cluster.log_terms(2), [1, 1, 1]);
}

#[test]
fn founders_can_have_an_address() {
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
