//! The Raft state machine of one node: its fields, timers and role changes. The submodules handle
//! messages.

use crate::confchange;
use crate::config::{Config, ProbeStrategy};
use crate::errors::{ConfigError, Malformed};
use crate::event::{EventLog, RaftEvent};
use crate::fixes::Fixes;
use crate::log::RaftLog;
use crate::prng::Prng;
use crate::raftpb::MessageType::{
    MsgAppResp, MsgBeat, MsgCheckQuorum, MsgHup, MsgPreVoteResp, MsgProp, MsgReadIndex, MsgVote,
    MsgVoteResp,
};
use crate::raftpb::{Entry, HardState, Message, MessageType};
use crate::read_only::{ReadOnly, ReadState};
use crate::ready::{SoftState, StateType};
use crate::rules::Rules;
use crate::storage::{InitialState, Storage};
use crate::tracker::{Progress, ProgressTracker};
use crate::types::{Index, NONE, NodeId, Term};

mod access;
mod election;
mod membership;
mod outdated_config;
mod proposal;
mod reads;
mod replication;
mod snapshot;
mod step;
mod step_candidate;
mod step_follower;
mod step_leader;
mod storage_reports;
mod transfer;
mod validate;

pub(crate) use election::CampaignType;
pub(crate) use validate::StepError;
#[cfg(feature = "calls")]
pub(crate) use validate::StepErrorKind;

/// The Raft state machine of one node (etcd `raft`). [`RawNode`](crate::RawNode) drives it.
#[derive(Clone, Debug, PartialEq)]
pub struct Raft<S> {
    pub(crate) id: NodeId,
    /// Latest term seen.
    pub(crate) term: Term,
    /// Candidate voted for in `term`.
    pub(crate) vote: NodeId,
    /// Confirmed reads to include in the next `Ready`.
    pub(crate) read_states: Vec<ReadState>,
    pub(crate) log: RaftLog<S>,
    max_msg_size: u64,
    max_uncommitted_size: u64,
    /// The configuration, the `Progress` of each member, and the votes of the current election.
    pub(crate) trk: ProgressTracker,
    pub(crate) state: StateType,
    /// Whether this node is a learner of the active configuration.
    is_learner: bool,
    /// Messages to other nodes that can be sent without waiting for a write.
    pub(crate) msgs: Vec<Message>,
    /// Vote responses and `MsgAppResp` messages, including those to this node itself, and with
    /// asynchronous writes `MsgVote`. They must not be delivered until all unstable state is
    /// persisted.
    pub(crate) msgs_after_append: Vec<Message>,
    /// The known leader, or [`NONE`].
    pub(crate) lead: NodeId,
    /// Target of the leadership transfer in progress, or [`NONE`].
    pub(crate) lead_transferee: NodeId,
    /// Highest index at which an unapplied membership change might be. The leader accepts another
    /// change only after this index is applied.
    pending_conf_index: Index,
    /// Highest index that a new leader may commit before it has applied that entry.
    commit_limit: Option<Index>,
    disable_conf_change_validation: bool,
    /// Payload size of the uncommitted entries in a leader's log. It may be an underestimate.
    uncommitted_size: u64,
    read_only: ReadOnly,
    /// Ticks since the node last heard from a leader; on a leader, ticks since the last
    /// CheckQuorum.
    election_elapsed: u64,
    /// Ticks since a leader's last heartbeat.
    heartbeat_elapsed: u64,
    check_quorum: bool,
    pre_vote: bool,
    heartbeat_timeout: u64,
    election_timeout: u64,
    /// The actual election timeout, drawn from `election_timeout..2 * election_timeout` at every
    /// reset.
    randomized_election_timeout: u64,
    disable_proposal_forwarding: bool,
    step_down_on_removal: bool,
    probe_strategy: ProbeStrategy,
    pub(crate) rules: Rules,
    /// Whether a new leader appends a no-op entry. Only the `laboratory` feature can clear it.
    appends_no_op: bool,
    /// Whether etcd's two fixes for stale reads apply. Only the `laboratory` feature can clear it.
    has_read_fixes: bool,
    fixes: Fixes,
    /// Whether [`Fix::OneUnappliedChange`](crate::Fix) has its earlier, unsafe form. Only the
    /// `laboratory` feature can set it.
    commits_implied_changes: bool,
    pub(crate) async_storage_writes: bool,
    prng: Prng,
    /// Reads that wait for the first commit of the leader's term.
    pending_read_index_messages: Vec<Message>,
    pub(crate) events: EventLog,
}

impl<S: Storage> Raft<S> {
    /// Creates a follower from the persisted state (etcd `newRaft`).
    #[cfg_attr(feature = "calls", traced(etcd = newRaft))]
    pub(crate) fn new(
        config: &Config,
        storage: S,
        initial: InitialState,
    ) -> Result<Self, ConfigError> {
        config.validate()?;
        let size = config.effective_max_committed_size();
        let log = RaftLog::new(storage, size)?;
        let last = log.last_entry_id();
        let mut r = Self::with_options(config, log);
        let cs = &initial.conf_state;
        let change = confchange::restore(&r.trk, last.index, cs);
        let (cfg, trk) = change.map_err(ConfigError::ConfState)?;
        r.switch_to_config(cfg, trk);
        r.load_state(initial.hard_state)?;
        r.load_applied(initial.applied)?;
        r.become_follower(r.term, NONE);
        r.events.push(RaftEvent::NewRaft {
            id: r.id,
            peers: r.trk.voter_nodes(),
            term: r.term,
            commit: r.log.committed,
            applied: r.log.applied,
            last,
        });
        Ok(r)
    }

    /// Creates a node in term 0 that has its options and its log, but no configuration yet.
    fn with_options(config: &Config, log: RaftLog<S>) -> Self {
        let mut events = EventLog::default();
        if config.record_events {
            events.set_recording(true);
        }
        Self {
            id: config.id,
            term: 0,
            vote: NONE,
            read_states: Vec::new(),
            log,
            max_msg_size: config.max_size_per_msg,
            max_uncommitted_size: config.effective_max_uncommitted_size(),
            trk: ProgressTracker {
                rules: config.rules(),
                ..ProgressTracker::new(config.max_inflight_msgs, config.max_inflight_bytes)
            },
            state: StateType::Follower,
            is_learner: false,
            msgs: Vec::new(),
            msgs_after_append: Vec::new(),
            lead: NONE,
            lead_transferee: NONE,
            pending_conf_index: 0,
            commit_limit: None,
            disable_conf_change_validation: config.disable_conf_change_validation,
            uncommitted_size: 0,
            read_only: ReadOnly::new(config.read_only_option),
            election_elapsed: 0,
            heartbeat_elapsed: 0,
            check_quorum: config.check_quorum,
            pre_vote: config.pre_vote,
            heartbeat_timeout: config.heartbeat_tick,
            election_timeout: config.election_tick,
            randomized_election_timeout: 0,
            disable_proposal_forwarding: config.disable_proposal_forwarding,
            step_down_on_removal: config.step_down_on_removal,
            probe_strategy: config.probe_strategy,
            rules: config.rules(),
            appends_no_op: true,
            has_read_fixes: true,
            fixes: Fixes::default(),
            commits_implied_changes: false,
            async_storage_writes: config.async_storage_writes,
            prng: Prng::new(config.election_seed, config.id),
            pending_read_index_messages: Vec::new(),
            events,
        }
    }

    /// Restores the term, vote and commit index from the persisted hard state (etcd `loadState`).
    #[cfg_attr(feature = "calls", traced(etcd = loadState))]
    fn load_state(&mut self, state: HardState) -> Result<(), ConfigError> {
        let (commit, last) = (state.commit, self.log.last_index());
        if commit > last {
            return Err(ConfigError::CommitOutOfRange { commit, last });
        }
        self.log.committed = commit.max(self.log.committed);
        self.term = state.term;
        self.vote = state.vote;
        Ok(())
    }

    /// Restores the applied index. An applied entry is committed, so this also raises the commit
    /// index if necessary: the commit index is not synced and can be lost in a crash. etcd panics
    /// in that case.
    fn load_applied(&mut self, applied: Index) -> Result<(), ConfigError> {
        let (first, last) = (self.log.applied, self.log.last_index());
        if !(first..=last).contains(&applied) {
            return Err(ConfigError::AppliedOutOfRange {
                applied,
                first,
                last,
            });
        }
        self.log.committed = applied.max(self.log.committed);
        self.log.applied_to(applied, 0);
        Ok(())
    }

    pub(crate) fn soft_state(&self) -> SoftState {
        SoftState {
            lead: self.lead,
            state: self.state,
        }
    }

    pub(crate) fn hard_state(&self) -> HardState {
        HardState {
            term: self.term,
            vote: self.vote,
            commit: self.log.committed,
        }
    }

    /// Fills in the sender and term of a message and queues it (etcd `send`). Vote responses and
    /// `MsgAppResp`, including rejections, wait until the unstable state is persisted, and so does
    /// `MsgVote`. All other messages go out with the next `Ready`.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    #[cfg_attr(feature = "calls", traced(etcd = send))]
    pub(crate) fn send(&mut self, mut m: Message) {
        let msg_type = m.msg_type;
        if m.from == NONE {
            m.from = self.id;
        }
        if msg_type.is_vote_or_response() {
            // The caller sets the term of the election.
            assert!(m.term != 0, "{msg_type} needs a term");
        } else {
            assert!(m.term == 0, "{msg_type} has a term");
            // Forwarded requests count as local messages.
            if !matches!(msg_type, MsgProp | MsgReadIndex) {
                m.term = self.term;
            }
        }
        match msg_type {
            // These responses must wait for the write.
            MsgAppResp | MsgVoteResp | MsgPreVoteResp => {
                self.msgs_after_append.push(m);
            }
            // etcd sends it at once, which is its bug 551.
            MsgVote if self.delays_vote_requests() => {
                self.msgs_after_append.push(m);
            }
            _ => {
                assert!(m.to != self.id, "{msg_type} to self");
                self.msgs.push(m);
            }
        }
    }

    /// Forwards a message to the leader, keeping its original sender.
    fn forward_to_leader(&mut self, m: &mut Message) -> Result<(), Malformed> {
        if self.lead == self.id {
            return Err(Malformed::LeaderIsSelf);
        }
        self.send(Message {
            to: self.lead,
            term: 0,
            ..std::mem::take(m)
        });
        Ok(())
    }

    /// Moves to `term` and resets the leader, timers, votes, `Progress`, unconfirmed reads,
    /// `pending_conf_index` and uncommitted size (etcd `reset`). Also aborts any leadership
    /// transfer and picks a new randomized election timeout. The node's own vote is cleared only if
    /// the term changes.
    #[cfg_attr(feature = "calls", traced(etcd = reset))]
    fn reset(&mut self, term: Term) {
        if self.term != term {
            self.term = term;
            self.vote = NONE;
        }
        self.lead = NONE;
        self.election_elapsed = 0;
        self.heartbeat_elapsed = 0;
        let timeout = self.election_timeout;
        let jitter = self.prng.below(timeout);
        self.randomized_election_timeout = timeout + jitter;
        self.abort_leader_transfer();
        self.trk.reset_votes();
        // Probing of every member starts at the end of the log.
        let next = self.log.last_index() + 1;
        let inflights = self.trk.new_inflights();
        for (id, pr) in self.trk.progress.iter_mut() {
            *pr = Progress {
                matched: 0,
                next,
                inflights: inflights.clone(),
                is_learner: pr.is_learner,
                ..Progress::default()
            };
            if id == self.id {
                pr.matched = next - 1;
            }
        }
        self.pending_conf_index = 0;
        self.commit_limit = None;
        self.uncommitted_size = 0;
        self.read_only = ReadOnly::new(self.read_only.option);
    }

    /// Becomes a follower of `lead` in `term`. `lead` is [`NONE`] if no leader is known (etcd
    /// `becomeFollower`).
    #[cfg_attr(feature = "calls", traced(etcd = becomeFollower))]
    pub(crate) fn become_follower(&mut self, term: Term, lead: NodeId) {
        self.reset(term);
        self.lead = lead;
        self.state = StateType::Follower;
        self.events.push(RaftEvent::BecameFollower {
            id: self.id,
            term: self.term,
        });
    }

    /// Becomes a candidate: increments the term and votes for itself (paper, section 5.2; etcd
    /// `becomeCandidate`).
    #[cfg_attr(feature = "calls", traced(etcd = becomeCandidate))]
    pub(crate) fn become_candidate(&mut self) {
        assert!(
            self.state != StateType::Leader,
            "invalid transition [leader -> candidate]"
        );
        self.reset(self.term.saturating_add(1));
        self.vote = self.id;
        self.state = StateType::Candidate;
        self.events.push(RaftEvent::BecameCandidate {
            id: self.id,
            term: self.term,
        });
    }

    /// Becomes a pre-candidate, forgetting the leader and the votes received so far. The term, the
    /// node's own vote and the timers are unchanged (thesis, section 9.6; etcd
    /// `becomePreCandidate`).
    #[cfg_attr(feature = "calls", traced(etcd = becomePreCandidate))]
    pub(crate) fn become_pre_candidate(&mut self) {
        assert!(
            self.state != StateType::Leader,
            "invalid transition [leader -> pre-candidate]"
        );
        self.trk.reset_votes();
        self.lead = NONE;
        self.state = StateType::PreCandidate;
        self.events.push(RaftEvent::BecamePreCandidate {
            id: self.id,
            term: self.term,
        });
    }

    /// Becomes the leader and appends a no-op entry. Committing that entry also commits the entries
    /// of earlier terms (paper, sections 5.4.2 and 8; etcd `becomeLeader`).
    #[cfg_attr(feature = "calls", traced(etcd = becomeLeader))]
    pub(crate) fn become_leader(&mut self) {
        assert!(
            self.state != StateType::Follower,
            "invalid transition [follower -> leader]"
        );
        self.reset(self.term);
        self.lead = self.id;
        self.state = StateType::Leader;
        if let Some(pr) = self.trk.progress.get_mut(self.id) {
            pr.become_replicate();
            pr.recent_active = true;
        }
        // The tail of the log might contain a membership
        // change. Waiting until the whole log is applied is
        // cheaper than scanning it.
        self.pending_conf_index = self.log.last_index();
        self.set_commit_limit();
        if self.appends_no_op {
            let empty_ent = Entry::default();
            let accepted = self.append_entry(&mut [empty_ent]);
            assert!(accepted, "the no-op entry was dropped");
        }
        self.events.push(RaftEvent::BecameLeader {
            id: self.id,
            term: self.term,
        });
    }

    /// Advances the node's timers by one tick. An expired timer steps a local message (etcd
    /// `tick`).
    pub(crate) fn tick(&mut self) {
        match self.state {
            StateType::Leader => self.tick_heartbeat(),
            _ => self.tick_election(),
        }
    }

    /// Ticks a follower or candidate, which campaigns when its election timer expires (etcd
    /// `tickElection`).
    #[cfg_attr(feature = "calls", traced(etcd = tickElection))]
    fn tick_election(&mut self) {
        self.election_elapsed += 1;
        let timeout = self.randomized_election_timeout;
        if self.election_elapsed >= timeout && self.promotable() {
            self.election_elapsed = 0;
            self.step_local(MsgHup);
        }
    }

    /// Ticks a leader (etcd `tickHeartbeat`). Every election timeout, it runs CheckQuorum if
    /// enabled and aborts any leadership transfer. Every heartbeat timeout, it sends heartbeats.
    #[cfg_attr(feature = "calls", traced(etcd = tickHeartbeat))]
    fn tick_heartbeat(&mut self) {
        self.heartbeat_elapsed += 1;
        self.election_elapsed += 1;
        if self.election_elapsed >= self.election_timeout {
            self.election_elapsed = 0;
            if self.check_quorum {
                self.step_local(MsgCheckQuorum);
            }
            // A transfer has one election timeout to finish.
            if self.lead_transferee != NONE {
                self.abort_leader_transfer();
            }
        }
        if self.state != StateType::Leader {
            return;
        }
        if self.heartbeat_elapsed >= self.heartbeat_timeout {
            self.heartbeat_elapsed = 0;
            self.step_local(MsgBeat);
        }
    }

    /// Steps the message of an expired timer, which cannot fail.
    fn step_local(&mut self, msg_type: MessageType) {
        let stepped = self.step(&mut Message::local(msg_type, self.id));
        debug_assert!(stepped.is_ok(), "{msg_type} is never rejected");
    }
}
