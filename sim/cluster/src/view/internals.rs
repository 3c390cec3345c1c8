//! Views of the state inside a node that [`NodeView`](super::NodeView) leaves out. They cost more
//! to build, so they are built for one node on request.
use super::{EntryView, HostStage};
use raft_core::{
    EntryId, HardState, Index, Message, MessageType, NodeId, ProgressTracker, ReadOnlyOption,
    ReadState, Ready, SoftState, Term,
};
use std::sync::Arc;

/// The state of a running node's raft and of the host's work on its Ready.
#[derive(Clone, Debug, PartialEq)]
pub struct Internals {
    /// The messages that the next Ready sends without waiting for a write.
    pub msgs: Vec<MessageFields>,
    /// The responses that wait until the unstable state is persisted.
    pub msgs_after_append: Vec<MessageFields>,
    /// The messages that `Advance` will step for the Ready that the host is handling.
    pub steps_on_advance: Vec<MessageFields>,
    /// The confirmed reads for the next Ready.
    pub read_states: Vec<ReadState>,
    /// The read requests that wait for the first commit of the leader's term.
    pub pending_read_index_messages: Vec<MessageFields>,
    /// The configured election timeout, in ticks.
    pub election_timeout: u64,
    /// Whether CheckQuorum is enabled.
    pub check_quorum: bool,
    /// Whether PreVote is enabled.
    pub pre_vote: bool,
    /// The configuration, the votes and every member's `Progress`.
    pub tracker: ProgressTracker,
    /// The reads that wait for heartbeat responses.
    pub read_only: ReadOnlyView,
    /// The part of the log that raft does not know to be persisted.
    pub unstable: UnstableView,
    /// The contents of `Storage`.
    pub storage: MemoryStorageView,
    /// The Ready that the host is handling or, if there is none, the one that it would get now.
    pub ready: Option<ReadyView>,
    /// Whether raft has work beyond the Ready that the host is handling (`HasReady`).
    pub has_ready: bool,
    /// The `MsgStorageAppend` messages that the append thread has not finished, oldest first.
    pub append_queue: Vec<MessageFields>,
    /// The `MsgStorageApply` messages that the apply thread has not finished, oldest first.
    pub apply_queue: Vec<MessageFields>,
    /// The work that etcd's server has handed to its apply thread.
    pub applyc: ApplycView,
    /// The state machine of an etcd test script, which concatenates the applied data. A simulated
    /// node has a key-value store instead.
    pub applied_data: Option<Arc<str>>,
}

/// The data from `applyc` that the state machine has yet to apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ApplycView {
    /// The index of the newest snapshot.
    pub snapshot: Option<Index>,
    /// The first and last index of the entries, or of those after `snapshot`.
    pub entries: Option<(Index, Index)>,
}

/// The numeric fields of a message, without its data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageFields {
    /// The message type.
    pub kind: MessageType,
    /// The `From` field: a node or a storage thread.
    pub from: NodeId,
    /// The receiver: a node or a storage thread.
    pub to: NodeId,
    /// The `Index` field.
    pub index: Index,
    /// The `LogTerm` field.
    pub log_term: Term,
    /// The `Commit` field.
    pub commit: Index,
    /// The first and last index of the entries, if the message has entries of a log.
    pub entries: Option<(Index, Index)>,
    /// The `Reject` field.
    pub reject: bool,
    /// The `RejectHint` field.
    pub reject_hint: Index,
}

impl From<&Message> for MessageFields {
    fn from(message: &Message) -> Self {
        Self {
            kind: message.msg_type,
            from: message.from,
            to: message.to,
            index: message.index,
            log_term: message.log_term,
            commit: message.commit,
            entries: index_range(&message.entries).filter(|(first, _)| *first > 0),
            reject: message.reject,
            reject_hint: message.reject_hint,
        }
    }
}

impl From<&super::MessageView> for MessageFields {
    fn from(message: &super::MessageView) -> Self {
        Self::from(&*message.text.0)
    }
}

/// Returns the first and last index of `entries`, or `None` if there are none.
pub(crate) fn index_range(entries: &[raft_core::Entry]) -> Option<(Index, Index)> {
    Some((entries.first()?.index, entries.last()?.index))
}

/// The reads that a leader is confirming (etcd's `readOnly`).
#[derive(Clone, Debug, PartialEq)]
pub struct ReadOnlyView {
    /// How reads are confirmed.
    pub option: ReadOnlyOption,
    /// The number of the latest read that each node has acknowledged.
    pub acks: Vec<(NodeId, u64)>,
    /// The sender and the read index of each unconfirmed read, oldest first. The sender is 0 for a
    /// read that the leader's own host requested.
    pub unconfirmed: Vec<(NodeId, Index)>,
    /// The number of confirmed reads.
    pub confirmed: u64,
}

/// The contents of `unstable`.
#[derive(Clone, Debug, PartialEq)]
pub struct UnstableView {
    /// The index after the last entry that a Ready has contained.
    pub offset_in_progress: Index,
    /// The last entries, in order. The first unstable index is in the node's `LogView`.
    pub last_entries: Vec<EntryView>,
    /// The position of the received snapshot, if there is one.
    pub snapshot: Option<EntryId>,
    /// Whether a Ready has contained that snapshot.
    pub snapshot_in_progress: bool,
}

/// The contents of `Storage`, as etcd's `MemoryStorage` holds them.
#[derive(Clone, Debug, PartialEq)]
pub struct MemoryStorageView {
    /// The stored HardState.
    pub hard_state: HardState,
    /// The position of the latest snapshot, which is `(0, 0)` if there is none.
    pub snapshot: EntryId,
    /// The position before the first entry, which etcd keeps in `ents[0]`.
    pub dummy: EntryId,
    /// The last entries, in order.
    pub last_entries: Vec<EntryView>,
}

/// The fields of a Ready, and how far the host has got with it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReadyView {
    /// The role and the leader, if either changed.
    pub soft_state: Option<SoftState>,
    /// The term, vote and commit index, if any of them changed.
    pub hard_state: Option<HardState>,
    /// The confirmed reads.
    pub read_states: Vec<ReadState>,
    /// The first and last index of the entries to persist.
    pub entries: Option<(Index, Index)>,
    /// The position of the snapshot to persist.
    pub snapshot: Option<EntryId>,
    /// The first and last index of the entries to apply.
    pub committed_entries: Option<(Index, Index)>,
    /// The messages to send.
    pub messages: Vec<MessageFields>,
    /// Whether the write must be fsynced.
    pub must_sync: bool,
    /// The stages that the Ready needs, in order. An etcd test script has no stages.
    pub stages: Vec<HostStage>,
    /// The number of stages that have run, which is 0 if the Ready is not taken yet.
    pub stages_done: usize,
}

impl From<&Ready> for ReadyView {
    fn from(ready: &Ready) -> Self {
        Self {
            soft_state: ready.soft_state,
            hard_state: ready.hard_state,
            read_states: ready.read_states.clone(),
            entries: index_range(&ready.entries),
            snapshot: ready.snapshot.as_ref().map(|snapshot| snapshot.id()),
            committed_entries: index_range(&ready.committed_entries),
            messages: ready.messages.iter().map(MessageFields::from).collect(),
            must_sync: ready.must_sync,
            ..Self::default()
        }
    }
}

/// The data that a restart reads from a node's disk (raftexample's `replayWAL`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplayView {
    /// The position of the newest valid snapshot, which is `(0, 0)` if there is none.
    pub snapshot: EntryId,
    /// The last fsynced HardState.
    pub hard_state: HardState,
    /// The index of the last fsynced entry, or of the snapshot if no entry follows it.
    pub last_index: Index,
    /// The commit index that the node had in memory when it crashed.
    pub committed_at_crash: Index,
}
