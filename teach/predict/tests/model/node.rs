//! The state of one node, as the model reads it.
use cluster::ClusterConfig;
use cluster::view::{Internals, NodeView};
use raft_core::{Index, NodeId, StateType, Term};
use std::collections::BTreeMap;
use timeline::lab::Lab;

pub(super) struct Node<'a> {
    pub lab: &'a Lab,
    pub view: NodeView,
    /// The term of each entry, including the last compacted one or index 0.
    pub terms: BTreeMap<Index, Term>,
}

impl<'a> Node<'a> {
    pub(super) fn new(lab: &'a Lab, id: NodeId) -> Self {
        let view = lab.node_summaries().swap_remove(id as usize - 1);
        let entries = lab.entries(id, view.log.first..=view.log.last);
        let mut terms = BTreeMap::from_iter(entries.iter().map(|it| (it.index, it.term)));
        terms.insert(view.log.snapshot.0, view.log.snapshot.1);
        Self { lab, view, terms }
    }

    pub(super) fn config(&self) -> &ClusterConfig {
        self.lab.config().expect("the run is simulated")
    }

    pub(super) fn internals(&self) -> Internals {
        let internals = self.lab.internals(self.view.id);
        internals.expect("the node is running")
    }

    pub(super) fn is_leader(&self) -> bool {
        self.view.role == StateType::Leader
    }

    pub(super) fn last(&self) -> Index {
        self.view.log.last
    }

    pub(super) fn committed(&self) -> Index {
        self.view.log.committed
    }

    /// Returns the last index up to `index` whose term is at most `term` or unknown.
    pub(super) fn last_possible_match(&self, index: Index, term: Term) -> Index {
        let mut index = index;
        while self.terms.get(&index).is_some_and(|own| *own > term) {
            index -= 1;
        }
        index
    }
}
