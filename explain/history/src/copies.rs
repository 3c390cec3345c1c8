//! Knows to which write an entry belongs, and finds the copies that can still be committed.

use super::operation::{Loss, Operation, OperationId, Whereabouts};
use cluster::Cluster;
use cluster::input::RequestId;
use imbl::{OrdMap, OrdSet};
use litemap::LiteMap;
use raft_core::{Entry, EntryId, Index, MessageType, NodeId, Payload};
use std::cell::OnceCell;

/// Identifies writes. Their texts cannot, because two writes can have the same.
#[derive(Clone, Default)]
pub(super) struct Owners {
    pub requests: OrdMap<RequestId, OperationId>,
    /// A plain proposal has no id, but all its copies share one allocation. The key is the address
    /// of that allocation, which the payload keeps from being reused. If the simulator ever copied
    /// a payload, the oracle would find a commit without a row.
    proposals: OrdMap<usize, (Payload, OperationId)>,
    /// The proposals that wait for `propc`, each with its node and its number there.
    pub blocked: OrdSet<(OperationId, NodeId, u64)>,
}

impl Owners {
    pub(super) fn add_proposal(&mut self, entry: &Entry, id: OperationId) {
        // Such a payload has no allocation.
        if !entry.data.is_nil() {
            self.proposals.insert(address(entry), (entry.data.clone(), id));
        }
    }

    pub(super) fn of(&self, entry: &Entry) -> Option<OperationId> {
        match self.proposals.get(&address(entry)) {
            Some((_, id)) => Some(*id),
            None => self.requests.get(&RequestId::of_write(entry)?).copied(),
        }
    }

    /// Returns a node at which a proposal of this write waits.
    fn blocking_node(&self, id: OperationId) -> Option<NodeId> {
        self.blocked.range((id, 0, 0)..(id + 1, 0, 0)).next().map(|(_, node, _)| *node)
    }
}

fn address(entry: &Entry) -> usize {
    entry.data.as_slice().as_ptr().addr()
}

pub(super) fn id_of(entry: &Entry) -> EntryId {
    EntryId { index: entry.index, term: entry.term }
}

/// Reads an entry from a node's log, or from its disk.
type Place = fn(&Cluster, NodeId, Index) -> Option<&Entry>;

type Transit = LiteMap<OperationId, bool>;

/// The copies after one step.
pub(super) struct Copies<'a> {
    cluster: &'a Cluster,
    owners: &'a Owners,
    /// The last committed entry, unless Raft's guarantees do not hold. It then rules out nothing.
    frontier: Option<EntryId>,
    /// Each write in a message or a queue, and whether one of those copies can be committed.
    in_transit: OnceCell<Transit>,
    /// The same for proposals alone, which are found without reading a disk's backlog.
    proposed: OnceCell<Transit>,
}

impl<'a> Copies<'a> {
    pub(super) fn new(cluster: &'a Cluster, owners: &'a Owners, frontier: Option<EntryId>) -> Self {
        Copies { cluster, owners, frontier, in_transit: OnceCell::new(), proposed: OnceCell::new() }
    }

    /// Returns where a write has a copy that can still be committed.
    pub(super) fn find(&self, id: OperationId, write: &Operation) -> Option<Whereabouts> {
        let find_in = |place: Place| {
            let mut entries = write.entries(usize::MAX);
            entries.rfind(|it| self.can_commit(*it) && self.is_in(place, id, *it))
        };
        if let Some(entry) = find_in(Cluster::entry) {
            return Some(Whereabouts::Log(entry));
        }
        if let Some(node) = self.owners.blocking_node(id) {
            return Some(Whereabouts::Blocked(node));
        }
        let is_in_transit = find_in(Cluster::synced_entry).is_some()
            || write.request.is_some_and(|it| self.cluster.is_request_queued(it))
            || self.is_newest_proposal(id)
            || self.in_transit_for(write).get(&id) == Some(&true);
        is_in_transit.then_some(Whereabouts::Transit)
    }

    /// Returns whether the last message that a node has queued forwards a write. A node can forward
    /// thousands in as many steps, and this saves each of them a search among the others.
    fn is_newest_proposal(&self, id: OperationId) -> bool {
        let nodes = 1..=self.cluster.node_count();
        let newest = nodes.filter_map(|node| self.cluster.outgoing(node).last());
        let proposals = newest.filter(|it| it.msg_type == MessageType::MsgProp);
        proposals.flat_map(|it| it.entries.iter()).any(|it| self.owners.of(it) == Some(id))
    }

    /// Returns whether any copy of a write is left, even one that cannot be committed.
    pub(super) fn is_left(&self, id: OperationId, write: &Operation) -> bool {
        self.is_on_node(id, write)
            || self.owners.blocking_node(id).is_some()
            || self.in_transit_for(write).contains_key(&id)
    }

    /// Returns whether a log or a disk has one of the entries of a write.
    pub(super) fn is_on_node(&self, id: OperationId, write: &Operation) -> bool {
        let places: [Place; 2] = [Cluster::entry, Cluster::synced_entry];
        write.entries(usize::MAX).any(|entry| places.iter().any(|it| self.is_in(*it, id, entry)))
    }

    pub(super) fn is_snapshot_in_flight(&self) -> bool {
        self.cluster.first_message_where(|it| it.kind == MessageType::MsgSnap).is_some()
    }

    /// Returns the commit that rules out an entry of a write, for the latest such entry.
    pub(super) fn superseded(&self, write: &Operation) -> Option<Loss> {
        let entry = write.entries(usize::MAX).rfind(|it| !self.can_commit(*it))?;
        Some(Loss::Superseded { entry, by: entry.index.min(self.frontier?.index) })
    }

    fn is_in(&self, place: Place, id: OperationId, entry: EntryId) -> bool {
        let nodes = 1..=self.cluster.node_count();
        let mut copies = nodes.filter_map(|node| place(self.cluster, node, entry.index));
        // Only a broken Raft has two writes with the same index and term.
        let is_own = |copy| self.frontier.is_some() || self.owners.of(copy) == Some(id);
        copies.any(|copy| copy.term == entry.term && is_own(copy))
    }

    /// Every later leader has the last committed entry, and the terms in a log never decrease.
    fn can_commit(&self, entry: EntryId) -> bool {
        self.frontier.is_none_or(|last| entry.index > last.index && entry.term >= last.term)
    }

    /// A write that no log has had can only be in a proposal.
    fn in_transit_for(&self, write: &Operation) -> &Transit {
        if write.entries(usize::MAX).next().is_some() {
            self.in_transit.get_or_init(|| self.writes_in(&mut self.cluster.entries_in_transit()))
        } else {
            self.proposed.get_or_init(|| self.writes_in(&mut self.cluster.proposals_in_transit()))
        }
    }

    fn writes_in(&self, entries: &mut dyn Iterator<Item = &Entry>) -> Transit {
        let mut writes = Transit::new();
        for entry in entries {
            if let Some(id) = self.owners.of(entry) {
                let is_viable = entry.index == 0 || self.can_commit(id_of(entry));
                *writes.entry(id).or_default() |= is_viable;
            }
        }
        writes
    }
}
