//! Time travel: a laboratory, the inputs that led to its state, and checkpoints to return to.
//!
//! A position is the number of inputs applied since the start. A seek restores the nearest checkpoint at or before the
//! position and applies the inputs between; because a [`Lab`] is deterministic, `seek(t)` equals a run of the first `t`
//! inputs. Acting in the past starts a new line; the old future stays as a [`Branch`].
use crate::checkpoints::Checkpoints;
use crate::lab::Lab;
use crate::{Branch, Chronicle, Inputs, Kinds, Marks, StepMark, Stop};
use cluster::event::Event;
use cluster::input::{Input, Refusal};
use std::sync::Arc;

/// Maximum number of inputs of a run: an hour and a half of three nodes, which a page can open again in seconds.
pub const INPUT_LIMIT: usize = 1_000_000;

/// Maximum number of inputs other than [`Input::Next`]: what a script does in no time can fill the memory.
pub const ACTION_LIMIT: usize = 200_000;

/// Maximum number of new steps that [`Timeline::step_until`] makes after the recorded ones.
pub const SEARCH_LIMIT: usize = 2_000;

/// An idle cluster only exchanges heartbeats. One that arrives this long after the last event, in virtual time, counts
/// as an event itself, so that no step jumps far ahead: etcd's default heartbeat interval, ms.
const IDLE_MS: u64 = 100;

/// A run that can be stepped through in both directions.
#[derive(Clone, Debug)]
pub struct Timeline {
    /// The laboratory at `position`.
    lab: Lab,
    /// Inputs applied to reach `lab`.
    position: usize,
    /// Events of the step that led to `position`; empty at 0.
    events: Vec<Event>,
    /// The recorded inputs of the current line; input `i` leads from position `i` to `i + 1`.
    inputs: Inputs,
    /// One mark per position, `marks[0]` for the start; always one more than there are inputs.
    marks: Marks,
    checkpoints: Checkpoints,
    chronicle: Chronicle,
    /// The name of the current line.
    line: Arc<str>,
    /// Number of lines that were ever named.
    lines: usize,
    /// Alternative futures, oldest first; each leaves the current line at its `at`.
    branches: Vec<Branch>,
    /// Named positions of the current line, in order of naming.
    names: Vec<(Arc<str>, usize)>,
}

impl Timeline {
    /// A timeline that starts with `lab` at position 0.
    pub fn new(lab: Lab) -> Self {
        Self {
            position: 0,
            events: Vec::new(),
            inputs: Inputs::default(),
            marks: Marks::new(StepMark::origin(lab.now_ms())),
            checkpoints: Checkpoints::new(lab.clone()),
            chronicle: Chronicle::new(&lab),
            line: Arc::from("main"),
            lines: 1,
            branches: Vec::new(),
            names: Vec::new(),
            lab,
        }
    }

    /// The laboratory at the current position.
    pub fn lab(&self) -> &Lab {
        &self.lab
    }

    /// Number of applied inputs: 0 at the start, `len()` at the end of the record.
    pub fn position(&self) -> usize {
        self.position
    }

    /// Number of inputs recorded on the current line.
    pub fn len(&self) -> usize {
        self.inputs.len()
    }

    pub fn is_empty(&self) -> bool {
        self.inputs.is_empty()
    }

    /// Events of the step that led to the current position; empty at 0.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// The input that led to the current position; `None` at 0.
    pub fn last_input(&self) -> Option<Input> {
        self.inputs.get(self.position.checked_sub(1)?)
    }

    /// The mark of a position; for positions after the record, the last mark.
    pub fn mark_at(&self, position: usize) -> StepMark {
        self.marks.at(position)
    }

    /// The marks of all recorded positions: `marks().at(p)` belongs to position `p`, so there is one more than inputs.
    pub fn marks(&self) -> &Marks {
        &self.marks
    }

    /// Roles and messages over the whole recorded line.
    pub fn chronicle(&self) -> &Chronicle {
        &self.chronicle
    }

    /// The name of the current line: `main`, or `b1`, `b2`… for lines that were started by acting in the past.
    pub fn line(&self) -> &Arc<str> {
        &self.line
    }

    /// Alternative futures, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Named positions of the current line, in order of naming.
    pub fn names(&self) -> &[(Arc<str>, usize)] {
        &self.names
    }

    /// Names the current position; a name that is used again moves.
    pub fn name_position(&mut self, name: &str) {
        self.names.retain(|(other, _)| &**other != name);
        self.names.push((Arc::from(name), self.position));
    }

    pub fn named(&self, name: &str) -> Option<usize> {
        self.names
            .iter()
            .find(|(other, _)| &**other == name)
            .map(|(_, at)| *at)
    }

    /// The recorded inputs of the current line.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// A copy that is switched to another branch, as by [`switch`](Self::switch).
    pub fn on_branch(&self, branch: usize) -> Option<Self> {
        let mut other = self.clone();
        other.switch(branch).then_some(other)
    }

    /// Sets the number of steps between new checkpoints. A larger gap only makes seeking slower.
    pub fn set_checkpoint_gap(&mut self, steps: usize) {
        self.checkpoints.set_gap(steps);
    }

    /// Applies an input at the current position. In the past this forks: the old future becomes a branch, unless the
    /// input is the one that was recorded next.
    pub fn push(&mut self, input: Input) -> Result<(), Refusal> {
        self.lab.check(&input)?;
        if self.position < self.inputs.len() {
            if self.inputs.get(self.position).as_ref() == Some(&input) {
                self.replay_one();
                return Ok(());
            }
            self.fork();
        }
        let (count, limit) = match input {
            Input::Next => (self.position, INPUT_LIMIT),
            _ => (self.inputs.actions().len(), ACTION_LIMIT),
        };
        if count >= limit {
            return Err(Refusal::RunIsFull { limit });
        }
        self.record(input);
        Ok(())
    }

    /// Steps one input forward: the recorded one, else [`Input::Next`]. `false` when nothing is scheduled.
    pub fn step(&mut self) -> bool {
        if self.position < self.inputs.len() {
            self.replay_one();
            return true;
        }
        self.push(Input::Next).is_ok()
    }

    /// Steps one input back. `false` at the start.
    pub fn back(&mut self) -> bool {
        let Some(target) = self.position.checked_sub(1) else {
            return false;
        };
        self.seek(target);
        true
    }

    /// Goes to a position of the current line; past its end, to the end.
    pub fn seek(&mut self, position: usize) {
        let target = position.min(self.inputs.len());
        if target == self.position {
            return;
        }
        // The last input is always applied for its events, so the checkpoint has to be before the target.
        let (at, lab) = self.checkpoints.nearest(target.saturating_sub(1));
        if self.position >= target || self.position < at {
            (self.lab, self.position) = (lab.clone(), at);
            self.events.clear();
        }
        while self.position < target {
            self.replay_one();
        }
    }

    /// Goes to a position, as [`seek`](Self::seek) does. A script of etcd's or a trace is first played until that
    /// position is recorded.
    pub fn reach(&mut self, position: usize) {
        if !self.lab.is_open() {
            self.seek(self.len());
            while self.len() < position && self.step() {}
        }
        self.seek(position);
    }

    /// Steps forward to the next position that matches `stop`: first through the record, then through at most
    /// [`SEARCH_LIMIT`] new steps. `false` when there is none. The new steps are then discarded, unless nothing more is
    /// scheduled: then the timeline stays at the end.
    pub fn step_until(&mut self, stop: Stop) -> bool {
        let start = self.position;
        let recorded = (self.position + 1..self.marks.len()).find(|&p| stop.at(&self.marks.at(p)));
        if let Some(found) = recorded {
            self.seek(found);
            return true;
        }
        let end = self.inputs.len();
        self.seek(end);
        for _ in 0..SEARCH_LIMIT {
            if !self.step() {
                return false;
            }
            if stop.at(&self.marks.at(self.position)) {
                return true;
            }
        }
        self.seek(start);
        self.cut(end);
        false
    }

    /// Makes new steps after the recorded ones until the events of one match, at most [`SEARCH_LIMIT`]. `false` when
    /// none does; then nothing changes.
    pub fn search(&mut self, matches: impl Fn(&[Event]) -> bool) -> bool {
        let (start, end) = (self.position, self.inputs.len());
        self.seek(end);
        for _ in 0..SEARCH_LIMIT {
            if !self.step() {
                break;
            }
            if matches(&self.events) {
                return true;
            }
        }
        self.seek(start);
        self.cut(end);
        false
    }

    /// Sets the recorded future aside as a branch, so that the run continues by itself from here. `false` at the end of
    /// the record.
    pub fn part(&mut self) -> bool {
        let has_future = self.position < self.inputs.len();
        if has_future {
            self.fork();
        }
        has_future
    }

    /// Steps back to the previous position that matches `stop`, or else to the start. `false` at the start.
    pub fn back_until(&mut self, stop: Stop) -> bool {
        if self.position == 0 {
            return false;
        }
        let found = (1..self.position).rfind(|&p| stop.at(&self.marks.at(p)));
        self.seek(found.unwrap_or(0));
        true
    }

    /// Switches to a branch; the current future becomes a branch in turn. Goes to the last position that both lines
    /// share, or to where that branch was left if that is later. `false` when there is no such branch.
    pub fn switch(&mut self, branch: usize) -> bool {
        if branch >= self.branches.len() {
            return false;
        }
        let taken = self.branches.remove(branch);
        let left_at = self.position;
        self.seek(taken.at);
        self.set_aside(taken.at, left_at);
        self.line = taken.name.clone();
        for input in taken.inputs.iter() {
            self.record(input);
        }
        self.names.extend(taken.names);
        self.seek(taken.left_at.max(taken.at));
        true
    }

    /// Applies the next recorded input.
    fn replay_one(&mut self) {
        let input = self
            .inputs
            .get(self.position)
            .expect("the position is within the record");
        self.events = self.lab.apply(&input);
        self.position += 1;
    }

    /// Applies a new input at the end of the line.
    fn record(&mut self, input: Input) {
        assert_eq!(
            self.position,
            self.inputs.len(),
            "new inputs are appended to the line"
        );
        self.events = self.lab.apply(&input);
        self.position += 1;
        let previous = self.marks.at(self.position - 1).ordinal;
        let mut mark = StepMark::of(&input, &self.events, self.lab.now_ms(), previous);
        if mark.is_idle_heartbeat() && mark.at_ms - self.last_event_ms() >= IDLE_MS {
            mark.make_event();
        }
        self.marks.push(mark);
        self.chronicle.record(self.position, &self.events);
        self.inputs.push(input);
        self.checkpoints
            .extend(self.position, &self.events, &self.lab);
    }

    /// Virtual time of the last recorded step that is not quiet, ms.
    fn last_event_ms(&self) -> u64 {
        let is_event = |mark: &StepMark| !mark.kinds.contains(Kinds::QUIET);
        let last = self.marks.iter().rfind(is_event);
        last.map_or(0, |mark| mark.at_ms)
    }

    /// Sets the future aside and names a new line.
    fn fork(&mut self) {
        let at = self.position;
        self.set_aside(at, at);
        self.line = Arc::from(format!("b{}", self.lines));
        self.lines += 1;
    }

    /// Turns the line after `at` into a branch. Branches that fork off later get the part up to their fork, so that
    /// every branch leaves the current line at its `at`.
    fn set_aside(&mut self, at: usize, left_at: usize) {
        for branch in &mut self.branches {
            branch.fork_at(at, &self.inputs, &self.names);
        }
        let later = self.names.extract_if(.., |(_, position)| *position > at);
        let names = later.collect();
        let inputs = self.inputs.split_off(at);
        if !inputs.is_empty() {
            self.branches.push(Branch {
                name: self.line.clone(),
                at,
                left_at,
                names,
                inputs,
            });
        }
        self.cut(at);
    }

    /// Removes the record after `end`; the current position must not be after it.
    fn cut(&mut self, end: usize) {
        drop(self.inputs.split_off(end));
        self.marks.truncate(end + 1);
        self.checkpoints.truncate(end);
        self.chronicle.truncate(end);
    }
}
