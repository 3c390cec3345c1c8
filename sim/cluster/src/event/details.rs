//! The types of event fields: reasons, stage work, violations and the state at a crash.
use raft_core::{Index, NodeId, StateType, Term, texts};
use serde::Serialize;

texts! {
    /// The reason why entries were removed from a log.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
    #[serde(rename_all = "kebab-case", rename_all_fields = "camelCase")]
    pub enum TruncateReason {
        /// The leader has an entry from a different term at `index` (Log Matching, section 5.3).
        Conflict {
            /// The leader that sent the conflicting entry.
            leader: NodeId,
            /// The first index at which the logs differ.
            index: Index,
            /// The term of the removed entry.
            old_term: Term,
            /// The term of the leader's entry.
            new_term: Term,
        } => "its entry {index} had term {old_term}, but n{leader}'s has term {new_term}";
        /// The entries were not fsynced yet when the process crashed.
        Crash => "they were not fsynced";
        /// A leader's snapshot replaced the whole log (section 7).
        Snapshot {
            /// The last index that the snapshot covers.
            index: Index,
            /// The term of the entry at `index`.
            term: Term,
        } => "the snapshot at {index}/{term} replaces them";
        /// The disk was replaced by an empty one.
        DiskLost => "the disk is lost";
        /// The trace does not record a reason.
        #[serde(rename = "untold")]
        Unrecorded => "the trace records no reason";
    }
}

texts! {
    /// The point at which a changed setting takes effect in a running process.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum SettingEffect {
        /// The setting takes effect immediately.
        Now => "immediately";
        /// The setting takes effect the next time that a node becomes leader.
        NextTerm => "from the next term";
        /// The setting takes effect the next time that the process starts.
        NextStart => "from the next restart";
    }
}

texts! {
    /// The reason why a message was lost.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum LossReason {
        /// The link was cut when the message was sent or when it was due to arrive.
        Cut => "the link is cut";
        /// The receiver was down or did not exist.
        Down => "the receiver is down";
        /// An input dropped the message.
        Dropped => "dropped manually";
        /// The receiver was paused and its inbox was full.
        QueueFull => "the receiver's queue is full";
        /// The link dropped the message at random, according to its loss rate.
        Chance => "random loss";
        /// The trace does not record what happened to the message.
        #[serde(rename = "untold")]
        Unrecorded => "the trace records no arrival";
    }
}

texts! {
    /// The reason why a proposal has to wait for `propc`.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum BlockReason {
        /// The channel is nil because the node knows no leader.
        NoLeader => "no leader";
        /// The channel is nil because the node has applied its own removal, and has seen no other
        /// leader since.
        Removed => "removed";
        /// Earlier proposals are still waiting.
        EarlierProposals => "earlier proposals";
    }
}

texts! {
    /// The reason why etcd's server ends a read that has no read index.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum AbortReason {
        /// The node has learned of a new leader.
        LeaderChanged => "leader changed";
        /// The server's own timeout has expired.
        TimedOut => "timed out";
    }
}

texts! {
    /// The reason why a client retries a request.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum RetryReason {
        /// The node dropped the request, for example during a leadership transfer.
        Dropped => "dropped";
        /// No reply arrived within the client's timeout.
        TimedOut => "timed out";
        /// The node that had the request crashed or was already down.
        Crashed => "the node crashed";
    }
}

texts! {
    /// The reason why the outcome of a request is unknown.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum UnknownReason {
        /// No reply arrived in time, or raft dropped a retry after it had accepted an earlier
        /// attempt.
        TimedOut => "timed out";
        /// The node that had the request crashed or was already down.
        Crashed => "the node crashed";
    }
}

/// The data that a host stage handled.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StageWork {
    /// The first and last index of the entries that were written, fsynced, appended or applied.
    pub entries: Option<(Index, Index)>,
    /// Whether the stage handled a HardState.
    pub hard_state: bool,
    /// The number of messages that were put into the outbox or sent.
    pub messages: usize,
    /// The last index of the snapshot that the stage handled.
    pub snapshot: Option<Index>,
    /// Whether the current Ready contains only heartbeats and heartbeat responses.
    pub heartbeats_only: bool,
}

/// A violated invariant, with the evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Violation {
    /// The name of the invariant in [`TABLE`](crate::invariants::TABLE).
    pub invariant: &'static str,
    /// The section or figure of the Raft paper that states the invariant.
    pub section: &'static str,
    /// A sentence that describes the offending state.
    pub evidence: String,
}

/// The in-memory state of a process just before it crashed, which cannot be read from the node
/// afterwards.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StateAtCrash {
    /// The role of the node.
    #[serde(serialize_with = "crate::serialize::text")]
    pub role: StateType,
    /// The current term, which might not have been persisted yet.
    pub term: Term,
    /// The node that it voted for in `term`, or 0 if it had not voted.
    pub vote: NodeId,
    /// The highest index that the node knew to be committed.
    pub commit: Index,
}
