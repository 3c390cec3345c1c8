//! A test cluster with a single message queue. Every message is delivered, in order, unless a test
//! intervenes.

use crate::flaky_storage::FlakyStorage;
use raft_core::{
    ConfChangeV2, ConfState, Config, Entry, EntryId, EntryType, HardState, Index,
    IntoConfChangeEntry, MemoryStorage, Message, MessageType, NodeId, Progress, RawNode, ReadState,
    Ready, StateType, Term, conf_changes_from_str,
};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

pub(crate) type Node = RawNode<FlakyStorage>;

#[derive(Clone, Default)]
pub(crate) struct Cluster {
    pub nodes: BTreeMap<NodeId, Node>,
    pub queue: VecDeque<Message>,
    /// The entries that each node has applied.
    pub applied: BTreeMap<NodeId, Vec<Entry>>,
    /// Nodes that can neither send nor receive messages.
    pub isolated: BTreeSet<NodeId>,
    /// All messages delivered so far.
    pub delivered: Vec<Message>,
    /// Confirmed reads, each with its node.
    pub reads: Vec<(NodeId, ReadState)>,
    /// The node that acted last, which is the one to restart after a panic.
    pub last_active: NodeId,
}

/// Returns the default test config for node `id`. The initial configuration is outside the log, so
/// that logs start at index 1 as in the paper.
pub(crate) fn config(id: NodeId) -> Config {
    Config {
        id,
        founders_outside_log: true,
        record_events: true,
        election_seed: 7,
        ..Config::default()
    }
}

impl Cluster {
    /// Creates a cluster of `size` voters with empty logs and no leader.
    pub(crate) fn new(size: u64) -> Self {
        Self::with_config(size, |_| ())
    }

    /// Creates a cluster in which node 1 is the leader and every node has applied its no-op entry.
    pub(crate) fn with_leader(size: u64) -> Self {
        let mut cluster = Self::new(size);
        cluster.elect(1);
        cluster
    }

    /// Creates a cluster of voters 1 to `size`, each with a config adjusted by `configure`.
    pub(crate) fn with_config(size: u64, configure: impl Fn(&mut Config)) -> Self {
        Self::with_logs(&vec![&[][..]; size as usize], configure)
    }

    /// Creates a cluster with one node per storage, each with a config adjusted by `configure`.
    pub(crate) fn from_storages(
        storages: impl IntoIterator<Item = (NodeId, MemoryStorage)>,
        configure: impl Fn(&mut Config),
    ) -> Self {
        let mut cluster = Self::default();
        for (id, storage) in storages {
            let mut config = config(id);
            configure(&mut config);
            cluster.start(config, storage.into());
        }
        cluster
    }

    /// Starts a node, replacing any node with the same id, and clears its list of applied entries.
    fn start(&mut self, config: Config, storage: FlakyStorage) {
        let id = config.id;
        self.nodes
            .insert(id, RawNode::new(config, storage).unwrap());
        self.applied.insert(id, Vec::new());
    }

    /// Creates one voter per log, from the terms of its entries. Nothing is committed.
    pub(crate) fn with_logs(logs: &[&[Term]], configure: impl Fn(&mut Config)) -> Self {
        let storage = |terms: &&[Term]| storage_with_log(logs.len() as u64, &entries(terms), 0);
        Self::from_storages((1..).zip(logs.iter().map(storage)), configure)
    }

    pub(crate) fn node(&self, id: NodeId) -> &Node {
        &self.nodes[&id]
    }

    pub(crate) fn node_mut(&mut self, id: NodeId) -> &mut Node {
        self.last_active = id;
        self.nodes.get_mut(&id).expect("the node exists")
    }

    /// Makes one in `fail_one_in` storage reads fail at random on every node; 0 disables failures.
    pub(crate) fn set_read_failures(&mut self, fail_one_in: u64) {
        let storages = self.nodes.values_mut().map(RawNode::storage_mut);
        storages.for_each(|storage| storage.fail_one_in = fail_one_in);
    }

    /// Handles one `Ready` of a node: persists it, records its confirmed reads, queues its
    /// messages, applies its committed entries and advances.
    pub(crate) fn handle_ready(&mut self, id: NodeId) {
        self.last_active = id;
        let node = self.nodes.get_mut(&id).expect("the node exists");
        let mut ready = persist_ready(node);
        self.reads
            .extend(ready.read_states.drain(..).map(|read| (id, read)));
        self.queue.extend(ready.messages.drain(..));
        for entry in ready.committed_entries.drain(..) {
            apply_conf_change(node, &entry);
            self.applied.entry(id).or_default().push(entry);
        }
        node.advance(ready);
    }

    /// Handles one `Ready` on every node that has one, and returns whether any node did.
    fn handle_all_ready(&mut self) -> bool {
        let mut busy = Vec::from_iter(self.nodes.keys().copied());
        busy.retain(|&id| self.node(id).has_ready());
        busy.iter().for_each(|&id| self.handle_ready(id));
        !busy.is_empty()
    }

    /// Adds a message to `delivered` and steps it on its receiver, ignoring errors. Drops the
    /// message instead if its sender or receiver is isolated.
    pub(crate) fn deliver(&mut self, message: Message) {
        if self.isolated.contains(&message.from) || self.isolated.contains(&message.to) {
            return;
        }
        self.delivered.push(message.clone());
        self.last_active = message.to;
        if let Some(node) = self.nodes.get_mut(&message.to) {
            let _ = node.step(message);
        }
    }

    /// Handles pending `Ready`s and delivers one message. Returns whether there was anything to do.
    pub(crate) fn round(&mut self) -> bool {
        let worked = self.handle_all_ready();
        let Some(message) = self.queue.pop_front() else {
            return worked;
        };
        self.deliver(message);
        true
    }

    /// Runs rounds until the cluster is idle.
    pub(crate) fn run(&mut self) {
        let becomes_idle = (0..10_000).any(|_| !self.round());
        assert!(becomes_idle, "the cluster does not become idle");
    }

    /// Makes node `id` campaign, runs until the cluster is idle, and asserts that the node won.
    pub(crate) fn elect(&mut self, id: NodeId) {
        self.node_mut(id).campaign().expect("a campaign can start");
        self.run();
        assert_eq!(self.state(id), StateType::Leader, "node {id} lost");
    }

    /// Proposes `data` on node `id` and runs until the cluster is idle.
    pub(crate) fn propose(&mut self, id: NodeId, data: &str) {
        self.node_mut(id)
            .propose(data)
            .expect("the proposal is accepted");
        self.run();
    }

    /// Proposes a membership change on node `id` and runs until the cluster is idle.
    pub(crate) fn propose_conf_change(&mut self, id: NodeId, change: impl IntoConfChangeEntry) {
        let node = self.node_mut(id);
        node.propose_conf_change(change)
            .expect("the change is accepted");
        self.run();
    }

    /// Steps a message on its receiver, bypassing the queue, and asserts that this succeeds.
    pub(crate) fn step(&mut self, message: Message) {
        let node = self.node_mut(message.to);
        node.step(message).expect("the message is accepted");
    }

    /// Steps a message on its receiver, then handles the receiver's `Ready` with [`take_messages`]
    /// and returns its messages without queueing them.
    pub(crate) fn step_and_take_messages(&mut self, message: Message) -> Vec<Message> {
        let to = message.to;
        self.step(message);
        take_messages(self.node_mut(to))
    }

    pub(crate) fn tick(&mut self, id: NodeId, times: u64) {
        (0..times).for_each(|_| self.node_mut(id).tick());
    }

    /// Restarts a node with the default test config. It keeps only its storage.
    pub(crate) fn restart(&mut self, id: NodeId) {
        self.start(config(id), self.node(id).storage().clone());
    }

    pub(crate) fn state(&self, id: NodeId) -> StateType {
        self.node(id).raft().state()
    }

    pub(crate) fn term(&self, id: NodeId) -> Term {
        self.node(id).raft().term()
    }

    pub(crate) fn committed(&self, id: NodeId) -> Index {
        self.node(id).raft().log().committed()
    }

    /// Returns the terms of all entries in a node's log, persisted or not.
    pub(crate) fn log_terms(&self, id: NodeId) -> Vec<Term> {
        let log = self.node(id).raft().log();
        let term = |index| log.term(index).expect("the entry exists");
        (log.first_index()..=log.last_index()).map(term).collect()
    }

    /// Returns the data that a node has applied, without no-op entries and membership changes.
    pub(crate) fn applied_data(&self, id: NodeId) -> Vec<String> {
        let is_data =
            |entry: &&Entry| entry.entry_type == EntryType::EntryNormal && !entry.data.is_empty();
        let text = |entry: &Entry| String::from_utf8_lossy(entry.data.as_slice()).into_owned();
        self.applied[&id].iter().filter(is_data).map(text).collect()
    }

    pub(crate) fn count_delivered(&self, matches: impl Fn(&Message) -> bool) -> usize {
        self.delivered
            .iter()
            .filter(|message| matches(message))
            .count()
    }
}

/// Applies `entry` to the node if it is a membership change.
pub(crate) fn apply_conf_change(node: &mut Node, entry: &Entry) {
    if let Some(change) = entry.conf_change().expect("the change was encoded") {
        node.apply_conf_change(change);
    }
}

/// Returns entries with these terms, starting at index 1.
pub(crate) fn entries(terms: &[Term]) -> Vec<Entry> {
    let entry = |(index, &term): (Index, &Term)| Entry {
        term,
        index,
        ..Entry::default()
    };
    (1..).zip(terms).map(entry).collect()
}

/// Returns a message with only its type, sender, receiver and term set.
pub(crate) fn message(msg_type: MessageType, from: NodeId, to: NodeId, term: Term) -> Message {
    Message {
        msg_type,
        from,
        to,
        term,
        ..Message::default()
    }
}

/// Returns a `MsgApp` with entries of these terms after `prev`.
pub(crate) fn append(
    from: NodeId,
    to: NodeId,
    term: Term,
    prev: EntryId,
    terms: &[Term],
) -> Message {
    let mut new = entries(terms);
    new.iter_mut().for_each(|entry| entry.index += prev.index);
    Message {
        log_term: prev.term,
        index: prev.index,
        entries: new.into(),
        ..message(MessageType::MsgApp, from, to, term)
    }
}

/// Returns a `MsgAppResp` to node 1 in term 1 that acknowledges the log up to `index`.
pub(crate) fn ack(from: NodeId, index: Index) -> Message {
    Message {
        index,
        ..message(MessageType::MsgAppResp, from, 1, 1)
    }
}

/// Returns `message` with its commit index set to `commit`.
pub(crate) fn with_commit(commit: Index, message: Message) -> Message {
    Message { commit, ..message }
}

/// Parses a membership change in etcd's notation, such as `v4 l5 r1`.
pub(crate) fn v2(changes: &str) -> ConfChangeV2 {
    ConfChangeV2 {
        changes: conf_changes_from_str(changes).unwrap(),
        ..ConfChangeV2::default()
    }
}

/// Parses a membership change like [`v2`], but with an explicit joint transition.
pub(crate) fn explicit_joint(changes: &str) -> ConfChangeV2 {
    ConfChangeV2 {
        transition: raft_core::ConfChangeTransition::ConfChangeTransitionJointExplicit,
        ..v2(changes)
    }
}

pub(crate) fn id(term: Term, index: Index) -> EntryId {
    EntryId { term, index }
}

/// Persists and advances a node's pending `Ready`, if any, and returns its messages. Its committed
/// entries and confirmed reads are discarded.
pub(crate) fn take_messages(node: &mut Node) -> Vec<Message> {
    if !node.has_ready() {
        return Vec::new();
    }
    let mut ready = persist_ready(node);
    let messages = std::mem::take(&mut ready.messages);
    node.advance(ready);
    messages
}

/// Takes a node's `Ready`, persists it and returns it without advancing. Its snapshot is moved into
/// the storage.
pub(crate) fn persist_ready(node: &mut Node) -> Box<Ready> {
    let mut ready = node.ready();
    let storage = node.storage_mut();
    if let Some(hard_state) = ready.hard_state {
        storage.set_hard_state(hard_state);
    }
    if let Some(snapshot) = ready.snapshot.take() {
        storage
            .apply_snapshot(*snapshot)
            .expect("the snapshot is newer than the stored one");
    }
    storage.append(&ready.entries).expect("there is no gap");
    ready
}

/// Returns a storage with this log and commit index, for a cluster of voters 1 to `size`. Its term
/// is that of the last entry.
pub(crate) fn storage_with_log(size: u64, log: &[Entry], commit: Index) -> MemoryStorage {
    let mut storage = MemoryStorage::with_conf_state(ConfState::from_voters(1..=size));
    storage.append(log).expect("there is no gap");
    let (term, vote) = (log.last().map_or(0, |entry| entry.term), 0);
    storage.set_hard_state(HardState { term, vote, commit });
    storage
}

/// Returns the lines that a node has logged since the last call, each prefixed with its level.
pub(crate) fn take_log_lines(node: &mut Node) -> Vec<String> {
    let events = node.take_events().into_iter();
    events.map(|e| format!("{} {e}", e.level())).collect()
}

/// Returns `node`'s view of member `id`.
pub(crate) fn progress(node: &Node, id: NodeId) -> &Progress {
    node.raft()
        .trk()
        .progress()
        .get(id)
        .expect("the node is a member")
}
