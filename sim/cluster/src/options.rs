//! The simulator version, and the settings for which the released `ClusterConfig` has no field.
use crate::config::{ClusterConfig, ClusterError, check_number};
use raft_core::NodeId;

/// The version of the simulator's behavior. A recorded run only replays exactly under the version
/// that recorded it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum SimulatorVersion {
    /// The behavior of the first releases. It is that of [`V2`](Self::V2), and also:
    ///
    /// - A script's `run` and `expect for=` stop at the last event within their duration.
    /// - A host keeps ticking while its main loop waits for the disk.
    /// - Entries that were applied in the same Ready as a snapshot stay until the next snapshot.
    /// - A snapshot has no transfer time after it is released or the clock is started.
    V1 = 1,
    /// The behavior of [`V3`](Self::V3), but a paused node discards client requests. A client can
    /// then report that a write failed although an earlier attempt timed out.
    V2 = 2,
    /// A forwarded message travels on the link of the node in its `From` field, and raft lacks
    /// etcd's [fixes for stale reads](raft_core::Raft::set_read_fixes).
    V3 = 3,
    /// A stale read goes unnoticed while too many requests for its key overlap.
    V4 = 4,
    /// The current behavior.
    #[default]
    V5 = 5,
}

impl SimulatorVersion {
    /// Returns whether raft has etcd's two fixes for stale reads.
    pub fn has_read_fixes(self) -> bool {
        self >= Self::V4
    }

    /// Returns the version with this number, if there is one.
    pub fn from_number(number: u64) -> Option<Self> {
        let all = [Self::V1, Self::V2, Self::V3, Self::V4, Self::V5];
        all.into_iter().find(|version| *version as u64 == number)
    }
}

/// The options of [`Cluster::with_options`](crate::Cluster::with_options).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterOptions {
    /// The version of the simulator's behavior.
    pub version: SimulatorVersion,
    /// The nodes that use `PreVote` even if it is off in the configuration, until
    /// [`Setting::PreVote`](crate::input::Setting::PreVote) sets it on all nodes.
    pub pre_vote_nodes: Vec<NodeId>,
    /// Whether a new leader appends no no-op entry, as in Figure 2 of the Raft paper.
    pub disable_no_op: bool,
    /// Whether the append thread persists all waiting messages with one fsync, and then delivers
    /// their responses in order. It has no effect without asynchronous writes.
    pub group_commit: bool,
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

impl ClusterOptions {
    /// Checks that the options can be combined with a configuration.
    pub(crate) fn check(&self, config: &ClusterConfig) -> Result<(), ClusterError> {
        let forbid = |name, count: usize| check_number(name, count as u64, (0, 0));
        if self.bootstrap {
            forbid("learners with bootstrap=true", config.learners.len())?;
            forbid("disks with bootstrap=true", config.disks.len())?;
        }
        if self.host == HostKind::EtcdServer {
            forbid(
                "async-writes with host=etcdserver",
                config.async_writes.into(),
            )?;
        }
        Ok(())
    }
}
