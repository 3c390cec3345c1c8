//! Checks the five safety properties of the Raft paper's Figure 3, and the constraints on a node's
//! state that follow from them. The checks run outside the nodes after every input, and look only
//! at what changed.
//!
//! The checker compares a node with its previous state, with the other nodes, and with a ledger of
//! all committed entries. It reads the nodes through [`ClusterState`], so that tests can supply a
//! broken cluster.
mod checks;
mod ledger;
mod table;
#[cfg(test)]
mod tests;

pub use checks::Check;
pub use ledger::{CommittedEntry, Ledger};
pub use table::{Invariant, TABLE};

use crate::event::Violation;
use raft_core::{Entry, EntryType, Index, NodeId, Payload, StateType, Term};
use std::collections::BTreeSet;

/// The maximum number of violations to keep, because a broken cluster keeps producing more.
const MAX_VIOLATIONS: usize = 100;

/// Read access to a cluster for the checker. Nodes have the ids `1..=node_count()`.
pub trait ClusterState {
    /// Returns the number of nodes, including crashed ones.
    fn node_count(&self) -> u64;
    /// Returns the current state of a node.
    fn state(&self, node: NodeId) -> NodeState;
    /// Returns [`NodeState::term`]. Override it if that is cheaper than building the whole state.
    fn term(&self, node: NodeId) -> Term {
        self.state(node).term
    }
    /// Returns [`NodeState::first`]. Override it if that is cheaper than building the whole state.
    fn first(&self, node: NodeId) -> Index {
        self.state(node).first
    }
    /// Returns [`NodeState::last`]. Override it if that is cheaper than building the whole state.
    fn last(&self, node: NodeId) -> Index {
        self.state(node).last
    }
    /// Returns the term and the data of a node's entry, read from the disk while the node is down.
    /// Returns `None` if the entry does not exist or was compacted.
    fn entry(&self, node: NodeId, index: Index) -> Option<(Term, &Payload)>;
    /// Returns the type of a node's entry, or `None` if it is unknown.
    fn entry_type(&self, _node: NodeId, _index: Index) -> Option<EntryType> {
        None
    }
    /// Returns whether the node has durably stored the entry with this index and term, or a
    /// snapshot that covers the index.
    fn stores(&self, node: NodeId, index: Index, term: Term) -> bool;
    /// Returns the voters in a node's configuration.
    fn voters(&self, node: NodeId) -> Voters;
    /// Calls `visit(follower, match, next)` for each `Progress` that the node tracks as leader.
    fn visit_progress(&self, node: NodeId, visit: &mut dyn FnMut(NodeId, Index, Index));
}

/// The voters of a configuration as `(incoming, outgoing)`. The outgoing set is empty unless the
/// configuration is joint.
pub type Voters = (Vec<NodeId>, Vec<NodeId>);

/// The part of a node's state that the invariants need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeState {
    /// Whether the process is running.
    pub up: bool,
    /// The role, which is follower while the node is down.
    pub role: StateType,
    /// The current term, or the persisted term while the node is down.
    pub term: Term,
    /// The first index that the log can contain. The snapshot covers earlier entries.
    pub first: Index,
    /// The last index of the log, or the last persisted index while the node is down.
    pub last: Index,
    /// The term at `last`, which may be that of a snapshot, or 0 if the log has never had an entry.
    pub last_term: Term,
    /// The commit index, or the persisted commit index while the node is down.
    pub committed: Index,
    /// The last index that the state machine applied.
    pub applied: Index,
    /// The index and term of the last fsynced entry, even if it is compacted, or `(0, 0)` if there
    /// has never been one.
    pub stored: (Index, Term),
}

/// The effects of one input on one node.
#[derive(Clone, Debug)]
pub struct Delta<'a> {
    /// The affected node.
    pub node: NodeId,
    /// The first and last index of the entries that were appended to the log.
    pub appended: Option<(Index, Index)>,
    /// The entries that the state machine applied, in order.
    pub applied: &'a [Entry],
    /// The index and term of a snapshot that replaced the log and the state machine.
    pub installed: Option<(Index, Term)>,
    /// Whether the node is a leader and its `Progress` for any follower changed.
    pub progress_changed: bool,
    /// Descriptions of client replies that are not linearizable.
    pub unexplained: &'a [String],
}

/// Checks the invariants, and keeps the history that the checks need.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Checker {
    /// The most recently seen state of each node, in order of id.
    last_states: Vec<Option<NodeState>>,
    ledger: Ledger,
    /// The nodes that lost their disk. They are exempt from the checks that they still have the
    /// entries they acknowledged. All other checks still apply, and may well fail.
    lost_disks: BTreeSet<NodeId>,
}

impl Checker {
    /// Creates a checker that starts from the current state of a cluster.
    pub fn new(cluster: &dyn ClusterState) -> Self {
        let last_states = (1..=cluster.node_count())
            .map(|node| Some(cluster.state(node)))
            .collect();
        Self {
            last_states,
            ledger: Ledger::default(),
            lost_disks: BTreeSet::new(),
        }
    }

    /// Resets the ledger so that the entries up to `index` count as committed but unknown. Only
    /// later commits are checked.
    pub fn start_after(&mut self, index: Index) {
        self.ledger = Ledger::starting_after(index);
    }

    /// Exempts the first `count` entries from being persisted before they are committed, because
    /// `Bootstrap` creates them on every member.
    pub(crate) fn expect_bootstrap(&mut self, count: Index) {
        self.ledger.bootstrapped = count;
    }

    /// Records that a node lost its disk, and with it the entries that it acknowledged.
    pub(crate) fn record_lost_disk(&mut self, node: NodeId) {
        self.lost_disks.insert(node);
    }

    /// Returns the record of leaders and committed entries.
    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// Returns the nodes that have lost their disk at some point, in order of id.
    pub fn nodes_without_disk(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.lost_disks.iter().copied()
    }

    /// Records the current state of a node, and updates the ledger from it, without checking it.
    pub fn record_state(&mut self, cluster: &dyn ClusterState, node: NodeId) {
        let now = cluster.state(node);
        *self.last_state_mut(node) = Some(now);
        self.ledger.update(cluster, node, &now);
    }

    /// Returns the slot for a node's last seen state, and creates it for a new node.
    fn last_state_mut(&mut self, node: NodeId) -> &mut Option<NodeState> {
        let index = node as usize - 1;
        if self.last_states.len() <= index {
            self.last_states.resize(index + 1, None);
        }
        &mut self.last_states[index]
    }

    /// Checks every invariant that an input could have violated on `delta.node`, records the node's
    /// new state, and returns the violations.
    pub fn check(&mut self, cluster: &dyn ClusterState, delta: &Delta<'_>) -> Vec<Violation> {
        let now = cluster.state(delta.node);
        let slot = self.last_state_mut(delta.node);
        let nothing_new = *slot == Some(now)
            && delta.appended.is_none()
            && delta.applied.is_empty()
            && delta.installed.is_none()
            && !delta.progress_changed
            && delta.unexplained.is_empty();
        if nothing_new {
            return Vec::new();
        }
        let before = slot.replace(now);
        let check = Check {
            scene: cluster,
            delta,
            before,
            now,
            ledger: &self.ledger,
            lost_disks: &self.lost_disks,
        };
        let mut violations = Vec::new();
        for invariant in &TABLE {
            (invariant.check)(&check, &mut |evidence| {
                let Invariant { name, section, .. } = *invariant;
                violations.push(Violation {
                    invariant: name,
                    section,
                    evidence,
                });
            });
        }
        self.ledger.update(cluster, delta.node, &now);
        violations
    }
}

/// Adds to `known` the violations that it does not contain yet, and returns the added ones. Beyond
/// a fixed limit, only the first violation of each invariant is added.
pub fn add_new_violations(known: &mut Vec<Violation>, found: Vec<Violation>) -> Vec<Violation> {
    let mut new = Vec::new();
    for violation in found {
        let is_new = if known.len() < MAX_VIOLATIONS {
            !known.contains(&violation)
        } else {
            known.iter().all(|it| it.invariant != violation.invariant)
        };
        if is_new {
            known.push(violation.clone());
            new.push(violation);
        }
    }
    new
}
