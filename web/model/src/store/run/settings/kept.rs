//! The settings that a new run takes over from the current one.

use crate::store::run::RunState;
use crate::store::run::player::Player;
use cluster::input::{Input, LinkSettings, Setting};
use cluster::view::NetworkFault;
use cluster::{Cluster, ClusterConfig};
use timeline::Timeline;
use timeline::lab::Lab;

/// Returns whether at most the seed and the probe strategy differ from their defaults.
pub(in crate::store) fn are_default(config: &ClusterConfig) -> bool {
    *config == ClusterConfig { seed: config.seed, probe: config.probe, ..ClusterConfig::default() }
}

/// Returns the script of an empty cluster with these settings.
pub(in crate::store) fn empty_cluster(config: ClusterConfig, nodes: u64) -> Option<String> {
    let cluster = Cluster::new(ClusterConfig { voters: (1..=nodes).collect(), ..config }).ok()?;
    Some(script::write(&Timeline::new(Lab::Cluster(cluster))))
}

/// Returns the settings without the members, the logs and the faults. Returns `None` if the run is
/// not a simulated cluster.
fn settings_of(lab: &Lab) -> Option<ClusterConfig> {
    let cluster = lab.cluster()?;
    let (current, links) = (cluster.config().clone(), changed_link_settings(lab));
    let links = links.unwrap_or_default();
    let (client_timeout_ms, client_retries) = cluster.retry_policy();
    let ClusterConfig { voters, learners, disks, clock, version, .. } = ClusterConfig::default();
    Some(ClusterConfig {
        version,
        voters,
        learners,
        disks,
        clock,
        client_timeout_ms,
        client_retries,
        delay_ms: links.delay_ms.unwrap_or(current.delay_ms),
        loss: links.loss.unwrap_or(current.loss),
        duplication: links.duplication.unwrap_or(current.duplication),
        reorder: links.reorder.unwrap_or(current.reorder),
        ..current
    })
}

/// Returns the settings of all links, if they are no longer those of the configuration.
fn changed_link_settings(lab: &Lab) -> Option<LinkSettings> {
    lab.network_faults().into_iter().find_map(|fault| match fault {
        NetworkFault::Rules { link: None, settings } => Some(settings),
        _ => None,
    })
}

/// Returns the defaults, with the seed, the probe strategy and each setting that differs between
/// `before` and `now`.
fn changes_between(before: &ClusterConfig, now: &ClusterConfig) -> ClusterConfig {
    let mut kept = ClusterConfig { seed: now.seed, probe: now.probe, ..ClusterConfig::default() };
    macro_rules! keep_changed {
        ($($setting:ident),*) => { $(
            if now.$setting != before.$setting {
                kept.$setting = now.$setting;
            }
        )* };
    }
    keep_changed!(pre_vote, check_quorum, lease_reads, max_inflight_msgs, max_size_per_msg);
    keep_changed!(async_writes, group_commit, tick_ms, fsync_ms, supervisor_ms);
    keep_changed!(snapshot_every, snapshot_keep, client_timeout_ms, client_retries);
    keep_changed!(delay_ms, loss, duplication, reorder);
    // Raft rejects lease reads without it.
    kept.check_quorum |= kept.lease_reads;
    kept
}

impl RunState {
    /// Returns the settings for a new cluster, or `None` if the run is not a simulated cluster. If
    /// the script `is_prepared` by somebody else, what only it has chosen stays behind.
    pub(in crate::store) fn own_settings(&self, is_prepared: bool) -> Option<ClusterConfig> {
        let now = settings_of(self.lab())?;
        if !is_prepared {
            return Some(now);
        }
        let mut scripted = self.timeline.clone();
        scripted.seek(self.setup.notes_valid_until.min(self.position()));
        Some(changes_between(&settings_of(scripted.lab())?, &now))
    }

    /// Returns the inputs with which the user has changed the settings of the whole cluster.
    pub(in crate::store) fn changed_settings(&self) -> Vec<Input> {
        let own_steps = self.setup.notes_valid_until..self.position();
        let own = self.timeline.inputs().actions().filter(|(at, _)| own_steps.contains(at));
        let is_kept = |input: &&Input| match input {
            // Healing the network has restored those of the configuration.
            Input::Set(Setting::Link { link, .. }) => {
                link.is_none() && changed_link_settings(self.lab()).is_some()
            }
            Input::Set(Setting::Fsync { node, .. } | Setting::Tick { node, .. }) => node.is_none(),
            Input::Set(_) | Input::AsyncWrites { .. } => true,
            _ => false,
        };
        let current = |input: &Input| match (input, changed_link_settings(self.lab())) {
            (Input::Set(Setting::Link { .. }), Some(settings)) => {
                Input::Set(Setting::Link { link: None, settings })
            }
            _ => input.clone(),
        };
        let mut inputs = Vec::from_iter(own.map(|(_, input)| input).filter(is_kept).map(current));
        inputs.dedup();
        inputs
    }
}

impl Player<'_> {
    /// Applies the settings of the previous run. Undo leads back to that run, and not to this one
    /// without them.
    pub(in crate::store) fn keep_settings(&mut self, settings: Vec<Input>) {
        if !settings.is_empty() {
            self.push_accepted(&settings);
            self.follow_inputs(0);
        }
    }
}
