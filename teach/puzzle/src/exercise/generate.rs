//! Version 1 of the generator: draws random logs until they are instructive.
//!
//! Links and printed worksheets store only a seed, so **the output of this file must not change**.
//! A different generator needs a new [`VERSION`](super::VERSION). For the same reason, the choice
//! depends only on facts about the logs, never on the solver's search or its work limit.

use super::{Level, Seed};
use crate::model::rank;
use crate::reach::malformed;
use crate::{EntryFate, EntryOutlook, History, Index, Puzzle, Reachability, Round, Solution, Term};
use std::ops::RangeInclusive;

/// One exercise in this many has logs that cannot arise.
const IMPOSSIBLE_ONE_IN: usize = 4;

/// The most entries that a leader appends in one term.
const MAX_APPENDED: usize = 3;

/// The size of the puzzles of one level.
struct Size {
    nodes: usize,
    terms: RangeInclusive<usize>,
    longest_log: Index,
    /// The number of distinct entries, each of which is a question.
    entries: RangeInclusive<usize>,
}

fn size(level: Level) -> Size {
    let (nodes, terms, longest_log, entries) = match level {
        Level::Easy => (3, 3..=5, 5, 5..=7),
        Level::Medium => (5, 3..=5, 5, 6..=8),
        Level::Hard => (5, 4..=6, 6, 7..=9),
    };
    Size { nodes, terms, longest_log, entries }
}

/// What keeps a set of logs from arising.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flaw {
    /// One entry has a wrong term, which shows in a pair of logs.
    WrongTerm,
    /// The logs are consistent, but a leader won without enough votes.
    WrongLeader,
}

/// SplitMix64. It is written out here because a library may change its sequence.
pub struct Random(pub u64);

impl Random {
    /// Returns a number below `limit`, independently of the width of `usize`.
    pub fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut bits = self.0;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((bits ^ (bits >> 31)) % limit as u64) as usize
    }

    fn within(&mut self, range: RangeInclusive<usize>) -> usize {
        range.start() + self.below(range.end() - range.start() + 1)
    }

    /// Returns true once in `count` calls, on average.
    pub fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }
}

/// Returns the puzzle of an exercise with its solution.
pub(super) fn puzzle(seed: Seed, level: Level) -> (Puzzle, Solution) {
    let mut random = Random(u64::from(seed) | (level as u64) << Seed::BITS);
    let flaw = random.one_in(IMPOSSIBLE_ONE_IN).then(|| match level {
        Level::Easy => Flaw::WrongTerm,
        Level::Medium if random.one_in(2) => Flaw::WrongTerm,
        Level::Medium | Level::Hard => Flaw::WrongLeader,
    });
    // Most random runs have no lost entry, so guessing "undecided" would score too well.
    let needs_lost_entry = level == Level::Medium || !random.one_in(3);
    let size = size(level);
    loop {
        let (mut logs, history) = random_run(&mut random, &size, flaw);
        if flaw == Some(Flaw::WrongTerm) {
            change_a_term(&mut random, &mut logs);
        }
        if !has_good_shape(&logs, &size) {
            continue;
        }
        let puzzle = Puzzle::from_logs(logs);
        let is_consistent = malformed(&puzzle).is_none();
        let is_accepted = match flaw {
            None => is_instructive(&puzzle, level, needs_lost_entry),
            Some(Flaw::WrongTerm) => !is_consistent,
            Some(Flaw::WrongLeader) => is_consistent && has_impossible_election(&puzzle),
        };
        if is_accepted {
            // The solver usually finds a shorter history, and needs no search for either flaw.
            let mut solution = crate::solve(&puzzle);
            if flaw.is_none() && solution.reachability == Reachability::Unknown {
                solution.reachability = Reachability::Reachable(history);
            }
            return (puzzle, solution);
        }
    }
}

/// Returns logs that Raft can produce on `nodes` nodes in 3 to 5 terms. Predict's practice sets are
/// drawn from them.
pub fn random_logs(random: &mut Random, nodes: usize) -> Vec<Vec<Term>> {
    let size = Size { nodes, ..size(Level::Easy) };
    random_run(random, &size, None).0
}

/// Returns the logs after a random run, and the run. With [`Flaw::WrongLeader`], one term has an
/// election that any node can win.
fn random_run(random: &mut Random, size: &Size, flaw: Option<Flaw>) -> (Vec<Vec<Term>>, History) {
    let mut logs: Vec<Vec<Term>> = vec![Vec::new(); size.nodes];
    let mut history = History::default();
    let terms = random.within(size.terms.clone());
    let unfair_term = (flaw == Some(Flaw::WrongLeader)).then(|| random.within(2..=terms));
    for term in 1..=terms {
        let voters = |candidate: usize| {
            let grants = |&node: &usize| rank(&logs[node]) <= rank(&logs[candidate]);
            Vec::from_iter((0..size.nodes).filter(grants))
        };
        let can_win =
            |&node: &usize| unfair_term == Some(term) || voters(node).len() > size.nodes / 2;
        let candidates = Vec::from_iter((0..size.nodes).filter(can_win));
        let leader = candidates[random.below(candidates.len())];
        let appended = random.within(usize::from(term == 1)..=MAX_APPENDED);
        let length = logs[leader].len() + appended;
        // The first leader reaches every node, so that no log is empty.
        let prefix = |node| {
            if node != leader && (term == 1 || random.one_in(2)) {
                random.within(1..=length)
            } else {
                0
            }
        };
        let round = Round {
            term: term as Term,
            leader,
            voters: voters(leader),
            appended,
            received: (0..size.nodes).map(prefix).collect(),
        };
        round.apply(&mut logs);
        history.rounds.push(round);
    }
    (logs, history)
}

/// Returns whether, at the election of some term, a majority must have been more up to date than
/// the winner. Older entries that are still there existed at that time, and logs that diverge from
/// each other were on different nodes.
fn has_impossible_election(puzzle: &Puzzle) -> bool {
    let logs = || puzzle.nodes.iter().map(|node| node.log.as_slice());
    let is_outvoted = |candidate: &[Term], term: Term| {
        let older = logs().map(|log| &log[..log.partition_point(|&other| other < term)]);
        let ahead = Vec::from_iter(older.filter(|log| rank(log) > rank(candidate)));
        let is_own_branch = |&node: &usize| {
            let branch = ahead[node];
            let extends = |other: &&[Term]| other.len() > branch.len() && other.starts_with(branch);
            !ahead[..node].contains(&branch) && !ahead.iter().any(extends)
        };
        (0..ahead.len()).filter(is_own_branch).count() >= puzzle.majority()
    };
    logs().any(|log| {
        let mut first_entries = (1..log.len()).filter(|&at| log[at] != log[at - 1]);
        first_entries.any(|at| is_outvoted(&log[..at], log[at]))
    })
}

/// Gives a random entry the term of another random entry.
fn change_a_term(random: &mut Random, logs: &mut [Vec<Term>]) {
    let terms = logs.concat();
    let log = &mut logs[random.below(logs.len())];
    let position = random.below(log.len());
    log[position] = terms[random.below(terms.len())];
}

/// Checks what possible and impossible logs share, so that their look does not reveal the answer:
/// their size, a common first entry, rising terms, and a longer log that is less up to date.
fn has_good_shape(logs: &[Vec<Term>], size: &Size) -> bool {
    let is_new = |node: usize, position: usize| {
        let term = logs[node].get(position);
        logs[..node].iter().all(|log| log.get(position) != term)
    };
    let new_entries = |node: usize| (0..logs[node].len()).filter(|&at| is_new(node, at)).count();
    let entries: usize = (0..logs.len()).map(new_entries).sum();
    let distinct = (0..logs.len()).filter(|&node| !logs[..node].contains(&logs[node]));
    let is_plain =
        |log: &Vec<Term>| log[0] == 1 && log.len() <= size.longest_log && log.is_sorted();
    let beats_a_longer_log = |log: &Vec<Term>| {
        let mut longer = logs.iter().filter(|other| other.len() > log.len());
        longer.any(|other| rank(other) < rank(log))
    };
    size.entries.contains(&entries)
        && distinct.count() >= size.nodes.min(4)
        && logs.iter().all(is_plain)
        && logs.iter().any(beats_a_longer_log)
}

/// Returns whether logs that can arise teach what their [`Level`] promises.
fn is_instructive(puzzle: &Puzzle, level: Level, needs_lost_entry: bool) -> bool {
    let entries = crate::fates(puzzle);
    let has = |fate| entries.iter().any(|entry| entry.fate == fate);
    let elections = crate::votes(puzzle);
    let misleads = |entry: &EntryOutlook| {
        let holds = |node: usize| puzzle.nodes[node].log.get(entry.index - 1) == Some(&entry.term);
        let holders = Vec::from_iter(elections.iter().filter(|it| holds(it.candidate)));
        let looks_safe = holders.len() >= puzzle.majority();
        let looks_lost = holders.iter().all(|election| !election.wins);
        entry.fate == EntryFate::Undecided && (looks_safe || looks_lost)
    };
    entries.iter().any(misleads) == (level == Level::Hard)
        && has(EntryFate::Safe)
        && has(EntryFate::Undecided)
        && has(EntryFate::Lost) == needs_lost_entry
}

#[cfg(test)]
mod tests {
    use super::{Level, Random, random_run, rank, size};

    /// A run is the proof of its logs if the solver's search gives up.
    #[test]
    fn random_runs_follow_the_model() {
        for seed in 0..200 {
            let size = size(Level::Hard);
            let (expected, history) = random_run(&mut Random(seed), &size, None);
            let mut logs = vec![Vec::new(); size.nodes];
            for round in &history.rounds {
                let grants = |&voter: &usize| rank(&logs[voter]) <= rank(&logs[round.leader]);
                assert!(round.voters.len() >= 3 && round.voters.contains(&round.leader));
                assert!(round.voters.iter().all(grants), "seed {seed}");
                round.apply(&mut logs);
            }
            assert_eq!(logs, expected);
        }
    }
}
