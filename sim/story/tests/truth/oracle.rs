//! An oracle that tracks every log and disk independently of the narration, and knows that an entry
//! is committed before any node does.

use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::Input;
use cluster::view::{Durability, EntryView, MessageView, NodeView};
use raft_core::{ConfState, Index, MessageType, NodeId, Rule, StateType, Term};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::sync::Arc;
use timeline::lab::Lab;

/// The index and term that identify an entry.
pub(crate) type EntryId = (Index, Term);

/// Returns the incoming and outgoing voters that satisfy `test`.
pub(crate) fn voters(config: &ConfState, test: impl Fn(NodeId) -> bool) -> BTreeSet<NodeId> {
    let all = config.voters.iter().chain(&config.voters_outgoing);
    all.copied().filter(|id| test(*id)).collect()
}

/// The term of an entry, and the term in which a node received it.
#[derive(PartialEq)]
struct Receipt {
    entry_term: Term,
    received_in: Term,
}

/// A simulator, and the facts about its run that sentences are judged by.
pub(crate) struct Oracle {
    pub lab: Lab,
    /// The events of the last step.
    pub events: Vec<Event>,
    pub nodes: Vec<NodeView>,
    /// The nodes before the last step.
    before: Vec<NodeView>,
    logs: BTreeMap<NodeId, Vec<EntryView>>,
    /// The previous contents of the logs that the last step changed.
    replaced: Vec<EntryView>,
    /// When each node received each of its entries.
    receipts: BTreeMap<(NodeId, Index), Receipt>,
    /// The leader of each term, and its configuration.
    pub leaders: BTreeMap<Term, (NodeId, ConfState)>,
    /// The term and data of each committed entry, whether or not a node knows that it is committed.
    pub committed: BTreeMap<Index, (Term, Arc<str>)>,
    /// The number of commits that the simulator saw but the oracle missed. It is 0 while all of
    /// Raft's rules hold.
    pub missed_commits: u64,
    /// Whether no rule has been disabled and no disk has been lost so far.
    pub is_unmodified: bool,
}

impl Oracle {
    pub(crate) fn new(lab: Lab) -> Self {
        let mut oracle = Oracle {
            events: Vec::new(),
            nodes: lab.nodes(),
            before: Vec::new(),
            lab,
            logs: BTreeMap::new(),
            replaced: Vec::new(),
            receipts: BTreeMap::new(),
            leaders: BTreeMap::new(),
            committed: BTreeMap::new(),
            missed_commits: 0,
            is_unmodified: true,
        };
        oracle.update();
        oracle.before = oracle.nodes.clone();
        oracle
    }

    /// Applies an input to the simulator, and updates the oracle's facts for that step.
    pub(crate) fn apply(&mut self, input: &Input) {
        self.events = self.lab.apply(input);
        self.before = mem::replace(&mut self.nodes, self.lab.nodes());
        self.replaced.clear();
        self.is_unmodified &=
            self.lab.rules().all_hold() && self.lab.nodes_without_disk().is_empty();
        self.update();
    }

    pub(crate) fn node(&self, id: NodeId) -> Option<&NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns a node's state before the last step.
    pub(crate) fn node_before(&self, id: NodeId) -> Option<&NodeView> {
        self.before.iter().find(|node| node.id == id)
    }

    /// Returns the running leader with the highest term.
    pub(crate) fn leader(&self) -> Option<&NodeView> {
        let leaders = self
            .nodes
            .iter()
            .filter(|n| n.up && n.role == StateType::Leader);
        leaders.rev().max_by_key(|node| node.term)
    }

    /// Returns the configuration of the running leader with the highest term, or else of the node
    /// that has applied the most entries. Running nodes are preferred.
    pub(crate) fn config(&self) -> &ConfState {
        let nodes = self.nodes.iter();
        let furthest = nodes.min_by_key(|node| (!node.up, Reverse(node.log.machine)));
        &self
            .leader()
            .or(furthest)
            .expect("a cluster has at least one node")
            .config
    }

    /// Returns whether the voters that satisfy `test` form a quorum under the enabled rules.
    pub(crate) fn is_quorum(&self, config: &ConfState, test: impl Fn(NodeId) -> bool) -> bool {
        let rules = self.lab.rules().raft();
        let enough = |voters: &[NodeId]| {
            let yes = voters.iter().filter(|id| test(**id)).count();
            let may_be_half = !rules.holds(Rule::QuorumSize) && yes > 0;
            2 * yes > voters.len() || may_be_half && 2 * yes + 1 >= voters.len()
        };
        let old = &config.voters_outgoing;
        enough(&config.voters) && (old.is_empty() || !rules.holds(Rule::JointQuorum) || enough(old))
    }

    /// Returns whether `other` could respond to a message from `node`.
    pub(crate) fn can_respond(&self, node: &NodeView, other: NodeId) -> bool {
        let cuts = self.lab.cuts();
        let is_cut = cuts.contains(&(node.id, other)) || cuts.contains(&(other, node.id));
        node.up
            && !is_cut
            && self
                .node(other)
                .is_some_and(|other| other.up && !other.paused)
    }

    pub(crate) fn reaches_quorum(&self, node: &NodeView) -> bool {
        self.is_quorum(&node.config, |id| self.can_respond(node, id))
    }

    pub(crate) fn entry_at(&self, node: NodeId, index: Index) -> Option<&EntryView> {
        self.logs
            .get(&node)?
            .iter()
            .find(|view| view.index == index)
    }

    /// Returns the entry if the node's log has it with this index and term.
    pub(crate) fn entry(&self, node: NodeId, (index, term): EntryId) -> Option<&EntryView> {
        self.entry_at(node, index).filter(|view| view.term == term)
    }

    /// Returns whether the entry is committed and the node holds it only as part of its snapshot.
    fn in_snapshot(&self, node: NodeId, entry: EntryId) -> bool {
        let covers = self.node(node).is_some_and(|n| n.log.snapshot.0 >= entry.0);
        covers && self.entry_at(node, entry.0).is_none() && self.is_committed(entry)
    }

    /// Returns whether a node has the entry in its log or its snapshot.
    pub(crate) fn has_entry(&self, node: NodeId, entry: EntryId) -> bool {
        self.entry(node, entry).is_some() || self.in_snapshot(node, entry)
    }

    /// Returns whether a node has persisted the entry in its log or its snapshot.
    pub(crate) fn has_persisted(&self, node: NodeId, entry: EntryId) -> bool {
        let view = self.entry(node, entry);
        view.is_some_and(|view| view.durability == Durability::Stored)
            || self.in_snapshot(node, entry)
    }

    /// Counts the voters that have persisted an entry.
    pub(crate) fn durable_voter_count(&self, entry: EntryId) -> u64 {
        voters(self.config(), |id| self.has_persisted(id, entry)).len() as u64
    }

    /// Returns whether any entry in the node's log has `text` as its data.
    pub(crate) fn has_text(&self, node: NodeId, text: &str) -> bool {
        let log = self.logs.get(&node);
        log.is_some_and(|log| log.iter().any(|view| &*view.text == text))
    }

    pub(crate) fn is_committed(&self, (index, term): EntryId) -> bool {
        if !self.is_unmodified {
            // Without Raft's guarantees, the committed entry is the one that a node first
            // committed.
            return self
                .lab
                .committed_entry(index)
                .is_some_and(|first| first.0 == term);
        }
        self.committed
            .get(&index)
            .is_some_and(|(chosen, _)| *chosen == term)
    }

    /// Iterates over the messages that were delivered in the last step.
    pub(crate) fn delivered_messages(&self) -> impl Iterator<Item = &MessageView> {
        self.events.iter().filter_map(|event| match event {
            Event::Network(NetworkEvent::Delivered { message }) => Some(message),
            _ => None,
        })
    }

    /// Returns the entries that the first truncation in the last step removed.
    pub(crate) fn truncated_entries(&self) -> &[EntryView] {
        let removed = self.events.iter().find_map(|event| match event {
            Event::Log(LogEvent::Truncated { removed, .. }) => Some(&removed[..]),
            _ => None,
        });
        removed.unwrap_or_default()
    }

    /// Returns the entries that the English text of a `%{value}` placeholder can refer to.
    pub(crate) fn entries_named(&self, value: &str) -> Vec<EntryId> {
        let range = value
            .strip_prefix("entries ")
            .or(value.strip_prefix("entry "));
        let last = range.and_then(|range| range.rsplit('–').next()?.parse().ok());
        let matches_value = |view: &&EntryView| match value {
            _ if range.is_some() => last == Some(view.index),
            "the change" => view.conf_change,
            "the empty entry" => view.text.is_empty() && !view.conf_change,
            _ => match value.strip_prefix("the empty entry of term ") {
                Some(term) => {
                    view.text.is_empty() && !view.conf_change && term == view.term.to_string()
                }
                None => view.text.chars().take(40).eq(value.chars()),
            },
        };
        let views = self.logs.values().flatten().chain(&self.replaced);
        let views = views.chain(self.truncated_entries()).filter(matches_value);
        let mut found: Vec<EntryId> = views.map(|view| (view.index, view.term)).collect();
        found.sort_unstable();
        found.dedup();
        found
    }

    /// Updates the leaders, the logs and the committed entries after a step.
    fn update(&mut self) {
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
            let same = self.node_before(node.id).is_some_and(|old| {
                (&old.log, old.up, &old.host) == (&node.log, node.up, &node.host)
            });
            if !same {
                self.update_log(node.id, node.term, node.log.last);
            }
        }
        self.update_committed();
    }

    /// Copies a node's log into `logs`, adds the previous copy to `replaced`, and records the term
    /// in which the node received each new entry. `term` and `last` are the node's term and last
    /// index.
    fn update_log(&mut self, node: NodeId, term: Term, last: Index) {
        let views = self.lab.entries(node, 1..=Index::MAX);
        for view in &views {
            let known = self.receipts.get(&(node, view.index));
            if known.is_none_or(|receipt| receipt.entry_term != view.term) {
                // A process that resumes handles several messages at once, possibly from different
                // terms.
                let carries_entry = |message: &&MessageView| {
                    let mut entries = message.text.entries().into_iter();
                    (message.to, message.kind) == (node, MessageType::MsgApp)
                        && entries.any(|e| (e.index, e.term) == (view.index, view.term))
                };
                let sent_in = self
                    .delivered_messages()
                    .filter(carries_entry)
                    .last()
                    .map(|m| m.term);
                let receipt = Receipt {
                    entry_term: view.term,
                    received_in: sent_in.unwrap_or(term),
                };
                self.receipts.insert((node, view.index), receipt);
            }
        }
        self.receipts
            .retain(|(id, index), _| *id != node || *index <= last);
        self.replaced
            .extend(self.logs.insert(node, views).unwrap_or_default());
    }

    /// Returns the highest index of an entry of `term` that the node received in that same term and
    /// has persisted, or 0 if there is none.
    fn last_durable_in_term(&self, node: NodeId, term: Term) -> Index {
        let counts = |view: &&EntryView| {
            view.durability == Durability::Stored
                && self.receipts.get(&(node, view.index))
                    == Some(&Receipt {
                        entry_term: term,
                        received_in: term,
                    })
        };
        let log = self.logs.get(&node);
        let last = log.and_then(|log| log.iter().rev().find(counts));
        last.map_or(0, |view| view.index)
    }

    /// Records the newly committed entries. An entry is committed, with all entries before it, once
    /// a majority has persisted it from the leader of its own term. A commit that only the
    /// simulator saw is recorded too, and counted in `missed_commits`.
    fn update_committed(&mut self) {
        let known = self.committed.keys().next_back().copied().unwrap_or(0);
        let mut newest = (known, None);
        for (term, (_, config)) in &self.leaders {
            let majority = |voters: &[NodeId]| {
                let mut reached: Vec<_> = voters
                    .iter()
                    .map(|id| (self.last_durable_in_term(*id, *term), *id))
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
        for view in log
            .into_iter()
            .flatten()
            .filter(|view| view.index <= newest.0)
        {
            let chosen = || (view.term, view.text.clone());
            self.committed.entry(view.index).or_insert_with(chosen);
        }
        for index in known + 1..=self.lab.committed().unwrap_or(0) {
            if let Some((term, text)) = self.lab.committed_entry(index)
                && !self.is_committed((index, term))
            {
                self.missed_commits += 1;
                self.committed.insert(index, (term, text));
            }
        }
    }
}
