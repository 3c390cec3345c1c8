//! A trace with the results of one pass over it: its steps, the links between its message records,
//! and its violations.
use super::STEP_MS;
use super::check::Checks;
use super::flights::{Route, route};
use super::state::{RecordContext, State};
use crate::{Record, Source, What};
use cluster::event::{Event, LabEvent, Violation};
use cluster::invariants::{TABLE, keep_new};
use datadriven::ScriptError;
use raft_core::ConfState;
use std::ops::Range;
use std::sync::Arc;

/// An invariant violation and its location in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The number of the line that reveals the violation, from 1.
    pub line: usize,
    /// The position at which a timeline that plays the trace shows the violation.
    pub position: usize,
    /// The invariant and the evidence.
    pub violation: Violation,
    /// The index of the record that reveals the violation.
    record: usize,
}

/// A parsed trace, indexed by step and checked for violations.
#[derive(Debug, PartialEq)]
pub(super) struct Tape {
    pub(super) source: Source,
    /// The initial configuration, in which every node of the trace is a voter.
    config: ConfState,
    /// One link per record.
    routes: Vec<Route>,
    /// The index of each step's first record, followed by the number of records.
    steps: Vec<usize>,
    /// The state before the first record.
    pub(super) start: State,
    /// The violations with their locations, ordered by record.
    pub(super) findings: Vec<Finding>,
    /// The violations of `findings`, in the same order, so that they can be returned as a slice.
    violations: Vec<Violation>,
}

impl Tape {
    /// Parses, indexes and checks a trace.
    pub(super) fn read(text: &str) -> Result<Self, Vec<ScriptError>> {
        let source = crate::read(text)?;
        let config = ConfState::from_voters(source.trace.ids());
        let mut tape = Self {
            steps: steps(&source.trace.records),
            start: State::at_start(&source.trace.nodes, &config),
            config,
            routes: Vec::new(),
            findings: Vec::new(),
            violations: Vec::new(),
            source,
        };
        match tape.analyze() {
            Ok(()) => Ok(tape),
            Err((record, reason)) => Err(vec![ScriptError::new(tape.source.lines[record], reason)]),
        }
    }

    /// Links the records of each message, then applies and checks every record once.
    fn analyze(&mut self) -> Result<(), (usize, String)> {
        self.routes = route(&self.source.trace.records)?;
        let trace = &self.source.trace;
        let mut state = self.start.clone();
        let mut checks = Checks::new(&trace.nodes, &state);
        let mut found: Vec<(usize, Vec<Violation>)> = Vec::new();
        let mut events = Vec::new();
        for step in 0..self.steps() {
            state.now_ms = self.time_of_step(step);
            let range = self.step(step);
            for at in range.clone() {
                let record = &trace.records[at];
                let effects = state
                    .apply(&self.context(at), &mut events)
                    .map_err(|reason| (at, reason))?;
                events.clear();
                found.push((at, checks.record(record, effects)));
                if let What::Violated {
                    invariant,
                    evidence,
                } = &record.what
                {
                    found.push((at, vec![recorded_violation(invariant, evidence)]));
                }
            }
            if let Some(last) = range.last() {
                found.push((last, checks.step(&state)));
            }
        }
        for (record, violations) in found {
            for violation in keep_new(&mut self.violations, violations) {
                self.findings.push(Finding {
                    line: self.source.lines[record],
                    position: self.step_of(record) + 1,
                    violation,
                    record,
                });
            }
        }
        Ok(())
    }

    pub(super) fn steps(&self) -> usize {
        self.steps.len() - 1
    }

    /// Returns the indexes of a step's records. Steps are counted from 0.
    pub(super) fn step(&self, step: usize) -> Range<usize> {
        self.steps[step]..self.steps[step + 1]
    }

    /// Returns the step that contains the record with this index.
    fn step_of(&self, record: usize) -> usize {
        self.steps.partition_point(|first| *first <= record) - 1
    }

    /// Returns the time of a step in milliseconds.
    pub(super) fn time_of_step(&self, step: usize) -> u64 {
        match self.source.timed {
            true => self.source.trace.records[self.steps[step]].ms,
            false => (step as u64 + 1) * STEP_MS,
        }
    }

    /// Returns the line number and the source text of each record of a step.
    pub(super) fn lines(&self, step: usize) -> Vec<(usize, Arc<str>)> {
        let records = self.step(step);
        records
            .map(|at| (self.source.lines[at], self.source.texts[at].clone()))
            .collect()
    }

    /// Returns the record with this index, with everything that is needed to apply it.
    pub(super) fn context(&self, record: usize) -> RecordContext<'_> {
        let route = self.routes[record];
        let ends = route.other.filter(|other| *other > record);
        RecordContext {
            record: &self.source.trace.records[record],
            route,
            ends_ms: ends.map(|end| self.time_of_step(self.step_of(end))),
            config: &self.config,
        }
    }

    /// Returns an event for each violation that the record with this index reveals.
    pub(super) fn found_at(&self, record: usize) -> impl Iterator<Item = Event> + '_ {
        let from = self
            .findings
            .partition_point(|finding| finding.record < record);
        let here = self.findings[from..]
            .iter()
            .take_while(move |finding| finding.record == record);
        here.map(|finding| {
            Event::Lab(LabEvent::Violated {
                violation: finding.violation.clone(),
            })
        })
    }

    /// Returns the violations in the first `step_count` steps.
    pub(super) fn violations(&self, done: usize) -> &[Violation] {
        let end = self
            .findings
            .partition_point(|finding| finding.position <= done);
        &self.violations[..end]
    }
}

/// Builds the violation that a `violated` record reports.
fn recorded_violation(invariant: &'static str, evidence: &str) -> Violation {
    let known = TABLE.iter().find(|known| known.name == invariant);
    Violation {
        invariant,
        section: known.map_or("", |known| known.section),
        evidence: evidence.to_string(),
    }
}

/// Returns the index of each step's first record, followed by the number of records.
fn steps(records: &[Record]) -> Vec<usize> {
    let is_first = |at: &usize| *at == 0 || records[*at].position != records[*at - 1].position;
    let mut steps: Vec<usize> = (0..records.len()).filter(is_first).collect();
    steps.push(records.len());
    steps
}
