//! Replays earlier steps to recover their events and calls, which the timeline does not store.

use super::calls::Calls;
use cluster::event::Event;
use std::collections::BTreeMap;
use std::rc::Rc;
use timeline::Timeline;

/// The number of steps that are recorded at first. Causes are usually this close to their effects.
const FIRST_WINDOW: usize = 32;
/// The number of recorded steps above which they are discarded, so that a long walk needs little
/// memory.
const MAX_STEPS: usize = 2_000;

/// What happened in one step.
pub(crate) struct Step {
    pub events: Vec<Event>,
    pub calls: Calls,
}

/// The steps of a timeline, for a caller that walks backward.
pub(crate) struct Past<'a> {
    pub timeline: &'a Timeline,
    steps: BTreeMap<usize, Rc<Step>>,
    window: usize,
}

impl<'a> Past<'a> {
    pub(crate) fn new(timeline: &'a Timeline) -> Self {
        Past {
            timeline,
            steps: BTreeMap::new(),
            window: FIRST_WINDOW,
        }
    }

    /// Returns the step that led to `position`, which is from 1 to the timeline's length.
    pub(crate) fn step(&mut self, position: usize) -> Rc<Step> {
        if !self.steps.contains_key(&position) {
            self.record_until(position);
        }
        self.steps[&position].clone()
    }

    /// Returns the latest step up to `position` in which `find` finds something, with its result.
    pub(crate) fn find<T>(
        &mut self,
        position: usize,
        find: &mut dyn FnMut(&Step) -> Option<T>,
    ) -> Option<(usize, T)> {
        (1..=position)
            .rev()
            .find_map(|at| Some((at, find(&self.step(at))?)))
    }

    /// Records a window of steps that ends at `end`. It doubles while the walk has no gaps, because
    /// each window costs a replay from its checkpoint.
    fn record_until(&mut self, end: usize) {
        let is_walking = self.steps.contains_key(&(end + 1));
        self.window = if is_walking {
            (self.window * 2).min(MAX_STEPS)
        } else {
            FIRST_WINDOW
        };
        if self.steps.len() > MAX_STEPS {
            self.steps.clear();
        }
        let (start, mut lab) = self.timeline.replay_start(end - 1);
        let inputs = (start..end).filter_map(|at| self.timeline.inputs().get(at));
        for (position, input) in (start + 1..).zip(inputs) {
            if position + self.window > end {
                let (events, calls) = Calls::record(|| lab.apply(&input));
                self.steps.insert(position, Rc::new(Step { events, calls }));
            } else {
                lab.apply(&input);
            }
        }
    }
}
