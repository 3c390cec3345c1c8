//! Traces: runs as lists of records that any Raft implementation can write about its own nodes.
//!
//! A trace can be exported as a ShiViz log and, with the `serde` feature, as JSON Lines
//! (`docs/your-raft.md`). JSON Lines can be parsed with [`read`] and played back with
//! [`recording`].
//!
//! This crate does not run a cluster. The code that runs one produces the records.
#![forbid(unsafe_code)]

mod fields;
mod json;
mod merge;
mod objects;
mod read;
pub mod recording;
mod runs;
mod shiviz;
#[cfg(feature = "serde")]
mod write;

pub use read::{ParsedTrace, is_trace, read};
pub use shiviz::shiviz;
#[cfg(feature = "serde")]
pub use write::jsonl;

use cluster::event::LossReason;
use cluster::input::MessageId;
use cluster::view::{EntryView, MessageView};
use raft_core::{ConfState, Index, NodeId, StateType, Term};
use std::sync::Arc;

/// The version of the trace format.
pub const VERSION: u32 = 1;

/// The records of a run, or of a part of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Trace {
    /// The nodes before the first record, ordered by id. Nodes that appear later start empty.
    pub nodes: Vec<NodeAtStart>,
    /// The events, oldest first.
    pub records: Vec<Record>,
}

/// The state of a node before the first record of a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
pub struct NodeAtStart {
    /// The node's id.
    pub node: NodeId,
    /// Whether the node's process is running.
    pub up: bool,
    /// The node's current term.
    pub term: Term,
    /// The candidate that the node voted for in this term, or 0 if it has not voted.
    pub vote: NodeId,
    /// The node's role.
    #[cfg_attr(feature = "serde", serde(serialize_with = "cluster::serialize::text"))]
    pub role: StateType,
    /// The last index of the node's log.
    pub last: Index,
    /// The node's commit index.
    pub commit: Index,
}

/// An event at one node.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
pub struct Record {
    /// The number of the step. Records with the same position happened together.
    pub position: usize,
    /// The virtual time in milliseconds.
    pub ms: u64,
    /// The node's id, or 0 if the event does not belong to a node.
    pub node: NodeId,
    /// The term of the node after the event.
    pub term: Term,
    /// What happened. In JSON, the fields of the event appear beside those of the record.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub what: RecordKind,
}

/// The kind of event in a record, with the fields of that kind.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(tag = "what", rename_all = "kebab-case", rename_all_fields = "camelCase")
)]
pub enum RecordKind {
    /// The node's process starts or restarts.
    Start {
        /// The commit index on the node's disk.
        commit: Index,
        /// The last log index on the node's disk.
        last: Index,
        /// The vote on the node's disk for the record's term, or 0 if there is none.
        vote: NodeId,
        /// The entries at the end of the disk's log that differ from the records so far, because
        /// the entries that replaced them in memory were not persisted.
        #[cfg_attr(
            feature = "serde",
            serde(skip_serializing_if = "Vec::is_empty", serialize_with = "write::entries")
        )]
        entries: Vec<EntryView>,
    },
    /// The node's process crashes.
    Crash,
    /// The node updates its term to the record's term.
    Term,
    /// The node changes its role.
    Role {
        /// The new role.
        #[cfg_attr(feature = "serde", serde(serialize_with = "cluster::serialize::text"))]
        role: StateType,
    },
    /// The node votes in its term.
    Vote {
        /// The node that receives the vote.
        candidate: NodeId,
    },
    /// Entries are appended to the log.
    Append {
        /// The new entries, ordered by index.
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::entries"))]
        entries: Vec<EntryView>,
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
    Apply {
        /// The index of the entry.
        index: Index,
        /// The entry's data as text. It is empty for a no-op entry.
        data: Arc<str>,
    },
    /// The node sends a message.
    Send {
        /// The message, whose id links this record to its delivery or loss.
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
    },
    /// The node receives a message.
    Receive {
        /// The message, as it was sent.
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
    },
    /// A message to the node is lost.
    Lose {
        /// The message, as it was sent.
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
        /// Why the message was lost.
        reason: LossReason,
    },
    /// The network duplicates a message that the node sent.
    Duplicate {
        /// The copy.
        #[cfg_attr(feature = "serde", serde(serialize_with = "write::message"))]
        message: MessageView,
        /// The id of the original message.
        of: MessageId,
    },
    /// The node takes a snapshot of its state machine.
    Snapshot {
        /// The last index that the snapshot covers.
        index: Index,
        /// The term of the entry at `index`.
        log_term: Term,
    },
    /// A snapshot from the leader replaces the node's log in memory.
    Restore {
        /// The last index that the snapshot covers.
        index: Index,
        /// The term of the entry at `index`.
        log_term: Term,
    },
    /// A snapshot from the leader replaces the node's state machine and the contents of its disk.
    Install {
        /// The last index that the snapshot covers.
        index: Index,
        /// The term of the entry at `index`.
        log_term: Term,
    },
    /// Entries are removed from the start of the log.
    Compact {
        /// The first removed index.
        first: Index,
        /// The last removed index.
        last: Index,
    },
    /// The node switches to a new configuration.
    Config {
        /// The index of the membership change.
        index: Index,
        /// The new voters and learners.
        #[cfg_attr(feature = "serde", serde(serialize_with = "cluster::serialize::config"))]
        config: ConfState,
    },
    /// An invariant is violated.
    Violated {
        /// The name of the invariant, from [`cluster::invariants::TABLE`].
        invariant: &'static str,
        /// A description of the state that violates the invariant.
        evidence: String,
    },
}

impl RecordKind {
    /// Returns the message that is sent, received, lost or duplicated, or `None` for other kinds.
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
    /// Removes the records of heartbeats and heartbeat responses.
    pub fn without_heartbeats(mut self) -> Self {
        let is_heartbeat = |record: &Record| {
            let message = record.what.message();
            message.is_some_and(|message| message.kind.is_heartbeat())
        };
        self.records.retain(|record| !is_heartbeat(record));
        self
    }

    /// Returns the sorted ids of all nodes in the header or in a record.
    pub fn node_ids(&self) -> Vec<NodeId> {
        let at_start = self.nodes.iter().map(|node| node.node);
        let later = self.records.iter().map(|record| record.node);
        let mut ids: Vec<_> = at_start.chain(later).filter(|node| *node != 0).collect();
        ids.sort_unstable();
        ids.dedup();
        ids
    }
}
