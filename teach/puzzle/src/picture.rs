//! Puzzles that show only some logs of a cluster, and the answers that those logs determine.

use crate::{
    Election, EntryFate, EntryOutlook, Node, Puzzle, Reachability, Solution, Term, Vote, fates,
    reach, votes,
};

/// The nodes of a cluster, some of whose logs can be unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Picture {
    puzzle: Puzzle,
    unknown: Vec<usize>,
}

impl From<Puzzle> for Picture {
    fn from(puzzle: Puzzle) -> Self {
        let unknown = Vec::new();
        Self { puzzle, unknown }
    }
}

impl Picture {
    /// Returns every node of the cluster. An unknown log appears as an empty one.
    pub fn puzzle(&self) -> &Puzzle {
        &self.puzzle
    }

    /// Returns the positions of the nodes whose logs are unknown, in rising order.
    pub fn unknown(&self) -> &[usize] {
        &self.unknown
    }

    /// Returns whether the log of the node at this position is unknown.
    pub fn is_unknown(&self, node: usize) -> bool {
        self.unknown.contains(&node)
    }

    /// Returns whether every log is known.
    pub fn is_complete(&self) -> bool {
        self.unknown.is_empty()
    }

    /// Adds a node whose log is known.
    pub fn push(&mut self, node: Node) {
        self.puzzle.nodes.push(node);
    }

    /// Adds a node whose log is unknown.
    pub fn push_unknown(&mut self, label: String) {
        self.unknown.push(self.puzzle.nodes.len());
        self.push(Node { label, ..Node::default() });
    }

    /// Replaces the node at this position with one whose log is known.
    ///
    /// # Panics
    ///
    /// If there is no such node.
    pub fn replace(&mut self, position: usize, node: Node) {
        self.puzzle.nodes[position] = node;
        self.unknown.retain(|&other| other != position);
    }

    /// Removes the node at this position.
    ///
    /// # Panics
    ///
    /// If there is no such node.
    pub fn remove(&mut self, position: usize) {
        self.puzzle.nodes.remove(position);
        self.unknown.retain(|&other| other != position);
        for other in &mut self.unknown {
            *other -= usize::from(*other > position);
        }
    }

    /// Returns an unused label that continues the numbering, such as `S4` after `S3`.
    pub fn next_label(&self) -> String {
        let nodes = &self.puzzle.nodes;
        let last = nodes.last().map_or("", |node| &node.label);
        let stem = last.trim_end_matches(|c: char| c.is_ascii_digit());
        let stem = if stem == last { "n" } else { stem };
        (nodes.len() + 1..)
            .map(|number| format!("{stem}{number}"))
            .find(|label| nodes.iter().all(|node| node.label != *label))
            .unwrap_or_default()
    }

    /// Answers all three questions, as far as the known logs determine the answers.
    pub fn solve(&self) -> PictureSolution {
        if self.is_complete() {
            return PictureSolution::complete(&self.puzzle, crate::solve(&self.puzzle));
        }
        let mut solution = PictureSolution {
            reachability: reach::with_unknown_logs(&self.puzzle, &self.unknown),
            example: self.puzzle.clone(),
            elections: Vec::new(),
            entries: Vec::new(),
        };
        let mut example_entries = Vec::new();
        match &solution.reachability {
            Reachability::Unreachable(_) => return solution,
            Reachability::Unknown => {}
            Reachability::Reachable(history) => {
                let mut logs = vec![Vec::new(); self.puzzle.nodes.len()];
                for round in &history.rounds {
                    round.apply(&mut logs);
                }
                for (node, log) in solution.example.nodes.iter_mut().zip(logs) {
                    node.log = log;
                }
                example_entries = fates(&solution.example);
            }
        }
        let elections = votes(&self.puzzle).into_iter();
        solution.elections = elections.map(|it| self.tally(&it)).collect();
        let outlook = |path: &[Term]| {
            let (index, term) = (path.len(), path[path.len() - 1]);
            let mut entries = example_entries.iter();
            let example = entries.find(|it| (it.index, it.term) == (index, term));
            EntryOutlook {
                index,
                term,
                fate: self.fate(path, &solution.elections),
                committed: example.and_then(|it| it.committed.clone()),
                overwritten: example.and_then(|it| it.overwritten.clone()),
            }
        };
        solution.entries = fates::entries(&self.puzzle).into_iter().map(outlook).collect();
        solution
    }

    /// Removes the votes that involve an unknown log from an election.
    fn tally(&self, election: &Election) -> Tally {
        let candidate = election.candidate;
        let is_known =
            |voter| voter == candidate || !self.is_unknown(voter) && !self.is_unknown(candidate);
        let votes = election.votes.iter().enumerate();
        let mut tally = Tally {
            candidate,
            votes: Vec::from_iter(votes.map(|(voter, &vote)| is_known(voter).then_some(vote))),
            wins: None,
        };
        let majority = self.puzzle.majority();
        let wins = tally.voters().len() >= majority;
        tally.wins = (wins || tally.most_votes() < majority).then_some(wins);
        tally
    }

    /// Returns the fate that the last entry of `path` has for all possible unknown logs.
    ///
    /// Being on a majority does not make an entry safe, because an unknown log can end in a higher
    /// term without it, as in Figure 8 of the paper.
    fn fate(&self, path: &[Term], elections: &[Tally]) -> EntryFate {
        let committed = self.committed();
        let winners = elections.iter().filter(|it| it.wins == Some(true));
        let has_entry = winners.map(|it| self.puzzle.nodes[it.candidate].log.starts_with(path));
        let has_entry = Vec::from_iter(has_entry);
        if committed.starts_with(path) {
            EntryFate::Safe
        } else if !path.starts_with(committed) {
            EntryFate::Lost
        } else if has_entry.contains(&true) && has_entry.contains(&false) {
            EntryFate::Undecided
        } else {
            EntryFate::Unknown
        }
    }

    /// Returns entries that every future leader has: those up to a stated commit index, or up to an
    /// entry of the last term that is on a majority. The last term is known only if a node states
    /// its term.
    fn committed(&self) -> &[Term] {
        let (puzzle, nodes) = (&self.puzzle, &self.puzzle.nodes);
        let has_last_term = nodes.iter().any(|node| node.term.is_some());
        let last_term = has_last_term.then(|| puzzle.highest_term());
        let is_on_majority = |path: &&[Term]| {
            let holders = nodes.iter().filter(|node| node.log.starts_with(path));
            path.last() == last_term.as_ref() && holders.count() >= puzzle.majority()
        };
        let stated = nodes.iter().map(|node| &node.log[..node.commit.unwrap_or(0)]);
        let replicated = fates::entries(puzzle).into_iter().filter(is_on_majority);
        let longest = stated.chain(replicated).max_by_key(|path| path.len());
        longest.unwrap_or_default()
    }
}

/// The answers to all three questions for a [`Picture`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PictureSolution {
    /// Whether Raft can produce the known logs, together with any values of the unknown ones.
    pub reachability: Reachability,
    /// All logs after the history in `reachability`. Without a history, unknown logs are empty.
    pub example: Puzzle,
    /// The next election with each node as the candidate. Empty if the logs are unreachable.
    pub elections: Vec<Tally>,
    /// The distinct entries of the known logs, by index and then by term. Empty if the logs are
    /// unreachable. A fate holds for all possible unknown logs, or else it is
    /// [`EntryFate::Unknown`]. The histories start from `example`.
    pub entries: Vec<EntryOutlook>,
}

impl PictureSolution {
    pub(crate) fn complete(puzzle: &Puzzle, solution: Solution) -> Self {
        let tally = |election: Election| Tally {
            candidate: election.candidate,
            votes: election.votes.into_iter().map(Some).collect(),
            wins: Some(election.wins),
        };
        Self {
            reachability: solution.reachability,
            example: puzzle.clone(),
            elections: solution.elections.into_iter().map(tally).collect(),
            entries: solution.entries,
        }
    }
}

/// An [`Election`] in which some votes can be unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The candidate.
    pub candidate: usize,
    /// The response of each node, or `None` if its log or the candidate's is unknown.
    pub votes: Vec<Option<Vote>>,
    /// Whether a majority grants its vote, or `None` if the unknown votes decide.
    pub wins: Option<bool>,
}

impl Tally {
    /// Returns the nodes that are known to vote for the candidate, including the candidate.
    pub fn voters(&self) -> Vec<usize> {
        (0..self.votes.len())
            .filter(|&node| self.votes[node].is_some_and(Vote::is_granted))
            .collect()
    }

    /// Returns the number of votes that the candidate gets if every unknown vote is granted.
    pub fn most_votes(&self) -> usize {
        let votes = self.votes.iter();
        votes.filter(|it| it.is_none_or(Vote::is_granted)).count()
    }
}
