//! The interface through which a node reads the log that the application has persisted.

use crate::errors::StorageError;
use crate::raftpb::{ConfState, Entry, HardState, Snapshot};
use crate::types::{Index, Term};
use std::borrow::Cow;

mod memory;

pub use memory::MemoryStorage;

/// The state that a node starts or restarts from: its hard state, the state machine's applied
/// index, and the configuration at that index.
///
/// `applied` and `conf_state` must match. With a configuration from a different index, the node
/// would count different voters from the rest of the cluster, and two halves could both commit.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct InitialState {
    /// The last persisted hard state.
    pub hard_state: HardState,
    /// The last index in the state machine that the application has loaded. This is the snapshot's
    /// index, a later one if the state machine persists itself, or 0 if it is empty. Committed
    /// entries after this index are delivered again.
    pub applied: Index,
    /// The configuration after the entry at `applied`: the snapshot's, or the one that
    /// [`snapshot_metadata`](crate::RawNode::snapshot_metadata) returned for that index. It is
    /// empty at index 0.
    pub conf_state: ConfState,
}

/// Read access to the application's stable storage (etcd `Storage`). A node never writes to it; the
/// application persists the contents of each [`Ready`](crate::Ready). If the log fits in memory,
/// use [`MemoryStorage`] and fill it from a file when the node starts.
///
/// The log covers `first_index()..=last_index()` and follows a snapshot. The term of the entry just
/// before the first index must remain available.
pub trait Storage {
    /// Returns the state to start from. [`RawNode::new`](crate::RawNode::new) calls this once.
    fn initial_state(&self) -> Result<InitialState, StorageError>;

    /// Returns the entries `lo..hi`, limited to `max_size` encoded bytes but including at least one
    /// entry. Fails with [`Compacted`](StorageError::Compacted) before the first index and with
    /// [`Unavailable`](StorageError::Unavailable) past the last. An in-memory storage can return
    /// borrowed entries.
    fn entries(
        &self,
        lo: Index,
        hi: Index,
        max_size: u64,
    ) -> Result<Cow<'_, [Entry]>, StorageError>;

    /// Returns the term of the entry at `index`, which is in `first_index() - 1..=last_index()`.
    fn term(&self, index: Index) -> Result<Term, StorageError>;

    /// Returns the index of the last entry, or the snapshot's index if there are no entries.
    fn last_index(&self) -> Result<Index, StorageError>;

    /// Returns the first index that [`entries`](Self::entries) can return.
    fn first_index(&self) -> Result<Index, StorageError>;

    /// Returns a snapshot for a follower that needs compacted entries. The snapshot must include
    /// the last applied membership change, because a new member ignores a snapshot that does not
    /// list it and would never catch up. Either take a snapshot whenever a change is applied, or
    /// create one here. Return [`SnapshotTemporarilyUnavailable`] to have the node retry later.
    ///
    /// [`SnapshotTemporarilyUnavailable`]: StorageError::SnapshotTemporarilyUnavailable
    fn snapshot(&self) -> Result<Snapshot, StorageError>;
}
