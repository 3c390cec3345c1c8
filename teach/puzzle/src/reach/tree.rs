//! The logs that the search distinguishes, numbered so that a set of them is one integer.

use super::reasons::{before, last_term, visible_terms};
use crate::{Puzzle, Term};

/// The position of a log in [`Tree::logs`].
pub(super) type LogId = usize;

/// A set of logs, with one bit per [`LogId`].
pub(super) type LogSet = u128;

/// The empty log.
pub(super) const EMPTY: LogId = 0;

/// Returns the members of a set in rising order.
pub(super) fn members(mut set: LogSet) -> impl Iterator<Item = LogId> {
    std::iter::from_fn(move || {
        let first = (set != 0).then_some(set.trailing_zeros() as LogId)?;
        set &= set - 1;
        Some(first)
    })
}

/// The entries that leaders may write.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Scope {
    /// Only those of the puzzle.
    Visible,
    /// Also entries that no log of the puzzle has.
    Hidden,
}

/// A prefix of a log of the puzzle, or all logs that continue one with hidden entries of one level.
pub(super) struct Log<'a> {
    /// The entries that the puzzle has.
    pub visible: &'a [Term],
    /// The number of visible terms up to the term of the last entry.
    pub level: usize,
    /// Whether hidden entries follow the visible ones.
    pub is_hidden: bool,
    /// The logs that a leader with this log can send.
    pub prefixes: LogSet,
    /// The logs that are certain to contain this one, so that receiving it changes nothing.
    pub extensions: LogSet,
    /// The logs whose owners vote for a candidate with this log.
    pub supporters: LogSet,
}

impl Log<'_> {
    fn rank(&self) -> (usize, usize) {
        (self.level, if self.is_hidden { usize::MAX } else { self.visible.len() })
    }
}

/// A term that occurs in the puzzle.
pub(super) struct VisibleTerm {
    pub term: Term,
    /// The leader's log when it was elected.
    pub base: LogId,
    /// The leader's log up to the last entry that the puzzle has.
    pub end: LogId,
}

/// What the puzzle says about one node.
pub(super) struct Goal {
    /// For each level, the part of the node's log that has been written. The last is its whole log.
    pub written: Vec<LogId>,
    /// The last term in which the node can take part.
    pub last_term: Term,
    /// The entries that the node must learn are committed.
    pub committed: LogId,
    /// Whether the node can end with any log. Then `written` has only empty logs.
    pub is_unknown: bool,
}

/// A puzzle in terms of numbered logs.
pub(super) struct Tree<'a> {
    pub logs: Vec<Log<'a>>,
    pub terms: Vec<VisibleTerm>,
    pub goals: Vec<Goal>,
    pub majority: usize,
}

impl<'a> Tree<'a> {
    /// Numbers the logs of a well-formed puzzle, unless there are too many for a [`LogSet`]. Only
    /// the commit indexes of the first `claimants` nodes count.
    pub(super) fn new(
        puzzle: &'a Puzzle,
        unknown: &[usize],
        scope: Scope,
        claimants: usize,
    ) -> Option<Self> {
        let mut tree = Self {
            logs: Vec::new(),
            terms: Vec::new(),
            goals: Vec::new(),
            majority: puzzle.majority(),
        };
        let terms = visible_terms(puzzle);
        tree.add(&[], 0, false)?;
        for (level, &(term, base)) in (1..).zip(&terms) {
            let mut end = EMPTY;
            for node in &puzzle.nodes {
                for length in (1..=node.log.len()).filter(|length| node.log[length - 1] == term) {
                    end = end.max(tree.add(&node.log[..length], level, false)?);
                }
            }
            tree.terms.push(VisibleTerm { term, base: tree.find(base)?, end });
        }
        for (position, node) in puzzle.nodes.iter().enumerate() {
            let parts = terms.iter().map(|&(term, _)| before(&node.log, term));
            let written = parts.chain([&node.log[..]]).map(|log| tree.find(log));
            let commit = node.commit.filter(|_| position < claimants).unwrap_or(0);
            tree.goals.push(Goal {
                written: written.collect::<Option<_>>()?,
                last_term: last_term(puzzle, node),
                committed: tree.find(&node.log[..commit])?,
                is_unknown: unknown.contains(&position),
            });
        }
        if scope == Scope::Hidden {
            tree.add_hidden()?;
        }
        tree.relate();
        Some(tree)
    }

    /// Returns the visible log with these entries.
    pub(super) fn find(&self, entries: &[Term]) -> Option<LogId> {
        self.logs.iter().position(|log| log.visible == entries)
    }

    /// Returns `log` after hidden entries of this level are appended, if the scope has them.
    pub(super) fn with_hidden(&self, log: LogId, level: usize) -> Option<LogId> {
        let visible = self.logs[log].visible;
        self.logs
            .iter()
            .position(|log| log.is_hidden && log.level == level && log.visible == visible)
    }

    /// Returns the last term before the next visible one, or the last in which any node takes part.
    pub(super) fn last_term_of_level(&self, level: usize) -> Term {
        match self.terms.get(level) {
            Some(next) => next.term - 1,
            None => self.goals.iter().map(|goal| goal.last_term).max().unwrap_or(0),
        }
    }

    /// Returns whether `log` is certain to contain `prefix`.
    pub(super) fn contains(&self, log: LogId, prefix: LogId) -> bool {
        self.logs[prefix].extensions >> log & 1 == 1
    }

    /// Returns whether a node's log can contain `prefix` once `level` terms have been written.
    pub(super) fn can_hold(&self, goal: &Goal, level: usize, prefix: LogId) -> bool {
        goal.is_unknown || self.contains(goal.written[level], prefix)
    }

    fn add(&mut self, visible: &'a [Term], level: usize, is_hidden: bool) -> Option<LogId> {
        if !is_hidden && let Some(known) = self.find(visible) {
            return Some(known);
        }
        self.logs.push(Log {
            visible,
            level,
            is_hidden,
            prefixes: 0,
            extensions: 0,
            supporters: 0,
        });
        (self.logs.len() <= LogSet::BITS as usize).then_some(self.logs.len() - 1)
    }

    /// The leader of a visible term can write more than the puzzle shows, and the leader of any
    /// other term can continue any log that exists by then.
    fn add_hidden(&mut self) -> Option<()> {
        let visible_logs = self.logs.len();
        for level in 0..=self.terms.len() {
            let current = self.terms[..level].last();
            let (term, end) =
                (current.map_or(0, |current| current.term), current.map(|current| current.end));
            let has_spare_term = term < self.last_term_of_level(level);
            for log in 0..visible_logs {
                if end == Some(log) || (has_spare_term && self.logs[log].level <= level) {
                    self.add(self.logs[log].visible, level, true)?;
                }
            }
        }
        Some(())
    }

    fn relate(&mut self) {
        for id in 0..self.logs.len() {
            for other_id in 0..self.logs.len() {
                let (log, other) = (&self.logs[id], &self.logs[other_id]);
                let supports = other.rank() <= log.rank();
                let is_extension = !other.is_hidden && log.visible.starts_with(other.visible);
                let can_send = is_extension || (supports && other.visible == log.visible);
                self.logs[id].supporters |= LogSet::from(supports) << other_id;
                self.logs[id].prefixes |= LogSet::from(can_send) << other_id;
                self.logs[other_id].extensions |= LogSet::from(is_extension) << id;
            }
        }
    }
}
