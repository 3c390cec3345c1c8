//! A trace with the results of one pass over it: its steps, the links between its message records,
//! and its violations.
use super::STEP_MS;
use super::check::TraceChecker;
use super::coverage::covered_invariants;
use super::finding::Finding;
use super::in_flight::{MessageLink, link_messages};
use super::liveness::{Liveness, LivenessWatch};
use super::majority::{MAJORITY_INVARIANTS, Tally};
use super::state::{Effects, RecordContext, RecordError, State};
use crate::runs::Run;
use crate::{ParsedTrace, Record, RecordKind};
use cluster::event::{Event, LabEvent, Violation};
use cluster::invariants::{TABLE, add_new_violations};
use etcd_scripts::ScriptError;
use raft_core::ConfState;
use sorting::SortWithKey;
use std::ops::Range;
use std::sync::Arc;

/// A parsed trace, indexed by step and checked for violations.
#[derive(Debug, PartialEq)]
pub(super) struct IndexedTrace {
    pub(super) parsed: ParsedTrace,
    /// The runs in the file. There is at least one.
    pub(super) runs: Vec<Run>,
    /// The initial configuration of each run.
    configs: Vec<ConfState>,
    /// One link per record.
    links: Vec<MessageLink>,
    /// The index of each step's first record, followed by the number of records.
    step_starts: Vec<usize>,
    /// The invariants for which the trace has the necessary events.
    pub(super) covered: Vec<&'static str>,
    pub(super) liveness: Liveness,
    /// The violations with their locations, ordered by record.
    pub(super) findings: Vec<Finding>,
    /// The violations of `findings`, in the same order, so that they can be returned as a slice.
    violations: Vec<Violation>,
}

impl IndexedTrace {
    /// Parses, indexes and checks a trace.
    pub(super) fn read(text: &str) -> Result<Self, Vec<ScriptError>> {
        let (parsed, runs) = crate::read::read_runs(text)?;
        let records = &parsed.trace.records;
        let mut indexed = Self {
            step_starts: find_step_starts(records),
            configs: runs.iter().map(|run| all_voters(run, records)).collect(),
            runs,
            covered: Vec::new(),
            liveness: Liveness::default(),
            links: Vec::new(),
            findings: Vec::new(),
            violations: Vec::new(),
            parsed,
        };
        match indexed.analyze() {
            Ok(counted) => {
                indexed.covered = covered_invariants(&indexed.parsed.trace, &indexed.findings);
                let majorities = MAJORITY_INVARIANTS.iter();
                indexed.covered.extend(majorities.filter(|name| counted.contains(name)));
                Ok(indexed)
            }
            Err(RecordError { record, reason }) => {
                Err(vec![ScriptError::new(indexed.parsed.lines[record], reason)])
            }
        }
    }

    /// Returns the state before the first record of the run with this number.
    pub(super) fn initial_state(&self, run: usize) -> State {
        State::at_start(&self.runs[run].nodes, &self.configs[run])
    }

    /// Returns the number of the run that contains the record with this index.
    fn run_containing(&self, record: usize) -> usize {
        self.runs.partition_point(|run| run.records.end <= record)
    }

    /// Prepares `state` for the records of a step. Returns the number of the run if the step is
    /// the first of its run.
    pub(super) fn begin_step(
        &self,
        step: usize,
        state: &mut State,
        events: &mut Vec<Event>,
    ) -> Option<usize> {
        let first = self.step_starts[step];
        let run = self.run_containing(first);
        let is_first = self.runs[run].records.start == first;
        if is_first && run > 0 {
            state.start_run(self.initial_state(run), events);
        }
        state.advance_to(self.step_time_ms(step), events);
        is_first.then_some(run)
    }

    /// Returns the tally of each run, or none at all unless every run can be counted.
    fn tallies(&self) -> Vec<Tally> {
        let records = &self.parsed.trace.records;
        let tally = |run: &Run| Tally::new(run, &records[run.records.clone()]);
        let tallies: Option<_> = self.runs.iter().map(tally).collect();
        // A misspelled event might be the missing vote or replica.
        let tallies = tallies.filter(|_| !self.parsed.is_doubtful);
        tallies.unwrap_or_default()
    }

    /// Applies and checks every record once, and stores the results. Returns the invariants for
    /// which a majority was counted. Fails at the first record that contradicts the records before
    /// it.
    fn analyze(&mut self) -> Result<Vec<&'static str>, RecordError> {
        let (trace, mut last_id) = (&self.parsed.trace, 0);
        for run in &self.runs {
            link_messages(&trace.records[..run.records.end], &mut self.links, &mut last_id)?;
        }
        let mut state = self.initial_state(0);
        let mut checker = TraceChecker::default();
        let mut watch = LivenessWatch::default();
        let mut found: Vec<(usize, Vec<Violation>)> = Vec::new();
        let mut oddities = Oddities::default();
        let (tallies, mut counted) = (self.tallies(), Vec::new());
        let mut events = Vec::new();
        for step in 0..self.step_count() {
            if let Some(run) = self.begin_step(step, &mut state, &mut events) {
                checker = TraceChecker::new(&self.runs[run].nodes, &state);
                watch.start_run(&state);
                oddities.has_left_term_0 = false;
                oddities.is_run_ambiguous = self.runs[run].is_ambiguous;
            }
            let range = self.step_records(step);
            for index in range.clone() {
                let context = self.context(index);
                let record = context.record;
                let effects = state
                    .apply(&context, &mut events)
                    .map_err(|reason| RecordError { record: index, reason })?;
                events.clear();
                oddities.observe(self.parsed.lines[index], &effects, &state);
                found.push((index, checker.check_record(&context, effects, &state)));
                if let Some(tally) = tallies.get(self.run_containing(index))
                    && let Some(now) = state.nodes.get(&record.node)
                    && let Some(count) = tally.count(record, now)
                {
                    counted.push(count.invariant);
                    found.push((index, Vec::from_iter(count.violation)));
                }
                if let RecordKind::Violated { invariant, evidence } = &record.what {
                    found.push((index, vec![recorded_violation(invariant, evidence)]));
                }
            }
            if let Some(last) = range.last() {
                found.push((last, checker.finish_step(&state)));
                watch.observe(&state, self.parsed.lines[last]);
            }
        }
        self.liveness = watch.result();
        oddities.add_warnings(&mut self.parsed.remarks);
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
        Ok(counted)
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
        records.map(|index| (self.parsed.lines[index], self.parsed.texts[index].clone())).collect()
    }

    /// Returns the record with this index, with everything that is needed to apply it.
    pub(super) fn context(&self, record: usize) -> RecordContext<'_> {
        let link = self.links[record];
        let end_record = link.counterpart.filter(|other| *other > record);
        let run = self.run_containing(record);
        RecordContext {
            later: &self.parsed.trace.records[record + 1..self.runs[run].records.end],
            record: &self.parsed.trace.records[record],
            link,
            end_ms: end_record.map(|end| self.step_time_ms(self.step_containing(end))),
            config: &self.configs[run],
        }
    }

    /// Returns an event for each violation that the record with this index reveals.
    pub(super) fn violation_events_at(&self, record: usize) -> impl Iterator<Item = Event> + '_ {
        let from = self.findings.partition_point(|finding| finding.record < record);
        let here = self.findings[from..].iter().take_while(move |finding| finding.record == record);
        here.map(|finding| Event::Lab(LabEvent::Violated { violation: finding.violation.clone() }))
    }

    /// Returns the violations in the first `step_count` steps.
    pub(super) fn violations(&self, step_count: usize) -> &[Violation] {
        let end = self.findings.partition_point(|finding| finding.position <= step_count);
        &self.violations[..end]
    }
}

/// The things in a trace that deserve a warning because they affect what the checks mean.
#[derive(Default)]
struct Oddities {
    /// The number of records that were skipped because their node was down.
    skipped: usize,
    first_skipped_line: usize,
    /// Whether a node of the current run has been in a term above 0.
    has_left_term_0: bool,
    /// Whether the reader has warned that a header did not end the current run, in which case
    /// adding a header would not help.
    is_run_ambiguous: bool,
    /// The first line at which all nodes are back in term 0.
    reset_line: Option<usize>,
}

impl Oddities {
    /// Takes note of the record at `line`, which was just applied.
    fn observe(&mut self, line: usize, effects: &Effects, state: &State) {
        if effects.skipped {
            if self.skipped == 0 {
                self.first_skipped_line = line;
            }
            self.skipped += 1;
        }
        if state.nodes.values().any(|node| node.term > 0) {
            self.has_left_term_0 = true;
        } else if self.has_left_term_0 && !self.is_run_ambiguous {
            self.reset_line.get_or_insert(line);
        }
    }

    fn add_warnings(&self, warnings: &mut Vec<ScriptError>) {
        if self.skipped > 0 {
            let reason = format!(
                "events between a node's `crash` and its next `start` are skipped and not checked \
                 ({} in all)",
                self.skipped
            );
            warnings.push(ScriptError::new(self.first_skipped_line, reason));
        }
        if let Some(line) = self.reset_line {
            let reason = "every node is back in term 0; add a header line if a new run starts here";
            warnings.push(ScriptError::new(line, reason.to_owned()));
        }
        warnings.sort_with_key(|it| it.line);
    }
}

/// Returns the configuration in which every node of a run is a voter, except those that start after
/// a header without them.
fn all_voters(run: &Run, records: &[Record]) -> ConfState {
    let records = &records[run.records.clone()];
    let joins_later =
        |first: &Record| !run.nodes.is_empty() && matches!(first.what, RecordKind::Start { .. });
    let takes_part = |id: &u64| {
        run.nodes.iter().any(|node| node.node == *id)
            || records.iter().find(|record| record.node == *id).is_some_and(|it| !joins_later(it))
    };
    let ids: Vec<_> = (1..=cluster::MAX_NODES as u64).filter(takes_part).collect();
    ConfState::from_voters(ids)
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
