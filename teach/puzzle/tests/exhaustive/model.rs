//! An exhaustive search of the puzzle model for small clusters. It shares no code with the solver,
//! and tries every leader, number of new entries and prefix in every term.

use std::cmp::Ordering;
use std::collections::BTreeSet;

/// The longest log that a search can hold.
const CAPACITY: usize = 4;

/// A node's log, padded with zeros, and its commit index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Node {
    terms: [u8; CAPACITY],
    pub commit: usize,
}

impl Node {
    pub(crate) fn new(log: &[u8]) -> Self {
        let mut node = Self::default();
        node.terms[..log.len()].copy_from_slice(log);
        node
    }

    pub(crate) fn log(&self) -> &[u8] {
        &self.terms[..self.terms.iter().take_while(|term| **term > 0).count()]
    }

    fn rank(&self) -> (Option<u8>, usize) {
        (self.log().last().copied(), self.log().len())
    }
}

/// Compares the terms as one number. The search mostly compares nodes, and the derived order calls
/// `memcmp`.
impl Ord for Node {
    fn cmp(&self, other: &Self) -> Ordering {
        let key = |node: &Self| (u32::from_be_bytes(node.terms), node.commit);
        key(self).cmp(&key(other))
    }
}

impl PartialOrd for Node {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

pub(crate) type State = Vec<Node>;

/// The bounds of a search.
pub(crate) struct Search {
    /// The maximum length of a log.
    pub max_len: usize,
    /// The last term in which each node takes part. If this is `None`, there is no last term and
    /// commit indexes are not tracked, so the nodes are interchangeable and states are sorted.
    pub last_terms: Option<Vec<u8>>,
}

impl Search {
    /// Returns every state that the terms from 1 to `last` can produce from empty logs.
    pub(crate) fn states_after(&self, nodes: usize, last: u8) -> BTreeSet<State> {
        let mut states = BTreeSet::from([vec![Node::default(); nodes]]);
        for term in 1..=last {
            for state in states.clone() {
                states.extend(self.successors(&state, term));
            }
        }
        states
    }

    /// Adds every state that any number of terms after `last` can produce from `states`. Only the
    /// order of those terms matters, so they are renumbered, which makes the search finite.
    pub(crate) fn with_later_terms(
        &self,
        mut states: BTreeSet<State>,
        last: u8,
    ) -> BTreeSet<State> {
        let mut open: Vec<State> = states.iter().cloned().collect();
        // Most successors are repeats, which need no renumbering.
        let mut seen = BTreeSet::new();
        while let Some(state) = open.pop() {
            for mut next in self.successors(&state, u8::MAX) {
                if seen.contains(&next) {
                    continue;
                }
                seen.insert(next.clone());
                let terms = next.iter().flat_map(|node| node.terms);
                let later: BTreeSet<u8> = terms.filter(|term| *term > last).collect();
                for term in next.iter_mut().flat_map(|node| &mut node.terms) {
                    if *term > last {
                        *term = last + later.range(..=*term).count() as u8;
                    }
                }
                if !states.contains(&next) {
                    open.push(next.clone());
                    states.insert(next);
                }
            }
        }
        states
    }

    /// Returns the nodes that a majority would vote for in `term`.
    pub(crate) fn electable(&self, state: &State, term: u8) -> Vec<usize> {
        let active = || (0..state.len()).filter(|node| self.takes_part(*node, term));
        let wins = |candidate: &usize| {
            let voters = active().filter(|voter| state[*voter].rank() <= state[*candidate].rank());
            voters.count() > state.len() / 2
        };
        active().filter(wins).collect()
    }

    fn takes_part(&self, node: usize, term: u8) -> bool {
        self.last_terms.as_ref().is_none_or(|last| term <= last[node])
    }

    /// Returns the states in which a leader of `term` can leave the cluster.
    fn successors(&self, state: &State, term: u8) -> Vec<State> {
        let mut all = Vec::new();
        for leader in self.electable(state, term) {
            for len in state[leader].log().len()..=self.max_len {
                let mut log = state[leader].log().to_vec();
                log.resize(len, term);
                let mut outcomes = vec![state.clone()];
                outcomes[0][leader].terms = Node::new(&log).terms;
                for follower in (0..state.len()).filter(|node| self.takes_part(*node, term)) {
                    outcomes = with_prefixes(outcomes, follower, &log);
                }
                all.extend(outcomes.into_iter().map(|it| self.finish(it, leader, term)));
            }
        }
        all
    }

    /// Sorts a state, or else lets the leader commit and tell the followers.
    fn finish(&self, mut state: State, leader: usize, term: u8) -> State {
        if self.last_terms.is_none() {
            state.sort();
            return state;
        }
        let Node { terms, commit } = state[leader];
        let is_committed = |index: &usize| {
            let copies = state.iter().filter(|node| node.terms[index - 1] == term);
            copies.count() > state.len() / 2
        };
        let commit = (1..=CAPACITY).rfind(is_committed).unwrap_or(commit);
        for (id, node) in state.iter_mut().enumerate() {
            let shared = terms[..commit].iter().zip(node.terms);
            let shared = shared.take_while(|(own, other)| **own == *other).count();
            if self.takes_part(id, term) {
                node.commit = node.commit.max(shared);
            }
        }
        state
    }
}

/// Returns `states`, and a copy of each for every prefix of `log` that changes `follower`.
fn with_prefixes(mut states: Vec<State>, follower: usize, log: &[u8]) -> Vec<State> {
    let count = states.len();
    for prefix in (1..=log.len()).map(|len| &log[..len]) {
        if !states[0][follower].log().starts_with(prefix) {
            for at in 0..count {
                let mut changed = states[at].clone();
                changed[follower].terms = Node::new(prefix).terms;
                states.push(changed);
            }
        }
    }
    states
}
