//! Compares the answers for pictures with those for every state of the model that fits them.

use super::model::{Node, Search, State};
use super::{SIZES, is_reachable, random_state, to_puzzle};
use cluster::prng::Prng;
use puzzle::{EntryFate, Picture, Puzzle, Reachability};
use std::collections::BTreeSet;
use test_support::sweep;

/// Adds unknown logs to a puzzle until it has this many nodes.
fn to_picture(known: Puzzle, nodes: usize) -> Picture {
    let mut picture = Picture::from(known);
    while picture.puzzle().nodes.len() < nodes {
        picture.push_unknown(picture.next_label());
    }
    picture
}

/// Returns `state` with the `known` logs first, if it has them.
fn starting_with(known: &[Node], state: &State) -> Option<State> {
    let mut state = state.clone();
    for (position, node) in known.iter().enumerate() {
        let offset = state[position..].iter().position(|other| other == node)?;
        state.swap(position, position + offset);
    }
    Some(state)
}

/// Checks a picture against the states that fit it, and returns a name for each kind of answer.
fn check(picture: &Picture, states: &[State]) -> Vec<String> {
    let solution = picture.solve();
    match solution.reachability {
        Reachability::Reachable(_) => {
            assert!(!states.is_empty(), "{picture:?}");
            assert!(is_reachable(&solution.example), "{picture:?}");
        }
        Reachability::Unreachable(_) => assert!(states.is_empty(), "{picture:?}"),
        Reachability::Unknown => {
            let puzzle = picture.puzzle();
            let has_commit = puzzle.nodes.iter().any(|node| node.commit > Some(0));
            let can_hide = picture.unknown().len() >= puzzle.majority();
            assert!(has_commit && can_hide, "{picture:?}");
        }
    }
    for state in states.iter().step_by(1 + states.len() / 40) {
        let puzzle = to_puzzle(state);
        for (tally, election) in solution.elections.iter().zip(puzzle::votes(&puzzle)) {
            assert_ne!(tally.wins, Some(!election.wins), "{picture:?} {state:?}");
        }
        let fates = puzzle::fates(&puzzle);
        let entries = solution.entries.iter();
        for entry in entries.filter(|entry| entry.fate != EntryFate::Unknown) {
            let claim = (entry.index, entry.term, entry.fate);
            let holds = fates.iter().any(|it| (it.index, it.term, it.fate) == claim);
            assert!(holds, "{claim:?} {picture:?} {state:?}");
        }
    }
    let mut kinds = Vec::from_iter(solution.entries.iter().map(|it| format!("{:?}", it.fate)));
    kinds.extend(solution.elections.iter().map(|it| format!("{:?}", it.wins)));
    kinds.extend(states.is_empty().then(|| "Unreachable".to_owned()));
    kinds
}

/// `reachable` has the states for each of [`SIZES`].
pub(super) fn check_answers_for_unknown_logs(reachable: &[BTreeSet<State>]) {
    let mut rng = Prng::new(4);
    let mut kinds = BTreeSet::new();
    for ((nodes, max_len), states) in SIZES.into_iter().zip(reachable) {
        let draw = |round| random_state(&mut rng, nodes - 1 - round % 2, max_len);
        let found = sweep::map((0..sweep::size(120) as usize).map(draw), |known| {
            let fitting = Vec::from_iter(states.iter().filter_map(|it| starting_with(&known, it)));
            check(&to_picture(to_puzzle(&known), nodes), &fitting)
        });
        kinds.extend(found.into_iter().flatten());
    }
    if sweep::has_known_coverage() {
        for kind in ["Unreachable", "Undecided", "Some(true)", "Some(false)", "None"] {
            assert!(kinds.contains(kind), "no answer is {kind}");
        }
    }
}

#[test]
fn answers_with_terms_and_commit_indexes_hold_for_all_unknown_logs() {
    let mut rng = Prng::new(5);
    let mut kinds = BTreeSet::new();
    for (last_terms, shown) in [
        (vec![3, 3, 3], 1),
        (vec![3, 3, 3], 2),
        (vec![4, 2, 4], 2),
        (vec![3, 2, 3, 3], 2),
        (vec![3, 3, 2, 3], 3),
    ] {
        let (nodes, max_len) = (last_terms.len(), 2);
        let search = Search { max_len, last_terms: Some(last_terms.clone()) };
        let states = search.states_after(nodes, last_terms[0]);
        for _ in 0..200 {
            let logs = random_state(&mut rng, shown, max_len);
            let mut known = to_puzzle(&logs);
            for (node, term) in known.nodes.iter_mut().zip(&last_terms) {
                node.term = Some(u64::from(*term));
                node.commit = Some(rng.below(node.log.len() as u64 + 1) as usize);
            }
            let fits = |found: &&State| {
                let mut nodes = found.iter().zip(&logs).zip(&known.nodes);
                nodes.all(|((it, given), stated)| {
                    it.log() == given.log() && Some(it.commit) >= stated.commit
                })
            };
            let fitting = Vec::from_iter(states.iter().filter(fits).cloned());
            kinds.extend(check(&to_picture(known, nodes), &fitting));
        }
    }
    for kind in ["Unreachable", "Safe", "Lost", "Unknown"] {
        assert!(kinds.contains(kind), "no answer is {kind}");
    }
}
