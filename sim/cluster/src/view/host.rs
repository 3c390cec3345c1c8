//! Views of a host's stages, storage threads and disk.
use super::MessageView;
use crate::event::BlockReason;
use crate::observe::payload_text;
use raft_core::{Entry, Index, NodeId, Term, conf_changes_to_string};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// The stages in which a host processes a Ready, in the order of etcd's raftexample.
///
/// A Ready needs only some of the stages. Without asynchronous writes, it goes from
/// [`TakeReady`](Self::TakeReady) to [`Advance`](Self::Advance). With them, the main loop only
/// takes the Ready and sends its messages. The append thread runs [`SnapSave`](Self::SnapSave) to
/// [`StorageAppend`](Self::StorageAppend), the apply thread runs [`Apply`](Self::Apply) to
/// [`Compact`](Self::Compact), and each thread ends with [`Respond`](Self::Respond).
///
/// In [etcd's server](crate::HostKind::EtcdServer), a leader's [`Send`](Self::Send) follows
/// `TakeReady`. The apply thread runs `Apply` to `Compact`, and does not respond. Its `Apply` also
/// gives the state machine a received snapshot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum HostStage {
    /// Takes the next `Ready()` from raft.
    #[default]
    TakeReady,
    /// Writes a received snapshot to a file and fsyncs it.
    SnapSave,
    /// Records the received snapshot in the WAL and fsyncs it.
    SnapMark,
    /// Writes the HardState and the entries to the WAL.
    WalSave,
    /// Fsyncs the WAL, if `MustSync` is set or a snapshot was received.
    WalSync,
    /// Replaces raft's storage and the state machine with the received snapshot.
    SnapInstall,
    /// Appends the entries to raft's storage (etcd's `MemoryStorage`).
    StorageAppend,
    /// Sends the messages in the outbox. With asynchronous writes, this also passes jobs to the
    /// storage threads.
    Send,
    /// Applies committed commands to the state machine, and membership changes to raft.
    Apply,
    /// Takes a snapshot of the state machine, writes it to a file and fsyncs it.
    SnapTake,
    /// Records the new snapshot in the WAL and fsyncs it.
    SnapRecord,
    /// Discards the entries that the snapshot covers from the storage and the WAL, except for the
    /// catch-up entries.
    Compact,
    /// Passes a storage thread's responses to raft, and sends the messages that were waiting for
    /// the thread.
    Respond,
    /// Calls `Advance()` to notify raft that the Ready is processed.
    Advance,
}

impl HostStage {
    /// All stages, in order.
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

    /// The past-tense name of each stage, in the order of [`ALL`](Self::ALL).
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

    /// Returns whether the stage needs the disk, and therefore waits while the disk is stalled.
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

    /// Returns whether the stage ends with an fsync, which makes it slow.
    pub(crate) fn is_fsync(self) -> bool {
        self.uses_disk() && self != Self::WalSave
    }
}

/// Formats the stage by its past-tense name, such as `wal-synced`.
impl fmt::Display for HostStage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(Self::DONE[*self as usize])
    }
}

/// A storage thread. Both exist with asynchronous storage writes, and etcd's server has
/// [`Apply`](Self::Apply).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HostThread {
    /// Persists received snapshots, entries and the HardState.
    Append,
    /// Applies committed entries and takes snapshots.
    Apply,
}

/// The state of a storage thread.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ThreadView {
    /// The thread that this view describes.
    pub thread: HostThread,
    /// The next stage, or `None` if the thread is idle.
    pub stage: Option<HostStage>,
    /// The stages of the current job, in order.
    pub stages: Vec<HostStage>,
    /// The first and last entry index of each queued job, current job first. A job without entries
    /// has `None`.
    pub queue: Vec<Option<(Index, Index)>>,
}

/// A record in the WAL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WalRecordView {
    /// A log entry.
    Entry {
        /// The index of the entry.
        index: Index,
        /// The term of the entry.
        term: Term,
    },
    /// A HardState, which supersedes all earlier ones.
    HardState {
        /// The node's current term when it wrote the record.
        term: Term,
        /// The node that it voted for in `term`, or 0 if it had not voted.
        vote: NodeId,
        /// The node's commit index when it wrote the record.
        commit: Index,
    },
    /// A reference to a saved snapshot file.
    Snapshot {
        /// The last index that the snapshot covers.
        index: Index,
        /// The term of the entry at `index`.
        term: Term,
    },
}

/// A snapshot file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SnapshotView {
    /// The last index that the snapshot covers.
    pub index: Index,
    /// The term of the entry at `index`.
    pub term: Term,
    /// The size of the encoded state machine, in bytes.
    pub bytes: usize,
    /// Whether a restart would use this file. That is the newest snapshot that the WAL records and
    /// whose index is committed in the WAL.
    pub counts: bool,
}

/// A proposal that waits for `propc`.
#[derive(Clone, Debug, PartialEq)]
pub struct ProposalView {
    /// Counts the proposals that have waited at its node, from 1.
    pub number: u64,
    /// The proposed entry, which has no index and no term yet.
    pub entry: Entry,
    /// Whether it is a write that was made at this node, and not a membership change or a
    /// forwarded proposal.
    pub is_own_write: bool,
}

/// Formats the command, or a membership change in the notation of etcd's tests.
impl fmt::Display for ProposalView {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.entry.conf_change() {
            Ok(Some(change)) => f.write_str(&conf_changes_to_string(&change.changes)),
            _ => f.write_str(&payload_text(&self.entry.data)),
        }
    }
}

/// The state of a host: its current Ready, its queues and its disk.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HostView {
    /// The next stage of the current Ready, or `None` if the host is idle.
    pub stage: Option<HostStage>,
    /// The stages that the current Ready needs, in order.
    pub stages: Vec<HostStage>,
    /// The storage threads. The list is empty if the main loop does all the work.
    pub threads: Vec<ThreadView>,
    /// Messages that are waiting for the disk before they are sent.
    pub outbox: Vec<MessageView>,
    /// Messages that arrived while the process was paused, in order.
    pub inbox: Vec<MessageView>,
    /// Why `node.run` has set `propc` to nil, if it has.
    pub nil_propc: Option<BlockReason>,
    /// The number of proposals that wait for `propc`.
    pub blocked_proposals: usize,
    /// The last index in the WAL, whether fsynced or not.
    pub wal_last: Index,
    /// The last fsynced index in the WAL.
    pub wal_synced: Index,
    /// The last fsynced HardState, as `(term, vote, commit)`.
    pub synced_hard_state: (Term, NodeId, Index),
    /// The most recent WAL records, oldest first, each paired with whether it is fsynced.
    pub wal_records: Vec<(WalRecordView, bool)>,
    /// Whether the WAL ends with a torn record, which the next restart will truncate.
    pub wal_torn: bool,
    /// The snapshot files, oldest first.
    pub snapshots: Vec<SnapshotView>,
    /// Whether the disk is stalled, which blocks every stage that uses it.
    pub disk_stalled: bool,
    /// The stage after which an armed crash will happen.
    pub crash_after: Option<HostStage>,
    /// The panic message, while the node is down because raft panicked.
    pub panic: Option<Arc<str>>,
}

impl HostView {
    /// Returns whether the running process has asynchronous storage writes.
    pub fn is_async(&self) -> bool {
        self.threads.len() == 2
    }

    /// Returns whether the running process is etcd's server.
    pub fn is_server(&self) -> bool {
        self.threads.len() == 1
    }
}
