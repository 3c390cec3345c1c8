//! The solver's answers, as data.

use crate::{Election, History, Index, Term};

/// The answers to all three questions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    /// Whether Raft can produce the logs.
    pub reachability: Reachability,
    /// The next election with each node as the candidate. Empty if the logs are unreachable.
    pub elections: Vec<Election>,
    /// The distinct entries, by index and then by term. Empty if the logs are unreachable.
    pub entries: Vec<EntryOutlook>,
}

/// Whether Raft can produce the logs of a puzzle, with its stated terms and commit indexes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reachability {
    /// This history leads from empty logs to exactly these. For each stated commit index it has a
    /// round that puts an entry of its own term, at or after that index, on a majority, and in
    /// which the node is the leader or receives at least that index.
    Reachable(History),
    /// No history does.
    Unreachable(Reason),
    /// The puzzle is too large, or the search reached its work limit or was inconclusive.
    Unknown,
}

/// Why Raft cannot produce the logs of a puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// An entry has term 0, which never has a leader.
    ZeroTerm {
        /// The node with the entry.
        node: usize,
        /// The index of the entry.
        index: Index,
    },
    /// An entry has a lower term than the entry before it.
    TermsDecrease {
        /// The node with the entry.
        node: usize,
        /// The index of the entry with the lower term.
        index: Index,
    },
    /// A node's stated term is lower than the term of its last entry.
    TermBehindLog {
        /// The node.
        node: usize,
    },
    /// A node's stated commit index is beyond the end of its log.
    CommitBeyondLog {
        /// The node.
        node: usize,
    },
    /// Two logs have an entry with the same index and term, but differ before it.
    LogMatching {
        /// The two nodes.
        nodes: [usize; 2],
        /// The index at which the terms are equal.
        index: Index,
        /// An earlier index at which they differ.
        differs_at: Index,
    },
    /// The entries of a term start at different indexes in two logs, so it had two leaders.
    TwoLeaders {
        /// The term.
        term: Term,
        /// The two nodes.
        nodes: [usize; 2],
        /// The index of the term's first entry in each of the two logs.
        starts: [Index; 2],
    },
    /// No majority can have voted for the leader that wrote the entries of a term.
    NoMajority {
        /// The term.
        term: Term,
        /// The leader's log when it was a candidate.
        candidate_log: Vec<Term>,
        /// The nodes that cannot have voted for it. The others are fewer than a majority.
        denials: Vec<Denial>,
    },
    /// No single election is ruled out, but no sequence of elections leads to the logs.
    NoOrder,
    /// The logs can arise, but not with this commit index (together with those of earlier nodes):
    /// no leader can have had an entry of its own term, at or after the index, on a majority.
    NotCommitted {
        /// The node that states the commit index.
        node: usize,
        /// The commit index.
        index: Index,
    },
}

/// Why a node cannot have voted in an election of the past.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Denial {
    /// The node's log was already more up to date than the candidate's.
    LogAhead {
        /// The node.
        node: usize,
        /// The entries that it must have had by then. Either no later leader can have sent them, or
        /// they had been written and some node had to keep them; then `node` stands for that node.
        log: Vec<Term>,
    },
    /// The node's stated term is lower than the term of the election.
    TermBehind {
        /// The node.
        node: usize,
    },
}

/// What can become of an entry after every node restarts as a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryFate {
    /// Every leader that can ever be elected has the entry.
    Safe,
    /// Some possible leaders have the entry and some do not.
    Undecided,
    /// No leader that can ever be elected has the entry.
    Lost,
    /// The puzzle is too large or malformed.
    Unknown,
}

/// An entry and its fate. The histories start from the puzzle's logs, in the term after
/// [`Puzzle::highest_term`](crate::Puzzle::highest_term).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryOutlook {
    /// The entry's index.
    pub index: Index,
    /// The entry's term.
    pub term: Term,
    /// What can become of it.
    pub fate: EntryFate,
    /// For a safe or undecided entry: a history whose last leader has the entry, appends one entry
    /// and replicates its whole log to every node, which commits both.
    pub committed: Option<History>,
    /// For a lost or undecided entry: a history whose last leader lacks the entry, appends one
    /// entry and replicates its whole log to every node, after which no node has the entry.
    pub overwritten: Option<History>,
}
