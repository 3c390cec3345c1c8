//! Requests of clients.
use super::{PROPOSAL_LIMIT, Refusal};
use crate::kv::Command;
use crate::observe::visible;
use std::fmt;
use std::sync::Arc;

/// How a read is made linearizable, or not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReadMode {
    /// The leader confirms with a quorum that it still leads (thesis, section 6.4). In a cluster with lease reads the
    /// lease answers this too: in etcd the node's option decides (`ReadOnlyOption`), not the request.
    #[default]
    Index,
    /// The leader relies on its lease. Unsafe when clocks drift (thesis, section 6.4.1), and because `CheckQuorum`
    /// checks only once per election timeout, so that a leader may continue after another was elected. Refused unless
    /// lease reads are on.
    Lease,
    /// The node answers from its own key-value machine; the value may be stale.
    Local,
}

/// One request to the key-value machine.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Request {
    Put {
        /// The key, without `=`; at least 1 byte.
        key: Arc<str>,
        value: Arc<str>,
    },
    Delete {
        key: Arc<str>,
    },
    /// Sets a key if it has the expected value (compare-and-set).
    Cas {
        key: Arc<str>,
        /// The required value; `None`: the key must not exist.
        expected: Option<Arc<str>>,
        value: Arc<str>,
    },
    Get {
        key: Arc<str>,
        mode: ReadMode,
    },
}

impl Request {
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

    /// The command for the log; `None` for a read.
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

    /// Checks that the key is not empty and contains no `=`, and that all texts together have at most
    /// [`PROPOSAL_LIMIT`] bytes.
    pub fn check(&self) -> Result<(), Refusal> {
        if self.key().is_empty() || self.key().contains('=') {
            return Err(Refusal::BadKey);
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
            return Err(Refusal::ProposalTooLong { bytes, limit });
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
                write!(f, "get {} read={mode}", visible(key.clone()))
            }
            (_, Some(command)) => command.fmt(f),
            (_, None) => Ok(()),
        }
    }
}
