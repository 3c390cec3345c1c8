//! The facts about a step that sentences depend on: its events, the leaders, which nodes can reach
//! each other, and which nodes hold an entry.

use crate::words::Depth;
use cluster::event::{Event, NodeEvent};
use cluster::rule::Rule;
use cluster::view::{CellView, Durability, NodeView};
use raft_core::{Index, NodeId, RaftEvent, StateType, Term};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use timeline::lab::Lab;

/// Returns the running nodes whose role satisfies `has_role`, highest term first.
pub fn latest(nodes: &[NodeView], has_role: fn(StateType) -> bool) -> Vec<&NodeView> {
    let is_one = |node: &&NodeView| node.up && has_role(node.role);
    let mut found: Vec<_> = nodes.iter().filter(is_one).collect();
    cluster::arrange(&mut found, |node| Reverse(node.term));
    found
}

/// The number of voters in some set of nodes, compared with the quorum.
#[derive(Clone, Copy)]
pub(crate) struct Count {
    /// The number of voters in the set.
    pub have: usize,
    /// The number of all voters. In a joint configuration, this counts both halves.
    pub all: usize,
    /// The quorum size of the incoming voters.
    pub needed: usize,
    /// The quorum size of the outgoing voters, in a joint configuration.
    pub needed_of_old: Option<usize>,
    /// Whether the set is a quorum. In a joint configuration, it must be one in both halves.
    pub is_enough: bool,
}

/// Returns the voters in a node's configuration, including the outgoing voters of a joint one.
pub(crate) fn voters(node: &NodeView) -> BTreeSet<NodeId> {
    let config = &node.config;
    cluster::gather(config.voters.iter().chain(&config.voters_outgoing).copied())
}

/// A step's events and the simulator's state after the step.
pub(crate) struct Moment<'a> {
    pub lab: &'a Lab,
    pub events: &'a [Event],
    pub nodes: Vec<NodeView>,
    /// The directed links that are cut, as `(from, to)` pairs.
    pub cuts: Vec<(NodeId, NodeId)>,
    pub depth: Depth,
}

impl<'a> Moment<'a> {
    pub fn new(lab: &'a Lab, events: &'a [Event], depth: Depth) -> Self {
        Moment {
            lab,
            events,
            nodes: lab.nodes(),
            cuts: lab.cuts(),
            depth,
        }
    }

    /// Returns the first result that `test` gives for an event of the step.
    pub fn find<T>(&self, test: impl FnMut(&'a Event) -> Option<T>) -> Option<T> {
        self.events.iter().find_map(test)
    }

    pub fn any(&self, test: impl FnMut(&Event) -> bool) -> bool {
        self.events.iter().any(test)
    }

    /// Iterates over the log events that `raft-core` emitted in this step.
    pub fn raft_events(&self) -> impl Iterator<Item = &RaftEvent> {
        self.events.iter().filter_map(|event| match event {
            Event::Node(NodeEvent::Raft { event, .. }) => Some(event),
            _ => None,
        })
    }

    /// Returns the number of granted votes in the step's last vote tally, or `None` if the step has
    /// no tally. A trace never has one.
    pub fn granted(&self) -> Option<usize> {
        let tallies = self.raft_events().filter_map(|event| match event {
            RaftEvent::VoteTally { granted, .. } => Some(*granted),
            _ => None,
        });
        tallies.last()
    }

    pub fn node(&self, id: NodeId) -> Option<&NodeView> {
        self.nodes.iter().find(|node| node.id == id)
    }

    pub fn those(&self, test: &dyn Fn(&NodeView) -> bool) -> Vec<NodeId> {
        let nodes = self.nodes.iter().filter(|node| test(node));
        nodes.map(|node| node.id).collect()
    }

    /// Returns the running leaders, highest term first.
    pub fn leaders(&self) -> Vec<&NodeView> {
        latest(&self.nodes, |role| role == StateType::Leader)
    }

    /// Returns the node with the most current view of the membership: the leader with the highest
    /// term, or else the node that has applied the most entries. Running nodes are preferred.
    pub fn best_informed(&self) -> Option<&NodeView> {
        let nodes = self.nodes.iter().rev();
        let furthest = nodes.max_by_key(|node| (node.up, node.log.machine));
        self.leaders().first().copied().or(furthest)
    }

    pub fn is_in_force(&self, rule: raft_core::Rule) -> bool {
        self.lab.rules().holds(Rule::Raft(rule))
    }

    /// Returns how many of `voters` form a quorum under the enabled rules.
    pub fn needed(&self, voters: &[NodeId]) -> usize {
        match self.is_in_force(raft_core::Rule::QuorumSize) {
            true => voters.len() / 2 + 1,
            false => (voters.len() / 2).max(1),
        }
    }

    /// Counts the voters among `nodes`, according to the configuration of `observer`.
    pub fn count(&self, by: &NodeView, nodes: &[NodeId]) -> Count {
        let decide = |voters: &[NodeId]| {
            voters.iter().filter(|id| nodes.contains(id)).count() >= self.needed(voters)
        };
        let (all, new, old) = (voters(by), &by.config.voters, &by.config.voters_outgoing);
        let is_joint = !old.is_empty() && self.is_in_force(raft_core::Rule::JointQuorum);
        Count {
            have: nodes.iter().filter(|id| all.contains(id)).count(),
            all: all.len(),
            needed: self.needed(new),
            needed_of_old: is_joint.then(|| self.needed(old)),
            is_enough: decide(new) && (!is_joint || decide(old)),
        }
    }

    /// Returns whether `to` is running and the link from `from` to it is up.
    pub fn hears(&self, to: &NodeView, from: NodeId) -> bool {
        to.up && !self.cuts.contains(&(from, to.id))
    }

    /// Counts the voters that could respond to `node`, including the node itself.
    pub fn reach(&self, node: &NodeView) -> Count {
        let answers = |other: &NodeView| {
            !other.paused && self.hears(other, node.id) && self.hears(node, other.id)
        };
        self.count(node, &self.those(&answers))
    }

    /// Returns the entry at `index` in a node's log.
    pub fn cell(&self, node: NodeId, index: Index) -> Option<CellView> {
        self.lab.cells(node, index..=index).pop()
    }

    pub fn term_at(&self, node: NodeId, index: Index) -> Option<Term> {
        self.cell(node, index).map(|cell| cell.term)
    }

    /// Returns the durability of a node's copy of `entry`, or `None` if the node has no copy. An
    /// entry that the node's snapshot covers counts as durable, unless another was committed in its
    /// place.
    pub fn copy(&self, node: &NodeView, entry: &CellView) -> Option<Durability> {
        match self.cell(node.id, entry.index) {
            Some(own) => (own.term == entry.term).then_some(own.durability),
            None if node.log.snapshot.0 < entry.index || self.is_replaced(entry) => None,
            None => Some(Durability::Stored),
        }
    }

    /// Returns the nodes that have persisted `entry`.
    pub fn holders(&self, entry: &CellView) -> Vec<NodeId> {
        self.those(&|node| self.copy(node, entry) == Some(Durability::Stored))
    }

    /// Returns whether a different entry was committed at the index of `entry`.
    pub fn is_replaced(&self, entry: &CellView) -> bool {
        let chosen = self.lab.chosen(entry.index);
        chosen.is_some_and(|(term, _)| term != entry.term)
    }

    /// Returns whether `entry` is committed, even if no node knows that yet.
    pub fn is_committed(&self, entry: &CellView) -> bool {
        if let Some((term, _)) = self.lab.chosen(entry.index) {
            return term == entry.term;
        }
        let has_it = |node: &NodeView| self.copy(node, entry).is_some();
        let knows = |node: &NodeView| node.log.committed >= entry.index && has_it(node);
        // A node in a later term might have received the entry from a later leader, and such a copy
        // does not count towards the quorum (Raft paper, Figure 8).
        let mut in_its_term = self.holders(entry);
        in_its_term.retain(|id| self.node(*id).is_some_and(|node| node.term == entry.term));
        let counts = |leader: &&NodeView| {
            leader.term == entry.term && self.count(leader, &in_its_term).is_enough
        };
        self.nodes.iter().any(knows) || self.keeps_guarantees() && self.leaders().iter().any(counts)
    }

    /// Returns whether Raft's guarantees hold: no rule was ever disabled, no disk was lost, and no
    /// invariant was violated.
    pub fn keeps_guarantees(&self) -> bool {
        let lab = self.lab;
        let was_modified = lab.cluster().is_some_and(cluster::Cluster::was_modified);
        !was_modified && lab.nodes_without_disk().is_empty() && lab.violations().is_empty()
    }
}
