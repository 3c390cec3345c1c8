//! The log level of each event.

use super::RaftEvent;
use std::fmt;

/// The severity of one of etcd's log lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogLevel {
    /// Details of replication.
    Debug,
    /// State changes and other routine events.
    Info,
    /// Events that should be rare.
    Warn,
    /// Invalid requests that the node ignores.
    Error,
    /// Events on which etcd panics.
    Fatal,
}

impl LogLevel {
    /// Returns the prefix of a log line, such as `DEBUG` or `INFO`.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Debug => "DEBUG",
            Self::Info => "INFO",
            Self::Warn => "WARN",
            Self::Error => "ERROR",
            Self::Fatal => "FATAL",
        }
    }
}

impl fmt::Display for LogLevel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl RaftEvent {
    /// Returns the level at which etcd logs this event.
    pub fn level(&self) -> LogLevel {
        use RaftEvent::*;
        match self {
            IgnoredHup { .. }
            | ProposalDuringTransfer { .. }
            | AutoLeaveFailed { .. }
            | NoProgress { .. }
            | AppendRejected { .. }
            | DecreasedProgress { .. }
            | RejectedAppend { .. }
            | SnapshotToInactive { .. }
            | SnapshotUnavailable { .. }
            | SentSnapshot { .. }
            | PausedReplication { .. }
            | RecoveredFromSnapshot { .. }
            | SnapshotReported { .. }
            | Unreachable { .. }
            | TransferToLearner { .. }
            | TransferToSelf { .. }
            | TimeoutNowIgnored { .. } => LogLevel::Debug,
            Unpromotable { .. }
            | CampaignUnpromotable { .. }
            | CannotCampaign { .. }
            | SteppedDown { .. }
            | UncommittedLimit { .. }
            | NotInConfState { .. } => LogLevel::Warn,
            ForgetLeaderRefused | ReadReleasedTooEarly | InvalidReadIndexResp { .. } => {
                LogLevel::Error
            }
            InvalidConfChange { .. } | MalformedMessage(_) => LogLevel::Fatal,
            _ => LogLevel::Info,
        }
    }

    /// Returns the message that etcd panics with on this event, or `None` if etcd keeps running.
    pub fn panic(&self) -> Option<String> {
        match self {
            Self::InvalidConfChange { error, .. } => Some(error.to_string()),
            Self::MalformedMessage(error) => error.panic(),
            _ => None,
        }
    }
}
