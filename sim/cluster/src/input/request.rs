//! The requests that clients can send.
use super::{InputError, PROPOSAL_LIMIT};
use crate::kv::Command;
use crate::observe::escape_control_chars;
use std::fmt;
use std::sync::Arc;

/// The way in which a read is served, which determines whether it is linearizable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReadMode {
    /// The leader confirms its leadership with a quorum (thesis, section 6.4). If lease reads are
    /// on, the lease serves this read too, because in etcd the node's `ReadOnlyOption` decides, not
    /// the request.
    #[default]
    Index,
    /// The leader relies on its lease. The request is rejected unless lease reads are on.
    ///
    /// This is unsafe if clocks drift (thesis, section 6.4.1). It is also unsafe because
    /// `CheckQuorum` runs only once per election timeout, so an old leader can keep serving reads
    /// after a new one is elected.
    Lease,
    /// The node reads its own state machine, so the value may be stale.
    Local,
}

/// A client request to the key-value store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Request {
    /// Sets a key.
    Put {
        /// The key to set, which must be non-empty and must not contain `=`.
        key: Arc<str>,
        /// The new value.
        value: Arc<str>,
    },
    /// Removes a key.
    Delete {
        /// The key to remove.
        key: Arc<str>,
    },
    /// Sets a key if it has the expected value (compare-and-set).
    Cas {
        /// The key to compare and set.
        key: Arc<str>,
        /// The required current value, or `None` if the key must not exist.
        expected: Option<Arc<str>>,
        /// The new value.
        value: Arc<str>,
    },
    /// Reads a key.
    Get {
        /// The key to read.
        key: Arc<str>,
        /// The way in which the read is served.
        mode: ReadMode,
    },
}

impl Request {
    /// Returns the key that the request reads or writes.
    pub fn key(&self) -> &Arc<str> {
        match self {
            Self::Put { key, .. }
            | Self::Delete { key }
            | Self::Cas { key, .. }
            | Self::Get { key, .. } => key,
        }
    }

    pub(crate) fn is_local_read(&self) -> bool {
        matches!(self, Self::Get { mode, .. } if *mode == ReadMode::Local)
    }

    /// Returns the command to append to the log, or `None` for a read.
    pub fn command(&self) -> Option<Command> {
        Some(match self.clone() {
            Self::Put { key, value } => Command::Put { key, value },
            Self::Delete { key } => Command::Delete { key },
            Self::Cas {
                key,
                expected,
                value,
            } => Command::Cas {
                key,
                expected,
                value,
            },
            Self::Get { .. } => return None,
        })
    }

    /// Checks that the key is non-empty and contains no `=`, and that the key and the values
    /// together have at most [`PROPOSAL_LIMIT`] bytes.
    pub fn check(&self) -> Result<(), InputError> {
        if self.key().is_empty() || self.key().contains('=') {
            return Err(InputError::BadKey);
        }
        let bytes = match self {
            Self::Put { key, value } => key.len() + value.len(),
            Self::Delete { key } | Self::Get { key, .. } => key.len(),
            Self::Cas {
                key,
                expected,
                value,
            } => key.len() + value.len() + expected.as_ref().map_or(0, |text| text.len()),
        };
        if bytes > PROPOSAL_LIMIT {
            let limit = PROPOSAL_LIMIT;
            return Err(InputError::ProposalTooLong { bytes, limit });
        }
        Ok(())
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self, self.command()) {
            (Self::Get { key, mode }, _) => {
                let mode = match mode {
                    ReadMode::Index => "index",
                    ReadMode::Lease => "lease",
                    ReadMode::Local => "local",
                };
                write!(f, "get {} read={mode}", escape_control_chars(key.clone()))
            }
            (_, Some(command)) => command.fmt(f),
            (_, None) => Ok(()),
        }
    }
}
