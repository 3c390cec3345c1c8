//! Puzzles, and the histories that lead to them or continue from them.

/// A Raft term. The first is 1.
pub type Term = u64;

/// The index of a log entry, counted from 1, which is also the length of the log up to that entry.
pub type Index = usize;

/// With more nodes than this, reachability and fates are "unknown".
pub const MAX_NODES: usize = 9;

/// With a longer log than this, reachability and fates are "unknown".
pub const MAX_ENTRIES: Index = 64;

/// The logs of a cluster. All other types refer to a node by its position in `nodes`, from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Puzzle {
    /// The nodes, all of which are voters.
    pub nodes: Vec<Node>,
}

/// One node of a puzzle.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Node {
    /// The name to show, such as `n1` or `S1`.
    pub label: String,
    /// The term of each entry.
    pub log: Vec<Term>,
    /// The current term, if stated. The node took no part in any later term. If any node states a
    /// term, the others took no part in a term after [`Puzzle::highest_term`].
    pub term: Option<Term>,
    /// The commit index, if stated. The node has learned that the entries up to it are committed.
    /// It may once have known more, because the paper does not persist the commit index.
    pub commit: Option<Index>,
}

impl Puzzle {
    /// Returns a puzzle with these logs, labeled `n1`, `n2` and so on.
    pub fn from_logs(logs: impl IntoIterator<Item = Vec<Term>>) -> Self {
        let node = |(position, log)| Node {
            label: format!("n{}", position + 1usize),
            log,
            ..Node::default()
        };
        Self { nodes: logs.into_iter().enumerate().map(node).collect() }
    }

    /// Returns the number of nodes in the smallest majority.
    pub fn majority(&self) -> usize {
        self.nodes.len() / 2 + 1
    }

    /// Returns the highest term that is stated or occurs in a log, or 0 if there is none.
    pub fn highest_term(&self) -> Term {
        let terms = self.nodes.iter().flat_map(|node| node.log.iter().chain(&node.term));
        terms.copied().max().unwrap_or(0)
    }

    /// Returns whether the puzzle is within [`MAX_NODES`] and [`MAX_ENTRIES`].
    pub fn is_within_limits(&self) -> bool {
        self.nodes.len() <= MAX_NODES && self.nodes.iter().all(|node| node.log.len() <= MAX_ENTRIES)
    }
}

/// A run of the model.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// The terms that have a leader, in rising order. Terms in between have no leader.
    pub rounds: Vec<Round>,
}

/// One term: a node wins the election, appends entries, and replicates prefixes of its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// The term of the election and of the appended entries.
    pub term: Term,
    /// The node that wins.
    pub leader: usize,
    /// The nodes that vote for the leader, in rising order: a majority that includes the leader.
    pub voters: Vec<usize>,
    /// The number of entries that the leader appends, possibly 0.
    pub appended: usize,
    /// For each node, the length of the prefix of the leader's log that it receives and
    /// acknowledges. It is 0 for the leader and for a node that receives nothing. A follower that
    /// already has the prefix is unchanged; otherwise its log becomes the prefix.
    pub received: Vec<Index>,
}

impl Round {
    /// Changes `logs`, one per node, as this round does. It does not check the votes.
    ///
    /// # Panics
    ///
    /// If the round names a node or a prefix that `logs` does not have.
    pub fn apply(&self, logs: &mut [Vec<Term>]) {
        let mut source = logs[self.leader].clone();
        source.resize(source.len() + self.appended, self.term);
        for (log, &length) in logs.iter_mut().zip(&self.received) {
            if !log.starts_with(&source[..length]) {
                *log = source[..length].to_vec();
            }
        }
        logs[self.leader] = source;
    }
}

/// Returns the last term and the length of a log. A log with a higher rank is more up to date.
pub(crate) fn rank(log: &[Term]) -> (Term, Index) {
    (log.last().copied().unwrap_or(0), log.len())
}
