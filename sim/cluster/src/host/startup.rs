//! Starts a process from the contents of the disk, as raftexample's `startRaft` does.
use super::propc::Propc;
use super::{Host, LeaderMemory, Membership, Process, restore_kv};
use crate::kv::Kv;
use crate::observe::Observer;
use crate::storage::HostStorage;
use raft_core::{ConfState, Config, NodeId, RaftEvent, RawNode, Snapshot};

/// A `Config` that recorded calls show. They leave out those of raft itself.
pub(super) struct NodeConfig(pub(super) Config);

impl Host {
    /// Starts a process, and returns the events that raft logged.
    pub(super) fn start_process(&mut self) -> Vec<RaftEvent> {
        let (mut raw, kv) = self.start_raft();
        // The observer starts before a bootstrap, so that its effects become events.
        let observer = if self.must_bootstrap() {
            Observer::of_empty_node()
        } else {
            Observer::new(&raw)
        };
        raw.raft_mut().set_appends_no_op(self.config.appends_no_op);
        self.config.set_fixes(raw.raft_mut());
        let raft_events = raw.take_events();
        self.has_wal = true;
        self.process = Some(Process {
            observer,
            propc: Propc::new(raw.raft(), self.config.version, self.blocked_before_crash),
            membership: Membership(raw.storage().snapshot.metadata.conf_state.clone()),
            raw,
            kv,
            async_writes: self.config.raft.async_storage_writes,
            group_commit: self.config.group_commit && self.config.raft.async_storage_writes,
            advancec: false,
            transfer_term: 0,
            jobs: Default::default(),
            compaction: Default::default(),
            replayed: self.next_replay(),
            leader_memory: LeaderMemory::Unaffected,
        });
        raft_events
    }

    /// Rebuilds the raft node and the state machine.
    #[cfg_attr(feature = "calls", traced(etcd = startRaft))]
    fn start_raft(&mut self) -> (RawNode<HostStorage>, Kv) {
        let storage = self.replay_wal();
        let kv = restore_kv(self.id, &storage.snapshot);
        let c = self.raft_config();
        let node = if self.must_bootstrap() {
            start_node(c, storage, &self.config.members.voters)
        } else {
            restart_node(c, storage)
        };
        (node, kv)
    }

    /// Returns whether the host is an initial member that bootstraps and has no WAL yet. Both real
    /// hosts create the WAL before they start raft.
    pub(super) fn must_bootstrap(&self) -> bool {
        let is_founder = self.config.members.voters.contains(&self.id);
        let is_new = !self.has_wal
            || (self.config.version.bootstraps_from_empty_wal() && self.wal.is_empty());
        self.config.bootstrap && is_founder && is_new
    }

    /// Rebuilds raft's storage from the newest snapshot and the WAL records after it.
    #[cfg_attr(feature = "calls", traced(etcd = replayWAL))]
    fn replay_wal(&self) -> HostStorage {
        let snap = self.load_snapshot();
        let (st, ents) = self.wal.read_all();
        let mut storage = HostStorage::new(&self.members_outside_log());
        if !snap.is_empty() {
            storage.apply_snapshot(snap);
        }
        storage.set_hard_state(st);
        storage.append_shared(ents);
        storage
    }

    /// Returns the newest snapshot that has a valid record in the WAL, or else an empty one.
    #[cfg_attr(feature = "calls", traced(etcd = loadSnapshot))]
    fn load_snapshot(&self) -> Snapshot {
        let wal_snap = self.wal.snapshot();
        if wal_snap.index == 0 {
            return Snapshot::default();
        }
        let Some(file) = self.snapshots.get(wal_snap) else {
            panic!("n{}: a WAL record has no snapshot file", self.id);
        };
        Snapshot::clone(file)
    }

    /// Returns the members that a node knows before it has read its snapshot or its log.
    fn members_outside_log(&self) -> ConfState {
        if self.config.bootstrap {
            ConfState::default()
        } else {
            self.config.members.clone()
        }
    }

    /// Returns the membership in the snapshot that a new process would load, or the initial one.
    pub(super) fn stored_membership(&self) -> ConfState {
        let file = self.snapshots.get(self.wal.snapshot());
        (file.map_or(&self.config.members, |it| &it.metadata.conf_state)).clone()
    }

    /// Returns the configuration of a new process, which has its own election timeouts.
    fn raft_config(&mut self) -> NodeConfig {
        NodeConfig(Config {
            election_seed: self.rng.draw(),
            ..self.config.raft.clone()
        })
    }
}

/// Creates a raft node whose log starts with the members of a new cluster.
#[cfg_attr(feature = "calls", traced(etcd = StartNode))]
fn start_node(c: NodeConfig, storage: HostStorage, peers: &[NodeId]) -> RawNode<HostStorage> {
    let id = c.0.id;
    let rn = RawNode::new(c.0, storage);
    let mut rn = rn.unwrap_or_else(|error| panic!("n{id}: {error}"));
    let result = rn.bootstrap(peers);
    result.unwrap_or_else(|error| panic!("n{id}: {error}"));
    rn
}

/// Creates a raft node that continues from the contents of `storage`.
#[cfg_attr(feature = "calls", traced(etcd = RestartNode))]
fn restart_node(c: NodeConfig, storage: HostStorage) -> RawNode<HostStorage> {
    let id = c.0.id;
    let rn = RawNode::new(c.0, storage);
    rn.unwrap_or_else(|error| panic!("n{id}: {error}"))
}
