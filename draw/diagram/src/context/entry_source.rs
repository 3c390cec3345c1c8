//! Access to the entries of the logs.
use causes::calls::AtCall;
use cluster::view::{EntryView, Internals, PlacesView, StorageView};
use raft_core::{ConfChangeV2, Index, NodeId, Term};
use std::ops::RangeInclusive;
use timeline::lab::Lab;

/// A source of log entries. The diagrams read only the few entries that they show.
pub trait EntrySource {
    /// Returns the entries of a node's log within `range`, in order.
    fn in_range(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView>;

    /// Returns the highest index that is committed anywhere in the cluster, or 0 if that is
    /// unknown.
    fn committed(&self) -> Index {
        0
    }

    /// Returns the contents of a node's `Storage`, if they are known.
    fn storage(&self, _: NodeId) -> Option<StorageView> {
        None
    }

    /// Returns a node's `unstable`, `Storage` and WAL with their entries within a range, if it has
    /// a WAL.
    fn places(&self, _: NodeId, _: RangeInclusive<Index>) -> Option<PlacesView> {
        None
    }

    /// Returns the state inside a running node, including its Ready, if that is known.
    fn internals(&self, _: NodeId) -> Option<Internals> {
        None
    }

    /// Returns the membership change in a node's entry, if its data is known.
    fn conf_change(&self, _: NodeId, _: Index) -> Option<ConfChangeV2> {
        None
    }

    /// Returns the term of the entry that was committed at an index.
    fn committed_term(&self, _: Index) -> Option<Term> {
        None
    }
}

impl EntrySource for Lab {
    fn in_range(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        Lab::entries(self, node, range)
    }

    fn committed(&self) -> Index {
        Lab::committed(self).unwrap_or(0)
    }

    fn storage(&self, node: NodeId) -> Option<StorageView> {
        Lab::storage(self, node)
    }

    fn places(&self, node: NodeId, range: RangeInclusive<Index>) -> Option<PlacesView> {
        self.cluster()?.places(node, range)
    }

    fn internals(&self, node: NodeId) -> Option<Internals> {
        Lab::internals(self, node)
    }

    fn conf_change(&self, node: NodeId, index: Index) -> Option<ConfChangeV2> {
        self.cluster()?.entry(node, index)?.conf_change().ok()?
    }

    fn committed_term(&self, index: Index) -> Option<Term> {
        self.committed_entry(index).map(|(term, _)| term)
    }
}

impl EntrySource for AtCall<'_> {
    fn in_range(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        self.shown(node).map(|it| it.entries(range)).unwrap_or_default()
    }

    fn storage(&self, node: NodeId) -> Option<StorageView> {
        self.shown(node)?.storage.clone()
    }

    fn places(&self, node: NodeId, range: RangeInclusive<Index>) -> Option<PlacesView> {
        self.shown(node)?.places(range)
    }

    fn conf_change(&self, node: NodeId, index: Index) -> Option<ConfChangeV2> {
        self.shown(node)?.source.conf_change(node, index)
    }
}
