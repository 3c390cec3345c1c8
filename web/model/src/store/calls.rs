//! The calls of the current step, and which of them is selected.
//!
//! Recording replays the step, so it happens only when a view asks for the calls, and only once per
//! position.

mod ranking;

use super::prefs::{StopAt, Tab};
use crate::action::Direction;
use crate::store::inspection::Inspector;
use crate::store::{Playback, RunState};
pub use inspector::text::name as call_name;
use raft_core::NodeId;
use raft_core::calls::{self, Call};
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;
use timeline::Stop;

/// The maximum number of earlier steps whose calls are listed.
const MAX_EARLIER_STEPS: usize = 16;
/// The maximum number of steps between the current step and a listed one.
const MAX_EARLIER_DISTANCE: usize = 1_000;
/// The maximum number of consecutive steps without calls that moving to another call skips.
const MAX_SKIPPED_STEPS: usize = 50;

/// A way to choose a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallChoice {
    /// Seeks to `position` and selects the call with this index.
    At { position: usize, index: usize },
    /// The next or the previous call, which can be in another step.
    Adjacent(Direction),
}

/// The calls of the step that led to a position.
#[derive(Debug)]
pub struct StepCalls {
    pub position: usize,
    /// The calls in order of entry.
    pub calls: Vec<Call>,
}

/// One call among the calls of a step.
#[derive(Clone, Debug)]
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

    /// Returns the calls that enclose this one, innermost first.
    pub(crate) fn callers(&self) -> impl Iterator<Item = &Call> {
        let mut depth = self.call().depth;
        let before = self.step.calls[..self.index].iter().rev();
        before.filter(move |call| {
            let encloses = call.depth < depth;
            depth = depth.min(call.depth);
            encloses
        })
    }
}

/// The recorded calls of a run, and the selection among them.
#[derive(Debug, Default)]
pub struct CallsState {
    /// The latest recording. It stays on screen during playback.
    latest: RefCell<Option<Rc<StepCalls>>>,
    /// Whether `latest` was recorded after the last move in the timeline.
    is_current: Cell<bool>,
    earlier: OnceCell<Vec<StepCalls>>,
    /// The index of the chosen call in the current step.
    chosen: Option<usize>,
}

impl CallsState {
    /// Discards everything that belongs to the previous position.
    pub(super) fn invalidate(&mut self) {
        self.is_current.set(false);
        self.earlier.take();
        self.chosen = None;
    }
}

impl RunState {
    /// Returns the calls of the current step.
    pub(crate) fn step_calls(&self) -> Rc<StepCalls> {
        let (state, position) = (&self.calls, self.position());
        let is_current = state.is_current.replace(true);
        let mut latest = state.latest.borrow_mut();
        latest.take_if(|step| !is_current || step.position != position);
        let record = || {
            let calls = self.timeline.calls();
            Rc::new(StepCalls { position, calls })
        };
        latest.get_or_insert_with(record).clone()
    }

    /// Returns the latest steps with calls before the current one, oldest first. A click on Step
    /// usually passes several of them.
    pub(crate) fn earlier_calls(&self, stop: StopAt) -> &[StepCalls] {
        self.calls.earlier.get_or_init(|| {
            let (timeline, now) = (&self.timeline, self.position());
            let is_stop = |at: &usize| call_stop(stop).matches(&timeline.summary_at(*at));
            let candidates = (now.saturating_sub(MAX_EARLIER_DISTANCE).max(1)..now).rev();
            let positions = Vec::from_iter(candidates.filter(is_stop).take(MAX_EARLIER_STEPS));
            let mut copy = timeline.clone();
            let record = |position: usize| {
                copy.seek(position - 1);
                let (_, calls) = calls::record(|| copy.step());
                (!calls.is_empty()).then_some(StepCalls { position, calls })
            };
            positions.into_iter().rev().filter_map(record).collect()
        })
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
        if self.is_between_stops() {
            return run.calls.latest.borrow().clone();
        }
        Some(run.step_calls())
    }

    /// Returns the selected call among the [shown](Self::shown_calls) ones, if there are any.
    pub(crate) fn selected_call(&self, run: &RunState) -> Option<SelectedCall> {
        let step = self.shown_calls(run)?;
        let chosen = run.calls.chosen.filter(|at| *at < step.calls.len());
        Some(SelectedCall {
            index: chosen.or_else(|| ranking::default_call(&step.calls))?,
            is_chosen: chosen.is_some(),
            step,
        })
    }
}

impl Inspector<'_> {
    /// Opens the Calls tab and selects the call with this index in the current step.
    pub(crate) fn select_call(&mut self, index: usize) {
        self.player.run.calls.chosen = Some(index);
        self.prefs.tab = Tab::Calls;
    }

    /// Opens the Calls tab and selects a call of the current step by its name. `occurrence` counts
    /// from 0 among the calls on `node`, or on any node. Returns whether there is such a call.
    pub(crate) fn select_named_call(
        &mut self,
        name: &str,
        node: Option<NodeId>,
        occurrence: usize,
    ) -> bool {
        let step = self.player.run.step_calls();
        let is_match = |(_, call): &(usize, &Call)| {
            call_name(call) == name && node.is_none_or(|node| node == call.node)
        };
        let found = step
            .calls
            .iter()
            .enumerate()
            .filter(is_match)
            .nth(occurrence);
        found.map(|(index, _)| self.select_call(index)).is_some()
    }

    pub(super) fn choose_call(&mut self, choice: CallChoice) {
        self.player.playback.pause();
        match choice {
            CallChoice::At { position, index } => {
                if position != self.player.run.position() {
                    self.player.seek(position);
                }
                self.select_call(index);
            }
            CallChoice::Adjacent(direction) => self.select_adjacent_call(direction),
        }
    }

    /// Selects the next or the previous call. At the end of a step, moves on to the nearest step
    /// that has calls.
    fn select_adjacent_call(&mut self, direction: Direction) {
        let within_step = self
            .player
            .playback
            .selected_call(self.player.run)
            .and_then(|selected| match direction {
                Direction::Next => {
                    Some(selected.index + 1).filter(|at| *at < selected.step.calls.len())
                }
                Direction::Previous => selected.index.checked_sub(1),
            });
        if let Some(index) = within_step {
            return self.select_call(index);
        }
        if self.player.run.lab().recording().is_some() {
            return;
        }
        for _ in 0..MAX_SKIPPED_STEPS {
            let (before, stop) = (self.player.run.position(), call_stop(self.player.stop));
            if direction == Direction::Next {
                self.player.start_clock();
                self.player.step_forward(stop);
            } else {
                self.player.step_back(stop);
            }
            if self.player.run.position() == before {
                break;
            }
            if let Some(last) = self.player.run.step_calls().calls.len().checked_sub(1) {
                return self.select_call(if direction == Direction::Next {
                    0
                } else {
                    last
                });
            }
        }
    }
}

/// Returns the steps whose calls are visited. Ticks and heartbeats that change nothing are skipped,
/// unless the step size stops at them.
fn call_stop(step_size: StopAt) -> Stop {
    match step_size {
        StopAt::Input | StopAt::Message | StopAt::Stage => Stop::Input,
        StopAt::Headline | StopAt::Event | StopAt::Command => Stop::Event,
    }
}
