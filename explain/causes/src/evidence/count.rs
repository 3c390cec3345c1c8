//! A count of nodes: what it decides, the part of each voter, and its outcome.
use super::Kind;
use cluster::rule::Rules;
use raft_core::{ConfState, EntryId, Index, NodeId, Term};

/// What a majority decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// `term` is the term for which the candidate asks.
    Election {
        candidate: NodeId,
        term: Term,
        is_pre_vote: bool,
    },
    /// `term` is the leader's term, which can be later than the entry's.
    Commit {
        leader: NodeId,
        term: Term,
        entry: EntryId,
    },
    Read {
        leader: NodeId,
        term: Term,
        index: Index,
    },
    QuorumCheck {
        leader: NodeId,
        term: Term,
    },
    /// Whether enough voters are running to decide anything.
    Running,
}

impl Decision {
    pub fn kind(self) -> Kind {
        match self {
            Decision::Election { .. } => Kind::Votes,
            Decision::Commit { .. } => Kind::Stored,
            Decision::Read { .. } | Decision::QuorumCheck { .. } => Kind::Confirmed,
            Decision::Running => Kind::Running,
        }
    }

    /// Returns the node that counts, and the term of the decision.
    pub fn owner(self) -> Option<(NodeId, Term)> {
        match self {
            Decision::Election { candidate: node, term, .. }
            | Decision::Commit { leader: node, term, .. }
            | Decision::Read { leader: node, term, .. }
            | Decision::QuorumCheck { leader: node, term } => Some((node, term)),
            Decision::Running => None,
        }
    }
}

/// A voter's part in a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Counted,
    /// The voter has done its part, but the node that counts has not learned that in time.
    Unreported,
    Denied,
    Missing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Open,
    Reached,
    /// The node that counts has given up or crashed, or too few voters are running.
    Failed,
}

/// One of the two sets of voters in a joint configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Half {
    Old,
    New,
}

/// Voters of which a decision needs a majority.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterSet {
    /// `None` unless the configuration is joint.
    pub half: Option<Half>,
    pub parts: Vec<(NodeId, Part)>,
    /// The size of a quorum under the rules that are enabled.
    pub needed: usize,
}

impl VoterSet {
    pub fn with(&self, part: Part) -> impl Iterator<Item = NodeId> {
        self.parts.iter().filter(move |(_, own)| *own == part).map(|(node, _)| *node)
    }

    pub fn counted(&self) -> usize {
        self.with(Part::Counted).count()
    }

    /// Returns the number of voters that have done their part, whether counted or not.
    pub fn done(&self) -> usize {
        self.counted() + self.with(Part::Unreported).count()
    }
}

/// A decision, and each voter's part in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Count {
    pub decision: Decision,
    /// One set, or the old and the new set of a joint configuration.
    pub sets: Vec<VoterSet>,
    pub outcome: Outcome,
}

impl Count {
    /// Returns `None` if the voters are unknown.
    pub(super) fn new(
        decision: Decision,
        config: &ConfState,
        rules: Rules,
        outcome: Outcome,
        part: impl Fn(NodeId) -> Part,
    ) -> Option<Self> {
        let set = |half, voters: &[NodeId]| VoterSet {
            half,
            parts: voters.iter().map(|node| (*node, part(*node))).collect(),
            needed: status::quorum_size(rules, voters),
        };
        let sets = match (&config.voters[..], &config.voters_outgoing[..]) {
            ([], _) => return None,
            (voters, []) => vec![set(None, voters)],
            (new, old) => vec![set(Some(Half::Old), old), set(Some(Half::New), new)],
        };
        Some(Count { decision, sets, outcome })
    }

    /// Returns whether a majority of each set has done its part, whether counted or not.
    pub fn is_on_quorum(&self) -> bool {
        self.sets.iter().all(|set| set.done() >= set.needed)
    }

    /// Returns whether the counted voters have decided. A trace can lack the messages that did.
    pub fn has_deciding_majority(&self) -> bool {
        self.outcome == Outcome::Reached && self.sets.iter().all(|it| it.counted() >= it.needed)
    }

    pub(super) fn counts(&self, node: NodeId) -> bool {
        self.sets.iter().any(|set| set.parts.contains(&(node, Part::Counted)))
    }
}

/// Returns the nodes that every count has counted.
pub(super) fn shared_nodes(counts: &[Count]) -> Vec<NodeId> {
    let sets = counts.iter().take(1).flat_map(|count| &count.sets);
    let mut nodes = Vec::from_iter(sets.flat_map(|set| set.with(Part::Counted)));
    nodes.retain(|node| counts.iter().all(|count| count.counts(*node)));
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}
