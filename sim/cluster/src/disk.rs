//! Initial disk contents, which let a node start from an existing log such as that of a real etcd
//! member.
use crate::config::{ClusterError, MAX_NODES, check_number};
use raft_core::{Entry, HardState, NodeId, SnapshotMetadata};
use std::sync::Arc;

/// The contents of a node's disk when the cluster is created.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Disk {
    /// The node that owns the disk.
    pub node: NodeId,
    /// The persisted term, vote and commit index.
    pub state: HardState,
    /// The position at which the log starts, and the membership at that position. The index is 0 if
    /// the log was never compacted.
    pub snapshot: SnapshotMetadata,
    /// The entries after the snapshot, in order.
    pub entries: Vec<Entry>,
    /// The script command that describes this disk.
    pub text: Arc<str>,
}

impl Disk {
    /// Checks the node id and everything that [`check`](Self::check) does, and returns the first
    /// number that is out of range.
    pub(crate) fn validate(&self) -> Result<(), ClusterError> {
        check_number("disk node", self.node, (1, MAX_NODES as u64))?;
        let (mut index, mut term) = (self.snapshot.index, self.snapshot.term);
        for entry in &self.entries {
            index = index.saturating_add(1);
            check_number("disk entry index", entry.index, (index, index))?;
            check_number("disk entry term", entry.term, (term.max(1), u64::MAX))?;
            term = entry.term;
        }
        check_number(
            "disk commit",
            self.state.commit,
            (self.snapshot.index, index),
        )?;
        check_number("disk term", self.state.term, (term, u64::MAX))
    }

    /// Checks that a Raft node could have written these contents.
    ///
    /// The error holds the name of the invalid script argument and a description of the expected
    /// value.
    pub fn check(&self) -> Result<(), (&'static str, &'static str)> {
        let mut last = (self.snapshot.index, self.snapshot.term);
        for entry in &self.entries {
            if entry.index != last.0 + 1 || entry.term < last.1.max(1) {
                return Err(("entries", "terms that are at least 1 and never decrease"));
            }
            last = (entry.index, entry.term);
        }
        if !(self.snapshot.index..=last.0).contains(&self.state.commit) {
            return Err(("commit", "an index between the snapshot and the last entry"));
        }
        if self.state.term < last.1 {
            Err(("term", "at least the term of the last entry"))
        } else {
            Ok(())
        }
    }
}
