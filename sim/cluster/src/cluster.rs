//! A cluster of staged hosts under a virtual clock.
//!
//! Scheduled work runs in order of time. At the same time, stages run first, then arrivals in order of sending, then
//! ticks, client timers and restarts. [`Cluster::apply`] is the only entry point, and it is total: an input that cannot
//! be applied changes nothing.
mod clients;
mod clock;
mod config;
mod network;
mod nodes;
mod reports;
mod scene;
mod settings;
mod settle;

pub use config::{ClusterConfig, ClusterError, MAX_NODES};
pub(crate) use config::{RETRY_MS, STAGE_MS};
pub(crate) use reports::Report;

use crate::clients::Clients;
use crate::event::{Event, Violation};
use crate::host::Host;
use crate::input::{Input, MessageId, Refusal};
use crate::invariants::Checker;
use crate::network::Network;
use crate::prng::Prng;
use crate::rule::Rules;
use crate::view::{CellView, LinkView, MessageView, NetworkFault, NodeView, RequestView};
use raft_core::{ConfState, Entry, Index, NodeId, ProbeStrategy, ReadState, StateType};
use scene::Hosts;
use std::ops::RangeInclusive;

/// PRNG stream of the network's delays; nodes use their ids.
const NETWORK_STREAM: u64 = 1_000;

/// A simulated cluster, as a plain value.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// Boxed because it is large.
    config: Box<ClusterConfig>,
    now_ms: u64,
    /// In order of id, from 1.
    hosts: Vec<Host>,
    /// Boxed so that the variants of a `Lab` have similar sizes.
    network: Box<Network>,
    clients: Box<Clients>,
    checker: Checker,
    violations: Vec<Violation>,
    was_modified: bool,
}

/// Effects of the input that is being applied.
#[derive(Debug, Default)]
struct Step {
    events: Vec<Event>,
    /// Nodes whose raft, host, disk or clients it affected, each once, in order.
    touched: Vec<NodeId>,
    /// Entries that the key-value machine of the first of them applied.
    applied: Vec<Entry>,
    /// Read states from its raft.
    reads: Vec<ReadState>,
    /// Evidence of answers to clients that no linearization explains.
    broken: Vec<String>,
}

impl Cluster {
    /// A cluster whose nodes all run with empty disks.
    pub fn new(config: ClusterConfig) -> Result<Self, ClusterError> {
        config.validate()?;
        let seed = config.seed;
        let host = |id: &NodeId| Host::new(*id, config.host_config(*id), seed);
        let hosts: Vec<Host> = (1..=config.nodes()).map(|id| host(&id)).collect();
        let delays = Prng::stream(seed, NETWORK_STREAM);
        let (clock, rules) = (config.clock, config.link_rules());
        let network = Network::new(delays, rules, clock, config.snapshot_ms_per_kib);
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
        for host in &mut cluster.hosts {
            host.set_clock(clock, 0);
        }
        Ok(cluster)
    }

    /// Starts nodes from what lies on their disks. What was committed before the latest snapshot is unknown.
    fn load_disks(&mut self) {
        let disks = &self.config.disks;
        let Some(unknown) = disks.iter().map(|disk| disk.snapshot.index).max() else {
            return;
        };
        for disk in disks {
            let host = self.hosts.get_mut(disk.node as usize - 1);
            host.into_iter().for_each(|host| host.load(disk));
        }
        self.clients.start_after(unknown);
        self.checker = Checker::new(&Hosts(&self.hosts));
        self.checker.start_after(unknown);
        for node in 1..=self.node_count() {
            self.checker.follow(&Hosts(&self.hosts), node);
        }
    }

    /// The configuration, including later changes.
    pub fn config(&self) -> &ClusterConfig {
        &self.config
    }

    /// Client timeout, ms (0 = forever), and number of retries.
    pub fn retry_policy(&self) -> (u64, u32) {
        self.clients.policy()
    }

    /// Applies an input and returns its events; an input that cannot be applied changes nothing.
    pub fn apply(&mut self, input: &Input) -> Vec<Event> {
        // `next` itself finds out whether anything is scheduled.
        if *input != Input::Next && self.check(input).is_err() {
            return Vec::new();
        }
        let mut step = Step::default();
        match input {
            Input::Next => self.next(&mut step),
            Input::Node(node, input) => self.apply_to_node(*node, input, &mut step),
            Input::Message(message, input) => self.apply_to_message(*message, *input, &mut step),
            Input::Network(input) => self.apply_to_network(input, &mut step),
            Input::AddNode => self.add_node(&mut step),
            Input::Set(setting) => self.set(setting, &mut step),
            Input::SetClock { on } => self.switch_clock(*on, &mut step),
        }
        self.settle(step)
    }

    /// Whether an input can be applied now.
    pub fn check(&self, input: &Input) -> Result<(), Refusal> {
        match input {
            Input::Next => match self.peek() {
                Some(_) => Ok(()),
                None => Err(Refusal::NothingScheduled),
            },
            Input::Node(node, input) => self.check_node(*node, input),
            Input::Message(message, input) => self.check_message(*message, *input),
            Input::Network(input) => self.check_network(input),
            Input::AddNode if self.hosts.len() < MAX_NODES => Ok(()),
            Input::AddNode => Err(Refusal::TooManyNodes { limit: MAX_NODES }),
            Input::Set(setting) => self.check_setting(setting),
            Input::SetClock { .. } => Ok(()),
        }
    }

    /// Virtual time, ms.
    pub fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// Virtual time of the next scheduled work, ms; `None` when nothing is scheduled.
    pub fn peek(&self) -> Option<u64> {
        self.next_due().map(|(at_ms, _)| at_ms)
    }

    pub fn node_count(&self) -> u64 {
        self.hosts.len() as u64
    }

    /// Every node, in order of id.
    pub fn nodes(&self) -> Vec<NodeView> {
        let view = |host: &Host| {
            let mut view = host.view(self.config.clock);
            view.isolated = self.is_isolated(host.id());
            view
        };
        self.hosts.iter().map(view).collect()
    }

    /// The entries of a node's log within `range`, in order; those that do not exist are left out.
    pub fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<CellView> {
        self.existing(node)
            .map_or_else(|_| Vec::new(), |host| host.cells(range))
    }

    /// The configuration that a node uses; `None` while its process is down.
    pub fn conf_state(&self, node: NodeId) -> Option<ConfState> {
        let raw = self.existing(node).ok()?.raw()?;
        Some(raw.raft().trk().conf_state())
    }

    /// Messages in flight, in order of sending.
    pub fn messages(&self) -> Vec<MessageView> {
        self.network.views().collect()
    }

    pub fn message_count(&self) -> usize {
        self.network.len()
    }

    /// The message at a position, in order of sending.
    pub fn message_at(&self, position: usize) -> Option<MessageId> {
        self.network.at(position)
    }

    pub fn message(&self, id: MessageId) -> Option<MessageView> {
        self.network.view(id)
    }

    pub fn first_message_where(&self, holds: impl Fn(&MessageView) -> bool) -> Option<MessageId> {
        self.network
            .views()
            .find(|message| holds(message))
            .map(|message| message.id)
    }

    /// The role of a node; `None` while its process is down.
    pub fn role(&self, node: NodeId) -> Option<StateType> {
        let raw = self.existing(node).ok()?.raw()?;
        Some(raw.raft().state())
    }

    /// The invariant checker, with its record of committed entries and lost disks.
    pub fn checker(&self) -> &Checker {
        &self.checker
    }

    /// The directed links that are cut, in order.
    pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
        self.network.links.cuts().collect()
    }

    /// Every directed link, in order.
    pub fn links(&self) -> Vec<LinkView> {
        let nodes = 1..=self.hosts.len() as NodeId;
        let ends = nodes
            .clone()
            .flat_map(|from| nodes.clone().map(move |to| (from, to)));
        ends.filter(|(from, to)| from != to)
            .map(|(from, to)| self.network.links.view(from, to))
            .collect()
    }

    /// Everything that [`NetworkInput::Heal`](crate::input::NetworkInput::Heal) would undo: cuts, held links and messages, and changed link settings.
    pub fn network_faults(&self) -> Vec<NetworkFault> {
        self.network.faults()
    }

    /// Open client requests, oldest first.
    pub fn open_requests(&self) -> Vec<RequestView> {
        self.clients.open_views()
    }

    pub fn finished_request_count(&self) -> usize {
        self.clients.done_count()
    }

    /// The requests that finished most recently, at most `last` of them, in order of their end.
    pub fn finished_requests(&self, last: usize) -> Vec<RequestView> {
        self.clients.done_views(last)
    }

    /// Number of answers that were not checked for linearizability, because the search space was too large; see
    /// `crate::linearizability`.
    pub fn unchecked_answers(&self) -> u64 {
        self.clients.not_judged()
    }

    /// The strategy by which leaders look for the last matching entry.
    pub fn probe(&self) -> ProbeStrategy {
        self.config.probe
    }

    /// The rules in force; with any of them off, this is a modified raft.
    pub fn rules(&self) -> Rules {
        self.config.rules
    }

    pub fn seed(&self) -> u64 {
        self.config.seed
    }

    /// The violated invariants so far, in order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Switches the virtual clock; the same as [`Input::SetClock`].
    pub fn set_clock(&mut self, on: bool) {
        self.apply(&Input::SetClock { on });
    }

    fn existing(&self, node: NodeId) -> Result<&Host, Refusal> {
        let index = node.checked_sub(1).and_then(|at| usize::try_from(at).ok());
        index
            .and_then(|at| self.hosts.get(at))
            .ok_or(Refusal::UnknownNode { node })
    }

    fn running(&self, node: NodeId) -> Result<&Host, Refusal> {
        let host = self.existing(node)?;
        if host.is_up() {
            Ok(host)
        } else {
            Err(Refusal::NodeDown { node })
        }
    }

    /// The host of an id that was checked to exist.
    fn host(&mut self, node: NodeId) -> &mut Host {
        &mut self.hosts[node as usize - 1]
    }

    /// The same, for an action on it: the step has to be settled there.
    fn touch(&mut self, node: NodeId, step: &mut Step) -> &mut Host {
        if !step.touched.contains(&node) {
            step.touched.push(node);
        }
        self.host(node)
    }

    /// The directed links between a node and all others.
    fn links_of(&self, node: NodeId) -> impl Iterator<Item = (NodeId, NodeId)> + use<> {
        let others = (1..=self.hosts.len() as u64).filter(move |other| *other != node);
        others.flat_map(move |other| [(node, other), (other, node)])
    }

    fn is_isolated(&self, node: NodeId) -> bool {
        let is_cut = |link| self.network.links.is_cut(link);
        self.hosts.len() > 1 && self.links_of(node).all(is_cut)
    }
}
