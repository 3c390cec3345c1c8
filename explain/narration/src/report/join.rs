//! Joins the reports of the same event on several nodes, or for several entries.
//!
//! A sentence that lists nodes and entries says that the event happened to each entry on each node.
//! So two reports are joined only if they differ in their nodes or in their entries, not in both.

use super::Report;
use crate::arg::Arg;
use crate::fact::{self, Fact};
use crate::keys::Key;
use crate::properties::{PER_NODE_FACTS, Row};
use crate::set;
use crate::step_context::StepContext;

/// What differs between two reports that are joined.
#[derive(Clone, Copy)]
pub(super) enum Axis {
    Entries,
    Nodes,
}

impl Report {
    /// Returns whether two reports have the same sentences and facts, except for their messages.
    pub(crate) fn repeats(&self, other: &Self) -> bool {
        self.keys().eq(other.keys()) && self.agrees_except_in(other, &[])
    }

    /// Makes this report also stand for the events and the messages of `other`.
    pub(crate) fn absorb(&mut self, other: &Self) {
        self.covered.extend(&other.covered);
        self.occurrences += other.occurrences;
        self.unite(other, fact::messages);
    }

    /// Makes this report also tell `next`, if that is exact and true `now`. Returns whether it is.
    pub(crate) fn join(&mut self, next: &Self, now: &StepContext) -> bool {
        self.join_along(Axis::Entries, next, now) || self.join_along(Axis::Nodes, next, now)
    }

    pub(super) fn join_along(&mut self, axis: Axis, next: &Self, now: &StepContext) -> bool {
        let Some(nodes) = Row::of(self.headline).shared else {
            return false;
        };
        let differing = match axis {
            Axis::Entries => fact::carried,
            Axis::Nodes => nodes.any(),
        };
        let is_specific = |key: &Key| !Row::of(*key).is_rule;
        let specific = || self.keys().filter(is_specific);
        let is_same_event = specific().eq(next.keys().filter(is_specific))
            && next.rules().all(|rule| self.reasons.contains(&rule))
            && specific().all(|key| Row::of(key).shared.is_some())
            && self.agrees_except_in(next, &[&[differing], PER_NODE_FACTS].concat());
        if !is_same_event {
            return false;
        }
        let mut joined = self.clone();
        joined.unite(next, differing);
        joined.absorb(next);
        joined.subject.widen(&next.subject);
        let is_true = joined.keys().all(|key| joined.holds(key, now));
        if is_true {
            *self = joined;
        }
        is_true
    }

    fn agrees_except_in(&self, other: &Self, exceptions: &[Fact]) -> bool {
        let mut facts = fact::all_in(&self.args);
        facts
            .all(|it| it == fact::messages || exceptions.contains(&it) || self.agrees_in(other, it))
    }

    pub(super) fn agrees_in(&self, other: &Self, fact: Fact) -> bool {
        match (fact.get(&self.args), fact.get(&other.args)) {
            (Some(own), Some(others)) => Arg::is_same(own, others),
            (own, others) => own == others,
        }
    }

    fn unite(&mut self, other: &Self, fact: Fact) {
        if let (Some(own), Some(others)) = (fact.get_mut(&mut self.args), fact.get(&other.args)) {
            *own = set::union(own, others);
        }
    }
}
