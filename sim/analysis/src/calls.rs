//! The calls that a step makes, which are recorded by replaying it.

mod changes;
mod channel;
mod cursor;
mod ranking;
mod text;

pub use changes::{Change, main_change};
pub use channel::Channel;
pub use cursor::{Cursor, Stride};
pub use inspector::text::name as call_name;
pub use ranking::is_dispatcher;
pub use text::FunctionText;

use inspector::catalogue::{self, Group};
use raft_core::calls::{self, Call};
use timeline::Timeline;
use timeline::lab::Lab;

/// What the source pane shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The row `node.run` above the outermost call with this index.
    Root(usize),
    /// The call with this index, at the line that says most about it.
    Call(usize),
    Line(Cursor),
    /// The function with this name, without a call.
    Function(&'static str),
}

/// Returns whether a function is simulator code in place of raftexample's.
pub fn is_stand_in(name: &str) -> bool {
    catalogue::find(name).is_some_and(|function| function.group == Group::Host)
}

/// The stand-ins that have a port in raft-core, each with the name of that port.
const PORTED_STAND_INS: [(&str, &str); 4] = [
    ("raftStorage.Append", "MemoryStorage.Append"),
    ("raftStorage.ApplySnapshot", "MemoryStorage.ApplySnapshot"),
    ("raftStorage.Compact", "MemoryStorage.Compact"),
    ("raftStorage.CreateSnapshot", "MemoryStorage.CreateSnapshot"),
];

pub fn port_of(stand_in: &str) -> Option<&'static str> {
    let mut pairs = PORTED_STAND_INS.into_iter();
    pairs.find_map(|(name, port)| (name == stand_in).then_some(port))
}

pub fn stand_in_for(port: &str) -> Option<&'static str> {
    let mut pairs = PORTED_STAND_INS.into_iter();
    pairs.find_map(|(stand_in, name)| (name == port).then_some(stand_in))
}

/// The calls of one step in order of entry, including lookups.
#[derive(Clone, Debug, Default)]
pub struct Calls(Vec<Call>);

impl std::ops::Deref for Calls {
    type Target = [Call];

    fn deref(&self) -> &[Call] {
        &self.0
    }
}

impl Calls {
    /// Runs `work` and returns its result and its calls.
    pub fn record<T>(work: impl FnOnce() -> T) -> (T, Self) {
        let (result, mut calls) = calls::record_with_lookups(work);
        // The simulator also reads the log, to describe and check the step.
        calls.retain(|call| call.depth > 0 || !call.details().is_lookup());
        (result, Calls(calls))
    }

    /// Returns the calls that enclose a call, innermost first.
    pub fn callers(&self, index: usize) -> impl Iterator<Item = usize> {
        let mut depth = self[index].depth;
        let before = (0..index).rev().map_while(move |at| {
            let (has_caller, encloses) = (depth > 0, self[at].depth < depth);
            depth = depth.min(self[at].depth);
            has_caller.then_some(encloses.then_some(at))
        });
        before.flatten()
    }

    /// Returns the calls that a call made itself.
    pub fn callees(&self, index: usize) -> impl Iterator<Item = usize> {
        let depth = self[index].depth;
        let inside = (index + 1..self.len()).take_while(move |at| self[*at].depth > depth);
        inside.filter(move |at| self[*at].depth == depth + 1)
    }

    /// Returns the calls that trees list, which are all but the lookups.
    pub fn listed(&self) -> impl DoubleEndedIterator<Item = usize> + Clone {
        (0..self.len()).filter(|at| !self[*at].details().is_lookup())
    }

    /// Returns the calls of the function with this name.
    pub fn named(&self, name: &str) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.len()).filter(move |at| call_name(&self[*at]) == name)
    }
}

/// The step that led to a position.
pub struct StepCalls {
    pub position: usize,
    pub calls: Calls,
    /// The simulator before the step.
    pub before: Option<Lab>,
}

impl StepCalls {
    /// Replays the step that led to the timeline's position.
    pub fn record(timeline: &Timeline) -> Self {
        let is_trace = timeline.lab().recording().is_some();
        let before = (!is_trace).then(|| timeline.previous_lab()).flatten();
        let calls = match (before.clone(), timeline.last_input()) {
            (Some(mut lab), Some(input)) => Calls::record(|| lab.apply(&input)).1,
            _ => Calls::default(),
        };
        StepCalls {
            position: timeline.position(),
            calls,
            before,
        }
    }

    /// Returns whether the calls are shown under `node.run`. etcd's test scripts use `RawNode`.
    pub fn has_root(&self) -> bool {
        self.before.as_ref().is_some_and(Lab::is_interactive)
    }

    /// Returns what the source pane shows unless the user chooses something else.
    pub fn default_subject(&self) -> Option<Subject> {
        let root = self.calls.listed().next().filter(|_| self.has_root());
        let call = ranking::default_call(&self.calls);
        call.map(Subject::Call).or(root.map(Subject::Root))
    }
}
