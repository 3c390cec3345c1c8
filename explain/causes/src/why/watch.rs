//! A value of the diagram, and the steps that change it.

use crate::past::{Past, STATE_GAP};
use crate::role::role_key;
use cluster::event::{Event, LogEvent};
use i18n::Key;
use raft_core::{NodeId, ProgressState, Term};
use std::fmt;
use std::ops::Range;
use std::str::FromStr;
use std::task::Poll;
use timeline::Direction;
use timeline::Variable;
use timeline::lab::Lab;

/// A variable of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Watch {
    pub node: NodeId,
    pub variable: Variable,
}

/// The value of a variable.
#[derive(Clone, Debug, PartialEq)]
pub enum Reading {
    /// The node, the entry or the `Progress` does not exist.
    Absent,
    /// The name of a role.
    Role(Key),
    Number(u64),
    /// The term of an entry, which identifies it together with its index.
    Entry(Term),
    /// A snapshot has replaced the entry.
    Compacted,
    State(ProgressState),
}

impl Watch {
    pub fn read(self, lab: &Lab) -> Reading {
        let mut nodes = lab.node_summaries().into_iter();
        let Some(node) = nodes.find(|node| node.id == self.node) else {
            return Reading::Absent;
        };
        let progress = |id| node.progress.iter().find(|it| it.follower == id);
        let reading = match self.variable {
            Variable::Role => Some(Reading::Role(role_key(&node))),
            Variable::Term => Some(Reading::Number(node.term)),
            Variable::Entry(index) if index < node.log.first => Some(Reading::Compacted),
            Variable::Entry(index) => {
                let entries = lab.entries(node.id, index..=index);
                entries.first().map(|entry| Reading::Entry(entry.term))
            }
            Variable::Committed => Some(Reading::Number(node.log.committed)),
            Variable::Applied => Some(Reading::Number(node.log.applied)),
            Variable::LastApplied => Some(Reading::Number(node.log.machine)),
            Variable::Match(id) => progress(id).map(|it| Reading::Number(it.matched)),
            Variable::Next(id) => progress(id).map(|it| Reading::Number(it.next)),
            Variable::State(id) => progress(id).map(|it| Reading::State(it.state)),
        };
        reading.unwrap_or(Reading::Absent)
    }

    /// Returns whether an event moves the variable back. Sending can move it forward again in the
    /// same step, so the states around the step need not differ.
    fn backs_off(self, event: &Event) -> bool {
        let Event::Log(LogEvent::RejectHandled {
            leader, follower, next_before, next_after, ..
        }) = *event
        else {
            return false;
        };
        (self.node, self.variable) == (leader, Variable::Next(follower))
            && next_before != next_after
    }

    /// Returns the node that the variable describes, if it is part of a `Progress`.
    pub fn follower(self) -> Option<NodeId> {
        match self.variable {
            Variable::Match(id) | Variable::Next(id) | Variable::State(id) => Some(id),
            _ => None,
        }
    }
}

/// Formats a watch for an attribute of the diagram, such as `1 Next(3)`.
impl fmt::Display for Watch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {:?}", self.node, self.variable)
    }
}

impl FromStr for Watch {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        use Variable::*;
        let mut numbers = text.split([' ', '(', ')']).filter_map(|it| it.parse().ok());
        let (node, of) = (numbers.next().ok_or(())?, numbers.next().unwrap_or(0));
        let plain = [Role, Term, Committed, Applied, LastApplied];
        let variables = plain.into_iter().chain([Entry(of), Match(of), Next(of), State(of)]);
        let mut watches = variables.map(|variable| Watch { node, variable });
        watches.find(|watch| watch.to_string() == text).ok_or(())
    }
}

/// A step that changes a variable.
#[derive(Clone, Debug, PartialEq)]
pub struct Transition {
    pub position: usize,
    pub before: Reading,
    pub after: Reading,
}

/// A search for the nearest transition, which replays a few steps at a time.
#[derive(Clone, Debug)]
pub(super) struct Scan {
    pub watch: Watch,
    /// The positions that are left to search.
    pub positions: Range<usize>,
    pub direction: Direction,
}

impl Scan {
    /// Searches the steps around the nearest one that can have changed the variable.
    pub(super) fn advance(&mut self, past: &mut Past) -> Poll<Option<Transition>> {
        let (Watch { node, variable }, Range { start, end }) = (self.watch, self.positions.clone());
        let possible = |positions| past.possible_changes(node, variable, positions);
        let nearest = match self.direction {
            Direction::Next => possible(start..end).next(),
            Direction::Previous => possible(start..end).next_back(),
        };
        let Some(nearest) = nearest else {
            return Poll::Ready(None);
        };
        // The part begins after a state that `Past` keeps.
        let first = (nearest - 1) / STATE_GAP * STATE_GAP + 1;
        let part = start.max(first)..end.min(first + STATE_GAP);
        self.positions = match self.direction {
            Direction::Next => part.end..end,
            Direction::Previous => start..part.start,
        };
        let candidates = Vec::from_iter(possible(part));
        let mut found = self.transitions(past, &candidates).into_iter();
        let found = match self.direction {
            Direction::Next => found.next(),
            Direction::Previous => found.next_back(),
        };
        found.map_or(Poll::Pending, |found| Poll::Ready(Some(found)))
    }

    /// Replays the ascending `candidates`, of which there is at least one.
    fn transitions(&self, past: &mut Past, candidates: &[usize]) -> Vec<Transition> {
        let mut value = self.watch.read(&past.lab(candidates[0] - 1));
        let mut found = Vec::new();
        past.visit(candidates, &mut |position, lab, events| {
            let after = self.watch.read(lab);
            let before = std::mem::replace(&mut value, after.clone());
            let has_changed = before != after || events.iter().any(|it| self.watch.backs_off(it));
            found.extend(has_changed.then_some(Transition { position, before, after }));
        });
        found
    }
}
