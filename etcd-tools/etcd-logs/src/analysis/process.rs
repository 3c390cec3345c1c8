//! One run of a member's etcd process, and how it exited.
use crate::event::{Event, Failure, LineLocation, LogEnd};
use crate::finding::FindingKind;
use crate::time::Time;

/// How a process exited.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Exit {
    /// No line shows an exit, so the process may still be running.
    None,
    /// The process was asked to stop.
    Requested,
    /// The process logged no exit, but the member started again or its connections broke.
    Sudden,
    /// The process logged why it failed.
    Failed(Failure),
    /// The member was removed from the cluster.
    Removed,
}

impl Exit {
    /// Returns the kind of finding for this exit, or `None` if the process did not exit.
    pub(super) fn finding_kind(self) -> Option<FindingKind> {
        Some(match self {
            Self::None => return None,
            Self::Requested => FindingKind::Stopped,
            Self::Sudden => FindingKind::Killed,
            Self::Removed => FindingKind::Removed,
            Self::Failed(Failure::Damaged) => FindingKind::DamagedLog,
            Self::Failed(Failure::DiskFull) => FindingKind::DiskFull,
            Self::Failed(Failure::OutOfMemory) => FindingKind::OutOfMemory,
            Self::Failed(_) => FindingKind::Failed,
        })
    }
}

/// One run of a member's etcd process.
#[derive(Clone, Debug)]
pub(super) struct Process {
    /// The start time, or `None` if the log begins after the start.
    pub from: Option<Time>,
    /// The time of the process's first line.
    pub first_line: Time,
    /// The end of the Raft log that the process recovered from disk.
    pub recovered: Option<LogEnd>,
    /// The time of the process's last line, or the time at which it began to shut down.
    pub until: Time,
    pub exit: Exit,
    /// The line that shows how the process exited, or else its last line.
    pub line: LineLocation,
    /// The start of the next process, if no line shows when this one exited.
    pub next_start: Option<Time>,
}

impl Process {
    /// Creates a process from its first event. `from` is its start time, if that is known.
    pub(super) fn new(event: &Event, from: Option<Time>, exit: Exit) -> Self {
        Self {
            from,
            first_line: event.at,
            recovered: None,
            until: event.at,
            exit,
            line: event.place,
            next_start: None,
        }
    }

    /// Returns whether the process logged its own exit.
    pub(super) fn logged_its_exit(&self) -> bool {
        !matches!(self.exit, Exit::None | Exit::Sudden)
    }

    /// Returns whether the process was running at `at`. Without a known exit, it never stops.
    pub(super) fn is_running(&self, at: Time) -> bool {
        let has_started = self.from.is_none_or(|from| from <= at);
        has_started && (at <= self.until || self.exit == Exit::None)
    }
}
