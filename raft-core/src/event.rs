//! etcd's log messages as structured events. The `Display` form of an event is etcd's log line.

use crate::describe::{describe_conf_change, describe_conf_state};
use crate::errors::{ConfChangeError, Error};
use crate::raftpb::{ConfChangeV2, ConfState, Entry, MessageType};
use crate::ready::StateType;
use crate::tracker::{ProgressSummary, TrackerConfig};
use crate::types::{EntryId, Index, NodeId, Term};
use std::fmt;

mod level;

pub use level::LogLevel;

/// The indexes of a [`RaftLog`](crate::RaftLog) that log lines show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogSummary {
    /// Highest index known to be committed.
    pub committed: Index,
    /// Highest index applied.
    pub applied: Index,
    /// Highest index given to the application to apply.
    pub applying: Index,
    /// Index of the first unstable entry.
    pub unstable_offset: Index,
    /// Index after the last entry given to the application to persist.
    pub unstable_offset_in_progress: Index,
    /// Number of unstable entries.
    pub unstable_len: usize,
}

impl fmt::Display for LogSummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "committed={}, applied={}, applying={}, unstable.offset={}, \
             unstable.offsetInProgress={}, len(unstable.Entries)={}",
            self.committed,
            self.applied,
            self.applying,
            self.unstable_offset,
            self.unstable_offset_in_progress,
            self.unstable_len
        )
    }
}

texts! {
    /// Why a leader replaces a proposed membership change with a no-op entry.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum ConfChangeRefusal {
        /// An earlier membership change might not be applied yet.
        PossiblyUnapplied {
            /// Highest index at which an unapplied change might be.
            pending: Index,
            /// Applied index of the leader.
            applied: Index,
        } => "possible unapplied conf change at index {pending} (applied to {applied})";
        /// The configuration is joint and the change does not leave it.
        MustLeaveJointFirst => "must transition out of joint config first";
        /// The change leaves a joint configuration, but the configuration is not joint.
        NotInJoint => "not in joint state; refusing empty conf change";
    }
}

texts! {
    /// Something that a node did or observed. `Display` prints etcd's log line for it, with node
    /// ids in hexadecimal and other numbers in decimal. The `id` field is the node that logged the
    /// event.
    ///
    /// Documented fields do not appear in the log line. They record details of the node's decision.
    #[derive(Clone, Debug, PartialEq)]
    #[expect(missing_docs, reason = "fields are named and ordered as in the line")]
    #[non_exhaustive]
    pub enum RaftEvent {
        /// The node started.
        NewRaft {
            id: NodeId,
            peers: Vec<NodeId>,
            term: Term,
            commit: Index,
            applied: Index,
            last: EntryId,
        } =>
            "newRaft {id:x} [peers: [{}], term: {term}, commit: {commit}, applied: {applied}, lastindex: \
             {}, lastterm: {}]", join_hex(peers), last.index, last.term;
        /// The node became a follower, with or without a known leader.
        BecameFollower { id: NodeId, term: Term } => "{id:x} became follower at term {term}";
        /// The node became a candidate in a new term.
        BecameCandidate { id: NodeId, term: Term } => "{id:x} became candidate at term {term}";
        /// The node started a PreVote round.
        BecamePreCandidate { id: NodeId, term: Term } =>
            "{id:x} became pre-candidate at term {term}";
        /// The node won an election.
        BecameLeader { id: NodeId, term: Term } => "{id:x} became leader at term {term}";
        /// The node is starting an election.
        StartingElection { id: NodeId, term: Term } =>
            "{id:x} is starting a new election at term {term}";
        /// The node sent a vote request. `term` is the node's current term, even for a pre-vote.
        SentVoteRequest {
            id: NodeId,
            last: EntryId,
            vote_type: MessageType,
            to: NodeId,
            term: Term,
        } =>
            "{id:x} [logterm: {}, index: {}] sent {vote_type} request to {to:x} at term {term}",
            last.term, last.index;
        /// The candidate received a vote response.
        ReceivedVote { id: NodeId, response: MessageType, from: NodeId, term: Term, granted: bool } =>
            "{id:x} received {response}{} from {from:x} at term {term}",
            if *granted { "" } else { " rejection" };
        /// The candidate counted the votes received so far.
        VoteTally { id: NodeId, granted: usize, response: MessageType, rejected: usize } =>
            "{id:x} has received {granted} {response} votes and {rejected} vote rejections";
        /// A message with a higher term arrived.
        HigherTerm { id: NodeId, term: Term, msg_type: MessageType, from: NodeId, msg_term: Term } =>
            "{id:x} [term: {term}] received a {msg_type} message with higher term from {from:x} [term: {msg_term}]";
        /// A message with a lower term was ignored.
        LowerTermIgnored {
            id: NodeId,
            term: Term,
            msg_type: MessageType,
            from: NodeId,
            msg_term: Term,
        } =>
            "{id:x} [term: {term}] ignored a {msg_type} message with lower term from {from:x} [term: {msg_term}]";
        /// A write acknowledgement from an earlier term was ignored, so its entries stay unstable.
        LowerTermAppendIgnored { id: NodeId, term: Term, msg_type: MessageType, msg_term: Term } =>
            "{id:x} [term: {term}] ignored entry appends from a {msg_type} message with lower term [term: {msg_term}]";
        /// A vote request was ignored because the node heard from a leader recently.
        LeaseNotExpired { request: VoteRequest, remaining: u64 } =>
            "{}: lease is not expired (remaining ticks: {remaining})",
            request.format_decision("ignored", "from");
        /// The node granted its vote.
        CastVote(request: VoteRequest) => "{}", request.format_decision("cast", "for");
        /// The node rejected a vote request.
        RejectedVote(request: VoteRequest) => "{}", request.format_decision("rejected", "from");
        /// The node did not campaign because it is already the leader.
        IgnoredHup { id: NodeId } => "{id:x} ignoring MsgHup because already leader";
        /// The node did not campaign because it is not promotable.
        Unpromotable { id: NodeId } => "{id:x} is unpromotable and can not campaign";
        /// The node was demoted after its PreVote round began, but campaigns anyway.
        CampaignUnpromotable { id: NodeId } =>
            "{id:x} is unpromotable; campaign() should have been called";
        /// The node did not campaign because a committed membership change is not applied yet.
        CannotCampaign { id: NodeId, term: Term } =>
            "{id:x} cannot campaign at term {term} since there are still pending configuration changes to apply";
        /// The node committed a membership change because its log has a later one. Only replays of
        /// earlier runs have this line, with the `laboratory` feature.
        ImpliedCommit { id: NodeId, index: Index } =>
            "{id:x} committed the configuration change at index {index} because a later one follows it";
        /// The leader stepped down because it did not hear from a quorum.
        SteppedDown { id: NodeId } => "{id:x} stepped down to follower since quorum is not active";
        /// A proposal was dropped because a leadership transfer is in progress.
        ProposalDuringTransfer { id: NodeId, term: Term, transferee: NodeId } =>
            "{id:x} [term {term}] transfer leadership to {transferee:x} is in progress; dropping proposal";
        /// A proposal was dropped because the uncommitted entries reached their size limit.
        UncommittedLimit { id: NodeId } =>
            "{id:x} appending new entries to log would exceed uncommitted entry size limit; dropping proposal";
        /// A proposal was dropped because no leader is known.
        NoLeaderForProposal { id: NodeId, term: Term } =>
            "{id:x} no leader at term {term}; dropping proposal";
        /// A proposal was dropped because forwarding is disabled.
        NotForwarding { id: NodeId, lead: NodeId, term: Term } =>
            "{id:x} not forwarding to leader {lead:x} at term {term}; dropping proposal";
        /// A leadership transfer request was dropped because no leader is known.
        NoLeaderForTransfer { id: NodeId, term: Term } =>
            "{id:x} no leader at term {term}; dropping leader transfer msg";
        /// A read request was dropped because no leader is known.
        NoLeaderForRead { id: NodeId, term: Term } =>
            "{id:x} no leader at term {term}; dropping index reading msg";
        /// A proposed membership change was replaced with a no-op entry.
        IgnoringConfChange(ignored: Box<IgnoredConfChange>) =>
            "{:x} ignoring conf change {} at config {}: {}",
            ignored.id, describe_conf_change(&ignored.change), ignored.config, ignored.reason;
        /// A new configuration took effect.
        SwitchedConfig { id: NodeId, config: Box<TrackerConfig> } =>
            "{id:x} switched to configuration {config}";
        /// The leader proposed to leave the joint configuration.
        AutoLeave { config: Box<TrackerConfig> } =>
            "initiating automatic transition out of joint configuration {config}";
        /// The leader's proposal to leave the joint configuration was dropped.
        AutoLeaveFailed { config: Box<TrackerConfig>, error: Error } =>
            "not initiating automatic transition out of joint configuration {config}: {error}";
        /// A committed membership change cannot be applied. etcd panics here.
        InvalidConfChange { id: NodeId, error: ConfChangeError } =>
            "{id:x} cannot apply a committed configuration change: {error}";
        /// The leader ignored a message because its sender is not a member.
        NoProgress { id: NodeId, from: NodeId } => "{id:x} no progress available for {from:x}";
        /// The leader received a rejection of a `MsgApp`.
        AppendRejected {
            id: NodeId,
            hint: EntryId,
            from: NodeId,
            index: Index,
            /// The index at which the leader's search for the last matching entry ended.
            search: Index,
            /// The follower's `Next` before the rejection.
            next_before: Index,
            /// The follower's `Next` after the rejection; unchanged if the rejection is stale.
            next_after: Index,
            /// Whether the rejection was ignored because it is outdated or was already handled.
            stale: bool,
        } =>
            "{id:x} received MsgAppResp(rejected, hint: (index {}, term {})) from {from:x} for index {index}",
            hint.index, hint.term;
        /// The leader lowered a follower's `Next` after a rejection.
        DecreasedProgress { id: NodeId, peer: NodeId, progress: ProgressSummary } =>
            "{id:x} decreased progress of {peer:x} to [{progress}]";
        /// The follower rejected a `MsgApp` because its log does not match. If it has no entry at
        /// the previous index, `local_term` is `None` and the log line shows 0.
        RejectedAppend {
            id: NodeId,
            local_term: Option<Term>,
            prev: EntryId,
            from: NodeId,
            /// The hint in the rejection: the last entry at which the logs might match.
            hint: EntryId,
        } =>
            "{id:x} [logterm: {}, index: {}] rejected MsgApp [logterm: {}, index: {}] from {from:x}",
            local_term.unwrap_or(0), prev.index, prev.term, prev.index;
        /// The leader did not send a snapshot because the peer is not recently active.
        SnapshotToInactive { to: NodeId } =>
            "ignore sending snapshot to {to:x} since it is not recently active";
        /// The leader did not send a snapshot because the application has none ready.
        SnapshotUnavailable { id: NodeId, to: NodeId } =>
            "{id:x} failed to send snapshot to {to:x} because snapshot is temporarily unavailable";
        /// The leader sent a snapshot.
        SentSnapshot {
            id: NodeId,
            first_index: Index,
            commit: Index,
            snapshot: EntryId,
            to: NodeId,
            progress: ProgressSummary,
        } =>
            "{id:x} [firstindex: {first_index}, commit: {commit}] sent snapshot[index: {}, term: {}] to \
             {to:x} [{progress}]", snapshot.index, snapshot.term;
        /// The leader paused replication to a follower until its snapshot is delivered.
        PausedReplication { id: NodeId, to: NodeId, progress: ProgressSummary } =>
            "{id:x} paused sending replication messages to {to:x} [{progress}]";
        /// A follower no longer needs a snapshot, so replication from the log resumed.
        RecoveredFromSnapshot { id: NodeId, to: NodeId, progress: ProgressSummary } =>
            "{id:x} recovered from needing snapshot, resumed sending replication messages to {to:x} [{progress}]";
        /// The application reported whether a snapshot was delivered.
        SnapshotReported { id: NodeId, succeeded: bool, to: NodeId, progress: ProgressSummary } =>
            "{id:x} snapshot {}, resumed sending replication messages to {to:x} [{progress}]",
            if *succeeded { "succeeded" } else { "failed" };
        /// The application reported a peer as unreachable.
        Unreachable { id: NodeId, to: NodeId, progress: ProgressSummary } =>
            "{id:x} failed to send message to {to:x} because it is unreachable [{progress}]";
        /// A leadership transfer was ignored because its target is a learner.
        TransferToLearner { id: NodeId } => "{id:x} is learner. Ignored transferring leadership";
        /// A leadership transfer was ignored because its target is already the leader.
        TransferToSelf { id: NodeId } =>
            "{id:x} is already leader. Ignored transferring leadership to self";
        /// A leadership transfer was ignored because one to the same target is in progress.
        TransferInProgress { id: NodeId, term: Term, to: NodeId } =>
            "{id:x} [term {term}] transfer leadership to {to:x} is in progress, ignores request to same node {to:x}";
        /// A leadership transfer was aborted in favour of a new one.
        TransferAborted { id: NodeId, term: Term, to: NodeId } =>
            "{id:x} [term {term}] abort previous transferring leadership to {to:x}";
        /// A leadership transfer started.
        TransferStarted { id: NodeId, term: Term, to: NodeId } =>
            "{id:x} [term {term}] starts to transfer leadership to {to:x}";
        /// The transfer target was already up to date, so the leader sent `MsgTimeoutNow`.
        TimeoutNowSent { id: NodeId, to: NodeId } =>
            "{id:x} sends MsgTimeoutNow to {to:x} immediately as {to:x} already has up-to-date log";
        /// The transfer target caught up, so the leader sent `MsgTimeoutNow`.
        TimeoutNowAfterAppend { id: NodeId, to: NodeId } =>
            "{id:x} sent MsgTimeoutNow to {to:x} after received MsgAppResp";
        /// The follower received `MsgTimeoutNow` and starts an election.
        TimeoutNowReceived { id: NodeId, term: Term, from: NodeId } =>
            "{id:x} [term {term}] received MsgTimeoutNow from {from:x} and starts an election to get leadership.";
        /// The node ignored `MsgTimeoutNow` because it is already campaigning.
        TimeoutNowIgnored { id: NodeId, term: Term, state: StateType, from: NodeId } =>
            "{id:x} [term {term} state {state}] ignored MsgTimeoutNow from {from:x}";
        /// The follower forgot its leader.
        ForgettingLeader { id: NodeId, lead: NodeId, term: Term } =>
            "{id:x} forgetting leader {lead:x} at term {term}";
        /// The follower ignored `MsgForgetLeader` because lease-based reads depend on its lease.
        ForgetLeaderRefused => "ignoring MsgForgetLeader due to ReadOnlyLeaseBased";
        /// Pending reads were about to be released before the first commit of the term.
        ReadReleasedTooEarly =>
            "pending MsgReadIndex should be released only after first commit in current term";
        /// A `MsgReadIndexResp` did not have exactly one entry.
        InvalidReadIndexResp { id: NodeId, from: NodeId, entries: usize } =>
            "{id:x} invalid format of MsgReadIndexResp from {from:x}, entries count: {entries}";
        /// An entry from the leader conflicts with an entry in the follower's log.
        FoundConflict { index: Index, existing_term: Term, conflicting_term: Term } =>
            "found conflict at index {index} [existing term: {existing_term}, conflicting term: {conflicting_term}]";
        /// All unstable entries were replaced, and so were any persisted entries from `from` on.
        ReplacedUnstable {
            from: Index,
            /// The previous `unstable.offset`. Storage keeps the entries before it until the next
            /// `Ready` is persisted.
            offset: Index,
            /// The unstable entries that were removed.
            removed: Vec<Entry>,
        } => "replace the unstable entries from index {from}";
        /// The unstable entries were truncated.
        TruncatedUnstable {
            before: Index,
            /// The entries that were removed.
            removed: Vec<Entry>,
        } => "truncate the unstable entries before index {before}";
        /// A write acknowledgement was ignored because its entry is no longer in `unstable`.
        StableEntryMissing { index: Index } =>
            "entry at index {index} missing from unstable log; ignoring";
        /// A write acknowledgement was ignored because an unstable snapshot covers its entry.
        StableMatchedSnapshot { index: Index } =>
            "entry at index {index} matched unstable snapshot; ignoring";
        /// A write acknowledgement was ignored because its entry has since been replaced.
        StableMismatched { acked: EntryId, unstable_term: Term } =>
            "entry at (index,term)=({},{}) mismatched with entry at ({},{unstable_term}) in unstable log; ignoring",
            acked.index, acked.term, acked.index;
        /// The log is being replaced with a snapshot.
        StartsRestore {
            log: LogSummary,
            snapshot: EntryId,
            /// The log's previous first index. Storage keeps its entries until the next `Ready` is
            /// persisted.
            first_index: Index,
            /// The unstable entries that were removed.
            removed: Vec<Entry>,
        } =>
            "log [{log}] starts to restore snapshot [index: {}, term: {}]",
            snapshot.index, snapshot.term;
        /// The log and the configuration were restored from a snapshot.
        Restored { id: NodeId, commit: Index, last: EntryId, snapshot: EntryId } =>
            "{id:x} [commit: {commit}, lastindex: {}, lastterm: {}] restored snapshot [index: {}, term: {}]",
            last.index, last.term, snapshot.index, snapshot.term;
        /// The log already contains the snapshot's last entry, so only the commit index advanced.
        FastForwarded { id: NodeId, commit: Index, last: EntryId, snapshot: EntryId } =>
            "{id:x} [commit: {commit}, lastindex: {}, lastterm: {}] fast-forwarded commit to snapshot \
             [index: {}, term: {}]", last.index, last.term, snapshot.index, snapshot.term;
        /// The follower accepted a snapshot.
        RestoredSnapshot { id: NodeId, commit: Index, snapshot: EntryId } =>
            "{id:x} [commit: {commit}] restored snapshot [index: {}, term: {}]",
            snapshot.index, snapshot.term;
        /// The follower did not restore a snapshot that it received.
        IgnoredSnapshot { id: NodeId, commit: Index, snapshot: EntryId } =>
            "{id:x} [commit: {commit}] ignored snapshot [index: {}, term: {}]",
            snapshot.index, snapshot.term;
        /// A snapshot was ignored because its configuration does not include this node.
        NotInConfState { id: NodeId, conf_state: Box<ConfState> } =>
            "{id:x} attempted to restore snapshot but it is not in the ConfState {}; should never happen",
            describe_conf_state(conf_state);
        /// The node rejected a message that no correct node sends. etcd panics on most of these.
        MalformedMessage(error: Box<Error>) =>
            "{}", error.panic().unwrap_or_else(|| error.to_string());
    }
}

/// A vote request, together with the state of the node that received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteRequest {
    /// The receiver.
    pub id: NodeId,
    /// The receiver's last entry.
    pub last: EntryId,
    /// The receiver's vote before this request.
    pub vote: NodeId,
    /// `MsgVote` or `MsgPreVote`.
    pub msg_type: MessageType,
    /// The candidate.
    pub from: NodeId,
    /// The candidate's last entry.
    pub candidate_last: EntryId,
    /// The receiver's term.
    pub term: Term,
}

impl VoteRequest {
    /// Formats etcd's log line for the decision, such as `.. cast MsgVote for ..`.
    fn format_decision(&self, verb: &str, preposition: &str) -> String {
        let (id, vote, from) = (self.id, self.vote, self.from);
        let (last, candidate_last) = (self.last, self.candidate_last);
        format!(
            "{id:x} [logterm: {}, index: {}, vote: {vote:x}] {verb} {} {preposition} {from:x} \
             [logterm: {}, index: {}] at term {}",
            last.term,
            last.index,
            self.msg_type,
            candidate_last.term,
            candidate_last.index,
            self.term
        )
    }
}

/// Formats ids in hexadecimal, separated by commas.
fn join_hex(ids: &[NodeId]) -> String {
    let ids: Vec<_> = ids.iter().map(|id| format!("{id:x}")).collect();
    ids.join(",")
}

/// A proposed membership change that the leader replaced with a no-op entry.
#[derive(Clone, Debug, PartialEq)]
pub struct IgnoredConfChange {
    /// The leader.
    pub id: NodeId,
    /// The change. A V1 change is converted to V2.
    pub change: ConfChangeV2,
    /// The active configuration.
    pub config: TrackerConfig,
    /// Why the change was ignored.
    pub reason: ConfChangeRefusal,
}

/// Buffers events until the application takes them.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct EventLog {
    events: Vec<RaftEvent>,
    /// Maximum number of buffered events. Further events are dropped.
    limit: usize,
}

/// The number of events that are kept if the application has not asked for all of them. It is small
/// because the application might never take them.
const DEFAULT_EVENT_LIMIT: usize = 100;

impl Default for EventLog {
    fn default() -> Self {
        Self {
            events: Vec::new(),
            limit: DEFAULT_EVENT_LIMIT,
        }
    }
}

impl EventLog {
    /// Buffers `event`, or drops it if the buffer is at its limit.
    pub(crate) fn push(&mut self, event: RaftEvent) {
        if self.events.len() < self.limit {
            self.events.push(event);
        }
    }

    pub(crate) fn take(&mut self) -> Vec<RaftEvent> {
        std::mem::take(&mut self.events)
    }

    /// Keeps all events if `on` is true. Otherwise discards the buffered events and keeps no more.
    pub(crate) fn set_recording(&mut self, on: bool) {
        self.limit = if on { usize::MAX } else { 0 };
        self.events.truncate(self.limit);
    }
}
