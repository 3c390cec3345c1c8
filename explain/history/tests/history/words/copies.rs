//! What the steps of a sentence show of the copies and commits of a write.

use super::pattern::Said;
use super::record::{Sighting, Step, name_of};
use cluster::event::Event;
use raft_core::{Entry, Index, NodeId, Term};
use std::collections::BTreeSet;

impl<'a> Said<'a> {
    pub(super) fn now(&self) -> &'a Step {
        &self.run.steps[self.at]
    }

    pub(super) fn steps(&self) -> &'a [Step] {
        &self.run.steps[self.since..=self.at]
    }

    pub(super) fn events(&self) -> impl DoubleEndedIterator<Item = &'a Event> + use<'a> {
        self.steps().iter().flat_map(|it| &it.events)
    }

    /// Returns whether the events that give a node are exactly those of the first list of nodes.
    pub(super) fn happened_to_nodes(&self, node_of: impl Fn(&Event) -> Option<NodeId>) -> bool {
        let is_last = self.now().events.iter().any(|it| node_of(it).is_some());
        let nodes = BTreeSet::from_iter(self.events().filter_map(node_of));
        is_last && nodes.iter().eq(&self.nodes[0])
    }

    pub(super) fn appends(&self, name: &str) -> Vec<Sighting> {
        self.run.writes[name].appends.iter().filter(|it| it.step <= self.at).copied().collect()
    }

    /// Returns the entries of a write that some node knows to be committed.
    pub(super) fn known_commits(&self, name: &str) -> Vec<Sighting> {
        self.run.writes[name].commits.iter().filter(|it| it.step <= self.at).copied().collect()
    }

    /// Returns the entries of a write that the view may call committed.
    pub(super) fn commits(&self, name: &str) -> Vec<Sighting> {
        let mut commits = self.known_commits(name);
        for seen in self.appends(name) {
            let is_safe = self
                .run
                .safe_since
                .get(&(seen.index, seen.term))
                .is_some_and(|(at, _)| *at <= self.at);
            if is_safe && commits.iter().all(|it| it.index != seen.index) {
                commits.push(seen);
            }
        }
        commits.sort_by_key(|it| it.index);
        commits
    }

    /// Returns the term and the name of each entry that is committed at an index.
    pub(super) fn committed_at(&self, index: Index) -> Vec<(Term, String)> {
        let known =
            self.run.commits.iter().filter(|(it, _)| it.index == index && it.step <= self.at);
        let safe = self.run.safe_since.range((index, 0)..(index + 1, 0));
        let safe = safe.filter(|(_, (at, _))| *at <= self.at);
        let entries = known.map(|(it, name)| (it.term, name.clone()));
        entries.chain(safe.map(|((_, term), (_, name))| (*term, name.clone()))).collect()
    }

    /// Returns whether a write has never been committed, and the logs show that it cannot be.
    pub(super) fn is_doomed(&self, name: &str) -> bool {
        let is_final = self.run.writes[name].commits.iter().all(|it| self.run.is_unsafe(it.step));
        self.known_commits(name).is_empty() && is_final && self.has_no_viable_entry(name)
    }

    /// Returns whether a committed entry rules out each entry of a write in a log.
    pub(super) fn has_no_viable_entry(&self, name: &str) -> bool {
        let is_ruled_out = |entry: &&Entry| {
            let conflicts = |index| {
                let rivals = self.committed_at(index);
                rivals.iter().any(|(term, _)| {
                    *term > entry.term || index == entry.index && *term != entry.term
                })
            };
            let is_open = |index: &Index| self.committed_at(*index).is_empty();
            let last_committed = (1..=entry.index).rev().find(|it| !is_open(it));
            last_committed.is_some_and(conflicts) || self.run.is_unsafe(self.at)
        };
        let now = self.now();
        let mut entries = now.nodes.iter().flat_map(|node| now.entries_of(node, name));
        entries.all(|it| is_ruled_out(&it))
    }

    /// Returns whether another entry has been committed after each of the commits of a write.
    pub(super) fn is_replaced(&self, name: &str) -> bool {
        let commits = self.commits(name);
        let has_successor = |own: &Sighting| {
            self.run.commits.iter().any(|(it, other)| {
                it.index == own.index && other != name && (own.step..=self.at).contains(&it.step)
            })
        };
        self.run.is_unsafe(self.at) && !commits.is_empty() && commits.iter().all(has_successor)
    }

    /// Returns whether a write was committed, and no log, snapshot or message has it.
    pub(super) fn has_vanished(&self, name: &str) -> bool {
        let (now, commits) = (self.now(), self.commits(name));
        let is_kept = |seen: &Sighting| {
            now.nodes.iter().any(|node| {
                let copies = [
                    now.cluster.entry(node.id, seen.index),
                    now.cluster.synced_entry(node.id, seen.index),
                ];
                node.log.snapshot.0 >= seen.index
                    || copies.into_iter().flatten().any(|it| name_of(it) == name)
            })
        };
        !commits.is_empty()
            && !commits.iter().chain(&self.appends(name)).any(is_kept)
            && !now.is_in_message(name)
    }

    /// Returns the same sentence, about the steps up to another one.
    pub(super) fn at(&self, at: usize) -> Said<'a> {
        Said { at, since: self.since.min(at), ..self.clone() }
    }

    /// Returns whether `test` holds after one of the sentence's steps. It tries the last one first.
    pub(super) fn at_some_step(&self, test: impl Fn(&Said) -> bool) -> bool {
        (self.since..=self.at).rev().any(|at| test(&self.at(at)))
    }
}

/// Returns whether one of a sentence's steps has an event that matches a pattern.
macro_rules! happened {
    ($said:expr, $($pattern:tt)*) => {
        $said.events().any(|event| matches!(event, $($pattern)*))
    };
}
pub(super) use happened;
