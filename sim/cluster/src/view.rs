//! Views of a laboratory's current state: plain values, the same for staged hosts and for etcd's scripts.
mod host;

pub use host::{HostStage, HostThread, HostView, SnapshotView, ThreadView, WalRecordView};

use crate::event::UnknownReason;
use crate::input::{LinkSettings, MessageId, Request, RequestId};
use crate::kv::Reply;
use crate::observe::{cell_view, describe_readable, text_of};
use raft_core::{
    ConfState, Index, Message, MessageType, NodeId, Payload, ProgressState, StateType, Term,
};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;

/// A node, without the entries of its log (see `Lab::cells`).
#[derive(Clone, Debug, PartialEq)]
pub struct NodeView {
    /// From 1.
    pub id: NodeId,
    /// Whether the process runs. A crashed node shows what its disk holds, and no timers, leader or progress.
    pub up: bool,
    /// Whether every link of the node is cut.
    pub isolated: bool,
    /// Whether the process is paused: no ticks, no stages, and arriving messages wait. Its memory stays.
    pub paused: bool,
    /// Its role; Follower while it is down.
    pub role: StateType,
    pub term: Term,
    /// The node that it voted for in `term`; 0 = none.
    pub vote: NodeId,
    /// The leader that it knows; 0 = none.
    pub lead: NodeId,
    pub log: LogView,
    /// Its timers; all zero while it is down.
    pub timers: TimersView,
    /// Its Progress of every node, itself included, in order of id; empty unless it leads.
    pub progress: Vec<ProgressView>,
    /// Votes that it has counted as a candidate: (voter, granted).
    pub votes: Vec<(NodeId, bool)>,
    /// Its host: the Ready at hand and the disk.
    pub host: HostView,
    /// The key-value machine, in order of key.
    pub kv: Vec<(Arc<str>, Arc<str>)>,
    /// The configuration that its raft uses; for a crashed node that of its last snapshot.
    pub config: ConfState,
    /// Whether it is a learner of `config`.
    pub is_learner: bool,
    /// Highest index at which a membership change may wait to be applied (`pendingConfIndex`); on a leader.
    pub pending_conf_index: Index,
    /// The node that it is handing leadership over to; 0 = none.
    pub lead_transferee: NodeId,
    /// Whether it leads because the previous leader handed over.
    pub took_over: bool,
    /// Bytes of data in the uncommitted part of a leader's log.
    pub uncommitted_size: u64,
}

/// The bounds of a log. All indexes are inclusive unless named otherwise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogView {
    /// The last entry covered by the snapshot, and its term; (0, 0) when the log starts at 1.
    pub snapshot: (Index, Term),
    /// First index whose entry exists.
    pub first: Index,
    /// Last index; `first - 1` when empty.
    pub last: Index,
    pub last_term: Term,
    /// Highest index known to be committed.
    pub committed: Index,
    /// Highest index handed out for application; `applied <= applying <= committed`.
    pub applying: Index,
    /// Highest index that raft knows to be applied.
    pub applied: Index,
    /// Highest index that the key-value machine applied; `applied` follows with the next Advance.
    pub machine: Index,
    /// First index that raft holds as unstable (`unstable.offset`); `last + 1` when none is.
    pub unstable_offset: Index,
}

/// Where an entry is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Durability {
    /// In memory only: a crash loses it.
    Unstable,
    /// Written to the WAL, not fsynced: a power loss may lose it.
    Written,
    /// Fsynced: it survives a crash.
    Stored,
}

/// One entry of a log.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CellView {
    pub index: Index,
    pub term: Term,
    pub durability: Durability,
    /// Its data as text; empty for the entry that a new leader appends.
    pub text: Arc<str>,
    pub conf_change: bool,
}

/// Timers in ticks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimersView {
    /// Ticks since the last message of a leader (on a follower), or since the last quorum check (on a leader).
    pub election_elapsed: u64,
    /// Ticks at which this node campaigns; redrawn with each change of role or term.
    pub randomized_election_timeout: u64,
    /// Ticks since the last heartbeat was sent (on a leader).
    pub heartbeat_elapsed: u64,
    /// Ticks between heartbeats.
    pub heartbeat_timeout: u64,
    /// Virtual time of the node's last tick, ms; `None` when the clock is off.
    pub last_tick_ms: Option<u64>,
    /// Length of a tick, ms.
    pub tick_ms: u64,
}

/// A leader's Progress of one follower (etcd's `tracker.Progress`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ProgressView {
    pub follower: NodeId,
    #[serde(serialize_with = "crate::serialize::text")]
    pub state: ProgressState,
    /// The highest index known to be in the follower's log.
    #[serde(rename = "match")]
    pub matched: Index,
    /// The index of the next entry to send; greater than `matched`.
    pub next: Index,
    /// The highest commit index sent to it (`sentCommit`); in events 0, because its changes are not reported.
    pub sent_commit: Index,
    /// Index of the snapshot that is being sent; 0 = none.
    pub pending_snapshot: Index,
    /// Whether the leader has heard from it since the last quorum check.
    pub recent_active: bool,
    /// Whether the leader holds back appends to it (`IsPaused`).
    pub paused: bool,
    pub inflights: InflightsView,
    /// Rejections from this follower that were processed in the current term, without stale ones.
    pub rejections: u64,
    pub is_learner: bool,
}

/// The window of appends in flight in StateReplicate.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct InflightsView {
    /// The last index of each append in flight, oldest first.
    pub slots: Vec<Index>,
    /// `MaxInflightMsgs`.
    pub limit: u64,
    /// Bytes of entries in flight; 0 in events.
    pub bytes: u64,
    /// Whether no further append with entries may be sent (`Full`).
    pub full: bool,
}

/// A role in one word: `follower`.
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
    /// 0 while it waits in an outbox.
    pub id: MessageId,
    #[serde(rename = "type", serialize_with = "crate::serialize::text")]
    pub kind: MessageType,
    pub from: NodeId,
    pub to: NodeId,
    /// The sender's term; 0 for forwarded proposals.
    pub term: Term,
    /// `Index` of the message; in an append, the index before its entries.
    pub index: Index,
    /// `LogTerm` of the message; in an append, the term at `index`.
    pub log_term: Term,
    pub commit: Index,
    /// First and last index of its entries.
    pub entries: Option<(Index, Index)>,
    pub reject: bool,
    pub reject_hint: Index,
    /// Virtual time at which it was sent, ms.
    pub sent_ms: u64,
    /// Virtual time at which it arrives, ms; equal to `sent_ms` when the clock is off. Of a held message: when it would
    /// have arrived, or when it was sent.
    pub due_ms: u64,
    /// Whether it is held until it is released, delivered or dropped.
    pub held: bool,
    /// etcd's line for it; formatted on demand.
    #[serde(serialize_with = "crate::serialize::text")]
    pub text: MessageText,
}

/// The data of an entry as text, without the tag of a client's command; converted on demand.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EntryText(Payload);

impl EntryText {
    pub fn new(data: Payload) -> Self {
        Self(data)
    }

    pub fn is_empty(&self) -> bool {
        self.0.as_slice().is_empty()
    }
}

impl fmt::Display for EntryText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&text_of(&self.0))
    }
}

impl From<&str> for EntryText {
    fn from(text: &str) -> Self {
        Self(Payload::from(text))
    }
}

/// etcd's line for a message, formatted on demand.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageText(Arc<Message>);

impl MessageText {
    pub fn new(message: Message) -> Self {
        Self(Arc::new(message))
    }

    /// The entries of the message, as cells in memory.
    pub fn entries(&self) -> Vec<CellView> {
        let entries = self.0.entries.iter();
        entries
            .map(|entry| cell_view(entry, Durability::Unstable))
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
    pub from: NodeId,
    pub to: NodeId,
    /// Whether it loses all messages.
    pub cut: bool,
    /// Whether it holds all messages.
    pub held: bool,
    /// One-way delay, ms, both ends inclusive.
    pub delay_ms: (u64, u64),
    /// Messages lost, per 1,000.
    pub loss: u16,
    /// Messages duplicated, per 1,000.
    pub duplication: u16,
    /// Whether later messages may overtake earlier ones.
    pub reorder: bool,
}

/// A fault of the network; [`Input::Network(NetworkInput::Heal)`](crate::input::Input::Network(crate::input::NetworkInput::Heal)) undoes all of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NetworkFault {
    /// A directed link loses all messages: it was cut by itself, by a partition, or by isolating a node.
    Cut {
        from: NodeId,
        to: NodeId,
    },
    /// A directed link holds all messages.
    LinkHeld {
        from: NodeId,
        to: NodeId,
    },
    MessageHeld {
        message: MessageId,
    },
    /// The settings of links differ from the initial ones.
    Rules {
        /// The link, or `None` for all links without their own settings.
        link: Option<(NodeId, NodeId)>,
        /// The current settings, all of them.
        settings: LinkSettings,
    },
}

/// A client's request, open or finished.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestView {
    pub id: RequestId,
    /// The node that it was last sent to.
    pub node: NodeId,
    pub request: Request,
    /// Number of attempts, at least 1.
    pub attempts: u32,
    /// Virtual time of the call, ms.
    pub asked_ms: u64,
    /// Position of the call among all calls and returns, from 1.
    pub called: u64,
    /// How it ended; `None` while it is open.
    pub ending: Option<Ending>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Ending {
    /// Virtual time of the end, ms.
    pub at_ms: u64,
    /// Position of the return among all calls and returns, from 1.
    pub moment: u64,
    pub outcome: RequestOutcome,
}

/// The outcome of a request, as far as the client knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestOutcome {
    Answered {
        reply: Reply,
        /// A write: index of its entry. A read: the last index that the node had applied.
        index: Index,
        /// The newer value that a stale read missed.
        stale: Option<Stale>,
    },
    /// It had no effect and never will.
    Failed,
    /// It may have taken effect, may do so later, or never.
    Unknown { reason: UnknownReason },
}

/// What a stale read missed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Stale {
    /// The newest committed value; `None` when the key does not exist.
    pub newest: Option<Arc<str>>,
    /// The highest committed index.
    pub committed: Index,
}
