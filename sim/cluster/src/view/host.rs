//! Views of a host: its stages, its threads and its disk.
use super::MessageView;
use raft_core::{Index, NodeId, Term};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// The stages of a host in the order of etcd's raftexample, including those of asynchronous storage writes.
///
/// A Ready needs only some of them. Without asynchronous writes one Ready goes from [`TakeReady`](Self::TakeReady) to
/// [`Advance`](Self::Advance). With them the host only takes it and sends; the append thread writes (from
/// [`SnapSave`](Self::SnapSave) to [`StorageAppend`](Self::StorageAppend)), the apply thread applies (from
/// [`Apply`](Self::Apply) to [`Compact`](Self::Compact)), and each ends with [`Respond`](Self::Respond).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum HostStage {
    /// `Ready()` is taken.
    #[default]
    TakeReady,
    /// A received snapshot is written to a file and fsynced, before the WAL marks it.
    SnapSave,
    /// The WAL marks the received snapshot, with an fsync.
    SnapMark,
    /// HardState and entries are written to the WAL.
    WalSave,
    /// The WAL is fsynced, when `MustSync` or when a snapshot was received.
    WalSync,
    /// The received snapshot replaces the storage that raft reads and the key-value machine.
    SnapInstall,
    /// The entries are appended to the storage that raft reads (etcd's `MemoryStorage`).
    StorageAppend,
    /// The messages in the outbox are sent; with asynchronous writes, jobs go to the threads too.
    Send,
    /// Committed entries are applied: commands by the key-value machine, membership changes by raft.
    Apply,
    /// A snapshot of the key-value machine is taken, written to a file and fsynced.
    SnapTake,
    /// The WAL marks the snapshot that was taken, with an fsync.
    SnapRecord,
    /// Entries far enough behind the snapshot are removed from the storage and the WAL.
    Compact,
    /// A thread's responses go to raft, and the messages that waited for it to the network.
    Respond,
    /// `Advance()`: notifies raft that all this is done.
    Advance,
}

impl HostStage {
    /// All of them, in order.
    pub const ALL: [Self; 14] = [
        Self::TakeReady,
        Self::SnapSave,
        Self::SnapMark,
        Self::WalSave,
        Self::WalSync,
        Self::SnapInstall,
        Self::StorageAppend,
        Self::Send,
        Self::Apply,
        Self::SnapTake,
        Self::SnapRecord,
        Self::Compact,
        Self::Respond,
        Self::Advance,
    ];

    /// The name of each stage once it is done, in the same order.
    pub const DONE: [&'static str; 14] = [
        "ready-taken",
        "snap-saved",
        "snap-marked",
        "wal-saved",
        "wal-synced",
        "snap-installed",
        "storage-appended",
        "sent",
        "applied",
        "snap-taken",
        "snap-recorded",
        "compacted",
        "responded",
        "advanced",
    ];

    /// Whether it needs the disk: such a stage waits while the disk is stalled.
    pub fn uses_disk(self) -> bool {
        matches!(
            self,
            Self::SnapSave
                | Self::SnapMark
                | Self::WalSave
                | Self::WalSync
                | Self::SnapTake
                | Self::SnapRecord
        )
    }

    /// Whether it ends with an fsync, which takes a while.
    pub fn is_fsync(self) -> bool {
        self.uses_disk() && self != Self::WalSave
    }
}

/// The stage once it is done: `wal-synced`.
impl fmt::Display for HostStage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(Self::DONE[*self as usize])
    }
}

/// A thread of asynchronous storage writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HostThread {
    /// Writes the log: snapshots, entries and HardState.
    Append,
    /// Applies committed entries and takes snapshots.
    Apply,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ThreadView {
    pub thread: HostThread,
    /// The next stage; `None` when it is idle.
    pub stage: Option<HostStage>,
    /// The stages of the current job, in order.
    pub stages: Vec<HostStage>,
    /// The entry ranges of its jobs, both ends inclusive, the current one first.
    pub queue: Vec<Option<(Index, Index)>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WalRecordView {
    Entry {
        index: Index,
        term: Term,
    },
    HardState {
        term: Term,
        /// The node that was voted for in that term; 0 = none.
        vote: NodeId,
        commit: Index,
    },
    /// The mark of a snapshot whose file is saved.
    Snapshot {
        /// The last index that it covers.
        index: Index,
        term: Term,
    },
}

/// A snapshot file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SnapshotView {
    /// The last index that it covers.
    pub index: Index,
    pub term: Term,
    /// Size of the key-value machine in it, bytes.
    pub bytes: usize,
    /// Whether a start would use it: the newest that the WAL marks and whose index is committed there.
    pub counts: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct HostView {
    /// The next stage of the Ready at hand; `None` when the host is idle.
    pub stage: Option<HostStage>,
    /// The stages that the Ready at hand needs, in order.
    pub stages: Vec<HostStage>,
    /// The threads of asynchronous storage writes; empty without them.
    pub threads: Vec<ThreadView>,
    /// Messages that wait for the disk.
    pub outbox: Vec<MessageView>,
    /// Messages that arrived while the process was paused, in order.
    pub inbox: Vec<MessageView>,
    /// Last index in the WAL, fsynced or not.
    pub wal_last: Index,
    /// Last index in the WAL that is fsynced.
    pub wal_synced: Index,
    /// HardState on the disk, fsynced: term, vote, commit.
    pub synced_hard_state: (Term, NodeId, Index),
    /// The last records of the WAL, oldest first, each with whether it is fsynced.
    pub wal_records: Vec<(WalRecordView, bool)>,
    /// Whether the WAL ends with a torn record, which the next start will cut off.
    pub wal_torn: bool,
    /// The snapshot files, oldest first.
    pub snapshots: Vec<SnapshotView>,
    pub disk_stalled: bool,
    /// The stage after which an armed crash will happen.
    pub crash_after: Option<HostStage>,
    /// etcd's panic message, while the node is down because of it.
    pub panic: Option<Arc<str>>,
}
