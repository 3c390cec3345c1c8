//! The table of votes in the next election.

use crate::{History, Puzzle, Round, Term, model::rank};

/// A node's response to a candidate in a new term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    /// The candidate votes for itself.
    Own,
    /// Granted, because the candidate's last entry has a higher term.
    GrantedByTerm,
    /// Granted, because the last terms are equal and the candidate's log is at least as long.
    GrantedByLength,
    /// Denied, because the voter's last entry has a higher term.
    DeniedByTerm,
    /// Denied, because the last terms are equal and the voter's log is longer.
    DeniedByLength,
}

impl Vote {
    /// Returns whether the vote counts for the candidate.
    pub fn is_granted(self) -> bool {
        matches!(self, Self::Own | Self::GrantedByTerm | Self::GrantedByLength)
    }

    fn between(candidate: &[Term], voter: &[Term]) -> Self {
        let (candidate, voter) = (rank(candidate), rank(voter));
        match (candidate >= voter, candidate.0 == voter.0) {
            (true, false) => Self::GrantedByTerm,
            (true, true) => Self::GrantedByLength,
            (false, false) => Self::DeniedByTerm,
            (false, true) => Self::DeniedByLength,
        }
    }
}

/// The next election, if one node is the only candidate and reaches every node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// The candidate.
    pub candidate: usize,
    /// The response of each node.
    pub votes: Vec<Vote>,
    /// Whether a majority grants its vote.
    pub wins: bool,
}

impl Election {
    /// Returns the nodes that vote for the candidate, including the candidate.
    pub fn voters(&self) -> Vec<usize> {
        (0..self.votes.len()).filter(|&node| self.votes[node].is_granted()).collect()
    }

    /// Returns the election as a history that starts from the puzzle's logs, if the candidate wins.
    pub fn history(&self, puzzle: &Puzzle) -> Option<History> {
        let round = Round {
            term: puzzle.highest_term().checked_add(1)?,
            leader: self.candidate,
            voters: self.voters(),
            appended: 0,
            received: vec![0; self.votes.len()],
        };
        self.wins.then(|| History { rounds: vec![round] })
    }
}

/// Returns the next election with each node as the candidate, in the order of the nodes.
pub fn votes(puzzle: &Puzzle) -> Vec<Election> {
    let nodes = &puzzle.nodes;
    let election = |candidate: usize| {
        let mut votes: Vec<Vote> =
            nodes.iter().map(|voter| Vote::between(&nodes[candidate].log, &voter.log)).collect();
        votes[candidate] = Vote::Own;
        let wins = votes.iter().filter(|vote| vote.is_granted()).count() >= puzzle.majority();
        Election { candidate, votes, wins }
    };
    (0..nodes.len()).map(election).collect()
}
