//! Version 1 of the generator: draws random logs until they are instructive.
//!
//! Links and printed worksheets store only a seed, so **the output of this file must not change**.
//! A different generator needs a new [`VERSION`](super::VERSION). For the same reason, the choice
//! depends only on facts about the logs, never on which proof or reason the solver prefers.

use super::{Level, Seed};
use crate::model::rank;
use crate::reach::malformed;
use crate::{EntryFate, EntryOutlook, Index, Puzzle, Reachability, Round, Solution, Term};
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
    Size {
        nodes,
        terms,
        longest_log,
        entries,
    }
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
struct Random(u64);

impl Random {
    /// Returns a number below `limit`, independently of the width of `usize`.
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut bits = self.0;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((bits ^ (bits >> 31)) % limit as u64) as usize
    }

    fn within(&mut self, range: RangeInclusive<usize>) -> usize {
        range.start() + self.below(range.end() - range.start() + 1)
    }

    fn one_in(&mut self, count: usize) -> bool {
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
        let mut logs = random_run(&mut random, &size, flaw);
        if flaw == Some(Flaw::WrongTerm) {
            change_a_term(&mut random, &mut logs);
        }
        if !has_good_shape(&logs, &size) {
            continue;
        }
        let puzzle = Puzzle::from_logs(logs);
        if malformed(&puzzle).is_some() != (flaw == Some(Flaw::WrongTerm)) {
            continue;
        }
        // The fates are much cheaper than the search for a history, so they filter first.
        if flaw.is_none() && !is_instructive(&puzzle, level, needs_lost_entry) {
            continue;
        }
        let solution = crate::solve(&puzzle);
        match (&solution.reachability, flaw) {
            (Reachability::Reachable(_), None) | (Reachability::Unreachable(_), Some(_)) => {
                return (puzzle, solution);
            }
            _ => {}
        }
    }
}

/// Returns the logs after a random run. With [`Flaw::WrongLeader`], any node can win one term.
fn random_run(random: &mut Random, size: &Size, flaw: Option<Flaw>) -> Vec<Vec<Term>> {
    let mut logs: Vec<Vec<Term>> = vec![Vec::new(); size.nodes];
    let terms = random.within(size.terms.clone());
    let rigged_term = (flaw == Some(Flaw::WrongLeader)).then(|| random.within(2..=terms));
    for term in 1..=terms {
        let can_win = |&node: &usize| {
            let voters = logs.iter().filter(|log| rank(log) <= rank(&logs[node]));
            rigged_term == Some(term) || voters.count() > size.nodes / 2
        };
        let candidates = Vec::from_iter((0..size.nodes).filter(can_win));
        let leader = candidates[random.below(candidates.len())];
        let appended = random.within(usize::from(term == 1)..=MAX_APPENDED);
        let length = logs[leader].len() + appended;
        // The first leader reaches every node, so that no log is empty.
        let mut prefix = |node| {
            let is_reached = node != leader && length > 0 && (term == 1 || random.one_in(2));
            if is_reached {
                random.within(1..=length)
            } else {
                0
            }
        };
        let round = Round {
            term: term as Term,
            leader,
            voters: Vec::new(),
            appended,
            received: (0..size.nodes).map(&mut prefix).collect(),
        };
        round.apply(&mut logs);
    }
    logs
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
