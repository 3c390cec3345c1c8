//! A trace with the results of one pass over it: its steps, the links between its message records,
//! and its violations.
use super::STEP_MS;
use super::check::TraceChecker;
use super::in_flight::{MessageLink, link_messages};
use super::state::{RecordContext, RecordError, State};
use crate::{ParsedTrace, Record, RecordKind};
use cluster::event::{Event, LabEvent, Violation};
use cluster::invariants::{TABLE, add_new_violations};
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
pub(super) struct IndexedTrace {
    pub(super) parsed: ParsedTrace,
    /// The initial configuration, in which every node of the trace is a voter.
    config: ConfState,
    /// One link per record.
    links: Vec<MessageLink>,
    /// The index of each step's first record, followed by the number of records.
    step_starts: Vec<usize>,
    /// The state before the first record.
    pub(super) initial_state: State,
    /// The violations with their locations, ordered by record.
    pub(super) findings: Vec<Finding>,
    /// The violations of `findings`, in the same order, so that they can be returned as a slice.
    violations: Vec<Violation>,
}

impl IndexedTrace {
    /// Parses, indexes and checks a trace.
    pub(super) fn read(text: &str) -> Result<Self, Vec<ScriptError>> {
        let parsed = crate::read(text)?;
        let config = ConfState::from_voters(parsed.trace.node_ids());
        let mut indexed = Self {
            step_starts: find_step_starts(&parsed.trace.records),
            initial_state: State::at_start(&parsed.trace.nodes, &config),
            config,
            links: Vec::new(),
            findings: Vec::new(),
            violations: Vec::new(),
            parsed,
        };
        match indexed.analyze() {
            Ok(()) => Ok(indexed),
            Err(RecordError { record, reason }) => {
                Err(vec![ScriptError::new(indexed.parsed.lines[record], reason)])
            }
        }
    }

    /// Fills in `links`, `findings` and `violations` by applying and checking every record once.
    /// Fails at the first record that contradicts the records before it.
    fn analyze(&mut self) -> Result<(), RecordError> {
        self.links = link_messages(&self.parsed.trace.records)?;
        let trace = &self.parsed.trace;
        let mut state = self.initial_state.clone();
        let mut checker = TraceChecker::new(&trace.nodes, &state);
        let mut found: Vec<(usize, Vec<Violation>)> = Vec::new();
        let mut events = Vec::new();
        for step in 0..self.step_count() {
            state.now_ms = self.step_time_ms(step);
            let range = self.step_records(step);
            for index in range.clone() {
                let record = &trace.records[index];
                let effects = state
                    .apply(&self.context(index), &mut events)
                    .map_err(|reason| RecordError {
                        record: index,
                        reason,
                    })?;
                events.clear();
                found.push((index, checker.check_record(record, effects)));
                if let RecordKind::Violated {
                    invariant,
                    evidence,
                } = &record.what
                {
                    found.push((index, vec![recorded_violation(invariant, evidence)]));
                }
            }
            if let Some(last) = range.last() {
                found.push((last, checker.finish_step(&state)));
            }
        }
        for (record, violations) in found {
            for violation in add_new_violations(&mut self.violations, violations) {
                self.findings.push(Finding {
                    line: self.parsed.lines[record],
                    position: self.step_containing(record) + 1,
                    violation,
                    record,
                });
            }
        }
        Ok(())
    }

    pub(super) fn step_count(&self) -> usize {
        self.step_starts.len() - 1
    }

    /// Returns the indexes of a step's records. Steps are counted from 0.
    pub(super) fn step_records(&self, step: usize) -> Range<usize> {
        self.step_starts[step]..self.step_starts[step + 1]
    }

    /// Returns the step that contains the record with this index.
    fn step_containing(&self, record: usize) -> usize {
        self.step_starts.partition_point(|first| *first <= record) - 1
    }

    /// Returns the time of a step in milliseconds.
    pub(super) fn step_time_ms(&self, step: usize) -> u64 {
        if self.parsed.timed {
            self.parsed.trace.records[self.step_starts[step]].ms
        } else {
            (step as u64 + 1) * STEP_MS
        }
    }

    /// Returns the line number and the source text of each record of a step.
    pub(super) fn step_lines(&self, step: usize) -> Vec<(usize, Arc<str>)> {
        let records = self.step_records(step);
        records
            .map(|index| (self.parsed.lines[index], self.parsed.texts[index].clone()))
            .collect()
    }

    /// Returns the record with this index, with everything that is needed to apply it.
    pub(super) fn context(&self, record: usize) -> RecordContext<'_> {
        let link = self.links[record];
        let end_record = link.counterpart.filter(|other| *other > record);
        RecordContext {
            record: &self.parsed.trace.records[record],
            link,
            end_ms: end_record.map(|end| self.step_time_ms(self.step_containing(end))),
            config: &self.config,
        }
    }

    /// Returns an event for each violation that the record with this index reveals.
    pub(super) fn violation_events_at(&self, record: usize) -> impl Iterator<Item = Event> + '_ {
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
    pub(super) fn violations(&self, step_count: usize) -> &[Violation] {
        let end = self
            .findings
            .partition_point(|finding| finding.position <= step_count);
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
fn find_step_starts(records: &[Record]) -> Vec<usize> {
    let is_first =
        |index: &usize| *index == 0 || records[*index].position != records[*index - 1].position;
    let mut step_starts: Vec<usize> = (0..records.len()).filter(is_first).collect();
    step_starts.push(records.len());
    step_starts
}
