//! The calls of the current step, and which of them is selected.
//!
//! Recording replays the step, so it happens only when a view asks for the calls, and only once per
//! position.

mod changes;
mod channel;
mod cursor;
mod ranking;
mod text;

pub use changes::{Change, main_change};
pub use channel::Channel;
pub use cursor::{Cursor, Stride};
pub use inspector::text::name as call_name;
pub(crate) use ranking::is_dispatcher;
pub use text::FunctionText;

use super::playback::Playback;
use super::run::RunState;
use super::search::Search;
use inspector::catalogue::{self, Group};
use raft_core::calls::{self, Call};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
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

pub(crate) fn port_of(stand_in: &str) -> Option<&'static str> {
    let mut pairs = PORTED_STAND_INS.into_iter();
    pairs.find_map(|(name, port)| (name == stand_in).then_some(port))
}

pub(crate) fn stand_in_for(port: &str) -> Option<&'static str> {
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
    pub(crate) fn record<T>(work: impl FnOnce() -> T) -> (T, Self) {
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
    pub(crate) fn named(&self, name: &str) -> impl DoubleEndedIterator<Item = usize> {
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
    fn record(timeline: &Timeline) -> Self {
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

/// One call among the calls of a step.
#[derive(Clone)]
pub struct SelectedCall {
    pub step: Rc<StepCalls>,
    pub index: usize,
    /// Whether the user, a link or a lesson chose the call. Otherwise it is the step's default.
    pub is_chosen: bool,
}

impl SelectedCall {
    pub fn call(&self) -> &Call {
        &self.step.calls[self.index]
    }
}

/// The recorded calls of a run, and the selection among them.
#[derive(Default)]
pub struct CallsState {
    /// The latest recording. It stays on screen during playback.
    latest: RefCell<Option<Rc<StepCalls>>>,
    /// Whether `latest` was recorded after the last move in the timeline.
    is_current: Cell<bool>,
    pub(super) chosen: Option<Subject>,
    /// The open search, whose hits are ordered around the current position.
    pub search: Option<Search>,
}

impl CallsState {
    /// Discards everything that belongs to the previous position.
    pub(super) fn invalidate(&mut self) {
        self.is_current.set(false);
        self.chosen = None;
        self.search = None;
    }
}

impl RunState {
    /// Returns the calls of the current step.
    pub fn step_calls(&self) -> Rc<StepCalls> {
        let (state, position) = (&self.calls, self.position());
        let is_current = state.is_current.replace(true);
        let mut latest = state.latest.borrow_mut();
        latest.take_if(|step| !is_current || step.position != position);
        let record = || Rc::new(StepCalls::record(&self.timeline));
        latest.get_or_insert_with(record).clone()
    }
}

impl Playback {
    /// Returns whether steps are passing too quickly for their calls to be read.
    pub(crate) fn is_between_stops(&self) -> bool {
        self.playing && !self.is_holding()
    }

    /// Returns the calls to show. Between two stops of playback, these are the calls of the last
    /// stop, if they were recorded.
    pub(crate) fn shown_calls(&self, run: &RunState) -> Option<Rc<StepCalls>> {
        if self.is_between_stops() || self.is_playing_freely(run) {
            return run.calls.latest.borrow().clone();
        }
        Some(run.step_calls())
    }

    /// Returns what is selected among the [shown](Self::shown_calls) calls.
    pub(crate) fn subject(&self, run: &RunState) -> Option<Subject> {
        let default = || self.shown_calls(run)?.default_subject();
        run.calls.chosen.or_else(default)
    }

    /// Returns the selected call, if the [subject](Self::subject) is a call.
    pub(crate) fn selected_call(&self, run: &RunState) -> Option<SelectedCall> {
        let index = match self.subject(run)? {
            Subject::Call(index) | Subject::Line(Cursor { call: index, .. }) => index,
            Subject::Root(_) | Subject::Function(_) => return None,
        };
        Some(SelectedCall {
            step: self.shown_calls(run)?,
            index,
            is_chosen: run.calls.chosen.is_some(),
        })
    }
}
