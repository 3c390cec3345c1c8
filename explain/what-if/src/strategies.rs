//! Computes one backoff of a run under each probe strategy, from the two logs at its first
//! rejection.
mod direct_repair;
mod finder;

use cluster::Cluster;
use raft_core::{EntryId, Index, NodeId, ProbeStrategy, ProgressState, RaftLog, Storage, Term};
use timeline::journal::Rejection;

pub use direct_repair::DirectRepair;
pub use finder::{Finder, Search};

/// The number of entries on each side of the probed ones that a comparison keeps.
const CONTEXT: Index = 16;

/// A way to move `Next` after a rejection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// A strategy that a run can use.
    Setting(ProbeStrategy),
    /// The optimization in section 5.3 of the paper. The follower names its conflicting term and
    /// the first index of that term, and `Next` goes there.
    ConflictingTerm,
}

impl Strategy {
    const ALL: [Self; 4] = [
        Self::Setting(ProbeStrategy::Decrement),
        Self::Setting(ProbeStrategy::LastIndex),
        Self::ConflictingTerm,
        Self::Setting(ProbeStrategy::TermHint),
    ];
}

/// One backoff under all strategies.
#[derive(Clone, Debug, PartialEq)]
pub struct BackoffComparison {
    pub leader: NodeId,
    pub follower: NodeId,
    /// The leader's term.
    pub term: Term,
    /// The position of the step in which the follower first rejects.
    pub position: usize,
    pub leader_log: Terms,
    pub follower_log: Terms,
    /// The strategy that the run itself uses.
    pub actual: Strategy,
    /// Whether the `Progress` is in Replicate, in which the leader ignores hints.
    pub is_replicating: bool,
    /// The course of the backoff under each strategy.
    pub courses: [Course; 4],
}

/// The terms of the entries around those that are probed.
#[derive(Clone, Debug, PartialEq)]
pub struct Terms {
    /// The last compacted index, or 0.
    pub compacted: Index,
    /// The last index of the whole log.
    pub last: Index,
    /// The index of the first of `terms`.
    first: Index,
    terms: Vec<Term>,
}

/// The probes of one strategy. All but the last are rejected.
#[derive(Clone, Debug, PartialEq)]
pub struct Course {
    pub strategy: Strategy,
    /// There is at least one.
    pub rejections: Vec<RejectedProbe>,
    /// Whether the leader has compacted the entry that the last probe would check, so that it sends
    /// a snapshot instead.
    pub needs_snapshot: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RejectedProbe {
    /// The index of the checked entry, which is the one before `Next`.
    pub index: Index,
    pub hint: Hint,
    /// Where the rejection moves `Next`.
    pub next: Index,
}

/// What a follower's rejection says about its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hint {
    None,
    LastIndex(Index),
    /// The first entry of the conflicting term.
    FirstOfTerm(EntryId),
    /// The last entry that can match. Its term is 0 if it is compacted, or if there is none.
    Candidate(EntryId),
}

impl BackoffComparison {
    /// Returns `None` if the leader does not react to `rejection`, or can never find a match.
    fn new(
        cluster: &Cluster,
        follower: NodeId,
        rejection: &Rejection,
        position: usize,
    ) -> Option<Self> {
        let Rejection { leader, term, index, .. } = *rejection;
        let sender = cluster.raft(leader).filter(|it| it.term() == term && it.lead() == leader)?;
        let progress = sender.trk().progress().get(follower)?;
        let is_replicating = progress.state == ProgressState::Replicate;
        let is_awaited = progress.state == ProgressState::Probe && progress.next == index + 1;
        let logs = Logs { leader: sender.log(), follower: cluster.raft(follower)?.log() };
        // A follower that has lost its disk lacks even the entry at `Match`.
        if !(is_replicating || is_awaited) || !logs.rejects(index) || logs.rejects(progress.matched)
        {
            return None;
        }
        let courses =
            Strategy::ALL.map(|it| logs.course(it, index, progress.matched, is_replicating));
        let lowest = courses.iter().map(Course::last_index).min()?;
        let range = (lowest.saturating_sub(CONTEXT), index + CONTEXT);
        Some(BackoffComparison {
            leader,
            follower,
            term,
            position,
            leader_log: Terms::of(logs.leader, range),
            follower_log: Terms::of(logs.follower, range),
            actual: Strategy::Setting(rejection.strategy?),
            is_replicating,
            courses,
        })
    }

    /// Returns the index that the first probe checks, which is the same for all strategies.
    pub fn first_index(&self) -> Index {
        self.courses[0].rejections[0].index
    }

    /// Returns the number of probes of the slowest strategy.
    pub fn probe_count(&self) -> usize {
        self.courses.iter().map(Course::probe_count).max().unwrap_or(0)
    }
}

impl Course {
    /// Returns the number of probes. A snapshot counts as the last one.
    pub fn probe_count(&self) -> usize {
        self.rejections.len() + 1
    }

    /// Returns the index that the last probe checks.
    pub fn last_index(&self) -> Index {
        self.rejections.last().map_or(0, |it| it.next - 1)
    }
}

impl Hint {
    /// Returns the index of the follower's entry that the hint names.
    pub fn index(self) -> Option<Index> {
        match self {
            Hint::None => None,
            Hint::LastIndex(index) => Some(index),
            Hint::FirstOfTerm(entry) | Hint::Candidate(entry) => Some(entry.index),
        }
    }
}

impl Terms {
    fn of(log: &RaftLog<impl Storage>, (low, high): (Index, Index)) -> Self {
        let (first, last) = (low.max(log.first_index()), log.last_index());
        let terms = (first..=high).map_while(|index| log.term(index).ok()).collect();
        Terms { compacted: log.first_index() - 1, last, first, terms }
    }

    /// Returns the term of an entry, unless it is compacted, missing or far from all probes.
    pub fn at(&self, index: Index) -> Option<Term> {
        self.terms.get(index.checked_sub(self.first)? as usize).copied()
    }

    pub fn all(&self) -> &[Term] {
        &self.terms
    }
}

struct Logs<'a, S> {
    leader: &'a RaftLog<S>,
    follower: &'a RaftLog<S>,
}

impl<S: Storage> Logs<'_, S> {
    /// Returns whether the leader can probe at `index`, and the follower then rejects.
    fn rejects(&self, index: Index) -> bool {
        let differs = |term| self.follower.term(index) != Ok(term);
        index >= self.follower.committed() && self.leader.term(index).is_ok_and(differs)
    }

    /// Probes from `index` downwards, until the follower accepts or the leader needs a snapshot.
    fn course(
        &self,
        strategy: Strategy,
        mut index: Index,
        matched: Index,
        is_replicating: bool,
    ) -> Course {
        let mut rejections = Vec::new();
        while self.rejects(index) {
            let hint = self.hint(strategy, index);
            let by_hint = self.next_by(hint).min(index);
            let next = match strategy {
                Strategy::ConflictingTerm => by_hint,
                Strategy::Setting(_) if is_replicating => matched + 1,
                Strategy::Setting(_) => by_hint.max(matched + 1),
            };
            rejections.push(RejectedProbe { index, hint, next });
            index = next - 1;
        }
        Course { strategy, rejections, needs_snapshot: self.leader.term(index).is_err() }
    }

    /// Returns the hint with which the follower rejects a probe at `index`.
    fn hint(&self, strategy: Strategy, index: Index) -> Hint {
        let (log, last) = (self.follower, self.follower.last_index());
        match (strategy, log.term(index)) {
            (Strategy::Setting(ProbeStrategy::Decrement), _) => Hint::None,
            (Strategy::Setting(ProbeStrategy::TermHint), _) => {
                let term = self.leader.term(index).unwrap_or(0);
                Hint::Candidate(log.find_conflict_by_term(index.min(last), term))
            }
            (Strategy::ConflictingTerm, Ok(term)) => {
                let earlier = (log.first_index()..index).rev();
                let first = earlier.take_while(|it| log.term(*it) == Ok(term)).last();
                Hint::FirstOfTerm(EntryId { index: first.unwrap_or(index), term })
            }
            (Strategy::ConflictingTerm | Strategy::Setting(ProbeStrategy::LastIndex), _) => {
                Hint::LastIndex(last)
            }
        }
    }

    /// Returns the highest value of `Next` that a hint leaves possible.
    fn next_by(&self, hint: Hint) -> Index {
        match hint {
            Hint::None => Index::MAX,
            Hint::LastIndex(index) | Hint::Candidate(EntryId { index, term: 0 }) => index + 1,
            Hint::FirstOfTerm(entry) => entry.index,
            Hint::Candidate(entry) => {
                self.leader.find_conflict_by_term(entry.index, entry.term).index + 1
            }
        }
    }
}
