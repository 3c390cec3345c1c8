//! The settings that a comparison can change.

use crate::store::run::settings::switch_async_writes;
use cluster::input::{Input, Setting};
use cluster::view::NetworkFault;
use cluster::{Cluster, ClusterConfig, HostKind};
use raft_core::NO_LIMIT;

/// A setting with its other value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Change {
    /// In thousandths.
    Loss(u16),
    Delay((u64, u64)),
    Fsync((u64, u64)),
    /// The least election timeout, in ticks.
    ElectionTick(u64),
    Inflight(usize),
    MaxSizePerMsg(u64),
    PreVote(bool),
    CheckQuorum(bool),
    AsyncWrites(bool),
    Host(HostKind),
    Seed(u64),
}

impl Change {
    /// Returns the values that are offered for a run with this seed. They include each default.
    pub(crate) fn offered(seed: u64) -> Vec<Change> {
        let default = ClusterConfig::default();
        [
            &[0, 50, 200, 400].map(Change::Loss)[..],
            &[(1, 5), default.delay_ms, (100, 300)].map(Change::Delay),
            &[default.fsync_ms, (100, 100), (300, 300)].map(Change::Fsync),
            &[5, default.election_tick, 20].map(Change::ElectionTick),
            &[1, 2, default.max_inflight_msgs, 256].map(Change::Inflight),
            &[0, NO_LIMIT].map(Change::MaxSizePerMsg),
            &[false, true].map(Change::PreVote),
            &[false, true].map(Change::CheckQuorum),
            &[false, true].map(Change::AsyncWrites),
            &[HostKind::Raftexample, HostKind::EtcdServer].map(Change::Host),
            &[1, 2, 3].map(|offset| Change::Seed(seed.wrapping_add(offset))),
        ]
        .concat()
    }

    /// Returns a new cluster like `origin`, or `None` if its other settings rule this value out.
    pub(crate) fn apply_to_cluster(self, origin: &Cluster) -> Option<Cluster> {
        Cluster::new(self.apply_to_config(origin.config().clone())).ok()
    }

    /// Returns whether a new cluster would have other settings than `origin`.
    pub(crate) fn alters(self, origin: &Cluster) -> bool {
        self.apply_to_config(origin.config().clone()) != *origin.config()
    }

    fn apply_to_config(self, mut config: ClusterConfig) -> ClusterConfig {
        match self {
            Change::Loss(loss) => config.loss = loss,
            Change::Delay(ms) => config.delay_ms = ms,
            Change::Fsync(ms) => config.fsync_ms = ms,
            Change::ElectionTick(ticks) => config.election_tick = ticks,
            Change::Inflight(count) => config.max_inflight_msgs = count,
            Change::MaxSizePerMsg(bytes) => config.max_size_per_msg = bytes,
            Change::PreVote(on) => (config.pre_vote, config.pre_vote_nodes) = (on, Vec::new()),
            Change::CheckQuorum(on) => config.check_quorum = on,
            Change::AsyncWrites(on) => {
                config.async_writes = on;
                config.group_commit = on.then_some(true).or(config.group_commit);
            }
            Change::Host(host) => config.host = host,
            Change::Seed(seed) => config.seed = seed,
        }
        config
    }

    /// Replaces the value in an action of the `original` run. The value of a single link or disk
    /// is a fault and stays, unless it returns to the value of all others.
    pub(crate) fn apply_to_input(self, mut input: Input, original: &Cluster) -> Input {
        if let Change::AsyncWrites(on) = self
            && let Input::Set(Setting::AsyncWrites(_)) | Input::AsyncWrites { .. } = input
        {
            return switch_async_writes(on);
        }
        let Input::Set(setting) = &mut input else {
            return input;
        };
        let config = original.config();
        let common = original.network_faults().into_iter().find_map(|fault| match fault {
            NetworkFault::Rules { link: None, settings } => settings.loss.zip(settings.delay_ms),
            _ => None,
        });
        let (common_loss, common_delay) = common.unwrap_or((config.loss, config.delay_ms));
        match (self, setting) {
            (Change::Loss(new), Setting::Link { link, settings })
                if settings.loss.is_some_and(|it| link.is_none() || it == common_loss) =>
            {
                settings.loss = Some(new)
            }
            (Change::Delay(new), Setting::Link { link, settings })
                if settings.delay_ms.is_some_and(|it| link.is_none() || it == common_delay) =>
            {
                settings.delay_ms = Some(new)
            }
            (Change::Fsync(new), Setting::Fsync { node, ms })
                if node.is_none() || *ms == config.fsync_ms =>
            {
                *ms = new
            }
            (Change::Inflight(new), Setting::MaxInflightMsgs(count)) => *count = new,
            (Change::MaxSizePerMsg(new), Setting::MaxSizePerMsg(bytes)) => *bytes = new,
            (Change::PreVote(new), Setting::PreVote(on))
            | (Change::CheckQuorum(new), Setting::CheckQuorum(on)) => *on = new,
            _ => {}
        }
        input
    }
}
