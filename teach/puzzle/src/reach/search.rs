//! A best-first search over rounds. [`super::reachability`] argues why it is complete.

use super::dead_ends::narrow;
use super::queue::{Priority, Queue};
use super::tree::{EMPTY, LogId, LogSet, Tree, members};
use crate::{MAX_NODES, Term};

/// The work of preparing a round or building a state, in comparisons of two states.
const STATE_WORK: usize = 64;

/// The work of narrowing a state, for each log of the tree.
const NARROWING_WORK: usize = 8;

/// The work that a search spends on finding a short history, before it accepts any history.
const SHORT_HISTORY_WORK: usize = 1_000_000;

/// A set of nodes, with one bit per node.
pub(super) type NodeSet = u16;

/// The result of a search.
pub(super) enum Outcome<T> {
    Found(T),
    /// There is no history.
    Exhausted,
    Unknown,
}

/// A round without the prefixes that it sends.
#[derive(Clone, Copy, Default)]
pub(super) struct Step {
    pub term: Term,
    pub leader: usize,
    pub voters: NodeSet,
    /// The leader's log when it is elected.
    pub elected_with: LogId,
    /// The leader's log after it appends.
    pub log: LogId,
    /// The entries that the round commits, up to one of its own term.
    pub commits: LogId,
    /// The nodes whose commit indexes the round explains.
    pub informs: NodeSet,
}

impl Step {
    /// Returns the prefix that a node must acknowledge, so that the round commits what it should.
    pub(super) fn required(&self, tree: &Tree, node: usize) -> LogId {
        let goal = &tree.goals[node];
        if self.commits != EMPTY && tree.can_hold(goal, tree.terms.len(), self.commits) {
            self.commits
        } else if self.informs >> node & 1 == 1 {
            goal.committed
        } else {
            EMPTY
        }
    }
}

/// The logs that the nodes can have after a sequence of rounds.
#[derive(Clone, Copy, Default)]
pub(super) struct State {
    pub logs: [LogSet; MAX_NODES],
    /// The last round.
    pub step: Step,
    /// The number of visible terms that have been written.
    level: usize,
    /// The nodes whose commit indexes are still to be explained.
    uninformed: NodeSet,
    /// The number of rounds that wrote no visible entry.
    detours: usize,
    parent: usize,
}

/// One search, which spends from a shared amount of work.
pub(super) struct Search<'a> {
    tree: &'a Tree<'a>,
    work: &'a mut usize,
    states: Vec<State>,
    queue: Queue,
    /// The states that have been expanded, by [`Self::group`].
    expanded: Vec<Vec<State>>,
}

impl<'a> Search<'a> {
    pub(super) fn new(tree: &'a Tree<'a>, work: &'a mut usize) -> Self {
        let expanded = vec![Vec::new(); tree.logs.len() * MAX_NODES];
        Self { tree, work, states: Vec::new(), queue: Queue::default(), expanded }
    }

    /// Returns the states from empty logs to the puzzle's logs.
    pub(super) fn run(mut self) -> Outcome<Vec<State>> {
        let mut start = State::default();
        for (node, goal) in self.tree.goals.iter().enumerate() {
            start.logs[node] = 1 << EMPTY;
            start.uninformed |= NodeSet::from(goal.committed != EMPTY) << node;
        }
        self.push(start);
        let initial_work = *self.work;
        while let Some(id) = self.queue.pop() {
            let mut state = self.states[id];
            if self.is_goal(&state) {
                return Outcome::Found(self.path(id));
            }
            self.spend(NARROWING_WORK * self.tree.logs.len());
            if narrow(self.tree, &mut state.logs, state.level) && !self.is_dominated(&state) {
                self.states[id] = state;
                self.expanded[Self::group(&state)].push(state);
                self.expand(id);
            }
            if *self.work == 0 {
                return Outcome::Unknown;
            }
            if initial_work - *self.work > SHORT_HISTORY_WORK {
                self.queue.take_turns(self.tree.terms.len() + 1);
            }
        }
        Outcome::Exhausted
    }

    fn spend(&mut self, work: usize) {
        *self.work = self.work.saturating_sub(work);
    }

    fn path(&self, mut id: usize) -> Vec<State> {
        let mut path = vec![self.states[id]];
        while id != 0 {
            id = self.states[id].parent;
            path.insert(0, self.states[id]);
        }
        path
    }

    fn is_goal(&self, state: &State) -> bool {
        let mut nodes = self.tree.goals.iter().zip(state.logs);
        state.level == self.tree.terms.len()
            && state.uninformed == 0
            && nodes
                .all(|(goal, logs)| goal.is_unknown || logs >> goal.written[state.level] & 1 == 1)
    }

    /// A state is compared only with its parent and with states that have the same last leader and
    /// log, because others rarely dominate it.
    fn group(state: &State) -> usize {
        state.step.log * MAX_NODES + state.step.leader
    }

    fn is_dominated(&mut self, state: &State) -> bool {
        let dominates = |other: &State| {
            state.logs.iter().zip(&other.logs).all(|(logs, others)| logs & !others == 0)
                && other.level == state.level
                && other.step.term <= state.step.term
                && other.uninformed & !state.uninformed == 0
        };
        if state.detours > 0 && dominates(&self.states[state.parent]) {
            return true;
        }
        let expanded = &self.expanded[Self::group(state)];
        let position = expanded.iter().position(dominates);
        self.spend(position.unwrap_or(expanded.len()));
        position.is_some()
    }

    /// Queues a state, unless it cannot lead to the puzzle.
    fn push(&mut self, state: State) {
        self.spend(STATE_WORK);
        let tree = self.tree;
        let later = &tree.terms[state.level..];
        let anywhere = state.logs.iter().fold(0, |all, logs| all | logs);
        let mut waiting = 0;
        for (node, goal) in tree.goals.iter().enumerate() {
            let written = goal.written[state.level];
            let is_missing = !goal.is_unknown && state.logs[node] >> written & 1 == 0;
            let can_learn = |level| self.commit_point(node, level).is_some();
            if anywhere & tree.logs[written].extensions == 0
                || (is_missing
                    && (goal.last_term <= state.step.term
                        || goal.written[tree.terms.len()] == EMPTY))
                || (state.uninformed >> node & 1 == 1
                    && !(state.level..tree.terms.len()).any(can_learn))
            {
                return;
            }
            waiting += usize::from(
                is_missing && !later.iter().any(|term| tree.contains(term.base, written)),
            );
        }
        let priority = Priority { level: state.level, waiting, detours: state.detours };
        self.queue.push(self.states.len(), priority);
        self.states.push(state);
    }

    /// Returns the first entry with which the visible term after `level` can explain a node's
    /// commit index.
    fn commit_point(&self, node: usize, level: usize) -> Option<LogId> {
        let tree = self.tree;
        let (goal, term) = (&tree.goals[node], &tree.terms[level]);
        let own = tree.logs[term.end].prefixes & !tree.logs[term.base].prefixes;
        let point = members(own & tree.logs[goal.committed].extensions).next()?;
        let holders = tree.goals.iter().filter(|goal| tree.can_hold(goal, level + 1, point));
        (term.term <= goal.last_term && holders.count() >= tree.majority).then_some(point)
    }

    fn expand(&mut self, parent: usize) {
        let tree = self.tree;
        let state = self.states[parent];
        if state.step.term < tree.last_term_of_level(state.level) {
            let mut next = State { parent, detours: state.detours + 1, ..state };
            for leader in (0..tree.goals.len()).rev() {
                for log in members(state.logs[leader]) {
                    let term = state.step.term + 1;
                    next.step = Step { term, leader, elected_with: log, log, ..Step::default() };
                    self.append(next);
                }
            }
        }
        let Some(term) = tree.terms.get(state.level) else {
            return;
        };
        // The most natural leader, which still has the term's entries, is queued last.
        for keeps_entries in [false, true] {
            for (leader, goal) in tree.goals.iter().enumerate().rev() {
                if state.logs[leader] >> term.base & 1 == 1
                    && (goal.written[state.level + 1] == term.end) == keeps_entries
                {
                    let step = Step {
                        term: term.term,
                        leader,
                        elected_with: term.base,
                        log: term.end,
                        ..Step::default()
                    };
                    self.commit(State { parent, step, level: state.level + 1, ..state });
                }
            }
        }
    }

    /// Tries the round of a visible term without a commit, and with each commit that is of use.
    fn commit(&mut self, next: State) {
        self.append(next);
        let mut points = [None; MAX_NODES];
        let mut distinct: LogSet = 0;
        for node in members(next.uninformed.into()) {
            points[node] = self.commit_point(node, next.level - 1);
            distinct |= points[node].map_or(0, |point| 1 << point);
        }
        for commits in members(distinct) {
            let mut next = next;
            next.step.commits = commits;
            for (node, point) in points.iter().enumerate() {
                next.step.informs |=
                    NodeSet::from(point.is_some_and(|point| point <= commits)) << node;
            }
            next.uninformed &= !next.step.informs;
            self.append(next);
        }
    }

    /// Tries a round with and without hidden entries.
    fn append(&mut self, next: State) {
        if let Some(log) = self.tree.with_hidden(next.step.log, next.level) {
            self.elect(State { step: Step { log, ..next.step }, ..next });
        }
        self.elect(next);
    }

    /// Queues the results of a round for each choice of voters. `next` still has the old logs.
    fn elect(&mut self, mut next: State) {
        self.spend(STATE_WORK);
        let (tree, step) = (self.tree, next.step);
        if tree.goals[step.leader].last_term < step.term || *self.work == 0 {
            return;
        }
        let mut after_voting = next.logs;
        let mut free: NodeSet = 1 << step.leader;
        let mut costly: NodeSet = 0;
        for (node, goal) in tree.goals.iter().enumerate() {
            if node == step.leader || goal.last_term < step.term {
                continue;
            }
            let allowed = tree.logs[step.required(tree, node)].extensions;
            let supporting = next.logs[node] & tree.logs[step.elected_with].supporters;
            next.logs[node] = self.receive(next.logs[node], step.log) & allowed;
            after_voting[node] = self.receive(supporting, step.log) & allowed;
            if after_voting[node] == next.logs[node] {
                free |= 1 << node;
            } else if supporting != 0 {
                costly |= 1 << node;
            }
        }
        next.logs[step.leader] = 1 << step.log;
        let needed = tree.majority.saturating_sub(free.count_ones() as usize);
        for chosen in subsets(costly).filter(|chosen| chosen.count_ones() as usize == needed) {
            let mut state = next;
            state.step.voters = free | chosen;
            for node in members(chosen.into()) {
                state.logs[node] = after_voting[node];
            }
            self.push(state);
        }
    }

    /// Returns the logs that a follower with one of `logs` can have after a round of this leader.
    fn receive(&self, logs: LogSet, leader: LogId) -> LogSet {
        let all = &self.tree.logs;
        members(all[leader].prefixes & !logs)
            .filter(|&prefix| logs & !all[prefix].extensions != 0)
            .fold(logs, |logs, prefix| logs | 1 << prefix)
    }
}

fn subsets(set: NodeSet) -> impl Iterator<Item = NodeSet> {
    std::iter::successors(Some(set), move |subset| Some(subset.checked_sub(1)? & set))
}
