//! The simulated cluster: hosts, a network and clients under a virtual clock.
//!
//! Scheduled work runs in time order. Among work that is due at the same time, host stages run
//! first, then message arrivals in the order of sending, then ticks, client timers and restarts.
//! All changes go through [`Cluster::apply`], which takes any input and ignores those that cannot
//! be applied.
mod checker_state;
mod clients;
mod clock;
mod costs;
mod finish_step;
mod network;
mod nodes;
mod reports;
mod requests;
mod settings;

use crate::clients::Clients;
use crate::config::{ClusterConfig, ClusterError, MAX_NODES};
use crate::event::{Event, Violation};
use crate::host::{Detail, Host};
use crate::input::{Input, InputError, MessageId};
use crate::invariants::Checker;
use crate::network::Network;
use crate::observe::storage_view;
use crate::options::ClusterOptions;
use crate::prng::Prng;
use crate::rule::Rules;
use crate::view::{
    EntryView, Internals, LinkView, MessageView, NetworkFault, NodeView, PlacesView, ReplayView,
    RequestView, StorageView,
};
use checker_state::Hosts;
use raft_core::{ConfState, Entry, Index, Message, NodeId, ProbeStrategy, ReadState, StateType};
use std::ops::RangeInclusive;

/// The PRNG stream of the network. Each host uses the stream with its node id.
const NETWORK_STREAM: u64 = 1_000;

/// A simulated cluster. It is a plain value, so a clone is a complete checkpoint.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// Boxed because it is large.
    config: Box<ClusterConfig>,
    options: Box<ClusterOptions>,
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
        Self::with_options(config, ClusterOptions::default())
    }

    /// Works like [`new`](Self::new), with the given options instead of the default ones.
    pub fn with_options(
        config: ClusterConfig,
        options: ClusterOptions,
    ) -> Result<Self, ClusterError> {
        config.validate()?;
        for disk in &config.disks {
            disk.validate()?;
        }
        let seed = config.seed;
        let host = |id: &NodeId| Host::new(*id, config.host_config(*id, &options), seed);
        let hosts: Vec<Host> = (1..=config.node_count()).map(|id| host(&id)).collect();
        let delays = Prng::stream(seed, NETWORK_STREAM);
        let (clock, rules) = (config.clock, config.link_config());
        let network = Network::new(
            delays,
            rules,
            clock,
            config.snapshot_ms_per_kib,
            options.version,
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
            options: Box::new(options),
        };
        cluster.load_disks();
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

    /// Returns the simulator version and the settings of single nodes.
    pub fn options(&self) -> &ClusterOptions {
        &self.options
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
        if let Some(ms) = input.wait_ms() {
            self.now_ms += ms;
            return Vec::new();
        }
        let mut step = Step::default();
        match input {
            Input::Next => self.run_next_due(&mut step),
            Input::Node(node, input) => self.apply_to_node(*node, input, &mut step),
            Input::Message(message, input) => self.apply_to_message(*message, *input, &mut step),
            Input::Network(input) => self.apply_to_network(input, &mut step),
            Input::AddNode => self.add_node(&mut step),
            Input::Set(setting) => self.apply_setting(setting, &mut step),
            Input::SetClock { on } => self.switch_clock(*on, &mut step),
        }
        self.finish_step(step)
    }

    /// Checks whether an input can be applied now, and returns the reason if it cannot.
    pub fn check(&self, input: &Input) -> Result<(), InputError> {
        if let Some(ms) = input.wait_ms() {
            return self.check_wait(ms);
        }
        match input {
            Input::Next => match self.peek() {
                Some(_) => Ok(()),
                None => Err(InputError::NothingScheduled),
            },
            Input::Node(node, input) => self.check_node(*node, input),
            Input::Message(message, input) => self.check_message(*message, *input),
            Input::Network(input) => self.check_network(input),
            Input::AddNode if self.hosts.len() < MAX_NODES => Ok(()),
            Input::AddNode => Err(InputError::TooManyNodes { limit: MAX_NODES }),
            Input::Set(setting) => self.check_setting(setting),
            Input::SetClock { .. } => Ok(()),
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

    /// Returns the number of nodes, including crashed nodes and those that are not members.
    pub fn node_count(&self) -> u64 {
        self.hosts.len() as u64
    }

    /// Returns a view of every node, in order of id.
    pub fn nodes(&self) -> Vec<NodeView> {
        self.node_views(Detail::Full)
    }

    /// Returns the target of the leadership transfer that `leader` aborted in its last call to
    /// raft, if it is still the leader. A timeout has no event, because etcd logs nothing for it.
    pub fn aborted_transferee(&self, leader: NodeId) -> Option<NodeId> {
        let host = self.hosts.iter().find(|host| host.id() == leader)?;
        host.aborted_transferee()
    }

    /// Returns whether `node` learned of a leader from `message` after it had forgotten its leader.
    /// This has no event, because etcd logs nothing for it.
    pub fn relearned_leader_from(&self, node: NodeId, message: MessageId) -> bool {
        self.existing_host(node)
            .is_ok_and(|host| host.relearned_leader_from(message))
    }

    /// Returns the index of the snapshot that `node` lost in its last crash, because it had
    /// restored the snapshot but not persisted it.
    pub fn snapshot_lost_in_crash(&self, node: NodeId) -> Option<Index> {
        self.existing_host(node).ok()?.snapshot_lost_in_crash
    }

    /// Returns the highest index that `node` had applied before any of its crashes.
    #[doc(hidden)]
    pub fn applied_before_crash(&self, node: NodeId) -> Index {
        self.existing_host(node)
            .map_or(0, |host| host.applied_before_crash)
    }

    /// Returns whether `message`, which `node` has just received, was duplicated, delayed, released
    /// or overtaken.
    #[doc(hidden)]
    pub fn was_disturbed(&self, node: NodeId, message: MessageId) -> bool {
        self.existing_host(node)
            .is_ok_and(|host| host.disturbed.contains(&message))
    }

    /// Returns whether a message that was duplicated, delayed or released is due to arrive.
    #[doc(hidden)]
    pub fn has_disturbed_message(&self) -> bool {
        self.network.has_disturbed_message()
    }

    /// Returns the configuration that `node` used when it last crashed.
    #[doc(hidden)]
    pub fn config_at_crash(&self, node: NodeId) -> Option<&ConfState> {
        self.existing_host(node).ok()?.config_at_crash.as_deref()
    }

    /// Returns the first index that the last compaction on `node` discarded. Returns `None` if the
    /// node is down, or if that compaction continues after `Advance`.
    #[doc(hidden)]
    pub fn finished_compaction_start(&self, node: NodeId) -> Option<Index> {
        self.existing_host(node).ok()?.finished_compaction_start()
    }

    /// Returns the entries of a node's log within `range`, in order. Indexes without an entry are
    /// skipped.
    pub fn entries(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        self.existing_host(node)
            .map_or_else(|_| Vec::new(), |host| host.entry_views(range))
    }

    /// Returns the contents of a node's `Storage`, or `None` if the node is down or does not exist.
    pub fn storage(&self, node: NodeId) -> Option<StorageView> {
        self.existing_host(node).ok()?.raw().map(storage_view)
    }

    /// Returns a node's `unstable`, `Storage` and WAL, with their entries within `range`.
    #[doc(hidden)]
    pub fn places(&self, node: NodeId, range: RangeInclusive<Index>) -> Option<PlacesView> {
        Some(self.existing_host(node).ok()?.places(range))
    }

    /// Returns the messages that a node has queued for its next `Ready`, except for vote responses
    /// and `MsgAppResp`. They move to the outbox when the host takes that `Ready`.
    pub fn outgoing(&self, node: NodeId) -> &[Message] {
        let raw = self.existing_host(node).ok().and_then(Host::raw);
        raw.map_or(&[], |raw| raw.raft().outgoing())
    }

    /// Iterates over the messages that a node's host has taken from raft and not passed on yet.
    /// Unlike the outbox, they include those to the node itself and those in a storage message.
    #[doc(hidden)]
    pub fn taken_messages(&self, node: NodeId) -> impl Iterator<Item = &Message> {
        self.existing_host(node)
            .into_iter()
            .flat_map(Host::taken_messages)
    }

    /// Iterates over all messages that a node has queued and not sent yet, in raft or in its host.
    #[doc(hidden)]
    pub fn queued_messages(&self, node: NodeId) -> impl Iterator<Item = &Message> {
        let raw = self.existing_host(node).ok().and_then(Host::raw);
        let after_append = raw.map_or(&[][..], |raw| raw.raft().msgs_after_append());
        self.taken_messages(node)
            .chain(self.outgoing(node))
            .chain(after_append)
    }

    /// Returns the state inside a node, or `None` if the node is down or does not exist.
    pub fn internals(&self, node: NodeId) -> Option<Internals> {
        self.existing_host(node).ok()?.internals()
    }

    /// Returns the data that a node's last restart read from its disk or, while the node is down,
    /// that the next one will read. Returns `None` if the node has never crashed.
    pub fn replay(&self, node: NodeId) -> Option<ReplayView> {
        self.existing_host(node).ok()?.replay_view()
    }

    /// Returns the configuration that a node uses, or `None` if the node is down or does not exist.
    pub fn conf_state(&self, node: NodeId) -> Option<ConfState> {
        let raw = self.existing_host(node).ok()?.raw()?;
        Some(raw.raft().trk().conf_state())
    }

    /// Returns the messages in flight, in the order of sending.
    pub fn messages(&self) -> Vec<MessageView> {
        self.network.views().collect()
    }

    /// Returns the number of messages in flight, including held ones.
    pub fn message_count(&self) -> usize {
        self.network.len()
    }

    /// Returns the id of the message at `position` in [`messages`](Self::messages).
    pub fn message_at(&self, position: usize) -> Option<MessageId> {
        self.network.id_at(position)
    }

    /// Returns a message, or `None` if it is not in flight.
    pub fn message(&self, id: MessageId) -> Option<MessageView> {
        self.network.view(id)
    }

    /// Returns the oldest message in flight that satisfies the predicate.
    pub fn first_message_where(
        &self,
        predicate: impl Fn(&MessageView) -> bool,
    ) -> Option<MessageId> {
        self.network
            .views()
            .find(|message| predicate(message))
            .map(|message| message.id)
    }

    /// Returns the role of a node, or `None` if the node is down or does not exist.
    pub fn role(&self, node: NodeId) -> Option<StateType> {
        let raw = self.existing_host(node).ok()?.raw()?;
        Some(raw.raft().state())
    }

    /// Returns the invariant checker, which records committed entries and lost disks.
    pub fn checker(&self) -> &Checker {
        &self.checker
    }

    /// Returns the cut links as sorted `(from, to)` pairs.
    pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
        self.network.links.cuts().collect()
    }

    /// Returns every directed link, sorted by sender and then by receiver.
    pub fn links(&self) -> Vec<LinkView> {
        let nodes = 1..=self.hosts.len() as NodeId;
        let ends = nodes
            .clone()
            .flat_map(|from| nodes.clone().map(move |to| (from, to)));
        ends.filter(|(from, to)| from != to)
            .map(|(from, to)| self.network.links.view(from, to))
            .collect()
    }

    /// Returns everything that [`NetworkInput::Heal`](crate::input::NetworkInput::Heal) would undo:
    /// cuts, held links, held messages and changed link settings.
    pub fn network_faults(&self) -> Vec<NetworkFault> {
        self.network.faults()
    }

    /// Returns the open client requests, oldest first.
    pub fn open_requests(&self) -> Vec<RequestView> {
        self.clients.open_views()
    }

    /// Returns the number of client requests that have finished, with any outcome.
    pub fn finished_request_count(&self) -> usize {
        self.clients.finished_count()
    }

    /// Returns the `last` most recently finished requests, in the order in which they finished.
    pub fn finished_requests(&self, last: usize) -> Vec<RequestView> {
        self.clients.finished_views(last)
    }

    /// Returns the number of replies that were not checked for linearizability because the search
    /// space was too large.
    pub fn unchecked_answers(&self) -> u64 {
        self.clients.unchecked_answers()
    }

    /// Returns the strategy that leaders use to find the last matching entry.
    pub fn probe(&self) -> ProbeStrategy {
        self.config.probe
    }

    /// Returns the rules in force. If any is off, the cluster runs a modified Raft.
    pub fn rules(&self) -> Rules {
        self.config.rules
    }

    /// Returns the seed from which all random numbers of the cluster derive.
    pub fn seed(&self) -> u64 {
        self.config.seed
    }

    /// Returns the invariant violations found so far, in order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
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
