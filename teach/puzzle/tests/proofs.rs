//! Tests that the proofs of log puzzles replay to the state that they claim.
//!
//! The tests read the final state from the simulator, so they do not rely on the scripts' own
//! `expect` commands.
use cluster::prng::Prng;
use cluster::view::NodeView;
use puzzle::{EntryFate, History, Index, Puzzle, Round, Term, proof};
use raft_core::StateType;
use script::{OpenOptions, play};
use test_support::sweep;

/// The caption of a run in which a node does not reach its stated commit index.
const LOWER_COMMIT: &str = "can be lower in this run";

/// The state after the last command of a script.
struct Outcome {
    logs: Vec<Vec<Term>>,
    nodes: Vec<NodeView>,
}

/// Plays a script, which must run without an error, a warning or a violation.
fn replay(source: &str) -> Outcome {
    let run = play(source, &OpenOptions::default());
    let mut run = run.unwrap_or_else(|errors| panic!("{}\n{source}", errors[0]));
    assert!(run.remarks.is_empty(), "{:?}\n{source}", run.remarks);
    assert!(run.captions.iter().all(|text| text.others.len() == 1));
    run.timeline.seek(run.timeline.len());
    let lab = run.timeline.lab();
    assert!(lab.violations().is_empty(), "a violation in\n{source}");
    let nodes = lab.nodes();
    let log = |node: &NodeView| {
        let entries = lab.entries(node.id, 1..=node.log.last);
        entries.iter().map(|entry| entry.term).collect()
    };
    let logs = nodes.iter().map(log).collect();
    Outcome { logs, nodes }
}

/// Asserts that a script ends with the puzzle's logs, terms and commit indexes.
fn assert_reaches(source: &str, puzzle: &Puzzle) {
    let outcome = replay(source);
    assert_eq!(outcome.nodes.len(), puzzle.nodes.len());
    for ((node, log), view) in puzzle.nodes.iter().zip(&outcome.logs).zip(&outcome.nodes) {
        assert_eq!(*log, node.log, "{source}");
        assert!(node.term.is_none_or(|term| term == view.term), "{source}");
        let excuse = format!("n{} {LOWER_COMMIT}", view.id);
        let has_committed = view.log.committed as Index >= node.commit.unwrap_or(0);
        assert!(has_committed || source.contains(&excuse), "{source}");
    }
}

/// Replays every proof of a reachable puzzle, and asserts that there is none for a "no".
fn assert_proofs(puzzle: &Puzzle) {
    let origin = proof::origin(puzzle).unwrap_or_else(|| panic!("no origin: {puzzle:?}"));
    assert_reaches(&origin, puzzle);
    assert_reaches(&proof::start(puzzle).expect("the logs can arise"), puzzle);
    for election in puzzle::votes(puzzle) {
        let source = proof::election(puzzle, election.candidate);
        assert_eq!(source.is_some(), election.wins);
        if let Some(source) = source {
            let winner = &replay(&source).nodes[election.candidate];
            let expected = (StateType::Leader, puzzle.highest_term() + 1);
            assert_eq!((winner.role, winner.term), expected, "{source}");
        }
    }
    for entry in puzzle::fates(puzzle) {
        let has_entry = |log: &Vec<Term>| log.get(entry.index - 1) == Some(&entry.term);
        let committed = proof::committed(puzzle, entry.index, entry.term);
        assert_eq!(committed.is_none(), entry.fate == EntryFate::Lost);
        if let Some(source) = committed {
            let outcome = replay(&source);
            assert!(outcome.logs.iter().all(has_entry), "{source}");
            let commits = |node: &NodeView| node.log.committed as Index >= entry.index;
            assert!(outcome.nodes.iter().all(commits), "{source}");
        }
        let overwritten = proof::overwritten(puzzle, entry.index, entry.term);
        assert_eq!(overwritten.is_none(), entry.fate == EntryFate::Safe);
        if let Some(source) = overwritten {
            assert!(!replay(&source).logs.iter().any(has_entry), "{source}");
        }
    }
}

fn below(rng: &mut Prng, bound: usize) -> usize {
    rng.below(bound as u64) as usize
}

/// Returns a random round, or `None` if its candidate cannot win.
fn random_round(rng: &mut Prng, logs: &[Vec<Term>], term: Term) -> Option<Round> {
    let leader = below(rng, logs.len());
    let rank = |node: usize| (logs[node].last().copied(), logs[node].len());
    let voters: Vec<usize> = (0..logs.len())
        .filter(|&node| node == leader || (rank(node) <= rank(leader) && below(rng, 8) > 0))
        .collect();
    let appended = below(rng, 3);
    let last = logs[leader].len() + appended;
    let received = (0..logs.len()).map(|node| match below(rng, 3) {
        choice if choice == 0 || node == leader => 0,
        1 => last,
        _ => below(rng, last + 1),
    });
    let received = received.collect();
    (voters.len() > logs.len() / 2).then_some(Round { term, leader, voters, appended, received })
}

/// Returns a random history and its puzzle. Odd seeds also state terms and commit indexes.
fn random_puzzle(seed: u64, max_nodes: usize, terms: Term) -> (Puzzle, History) {
    let rng = &mut Prng::new(seed);
    let count = 1 + below(rng, max_nodes);
    let (mut logs, mut history) = (vec![Vec::new(); count], History::default());
    let (mut last_terms, mut commits) = (vec![0; count], vec![0; count]);
    for term in 1..=terms {
        let Some(round) = random_round(rng, &logs, term) else {
            continue;
        };
        round.apply(&mut logs);
        let mut held = round.received.clone();
        held[round.leader] = logs[round.leader].len();
        let mut sorted = held.clone();
        sorted.sort_unstable();
        let on_majority = sorted[(count - 1) / 2];
        let commits_entry = on_majority + round.appended > held[round.leader];
        for node in 0..count {
            if held[node] > 0 || round.voters.contains(&node) {
                last_terms[node] = term;
            }
            if commits_entry {
                commits[node] = commits[node].max(on_majority.min(held[node]));
            }
        }
        history.rounds.push(round);
    }
    let mut puzzle = Puzzle::from_logs(logs);
    if seed % 2 == 1 {
        for (position, node) in puzzle.nodes.iter_mut().enumerate() {
            node.term = Some(last_terms[position] + rng.below(3));
            node.commit = Some(below(rng, commits[position] + 1));
        }
    }
    (puzzle, history)
}

#[test]
fn random_histories_replay_exactly() {
    let mut unused = vec!["set checkquorum=true", "crash"];
    for seed in sweep::seeds(400) {
        let (puzzle, history) = random_puzzle(seed, 7, 7);
        let source = proof::from_history(&puzzle, &history).expect("the terms are small");
        assert_reaches(&source, &puzzle);
        // A single node can only step down by crashing, which loses its commit index.
        assert!(puzzle.nodes.len() == 1 || !source.contains(LOWER_COMMIT), "{source}");
        unused.retain(|command| !source.contains(command));
    }
    if sweep::has_known_coverage() {
        assert!(unused.is_empty(), "no history needs {unused:?}");
    }
}

/// Replays a run of five nodes in which n2 receives `held` of three entries in term 1, and n3
/// receives `spread`. In term 2, n2 must learn its commit index without receiving more entries.
fn late_commit(held: Index, spread: Index) -> String {
    let round = |term, appended, received: [Index; 5]| Round {
        term,
        leader: 0,
        voters: vec![0, 2, 3],
        appended,
        received: received.to_vec(),
    };
    let rounds = vec![round(1, 3, [0, held, spread, 0, 0]), round(2, 1, [0, held, 4, 4, 0])];
    let mut logs = vec![Vec::new(); 5];
    for round in &rounds {
        round.apply(&mut logs);
    }
    let mut puzzle = Puzzle::from_logs(logs);
    puzzle.nodes[1].commit = Some(held);
    let source = proof::from_history(&puzzle, &History { rounds }).expect("the terms are small");
    assert_reaches(&source, &puzzle);
    source
}

#[test]
fn a_follower_learns_a_commit_index_without_receiving_entries() {
    for (held, spread) in [(1, 0), (2, 0), (3, 0), (3, 1)] {
        let source = late_commit(held, spread);
        assert!(!source.contains(LOWER_COMMIT), "{source}");
    }
}

#[test]
fn a_caption_reports_a_commit_index_that_the_run_does_not_deliver() {
    assert!(late_commit(2, 1).contains(LOWER_COMMIT));
}

#[test]
fn every_proof_of_a_random_puzzle_replays() {
    for seed in sweep::seeds(100) {
        assert_proofs(&random_puzzle(seed, 5, 5).0);
    }
}

#[test]
fn every_proof_of_figure_7_replays() {
    assert_proofs(&Puzzle::from_logs([
        vec![1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        vec![1, 1, 1, 4, 4, 5, 5, 6, 6],
        vec![1, 1, 1, 4],
        vec![1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        vec![1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        vec![1, 1, 1, 4, 4, 4, 4],
        vec![1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ]));
}

#[test]
fn an_entry_is_committed_through_several_elections() {
    let logs = [&[1, 2, 2][..], &[1, 2], &[1, 2], &[3, 3], &[1, 1, 1]];
    assert_proofs(&Puzzle::from_logs(logs.map(<[Term]>::to_vec)));
}

#[test]
fn a_leader_keeps_its_stated_commit_index_when_its_term_rises() {
    let mut puzzle = Puzzle::from_logs([vec![1], vec![1], vec![]]);
    (puzzle.nodes[0].term, puzzle.nodes[0].commit) = (Some(3), Some(1));
    puzzle.nodes[1].commit = Some(1);
    let source = proof::origin(&puzzle).expect("the logs can arise");
    assert!(!source.contains(LOWER_COMMIT), "{source}");
    assert_reaches(&source, &puzzle);
}

#[test]
fn impossible_logs_have_no_proof() {
    let puzzle = Puzzle::from_logs([vec![1, 1, 1, 1], vec![1, 1, 2, 2], vec![1, 1, 3]]);
    assert_eq!(proof::origin(&puzzle), None);
    assert_eq!(proof::election(&puzzle, 2), None);
    assert_eq!(proof::committed(&puzzle, 1, 1), None);
    assert_eq!(proof::overwritten(&puzzle, 3, 1), None);
}

#[test]
fn impossible_logs_can_be_run_unless_a_node_contradicts_itself() {
    let read = |text| puzzle::parse::parse(text).expect(text).puzzle;
    for text in [
        "1 1 1 1 / 1 1 2 2 / 1 1 3",
        "1 1 3 / 1 2 3 / -",
        "1 2 / 2 / 1",
        "1 2 commit=2 / 1 2 / 1 2 / 1 3 / 1",
        "1 commit=1 / 2 commit=1 / -",
    ] {
        let puzzle = read(text);
        assert_eq!(proof::origin(&puzzle), None, "{text}");
        let source = proof::start(&puzzle).expect(text);
        let run = play(&source, &OpenOptions::default());
        let run = run.unwrap_or_else(|errors| panic!("{}\n{source}", errors[0]));
        for (id, node) in (1..).zip(&puzzle.nodes) {
            let entries = run.timeline.lab().entries(id, 1..=u64::MAX);
            let log = Vec::from_iter(entries.iter().map(|entry| entry.term));
            assert_eq!(log, node.log, "{source}");
        }
    }
    for text in ["2 1 / 1", "1 2 term=1 / 1", "1 commit=2 / 1"] {
        assert_eq!(proof::start(&read(text)), None, "{text}");
    }
}

#[test]
fn a_missing_node_or_entry_has_no_proof() {
    let puzzle = Puzzle::from_logs([vec![1], vec![1], vec![]]);
    assert_eq!(proof::election(&puzzle, 3), None);
    assert_eq!(proof::committed(&puzzle, 0, 1), None);
    assert_eq!(proof::overwritten(&puzzle, 1, 2), None);
    assert_eq!(proof::origin(&Puzzle::default()), None);
}

#[test]
fn high_terms_have_a_proof_up_to_the_limit() {
    let puzzle = |term| Puzzle::from_logs([vec![term], vec![], vec![]]);
    assert_proofs(&puzzle(proof::MAX_TIMEOUTS));
    assert_eq!(proof::origin(&puzzle(proof::MAX_TIMEOUTS + 2)), None);
}

#[test]
fn a_label_stays_inside_its_caption() {
    let mut puzzle = Puzzle::from_logs([vec![1], vec![1], vec![]]);
    puzzle.nodes[0].label = "S1\ncrash 9".into();
    let source = proof::origin(&puzzle).expect("the logs can arise");
    assert!(source.contains("n1 is S1 crash 9."), "{source}");
    assert_reaches(&source, &puzzle);
}
