//! Basic types and constants: node ids, terms, indexes and entry ids.

use crate::raftpb::Entry;

/// The id of a node. [`NONE`] means no node. Ids never change and are never reused.
pub type NodeId = u64;

/// A leadership term, counted from 1; 0 before the first election (paper, section 5.1).
pub type Term = u64;

/// A position in the log, counted from 1. Index 0 is the position before the first entry.
pub type Index = u64;

/// The id that means no node, such as an unknown leader, no vote or no sender (etcd `None`).
pub const NONE: NodeId = 0;

/// Target of [`MsgStorageAppend`](crate::MessageType::MsgStorageAppend) (etcd `LocalAppendThread`).
pub const LOCAL_APPEND_THREAD: NodeId = u64::MAX;

/// Target of [`MsgStorageApply`](crate::MessageType::MsgStorageApply) (etcd `LocalApplyThread`).
pub const LOCAL_APPLY_THREAD: NodeId = u64::MAX - 1;

/// A size limit that is never reached (etcd `noLimit`).
pub const NO_LIMIT: u64 = u64::MAX;

/// Highest index allowed in a message. It is far beyond any real log and leaves room for additions
/// without overflow.
pub(crate) const MAX_INDEX: Index = Index::MAX >> 1;

/// Highest term allowed in a message. It is far beyond any real cluster and leaves room for later
/// terms.
pub(crate) const MAX_TERM: Term = Term::MAX >> 1;

/// Returns whether `id` names a storage thread rather than a node (etcd `IsLocalMsgTarget`).
pub fn is_local_msg_target(id: NodeId) -> bool {
    id == LOCAL_APPEND_THREAD || id == LOCAL_APPLY_THREAD
}

/// Identifies a log entry (etcd `entryID`). Two logs that contain the same id are identical up to
/// that entry (Log Matching, paper section 5.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct EntryId {
    /// Term of the leader that created the entry.
    pub term: Term,
    /// Position of the entry in the log.
    pub index: Index,
}

/// Returns whether `entries` from a leader in `term` are a valid continuation after `prev`: their
/// indexes are consecutive, and their terms neither decrease nor exceed `term` (etcd
/// `logSlice.valid`).
pub(crate) fn is_log_slice(term: Term, prev: EntryId, entries: &[Entry]) -> bool {
    let mut prev = prev;
    for id in entries.iter().map(Entry::id) {
        if id.index != prev.index + 1 || id.term < prev.term {
            return false;
        }
        prev = id;
    }
    prev.term <= term
}
