//! The options that a node is started with.

use crate::errors::{ConfigError, ParseOptionError};
use crate::raftpb::ConfState;
use crate::rules::Rules;
use crate::storage::InitialState;
use crate::types::{NO_LIMIT, NONE, NodeId, is_local_msg_target};
use std::fmt;
use std::str::FromStr;

/// How a leader confirms its leadership before it serves a linearizable read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadOnlyOption {
    /// The leader exchanges a round of heartbeats with a quorum.
    #[default]
    Safe,
    /// The leader relies on its lease, and so on bounded clock drift. Requires `check_quorum`.
    LeaseBased,
}

/// How a leader finds the last entry that it shares with a follower. The strategies differ only in
/// the hint that a rejection carries and in how the leader uses it. `Progress` states and flow
/// control are the same.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ProbeStrategy {
    /// The rejection has no hint, and the leader goes back one index per round trip (paper, section
    /// 5.3).
    Decrement,
    /// The rejection carries the follower's last index (etcd up to 3.4).
    LastIndex,
    /// The rejection carries the index and term of the follower's best guess, and the leader skips
    /// the entries that its own terms rule out. This takes at most one probe per term (etcd since
    /// 3.5).
    #[default]
    TermHint,
}

impl ProbeStrategy {
    /// All strategies, in declaration order.
    pub const ALL: [Self; 3] = [Self::Decrement, Self::LastIndex, Self::TermHint];
    const NAMES: [&'static str; 3] = ["decrement", "last-index", "term-hint"];
}

impl fmt::Display for ProbeStrategy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(Self::NAMES[*self as usize])
    }
}

impl FromStr for ProbeStrategy {
    type Err = ParseOptionError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let named = Self::NAMES.iter().position(|name| *name == text);
        named
            .map(|position| Self::ALL[position])
            .ok_or_else(|| ParseOptionError {
                found: text.into(),
                expected: &Self::NAMES,
            })
    }
}

/// The options of a node (etcd `Config`). Sizes are in bytes, and a tick is one call of
/// [`tick`](crate::RawNode::tick). New versions may add fields, so end a struct literal with
/// `..Config::default()`.
///
/// A service should [enable](crate#application-responsibilities) `check_quorum`, `pre_vote` and
/// `step_down_on_removal`.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Config {
    /// The node's id. It must be set, and no other node may ever use it.
    pub id: NodeId,
    /// Ticks without hearing from a leader after which a follower starts an election. The actual
    /// timeout is drawn from `election_tick..2 * election_tick`. Must be greater than
    /// `heartbeat_tick`. Default: 10.
    pub election_tick: u64,
    /// Ticks between a leader's heartbeats; at least 1. Default: 1.
    pub heartbeat_tick: u64,
    /// Whether the node requests writes and the application of entries through messages; see
    /// [asynchronous storage writes](crate#asynchronous-storage-writes). Default: false.
    pub async_storage_writes: bool,
    /// Maximum encoded size of the entries in one `MsgApp`; 0 means one entry per message. Default:
    /// 1 MiB.
    pub max_size_per_msg: u64,
    /// Maximum encoded size of the entries that are being applied at one time; 0 means
    /// `max_size_per_msg`. Default: 0.
    pub max_committed_size_per_ready: u64,
    /// Maximum payload size of the uncommitted entries in a leader's log. Proposals beyond it are
    /// dropped; 0 means no limit. Default: 0.
    pub max_uncommitted_entries_size: u64,
    /// Maximum number of `MsgApp` messages in flight to one follower; at least 1. Default: 256.
    pub max_inflight_msgs: usize,
    /// Maximum payload size in flight to one follower. Must be at least `max_size_per_msg`, or 0
    /// for no limit. Default: 0.
    pub max_inflight_bytes: u64,
    /// Whether a leader steps down if it does not hear from a quorum for `election_tick` ticks, and
    /// a node ignores vote requests while it hears from a leader. Default: false.
    pub check_quorum: bool,
    /// Whether an election starts with a PreVote round that changes no term, so that a partitioned
    /// node does not disrupt the leader when it rejoins (thesis, section 9.6). Default: false.
    pub pre_vote: bool,
    /// How a leader confirms its leadership for reads. Default: [`ReadOnlyOption::Safe`].
    pub read_only_option: ReadOnlyOption,
    /// Whether followers drop proposals instead of forwarding them to the leader. Default: false.
    pub disable_proposal_forwarding: bool,
    /// Whether a leader appends every proposed membership change, even one that cannot be applied.
    /// Default: false.
    pub disable_conf_change_validation: bool,
    /// Whether a leader steps down when it is removed or demoted. Otherwise it remains leader until
    /// it is stopped, and a removed leader drops proposals. Default: false.
    pub step_down_on_removal: bool,
    /// How the node probes mismatching logs, both as leader and as follower. Default:
    /// [`ProbeStrategy::TermHint`], as in current etcd.
    pub probe_strategy: ProbeStrategy,
    /// The safety rules that are enabled. Disable a rule only to demonstrate what it prevents.
    /// Default: all rules. Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub rules: Rules,
    /// Whether the initial configuration may be at index 0, where no snapshot or entry records it.
    /// Every node must then start with the same configuration, including nodes that join later.
    /// Requires the `laboratory` feature.
    #[cfg(feature = "laboratory")]
    pub founders_outside_log: bool,
    /// Whether the node keeps all [events](crate::RaftEvent) for
    /// [`take_events`](crate::RawNode::take_events). If true, call that regularly: a partitioned
    /// follower adds about one event every two ticks. If false, the node keeps the first 100 events
    /// after each call. Default: false.
    pub record_events: bool,
    /// Seed for the randomized election timeouts. Nodes with different ids may share it. Default:
    /// 0.
    pub election_seed: u64,
}

impl Default for Config {
    /// Returns the defaults that are documented on each field. `id` still has to be set.
    fn default() -> Self {
        Self {
            id: NONE,
            election_tick: 10,
            heartbeat_tick: 1,
            async_storage_writes: false,
            max_size_per_msg: 1 << 20,
            max_committed_size_per_ready: 0,
            max_uncommitted_entries_size: 0,
            max_inflight_msgs: 256,
            max_inflight_bytes: 0,
            check_quorum: false,
            pre_vote: false,
            read_only_option: ReadOnlyOption::Safe,
            disable_proposal_forwarding: false,
            disable_conf_change_validation: false,
            step_down_on_removal: false,
            probe_strategy: ProbeStrategy::TermHint,
            #[cfg(feature = "laboratory")]
            rules: Rules::default(),
            #[cfg(feature = "laboratory")]
            founders_outside_log: false,
            record_events: false,
            election_seed: 0,
        }
    }
}

impl Config {
    /// Checks the options and returns the first error (etcd `Config.validate`).
    pub fn validate(&self) -> Result<(), ConfigError> {
        let checks = [
            (self.id == NONE, ConfigError::NoneAsId),
            (is_local_msg_target(self.id), ConfigError::LocalTargetAsId),
            (self.heartbeat_tick == 0, ConfigError::HeartbeatTick),
            (
                self.election_tick <= self.heartbeat_tick,
                ConfigError::ElectionTick,
            ),
            (self.max_inflight_msgs == 0, ConfigError::MaxInflightMsgs),
            (
                self.max_inflight_bytes != 0 && self.max_inflight_bytes < self.max_size_per_msg,
                ConfigError::MaxInflightBytes,
            ),
            (
                self.read_only_option == ReadOnlyOption::LeaseBased && !self.check_quorum,
                ConfigError::LeaseWithoutCheckQuorum,
            ),
        ];
        let failed = checks.into_iter().find(|(failed, _)| *failed);
        failed.map_or(Ok(()), |(_, error)| Err(error))
    }

    /// Rejects an initial configuration that is not recorded in any snapshot or entry. A node that
    /// joined later would replay the log without it, count itself as the only voter, and commit
    /// independently of the others.
    pub(crate) fn check_initial_config(&self, initial: &InitialState) -> Result<(), ConfigError> {
        #[cfg(feature = "laboratory")]
        if self.founders_outside_log {
            return Ok(());
        }
        if initial.applied == 0 && initial.conf_state != ConfState::default() {
            Err(ConfigError::FoundersOutsideLog)
        } else {
            Ok(())
        }
    }

    /// Returns the enabled safety rules: always all of them without the `laboratory` feature.
    pub(crate) fn rules(&self) -> Rules {
        #[cfg(feature = "laboratory")]
        return self.rules;
        #[cfg(not(feature = "laboratory"))]
        Rules::default()
    }

    /// Returns `max_committed_size_per_ready`, with 0 replaced by its default.
    pub(crate) fn effective_max_committed_size(&self) -> u64 {
        match self.max_committed_size_per_ready {
            // A limit of 0 would never let an entry be applied. A limit of 1 allows one at a time.
            0 => self.max_size_per_msg.max(1),
            size => size,
        }
    }

    /// Returns `max_uncommitted_entries_size`, with 0 replaced by [`NO_LIMIT`].
    pub(crate) fn effective_max_uncommitted_size(&self) -> u64 {
        match self.max_uncommitted_entries_size {
            0 => NO_LIMIT,
            size => size,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Applies `change` to a valid config and returns the resulting validation error.
    fn validation_error(change: impl FnOnce(&mut Config)) -> Option<String> {
        let mut config = Config {
            id: 1,
            ..Config::default()
        };
        change(&mut config);
        config.validate().err().map(|error| error.to_string())
    }

    #[test]
    fn each_invalid_option_has_its_own_error() {
        assert_eq!(validation_error(|_| ()), None);
        let error_text = |text: &str| Some(text.to_owned());
        assert_eq!(
            validation_error(|config| config.id = 0),
            error_text("cannot use none as id")
        );
        assert_eq!(
            validation_error(|config| config.id = crate::LOCAL_APPEND_THREAD),
            error_text("cannot use local target as id")
        );
        assert_eq!(
            validation_error(|config| config.heartbeat_tick = 0),
            error_text("heartbeat tick must be greater than 0")
        );
        assert_eq!(
            validation_error(|config| config.election_tick = 1),
            error_text("election tick must be greater than heartbeat tick")
        );
        assert_eq!(
            validation_error(|config| config.max_inflight_msgs = 0),
            error_text("max inflight messages must be greater than 0")
        );
        assert_eq!(
            validation_error(|config| config.max_inflight_bytes = 1),
            error_text("max inflight bytes must be >= max message size")
        );
        assert_eq!(
            validation_error(|config| config.read_only_option = ReadOnlyOption::LeaseBased),
            error_text("CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased")
        );
    }

    #[test]
    fn probe_strategy_names_round_trip() {
        for strategy in ProbeStrategy::ALL {
            assert_eq!(strategy.to_string().parse(), Ok(strategy));
        }
        let error = "fast".parse::<ProbeStrategy>().unwrap_err().to_string();
        assert_eq!(
            error,
            "\"fast\" is none of decrement, last-index, term-hint"
        );
    }
}
