//! Replays the WAL incrementally. Each record that becomes durable updates the state to what
//! rereading the file would give.
use super::{Record, SnapshotOrigin, Wal};
use crate::log_tail::LogTail;
use raft_core::{EntryId, Index};

/// A durable snapshot record whose index no durable HardState commits yet.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct UncommittedSnapshotRecord {
    pub(super) id: EntryId,
    /// The log that follows a received snapshot, or `None` if the node took the snapshot itself.
    log: Option<LogTail>,
}

impl UncommittedSnapshotRecord {
    pub(super) fn new(id: EntryId, origin: SnapshotOrigin) -> Self {
        Self {
            id,
            log: (origin == SnapshotOrigin::Received).then(|| LogTail::starting_after(id)),
        }
    }

    /// Returns the last index of the log that follows a received snapshot.
    pub(super) fn last(&self) -> Option<Index> {
        self.log.as_ref().map(LogTail::last)
    }
}

impl Wal {
    /// Replays the next record that reached the disk.
    pub(super) fn make_durable(&mut self, record: Record) {
        self.push_recent(record.view());
        match record {
            Record::HardState(hard_state) => {
                self.hard_state = hard_state;
                self.promote_snapshot();
            }
            Record::Entry(entry) => {
                let log_after_received = self
                    .uncommitted_snapshot
                    .as_mut()
                    .and_then(|record| record.log.as_mut());
                log_after_received.unwrap_or(&mut self.log).put(&entry);
            }
        }
    }

    /// Makes the uncommitted snapshot record valid if the HardState now commits its index.
    pub(super) fn promote_snapshot(&mut self) {
        let commit = self.hard_state.commit;
        if let Some(UncommittedSnapshotRecord { id, log }) = self
            .uncommitted_snapshot
            .take_if(|record| record.id.index <= commit)
        {
            self.snapshot = id;
            self.log = log.unwrap_or_else(|| std::mem::take(&mut self.log));
        }
    }
}
