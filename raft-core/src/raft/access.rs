//! Public getters for a node's state, and setters for the options that can change at runtime.

use super::Raft;
use crate::config::{ProbeStrategy, ReadOnlyOption};
use crate::fixes::Fix;
use crate::log::RaftLog;
use crate::raftpb::Message;
use crate::read_only::ReadState;
use crate::ready::StateType;
#[cfg(feature = "laboratory")]
use crate::rules::Rules;
use crate::storage::Storage;
use crate::tracker::ProgressTracker;
use crate::types::{Index, NodeId, Term};

impl<S: Storage> Raft<S> {
    /// Returns the node's id.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the latest term that the node has seen.
    pub fn term(&self) -> Term {
        self.term
    }

    /// Returns the candidate that the node voted for in this term, or [`NONE`](crate::NONE).
    pub fn vote(&self) -> NodeId {
        self.vote
    }

    /// Returns the known leader, or [`NONE`](crate::NONE).
    pub fn lead(&self) -> NodeId {
        self.lead
    }

    /// Returns the node's role.
    pub fn state(&self) -> StateType {
        self.state
    }

    /// Returns the node's log.
    pub fn log(&self) -> &RaftLog<S> {
        &self.log
    }

    /// Returns the tracker, which holds the configuration, each member's `Progress` and the votes.
    pub fn trk(&self) -> &ProgressTracker {
        &self.trk
    }

    /// Returns whether this node is a learner of the active configuration.
    pub fn is_learner(&self) -> bool {
        self.is_learner
    }

    /// Returns whether this node can become leader: it is a voter and has no snapshot waiting to be
    /// persisted.
    pub fn is_promotable(&self) -> bool {
        self.promotable()
    }

    /// Returns the target of the leadership transfer in progress, or [`NONE`](crate::NONE).
    pub fn lead_transferee(&self) -> NodeId {
        self.lead_transferee
    }

    /// Returns the ticks since the node last heard from a leader or, on a leader, since the last
    /// CheckQuorum.
    pub fn election_elapsed(&self) -> u64 {
        self.election_elapsed
    }

    /// Returns the ticks since a leader's last heartbeat.
    pub fn heartbeat_elapsed(&self) -> u64 {
        self.heartbeat_elapsed
    }

    /// Returns the number of ticks without a leader after which this node starts an election.
    pub fn randomized_election_timeout(&self) -> u64 {
        self.randomized_election_timeout
    }

    /// Overrides the randomized election timeout until it is drawn again. That happens on every
    /// change of term or role, except when the node becomes a pre-candidate.
    pub fn set_randomized_election_timeout(&mut self, ticks: u64) {
        self.randomized_election_timeout = ticks;
    }

    /// Returns the configured election timeout in ticks.
    pub fn election_timeout(&self) -> u64 {
        self.election_timeout
    }

    /// Returns the configured heartbeat interval in ticks.
    pub fn heartbeat_timeout(&self) -> u64 {
        self.heartbeat_timeout
    }

    /// Returns the highest index at which an unapplied membership change might be.
    pub fn pending_conf_index(&self) -> Index {
        self.pending_conf_index
    }

    /// Returns the payload size of the uncommitted entries in a leader's log.
    pub fn uncommitted_size(&self) -> u64 {
        self.uncommitted_size
    }

    /// Returns the messages queued for the next `Ready`, in order, except for
    /// [`msgs_after_append`](Self::msgs_after_append).
    pub fn outgoing(&self) -> &[Message] {
        &self.msgs
    }

    /// Returns the queued messages that wait until the unstable state is persisted (etcd
    /// `msgsAfterAppend`): vote responses, `MsgAppResp` and
    /// [possibly](Self::delays_vote_requests) `MsgVote`.
    pub fn msgs_after_append(&self) -> &[Message] {
        &self.msgs_after_append
    }

    /// Returns whether a `MsgVote` is queued in `msgs_after_append`. Without asynchronous writes
    /// that is unnecessary, because the application sends nothing before it has persisted the
    /// `Ready`.
    pub fn delays_vote_requests(&self) -> bool {
        self.async_storage_writes && self.fixes.has(Fix::PersistBeforeCampaign)
    }

    /// Returns the highest index that the leader may commit for now, if there is a limit. It is the
    /// last but one of several membership changes that were uncommitted at the election. The limit
    /// ends when that change is applied. See [`Fix::OneUnappliedChange`].
    pub fn commit_limit(&self) -> Option<Index> {
        self.commit_limit
    }

    /// Returns the confirmed reads that the next `Ready` will contain.
    pub fn read_states(&self) -> &[ReadState] {
        &self.read_states
    }

    /// Returns the read requests that wait for the first commit of the leader's term.
    pub fn pending_read_index_messages(&self) -> &[Message] {
        &self.pending_read_index_messages
    }

    /// Returns the read requests that wait for heartbeat responses, oldest first, each with its
    /// read index (etcd `readOnly.unconfirmedReads`).
    pub fn unconfirmed_reads(
        &self,
    ) -> impl DoubleEndedIterator<Item = (&Message, Index)> + ExactSizeIterator {
        let reads = self.read_only.unconfirmed.iter();
        reads.map(|read| (&read.request, read.index))
    }

    /// Returns the number of reads that a quorum has confirmed in this term (etcd
    /// `readOnly.confirmedReads`).
    pub fn confirmed_reads(&self) -> u64 {
        self.read_only.confirmed
    }

    /// Returns the number of the latest read that each node has acknowledged (etcd
    /// `readOnly.acks`).
    pub fn read_acks(&self) -> impl Iterator<Item = (NodeId, u64)> {
        self.read_only.acks.iter().map(|(id, read)| (*id, *read))
    }

    /// Returns whether PreVote is enabled.
    pub fn has_pre_vote(&self) -> bool {
        self.pre_vote
    }

    /// Returns whether CheckQuorum is enabled.
    pub fn has_check_quorum(&self) -> bool {
        self.check_quorum
    }

    /// Returns the number of messages queued for the next `Ready`, including vote responses and
    /// `MsgAppResp`.
    pub fn pending_messages(&self) -> usize {
        self.msgs.len() + self.msgs_after_append.len()
    }

    /// Returns the enabled safety rules. Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn rules(&self) -> Rules {
        self.rules
    }

    /// Sets the enabled safety rules. Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn set_rules(&mut self, rules: Rules) {
        self.rules = rules;
        self.trk.rules = rules;
    }

    /// Sets whether the node appends a no-op entry when it becomes the leader, as etcd always does.
    /// Without that entry, a leader commits nothing and serves no reads until it has committed a
    /// proposal. Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn set_appends_no_op(&mut self, appends: bool) {
        self.appends_no_op = appends;
    }

    /// Sets whether the node has etcd's two fixes for stale reads, as it does by default. Without
    /// them, it behaves like etcd at cdfbeed: a leader whose configuration has one voter serves a
    /// read at once, even if it is not that voter or has not committed an entry in its term.
    /// Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn set_read_fixes(&mut self, on: bool) {
        self.has_read_fixes = on;
    }

    /// Sets whether the node has a fix, as it does by default. Without it, the node has etcd's bug.
    /// Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn set_fix(&mut self, fix: Fix, on: bool) {
        self.fixes.set(fix, on);
    }

    /// Sets whether [`Fix::OneUnappliedChange`] has its earlier form, to replay a run that was
    /// recorded with it. Instead of campaigning, the node then commits all but the last membership
    /// change in its log, which is unsafe unless every leader has validated them. Requires the
    /// `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn set_commits_implied_changes(&mut self, on: bool) {
        self.commits_implied_changes = on;
    }

    /// Stops returning committed entries to apply, as etcd does when `MaxSizePerMsg` and
    /// `MaxCommittedSizePerReady` are both 0. Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub fn stop_applying(&mut self) {
        self.log.stop_applying();
    }

    /// Returns the strategy for probing mismatching logs.
    pub fn probe_strategy(&self) -> ProbeStrategy {
        self.probe_strategy
    }

    /// Sets the strategy for probing mismatching logs.
    pub fn set_probe_strategy(&mut self, strategy: ProbeStrategy) {
        self.probe_strategy = strategy;
    }

    /// Enables or disables PreVote for future campaigns. A campaign in progress is not affected.
    pub fn set_pre_vote(&mut self, on: bool) {
        self.pre_vote = on;
    }

    /// Enables or disables CheckQuorum and the leader lease, starting with the next message or
    /// tick. Disabling it also switches reads to [`ReadOnlyOption::Safe`], because lease-based
    /// reads require CheckQuorum.
    pub fn set_check_quorum(&mut self, on: bool) {
        self.check_quorum = on;
        if !on {
            self.set_read_only_option(ReadOnlyOption::Safe);
        }
    }

    /// Sets how future reads are confirmed. After a switch to lease-based reads, any reads that are
    /// waiting for heartbeat responses keep waiting until the next term change drops them, which is
    /// allowed for any read.
    ///
    /// Lease-based reads require [`set_check_quorum`](Self::set_check_quorum). Without it, the
    /// option stays [`Safe`](ReadOnlyOption::Safe).
    pub fn set_read_only_option(&mut self, option: ReadOnlyOption) {
        let lease = option == ReadOnlyOption::LeaseBased && self.check_quorum;
        let option = if lease {
            ReadOnlyOption::LeaseBased
        } else {
            ReadOnlyOption::Safe
        };
        // Keep the queue and its numbering, so that responses to earlier heartbeats cannot confirm
        // later reads.
        self.read_only.option = option;
    }

    /// Returns how reads are confirmed.
    pub fn read_only_option(&self) -> ReadOnlyOption {
        self.read_only.option
    }

    /// Sets the maximum encoded size of the entries in future `MsgApp` messages. If
    /// [`max_committed_size_per_ready`](crate::Config::max_committed_size_per_ready) was derived
    /// from the previous size, it does not change.
    pub fn set_max_size_per_msg(&mut self, bytes: u64) {
        self.max_msg_size = bytes;
    }

    /// Sets the maximum number of `MsgApp` messages in flight to one follower, at least 1. The
    /// limit applies at once to members that are added, and to existing members when this node next
    /// becomes leader.
    pub fn set_max_inflight_msgs(&mut self, messages: usize) {
        self.trk.max_inflight = messages.max(1);
    }
}
