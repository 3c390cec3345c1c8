//! Plays a trace back like a simulator, so that the web app can draw it, and checks the invariants
//! for which the trace has enough data.
//!
//! Opening a trace processes all of it once. An impossible record is therefore reported with its
//! line before playback, and all violations are known from the start. No input can change what
//! happened. [`crate::read`] parses the format that `docs/your-raft.md` defines.
mod check;
mod coverage;
mod finding;
mod in_flight;
mod indexed_trace;
mod liveness;
mod lookahead;
mod majority;
mod node;
mod node_records;
mod state;

#[cfg(test)]
mod false_alarm_tests;
#[cfg(test)]
mod majority_tests;
#[cfg(test)]
mod tests;

pub use check::CHECKED_INVARIANTS;
pub use finding::Finding;
pub use liveness::Liveness;
pub use majority::MAJORITY_INVARIANTS;

use cluster::event::{Event, Violation};
use cluster::input::{Input, InputError};
use cluster::view::{EntryView, MessageView, NodeView};
use etcd_scripts::ScriptError;
use indexed_trace::IndexedTrace;
use raft_core::{ConfState, Index, NodeId};
use state::State;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The duration of a step, in milliseconds, in a trace without times.
pub const STEP_MS: u64 = 20;

/// A trace and the current playback position in it.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    trace: Arc<IndexedTrace>,
    /// The number of steps played so far.
    position: usize,
    state: State,
    run_boundary: Option<RunBoundary>,
}

/// The start of a run that follows another run in the same file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunBoundary {
    /// The number of the run that starts, from 1.
    pub run: usize,
    /// The number of events at the start of the step that replace the previous run's cluster. They
    /// reset whatever follows the events, such as the timeline, but the trace does not record them.
    pub reset_events: usize,
}

impl Recording {
    /// Parses a trace and checks its invariants.
    ///
    /// # Errors
    /// Returns the syntax errors, or else the first record that contradicts the records before it.
    pub fn open(text: &str) -> Result<Self, Vec<ScriptError>> {
        let trace = IndexedTrace::read(text)?;
        Ok(Self {
            state: trace.initial_state(0),
            trace: Arc::new(trace),
            position: 0,
            run_boundary: None,
        })
    }

    /// Returns the invariant violations in the whole trace, oldest first.
    pub fn findings(&self) -> &[Finding] {
        &self.trace.findings
    }

    /// Returns those of [`CHECKED_INVARIANTS`] and [`MAJORITY_INVARIANTS`] for which the trace has
    /// the necessary events.
    pub fn checked_invariants(&self) -> &[&'static str] {
        &self.trace.covered
    }

    /// Returns whether the cluster kept committing entries.
    pub fn liveness(&self) -> Liveness {
        self.trace.liveness
    }

    /// Returns the warnings about how the input was read, such as skipped fields and events.
    pub fn warnings(&self) -> &[ScriptError] {
        &self.trace.parsed.remarks
    }

    /// Returns whether an ignored name is probably a typo, in which case violations can go
    /// undetected.
    pub fn has_likely_typos(&self) -> bool {
        self.trace.parsed.is_doubtful
    }

    /// Returns the number of steps. Consecutive records with the same position form one step.
    pub fn steps(&self) -> usize {
        self.trace.step_count()
    }

    /// Returns whether every record has a time.
    pub fn is_timed(&self) -> bool {
        self.trace.parsed.timed
    }

    /// Returns the line number (from 1) and the source text of each record of the step that was
    /// played last. The list is empty before the first step.
    pub fn last_step(&self) -> Vec<(usize, Arc<str>)> {
        let last = self.position.checked_sub(1);
        last.map_or_else(Vec::new, |step| self.trace.step_lines(step))
    }

    /// Returns the boundary if the step that was played last starts the next run in the file.
    pub fn run_boundary(&self) -> Option<RunBoundary> {
        self.run_boundary
    }

    /// Plays the next step and returns its events. Does nothing if [`check`](Self::check) rejects
    /// the input.
    pub fn apply(&mut self, input: &Input) -> Vec<Event> {
        if self.check(input).is_err() {
            return Vec::new();
        }
        let mut events = Vec::new();
        let started = self.trace.begin_step(self.position, &mut self.state, &mut events);
        self.run_boundary = started
            .filter(|run| *run > 0)
            .map(|run| RunBoundary { run: run + 1, reset_events: events.len() });
        for record in self.trace.step_records(self.position) {
            // `open` has verified that every record can be applied.
            let _ = self.state.apply(&self.trace.context(record), &mut events);
            events.extend(self.trace.violation_events_at(record));
        }
        self.position += 1;
        events
    }

    /// Checks whether an input can be applied. A trace only accepts [`Input::Next`], and only until
    /// its last step.
    pub fn check(&self, input: &Input) -> Result<(), InputError> {
        match input {
            Input::Next if self.position >= self.trace.step_count() => {
                Err(InputError::NothingScheduled)
            }
            Input::Next => Ok(()),
            _ => Err(InputError::TraceIsOver),
        }
    }

    /// Returns the current time in milliseconds. In a trace without times, each step takes
    /// [`STEP_MS`].
    pub fn now_ms(&self) -> u64 {
        self.state.now_ms
    }

    /// Returns the time of the next step in milliseconds, or `None` at the end of the trace.
    pub fn peek(&self) -> Option<u64> {
        (self.position < self.trace.step_count()).then(|| self.trace.step_time_ms(self.position))
    }

    /// Returns the invariant violations in the steps played so far.
    pub fn violations(&self) -> &[Violation] {
        self.trace.violations(self.position)
    }

    /// Returns a view of every node, ordered by id.
    pub fn nodes(&self) -> Vec<NodeView> {
        let nodes = self.state.nodes.iter();
        nodes.map(|(id, node)| node.view(*id)).collect()
    }

    /// Works like [`nodes`](Self::nodes), but leaves `kv` empty, because it can grow with the run.
    pub fn node_summaries(&self) -> Vec<NodeView> {
        let nodes = self.state.nodes.iter();
        nodes.map(|(id, node)| node.summary(*id)).collect()
    }

    /// Returns the known entries of a node's log within `range`, ordered by index.
    pub fn entries(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<EntryView> {
        let node = self.state.nodes.get(&node);
        node.map_or_else(Vec::new, |node| node.entries(range))
    }

    /// Returns the configuration that a node uses, or `None` if the node is down or unknown.
    pub fn conf_state(&self, node: NodeId) -> Option<ConfState> {
        let node = self.state.nodes.get(&node).filter(|node| node.up)?;
        Some(node.config.clone())
    }

    /// Returns the number of messages in flight, all of which a clone has to copy.
    pub fn backlog(&self) -> usize {
        self.state.in_flight.len()
    }

    /// Returns the messages in flight, in the order in which they were sent.
    pub fn messages(&self) -> Vec<MessageView> {
        self.state.in_flight.views()
    }
}
