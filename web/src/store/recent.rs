//! The events of the last few steps, newest last. The simulator keeps only those of the current step.
use cluster::event::Event;
use std::collections::VecDeque;

const MAX_STEPS: usize = 24;

#[derive(Clone, Debug, PartialEq)]
pub struct RecentStep {
    /// The position after it.
    pub position: usize,
    /// Virtual time after it.
    pub at_ms: u64,
    pub events: Vec<Event>,
}

/// Positions increase.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recent {
    steps: VecDeque<RecentStep>,
}

impl Recent {
    /// Oldest first; the last one led to the current position.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = &RecentStep> {
        self.steps.iter()
    }

    /// Adds a step and drops those after it, which time going back or a fork made invalid.
    pub fn push(&mut self, position: usize, at_ms: u64, events: &[Event]) {
        self.steps.retain(|step| step.position < position);
        self.steps.push_back(RecentStep {
            position,
            at_ms,
            events: events.to_vec(),
        });
        if self.steps.len() > MAX_STEPS {
            self.steps.pop_front();
        }
    }
}
