//! The settings that take a new run. Changing one keeps the others that the user has chosen.

use crate::action::Hosts;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::scenarios::{DEFAULT_SCENARIO, NODE_COUNTS};
use crate::store::run::settings::kept::{are_default, empty_cluster};
use crate::store::run::setup::{Setup, Source};
use cluster::input::{Input, Setting};
use cluster::{ClusterConfig, HostKind};
use raft_core::ProbeStrategy;

/// The commands of the default scenario.
const ELECTION: &str = "run until leader\nrun until quiet\n";

impl Store {
    /// Returns the settings that the user has chosen, without those of a scenario or a lesson.
    fn own_settings(&self) -> Option<ClusterConfig> {
        let is_scenario = matches!(self.run.setup.source, Source::BuiltIn(_));
        self.run.own_settings(is_scenario || self.study.lesson.is_some())
    }

    /// Starts a cluster of this size that has just elected a leader.
    pub(super) fn set_nodes(&mut self, nodes: u64) {
        let nodes = nodes.clamp(*NODE_COUNTS.start(), *NODE_COUNTS.end());
        match self.own_settings().filter(|it| !are_default(it)) {
            Some(settings) => self.open_cluster(settings, nodes, ELECTION),
            None => self.open_default_cluster(nodes),
        }
        self.run.origin.is_user_script = true;
    }

    /// Keeps only the seed and the probe strategy.
    pub(in crate::store) fn open_default_cluster(&mut self, nodes: u64) {
        let (source, probe) = (Source::BuiltIn(DEFAULT_SCENARIO.to_owned()), self.lab().probe());
        self.start(Setup::new(source, nodes, self.run.setup.seed, probe));
    }

    /// Starts an empty cluster. Undo returns to the current run.
    pub(super) fn set_hosts(&mut self, hosts: Hosts) {
        let Some(mut settings) = self.own_settings() else { return };
        settings.bootstrap = hosts.bootstrap;
        settings.host = if hosts.is_server { HostKind::EtcdServer } else { HostKind::Raftexample };
        let ends_async_writes = hosts.is_server && std::mem::take(&mut settings.async_writes);
        self.run.user.has_moved = true;
        self.open_cluster(settings, self.lab().node_summaries().len() as u64, "");
        self.run.origin.is_user_script = true;
        if ends_async_writes {
            self.view.notices.inform(keys::NOTICE_ASYNC_WRITES_OFF, Vec::new());
        }
    }

    /// Starts a cluster, and runs the `commands` unless its settings make them fail.
    fn open_cluster(&mut self, settings: ClusterConfig, nodes: u64, commands: &str) {
        let Some(script) = empty_cluster(settings, nodes) else { return };
        let mut setup = Setup::of_script(Source::Custom(format!("{script}{commands}")));
        match setup.start() {
            Ok(timeline) => self.replace_run(setup, timeline),
            Err(_) => {
                self.start(Setup::of_script(Source::Custom(script)));
            }
        }
    }

    pub(super) fn set_seed(&mut self, seed: u64) {
        self.restart_with_settings(self.run.changed_settings(), &|setup| setup.seed = seed);
    }

    pub(super) fn set_probe(&mut self, probe: ProbeStrategy) {
        let mut settings = self.run.changed_settings();
        settings.retain(|input| !matches!(input, Input::Set(Setting::Probe(_))));
        self.restart_with_settings(settings, &|setup| setup.probe = probe);
    }

    /// Plays the script again, and then applies the user's `settings`. It could fail with them.
    fn restart_with_settings(&mut self, settings: Vec<Input>, change: &dyn Fn(&mut Setup)) {
        if self.restart(change) {
            self.run.origin.is_user_script = true;
            self.player().keep_settings(settings);
        }
    }
}
