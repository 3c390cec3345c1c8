//! The configuration of a cluster, with the defaults and limits of timeouts, delays, disk latencies
//! and retries.
use crate::disk::Disk;
use crate::input::Setting;
use crate::network::LinkConfig;
use crate::rule::{Rule, Rules};
use crate::storage::HostStorage;
use crate::units::RATE_SCALE;
use crate::version::SimulatorVersion;
use raft_core::{
    ConfState, Config, Fix, NO_LIMIT, NodeId, ProbeStrategy, Raft, ReadOnlyOption, texts,
};

/// The maximum number of nodes in a cluster, including nodes that are added later.
pub const MAX_NODES: usize = 9;

/// The configuration of a cluster. The defaults are etcd's wherever etcd has one.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterConfig {
    /// The voting members, of which there must be at least one. Voters and learners together must
    /// have the ids `1..=n`, where `n` is at most [`MAX_NODES`].
    pub voters: Vec<NodeId>,
    /// The members that receive the log but do not vote.
    pub learners: Vec<NodeId>,
    /// The seed of all random numbers.
    pub seed: u64,
    /// The length of a tick in ms, at least 1.
    pub tick_ms: u64,
    /// The shortest election timeout in ticks. The longest is `2 * election_tick - 1`.
    pub election_tick: u64,
    /// The number of ticks between heartbeats. It must be less than `election_tick`.
    pub heartbeat_tick: u64,
    /// The inclusive range of a message's one-way delay, in ms.
    pub delay_ms: (u64, u64),
    /// The number of messages per 1,000 that each link loses.
    pub loss: u16,
    /// The number of messages per 1,000 that each link duplicates.
    pub duplication: u16,
    /// Whether later messages may overtake earlier ones on a link.
    pub reorder: bool,
    /// How long a client waits for a reply, in ms. 0 means forever.
    pub client_timeout_ms: u64,
    /// How many times a client retries, each time through the next node.
    pub client_retries: u32,
    /// The inclusive range of an fsync's duration, in ms. The minimum is 1.
    pub fsync_ms: (u64, u64),
    /// The maximum number of appends in flight to one follower (`MaxInflightMsgs`). The default is
    /// small so that the diagram can show them all.
    pub max_inflight_msgs: usize,
    /// The maximum size of the entries in one append, in bytes (`MaxSizePerMsg`). 0 means one entry
    /// per append.
    pub max_size_per_msg: u64,
    /// Whether nodes run a pre-vote before they campaign (`PreVote`).
    pub pre_vote: bool,
    /// Whether a leader that loses contact with a quorum steps down (`CheckQuorum`).
    pub check_quorum: bool,
    /// Whether reads rely on the leader's lease (`ReadOnlyLeaseBased`). Requires `check_quorum`.
    pub lease_reads: bool,
    /// The strategy that a leader uses to find the last matching entry.
    pub probe: ProbeStrategy,
    /// Whether separate threads append and apply (`AsyncStorageWrites`).
    pub async_writes: bool,
    /// The number of applied entries between two snapshots. 0 disables automatic snapshots.
    pub snapshot_every: u64,
    /// The number of entries before a snapshot that compaction keeps (raftexample's catch-up
    /// entries).
    pub snapshot_keep: u64,
    /// The time that a snapshot transfer adds to the link's delay, in ms per KiB, rounded up to
    /// whole KiB.
    pub snapshot_ms_per_kib: u64,
    /// Whether a crash may leave a random prefix of the unsynced writes on disk, possibly ending in
    /// a torn record. If false, a crash loses all unsynced writes.
    pub torn_tail: bool,
    /// The delay after which a supervisor restarts a process that panicked, in ms. 0 means never.
    pub supervisor_ms: u64,
    /// Whether the transport calls `ReportUnreachable` when a message is lost because its receiver
    /// is down or its link is cut, as etcd's transport does.
    pub report_unreachable: bool,
    /// The maximum number of bytes in flight to one follower (`MaxInflightBytes`). It must be at
    /// least `max_size_per_msg`, or 0 for no limit.
    pub max_inflight_bytes: u64,
    /// The size of a leader's uncommitted entries, in bytes, above which it drops proposals
    /// (`MaxUncommittedEntriesSize`). 0 means no limit.
    pub max_uncommitted_entries_size: u64,
    /// The maximum size of the committed entries in one Ready, in bytes
    /// (`MaxCommittedSizePerReady`). 0 means `max_size_per_msg`, or no limit if that is also 0.
    pub max_committed_size_per_ready: u64,
    /// Whether followers drop proposals instead of forwarding them to the leader
    /// (`DisableProposalForwarding`).
    pub disable_proposal_forwarding: bool,
    /// Whether a leader that is removed or becomes a learner steps down (`StepDownOnRemoval`).
    pub step_down_on_removal: bool,
    /// Whether a leader appends every membership change, even one that cannot be applied
    /// (`DisableConfChangeValidation`).
    pub disable_conf_change_validation: bool,
    /// The rules in force. If any is off, the cluster runs a modified Raft.
    pub rules: Rules,
    /// Whether the virtual clock runs. While it is off, nothing is scheduled, and every tick, stage
    /// and delivery needs its own input.
    pub clock: bool,
    /// The initial disk contents. Nodes that are not listed start with an empty disk.
    pub disks: Vec<Disk>,
    /// The version of the simulator's behavior.
    pub version: SimulatorVersion,
    /// The nodes that use `PreVote` even if `pre_vote` is off, until
    /// [`Setting::PreVote`](crate::input::Setting::PreVote) sets it on all nodes.
    pub pre_vote_nodes: Vec<NodeId>,
    /// Whether a new leader appends no no-op entry, as in Figure 2 of the Raft paper.
    pub disable_no_op: bool,
    /// Whether the append thread persists all waiting messages with one fsync, and then delivers
    /// their responses in order. It has no effect without asynchronous writes. `None` stands for
    /// the default of the simulator's version.
    pub group_commit: Option<bool>,
    /// Whether the initial members start through `StartNode`, which puts their membership into the
    /// log. They are down at first. Each [`Input::Next`](crate::input::Input::Next) starts one,
    /// even with the clock off, and other inputs are rejected until all have started.
    pub bootstrap: bool,
    /// The program whose Ready loop the hosts follow.
    pub host: HostKind,
}

/// A program that drives raft. Each handles a Ready in its own order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum HostKind {
    /// etcd's example, which persists a Ready, sends its messages and then applies its entries.
    #[default]
    Raftexample,
    /// etcd's server. A leader sends before it persists, and another goroutine applies entries.
    EtcdServer,
}

impl Default for ClusterConfig {
    fn default() -> Self {
        Self {
            voters: vec![1, 2, 3],
            learners: Vec::new(),
            seed: 1,
            tick_ms: 100,
            election_tick: 10,
            heartbeat_tick: 1,
            delay_ms: (20, 60),
            loss: 0,
            duplication: 0,
            reorder: false,
            client_timeout_ms: 2_000,
            client_retries: 0,
            fsync_ms: (5, 15),
            max_inflight_msgs: 8,
            max_size_per_msg: NO_LIMIT,
            pre_vote: false,
            check_quorum: false,
            lease_reads: false,
            probe: ProbeStrategy::default(),
            async_writes: false,
            snapshot_every: 0,
            snapshot_keep: 0,
            snapshot_ms_per_kib: 10,
            torn_tail: false,
            supervisor_ms: 0,
            report_unreachable: false,
            max_inflight_bytes: 0,
            max_uncommitted_entries_size: 0,
            max_committed_size_per_ready: 0,
            disable_proposal_forwarding: false,
            step_down_on_removal: false,
            disable_conf_change_validation: false,
            rules: Rules::default(),
            clock: true,
            disks: Vec::new(),
            version: SimulatorVersion::default(),
            pre_vote_nodes: Vec::new(),
            disable_no_op: false,
            group_commit: None,
            bootstrap: false,
            host: HostKind::default(),
        }
    }
}

impl ClusterConfig {
    /// Returns the default configuration with the given number of voters and the given seed.
    pub fn with_nodes(nodes: u64, seed: u64) -> Self {
        let nodes = nodes.min(MAX_REQUESTED_NODES);
        Self {
            voters: (1..=nodes).collect(),
            seed,
            ..Self::default()
        }
    }

    /// Returns whether asynchronous writes have a [group commit](Self::group_commit).
    pub fn has_group_commit(&self) -> bool {
        self.group_commit
            .unwrap_or(self.version.has_default_group_commit())
    }
}

texts! {
    /// The reason why a [`ClusterConfig`] is invalid.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ClusterError {
        /// The cluster has no nodes, or more than [`MAX_NODES`].
        NodeCount {
            /// The requested number of nodes.
            nodes: usize,
        } =>
            "cannot create a cluster of {nodes} nodes: expected 1 to {MAX_NODES}";
        /// The node ids are not 1, 2, 3 and so on.
        NodeIds {
            /// The requested ids, voters first.
            voters: Vec<NodeId>,
        } => "invalid node ids {voters:?}: expected 1, 2, 3… in order";
        /// A range is reversed or out of bounds.
        Range {
            /// The name of the setting.
            name: &'static str,
            /// The requested inclusive range, in ms.
            range: (u64, u64),
            /// The allowed inclusive range, in ms.
            allowed: (u64, u64),
        } =>
            "{name}: {}ms..{}ms is not a valid range: expected two durations from {}ms to {}ms, \
             the shorter first",
            range.0, range.1, allowed.0, allowed.1;
        /// A number is out of range. If only 0 is allowed, `name` is a forbidden combination.
        Number {
            /// The name of the setting.
            name: &'static str,
            /// The requested value.
            value: u64,
            /// The allowed inclusive range.
            allowed: (u64, u64),
        } => "{}", describe_number(name, *value, *allowed);
        /// A rule is switched that the simulator's version does not have.
        LaterRule {
            /// The rule.
            rule: Rule,
        } => "the rule {rule} needs simulator version 5 or later";
        /// All members are learners.
        NoVoter => "a cluster needs at least one voter";
        /// `raft-core` rejects its part of the configuration.
        Raft(error: raft_core::ConfigError) => "invalid raft configuration: {error}";
    }
}

impl std::error::Error for ClusterError {}

fn describe_number(name: &str, value: u64, (min, max): (u64, u64)) -> String {
    match max {
        0 => format!("cannot combine {name}"),
        _ => format!("{name}: {value} is out of range: expected {min} to {max}"),
    }
}

/// The duration of a host stage that does not fsync, in ms.
pub(crate) const STAGE_MS: u64 = 1;
/// The delay before a client retries a request that was dropped or whose node crashed, in ms.
pub(crate) const RETRY_MS: u64 = 100;
/// The upper bound of delays, timeouts, fsync durations and tick lengths, in ms.
pub(crate) const MAX_MS: u64 = 600_000;
/// The upper bound of a client's retries per request.
pub(crate) const MAX_RETRIES: u64 = 1_000;
/// The upper bound of the election timeout and the heartbeat interval, in ticks.
const MAX_TICKS: u64 = 10_000;
/// The upper bound of `max_inflight_msgs`.
const MAX_INFLIGHT_MSGS: u64 = 100_000;
/// The most voters that [`ClusterConfig::with_nodes`] allocates. It is far above [`MAX_NODES`], so
/// that the validation error can state the requested number.
const MAX_REQUESTED_NODES: u64 = 10_000;

impl ClusterConfig {
    /// Checks the node ids and the range of every value, and returns the first error.
    pub fn validate(&self) -> Result<(), ClusterError> {
        let members = [&self.voters[..], &self.learners[..]].concat();
        let nodes = members.len();
        if !(1..=MAX_NODES).contains(&nodes) {
            return Err(ClusterError::NodeCount { nodes });
        }
        let mut ids = members.clone();
        ids.sort_unstable();
        if !ids.into_iter().eq(1..=nodes as u64) {
            return Err(ClusterError::NodeIds { voters: members });
        }
        if self.voters.is_empty() {
            return Err(ClusterError::NoVoter);
        }
        check_range("delay", self.delay_ms, (0, MAX_MS))?;
        check_range("fsync", self.fsync_ms, (1, MAX_MS))?;
        check_number("loss", self.loss.into(), (0, RATE_SCALE))?;
        check_number("duplication", self.duplication.into(), (0, RATE_SCALE))?;
        check_number("client timeout", self.client_timeout_ms, (0, MAX_MS))?;
        check_number(
            "client retries",
            self.client_retries.into(),
            (0, MAX_RETRIES),
        )?;
        check_number("supervisor", self.supervisor_ms, (0, MAX_MS))?;
        check_number("tick", self.tick_ms, (1, MAX_MS))?;
        check_number("heartbeat", self.heartbeat_tick, (1, MAX_TICKS))?;
        check_number(
            "election",
            self.election_tick,
            (self.heartbeat_tick + 1, MAX_TICKS),
        )?;
        check_number("snapshot transfer", self.snapshot_ms_per_kib, (0, MAX_MS))?;
        check_number(
            "inflight",
            self.max_inflight_msgs as u64,
            (1, MAX_INFLIGHT_MSGS),
        )?;
        self.raft_config(1).validate().map_err(ClusterError::Raft)?;
        self.rules
            .off()
            .try_for_each(|rule| self.check_rule(rule))?;
        self.check_combinations()
    }

    /// Checks that the simulator's version has a rule.
    pub(crate) fn check_rule(&self, rule: Rule) -> Result<(), ClusterError> {
        if rule.exists_in(self.version) {
            Ok(())
        } else {
            Err(ClusterError::LaterRule { rule })
        }
    }

    fn check_combinations(&self) -> Result<(), ClusterError> {
        let forbid = |name, count: usize| check_number(name, count as u64, (0, 0));
        if self.bootstrap {
            forbid("learners with bootstrap=true", self.learners.len())?;
            forbid("disks with bootstrap=true", self.disks.len())?;
        }
        if self.host == HostKind::EtcdServer {
            forbid(
                "async-writes with host=etcdserver",
                self.async_writes.into(),
            )?;
        }
        Ok(())
    }

    fn raft_config(&self, id: NodeId) -> Config {
        Config {
            id,
            election_tick: self.election_tick,
            heartbeat_tick: self.heartbeat_tick,
            max_size_per_msg: self.max_size_per_msg,
            max_inflight_msgs: self.max_inflight_msgs,
            pre_vote: self.pre_vote,
            check_quorum: self.check_quorum,
            read_only_option: if self.lease_reads {
                ReadOnlyOption::LeaseBased
            } else {
                ReadOnlyOption::Safe
            },
            probe_strategy: self.probe,
            async_storage_writes: self.async_writes,
            max_inflight_bytes: self.max_inflight_bytes,
            max_uncommitted_entries_size: self.max_uncommitted_entries_size,
            // With `max_size_per_msg` = 0, etcd would derive a budget of 0 bytes and panic.
            max_committed_size_per_ready: match (
                self.max_committed_size_per_ready,
                self.max_size_per_msg,
            ) {
                (0, 0) => NO_LIMIT,
                (size, _) => size,
            },
            disable_proposal_forwarding: self.disable_proposal_forwarding,
            step_down_on_removal: self.step_down_on_removal,
            disable_conf_change_validation: self.disable_conf_change_validation,
            rules: self.rules.raft(),
            // `host_config` starts every host with the same members.
            founders_outside_log: true,
            record_events: true,
            ..Config::default()
        }
    }

    /// Returns the initial configuration of every link.
    pub(crate) fn link_config(&self) -> LinkConfig {
        LinkConfig {
            delay_ms: self.delay_ms,
            loss: self.loss,
            duplication: self.duplication,
            reorder: self.reorder,
        }
    }

    /// Returns the initial number of nodes, voters and learners together.
    pub(crate) fn node_count(&self) -> u64 {
        (self.voters.len() + self.learners.len()) as u64
    }

    /// Returns the configuration of one host. A host that is added later gets the same initial
    /// members, because the membership changes in the log build on them.
    pub(crate) fn host_config(&self, id: NodeId) -> HostConfig {
        let members = ConfState {
            learners: self.learners.clone(),
            ..ConfState::from_voters(self.voters.iter().copied())
        };
        let mut raft = self.raft_config(id);
        raft.pre_vote |= self.pre_vote_nodes.contains(&id);
        HostConfig {
            raft,
            version: self.version,
            appends_no_op: !self.disable_no_op,
            group_commit: self.has_group_commit(),
            kind: self.host,
            bootstrap: self.bootstrap,
            members,
            tick_ms: self.tick_ms,
            fsync_ms: self.fsync_ms,
            snapshot_every: self.snapshot_every,
            snapshot_keep: self.snapshot_keep,
            torn_tail: self.torn_tail,
            rules: self.rules,
        }
    }

    /// Returns a copy with one setting changed. Link and client settings are stored elsewhere and
    /// leave the copy unchanged.
    pub(crate) fn with_setting(&self, setting: &Setting) -> Self {
        let mut config = self.clone();
        match setting {
            Setting::Probe(strategy) => config.probe = *strategy,
            Setting::PreVote(on) => config.pre_vote = *on,
            Setting::CheckQuorum(on) => config.check_quorum = *on,
            Setting::LeaseReads(on) => config.lease_reads = *on,
            Setting::AsyncWrites(on) => config.async_writes = *on,
            Setting::MaxInflightMsgs(messages) => config.max_inflight_msgs = *messages,
            Setting::MaxSizePerMsg(bytes) => config.max_size_per_msg = *bytes,
            Setting::Snapshots { every, keep } => {
                (config.snapshot_every, config.snapshot_keep) = (*every, *keep);
            }
            Setting::Fsync { ms, .. } => config.fsync_ms = *ms,
            Setting::Tick { ms, .. } => config.tick_ms = *ms,
            Setting::Supervisor(ms) => config.supervisor_ms = *ms,
            Setting::Rule { rule, on } => config.rules.set(*rule, *on),
            Setting::Link { .. } | Setting::Client { .. } => {}
        }
        config
    }
}

/// The part of the cluster configuration that one host needs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HostConfig {
    /// The configuration of raft. Every new process replaces the election seed with a fresh one.
    pub(crate) raft: Config,
    pub(crate) version: SimulatorVersion,
    /// Whether the node appends a no-op entry when it becomes the leader.
    pub(crate) appends_no_op: bool,
    /// Whether the append thread of a new process persists all waiting messages together.
    pub(crate) group_commit: bool,
    pub(crate) kind: HostKind,
    /// Whether the first entries of the log add `members`.
    pub(crate) bootstrap: bool,
    /// The initial membership, which is the same on every host. Unless `bootstrap` is set, a
    /// process without a snapshot starts with it.
    pub(crate) members: ConfState,
    /// The length of a tick, in ms.
    pub(crate) tick_ms: u64,
    /// The inclusive range of an fsync's duration, in ms.
    pub(crate) fsync_ms: (u64, u64),
    /// The number of applied entries between two snapshots. 0 disables automatic snapshots.
    pub(crate) snapshot_every: u64,
    /// The number of entries before a snapshot that compaction keeps.
    pub(crate) snapshot_keep: u64,
    /// Whether some of the unsynced writes may survive a crash.
    pub(crate) torn_tail: bool,
    /// The rules in force. The `raft` field has a copy of those that raft enforces.
    pub(crate) rules: Rules,
}

impl HostConfig {
    /// Returns whether the host keeps a read that has no read index, and sends it again.
    pub(crate) fn resends_reads(&self) -> bool {
        self.kind == HostKind::EtcdServer && self.version.resends_reads()
    }

    /// Gives `raft` the fixes that the simulator's version has and no rule switches off.
    pub(crate) fn set_fixes(&self, raft: &mut Raft<HostStorage>) {
        raft.set_read_fixes(self.version.has_read_fixes());
        raft.set_commits_implied_changes(self.version.commits_implied_changes());
        for fix in Fix::ALL {
            let is_off = self.rules.off().any(|rule| rule.fix() == Some(*fix));
            raft.set_fix(*fix, self.version.has_open_bug_fixes() && !is_off);
        }
    }
}

/// Checks that `range` is in order and within the inclusive range `allowed`. `name` labels the
/// error.
fn check_range(
    name: &'static str,
    range: (u64, u64),
    allowed: (u64, u64),
) -> Result<(), ClusterError> {
    if range.0 <= range.1 && allowed.0 <= range.0 && range.1 <= allowed.1 {
        return Ok(());
    }
    Err(ClusterError::Range {
        name,
        range,
        allowed,
    })
}

/// Checks that `value` is within the inclusive range `allowed`. `name` labels the error.
pub(crate) fn check_number(
    name: &'static str,
    value: u64,
    allowed: (u64, u64),
) -> Result<(), ClusterError> {
    if (allowed.0..=allowed.1).contains(&value) {
        return Ok(());
    }
    Err(ClusterError::Number {
        name,
        value,
        allowed,
    })
}
