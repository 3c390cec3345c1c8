//! Knows to which write an entry belongs, and finds the copies that can still be committed.

use super::operation::{Loss, OperationId, Whereabouts};
use cluster::Cluster;
use cluster::input::RequestId;
use imbl::OrdMap;
use raft_core::{Entry, EntryId, NodeId, Payload};
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// Identifies writes. Their texts cannot, because two writes can have the same.
#[derive(Clone, Default)]
pub(super) struct Owners {
    pub requests: OrdMap<RequestId, OperationId>,
    /// A plain proposal has no id, but all its copies share one allocation. The key is the address
    /// of that allocation, which the payload keeps from being reused.
    proposals: OrdMap<usize, (Payload, OperationId)>,
}

impl Owners {
    pub(super) fn add_proposal(&mut self, entry: &Entry, id: OperationId) {
        self.proposals.insert(address(entry), (entry.data.clone(), id));
    }

    pub(super) fn of(&self, entry: &Entry) -> Option<OperationId> {
        match self.proposals.get(&address(entry)) {
            Some((_, id)) => Some(*id),
            None => self.requests.get(&RequestId::of_write(entry)?).copied(),
        }
    }
}

fn address(entry: &Entry) -> usize {
    entry.data.as_slice().as_ptr().addr()
}

pub(super) fn id_of(entry: &Entry) -> EntryId {
    EntryId { index: entry.index, term: entry.term }
}

/// Where an undecided write has been.
#[derive(Clone, Default)]
pub(super) struct Trail {
    /// The entries that leaders have made of it.
    pub entries: Vec<EntryId>,
    /// The nodes that have appended any of those.
    pub holders: BTreeSet<NodeId>,
    /// Whether full windows have kept it on its leader so far.
    pub is_held_back: bool,
    /// Why no copy is left, if none is.
    pub loss: Option<Loss>,
}

/// The copies after one step.
pub(super) struct Copies<'a> {
    cluster: &'a Cluster,
    owners: &'a Owners,
    /// The last committed entry.
    frontier: EntryId,
    in_transit: OnceCell<BTreeSet<OperationId>>,
}

impl<'a> Copies<'a> {
    pub(super) fn new(cluster: &'a Cluster, owners: &'a Owners, frontier: EntryId) -> Self {
        Copies { cluster, owners, frontier, in_transit: OnceCell::new() }
    }

    /// Returns where a write has a copy that can still be committed.
    pub(super) fn find(
        &self,
        id: OperationId,
        request: Option<RequestId>,
        trail: &Trail,
    ) -> Option<Whereabouts> {
        let find_in = |read: fn(&'a Cluster, NodeId, u64) -> Option<&'a Entry>| {
            let is_held = |entry: &EntryId| {
                let mut copies =
                    trail.holders.iter().filter_map(|node| read(self.cluster, *node, entry.index));
                copies.any(|copy| copy.term == entry.term)
            };
            trail.entries.iter().copied().rfind(|it| self.can_commit(*it) && is_held(it))
        };
        if let Some(entry) = find_in(Cluster::entry) {
            return Some(Whereabouts::Log(entry));
        }
        let is_in_transit = find_in(Cluster::synced_entry).is_some()
            || request.is_some_and(|it| self.cluster.is_request_queued(it))
            || self.in_transit().contains(&id);
        is_in_transit.then_some(Whereabouts::Transit)
    }

    /// Returns the commit that rules out the latest entry of a write, if one does.
    pub(super) fn superseded(&self, trail: &Trail) -> Option<Loss> {
        let entry = trail.entries.last().filter(|it| !self.can_commit(**it))?;
        Some(Loss::Superseded {
            index: entry.index.min(self.frontier.index),
            is_at_own_index: entry.index <= self.frontier.index,
            holders: trail.holders.iter().copied().collect(),
            was_held_back: trail.is_held_back,
        })
    }

    /// Every later leader has the last committed entry, and the terms in a log never decrease.
    fn can_commit(&self, entry: EntryId) -> bool {
        entry.index > self.frontier.index && entry.term >= self.frontier.term
    }

    fn in_transit(&self) -> &BTreeSet<OperationId> {
        self.in_transit.get_or_init(|| {
            let entries = self.cluster.entries_in_transit();
            let alive = entries.filter(|it| it.index == 0 || self.can_commit(id_of(it)));
            alive.filter_map(|it| self.owners.of(it)).collect()
        })
    }
}
