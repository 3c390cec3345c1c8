//! Views, which are plain values that describe the simulator's current state. Simulated clusters
//! and etcd test scripts produce the same views.
mod host;
mod internals;
mod places;

pub use crate::clients::Wait as RequestWait;
pub use host::{
    HostStage, HostThread, HostView, ProposalView, SnapshotView, ThreadView, WalRecordView,
};
pub(crate) use internals::index_range;
pub use internals::{
    ApplycView, Internals, MemoryStorageView, MessageFields, ReadOnlyView, ReadyView, ReplayView,
    UnstableView,
};
pub use places::{PlacesView, RunView};

use crate::event::UnknownReason;
use crate::input::{LinkSettings, MessageId, Request, RequestId};
use crate::kv::Reply;
use crate::kv::{Command, parse_plain_proposal};
use crate::observe::{describe_readable, entry_view, payload_text};
use raft_core::{
    ConfState, Index, Message, MessageType, NodeId, Payload, ProgressState, StateType, Term,
};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// The state of a node. The entries of its log come from
/// [`Cluster::entries`](crate::Cluster::entries).
#[derive(Clone, Debug, PartialEq)]
pub struct NodeView {
    /// The node id, counting from 1.
    pub id: NodeId,
    /// Whether the process is running. A crashed node shows the contents of its disk, and has no
    /// timers, leader or `Progress`.
    pub up: bool,
    /// Whether every link to and from the node is cut.
    pub isolated: bool,
    /// Whether the process is paused. It then keeps its memory but runs no ticks or stages, and
    /// arriving messages are queued.
    pub paused: bool,
    /// The role, which is follower while the node is down.
    pub role: StateType,
    /// The current term, or the persisted term while the node is down.
    pub term: Term,
    /// The node that this node voted for in `term`, or 0 if it has not voted.
    pub vote: NodeId,
    /// The leader that this node knows of, or 0 if it knows none.
    pub lead: NodeId,
    /// The bounds of the log, and the commit and applied indexes.
    pub log: LogView,
    /// The timers, which are all zero while the node is down.
    pub timers: TimersView,
    /// The `Progress` of every member including this node, in order of id. It is empty unless the
    /// node is the leader.
    pub progress: Vec<ProgressView>,
    /// The votes that the node has received as a candidate, as `(voter, granted)`.
    pub votes: Vec<(NodeId, bool)>,
    /// The state of the host: the current Ready and the disk.
    pub host: HostView,
    /// The keys and values in the state machine, sorted by key.
    pub kv: Vec<(Arc<str>, Arc<str>)>,
    /// The configuration that raft uses. For a crashed node, it is the configuration in its last
    /// snapshot.
    pub config: ConfState,
    /// Whether the node is a learner in `config`.
    pub is_learner: bool,
    /// On a leader, the highest index that may hold an unapplied membership change
    /// (`pendingConfIndex`).
    pub pending_conf_index: Index,
    /// The target of a leadership transfer in progress, or 0 if there is none.
    pub lead_transferee: NodeId,
    /// Whether the node became leader through a leadership transfer.
    pub took_over: bool,
    /// The size of a leader's uncommitted entries, in bytes.
    pub uncommitted_size: u64,
}

impl NodeView {
    /// Returns the highest index that the state machine has applied and that raft knows to be
    /// applied.
    pub fn fully_applied(&self) -> Index {
        if self.host.is_server() {
            self.log.applied.min(self.log.machine)
        } else {
            self.log.applied
        }
    }
}

/// The bounds of a log, and the commit and applied indexes. All indexes are inclusive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogView {
    /// The index and term of the last compacted entry, or `(0, 0)` if the log starts at 1.
    pub snapshot: (Index, Term),
    /// The first index that is not compacted.
    pub first: Index,
    /// The last index, which is `first - 1` if the log is empty.
    pub last: Index,
    /// The term at `last`, or 0 if the log has never had an entry.
    pub last_term: Term,
    /// The highest index known to be committed.
    pub committed: Index,
    /// The highest index that raft has passed to the host to apply.
    /// `applied <= applying <= committed` always holds.
    pub applying: Index,
    /// The highest index that the host has reported to raft as applied.
    pub applied: Index,
    /// The highest index that the state machine has applied. `applied` catches up at the next
    /// Advance. In etcd's server, `applied` can also be ahead.
    pub machine: Index,
    /// The first unstable index (`unstable.offset`), or `last + 1` if no entry is unstable.
    pub unstable_offset: Index,
}

/// The contents of raft's `Storage`. They overlap the unstable entries from the moment that the
/// host appends those until it calls Advance, and after a conflict until the host overwrites them.
#[derive(Clone, Debug, PartialEq)]
pub struct StorageView {
    /// The first index that is not compacted.
    pub first: Index,
    /// The last index, which is `first - 1` if there is no entry.
    pub last: Index,
    /// The entries that the log has replaced or truncated but `Storage` still holds, in order. A
    /// long run of them is cut off.
    pub stale: Vec<EntryView>,
}

/// How durably an entry is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Durability {
    /// The entry is only in memory and is lost in a crash.
    Unstable,
    /// The entry is written to the WAL but not fsynced, so it can be lost in a crash.
    Written,
    /// The entry is fsynced and survives a crash.
    Stored,
}

/// One entry of a log.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EntryView {
    /// The position of the entry in the log, counting from 1.
    pub index: Index,
    /// The term in which the entry was created.
    pub term: Term,
    /// How durably this node has stored the entry.
    pub durability: Durability,
    /// The data as text. It is empty for a no-op entry and for a membership change.
    pub text: Arc<str>,
    /// Whether the entry is a membership change.
    pub conf_change: bool,
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimersView {
    /// On a follower, the ticks since the last message from the leader. On a leader, the ticks
    /// since the last quorum check.
    pub election_elapsed: u64,
    /// The value of `election_elapsed` at which the node starts an election. It is picked at random
    /// whenever the role or the term changes.
    pub randomized_election_timeout: u64,
    /// On a leader, the ticks since it last sent heartbeats.
    pub heartbeat_elapsed: u64,
    /// The number of ticks between heartbeats.
    pub heartbeat_timeout: u64,
    /// The virtual time of the node's last tick in ms, or `None` while the clock is off.
    pub last_tick_ms: Option<u64>,
    /// The length of a tick, in ms.
    pub tick_ms: u64,
}

/// A leader's view of one follower (etcd's `tracker.Progress`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ProgressView {
    /// The node that this `Progress` describes, which can be the leader itself.
    pub follower: NodeId,
    /// Whether the leader is probing, replicating or sending a snapshot.
    #[serde(serialize_with = "crate::serialize::text")]
    pub state: ProgressState,
    /// The highest index known to be in the follower's log (`Match`).
    #[serde(rename = "match")]
    pub matched: Index,
    /// The index of the next entry to send (`Next`), which is greater than `matched`.
    pub next: Index,
    /// The highest commit index sent to the follower (`sentCommit`). A change of this field alone
    /// has no event.
    pub sent_commit: Index,
    /// The index of the snapshot that is being sent, or 0 if there is none.
    pub pending_snapshot: Index,
    /// Whether the leader has heard from the follower since the last quorum check.
    pub recent_active: bool,
    /// Whether the leader has paused appends to the follower (`IsPaused`).
    pub paused: bool,
    /// The appends that the follower has not acknowledged yet.
    pub inflights: InflightsView,
    /// The number of rejections from this follower in the current term, excluding stale ones.
    pub rejections: u64,
    /// Whether the follower is a learner.
    pub is_learner: bool,
}

/// The window of appends in flight to a follower in `StateReplicate`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct InflightsView {
    /// The last index of each append in flight, oldest first.
    pub slots: Vec<Index>,
    /// The maximum number of appends in flight (`MaxInflightMsgs`).
    pub limit: u64,
    /// The size of the entries in flight, in bytes.
    pub bytes: u64,
    /// Whether the window is full, so that no more entries can be sent (`Full`).
    pub full: bool,
}

/// Returns the lowercase name of a role, such as `follower`.
pub fn role_name(role: StateType) -> &'static str {
    match role {
        StateType::Follower => "follower",
        StateType::Candidate => "candidate",
        StateType::Leader => "leader",
        StateType::PreCandidate => "pre-candidate",
    }
}

/// A message in an outbox, in flight, or in an event.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MessageView {
    /// The id of the message, or 0 while it is in an outbox.
    pub id: MessageId,
    /// The message type, such as `MsgApp`.
    #[serde(rename = "type", serialize_with = "crate::serialize::text")]
    pub kind: MessageType,
    /// The node that sends the message. If it forwards the message, the `From` field in `text`
    /// names another node: the origin of a request, or the target of a leadership transfer.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's term, or 0 for a forwarded proposal.
    pub term: Term,
    /// The `Index` field. In an append, it is the index of the previous entry (`prevLogIndex`).
    pub index: Index,
    /// The `LogTerm` field. In an append, it is the term at `index` (`prevLogTerm`).
    pub log_term: Term,
    /// The `Commit` field. In an append or a heartbeat, it is the commit index that the leader
    /// announces.
    pub commit: Index,
    /// The first and last index of the entries in the message, if it has any.
    pub entries: Option<(Index, Index)>,
    /// Whether the message is a response that rejects an append or a vote request.
    pub reject: bool,
    /// In a rejected append's response, the highest index at which the logs might match
    /// (`RejectHint`).
    pub reject_hint: Index,
    /// The virtual time at which the message was sent, in ms.
    pub sent_ms: u64,
    /// The virtual time at which the message arrives, in ms. It equals `sent_ms` while the clock is
    /// off. For a held message, it is the arrival time before the hold, or `sent_ms` if there was
    /// none.
    pub due_ms: u64,
    /// Whether the message is held until it is released, delivered or dropped.
    pub held: bool,
    /// The message as etcd would print it.
    #[serde(serialize_with = "crate::serialize::text")]
    pub text: MessageText,
}

/// The data of an entry, which `Display` converts to text on demand. A client command is shown
/// without its tag.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EntryText(Payload);

impl EntryText {
    /// Wraps the data of an entry without converting it.
    pub fn new(data: Payload) -> Self {
        Self(data)
    }

    /// Returns whether the entry has no data, as is the case for a no-op entry.
    pub fn is_empty(&self) -> bool {
        self.0.as_slice().is_empty()
    }

    /// Returns the key that the entry's command works on.
    pub fn key(&self) -> Arc<str> {
        match Command::decode(self.0.as_slice()) {
            Some((_, command)) => command.key().clone(),
            None => parse_plain_proposal(self.0.as_slice()).0,
        }
    }
}

impl fmt::Display for EntryText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&payload_text(&self.0))
    }
}

impl From<&str> for EntryText {
    fn from(text: &str) -> Self {
        Self(Payload::from(text))
    }
}

/// A message, which `Display` formats on demand as etcd would print it.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageText(Arc<Message>);

impl MessageText {
    /// Wraps a message without formatting it.
    pub fn new(message: Message) -> Self {
        Self(Arc::new(message))
    }

    /// Returns the message itself.
    pub fn message(&self) -> &Message {
        &self.0
    }

    /// Returns the entries in the message, all with [`Durability::Unstable`].
    pub fn entries(&self) -> Vec<EntryView> {
        let entries = self.0.entries.iter();
        entries
            .map(|entry| entry_view(entry, Durability::Unstable))
            .collect()
    }
}

impl From<Arc<Message>> for MessageText {
    fn from(message: Arc<Message>) -> Self {
        Self(message)
    }
}

impl fmt::Display for MessageText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&describe_readable(&self.0))
    }
}

/// The state of a directed link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkView {
    /// The sending end of the link.
    pub from: NodeId,
    /// The receiving end of the link.
    pub to: NodeId,
    /// Whether the link is cut and loses all messages.
    pub cut: bool,
    /// Whether the link holds all new messages.
    pub held: bool,
    /// The inclusive range of the one-way delay, in ms.
    pub delay_ms: (u64, u64),
    /// The number of messages per 1,000 that the link loses.
    pub loss: u16,
    /// The number of messages per 1,000 that the link duplicates.
    pub duplication: u16,
    /// Whether later messages may overtake earlier ones.
    pub reorder: bool,
}

/// A network fault. [`NetworkInput::Heal`](crate::input::NetworkInput::Heal) undoes all of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NetworkFault {
    /// A link loses all messages, because it was cut directly, by a partition or by isolating a
    /// node.
    Cut {
        /// The sending end of the link.
        from: NodeId,
        /// The receiving end of the link.
        to: NodeId,
    },
    /// A link holds all new messages.
    LinkHeld {
        /// The sending end of the link.
        from: NodeId,
        /// The receiving end of the link.
        to: NodeId,
    },
    /// A message is held.
    MessageHeld {
        /// The id of the held message.
        message: MessageId,
    },
    /// Link settings differ from the initial ones.
    Rules {
        /// The link as `(from, to)`, or `None` for all links without their own settings.
        link: Option<(NodeId, NodeId)>,
        /// The current settings, with every field set.
        settings: LinkSettings,
    },
}

/// A client request, open or finished.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestView {
    /// The id of the request, which stays the same across attempts.
    pub id: RequestId,
    /// The node that received the last attempt.
    pub node: NodeId,
    /// The requested operation.
    pub request: Request,
    /// The number of attempts so far, at least 1.
    pub attempts: u32,
    /// The virtual time of the call, in ms.
    pub asked_ms: u64,
    /// The position of the call among all calls and returns, counting from 1.
    pub called: u64,
    /// The time and the outcome of the return, or `None` while the request is open.
    pub ending: Option<Ending>,
}

/// The time at which a request finished, and its outcome.
#[derive(Clone, Debug, PartialEq)]
pub struct Ending {
    /// The virtual time of the return, in ms.
    pub at_ms: u64,
    /// The position of the return among all calls and returns, counting from 1.
    pub moment: u64,
    /// The outcome that the client saw.
    pub outcome: RequestOutcome,
    /// Whether the outcome counts in [`unchecked_answers`](crate::Cluster::unchecked_answers).
    pub is_unchecked: bool,
}

/// The outcome of a request, as far as the client knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestOutcome {
    /// The client received a reply.
    Answered {
        /// The result of the request.
        reply: Reply,
        /// For a write, the index of its entry. For a read, the last index that the node had
        /// applied.
        index: Index,
        /// The newer value that a read missed, if it was stale.
        stale: Option<Stale>,
    },
    /// The request had no effect and never will.
    Failed,
    /// The request may have taken effect, may do so later, or may never do so.
    Unknown {
        /// The reason why the client gave up.
        reason: UnknownReason,
    },
}

/// The committed state that a stale read missed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Stale {
    /// The newest committed value, or `None` if the key does not exist.
    pub newest: Option<Arc<str>>,
    /// The highest committed index.
    pub committed: Index,
}
