//! Replays the WAL incrementally. Each record that becomes durable updates the state to what
//! rereading the file would give.
use super::{Overwritten, Record, SnapshotOrigin, Wal};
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

    /// Returns the log that follows a received snapshot.
    pub(super) fn log(&self) -> Option<&LogTail> {
        self.log.as_ref()
    }

    /// Returns the last index of the log that follows a received snapshot, or `None` if the node
    /// took the snapshot itself.
    pub(super) fn last_index(&self) -> Option<Index> {
        self.log.as_ref().map(LogTail::last)
    }
}

impl Wal {
    /// Applies a record that reached the disk to the fsynced state, and adds it to the recent
    /// records. A HardState may make a snapshot record valid. An entry that follows a received
    /// snapshot is kept with that snapshot's record until the record is valid.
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
                if log_after_received.is_none() {
                    self.overwritten.keep(&self.log, entry.index);
                }
                log_after_received.unwrap_or(&mut self.log).put(&entry);
            }
        }
    }

    /// Makes the uncommitted snapshot record valid if the HardState now commits its index. A
    /// received snapshot then replaces the fsynced log with the entries that follow it.
    pub(super) fn promote_snapshot(&mut self) {
        let commit = self.hard_state.commit;
        if let Some(UncommittedSnapshotRecord { id, log }) = self
            .uncommitted_snapshot
            .take_if(|record| record.id.index <= commit)
        {
            self.snapshot = id;
            if let Some(log) = log {
                (self.log, self.overwritten) = (log, Overwritten::default());
            }
        }
    }
}
