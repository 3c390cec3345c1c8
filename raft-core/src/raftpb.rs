//! The records that nodes persist and exchange. The names are those of etcd's `raftpb` package.

use crate::types::{EntryId, Index, NodeId, Term};
use std::fmt;

mod confchange;
mod encoding;
mod entries;
mod message;
mod payload;
mod responses;
#[cfg(feature = "serde")]
mod serialized;
mod wire;

pub use confchange::{
    ConfChange, ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2,
    IntoConfChangeEntry, conf_changes_from_str, conf_changes_to_string,
};
pub use entries::Entries;
pub(crate) use entries::extend_cloned;
pub use message::{Message, MessageType, StoredVote};
pub use payload::Payload;
pub use responses::Responses;
pub use wire::DecodeError;

/// The kind of data in an entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum EntryType {
    /// Application data. It is empty in the no-op entry that a new leader appends.
    #[default]
    EntryNormal,
    /// An encoded [`ConfChange`].
    EntryConfChange,
    /// An encoded [`ConfChangeV2`]. Nil data means "leave the joint configuration".
    EntryConfChangeV2,
}

impl fmt::Display for EntryType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// One entry of the replicated log (paper, section 5.3).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Entry {
    /// The kind of data in the entry.
    pub entry_type: EntryType,
    /// Whether the type was set explicitly. Its only effect is to add two bytes to the encoded
    /// size. It is false for proposed data and for a leader's no-op entry.
    pub type_set: bool,
    /// Term of the leader that created the entry; 0 until a leader appends it.
    pub term: Term,
    /// Position in the log; 0 until a leader appends it.
    pub index: Index,
    /// The application's command, or an encoded membership change.
    pub data: Payload,
}

impl Entry {
    /// Creates an entry of application data to propose. It has no term or index yet.
    pub fn normal(data: impl Into<Payload>) -> Self {
        Self {
            data: data.into(),
            ..Self::default()
        }
    }

    /// Creates an entry whose type is set explicitly, as it is for membership changes.
    pub fn with_type(entry_type: EntryType, data: impl Into<Payload>) -> Self {
        Self {
            entry_type,
            type_set: true,
            data: data.into(),
            ..Self::default()
        }
    }

    /// Returns the entry's term and index.
    pub fn id(&self) -> EntryId {
        EntryId {
            term: self.term,
            index: self.index,
        }
    }

    /// Returns the encoded size in bytes as etcd's raft counts it (etcd `Entry.Size`). This is the
    /// size that `max_size_per_msg` and `max_committed_size_per_ready` limit.
    /// [`encode`](Self::encode) writes two more bytes if the type is not [set](Self::type_set).
    pub fn encoded_size(&self) -> u64 {
        self.encoded_size_with(self.payload_size())
    }

    /// Returns the encoded size, given the already computed payload size.
    fn encoded_size_with(&self, payload: u64) -> u64 {
        let header = if self.type_set { 2 } else { 0 };
        let data = if self.data.is_nil() {
            0
        } else {
            1 + wire::varint_len(payload) + payload
        };
        header + 1 + wire::varint_len(self.term) + 1 + wire::varint_len(self.index) + data
    }

    /// Returns the size of the data alone (etcd `payloadSize`). This is the size that
    /// `max_uncommitted_entries_size` and `max_inflight_bytes` limit.
    pub fn payload_size(&self) -> u64 {
        self.data.len() as u64
    }
}

/// Returns the sum of [`Entry::encoded_size`] over `entries` (etcd `entsSize`).
pub fn entries_size(entries: &[Entry]) -> u64 {
    entries.iter().map(Entry::encoded_size).sum()
}

/// Returns the sum of [`Entry::payload_size`] over `entries` (etcd `payloadsSize`).
pub fn payloads_size(entries: &[Entry]) -> u64 {
    entries.iter().map(Entry::payload_size).sum()
}

/// The total sizes of some entries, in bytes.
#[derive(Clone, Copy, Default)]
pub(crate) struct EntrySizes {
    /// The sum of [`Entry::encoded_size`].
    pub(crate) encoded: u64,
    /// The sum of [`Entry::payload_size`].
    pub(crate) payload: u64,
}

/// Computes [`entries_size`] and [`payloads_size`] in one pass.
pub(crate) fn entry_sizes(entries: &[Entry]) -> EntrySizes {
    entries.iter().fold(EntrySizes::default(), |total, entry| {
        let payload = entry.payload_size();
        EntrySizes {
            encoded: total.encoded + entry.encoded_size_with(payload),
            payload: total.payload + payload,
        }
    })
}

/// Returns an upper bound for [`entries_size`], given the total `payload` size. The bound is
/// cheaper than the exact sum and usually suffices to show that a limit is not exceeded.
pub(crate) fn entries_size_upper_bound(entries: &[Entry], payload: u64) -> u64 {
    /// Two bytes for the type, plus a tag and a maximal varint each for the term, the index and the
    /// data length.
    const MAX_ENTRY_OVERHEAD: u64 = 2 + 3 * (1 + 10);
    payload.saturating_add(MAX_ENTRY_OVERHEAD * entries.len() as u64)
}

/// Returns the longest prefix of at most `max_size` encoded bytes, but always includes the first
/// entry (etcd `limitSize`).
#[inline]
pub fn limit_size(entries: &[Entry], max_size: u64) -> &[Entry] {
    if max_size == u64::MAX || entries.len() <= 1 {
        entries
    } else {
        limit_size_of_many(entries, max_size)
    }
}

/// Implements [`limit_size`] for two or more entries and a finite limit.
#[inline(never)]
fn limit_size_of_many(entries: &[Entry], max_size: u64) -> &[Entry] {
    if entries_size_upper_bound(entries, payloads_size(entries)) <= max_size {
        return entries;
    }
    let mut size = 0u64;
    for (i, entry) in entries.iter().enumerate() {
        size = size.saturating_add(entry.encoded_size());
        if i > 0 && size > max_size {
            return &entries[..i];
        }
    }
    entries
}

/// The state that a node persists in addition to its log (paper, Figure 2, persistent state).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct HardState {
    /// Latest term that the node has seen.
    pub term: Term,
    /// Candidate that got this node's vote in `term`, or [`NONE`](crate::NONE).
    pub vote: NodeId,
    /// Highest index known to be committed. It is only a hint and may be stale after a crash.
    pub commit: Index,
}

impl HardState {
    /// Returns whether all fields are zero (etcd `IsEmptyHardState`).
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// A configuration as it is stored in snapshots.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ConfState {
    /// The voters; in a joint configuration, those of the incoming half.
    pub voters: Vec<NodeId>,
    /// Nodes that receive the log and do not vote.
    pub learners: Vec<NodeId>,
    /// Voters of the outgoing half; empty unless the configuration is joint.
    pub voters_outgoing: Vec<NodeId>,
    /// Voters of the outgoing half that become learners when the joint configuration is left.
    pub learners_next: Vec<NodeId>,
    /// Whether the leader leaves the joint configuration automatically.
    pub auto_leave: bool,
}

impl ConfState {
    /// Creates a configuration that has only voters.
    pub fn from_voters(voters: impl IntoIterator<Item = NodeId>) -> Self {
        Self {
            voters: voters.into_iter().collect(),
            ..Self::default()
        }
    }

    /// Returns whether both describe the same configuration, ignoring the order of ids (etcd
    /// `ConfState.Equivalent`).
    pub fn is_equivalent(&self, other: &Self) -> bool {
        let same = |a: &[NodeId], b: &[NodeId]| {
            let sorted = |ids: &[NodeId]| {
                let mut ids = ids.to_vec();
                ids.sort_unstable();
                ids
            };
            sorted(a) == sorted(b)
        };
        same(&self.voters, &other.voters)
            && same(&self.learners, &other.learners)
            && same(&self.voters_outgoing, &other.voters_outgoing)
            && same(&self.learners_next, &other.learners_next)
            && self.auto_leave == other.auto_leave
    }
}

/// The log position and configuration at which a snapshot was taken.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SnapshotMetadata {
    /// Configuration after the last entry that the snapshot includes.
    pub conf_state: ConfState,
    /// Last index that the snapshot includes; 0 for the empty snapshot.
    pub index: Index,
    /// Term of the entry at `index`.
    pub term: Term,
}

/// A copy of the state machine that replaces the log up to an index (paper, section 7).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The application's state, opaque to raft.
    pub data: Payload,
    /// The snapshot's position in the log, and the configuration at that position.
    pub metadata: SnapshotMetadata,
}

impl Snapshot {
    /// Returns whether this is the empty snapshot, whose index is 0 (etcd `IsEmptySnap`).
    pub fn is_empty(&self) -> bool {
        self.metadata.index == 0
    }

    /// Returns the term and index of the last entry that the snapshot includes.
    pub fn id(&self) -> EntryId {
        EntryId {
            term: self.metadata.term,
            index: self.metadata.index,
        }
    }
}
