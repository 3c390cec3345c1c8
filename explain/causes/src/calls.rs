//! The calls that a step makes, which are recorded by replaying it.

mod changes;
mod channel;
mod cursor;
mod moment;
mod node_state;
mod ranking;
mod reach;
pub mod released;
mod text;

pub use crate::function::is_method_of_progress;
pub(crate) use changes::main_change;
pub use changes::{Change, NetChange};
pub use channel::Channel;
pub use cursor::{Cursor, Stride};
pub use etcd_map::text::name as call_name;
pub use moment::{Interval, Moment};
pub use node_state::{AtCall, NodeState};
pub use ranking::is_dispatcher;
pub use reach::Reach;
pub use text::FunctionText;

use crate::function::{self, Name};
use cluster::view::HostStage;
use etcd_map::catalogue::{self, Group};
use narration::format::Depth;
use raft_core::StateType;
use raft_core::calls::{self, Call, NoteKind, ToValue};
use timeline::Timeline;
use timeline::lab::Lab;

/// What the source pane shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SourceTarget {
    /// The call with this index, at the line that says most about it.
    Call(usize),
    Line(Cursor),
    /// The function with this name, without a call.
    Function(&'static str),
}

/// Returns whether a function is the simulator's version of one in `node.go` or raftexample.
pub fn is_host_function(name: &str) -> bool {
    catalogue::find(name).is_some_and(|function| function.group == Group::Host)
}

/// The host's functions that also have a port in raft-core, each with the name of that port.
const PORTED: [(Name, Name); 4] = [
    (function::raftStorage::Append, function::MemoryStorage::Append),
    (function::raftStorage::ApplySnapshot, function::MemoryStorage::ApplySnapshot),
    (function::raftStorage::Compact, function::MemoryStorage::Compact),
    (function::raftStorage::CreateSnapshot, function::MemoryStorage::CreateSnapshot),
];

pub fn port_of(host_function: &str) -> Option<&'static str> {
    let mut pairs = PORTED.into_iter();
    pairs.find_map(|(name, port)| (name.as_str() == host_function).then_some(port.as_str()))
}

pub fn host_version_of(port: &str) -> Option<&'static str> {
    let mut pairs = PORTED.into_iter();
    pairs
        .find_map(|(host_function, name)| (name.as_str() == port).then_some(host_function.as_str()))
}

/// Returns whether a call belongs to the simulator's version of `node.go` or raftexample.
pub fn is_host_call(call: &Call) -> bool {
    is_host_function(call_name(call))
}

/// Returns whether a function runs only one stage of the Ready loop in each call.
pub fn is_staged(name: Name) -> bool {
    is_loop(name) || matches!(name, function::saveSnap | function::maybeTriggerSnapshot)
}

/// Returns whether a function is a loop of the host, whose last argument is a stage.
pub(crate) fn is_loop(name: Name) -> bool {
    matches!(name, function::serveChannels | function::raftNode::start | function::applyAll)
}

/// Returns the stage that a call of a [loop](is_loop) ran.
pub fn stage_of(call: &Call) -> Option<HostStage> {
    if !is_loop(call.name()) {
        return None;
    }
    let argument = call.arguments().last()?;
    HostStage::ALL.into_iter().find(|stage| stage.to_value() == *argument)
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
        // The application has emptied the Ready that it passes to `Advance` for recycling.
        for call in calls.iter_mut().filter(|it| it.name() == function::Advance) {
            call.notes.retain(|note| note.kind != NoteKind::Argument);
        }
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

    /// Returns the callers of a call that would run in its goroutine in etcd, innermost first.
    pub fn callers_in_goroutine(&self, index: usize) -> impl Iterator<Item = usize> {
        let mut callee = index;
        self.callers(index).take_while(move |caller| {
            Channel::of(&self[std::mem::replace(&mut callee, *caller)]).is_none()
        })
    }

    /// Returns the outermost call in the goroutine of a call.
    pub fn root(&self, index: usize) -> usize {
        self.callers_in_goroutine(index).last().unwrap_or(index)
    }

    /// Sorts calls as a tree lists them: one goroutine after the other, each in order of entry.
    pub fn in_tree_order(&self, indexes: impl Iterator<Item = usize>) -> Vec<usize> {
        let mut sorted: Vec<(usize, usize)> = Vec::new();
        for key in indexes.map(|at| (self.root(at), at)) {
            // Most calls belong at the end, and a general sort would add to the download.
            sorted.insert(sorted.partition_point(|it| *it < key), key);
        }
        sorted.into_iter().map(|(_, at)| at).collect()
    }

    /// Returns the calls that a call made itself.
    pub fn callees(&self, index: usize) -> impl Iterator<Item = usize> {
        self.inside(index).filter(move |at| self[*at].depth == self[index].depth + 1)
    }

    /// Returns the calls that a call made, directly or not.
    pub fn inside(&self, index: usize) -> impl Iterator<Item = usize> {
        (index + 1..self.len()).take_while(move |at| self[*at].depth > self[index].depth)
    }

    /// Returns the calls that trees list, which are all but the lookups.
    pub fn listed(&self) -> impl DoubleEndedIterator<Item = usize> + Clone {
        (0..self.len()).filter(|at| !self[*at].details().is_lookup())
    }

    /// Returns the calls of the function with this name.
    pub fn named(&self, name: Name) -> impl DoubleEndedIterator<Item = usize> {
        self.spelled(name.as_str())
    }

    /// Works like [`named`](Self::named), for a name from a link or a script.
    pub fn spelled(&self, name: &str) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.len()).filter(move |at| call_name(&self[*at]) == name)
    }
}

/// The step that led to a position.
#[derive(Debug)]
pub struct StepCalls {
    pub position: usize,
    pub calls: Calls,
    /// The simulator before the step.
    pub before: Option<Lab>,
    /// The role that a node takes, if the step's headline tells that.
    new_role: Option<StateType>,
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
        let description = narration::describe_step(timeline.lab(), timeline.events(), Depth::Etcd);
        let new_role = description.subject.new_role;
        StepCalls { position: timeline.position(), calls, before, new_role }
    }

    /// Returns whether no function of the raft library ran.
    pub fn is_host_only(&self) -> bool {
        ranking::default_call(&self.calls).is_none()
    }

    /// Returns what the source pane shows unless the user chooses something else.
    pub fn default_subject(&self) -> Option<SourceTarget> {
        let calls = &self.calls;
        let of_host = || calls.named(function::readCommits).next().or(calls.listed().next());
        let told = self.new_role.and_then(|role| ranking::call_that_sets(calls, role));
        let call = told.or_else(|| ranking::default_call(calls)).or_else(of_host);
        call.map(SourceTarget::Call)
    }
}
