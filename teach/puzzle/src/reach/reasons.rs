//! The reasons for "unreachable" that need no search.

use crate::{Denial, Node, Puzzle, Reason, Term, model::rank};

/// Returns the first fault within one node or between two logs.
pub(crate) fn malformed(puzzle: &Puzzle) -> Option<Reason> {
    let nodes = &puzzle.nodes;
    let pairs =
        || (0..nodes.len()).flat_map(|second| (0..second).map(move |first| [first, second]));
    malformed_node(puzzle)
        .or_else(|| pairs().find_map(|pair| log_matching(puzzle, pair)))
        .or_else(|| pairs().find_map(|pair| two_leaders(puzzle, pair)))
}

/// Returns the first fault within one node.
pub(crate) fn malformed_node(puzzle: &Puzzle) -> Option<Reason> {
    let mut nodes = puzzle.nodes.iter().enumerate();
    nodes.find_map(|(position, node)| node_fault(position, node))
}

fn node_fault(node: usize, stated: &Node) -> Option<Reason> {
    let mut last = 0;
    for (index, &term) in (1..).zip(&stated.log) {
        if term == 0 {
            return Some(Reason::ZeroTerm { node, index });
        }
        if term < last {
            return Some(Reason::TermsDecrease { node, index });
        }
        last = term;
    }
    if stated.term.is_some_and(|term| term < last) {
        return Some(Reason::TermBehindLog { node });
    }
    (stated.commit > Some(stated.log.len())).then_some(Reason::CommitBeyondLog { node })
}

fn log_matching(puzzle: &Puzzle, nodes: [usize; 2]) -> Option<Reason> {
    let [first, second] = nodes.map(|node| &puzzle.nodes[node].log);
    let mut entries = (1..).zip(first.iter().zip(second));
    let (differs_at, _) = entries.find(|(_, (a, b))| a != b)?;
    let (index, _) = entries.find(|(_, (a, b))| a == b)?;
    Some(Reason::LogMatching { nodes, index, differs_at })
}

fn two_leaders(puzzle: &Puzzle, nodes: [usize; 2]) -> Option<Reason> {
    let logs = nodes.map(|node| &puzzle.nodes[node].log);
    logs[0].iter().find_map(|&term| {
        let starts = logs.map(|log| before(log, term).len() + 1);
        let is_shared = logs[1].get(starts[1] - 1) == Some(&term);
        (is_shared && starts[0] != starts[1]).then_some(Reason::TwoLeaders { term, nodes, starts })
    })
}

/// Returns the entries of a well-formed log whose terms are lower than `term`.
pub(super) fn before(log: &[Term], term: Term) -> &[Term] {
    &log[..log.partition_point(|&other| other < term)]
}

/// Returns the terms that occur in the logs, in rising order, each with its leader's log at the
/// time of the election.
pub(super) fn visible_terms(puzzle: &Puzzle) -> Vec<(Term, &[Term])> {
    let mut terms: Vec<(Term, &[Term])> = Vec::new();
    for node in &puzzle.nodes {
        for &term in &node.log {
            if let Err(position) = terms.binary_search_by_key(&term, |known| known.0) {
                terms.insert(position, (term, before(&node.log, term)));
            }
        }
    }
    terms
}

/// Returns the last term in which a node can have taken part.
pub(super) fn last_term(puzzle: &Puzzle, node: &Node) -> Term {
    match node.term {
        Some(term) => term,
        None if puzzle.nodes.iter().any(|other| other.term.is_some()) => puzzle.highest_term(),
        None => Term::MAX,
    }
}

/// Returns the first term whose leader cannot have had a majority.
pub(super) fn no_majority(puzzle: &Puzzle) -> Option<Reason> {
    let terms = visible_terms(puzzle);
    (0..terms.len()).find_map(|position| {
        let (term, candidate_log) = terms[position];
        let denials = denials(puzzle, &terms[position..]);
        (puzzle.nodes.len() - denials.len() < puzzle.majority()).then(|| Reason::NoMajority {
            term,
            candidate_log: candidate_log.to_vec(),
            denials,
        })
    })
}

/// Returns distinct nodes that cannot have voted in the first of `terms`, the visible terms from
/// that election on.
fn denials(puzzle: &Puzzle, terms: &[(Term, &[Term])]) -> Vec<Denial> {
    let (term, candidate_log) = terms[0];
    let nodes = &puzzle.nodes;
    let old = |node: usize| before(&nodes[node].log, term);
    let is_ahead = |node: usize| rank(old(node)) > rank(candidate_log);
    let is_absent = |node: usize| last_term(puzzle, &nodes[node]) < term;
    // The node already had its old entries if every later leader is known and lacks them.
    let is_pinned = |node: usize| {
        let last = last_term(puzzle, &nodes[node]);
        let later = &terms[..terms.partition_point(|later| later.0 <= last)];
        !is_absent(node)
            && is_ahead(node)
            && later.len() as Term > last - term
            && !later.iter().any(|(_, log)| log.starts_with(old(node)))
    };
    // Some node had each branch of old entries, and no node can have two branches. A branch counts
    // once, and only if no node that is counted already can have had it.
    let has_own_branch = |node: usize| {
        let branch = old(node);
        is_ahead(node)
            && (0..nodes.len()).all(|other| {
                if old(other) == branch {
                    other >= node && !is_absent(other) && !is_pinned(other)
                } else {
                    !(old(other).starts_with(branch)
                        || (is_pinned(other) && branch.starts_with(old(other))))
                }
            })
    };
    let denial = |node: usize| {
        if is_absent(node) {
            return Some(Denial::TermBehind { node });
        }
        (is_pinned(node) || has_own_branch(node))
            .then(|| Denial::LogAhead { node, log: old(node).to_vec() })
    };
    (0..nodes.len()).filter_map(denial).collect()
}
