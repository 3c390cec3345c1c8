//! The storage of a node in a script: a `MemoryStorage` whose snapshot is replaced by the state
//! machine's current state.
//!
//! Source: `snapOverrideStorage` in `rafttest/interaction_env_handler_add_nodes.go`.
use cluster::view::Durability;
use raft_core::{
    ConfState, Entry, Index, InitialState, MemoryStorage, Payload, Snapshot, Storage, StorageError,
    Term,
};
use std::borrow::Cow;

#[cfg(feature = "calls")]
pub(super) use raft_core::calls::on_node;

/// Runs `work`. Without the `calls` feature there are no calls to attribute to the node.
#[cfg(not(feature = "calls"))]
pub(super) fn on_node<T>(_: raft_core::NodeId, work: impl FnOnce() -> T) -> T {
    work()
}

/// A node's persisted entries and hard state, together with its state machine.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct HistoryStorage {
    /// The persisted entries, hard state and received snapshot.
    pub(crate) memory: MemoryStorage,
    /// The state machine after the last applied entry. etcd keeps every such state in `History` and
    /// uses the last one. A received snapshot does not update it, so a node that was restored from
    /// one keeps its own older state.
    pub(crate) latest: Snapshot,
}

impl HistoryStorage {
    /// Creates a storage that starts from `snapshot`. An empty snapshot gives an empty log.
    pub(crate) fn starting_from(snapshot: Snapshot) -> Result<Self, StorageError> {
        let mut memory = MemoryStorage::default();
        if snapshot != Snapshot::default() {
            memory.apply_snapshot(snapshot.clone())?;
        }
        Ok(Self { memory, latest: snapshot })
    }

    /// Returns whether `entry` is persisted or still unstable.
    pub(crate) fn durability(&self, entry: &Entry) -> Durability {
        match self.memory.term(entry.index) {
            Ok(term) if term == entry.term => Durability::Stored,
            _ => Durability::Unstable,
        }
    }

    /// Applies an entry to the state machine, which appends `update` to its data. `conf_state` is
    /// the configuration after a membership change.
    pub(crate) fn apply(&mut self, entry: &Entry, update: &[u8], conf_state: Option<ConfState>) {
        if !update.is_empty() {
            self.latest.data = Payload::from([self.latest.data.as_slice(), update].concat());
        }
        self.latest.metadata.index = entry.index;
        self.latest.metadata.term = entry.term;
        if let Some(conf_state) = conf_state {
            self.latest.metadata.conf_state = conf_state;
        }
    }
}

impl Storage for HistoryStorage {
    fn initial_state(&self) -> Result<InitialState, StorageError> {
        Ok(InitialState {
            hard_state: self.memory.hard_state(),
            applied: self.latest.metadata.index,
            conf_state: self.latest.metadata.conf_state.clone(),
        })
    }

    fn entries(
        &self,
        lo: Index,
        hi: Index,
        max_size: u64,
    ) -> Result<Cow<'_, [Entry]>, StorageError> {
        self.memory.entries(lo, hi, max_size)
    }

    fn term(&self, index: Index) -> Result<Term, StorageError> {
        self.memory.term(index)
    }

    fn last_index(&self) -> Result<Index, StorageError> {
        self.memory.last_index()
    }

    fn first_index(&self) -> Result<Index, StorageError> {
        self.memory.first_index()
    }

    fn snapshot(&self) -> Result<Snapshot, StorageError> {
        Ok(self.latest.clone())
    }
}
