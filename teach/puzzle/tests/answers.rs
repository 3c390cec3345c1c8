//! Compares the solver with known answers: an exhaustive search, and questions from courses.

use std::assert_matches;

use puzzle::{
    Denial, EntryFate, History, MAX_NODES, Puzzle, Reachability, Reason, Round, Solution, Term,
    fates, reachability, solve, votes,
};
use serde_json::{Value, json};

const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 \
    / 1 1 1 4 4 5 5 6 6 6 7 7 / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3";

fn logs(text: &str) -> Puzzle {
    let log = |log: &str| log.split_whitespace().map(|term| term.parse().unwrap()).collect();
    Puzzle::from_logs(text.split('/').map(log))
}

fn in_term(term: Term, text: &str) -> Puzzle {
    let mut puzzle = logs(text);
    puzzle.nodes.iter_mut().for_each(|node| node.term = Some(term));
    puzzle
}

/// Plays a history from `logs`, checking every election, and returns the logs after it.
fn replay(mut logs: Vec<Vec<Term>>, mut term: Term, history: &History) -> Vec<Vec<Term>> {
    for round in &history.rounds {
        let rank = |node: usize| (logs[node].last().copied(), logs[node].len());
        assert!(round.term > term && round.voters.contains(&round.leader));
        assert!(round.voters.len() > logs.len() / 2, "{history:?}");
        assert!(round.voters.iter().all(|&voter| rank(voter) <= rank(round.leader)));
        term = round.term;
        round.apply(&mut logs);
    }
    logs
}

/// Solves a puzzle and checks that every history does what it claims.
fn checked(puzzle: &Puzzle) -> Solution {
    let solution = solve(puzzle);
    let given: Vec<_> = puzzle.nodes.iter().map(|node| node.log.clone()).collect();
    match &solution.reachability {
        Reachability::Reachable(history) => {
            assert_eq!(replay(vec![Vec::new(); given.len()], 0, history), given);
        }
        Reachability::Unreachable(_) => {}
        Reachability::Unknown => panic!("unknown: {given:?}"),
    }
    check_fates(puzzle);
    solution
}

fn check_fates(puzzle: &Puzzle) {
    let given: Vec<_> = puzzle.nodes.iter().map(|node| node.log.clone()).collect();
    for entry in fates(puzzle) {
        for (history, survives) in [(&entry.committed, true), (&entry.overwritten, false)] {
            let Some(history) = history else { continue };
            for log in replay(given.clone(), puzzle.highest_term(), history) {
                assert_eq!(log.get(entry.index - 1) == Some(&entry.term), survives, "{given:?}");
            }
        }
    }
}

fn reason(puzzle: &Puzzle) -> Option<Reason> {
    match checked(puzzle).reachability {
        Reachability::Unreachable(reason) => Some(reason),
        _ => None,
    }
}

/// Returns the nodes that can win the next election, numbered from 1.
fn electable(puzzle: &Puzzle) -> Vec<usize> {
    let winners = votes(puzzle).into_iter().filter(|election| election.wins);
    winners.map(|election| election.candidate + 1).collect()
}

/// Returns the index and term of the entries with this fate.
fn entries(puzzle: &Puzzle, fate: EntryFate) -> Vec<(usize, Term)> {
    let entries = checked(puzzle).entries.into_iter().filter(|entry| entry.fate == fate);
    entries.map(|entry| (entry.index, entry.term)).collect()
}

#[test]
fn agrees_with_the_recorded_exhaustive_search() {
    let answers = include_str!("../../../tests/recordings/puzzles/answers.jsonl");
    assert_eq!(answers.lines().count(), 150);
    for line in answers.lines() {
        let expected: Value = serde_json::from_str(line).unwrap();
        let given: Vec<Vec<Term>> = serde_json::from_value(expected["logs"].clone()).unwrap();
        let puzzle = Puzzle::from_logs(given.clone());
        let solution = checked(&puzzle);
        let is_reachable = matches!(solution.reachability, Reachability::Reachable(_));
        let mut found = json!({"logs": given, "reachable": is_reachable});
        if is_reachable {
            found["electable"] = json!(electable(&puzzle));
            found["entries"] = solution
                .entries
                .iter()
                .map(|entry| {
                    let fate = format!("{:?}", entry.fate).to_lowercase();
                    json!({"index": entry.index, "term": entry.term, "fate": fate})
                })
                .collect();
        }
        assert_eq!(found, expected);
    }
}

#[test]
fn a_third_leader_needs_a_vote_from_one_of_the_first_two() {
    assert_eq!(reason(&logs("1 1 1 1 / 1 1 2 2 / 1 1")), None);
    let denials = vec![
        Denial::LogAhead { node: 0, log: vec![1, 1, 1, 1] },
        Denial::LogAhead { node: 1, log: vec![1, 1, 2, 2] },
    ];
    assert_eq!(
        reason(&logs("1 1 1 1 / 1 1 2 2 / 1 1 3")),
        Some(Reason::NoMajority { term: 3, candidate_log: vec![1, 1], denials })
    );
}

#[test]
fn votes_compare_the_last_term_and_then_the_length() {
    assert_eq!(electable(&logs("1 1 2 2 / 1 1 2 3 / 1 1 2 / 1 1 1 1 1 / 1 1 2 2 2")), [1, 2, 5]);
    let puzzle = logs("2 3 4 / 2 5 / 2 5");
    assert_eq!(electable(&puzzle), [2, 3]);
    assert_eq!(entries(&puzzle, EntryFate::Safe), [(1, 2), (2, 5)]);
    assert_eq!(entries(&puzzle, EntryFate::Lost), [(2, 3), (3, 4)]);
}

#[test]
fn stated_terms_limit_the_history() {
    let text = "1 2 2 / 1 2 / 1 2 / 1 / 1 3";
    let puzzle = in_term(4, text);
    assert_eq!(electable(&puzzle), [1, 2, 3, 5]);
    assert_eq!(entries(&puzzle, EntryFate::Safe), [(1, 1)]);
    assert_eq!(entries(&puzzle, EntryFate::Undecided), [(2, 2), (2, 3), (3, 2)]);
    assert_matches!(reason(&in_term(3, text)), Some(Reason::NoMajority { term: 3, .. }));

    let mut puzzle = in_term(1, "1 2 / 1 / 1");
    puzzle.nodes[0].term = Some(2);
    let denials = vec![Denial::TermBehind { node: 1 }, Denial::TermBehind { node: 2 }];
    assert_eq!(
        reason(&puzzle),
        Some(Reason::NoMajority { term: 2, candidate_log: vec![1], denials })
    );
}

#[test]
fn a_commit_index_needs_an_entry_of_the_leaders_own_term_on_a_majority() {
    let commit = |text, index| {
        let mut puzzle = logs(text);
        puzzle.nodes[0].commit = Some(1);
        puzzle.nodes[1].commit = Some(index);
        reason(&puzzle)
    };
    assert_eq!(commit("1 2 / 1 2 / 1 2 / 1 3 / 1", 1), None);
    assert_eq!(
        commit("1 2 / 1 2 / 1 2 / 1 3 / 1", 2),
        Some(Reason::NotCommitted { node: 1, index: 2 })
    );
    assert_eq!(commit("1 2 4 / 1 2 4 / 1 2 4 / 1 3 / 1", 2), None);
}

#[test]
fn a_node_that_cannot_win_now_may_win_later() {
    let puzzle = logs("1 2 2 / 1 2 / 1 2 / 3 3 / 1 1 1");
    assert!(!electable(&puzzle).contains(&5));
    assert!(entries(&puzzle, EntryFate::Undecided).contains(&(3, 1)));
}

#[test]
fn figure_7_is_answered_in_full() {
    let puzzle = logs(FIGURE_7);
    assert_eq!(reason(&puzzle), None);
    assert_eq!(electable(&puzzle), [1, 2, 4, 5]);
    assert_eq!(entries(&puzzle, EntryFate::Undecided), [(10, 6), (11, 6), (11, 7), (12, 7)]);
    assert_eq!(entries(&puzzle, EntryFate::Safe).len(), 9);
}

#[test]
fn malformed_logs_get_the_most_specific_reason() {
    let nodes = [0, 1];
    for (text, expected) in [
        ("1 / 0", Reason::ZeroTerm { node: 1, index: 1 }),
        ("1 2 / 2 2 1", Reason::TermsDecrease { node: 1, index: 3 }),
        ("1 3 / 2 3", Reason::LogMatching { nodes, index: 2, differs_at: 1 }),
        ("1 2 / 2", Reason::TwoLeaders { term: 2, nodes, starts: [2, 1] }),
    ] {
        assert_eq!(reason(&logs(text)), Some(expected));
    }
    assert_eq!(reason(&in_term(1, "1 / 1 2")), Some(Reason::TermBehindLog { node: 1 }));
    let mut puzzle = logs("1 / 1");
    puzzle.nodes[0].commit = Some(2);
    assert_eq!(reason(&puzzle), Some(Reason::CommitBeyondLog { node: 0 }));
}

#[test]
fn puzzles_beyond_the_limits_are_unknown() {
    let puzzle = Puzzle::from_logs(vec![vec![1]; MAX_NODES + 1]);
    assert_eq!(reachability(&puzzle), Reachability::Unknown);
    assert_eq!(fates(&puzzle)[0].fate, EntryFate::Unknown);
    let last_term = solve(&Puzzle::from_logs(vec![vec![Term::MAX]; 3]));
    assert_matches!(last_term.reachability, Reachability::Reachable(_));
    assert_eq!(last_term.entries[0].fate, EntryFate::Unknown);
}

#[test]
fn two_leaders_can_take_turns_to_cut_back_each_others_followers() {
    // The most up-to-date node shares more with n5 than its rival does, or less.
    for text in ["1 2 / 1 2 2 / 1 4 / 3 3 / 1 1 1", "1 2 / 1 2 2 / 1 3 / 4 4 / 1 1 1"] {
        let puzzle = logs(text);
        check_fates(&puzzle);
        let entry = fates(&puzzle).into_iter().find(|entry| (entry.index, entry.term) == (3, 1));
        assert_eq!(entry.unwrap().fate, EntryFate::Undecided);
    }
}

#[test]
fn an_entry_cannot_spread_if_its_only_holder_can_never_win() {
    assert_eq!(reason(&logs("1 / 1 / 2 2 / 2 3 3")), Some(Reason::NoOrder));
    assert_eq!(reason(&logs("1 / / 2 2 / 2 3 3")), None);
}

#[test]
fn a_search_that_reaches_the_work_limit_is_unknown() {
    let puzzle = logs("2 3 / 2 5 5 / 4 7 7 / 4 7 7 / 1 / 4 4 / 1");
    assert_eq!(reachability(&puzzle), Reachability::Unknown);
}

#[test]
fn many_branches_in_a_large_cluster_do_not_exhaust_the_work_limit() {
    for text in [
        "1 1 8 / 4 / 4 4 / 4 / 1 1 / 4 4 / 3",
        "4 6 / / 5 7 / 8 / 5 7 / 8 / 3",
        "1 8 / 3 6 / 2 / 2 2 5 / 3 / 2 / 3",
    ] {
        assert_eq!(reason(&logs(text)), None, "{text}");
    }
}

/// Clusters of this size are beyond an exhaustive model, but a random run is reachable by
/// construction.
#[test]
fn the_logs_of_random_runs_in_large_clusters_are_reachable() {
    let mut seed: u64 = 47;
    let mut below = |bound: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (seed >> 33) as usize % bound
    };
    for count in (6..=MAX_NODES).cycle().take(100) {
        let mut logs: Vec<Vec<Term>> = vec![Vec::new(); count];
        for term in 1..=8 {
            let leader = below(count);
            let rank = |node: usize| (logs[node].last().copied(), logs[node].len());
            let voters: Vec<_> = (0..count).filter(|&node| rank(node) <= rank(leader)).collect();
            let appended = below(3);
            let length = logs[leader].len() + appended;
            let received = (0..count).map(|_| below(2) * below(length + 1)).collect();
            if voters.len() > count / 2 {
                Round { term, leader, voters, appended, received }.apply(&mut logs);
            }
        }
        assert_eq!(reason(&Puzzle::from_logs(logs)), None);
    }
}
