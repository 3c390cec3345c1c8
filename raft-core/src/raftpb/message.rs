//! The messages exchanged between nodes, and between a node and its storage threads.

use super::{Entries, HardState, Payload, Responses, Snapshot};
use crate::types::{EntryId, Index, NodeId, Term};
use std::fmt;

/// The type of a message. The names are etcd's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MessageType {
    /// Local: start an election.
    #[default]
    MsgHup,
    /// Local: the leader's heartbeat timer fired.
    MsgBeat,
    /// A proposal of entries to append. Followers forward it to the leader.
    MsgProp,
    /// AppendEntries: the entries that follow `(log_term, index)`, and the leader's commit index.
    MsgApp,
    /// Response to [`MsgApp`](Self::MsgApp) and [`MsgSnap`](Self::MsgSnap).
    MsgAppResp,
    /// RequestVote: `(log_term, index)` is the candidate's last entry.
    MsgVote,
    /// Response to [`MsgVote`](Self::MsgVote).
    MsgVoteResp,
    /// InstallSnapshot: a snapshot that replaces compacted entries. The application must
    /// [report](crate::RawNode::report_snapshot) whether it was delivered.
    MsgSnap,
    /// A heartbeat from the leader. It carries a commit index that the follower's log has reached.
    MsgHeartbeat,
    /// Response to [`MsgHeartbeat`](Self::MsgHeartbeat).
    MsgHeartbeatResp,
    /// Local: a message to the peer in `from` could not be delivered.
    MsgUnreachable,
    /// Local: sending a snapshot to the peer in `from` finished, or failed if `reject` is set.
    MsgSnapStatus,
    /// Local: the leader checks that it has heard from a quorum recently.
    MsgCheckQuorum,
    /// A request to transfer leadership to the node in `from`.
    MsgTransferLeader,
    /// The leader tells the target of a leadership transfer to campaign immediately.
    MsgTimeoutNow,
    /// A linearizable read request. Its context is the data of its only entry.
    MsgReadIndex,
    /// Response to a forwarded [`MsgReadIndex`](Self::MsgReadIndex).
    MsgReadIndexResp,
    /// A PreVote request, which asks whether the receiver would grant a vote. It does not change
    /// the receiver's state (thesis, section 9.6).
    MsgPreVote,
    /// Response to [`MsgPreVote`](Self::MsgPreVote).
    MsgPreVoteResp,
    /// To the append thread: entries, snapshot and [hard state](Message::hard_state) to persist.
    MsgStorageAppend,
    /// From the append thread: everything up to `(log_term, index)` is persisted.
    MsgStorageAppendResp,
    /// To the apply thread: committed entries to apply.
    MsgStorageApply,
    /// From the apply thread: the entries are applied.
    MsgStorageApplyResp,
    /// Local: a follower forgets its leader.
    MsgForgetLeader,
}

impl MessageType {
    /// All types, in the order of etcd's numbering.
    pub const ALL: [Self; 24] = [
        Self::MsgHup,
        Self::MsgBeat,
        Self::MsgProp,
        Self::MsgApp,
        Self::MsgAppResp,
        Self::MsgVote,
        Self::MsgVoteResp,
        Self::MsgSnap,
        Self::MsgHeartbeat,
        Self::MsgHeartbeatResp,
        Self::MsgUnreachable,
        Self::MsgSnapStatus,
        Self::MsgCheckQuorum,
        Self::MsgTransferLeader,
        Self::MsgTimeoutNow,
        Self::MsgReadIndex,
        Self::MsgReadIndexResp,
        Self::MsgPreVote,
        Self::MsgPreVoteResp,
        Self::MsgStorageAppend,
        Self::MsgStorageAppendResp,
        Self::MsgStorageApply,
        Self::MsgStorageApplyResp,
        Self::MsgForgetLeader,
    ];

    /// Returns whether the message never crosses the network (etcd `IsLocalMsg`).
    pub fn is_local(self) -> bool {
        matches!(
            self,
            Self::MsgHup
                | Self::MsgBeat
                | Self::MsgUnreachable
                | Self::MsgSnapStatus
                | Self::MsgCheckQuorum
                | Self::MsgStorageAppend
                | Self::MsgStorageAppendResp
                | Self::MsgStorageApply
                | Self::MsgStorageApplyResp
        )
    }

    /// Returns whether the message is a heartbeat or a heartbeat response.
    pub fn is_heartbeat(self) -> bool {
        matches!(self, Self::MsgHeartbeat | Self::MsgHeartbeatResp)
    }

    /// Returns whether the message is a response (etcd `IsResponseMsg`).
    pub fn is_response(self) -> bool {
        matches!(
            self,
            Self::MsgAppResp
                | Self::MsgVoteResp
                | Self::MsgHeartbeatResp
                | Self::MsgUnreachable
                | Self::MsgReadIndexResp
                | Self::MsgPreVoteResp
                | Self::MsgStorageAppendResp
                | Self::MsgStorageApplyResp
        )
    }

    /// Returns the response type for `MsgVote` or `MsgPreVote` (etcd `voteRespMsgType`).
    pub(crate) fn vote_response(self) -> Self {
        match self {
            Self::MsgVote => Self::MsgVoteResp,
            Self::MsgPreVote => Self::MsgPreVoteResp,
            other => panic!("not a vote message: {other}"),
        }
    }

    /// Returns whether the message is a vote or pre-vote request, or a response to one.
    pub(crate) fn is_vote_or_response(self) -> bool {
        use MessageType::{MsgPreVote, MsgPreVoteResp, MsgVote, MsgVoteResp};
        matches!(self, MsgVote | MsgVoteResp | MsgPreVote | MsgPreVoteResp)
    }
}

impl fmt::Display for MessageType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// The vote in a [`MsgStorageAppend`](MessageType::MsgStorageAppend). Read it with
/// [`Message::hard_state`].
///
/// The id is opaque because most of these messages carry no hard state, and their vote field is 0.
/// If an application persisted that 0, the node would forget its vote and, after a crash, could
/// vote for another candidate in the same term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct StoredVote(pub(crate) NodeId);

impl From<NodeId> for StoredVote {
    fn from(vote: NodeId) -> Self {
        Self(vote)
    }
}

/// A Raft message. [`msg_type`](Self::msg_type) determines which fields are used; the others stay
/// zero.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Message {
    /// The type of the message.
    pub msg_type: MessageType,
    /// Receiver: a node or a storage thread.
    pub to: NodeId,
    /// The sender. In some local messages, the peer that the message is about.
    pub from: NodeId,
    /// The sender's term, or 0 in a local or forwarded message. Vote requests and granted pre-votes
    /// carry the term of the election.
    pub term: Term,
    /// Term of the entry at `index`. That entry is the previous entry in a `MsgApp`, the
    /// candidate's last entry in a vote request, and the last persisted entry in a
    /// `MsgStorageAppendResp`. In a rejecting `MsgAppResp`, this is the term at `reject_hint`.
    pub log_term: Term,
    /// Index of the entry described under [`log_term`](Self::log_term). In an accepting
    /// `MsgAppResp`, the last matching index.
    pub index: Index,
    /// Entries to append or apply. In a read request, one entry that holds the context.
    pub entries: Entries,
    /// The sender's commit index. In a heartbeat, it is capped at the follower's `Match`.
    pub commit: Index,
    /// The vote to persist. Read it with [`hard_state`](Self::hard_state).
    pub vote: StoredVote,
    /// Snapshot to install or that has been installed.
    pub snapshot: Option<Box<Snapshot>>,
    /// Whether the request was rejected.
    pub reject: bool,
    /// In a rejecting `MsgAppResp`, the follower's guess at the last matching index.
    pub reject_hint: Index,
    /// Opaque bytes. They identify the vote requests of a leadership transfer, and heartbeat
    /// responses echo them to confirm reads.
    pub context: Payload,
    /// Messages that a storage thread delivers after its work is durable.
    pub responses: Responses,
}

impl Message {
    /// Creates a message to `to` whose other fields are zero.
    pub(crate) fn new(msg_type: MessageType, to: NodeId) -> Self {
        Self {
            msg_type,
            to,
            ..Self::default()
        }
    }

    /// Creates a local message, which a node steps itself. `from` is the node that it is about.
    pub(crate) fn local(msg_type: MessageType, from: NodeId) -> Self {
        Self {
            msg_type,
            from,
            ..Self::default()
        }
    }

    /// Returns `log_term` and `index` as the id of an entry.
    pub(crate) fn entry_id(&self) -> EntryId {
        EntryId {
            term: self.log_term,
            index: self.index,
        }
    }

    /// Returns the hard state to persist if this is a
    /// [`MsgStorageAppend`](MessageType::MsgStorageAppend) that changes it. `None` means that the
    /// persisted hard state stays as it is.
    pub fn hard_state(&self) -> Option<HardState> {
        let state = HardState {
            term: self.term,
            vote: self.vote.0,
            commit: self.commit,
        };
        let stores = self.msg_type == MessageType::MsgStorageAppend;
        (stores && !state.is_empty()).then_some(state)
    }

    /// Frees everything that a handled message owns, after which it can be forgotten. Most messages
    /// own nothing but entries, and checking for that is faster than dropping each field.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn release(&mut self) {
        if self.snapshot.is_some() || !self.context.is_nil() || !self.responses.is_none() {
            self.release_all();
        } else if !self.entries.is_none() {
            self.entries = Entries::default();
        }
    }

    #[cold]
    fn release_all(&mut self) {
        *self = Self::default();
    }

    /// Empties a vector of handled messages.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn release_each(messages: &mut Vec<Self>) {
        messages.iter_mut().for_each(Self::release);
        while let Some(released) = messages.pop() {
            std::mem::forget(released);
        }
    }
}
