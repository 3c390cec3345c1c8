//! All numbers of a cluster with their defaults and limits: timeouts, delays, durations of disks, retries.
use crate::disk::Disk;
use crate::host::HostConfig;
use crate::input::Setting;
use crate::network::Rules as LinkRules;
use crate::rule::Rules;
use raft_core::{ConfState, Config, NO_LIMIT, NodeId, ProbeStrategy, ReadOnlyOption, texts};

pub const MAX_NODES: usize = 9;

/// Configuration of a cluster. The defaults are etcd's where it has any.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterConfig {
    /// The voting members, at least one. Together with the learners they are `1..=n`, with n from 1 to
    /// [`MAX_NODES`].
    pub voters: Vec<NodeId>,
    /// The members that receive the log but do not vote.
    pub learners: Vec<NodeId>,
    /// The seed of all random draws.
    pub seed: u64,
    /// Length of a tick, ms; at least 1.
    pub tick_ms: u64,
    /// Shortest election timeout, in ticks; the longest is one less than double.
    pub election_tick: u64,
    /// Ticks between heartbeats; less than `election_tick`.
    pub heartbeat_tick: u64,
    /// One-way delay of a message, ms, both ends inclusive.
    pub delay_ms: (u64, u64),
    /// Messages lost on every link, per 1,000.
    pub loss: u16,
    /// Messages duplicated on every link, per 1,000.
    pub duplication: u16,
    /// Whether later messages may overtake earlier ones on a link.
    pub reorder: bool,
    /// How long a client waits for an answer, ms; 0 = forever.
    pub client_timeout_ms: u64,
    /// How often a client retries, each time through the next node.
    pub client_retries: u32,
    /// Duration of an fsync, ms, both ends inclusive, at least 1.
    pub fsync_ms: (u64, u64),
    /// Appends in flight to one follower (`MaxInflightMsgs`). Small, so that they can be drawn.
    pub max_inflight_msgs: usize,
    /// Bytes of entries in one append (`MaxSizePerMsg`); 0 for one entry each.
    pub max_size_per_msg: u64,
    /// Whether nodes run a pre-vote before they campaign (`PreVote`).
    pub pre_vote: bool,
    /// Whether a leader that loses contact with a majority steps down (`CheckQuorum`).
    pub check_quorum: bool,
    /// Whether reads rely on the leader's lease (`ReadOnlyLeaseBased`); needs `check_quorum`.
    pub lease_reads: bool,
    /// The strategy by which a leader looks for the last matching entry.
    pub probe: ProbeStrategy,
    /// Whether separate threads append and apply (`AsyncStorageWrites`).
    pub async_writes: bool,
    /// Applied entries between two snapshots; 0 = never.
    pub snapshot_every: u64,
    /// Entries kept in the log behind a snapshot (raftexample's catch-up entries).
    pub snapshot_keep: u64,
    /// Transfer time of a snapshot in addition to the delay of the link, ms per started KiB of its data.
    pub snapshot_ms_per_kib: u64,
    /// Whether a crash may leave a random part of the unsynced writes on disk, with the last record torn. Otherwise all
    /// of them are lost.
    pub torn_tail: bool,
    /// Delay after which a supervisor restarts a process that panicked, ms; 0 = never.
    pub supervisor_ms: u64,
    /// Whether the transport reports a peer as unreachable when a message finds it down or the link cut
    /// (`ReportUnreachable`), as etcd's does.
    pub report_unreachable: bool,
    /// Bytes of data in flight to one follower (`MaxInflightBytes`); at least `max_size_per_msg`, 0 = no limit.
    pub max_inflight_bytes: u64,
    /// Bytes of data in the uncommitted part of a leader's log above which proposals are dropped
    /// (`MaxUncommittedEntriesSize`); 0 = no limit.
    pub max_uncommitted_entries_size: u64,
    /// Bytes of committed entries applied at once (`MaxCommittedSizePerReady`); 0 = `max_size_per_msg`, or no limit if
    /// that is 0 too.
    pub max_committed_size_per_ready: u64,
    /// Whether followers drop proposals instead of sending them to the leader (`DisableProposalForwarding`).
    pub disable_proposal_forwarding: bool,
    /// Whether a leader that is removed or becomes a learner steps down (`StepDownOnRemoval`).
    pub step_down_on_removal: bool,
    /// Whether a leader appends every membership change, even one that cannot be applied
    /// (`DisableConfChangeValidation`).
    pub disable_conf_change_validation: bool,
    /// The rules in force; with any of them off, this is a modified raft.
    pub rules: Rules,
    /// Whether the virtual clock runs. Without it nothing is scheduled and every step is done by hand.
    pub clock: bool,
    /// What lies on the disks at the beginning; the others are empty.
    pub disks: Vec<Disk>,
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
        }
    }
}

impl ClusterConfig {
    /// The default cluster with another number of nodes and another seed.
    pub fn with_nodes(nodes: u64, seed: u64) -> Self {
        // Bounded, but far above `MAX_NODES`, so that the error can state the requested number.
        let nodes = nodes.min(10_000);
        Self {
            voters: (1..=nodes).collect(),
            seed,
            ..Self::default()
        }
    }
}

texts! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ClusterError {
        /// No nodes, or too many.
        NodeCount { nodes: usize } =>
            "a cluster of {nodes} nodes cannot be made: expected 1 to {MAX_NODES}";
        /// The ids are not 1, 2, 3…
        NodeIds {
            /// The requested ids, voters first.
            voters: Vec<NodeId>,
        } => "the nodes {voters:?} cannot be made: expected the ids 1, 2, 3… in order";
        /// A range that is reversed or out of bounds.
        Range {
            /// Name of the setting.
            name: &'static str,
            /// The requested range, ms, both ends inclusive.
            range: (u64, u64),
            /// The allowed range, ms, both ends inclusive.
            allowed: (u64, u64),
        } =>
            "{name}: {}ms..{}ms is no range: expected two times from {}ms to {}ms, the shorter first",
            range.0, range.1, allowed.0, allowed.1;
        /// A number out of range.
        Number {
            /// Name of the setting.
            name: &'static str,
            value: u64,
            /// The allowed range, both ends inclusive.
            allowed: (u64, u64),
        } => "{name}: {value} is out of range: expected {} to {}", allowed.0, allowed.1;
        /// All members are learners.
        NoVoter => "a cluster of learners cannot be made: expected a voter";
        /// raft refuses its part of the configuration.
        Raft(error: raft_core::ConfigError) => "raft refuses the configuration: {error}";
    }
}

impl std::error::Error for ClusterError {}

/// Duration of a stage without an fsync, ms.
pub(crate) const STAGE_MS: u64 = 1;
/// Delay before a client asks again after a dropped request or a crashed node, ms.
pub(crate) const RETRY_MS: u64 = 100;
/// Upper bound of delays, fsyncs and ticks, ms.
pub(super) const MAX_MS: u64 = 600_000;
pub(super) const MAX_RETRIES: u64 = 1_000;
const MAX_TICKS: u64 = 10_000;

impl ClusterConfig {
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
        check_number("loss", self.loss.into(), (0, 1_000))?;
        check_number("duplication", self.duplication.into(), (0, 1_000))?;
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
        check_number("inflight", self.max_inflight_msgs as u64, (1, 100_000))?;
        self.raft_config(1).validate().map_err(ClusterError::Raft)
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
            // etcd panics on a budget of 0 bytes, which is what `max_size_per_msg` = 0 would make of it.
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
            // `host_config` starts every machine with the same members.
            founders_outside_log: true,
            record_events: true,
            ..Config::default()
        }
    }

    pub(super) fn link_rules(&self) -> LinkRules {
        LinkRules {
            delay_ms: self.delay_ms,
            loss: self.loss,
            duplication: self.duplication,
            reorder: self.reorder,
        }
    }

    /// Number of machines at the start: voters and learners.
    pub(super) fn nodes(&self) -> u64 {
        (self.voters.len() + self.learners.len()) as u64
    }

    /// Configuration of one host. A machine that is added later starts with the same members, because the log starts
    /// from them and the changes in it build on them.
    pub(super) fn host_config(&self, id: NodeId) -> HostConfig {
        let members = ConfState {
            learners: self.learners.clone(),
            ..ConfState::from_voters(self.voters.iter().copied())
        };
        HostConfig {
            raft: self.raft_config(id),
            members,
            tick_ms: self.tick_ms,
            fsync_ms: self.fsync_ms,
            snapshot_every: self.snapshot_every,
            snapshot_keep: self.snapshot_keep,
            torn_tail: self.torn_tail,
            rules: self.rules,
        }
    }

    /// A copy with one setting changed; those of links and clients are stored elsewhere.
    pub(super) fn with(&self, setting: &Setting) -> Self {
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

fn check_number(name: &'static str, value: u64, allowed: (u64, u64)) -> Result<(), ClusterError> {
    if (allowed.0..=allowed.1).contains(&value) {
        return Ok(());
    }
    Err(ClusterError::Number {
        name,
        value,
        allowed,
    })
}
