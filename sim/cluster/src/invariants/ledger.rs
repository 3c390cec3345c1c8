//! The ledger, which records the leaders and committed entries of a run from outside the nodes.
use super::{ClusterState, NodeState, Voters};
use imbl::{OrdMap, Vector};
use raft_core::{Entry, EntryType, Index, NodeId, Payload, StateType, Term};

/// A committed entry, as recorded in the [`Ledger`].
#[derive(Clone, Debug, PartialEq)]
pub struct CommittedEntry {
    /// The term in which the entry was created.
    pub term: Term,
    /// The payload of the entry.
    pub data: Payload,
    /// The term of the leader that committed the entry. It never decreases from one entry to the
    /// next.
    pub committed_in: Term,
}

/// The leader of each term, and all committed entries.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ledger {
    /// The first leader that was seen in each term.
    leaders: OrdMap<Term, NodeId>,
    /// Entries up to this index are unknown, because a trace or a disk can start in the middle of a
    /// run.
    last_unknown: Index,
    /// The number of entries that `Bootstrap` creates.
    pub(super) bootstrapped: Index,
    /// The committed entries. Log index `i` is at position `i - last_unknown - 1`.
    entries: Vector<(CommittedEntry, EntryType)>,
    /// The voters that committed the newest entry.
    voters: Voters,
}

impl Ledger {
    /// Creates a ledger in which the entries up to `last_unknown` are committed but unknown.
    pub(super) fn starting_after(last_unknown: Index) -> Self {
        Self {
            last_unknown,
            ..Self::default()
        }
    }

    /// Returns whether `index` is past the unknown prefix of the log.
    pub(super) fn is_past_unknown_prefix(&self, index: Index) -> bool {
        index > self.last_unknown
    }

    /// Returns the leader of a term, if one was seen.
    pub fn leader_of(&self, term: Term) -> Option<NodeId> {
        self.leaders.get(&term).copied()
    }

    /// Returns the highest committed index.
    pub fn committed(&self) -> Index {
        self.last_unknown + self.entries.len() as Index
    }

    /// Returns the committed entry at `index`, or `None` if it is not committed yet or is unknown.
    pub fn committed_entry(&self, index: Index) -> Option<&CommittedEntry> {
        self.record(index).map(|(entry, _)| entry)
    }

    /// Like [`committed_entry`](Self::committed_entry), but returns the entry as a log has it.
    pub fn log_entry(&self, index: Index) -> Option<Entry> {
        let (entry, entry_type) = self.record(index)?;
        Some(Entry {
            entry_type: *entry_type,
            term: entry.term,
            index,
            ..Entry::normal(entry.data.clone())
        })
    }

    fn record(&self, index: Index) -> Option<&(CommittedEntry, EntryType)> {
        let position = index.checked_sub(self.last_unknown + 1)?;
        self.entries.get(usize::try_from(position).ok()?)
    }

    /// Returns the voters that committed the newest entry, as configured on the first node that
    /// learned of the commit.
    pub fn voters(&self) -> &Voters {
        &self.voters
    }

    /// Returns the last index that was committed in a term before `term`.
    pub fn committed_before(&self, term: Term) -> Index {
        let mut index = self.committed();
        while self
            .committed_entry(index)
            .is_some_and(|entry| entry.committed_in >= term)
        {
            index -= 1;
        }
        index
    }

    /// Records a leader if it is the first one seen in its term. Adds the entries that the node is
    /// the first to commit, and remembers the voters that committed them.
    pub(super) fn update(&mut self, cluster: &dyn ClusterState, node: NodeId, now: &NodeState) {
        if now.role == StateType::Leader {
            self.leaders.entry(now.term).or_insert(node);
        }
        if now.up && now.committed > self.committed() {
            self.voters = cluster.voters(node);
        }
        for index in self.committed() + 1..=now.committed {
            let Some((term, data)) = cluster.entry(node, index) else {
                return;
            };
            let data = data.clone();
            let entry = CommittedEntry {
                term,
                data,
                committed_in: now.term,
            };
            let entry_type = cluster.entry_type(node, index).unwrap_or_default();
            self.entries.push_back((entry, entry_type));
        }
    }
}
