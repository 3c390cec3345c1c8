//! The calls of the current step, and which of them is selected.
//!
//! Recording replays the step, so it happens only when a view asks for the calls, and only once per
//! position.

use crate::store::run::RunState;
use crate::store::run::playback::Playback;
use causes::calls::{Cursor, SourceTarget, StepCalls, call_name};
use causes::follow::{Journey, Target};
use causes::search::Search;
use raft_core::calls::Call;
use script::CallSelector;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// One call among the calls of a step.
#[derive(Clone)]
pub(crate) struct SelectedCall {
    pub step: Rc<StepCalls>,
    pub index: usize,
    /// Whether the user, a link or a lesson chose the call. Otherwise it is the step's default.
    pub is_chosen: bool,
}

impl SelectedCall {
    pub(crate) fn call(&self) -> &Call {
        &self.step.calls[self.index]
    }
}

/// The state of Follow: its target and its current stop. Follow ends when anything else moves the
/// run to another step.
pub(crate) struct Following {
    pub target: Target,
    pub journey: Journey,
    /// The index of the last stop that was shown.
    pub at: usize,
    /// The call or line that this stop selected in the source view.
    pub(in crate::store) subject: Option<SourceTarget>,
}

/// The recorded calls of a run, and the selection among them.
#[derive(Default)]
pub struct CallsState {
    /// The latest recording. It stays on screen during playback.
    latest: RefCell<Option<Rc<StepCalls>>>,
    /// Whether `latest` was recorded after the last move in the timeline.
    is_current: Cell<bool>,
    pub(in crate::store) chosen: Option<SourceTarget>,
    /// The open search, whose hits are ordered around the current position.
    pub search: Option<Search>,
    pub(in crate::store) following: Option<Following>,
    /// A position, and what Follow offers there. Finding that out replays steps.
    offered: RefCell<Option<(usize, Option<Target>)>>,
}

impl CallsState {
    /// Discards everything that belongs to the previous position.
    pub(crate) fn invalidate(&mut self) {
        self.is_current.set(false);
        self.chosen = None;
        self.search = None;
        self.following = None;
        self.offered.take();
    }

    /// Returns what Follow offers at `position`, and calls `find` only if that is not known.
    pub(in crate::store) fn offered_at(
        &self,
        position: usize,
        find: impl FnOnce() -> Option<Target>,
    ) -> Option<Target> {
        let mut offered = self.offered.borrow_mut();
        offered.take_if(|(known_at, _)| *known_at != position);
        offered.get_or_insert_with(|| (position, find())).1.clone()
    }
}

impl RunState {
    /// Returns the calls of the current step.
    pub(crate) fn step_calls(&self) -> Rc<StepCalls> {
        let (state, position) = (&self.panels.calls, self.position());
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
        self.is_playing() && !self.is_holding()
    }

    /// Returns the calls to show. Between two stops of playback, these are the calls of the last
    /// stop, if they were recorded.
    pub(crate) fn shown_calls(&self, run: &RunState) -> Option<Rc<StepCalls>> {
        if self.is_between_stops() || self.is_playing_freely(run) {
            return run.panels.calls.latest.borrow().clone();
        }
        Some(run.step_calls())
    }

    /// Returns the selected call, line or function. If none was chosen, returns the default among
    /// the [shown](Self::shown_calls) calls.
    pub(crate) fn subject(&self, run: &RunState) -> Option<SourceTarget> {
        let default = || self.shown_calls(run)?.default_subject();
        run.panels.calls.chosen.or_else(default)
    }

    /// Returns the selected call, if the [subject](Self::subject) is a call.
    pub(crate) fn selected_call(&self, run: &RunState) -> Option<SelectedCall> {
        let index = match self.subject(run)? {
            SourceTarget::Call(index) | SourceTarget::Line(Cursor { call: index, .. }) => index,
            SourceTarget::Function(_) => return None,
        };
        Some(SelectedCall {
            step: self.shown_calls(run)?,
            index,
            is_chosen: run.panels.calls.chosen.is_some(),
        })
    }

    /// Like [`selected_call`](Self::selected_call), but returns `None` during playback, when the
    /// screen is about steps.
    pub(crate) fn call_at_rest(&self, run: &RunState) -> Option<SelectedCall> {
        if self.is_playing() { None } else { self.selected_call(run) }
    }

    /// Returns the cursor's line within its function, where the line of `fn` is 1. Returns `None`
    /// if the selected call opens at that line anyway.
    pub(in crate::store) fn moved_cursor_line(&self, run: &RunState) -> Option<u32> {
        let SourceTarget::Line(cursor) = self.subject(run)? else {
            return None;
        };
        let calls = &self.shown_calls(run)?.calls;
        let [line, opening] = [cursor, calls.opening(cursor.call)].map(|it| calls.stop_at(it).line);
        (line != opening).then(|| line + 1 - calls[cursor.call].function.first_line)
    }

    pub(in crate::store) fn call_selector(&self, run: &RunState) -> Option<CallSelector> {
        let selected = self.selected_call(run)?;
        let function = call_name(selected.call());
        let before = selected.step.calls[..selected.index].iter();
        Some(CallSelector {
            function: function.to_owned(),
            occurrence: before.filter(|call| call_name(call) == function).count(),
        })
    }
}
