//! The traced calls of a step, and the search for a step that calls a function.
//!
//! Calls are not stored. The simulator is deterministic, so replaying a step on a copy while
//! recording gives the calls that the step made.
use crate::lab::Lab;
use crate::{Direction, INPUT_LIMIT, SEARCH_LIMIT, Timeline};
use cluster::input::Input;
use raft_core::calls::{self, Call};

/// The call that [`Timeline::find_call`] searches for.
#[derive(Clone, Copy)]
struct Target<'a> {
    name: &'a str,
    /// Tests a call, given the calls of its step up to and including it.
    accepts: &'a dyn Fn(&[Call]) -> bool,
}

impl Target<'_> {
    /// Applies `input`, and returns the index of the first matching call that it makes.
    fn find_in_step(self, lab: &mut Lab, input: &Input) -> Option<usize> {
        let (_, calls) = calls::record_with_lookups(|| lab.apply(input));
        let is_target =
            |at: &usize| calls[*at].name().as_str() == self.name && (self.accepts)(&calls[..=*at]);
        // The index refers to `Timeline::calls`, where the call before a lookup stands for it.
        let until_target = &calls[..=(0..calls.len()).find(is_target)?];
        let listed = until_target.iter().filter(|it| !it.details().is_lookup());
        listed.count().checked_sub(1)
    }
}

/// A step that makes the target call.
struct Found {
    /// The position that the step leads to.
    position: usize,
    /// The index of the call among the step's calls.
    call: usize,
}

fn record_step(lab: &mut Lab, input: &Input) -> Vec<Call> {
    calls::record(|| lab.apply(input)).1
}

impl Timeline {
    /// Returns the calls of the step that led to the current position, in order of entry. There are
    /// none at position 0 or in a trace. This replays the steps since the nearest checkpoint, so it
    /// costs as much as a seek.
    pub fn calls(&self) -> Vec<Call> {
        if self.lab().recording().is_some() {
            return Vec::new();
        }
        match (self.previous_lab(), self.last_input()) {
            (Some(mut lab), Some(input)) => record_step(&mut lab, &input),
            _ => Vec::new(),
        }
    }

    /// Seeks to the next or previous step that calls a function, and returns the index of the first
    /// such call in [`calls`](Self::calls). `name` is its name in etcd or, for a part of an etcd
    /// function, in Rust. `accepts` gets the calls of the step up to and including that one.
    ///
    /// At most `limit` steps are searched, of which at most [`SEARCH_LIMIT`] are new steps after
    /// the recorded ones. Returns `None` and changes nothing if none of them makes the call.
    pub fn find_call(
        &mut self,
        name: &str,
        accepts: &dyn Fn(&[Call]) -> bool,
        direction: Direction,
        limit: usize,
    ) -> Option<usize> {
        if self.lab().recording().is_some() {
            return None;
        }
        let target = Target { name, accepts };
        let found = match direction {
            Direction::Next => self.find_later_call(target, limit),
            Direction::Previous => self.find_earlier_call(target, limit),
        }?;
        self.seek(found.position);
        while self.position() < found.position && self.step() {}
        Some(found.call)
    }

    /// Searches the next `limit` steps on a copy of the simulator.
    fn find_later_call(&self, target: Target, limit: usize) -> Option<Found> {
        let last_new = (self.len() + SEARCH_LIMIT).min(INPUT_LIMIT).max(self.len());
        let end = self.position().saturating_add(limit).min(last_new);
        let mut lab = self.lab().clone();
        for before in self.position()..end {
            let input = self.inputs().get(before).unwrap_or(Input::Next);
            lab.check(&input).ok()?;
            if let Some(call) = target.find_in_step(&mut lab, &input) {
                let position = before + 1;
                return Some(Found { position, call });
            }
        }
        None
    }

    /// Searches the `limit` steps before the current one. Steps can only be replayed forwards, so
    /// this takes the intervals between checkpoints from the latest to the earliest, and replays
    /// each once.
    fn find_earlier_call(&self, target: Target, limit: usize) -> Option<Found> {
        let mut end = self.position().checked_sub(1)?;
        let start = end.saturating_sub(limit);
        while end > start {
            let (checkpoint, lab) = self.checkpoint(end - 1);
            let (mut lab, mut latest) = (lab.clone(), None);
            for before in checkpoint..end {
                let input = self.inputs().get(before)?;
                if before < start {
                    lab.apply(&input);
                } else if let Some(call) = target.find_in_step(&mut lab, &input) {
                    let position = before + 1;
                    latest = Some(Found { position, call });
                }
            }
            if latest.is_some() {
                return latest;
            }
            end = checkpoint;
        }
        None
    }
}
