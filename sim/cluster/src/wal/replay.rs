//! Replays the WAL incrementally. Each record that becomes durable updates the state to what
//! rereading the file would give.
use super::{Record, Wal};
use crate::log_tail::LogTail;
use raft_core::{EntryId, Index};

/// A durable snapshot record whose index no durable HardState commits yet.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Unproven {
    pub(super) id: EntryId,
    /// The log that follows a received snapshot, or `None` if the node took the snapshot itself.
    log: Option<LogTail>,
}

impl Unproven {
    pub(super) fn new(id: EntryId, replaces: bool) -> Self {
        Self {
            id,
            log: replaces.then(|| LogTail::starting_after(id)),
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
        self.remember(record.view());
        match record {
            Record::HardState(hard_state) => {
                self.hard_state = hard_state;
                self.prove();
            }
            Record::Entry(entry) => {
                let begun = self.unproven.as_mut().and_then(|mark| mark.log.as_mut());
                begun.unwrap_or(&mut self.log).put(&entry);
            }
        }
    }

    /// Makes the uncommitted snapshot record valid if the HardState now commits its index.
    pub(super) fn prove(&mut self) {
        let commit = self.hard_state.commit;
        if let Some(Unproven { id, log }) = self.unproven.take_if(|mark| mark.id.index <= commit) {
            self.mark = id;
            self.log = log.unwrap_or_else(|| std::mem::take(&mut self.log));
        }
    }
}
