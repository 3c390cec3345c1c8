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

impl RunState {
    /// Returns the settings without the members, the logs and the faults. Returns `None` if the run
    /// is not a simulated cluster.
    pub(in crate::store) fn cluster_settings(&self) -> Option<ClusterConfig> {
        let cluster = self.lab().cluster()?;
        let (current, links) = (cluster.config().clone(), self.changed_link_settings());
        let links = links.unwrap_or_default();
        let (client_timeout_ms, client_retries) = cluster.retry_policy();
        let ClusterConfig { voters, learners, disks, clock, version, .. } =
            ClusterConfig::default();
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
    fn changed_link_settings(&self) -> Option<LinkSettings> {
        self.lab().network_faults().into_iter().find_map(|fault| match fault {
            NetworkFault::Rules { link: None, settings } => Some(settings),
            _ => None,
        })
    }

    /// Returns the inputs with which the user has changed the settings of the whole cluster.
    pub(in crate::store) fn changed_settings(&self) -> Vec<Input> {
        let own_steps = self.setup.notes_valid_until..self.position();
        let own = self.timeline.inputs().actions().filter(|(at, _)| own_steps.contains(at));
        let is_kept = |input: &&Input| match input {
            // Healing the network has restored those of the configuration.
            Input::Set(Setting::Link { link, .. }) => {
                link.is_none() && self.changed_link_settings().is_some()
            }
            Input::Set(Setting::Fsync { node, .. } | Setting::Tick { node, .. }) => node.is_none(),
            Input::Set(_) | Input::AsyncWrites { .. } => true,
            _ => false,
        };
        let current = |input: &Input| match (input, self.changed_link_settings()) {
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
