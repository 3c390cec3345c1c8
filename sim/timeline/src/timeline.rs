//! A simulator, the inputs that led to its state, and the checkpoints for seeking.
//!
//! A position is the number of inputs applied since the start. A seek restores the nearest
//! checkpoint at or before the target and replays the inputs in between. Because a [`Lab`] is
//! deterministic, `seek(t)` gives the same state as running the first `t` inputs. A new input at an
//! earlier position starts a new branch, and the inputs that followed are kept as a [`Branch`].
use crate::checkpoints::Checkpoints;
use crate::journal::Journal;
use crate::lab::Lab;
use crate::step_summaries::partition_point;
use crate::{Branch, Chronicle, EventKinds, Inputs, StepSummaries, StepSummary, Stop};
use cluster::event::Event;
use cluster::input::{Input, InputError};
use imbl::Vector;
use std::sync::Arc;

/// The maximum number of inputs in a run. That is an hour and a half of a three-node cluster, which
/// the web app can reopen in seconds.
pub const INPUT_LIMIT: usize = 1_000_000;

/// The maximum number of inputs other than [`Input::Next`]. Without it, a script could fill the
/// memory while no virtual time passes.
pub const ACTION_LIMIT: usize = cluster::input::ACTION_LIMIT;

/// The maximum number of new steps that a forward search runs after the recorded ones.
pub const SEARCH_LIMIT: usize = 2_000;

/// A heartbeat that arrives this many virtual milliseconds after the last step that was not quiet
/// is not quiet either. An idle cluster only exchanges heartbeats, so stepping would otherwise jump
/// far ahead. The value is etcd's default heartbeat interval.
const IDLE_MS: u64 = 100;

/// A run that can be stepped through in both directions.
#[derive(Clone, Debug)]
pub struct Timeline {
    /// The simulator's state at `position`.
    lab: Lab,
    /// The number of inputs applied to reach `lab`.
    position: usize,
    /// The events of the step that led to `position`. The list is empty at position 0.
    events: Vec<Event>,
    /// The recorded inputs of the current branch. Input `i` leads from position `i` to `i + 1`.
    inputs: Inputs,
    /// The indexes of the actions that were applied while a scheduled step was due, in order.
    overtaking: Vector<usize>,
    /// One summary per position, starting at 0, so there is one more summary than there are inputs.
    summaries: StepSummaries,
    /// The virtual time of the last recorded step that is not quiet, or 0 if there is none.
    last_non_quiet_ms: u64,
    checkpoints: Checkpoints,
    chronicle: Chronicle,
    journal: Journal,
    /// The name of the current branch.
    branch_name: Arc<str>,
    /// The number of branches created so far, including `main`. It numbers the next branch.
    branch_count: usize,
    /// The other branches, oldest first. Each forks off the current branch at its `at`.
    branches: Vec<Branch>,
    /// The named positions of the current branch, in the order in which they were named.
    names: Vec<(Arc<str>, usize)>,
}

impl Timeline {
    /// Creates a timeline that starts with `lab` at position 0.
    pub fn new(lab: Lab) -> Self {
        let mut timeline = Self {
            position: 0,
            last_non_quiet_ms: 0,
            events: Vec::new(),
            inputs: Inputs::default(),
            overtaking: Vector::new(),
            summaries: StepSummaries::new(StepSummary::origin(lab.now_ms())),
            checkpoints: Checkpoints::new(lab.clone()),
            chronicle: Chronicle::new(&lab),
            journal: Journal::default(),
            branch_name: Arc::from("main"),
            branch_count: 1,
            branches: Vec::new(),
            names: Vec::new(),
            lab,
        };
        timeline.find_last_non_quiet();
        timeline
    }

    /// Returns the simulator at the current position.
    pub fn lab(&self) -> &Lab {
        &self.lab
    }

    /// Returns the simulator at position 0.
    pub fn origin(&self) -> &Lab {
        self.checkpoints.nearest(0).1
    }

    /// Returns the simulator as it was before the last step, or `None` at position 0. This replays
    /// the steps since the nearest checkpoint, so it costs as much as a seek.
    pub fn previous_lab(&self) -> Option<Lab> {
        let target = self.position.checked_sub(1)?;
        let (at, lab) = self.checkpoints.nearest(target);
        let mut lab = lab.clone();
        for position in at..target {
            lab.apply(&self.inputs.get(position)?);
        }
        Some(lab)
    }

    /// Returns the position and the state of the latest checkpoint at or before `position`.
    pub fn checkpoint(&self, position: usize) -> (usize, &Lab) {
        self.checkpoints.nearest(position)
    }

    /// Returns the number of applied inputs, from 0 at the start to [`len`](Self::len) at the end.
    pub fn position(&self) -> usize {
        self.position
    }

    /// Returns the number of inputs recorded on the current branch.
    pub fn len(&self) -> usize {
        self.inputs.len()
    }

    /// Returns whether the current branch has no recorded inputs.
    pub fn is_empty(&self) -> bool {
        self.inputs.is_empty()
    }

    /// Returns the events of the step that led to the current position, or none at the start.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Returns the input that led to the current position, or `None` at position 0.
    pub fn last_input(&self) -> Option<Input> {
        self.inputs.get(self.position.checked_sub(1)?)
    }

    /// Returns the summary of the step that led to `position`, or the last summary if `position` is
    /// past the end.
    pub fn summary_at(&self, position: usize) -> StepSummary {
        self.summaries.at(position)
    }

    /// Returns the summaries of all recorded positions, indexed by position.
    pub fn summaries(&self) -> &StepSummaries {
        &self.summaries
    }

    /// Returns the node roles, messages and client requests of the whole current branch.
    pub fn chronicle(&self) -> &Chronicle {
        &self.chronicle
    }

    /// Returns the elections, commits, reads and log repairs of the whole current branch.
    pub fn journal(&self) -> &Journal {
        &self.journal
    }

    /// Returns the name of the current branch: `main`, or `b1`, `b2` and so on for branches that
    /// were forked later.
    pub fn branch_name(&self) -> &Arc<str> {
        &self.branch_name
    }

    /// Returns the branches other than the current one, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the named positions of the current branch, in the order in which they were named.
    pub fn names(&self) -> &[(Arc<str>, usize)] {
        &self.names
    }

    /// Names the current position. If the name is already in use, it moves here.
    pub fn name_position(&mut self, name: &str) {
        self.names.retain(|(other, _)| &**other != name);
        self.names.push((Arc::from(name), self.position));
    }

    /// Returns the position with this name on the current branch.
    pub fn named(&self, name: &str) -> Option<usize> {
        self.names.iter().find(|(other, _)| &**other == name).map(|(_, at)| *at)
    }

    /// Returns the recorded inputs of the current branch.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// Returns whether a scheduled step was due at `position` without any time passing. This seeks
    /// there, unless an action follows the position.
    pub fn was_step_due(&mut self, position: usize) -> bool {
        if self.inputs.get(position).is_some_and(|input| input != Input::Next) {
            let found = partition_point(&self.overtaking, |at| *at < position);
            return self.overtaking.get(found) == Some(&position);
        }
        self.seek(position);
        self.is_step_due()
    }

    /// Returns a copy of the timeline that is [switched](Self::switch) to the branch with this
    /// index, or `None` if there is no such branch.
    pub fn on_branch(&self, branch: usize) -> Option<Self> {
        let mut other = self.clone();
        other.switch(branch).then_some(other)
    }

    /// Sets the number of steps between new checkpoints. A larger gap only makes seeking slower.
    pub fn set_checkpoint_gap(&mut self, steps: usize) {
        self.checkpoints.set_gap(steps);
    }

    /// Applies an input at the current position.
    ///
    /// Before the end of the recorded run, this starts a new branch unless the input equals the one
    /// that was recorded next.
    ///
    /// # Errors
    /// Fails if the simulator rejects the input, or if the run has reached [`INPUT_LIMIT`] or
    /// [`ACTION_LIMIT`]. The timeline is then unchanged.
    pub fn push(&mut self, input: Input) -> Result<(), InputError> {
        self.lab.check(&input)?;
        if self.inputs.get(self.position).as_ref() == Some(&input) {
            self.replay_one();
            return Ok(());
        }
        let (count, limit) = match input {
            Input::Next => (self.position, INPUT_LIMIT),
            _ => (self.inputs.actions_before(self.position), ACTION_LIMIT),
        };
        if count >= limit {
            return Err(InputError::RunIsFull { limit });
        }
        self.branch_off();
        self.record(input);
        Ok(())
    }

    /// Applies the next recorded input, or [`Input::Next`] at the end of the recorded run. Returns
    /// `false` if nothing is scheduled or the run is full.
    pub fn step(&mut self) -> bool {
        if self.position < self.inputs.len() {
            self.replay_one();
            return true;
        }
        self.push(Input::Next).is_ok()
    }

    /// Goes back by one input. Returns `false` at position 0.
    pub fn back(&mut self) -> bool {
        let Some(target) = self.position.checked_sub(1) else {
            return false;
        };
        self.seek(target);
        true
    }

    /// Goes to a position on the current branch, or to its end if `position` is past the end.
    pub fn seek(&mut self, position: usize) {
        let target = position.min(self.inputs.len());
        if target == self.position {
            return;
        }
        // The last input is replayed to get its events, so the checkpoint must be before the
        // target.
        let (at, lab) = self.checkpoints.nearest(target.saturating_sub(1));
        let is_backward = target < self.position;
        if is_backward || self.position < at {
            (self.lab, self.position) = (lab.clone(), at);
            self.events.clear();
        }
        while self.position < target {
            // Doubling distances keep the copies few, and a replay about as short as the next move.
            if is_backward && (target - self.position).is_power_of_two() {
                self.checkpoints.save_temporarily(self.position, &self.lab);
            }
            self.replay_one();
        }
    }

    /// Seeks to a position. An etcd test script or a trace is first played until that position is
    /// recorded.
    pub fn play_to(&mut self, position: usize) {
        if !self.lab.is_interactive() {
            self.seek(self.len());
            while self.len() < position && self.step() {}
        }
        self.seek(position);
    }

    /// Goes forward to the next step that matches `stop`. Searches the recorded steps, then at most
    /// [`SEARCH_LIMIT`] new steps.
    ///
    /// Returns `false` if no step matches. The position is then restored and the new steps are
    /// discarded, unless nothing more is scheduled, in which case the timeline stays at the end.
    pub fn step_until(&mut self, stop: Stop) -> bool {
        let start = self.position;
        let recorded = (self.position + 1..self.summaries.len())
            .find(|&position| stop.matches(&self.summaries.at(position)));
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
            if stop.matches(&self.summaries.at(self.position)) {
                return true;
            }
        }
        self.seek(start);
        self.truncate(end);
        false
    }

    /// Runs at most [`SEARCH_LIMIT`] new steps after the recorded ones, until `matches` accepts a
    /// step's events, and stays at that step. Returns `false` and changes nothing if it accepts
    /// none.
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
        self.truncate(end);
        false
    }

    /// Sets the recorded inputs after the current position aside as a branch, so that the run
    /// continues from here without them, under a new branch name. Returns `false` if there are no
    /// such inputs.
    pub fn branch_off(&mut self) -> bool {
        let has_later_inputs = self.position < self.inputs.len();
        if has_later_inputs {
            self.fork();
        }
        has_later_inputs
    }

    /// Goes back to the previous step that matches `stop`, or to position 0 if there is none.
    /// Returns `false` if the timeline is already at position 0.
    pub fn back_until(&mut self, stop: Stop) -> bool {
        if self.position == 0 {
            return false;
        }
        let found =
            (1..self.position).rfind(|&position| stop.matches(&self.summaries.at(position)));
        self.seek(found.unwrap_or(0));
        true
    }

    /// Switches to the branch with this index in [`branches`](Self::branches) and sets the current
    /// branch aside. Returns `false` if there is no such branch.
    ///
    /// The new position is the fork, or the position at which that branch was left if that is
    /// later.
    pub fn switch(&mut self, branch: usize) -> bool {
        if branch >= self.branches.len() {
            return false;
        }
        let target = self.branches.remove(branch);
        let left_at = self.position;
        self.seek(target.at);
        self.set_aside(target.at, left_at);
        self.branch_name = target.name.clone();
        for input in target.inputs.iter() {
            self.record(input);
        }
        self.names.extend(target.names);
        self.seek(target.left_at.max(target.at));
        true
    }

    /// Gives the current branch the name `current`, and replaces the other branches with those
    /// that the web app has saved. Skips a branch that forks off after the end of this run.
    pub fn restore_branches(&mut self, current: Arc<str>, mut branches: Vec<Branch>) {
        branches.retain(|branch| branch.at <= self.len());
        let names = branches.iter().map(|branch| &branch.name).chain([&current]);
        let numbers = names.filter_map(|name| name.strip_prefix('b')?.parse::<u16>().ok());
        self.branch_count = usize::from(numbers.max().unwrap_or(0)) + 1;
        self.branch_name = current;
        self.branches = branches;
    }

    fn is_step_due(&self) -> bool {
        self.lab.peek().is_some_and(|next| next <= self.lab.now_ms())
    }

    /// Applies the next recorded input.
    fn replay_one(&mut self) {
        let input =
            self.inputs.get(self.position).expect("the position is within the recorded run");
        self.events = self.lab.apply(&input);
        self.position += 1;
    }

    /// Applies a new input at the end of the current branch. Records the input, the step's summary
    /// and its chronicle events, and saves a checkpoint if one is due.
    fn record(&mut self, input: Input) {
        assert_eq!(
            self.position,
            self.inputs.len(),
            "new inputs are appended at the end of the branch"
        );
        if input != Input::Next && self.is_step_due() {
            self.overtaking.push_back(self.position);
        }
        self.events = self.lab.apply(&input);
        self.position += 1;
        let previous = self.summaries.at(self.position - 1).ordinal;
        let mut summary = StepSummary::new(&input, &self.events, self.lab.now_ms(), previous);
        if summary.is_idle_heartbeat() && summary.at_ms - self.last_non_quiet_ms >= IDLE_MS {
            summary.clear_quiet();
        }
        if !summary.kinds.contains(EventKinds::QUIET) {
            self.last_non_quiet_ms = summary.at_ms;
        }
        self.summaries.push(summary);
        self.chronicle.record(self.position, &self.events);
        self.journal.record(self.position, &input, &self.events, &self.lab);
        self.inputs.push(input);
        self.checkpoints.save_if_due(self.position, &self.events, &self.lab);
    }

    /// Recomputes `last_non_quiet_ms` from the summaries.
    fn find_last_non_quiet(&mut self) {
        let is_event = |summary: &StepSummary| !summary.kinds.contains(EventKinds::QUIET);
        let last = self.summaries.iter().rfind(is_event);
        self.last_non_quiet_ms = last.map_or(0, |summary| summary.at_ms);
    }

    /// Sets the inputs after the current position aside and gives the current branch a new name.
    fn fork(&mut self) {
        let at = self.position;
        self.set_aside(at, at);
        self.branch_name = Arc::from(format!("b{}", self.branch_count));
        self.branch_count += 1;
    }

    /// Moves the inputs and names after position `at` into a new [`Branch`], unless there are no
    /// such inputs, and discards the steps after `at`. `left_at` is the position to return to on
    /// that branch.
    ///
    /// Branches that fork off later get a copy of the inputs up to their fork, so that every branch
    /// still forks off the current one.
    fn set_aside(&mut self, at: usize, left_at: usize) {
        for branch in &mut self.branches {
            branch.move_fork_back(at, &self.inputs, &self.names);
        }
        let later = self.names.extract_if(.., |(_, position)| *position > at);
        let names = later.collect();
        let inputs = self.inputs.split_off(at);
        if !inputs.is_empty() {
            self.branches.push(Branch {
                name: self.branch_name.clone(),
                at,
                left_at,
                names,
                inputs,
            });
        }
        self.truncate(at);
    }

    /// Discards the recorded steps after position `end`. The current position must not be after
    /// `end`.
    fn truncate(&mut self, end: usize) {
        drop(self.inputs.split_off(end));
        self.overtaking.truncate(partition_point(&self.overtaking, |at| *at < end));
        self.summaries.truncate(end + 1);
        self.find_last_non_quiet();
        self.checkpoints.truncate(end);
        self.chronicle.truncate(end);
        self.journal.truncate(end);
    }
}
