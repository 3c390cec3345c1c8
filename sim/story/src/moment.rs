//! A step with the cluster after it, and what sentences need to know of it: who leads, who reaches whom, who has an entry.

use crate::words::Depth;
use cluster::event::{Event, NodeEvent};
use cluster::rule::Rule;
use cluster::view::{CellView, Durability, NodeView};
use raft_core::{Index, NodeId, RaftEvent, StateType, Term};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use timeline::lab::Lab;

/// Running nodes with certain roles, latest term first.
pub fn latest(nodes: &[NodeView], has_role: fn(StateType) -> bool) -> Vec<&NodeView> {
    let is_one = |node: &&NodeView| node.up && has_role(node.role);
    let mut found: Vec<_> = nodes.iter().filter(is_one).collect();
    cluster::arrange(&mut found, |node| Reverse(node.term));
    found
}

/// Some of the voters; while the members change, of the old and the new ones together.
#[derive(Clone, Copy)]
pub(crate) struct Count {
    pub have: usize,
    pub all: usize,
    pub needed: usize,
    pub needed_of_old: Option<usize>,
    pub is_enough: bool,
}

/// Whose votes a node counts.
pub(crate) fn voters(node: &NodeView) -> BTreeSet<NodeId> {
    let config = &node.config;
    cluster::gather(config.voters.iter().chain(&config.voters_outgoing).copied())
}

pub(crate) struct Moment<'a> {
    pub lab: &'a Lab,
    pub events: &'a [Event],
    pub nodes: Vec<NodeView>,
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

    pub fn find<T>(&self, test: impl FnMut(&'a Event) -> Option<T>) -> Option<T> {
        self.events.iter().find_map(test)
    }

    pub fn any(&self, test: impl FnMut(&Event) -> bool) -> bool {
        self.events.iter().any(test)
    }

    /// What raft itself says about this step.
    pub fn raft_events(&self) -> impl Iterator<Item = &RaftEvent> {
        self.events.iter().filter_map(|event| match event {
            Event::Node(NodeEvent::Raft { event, .. }) => Some(event),
            _ => None,
        })
    }

    /// The votes of an election that is decided in this step; a trace does not say.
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

    /// Running leaders, latest term first.
    pub fn leaders(&self) -> Vec<&NodeView> {
        latest(&self.nodes, |role| role == StateType::Leader)
    }

    /// Who knows the members best: the latest leader, or else the node that has applied most.
    pub fn best_informed(&self) -> Option<&NodeView> {
        let nodes = self.nodes.iter().rev();
        let furthest = nodes.max_by_key(|node| (node.up, node.log.machine));
        self.leaders().first().copied().or(furthest)
    }

    pub fn is_in_force(&self, rule: raft_core::Rule) -> bool {
        self.lab.rules().holds(Rule::Raft(rule))
    }

    /// How many of these voters decide.
    pub fn needed(&self, voters: &[NodeId]) -> usize {
        match self.is_in_force(raft_core::Rule::QuorumSize) {
            true => voters.len() / 2 + 1,
            false => (voters.len() / 2).max(1),
        }
    }

    /// Nodes as `by` counts them.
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

    /// Whether a message would arrive, as things are.
    pub fn hears(&self, to: &NodeView, from: NodeId) -> bool {
        to.up && !self.cuts.contains(&(from, to.id))
    }

    /// The voters that would answer a node, itself included.
    pub fn reach(&self, node: &NodeView) -> Count {
        let answers = |other: &NodeView| {
            !other.paused && self.hears(other, node.id) && self.hears(node, other.id)
        };
        self.count(node, &self.those(&answers))
    }

    pub fn cell(&self, node: NodeId, index: Index) -> Option<CellView> {
        self.lab.cells(node, index..=index).pop()
    }

    pub fn term_at(&self, node: NodeId, index: Index) -> Option<Term> {
        self.cell(node, index).map(|cell| cell.term)
    }

    /// How safe a node's copy of an entry is, if it has one. A snapshot has only what was committed.
    pub fn copy(&self, node: &NodeView, entry: &CellView) -> Option<Durability> {
        match self.cell(node.id, entry.index) {
            Some(own) => (own.term == entry.term).then_some(own.durability),
            None if node.log.snapshot.0 < entry.index || self.is_replaced(entry) => None,
            None => Some(Durability::Stored),
        }
    }

    /// The nodes that have an entry on disk.
    pub fn holders(&self, entry: &CellView) -> Vec<NodeId> {
        self.those(&|node| self.copy(node, entry) == Some(Durability::Stored))
    }

    /// Whether another entry was committed in its place.
    pub fn is_replaced(&self, entry: &CellView) -> bool {
        let chosen = self.lab.chosen(entry.index);
        chosen.is_some_and(|(term, _)| term != entry.term)
    }

    /// Whether an entry is committed, also before any node knows it.
    pub fn is_committed(&self, entry: &CellView) -> bool {
        if let Some((term, _)) = self.lab.chosen(entry.index) {
            return term == entry.term;
        }
        let has_it = |node: &NodeView| self.copy(node, entry).is_some();
        let knows = |node: &NodeView| node.log.committed >= entry.index && has_it(node);
        // Nodes that have moved on may have taken it from a later leader, and then it does not count (paper, Figure 8).
        let mut in_its_term = self.holders(entry);
        in_its_term.retain(|id| self.node(*id).is_some_and(|node| node.term == entry.term));
        let counts = |leader: &&NodeView| {
            leader.term == entry.term && self.count(leader, &in_its_term).is_enough
        };
        self.nodes.iter().any(knows) || self.keeps_guarantees() && self.leaders().iter().any(counts)
    }

    /// Whether the guarantees of Raft hold: no rule was off, no disk was lost, and no invariant was violated.
    pub fn keeps_guarantees(&self) -> bool {
        let lab = self.lab;
        let was_modified = lab.cluster().is_some_and(cluster::Cluster::was_modified);
        !was_modified && lab.nodes_without_disk().is_empty() && lab.violations().is_empty()
    }
}
