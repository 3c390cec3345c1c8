//! Deprecated names of public items that were renamed.
#![allow(deprecated)]

use crate::recording::{CHECKED_INVARIANTS, Recording};
use crate::{ParsedTrace, Trace};
use cluster::view::{EntryView, MessageView};
use datadriven::ScriptError;
use raft_core::{Index, NodeId};
use std::ops::RangeInclusive;

#[deprecated(note = "renamed to `RecordKind`")]
pub use crate::RecordKind as What;

/// The former name of [`ParsedTrace`].
#[deprecated(note = "renamed to `ParsedTrace`")]
pub type Source = ParsedTrace;

/// The former type of the entries in a record.
#[deprecated(note = "replaced by `cluster::view::EntryView`")]
pub type TraceEntry = EntryView;

/// The former type of the message in a record.
#[deprecated(note = "replaced by `cluster::view::MessageView`")]
pub type TraceMessage = MessageView;

/// The first ten of [`CHECKED_INVARIANTS`].
#[deprecated(note = "renamed to `CHECKED_INVARIANTS`")]
pub const CHECKED: [&str; 10] = *CHECKED_INVARIANTS.first_chunk().unwrap();

impl Trace {
    /// The former name of [`node_ids`](Self::node_ids).
    #[deprecated(note = "renamed to `node_ids`")]
    pub fn ids(&self) -> Vec<NodeId> {
        self.node_ids()
    }
}

impl Recording {
    /// The former name of [`warnings`](Self::warnings).
    #[deprecated(note = "renamed to `warnings`")]
    pub fn remarks(&self) -> &[ScriptError] {
        self.warnings()
    }

    /// The former name of [`has_likely_typos`](Self::has_likely_typos).
    #[deprecated(note = "renamed to `has_likely_typos`")]
    pub fn is_doubtful(&self) -> bool {
        self.has_likely_typos()
    }

    /// The former name of [`entries`](Self::entries).
    #[deprecated(note = "renamed to `entries`")]
    pub fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        self.entries(node, range)
    }
}
