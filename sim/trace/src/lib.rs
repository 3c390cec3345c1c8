//! A run as a list of records, each about one node, as any raft could write them about itself. They convert to a log
//! for ShiViz and, with the feature `serde`, to lines of JSON (`docs/trace-format.md`); from lines of JSON they can be
//! read again ([`read`]) and played ([`recording`]).
//!
//! Out of scope: running a cluster. Whatever runs one writes the records.
#![forbid(unsafe_code)]

mod fields;
mod json;
mod merge;
mod objects;
mod read;
pub mod recording;
mod shiviz;
#[cfg(feature = "serde")]
mod write;

pub use read::{RECORD_LIMIT, Source, is_trace, read};
pub use shiviz::shiviz;
#[cfg(feature = "serde")]
pub use write::jsonl;

use cluster::event::LossReason;
use cluster::input::MessageId;
use cluster::view::{CellView, MessageView};
use raft_core::{ConfState, Index, NodeId, StateType, Term};
use std::sync::Arc;

/// The version of the trace format.
pub const VERSION: u32 = 1;

/// A part of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Trace {
    /// The nodes before the first record, in order of id; nodes that appear later start empty.
    pub nodes: Vec<NodeAtStart>,
    pub records: Vec<Record>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(rename_all = "camelCase")
)]
pub struct NodeAtStart {
    pub node: NodeId,
    pub up: bool,
    pub term: Term,
    /// The node that it voted for in this term; 0 = none.
    pub vote: NodeId,
    #[cfg_attr(feature = "serde", serde(serialize_with = "cluster::serialize::text"))]
    pub role: StateType,
    /// The last index of its log.
    pub last: Index,
    pub commit: Index,
}

/// An event at one node.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(rename_all = "camelCase")
)]
pub struct Record {
    /// The step of the run; records of one step happened together.
    pub position: usize,
    /// Virtual time, ms.
    pub ms: u64,
    /// The node; 0 for events of no node.
    pub node: NodeId,
    /// The term of the node after the event.
    pub term: Term,
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub what: What,
}

/// The event of a record.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(
        tag = "what",
        rename_all = "kebab-case",
        rename_all_fields = "camelCase"
    )
)]
pub enum What {
    /// A process starts, for the first time or again.
    Start {
        /// The commit index on its disk.
        commit: Index,
        /// The last index on its disk.
        last: Index,
        /// The vote on its disk, of the term of the record; 0 = none.
        vote: NodeId,
        /// Entries at the end of its disk that differ from the records so far: what replaced them in memory had not
        /// reached the disk.
        #[cfg_attr(
            feature = "serde",
            serde(
                skip_serializing_if = "Vec::is_empty",
                serialize_with = "write::entries"
            )
        )]
        entries: Vec<CellView>,
    },
    /// A process crashes.
    Crash,
    /// The node enters the term of the record.
    Term,
    /// The node changes its role.
    Role {
        #[cfg_attr(feature = "serde", serde(serialize_with = "cluster::serialize::text"))]
        role: StateType,
    },
    /// The node votes in its term.
    Vote { candidate: NodeId },
    /// Entries are appended to the log.
    Append {
        /// In order of index.
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::entries"))]
        entries: Vec<CellView>,
    },
    /// Entries are removed from the end of the log.
    Truncate {
        /// The first removed index.
        first: Index,
        /// The last removed index.
        last: Index,
    },
    /// The commit index of the node rises.
    Commit {
        /// The new commit index.
        index: Index,
    },
    /// The state machine applies an entry.
    Apply { index: Index, data: Arc<str> },
    /// The node sends a message.
    Send {
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
    },
    /// The node receives a message.
    Receive {
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
    },
    /// A message to the node is lost.
    Lose {
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
        reason: LossReason,
    },
    /// The network duplicates a message of the node.
    Duplicate {
        /// The copy.
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
        /// The original.
        of: MessageId,
    },
    /// The node takes a snapshot of its state machine.
    Snapshot {
        /// The last index that it covers.
        index: Index,
        log_term: Term,
    },
    /// A snapshot from a leader replaces the log, in memory.
    Restore {
        /// The last index that it covers.
        index: Index,
        log_term: Term,
    },
    /// The snapshot replaces the state machine and the contents of the disk.
    Install {
        /// The last index that it covers.
        index: Index,
        log_term: Term,
    },
    /// Entries are removed from the start of the log.
    Compact {
        /// The first removed index.
        first: Index,
        /// The last removed index.
        last: Index,
    },
    /// The node uses another configuration from now on.
    Config {
        /// Index of the change.
        index: Index,
        #[cfg_attr(
            feature = "serde",
            serde(serialize_with = "cluster::serialize::config")
        )]
        config: ConfState,
    },
    /// An invariant is violated.
    Violated {
        invariant: &'static str,
        evidence: String,
    },
}

impl What {
    pub fn message(&self) -> Option<&MessageView> {
        match self {
            Self::Send { message }
            | Self::Receive { message }
            | Self::Lose { message, .. }
            | Self::Duplicate { message, .. } => Some(message),
            _ => None,
        }
    }
}

impl Trace {
    /// Removes heartbeats and their answers.
    pub fn without_heartbeats(mut self) -> Self {
        let is_beat = |record: &Record| {
            let message = record.what.message();
            message.is_some_and(|message| message.kind.is_heartbeat())
        };
        self.records.retain(|record| !is_beat(record));
        self
    }

    /// Every node at the start or in a record, in order of id.
    pub fn ids(&self) -> Vec<NodeId> {
        let at_start = self.nodes.iter().map(|node| node.node);
        let later = self.records.iter().map(|record| record.node);
        let mut ids: Vec<_> = at_start.chain(later).filter(|node| *node != 0).collect();
        ids.sort_unstable();
        ids.dedup();
        ids
    }
}
