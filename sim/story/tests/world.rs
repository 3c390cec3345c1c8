//! Follows all logs and disks by itself, and knows what is committed before any node does. Nothing in it is taken from the story.

use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::Input;
use cluster::view::{CellView, Durability, MessageView, NodeView};
use raft_core::{ConfState, Index, MessageType, NodeId, Rule, StateType, Term};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::sync::Arc;
use timeline::lab::Lab;

pub type Entry = (Index, Term);

/// The old and the new voters that pass a test.
pub fn voters(config: &ConfState, test: impl Fn(NodeId) -> bool) -> BTreeSet<NodeId> {
    let all = config.voters.iter().chain(&config.voters_outgoing);
    all.copied().filter(|id| test(*id)).collect()
}

pub struct World {
    pub lab: Lab,
    /// The events of the last step.
    pub events: Vec<Event>,
    pub nodes: Vec<NodeView>,
    before: Vec<NodeView>,
    logs: BTreeMap<NodeId, Vec<CellView>>,
    /// What was in the logs that the last step changed.
    replaced: Vec<CellView>,
    /// The term of each entry, and that in which the node took it.
    taken: BTreeMap<(NodeId, Index), (Term, Term)>,
    /// The leader of each term, and its configuration.
    pub leaders: BTreeMap<Term, (NodeId, ConfState)>,
    /// What is committed, whether or not anybody knows it.
    pub committed: BTreeMap<Index, (Term, Arc<str>)>,
    /// How many entries the laboratory knew to be committed first: 0 while all rules of Raft hold.
    pub gaps: u64,
    /// Whether all rules were in force so far, and no disk was lost.
    pub is_raft: bool,
}

impl World {
    pub fn new(lab: Lab) -> Self {
        let mut world = World {
            events: Vec::new(),
            nodes: lab.nodes(),
            before: Vec::new(),
            lab,
            logs: BTreeMap::new(),
            replaced: Vec::new(),
            taken: BTreeMap::new(),
            leaders: BTreeMap::new(),
            committed: BTreeMap::new(),
            gaps: 0,
            is_raft: true,
        };
        world.follow();
        world.before = world.nodes.clone();
        world
    }

    pub fn apply(&mut self, input: &Input) {
        self.events = self.lab.apply(input);
        self.before = mem::replace(&mut self.nodes, self.lab.nodes());
        self.replaced.clear();
        self.is_raft &= self.lab.rules().all_hold() && self.lab.nodes_without_disk().is_empty();
        self.follow();
    }

    pub fn node(&self, id: NodeId) -> Option<&NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// A node before the last step.
    pub fn earlier(&self, id: NodeId) -> Option<&NodeView> {
        self.before.iter().find(|node| node.id == id)
    }

    pub fn leader(&self) -> Option<&NodeView> {
        let leaders = self
            .nodes
            .iter()
            .filter(|n| n.up && n.role == StateType::Leader);
        leaders.rev().max_by_key(|node| node.term)
    }

    /// The configuration of the newest leader, or else of the first node among those that applied most.
    pub fn config(&self) -> &ConfState {
        let nodes = self.nodes.iter();
        let furthest = nodes.min_by_key(|node| (!node.up, Reverse(node.log.machine)));
        &self.leader().or(furthest).expect("there are nodes").config
    }

    /// Whether the voters that pass a test are enough, by the rules in force.
    pub fn decide(&self, config: &ConfState, test: impl Fn(NodeId) -> bool) -> bool {
        let rules = self.lab.rules().raft();
        let enough = |voters: &[NodeId]| {
            let yes = voters.iter().filter(|id| test(**id)).count();
            let may_be_half = !rules.holds(Rule::QuorumSize) && yes > 0;
            2 * yes > voters.len() || may_be_half && 2 * yes + 1 >= voters.len()
        };
        let old = &config.voters_outgoing;
        enough(&config.voters) && (old.is_empty() || !rules.holds(Rule::JointQuorum) || enough(old))
    }

    /// Whether the second would answer the first.
    pub fn answers(&self, node: &NodeView, other: NodeId) -> bool {
        let cuts = self.lab.cuts();
        let is_cut = cuts.contains(&(node.id, other)) || cuts.contains(&(other, node.id));
        node.up && !is_cut && self.node(other).is_some_and(|one| one.up && !one.paused)
    }

    pub fn reaches_enough(&self, node: &NodeView) -> bool {
        self.decide(&node.config, |id| self.answers(node, id))
    }

    pub fn cell(&self, node: NodeId, index: Index) -> Option<&CellView> {
        self.logs
            .get(&node)?
            .iter()
            .find(|cell| cell.index == index)
    }

    /// The entry in a node's log, if it is there with this term.
    pub fn entry(&self, node: NodeId, (index, term): Entry) -> Option<&CellView> {
        self.cell(node, index).filter(|cell| cell.term == term)
    }

    fn in_snapshot(&self, node: NodeId, entry: Entry) -> bool {
        let covers = self.node(node).is_some_and(|n| n.log.snapshot.0 >= entry.0);
        covers && self.cell(node, entry.0).is_none() && self.is_committed(entry)
    }

    pub fn has(&self, node: NodeId, entry: Entry) -> bool {
        self.entry(node, entry).is_some() || self.in_snapshot(node, entry)
    }

    pub fn stored(&self, node: NodeId, entry: Entry) -> bool {
        let cell = self.entry(node, entry);
        cell.is_some_and(|cell| cell.durability == Durability::Stored)
            || self.in_snapshot(node, entry)
    }

    /// How many voters have an entry on disk.
    pub fn holders(&self, entry: Entry) -> u64 {
        voters(self.config(), |id| self.stored(id, entry)).len() as u64
    }

    pub fn has_text(&self, node: NodeId, text: &str) -> bool {
        let log = self.logs.get(&node);
        log.is_some_and(|log| log.iter().any(|cell| &*cell.text == text))
    }

    pub fn is_committed(&self, (index, term): Entry) -> bool {
        if !self.is_raft {
            // Nothing is certain then: committed is what a node first took to be.
            return self.lab.chosen(index).is_some_and(|first| first.0 == term);
        }
        self.committed
            .get(&index)
            .is_some_and(|(chosen, _)| *chosen == term)
    }

    pub fn delivered(&self) -> impl Iterator<Item = &MessageView> {
        self.events.iter().filter_map(|event| match event {
            Event::Network(NetworkEvent::Delivered { message }) => Some(message),
            _ => None,
        })
    }

    /// What the last step took out of a log.
    pub fn removed(&self) -> &[CellView] {
        let removed = self.events.iter().find_map(|event| match event {
            Event::Log(LogEvent::Truncated { removed, .. }) => Some(&removed[..]),
            _ => None,
        });
        removed.unwrap_or_default()
    }

    /// The entries that a value in a sentence can mean.
    pub fn named(&self, value: &str) -> Vec<Entry> {
        let range = value
            .strip_prefix("entries ")
            .or(value.strip_prefix("entry "));
        let last = range.and_then(|range| range.rsplit('–').next()?.parse().ok());
        let is_meant = |cell: &&CellView| match value {
            _ if range.is_some() => last == Some(cell.index),
            "the change" => cell.conf_change,
            "the empty entry" => cell.text.is_empty() && !cell.conf_change,
            _ => match value.strip_prefix("the empty entry of term ") {
                Some(term) => {
                    cell.text.is_empty() && !cell.conf_change && term == cell.term.to_string()
                }
                None => cell.text.chars().take(40).eq(value.chars()),
            },
        };
        let cells = self.logs.values().flatten().chain(&self.replaced);
        let cells = cells.chain(self.removed()).filter(is_meant);
        let mut found: Vec<Entry> = cells.map(|cell| (cell.index, cell.term)).collect();
        found.sort_unstable();
        found.dedup();
        found
    }

    fn follow(&mut self) {
        for node in &self.nodes {
            if node.up && node.role == StateType::Leader {
                self.leaders
                    .insert(node.term, (node.id, node.config.clone()));
            }
        }
        let is_change = |event: &Event| {
            matches!(
                event,
                Event::Log(_) | Event::Machine(_) | Event::Node(NodeEvent::StageDone { .. })
            )
        };
        if !self.logs.is_empty() && !self.events.iter().any(is_change) {
            return;
        }
        for at in 0..self.nodes.len() {
            let node = &self.nodes[at];
            let same = self.earlier(node.id).is_some_and(|old| {
                (&old.log, old.up, &old.host) == (&node.log, node.up, &node.host)
            });
            if !same {
                self.read_log(node.id, node.term, node.log.last);
            }
        }
        self.commit();
    }

    fn read_log(&mut self, node: NodeId, term: Term, last: Index) {
        let cells = self.lab.cells(node, 1..=Index::MAX);
        for cell in &cells {
            let known = self.taken.get(&(node, cell.index));
            if known.is_none_or(|(term, _)| *term != cell.term) {
                // A process that goes on takes several messages at once, of several terms.
                let brought = |message: &&MessageView| {
                    let mut entries = message.text.entries().into_iter();
                    (message.to, message.kind) == (node, MessageType::MsgApp)
                        && entries.any(|e| (e.index, e.term) == (cell.index, cell.term))
                };
                let sent_in = self.delivered().filter(brought).last().map(|m| m.term);
                let taken = (cell.term, sent_in.unwrap_or(term));
                self.taken.insert((node, cell.index), taken);
            }
        }
        self.taken
            .retain(|(id, index), _| *id != node || *index <= last);
        self.replaced
            .extend(self.logs.insert(node, cells).unwrap_or_default());
    }

    /// The last entry of a term that a node has on disk and took from the leader of that term.
    fn reach(&self, node: NodeId, term: Term) -> Index {
        let counts = |cell: &&CellView| {
            cell.durability == Durability::Stored
                && self.taken.get(&(node, cell.index)) == Some(&(term, term))
        };
        let log = self.logs.get(&node);
        let last = log.and_then(|log| log.iter().rev().find(counts));
        last.map_or(0, |cell| cell.index)
    }

    /// An entry is committed once a majority has it on disk, taken from the leader of its own term; and all before it.
    fn commit(&mut self) {
        let known = self.committed.keys().next_back().copied().unwrap_or(0);
        let mut newest = (known, None);
        for (term, (_, config)) in &self.leaders {
            let majority = |voters: &[NodeId]| {
                let mut reached: Vec<_> = voters
                    .iter()
                    .map(|id| (self.reach(*id, *term), *id))
                    .collect();
                reached.sort_unstable();
                reached.get(voters.len().saturating_sub(1) / 2).copied()
            };
            let both = [majority(&config.voters), majority(&config.voters_outgoing)];
            if let Some((index, holder)) = both.into_iter().flatten().min()
                && index > newest.0
            {
                newest = (index, Some(holder));
            }
        }
        let log = newest.1.and_then(|holder| self.logs.get(&holder));
        for cell in log
            .into_iter()
            .flatten()
            .filter(|cell| cell.index <= newest.0)
        {
            let chosen = || (cell.term, cell.text.clone());
            self.committed.entry(cell.index).or_insert_with(chosen);
        }
        for index in known + 1..=self.lab.committed().unwrap_or(0) {
            if let Some((term, text)) = self.lab.chosen(index)
                && !self.is_committed((index, term))
            {
                self.gaps += 1;
                self.committed.insert(index, (term, text));
            }
        }
    }
}
