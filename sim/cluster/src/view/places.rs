//! The three places of a node's entries: `unstable`, `Storage` and the WAL.
use super::EntryView;
use raft_core::{EntryId, Index};

/// What each of a node's three places holds. A node that is down has only its WAL.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlacesView {
    /// The entries and the snapshot that raft does not know to be persisted.
    pub unstable: RunView,
    /// The contents of `Storage`.
    pub storage: RunView,
    /// The entries of the WAL in the order of writing. A repeated index or a received snapshot
    /// starts another run. There is at least one, and older overwritten entries are left out.
    pub wal: Vec<RunView>,
    /// The entry whose record has reached the disk only in part.
    pub torn: Option<EntryId>,
}

/// Entries with consecutive indexes.
#[derive(Clone, Debug, PartialEq)]
pub struct RunView {
    /// Whether a snapshot stands for everything before `first`.
    pub follows_snapshot: bool,
    /// The first index.
    pub first: Index,
    /// The last index, which is `first - 1` if there is no entry.
    pub last: Index,
    /// The entries within the range that was asked for.
    pub entries: Vec<EntryView>,
}

impl Default for RunView {
    fn default() -> Self {
        RunView {
            follows_snapshot: false,
            first: 1,
            last: 0,
            entries: Vec::new(),
        }
    }
}
