//! The simulated cluster: hosts, a network and clients under a virtual clock.
//!
//! Scheduled work runs in time order. Among work that is due at the same time, blocked proposals
//! go first, then host stages, then message arrivals in the order of sending, then ticks, client
//! timers, restarts and steady writes. All changes go through [`Cluster::apply`], which takes any
//! input and ignores those that cannot be applied.
mod backoff;
mod checker_state;
mod clients;
mod clock;
mod copies;
mod costs;
mod delivery;
mod finish_step;
mod load;
mod nodes;
mod reports;
mod requests;
mod settings;
mod views;
mod waiting_reads;

pub use backoff::BackoffRound;

use crate::clients::Clients;
use crate::config::{ClusterConfig, ClusterError, MAX_NODES};
use crate::event::{Event, Violation};
use crate::host::Host;
use crate::input::{Input, InputError, Setting};
use crate::invariants::Checker;
use crate::network::Network;
use crate::prng::Prng;
use checker_state::Hosts;
use raft_core::{Entry, Index, NodeId, ReadState};

/// The PRNG stream of the network. Each host uses the stream with its node id.
const NETWORK_STREAM: u64 = 1_000;

/// A simulated cluster. It is a plain value, so a clone is a complete checkpoint.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// Boxed because it is large.
    config: Box<ClusterConfig>,
    now_ms: u64,
    /// The host of node `n` is at index `n - 1`.
    hosts: Vec<Host>,
    /// Boxed so that the variants of a `Lab` have similar sizes.
    network: Box<Network>,
    clients: Box<Clients>,
    checker: Checker,
    violations: Vec<Violation>,
    /// Whether any rule has been switched off at some point in this run.
    was_modified: bool,
}

/// Collects the effects of the input that is being applied.
#[derive(Debug, Default)]
struct Step {
    events: Vec<Event>,
    /// The nodes whose raft, host, disk or clients were affected, in order and without duplicates.
    touched: Vec<NodeId>,
    /// The entries that the first touched node applied to its state machine.
    applied: Vec<Entry>,
    /// The read states that the first touched node's raft returned.
    reads: Vec<ReadState>,
    /// Descriptions of client replies that are not linearizable.
    unexplained: Vec<String>,
}

impl Cluster {
    /// Creates a cluster in which every node is running. Disks are empty unless `config.disks`
    /// provides their contents.
    ///
    /// Returns an error if [`ClusterConfig::validate`] rejects the configuration, or if no Raft
    /// node could have written one of the disks.
    pub fn new(config: ClusterConfig) -> Result<Self, ClusterError> {
        config.validate()?;
        for disk in &config.disks {
            disk.validate()?;
        }
        let seed = config.seed;
        let host = |id: &NodeId| Host::new(*id, config.host_config(*id), seed);
        let hosts: Vec<Host> = (1..=config.node_count()).map(|id| host(&id)).collect();
        let delays = Prng::stream(seed, NETWORK_STREAM);
        let (clock, rules) = (config.clock, config.link_config());
        let network = Network::new(
            delays,
            rules,
            clock,
            config.snapshot_ms_per_kib,
            config.version,
        );
        let mut cluster = Self {
            now_ms: 0,
            network: Box::new(network),
            clients: Box::new(Clients::new(&config)),
            checker: Checker::new(&Hosts(&hosts)),
            violations: Vec::new(),
            was_modified: !config.rules.all_hold(),
            hosts,
            config: Box::new(config),
        };
        cluster.load_disks();
        cluster
            .checker
            .expect_bootstrap(cluster.last_bootstrap_index());
        for host in &mut cluster.hosts {
            host.set_clock(clock, 0);
        }
        Ok(cluster)
    }

    /// Restarts nodes from the disks in the configuration. The entries up to the newest snapshot on
    /// any of these disks are unknown, so they are not checked.
    fn load_disks(&mut self) {
        let disks = &self.config.disks;
        let Some(last_unknown) = disks.iter().map(|disk| disk.snapshot.index).max() else {
            return;
        };
        for disk in disks {
            let host = self.hosts.get_mut(disk.node as usize - 1);
            host.into_iter().for_each(|host| host.load_disk(disk));
        }
        self.clients.start_after(last_unknown);
        self.checker = Checker::new(&Hosts(&self.hosts));
        self.checker.start_after(last_unknown);
        for node in 1..=self.node_count() {
            self.checker.record_state(&Hosts(&self.hosts), node);
        }
    }

    /// Returns the configuration, including cluster-wide settings that changed during the run.
    /// Changes to link and client settings are not included.
    pub fn config(&self) -> &ClusterConfig {
        &self.config
    }

    /// Returns the client timeout in ms (0 means forever) and the number of retries.
    pub fn retry_policy(&self) -> (u64, u32) {
        self.clients.retry_policy()
    }

    /// Applies an input and returns its events. An input that [`check`](Self::check) rejects
    /// changes nothing.
    pub fn apply(&mut self, input: &Input) -> Vec<Event> {
        // `run_next_due` handles an empty schedule itself, which saves a second search.
        if *input != Input::Next && self.check(input).is_err() {
            return Vec::new();
        }
        let mut step = Step::default();
        match *input {
            Input::Next => self.run_next_due(&mut step),
            Input::Wait { ms } => self.now_ms += ms,
            Input::Node(node, ref input) => self.apply_to_node(node, input, &mut step),
            Input::Message(message, input) => self.apply_to_message(message, input, &mut step),
            Input::Network(ref input) => self.apply_to_network(input, &mut step),
            Input::AddNode => self.add_node(&mut step),
            Input::Set(ref setting) => self.apply_setting(setting, &mut step),
            Input::AsyncWrites { group_commit } => {
                self.enable_async_writes(group_commit, &mut step)
            }
            Input::SetClock { on } => self.switch_clock(on, &mut step),
            Input::Load { rate, node } => self.set_load(rate, node),
        }
        self.finish_step(step)
    }

    /// Checks whether an input can be applied now, and returns the reason if it cannot.
    pub fn check(&self, input: &Input) -> Result<(), InputError> {
        if let Some(node) = self.next_to_start()
            && *input != Input::Next
        {
            return Err(InputError::NodeDown { node });
        }
        match *input {
            Input::Next => match self.peek() {
                Some(_) => Ok(()),
                None => Err(InputError::NothingScheduled),
            },
            Input::Wait { ms } => self.check_wait(ms),
            Input::Node(node, ref input) => self.check_node(node, input),
            Input::Message(message, input) => self.check_message(message, input),
            Input::Network(ref input) => self.check_network(input),
            Input::AddNode if self.hosts.len() < MAX_NODES => Ok(()),
            Input::AddNode => Err(InputError::TooManyNodes { limit: MAX_NODES }),
            Input::Set(ref setting) => self.check_setting(setting),
            Input::AsyncWrites { .. } => self.check_setting(&Setting::AsyncWrites(true)),
            Input::SetClock { .. } => Ok(()),
            Input::Load { rate, node } => self.check_load(rate, node),
        }
    }

    /// Returns the member that the next step starts for the first time, if any has yet to start.
    pub fn next_to_start(&self) -> Option<NodeId> {
        if !self.config.bootstrap {
            return None;
        }
        let host = self.hosts.iter().find(|host| !host.has_started());
        host.map(Host::id)
    }

    /// Returns the index of the last entry that `Bootstrap` creates, or 0 without a bootstrap.
    pub fn last_bootstrap_index(&self) -> Index {
        if self.config.bootstrap {
            self.config.node_count()
        } else {
            0
        }
    }

    /// Returns the virtual time in ms.
    pub fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// Returns the virtual time of the next scheduled work in ms, or `None` if nothing is
    /// scheduled.
    pub fn peek(&self) -> Option<u64> {
        self.next_due().map(|(at_ms, _)| at_ms)
    }

    /// Starts or stops the virtual clock. This is shorthand for applying [`Input::SetClock`].
    pub fn set_clock(&mut self, on: bool) {
        self.apply(&Input::SetClock { on });
    }

    /// Returns the host of a node, whether it is up or down.
    fn existing_host(&self, node: NodeId) -> Result<&Host, InputError> {
        let index = node.checked_sub(1).and_then(|at| usize::try_from(at).ok());
        index
            .and_then(|at| self.hosts.get(at))
            .ok_or(InputError::UnknownNode { node })
    }

    /// Returns the host of a node whose process is up, even if it is paused.
    fn running_host(&self, node: NodeId) -> Result<&Host, InputError> {
        let host = self.existing_host(node)?;
        if host.is_up() {
            Ok(host)
        } else {
            Err(InputError::NodeDown { node })
        }
    }

    /// Returns the host of a node. Panics if the node does not exist.
    fn host_mut(&mut self, node: NodeId) -> &mut Host {
        &mut self.hosts[node as usize - 1]
    }

    /// Returns the host of a node for modification, and notes the node in `step` so that
    /// `finish_step` processes it.
    fn touch_host(&mut self, node: NodeId, step: &mut Step) -> &mut Host {
        if !step.touched.contains(&node) {
            step.touched.push(node);
        }
        self.host_mut(node)
    }

    /// Returns the links to and from a node.
    fn node_links(&self, node: NodeId) -> impl Iterator<Item = (NodeId, NodeId)> + use<> {
        let others = (1..=self.hosts.len() as u64).filter(move |other| *other != node);
        others.flat_map(move |other| [(node, other), (other, node)])
    }

    /// Returns whether every link to and from a node is cut. A sole node is never isolated.
    fn is_isolated(&self, node: NodeId) -> bool {
        let is_cut = |link| self.network.links.is_cut(link);
        self.hosts.len() > 1 && self.node_links(node).all(is_cut)
    }
}
