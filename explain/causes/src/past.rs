//! Replays the steps of a run to recover their events and calls, which the timeline does not store.

use super::calls::Calls;
use cluster::event::Event;
use cluster::input::{Input, MessageId};
use litemap::LiteMap;
use raft_core::NodeId;
use std::ops::Range;
use std::rc::Rc;
use timeline::lab::Lab;
use timeline::{Flight, Timeline, Variable};

/// The number of steps that are recorded at first. Causes are usually this close to their effects.
const FIRST_WINDOW: usize = 8;
const MAX_WINDOW: usize = 64;
/// The number of recorded steps above which they are discarded, so that a long walk needs little
/// memory.
const MAX_STEPS: usize = 2_000;
/// The distance between the states that a replay keeps. Steps can only be replayed forward, so a
/// walk backward would otherwise start from a checkpoint again and again.
pub(super) const STATE_GAP: usize = 16;
/// The number of kept states above which they are discarded.
const MAX_STATES: usize = 128;

/// What happened in one step.
pub struct Step {
    pub events: Vec<Event>,
    pub calls: Calls,
}

/// A copy of a timeline, for a caller that walks backward.
pub struct Past {
    timeline: Timeline,
    steps: LiteMap<usize, Rc<Step>>,
    states: LiteMap<usize, Lab>,
    window: usize,
}

impl Past {
    pub fn new(timeline: &Timeline) -> Self {
        let mut past = Past {
            timeline: timeline.clone(),
            steps: LiteMap::new(),
            states: LiteMap::new(),
            window: FIRST_WINDOW,
        };
        past.states.insert(timeline.position(), timeline.lab().clone());
        past
    }

    pub(crate) fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Returns the step that led to `position`, which is from 1 to the timeline's length.
    pub(crate) fn step(&mut self, position: usize) -> Rc<Step> {
        if !self.steps.contains_key(&position) {
            self.record_until(position);
        }
        self.steps[&position].clone()
    }

    /// Returns the simulator at `position`.
    pub(crate) fn lab(&mut self, position: usize) -> Lab {
        let (checkpoint, lab) = self.timeline.checkpoint(position);
        let kept = self.states.iter().rfind(|(at, _)| (checkpoint..=position).contains(at));
        let (start, lab) = kept.map_or((checkpoint, lab), |(at, lab)| (*at, lab));
        let mut lab = lab.clone();
        if self.states.len() > MAX_STATES {
            self.states.clear();
        }
        for (at, input) in inputs(&self.timeline, start + 1..position + 1) {
            lab.apply(&input);
            if at.is_multiple_of(STATE_GAP) {
                self.states.insert(at, lab.clone());
            }
        }
        lab
    }

    /// Replays the ascending `positions` without recording calls. At each of them, `visit` gets the
    /// simulator and the events that led there.
    pub fn visit(&mut self, positions: &[usize], visit: &mut dyn FnMut(usize, &Lab, &[Event])) {
        let Some((first, last)) = positions.first().zip(positions.last()) else {
            return;
        };
        let mut lab = self.lab(first - 1);
        for (position, input) in self.inputs(*first..last + 1) {
            let events = lab.apply(&input);
            if positions.binary_search(&position).is_ok() {
                visit(position, &lab, &events);
            }
        }
    }

    /// Returns each of `positions` with the input that leads to it, as far as they are recorded.
    pub(crate) fn inputs(&self, positions: Range<usize>) -> impl Iterator<Item = (usize, Input)> {
        inputs(&self.timeline, positions)
    }

    /// Returns the latest step up to `position` in which `find` finds something, with its result.
    pub fn find<T>(
        &mut self,
        position: usize,
        find: &mut dyn FnMut(&Step) -> Option<T>,
    ) -> Option<(usize, T)> {
        (1..=position).rev().find_map(|at| Some((at, find(&self.step(at))?)))
    }

    /// Returns the positions at which a variable can have changed. They ascend, and can repeat.
    pub(crate) fn possible_changes(
        &self,
        node: NodeId,
        variable: Variable,
        positions: Range<usize>,
    ) -> Box<dyn DoubleEndedIterator<Item = usize> + '_> {
        // An etcd test script and a trace have too few events to rule any step out.
        if !self.timeline.lab().is_interactive() {
            return Box::new(positions);
        }
        Box::new(self.timeline.chronicle().possible_changes(node, variable, positions))
    }

    /// Iterates over the messages that were sent up to `position`, the latest first.
    pub(crate) fn flights_until(&self, position: usize) -> impl Iterator<Item = Flight> {
        let flights = self.timeline.chronicle().flights();
        let count = flights.partition_point(|flight| flight.sent <= position);
        flights.range(0..count).rev()
    }

    /// Returns the message with this ID, if it was sent up to `position`.
    pub(crate) fn flight(&self, id: MessageId, position: usize) -> Option<Flight> {
        self.flights_until(position).find(|flight| flight.id == id)
    }

    /// Runs the copy on past its last step, as stepping forward would. Returns `false` if nothing
    /// more happens.
    pub(crate) fn extend(&mut self, steps: usize, has_user_input: bool) -> bool {
        let (end, timeline) = (self.timeline.len(), &mut self.timeline);
        timeline.seek(end);
        if has_user_input && timeline.lab().config().is_some_and(|config| !config.clock) {
            let _ = timeline.push(Input::SetClock { on: true });
        }
        while timeline.len() < end + steps && timeline.step() {}
        timeline.len() > end
    }

    /// Records a window of steps that ends at `end`. It doubles while the walk has no gaps, because
    /// each window also costs a replay up to its start.
    fn record_until(&mut self, end: usize) {
        let is_walking = self.steps.contains_key(&(end + 1));
        self.window = if is_walking { (self.window * 2).min(MAX_WINDOW) } else { FIRST_WINDOW };
        if self.steps.len() > MAX_STEPS {
            self.steps.clear();
        }
        let start = end.saturating_sub(self.window);
        let mut lab = self.lab(start);
        for (position, input) in inputs(&self.timeline, start + 1..end + 1) {
            let (events, calls) = Calls::record(|| lab.apply(&input));
            self.steps.insert(position, Rc::new(Step { events, calls }));
        }
    }
}

fn inputs(timeline: &Timeline, positions: Range<usize>) -> impl Iterator<Item = (usize, Input)> {
    positions.map_while(|position| Some((position, timeline.inputs().get(position - 1)?)))
}
