//! A cluster in one queue: everything that is sent arrives, in order, unless a test says otherwise.

use crate::disk::Disk;
use raft_core::{
    ConfChangeV2, ConfState, Config, Entry, EntryId, EntryType, HardState, Index,
    IntoConfChangeEntry, MemoryStorage, Message, MessageType, NodeId, Progress, RawNode, ReadState,
    Ready, StateType, Term, conf_changes_from_str,
};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

pub type Node = RawNode<Disk>;

#[derive(Clone, Default)]
pub struct Cluster {
    pub nodes: BTreeMap<NodeId, Node>,
    pub queue: VecDeque<Message>,
    /// Everything that was applied, by node.
    pub applied: BTreeMap<NodeId, Vec<Entry>>,
    /// Nodes that no message reaches or leaves.
    pub isolated: BTreeSet<NodeId>,
    /// Everything that was delivered.
    pub delivered: Vec<Message>,
    /// Confirmed reads, each with its node.
    pub reads: Vec<(NodeId, ReadState)>,
    /// The node that did something last.
    pub at_work: NodeId,
}

/// A node's settings. All nodes know the founders from elsewhere, so that logs begin at index 1 as in the paper.
pub fn config(id: NodeId) -> Config {
    Config {
        id,
        founders_outside_log: true,
        record_events: true,
        election_seed: 7,
        ..Config::default()
    }
}

impl Cluster {
    pub fn new(size: u64) -> Self {
        Self::with(size, |_| ())
    }

    /// Node 1 leads, and its first entry is applied everywhere.
    pub fn led(size: u64) -> Self {
        let mut cluster = Self::new(size);
        cluster.elect(1);
        cluster
    }

    /// Nodes 1 to `size`, all voters, with a configuration of their own.
    pub fn with(size: u64, configure: impl Fn(&mut Config)) -> Self {
        Self::with_logs(&vec![&[][..]; size as usize], configure)
    }

    pub fn from_storages(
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

    fn start(&mut self, config: Config, disk: Disk) {
        let id = config.id;
        self.nodes.insert(id, RawNode::new(config, disk).unwrap());
        self.applied.insert(id, Vec::new());
    }

    /// Nodes that start with logs of these terms, nothing of it committed.
    pub fn with_logs(logs: &[&[Term]], configure: impl Fn(&mut Config)) -> Self {
        let storage = |terms: &&[Term]| stored(logs.len() as u64, &entries(terms), 0);
        Self::from_storages((1..).zip(logs.iter().map(storage)), configure)
    }

    pub fn node(&self, id: NodeId) -> &Node {
        &self.nodes[&id]
    }

    pub fn node_mut(&mut self, id: NodeId) -> &mut Node {
        self.at_work = id;
        self.nodes.get_mut(&id).expect("the node exists")
    }

    /// Makes reads of all disks fail at random ([`Disk::odds`]).
    pub fn set_odds(&mut self, odds: u64) {
        let disks = self.nodes.values_mut().map(RawNode::storage_mut);
        disks.for_each(|disk| disk.odds = odds);
    }

    /// Does what one node wants done.
    pub fn handle_ready(&mut self, id: NodeId) {
        self.at_work = id;
        let node = self.nodes.get_mut(&id).expect("the node exists");
        let mut ready = stored_ready(node);
        self.reads
            .extend(ready.read_states.drain(..).map(|read| (id, read)));
        self.queue.extend(ready.messages.drain(..));
        for entry in ready.committed_entries.drain(..) {
            apply_conf_change(node, &entry);
            self.applied.entry(id).or_default().push(entry);
        }
        node.advance(ready);
    }

    /// Lets every node do what it wants, once; says whether anybody wanted anything.
    fn handle_all(&mut self) -> bool {
        let mut busy = Vec::from_iter(self.nodes.keys().copied());
        busy.retain(|&id| self.node(id).has_ready());
        busy.iter().for_each(|&id| self.handle_ready(id));
        !busy.is_empty()
    }

    pub fn deliver(&mut self, message: Message) {
        if self.isolated.contains(&message.from) || self.isolated.contains(&message.to) {
            return;
        }
        self.delivered.push(message.clone());
        self.at_work = message.to;
        if let Some(node) = self.nodes.get_mut(&message.to) {
            let _ = node.step(message);
        }
    }

    /// Lets all nodes work and delivers one message; says whether there was anything to do.
    pub fn round(&mut self) -> bool {
        let worked = self.handle_all();
        let Some(message) = self.queue.pop_front() else {
            return worked;
        };
        self.deliver(message);
        true
    }

    /// Goes on until nothing is left to do.
    pub fn run(&mut self) {
        let rests = (0..10_000).any(|_| !self.round());
        assert!(rests, "the cluster does not come to rest");
    }

    /// Makes a node leader.
    pub fn elect(&mut self, id: NodeId) {
        self.node_mut(id).campaign().expect("a campaign can start");
        self.run();
        assert_eq!(self.state(id), StateType::Leader, "node {id} lost");
    }

    pub fn propose(&mut self, id: NodeId, data: &str) {
        self.node_mut(id)
            .propose(data)
            .expect("the proposal is taken");
        self.run();
    }

    /// Proposes a configuration change, which is then applied.
    pub fn change(&mut self, id: NodeId, change: impl IntoConfChangeEntry) {
        let node = self.node_mut(id);
        node.propose_conf_change(change).expect("it is taken");
        self.run();
    }

    /// Hands a message to its receiver at once.
    pub fn step(&mut self, message: Message) {
        let node = self.node_mut(message.to);
        node.step(message).expect("the message is taken");
    }

    /// The same; returns what the receiver then sends.
    pub fn ask(&mut self, message: Message) -> Vec<Message> {
        let to = message.to;
        self.step(message);
        sent(self.node_mut(to))
    }

    pub fn tick(&mut self, id: NodeId, times: u64) {
        (0..times).for_each(|_| self.node_mut(id).tick());
    }

    /// Loses everything but storage.
    pub fn restart(&mut self, id: NodeId) {
        self.start(config(id), self.node(id).storage().clone());
    }

    pub fn state(&self, id: NodeId) -> StateType {
        self.node(id).raft().state()
    }

    pub fn term(&self, id: NodeId) -> Term {
        self.node(id).raft().term()
    }

    pub fn committed(&self, id: NodeId) -> Index {
        self.node(id).raft().log().committed()
    }

    /// Terms of a whole log, stable or not.
    pub fn log_terms(&self, id: NodeId) -> Vec<Term> {
        let log = self.node(id).raft().log();
        let term = |index| log.term(index).expect("the entry exists");
        (log.first_index()..=log.last_index()).map(term).collect()
    }

    pub fn applied_data(&self, id: NodeId) -> Vec<String> {
        let is_data =
            |entry: &&Entry| entry.entry_type == EntryType::EntryNormal && !entry.data.is_empty();
        let text = |entry: &Entry| String::from_utf8_lossy(entry.data.as_slice()).into_owned();
        self.applied[&id].iter().filter(is_data).map(text).collect()
    }

    pub fn count_delivered(&self, matches: impl Fn(&Message) -> bool) -> usize {
        self.delivered
            .iter()
            .filter(|message| matches(message))
            .count()
    }
}

pub fn apply_conf_change(node: &mut Node, entry: &Entry) {
    if let Some(change) = entry.conf_change().expect("the change was encoded") {
        node.apply_conf_change(change);
    }
}

/// Entries of these terms, from index 1 on.
pub fn entries(terms: &[Term]) -> Vec<Entry> {
    let entry = |(index, &term): (Index, &Term)| Entry {
        term,
        index,
        ..Entry::default()
    };
    (1..).zip(terms).map(entry).collect()
}

/// A message between two nodes.
pub fn message(msg_type: MessageType, from: NodeId, to: NodeId, term: Term) -> Message {
    Message {
        msg_type,
        from,
        to,
        term,
        ..Message::default()
    }
}

/// An append of entries of these terms that follow `prev`.
pub fn append(from: NodeId, to: NodeId, term: Term, prev: EntryId, terms: &[Term]) -> Message {
    let mut new = entries(terms);
    new.iter_mut().for_each(|entry| entry.index += prev.index);
    Message {
        log_term: prev.term,
        index: prev.index,
        entries: new.into(),
        ..message(MessageType::MsgApp, from, to, term)
    }
}

/// Tells node 1, the leader of term 1, that a log matches up to `index`.
pub fn acked(from: NodeId, index: Index) -> Message {
    Message {
        index,
        ..message(MessageType::MsgAppResp, from, 1, 1)
    }
}

pub fn with_commit(commit: Index, message: Message) -> Message {
    Message { commit, ..message }
}

/// A change in etcd's notation: `v4 l5 r1`.
pub fn v2(changes: &str) -> ConfChangeV2 {
    ConfChangeV2 {
        changes: conf_changes_from_str(changes).unwrap(),
        ..ConfChangeV2::default()
    }
}

/// The same through a joint configuration that is not left by itself.
pub fn explicit(changes: &str) -> ConfChangeV2 {
    ConfChangeV2 {
        transition: raft_core::ConfChangeTransition::ConfChangeTransitionJointExplicit,
        ..v2(changes)
    }
}

pub fn id(term: Term, index: Index) -> EntryId {
    EntryId { term, index }
}

/// Messages that a node would send now, with everything done that comes before.
pub fn sent(node: &mut Node) -> Vec<Message> {
    if !node.has_ready() {
        return Vec::new();
    }
    let mut ready = stored_ready(node);
    let messages = std::mem::take(&mut ready.messages);
    node.advance(ready);
    messages
}

/// Takes a Ready and stores what it says.
pub fn stored_ready(node: &mut Node) -> Box<Ready> {
    let mut ready = node.ready();
    let storage = node.storage_mut();
    if let Some(hard_state) = ready.hard_state {
        storage.set_hard_state(hard_state);
    }
    if let Some(snapshot) = ready.snapshot.take() {
        storage.apply_snapshot(*snapshot).expect("it is newer");
    }
    storage.append(&ready.entries).expect("there is no gap");
    ready
}

/// The storage of one of the voters 1 to `size`, in the term of its last entry.
pub fn stored(size: u64, log: &[Entry], commit: Index) -> MemoryStorage {
    let mut storage = MemoryStorage::with_conf_state(ConfState::from_voters(1..=size));
    storage.append(log).expect("there is no gap");
    let (term, vote) = (log.last().map_or(0, |entry| entry.term), 0);
    storage.set_hard_state(HardState { term, vote, commit });
    storage
}

/// What a node has logged since the last call, each line behind its level.
pub fn lines(node: &mut Node) -> Vec<String> {
    let events = node.take_events().into_iter();
    events.map(|e| format!("{} {e}", e.level())).collect()
}

pub fn progress(node: &Node, id: NodeId) -> &Progress {
    node.raft().trk().progress().get(id).expect("a member")
}
