//! Compares the solver with an exhaustive search, on seeded random puzzles.

mod model;
mod pictures;

use cluster::prng::Prng;
use model::{Node, Search, State};
use puzzle::{EntryFate, Puzzle, Reachability};
use std::collections::BTreeSet;
use test_support::sweep;

/// The highest term in a random puzzle.
const LAST_TERM: u8 = 3;

/// The cluster sizes, each with a log length at which the search is still quick.
const SIZES: [(usize, usize); 3] = [(3, 3), (4, 2), (5, 2)];

/// Returns every reachable state of a cluster.
fn reachable_states((nodes, max_len): (usize, usize)) -> BTreeSet<State> {
    let search = Search { max_len, last_terms: None };
    search.with_later_terms(search.states_after(nodes, LAST_TERM), LAST_TERM)
}

/// Returns random logs. Most start with a prefix of an earlier one, as logs in a cluster do.
fn random_state(rng: &mut Prng, nodes: usize, max_len: usize) -> State {
    let mut state = State::new();
    for count in 0..nodes as u64 {
        let earlier = state.get(rng.below(count + 1) as usize);
        let mut log = earlier.map_or(Vec::new(), |node| node.log().to_vec());
        log.truncate(rng.below(max_len as u64 + 1) as usize);
        for _ in 0..rng.below((max_len - log.len()) as u64 + 1) {
            let lowest = log.last().copied().unwrap_or(1);
            log.push(rng.between((lowest.into(), LAST_TERM.into())) as u8);
        }
        state.push(Node::new(&log));
    }
    state
}

fn to_puzzle(state: &State) -> Puzzle {
    let log = |node: &Node| node.log().iter().map(|term| u64::from(*term)).collect();
    Puzzle::from_logs(state.iter().map(log))
}

fn sorted(state: &State) -> State {
    let mut state = state.clone();
    state.sort();
    state
}

fn is_reachable(puzzle: &Puzzle) -> bool {
    let answer = puzzle::reachability(puzzle);
    assert_ne!(answer, Reachability::Unknown, "{puzzle:?}");
    matches!(answer, Reachability::Reachable(_))
}

/// Returns whether an entry can be committed, but not by the next leader.
fn needs_several_elections(state: &State) -> bool {
    let entries = puzzle::fates(&to_puzzle(state));
    let mut histories = entries.iter().flat_map(|entry| &entry.committed);
    histories.any(|history| history.rounds.len() > 1)
}

#[test]
fn reachability_and_the_answers_for_unknown_logs_agree() {
    let reachable = sweep::map(SIZES, reachable_states);
    check_reachability(&reachable);
    pictures::check_answers_for_unknown_logs(&reachable);
}

/// `reachable` has the states for each of [`SIZES`].
fn check_reachability(reachable: &[BTreeSet<State>]) {
    let mut rng = Prng::new(1);
    for ((nodes, max_len), states) in SIZES.into_iter().zip(reachable) {
        let mut answers = BTreeSet::new();
        for _ in 0..2_000 {
            let state = random_state(&mut rng, nodes, max_len);
            let expected = states.contains(&sorted(&state));
            assert_eq!(is_reachable(&to_puzzle(&state)), expected, "{state:?}");
            answers.insert(expected);
        }
        assert_eq!(answers.len(), 2, "both answers occur");
    }
}

#[test]
fn reachability_with_terms_and_commit_indexes_agrees() {
    let mut rng = Prng::new(2);
    let mut answers = BTreeSet::new();
    for last_terms in [vec![3, 3, 3], vec![4, 4, 4], vec![4, 2, 4], vec![3, 3, 2, 3]] {
        let (nodes, max_len) = (last_terms.len(), 2);
        let search = Search { max_len, last_terms: Some(last_terms.clone()) };
        let states = search.states_after(nodes, last_terms[0]);
        // Random logs rarely need every stated term, so each state of the model is tried too.
        for state in &states {
            let mut puzzle = to_puzzle(state);
            for ((node, found), term) in puzzle.nodes.iter_mut().zip(state).zip(&last_terms) {
                node.term = Some(u64::from(*term));
                node.commit = Some(found.commit);
            }
            assert!(is_reachable(&puzzle), "{puzzle:?}");
        }
        for _ in 0..500 {
            let state = random_state(&mut rng, nodes, max_len);
            let mut puzzle = to_puzzle(&state);
            for (node, term) in puzzle.nodes.iter_mut().zip(&last_terms) {
                node.term = Some(u64::from(*term));
                node.commit = Some(rng.below(node.log.len() as u64 + 1) as usize);
            }
            let expected = states.iter().any(|found| {
                let mut nodes = found.iter().zip(&state).zip(&puzzle.nodes);
                nodes.all(|((it, given), stated)| {
                    it.log() == given.log() && Some(it.commit) >= stated.commit
                })
            });
            assert_eq!(is_reachable(&puzzle), expected, "{puzzle:?}");
            answers.insert(expected);
        }
    }
    assert_eq!(answers.len(), 2, "both answers occur");
}

#[test]
fn elections_and_fates_agree() {
    let mut rng = Prng::new(3);
    let mut fates = Vec::new();
    let mut rare_cases = 0;
    for (nodes, max_len) in SIZES {
        // A longer log would not help: an entry beyond the end of every log truncates nothing.
        let search = Search { max_len, last_terms: None };
        let states = std::iter::repeat_with(|| random_state(&mut rng, nodes, max_len));
        let states = Vec::from_iter(states.take(2_000).filter(|it| is_reachable(&to_puzzle(it))));
        let rare = states.iter().filter(|it| needs_several_elections(it));
        let rare = Vec::from_iter(rare.take(2));
        rare_cases += rare.len();
        for state in states.iter().take(6).chain(rare) {
            let solution = puzzle::solve(&to_puzzle(state));
            let winners = solution.elections.iter().filter(|election| election.wins);
            let winners: Vec<usize> = winners.map(|election| election.candidate).collect();
            assert_eq!(winners, search.electable(state, u8::MAX), "{state:?}");

            let mut leaders = BTreeSet::new();
            for later in search.with_later_terms(BTreeSet::from([sorted(state)]), LAST_TERM) {
                leaders.extend(search.electable(&later, u8::MAX).iter().map(|id| later[*id]));
            }
            for entry in solution.entries {
                let has_entry =
                    |node: &&Node| node.log().get(entry.index - 1) == Some(&(entry.term as u8));
                let expected = match leaders.iter().filter(has_entry).count() {
                    0 => EntryFate::Lost,
                    count if count == leaders.len() => EntryFate::Safe,
                    _ => EntryFate::Undecided,
                };
                assert_eq!(entry.fate, expected, "{entry:?} in {state:?}");
                fates.push(expected);
            }
        }
    }
    assert!(rare_cases > 0, "no fate depends on a later election");
    for fate in [EntryFate::Safe, EntryFate::Undecided, EntryFate::Lost] {
        assert!(fates.contains(&fate), "no entry is {fate:?}");
    }
}
