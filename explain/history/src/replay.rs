//! Keeps a history up to date with a run that grows and branches.

use super::History;
use super::effects::Effects;
use super::fates::Fates;
use super::happening::Happening;
use super::periods::PeriodFinder;
use super::repairs::Repairs;
use super::transfers::Transfers;
use cluster::event::{ClientEvent, Event, LogEvent};
use cluster::input::Input;
use narration::RunVersion;
use narration::format::Depth;
use raft_core::Index;
use status::Status;
use std::sync::Arc;
use timeline::journal::{Fact, Journal, Topic};
use timeline::lab::Lab;
use timeline::{EventKinds, Inputs, Timeline};

/// The least number of steps between two saved replays.
const SAVE_GAP: usize = 1_000;
/// The number of saved replays. A branch before the oldest is read from the start.
const MAX_SAVED: usize = 8;

/// Reads each recorded step of a run once. It has its own simulator, because a seek would give
/// plain proposals new identities.
#[derive(Default)]
pub struct HistoryReader {
    version: Option<RunVersion>,
    /// The inputs of the branch that has been read.
    inputs: Inputs,
    current: Option<Replay>,
    /// Oldest first.
    saved: Vec<Replay>,
}

impl HistoryReader {
    /// Returns the number of recorded steps that have not been read.
    pub fn backlog(&mut self, run: &Timeline, depth: Depth) -> usize {
        let version = RunVersion::of(run, depth);
        if self.version.as_ref() != Some(&version) {
            let has_same_view = self.version.replace(version).is_some_and(|it| it.depth == depth);
            let shared = if has_same_view { self.inputs.common_prefix(run.inputs()) } else { 0 };
            self.saved.retain(|it| it.position <= shared);
            if self.current.as_ref().is_some_and(|it| it.position > shared) {
                self.current = self.saved.last().cloned();
            }
        }
        run.len().saturating_sub(self.current.as_ref().map_or(0, |it| it.position))
    }

    /// Reads at most `limit` further steps, and returns the history up to there.
    pub fn read(&mut self, run: &Timeline, depth: Depth, limit: usize) -> &History {
        let count = self.backlog(run, depth).min(limit);
        if count > 0 {
            self.inputs = run.inputs().clone();
        }
        let replay = self.current.get_or_insert_with(|| Replay::new(run.origin().clone()));
        for _ in 0..count {
            replay.advance(run, depth);
            if replay.is_due_for_saving(self.saved.last()) {
                if self.saved.len() == MAX_SAVED {
                    self.saved.remove(0);
                }
                self.saved.push(replay.clone());
            }
        }
        &replay.recorder.history
    }
}

/// One step, and the simulator after it.
pub(super) struct Step<'a> {
    pub position: usize,
    pub input: &'a Input,
    pub is_action: bool,
    /// Whether it has only ticks and heartbeats.
    pub is_quiet: bool,
    pub events: &'a [Event],
    pub lab: &'a Lab,
    /// It also has the facts of later steps.
    pub journal: &'a Journal,
    pub depth: Depth,
}

#[derive(Clone)]
struct Replay {
    lab: Lab,
    position: usize,
    recorder: Recorder,
}

impl Replay {
    fn new(lab: Lab) -> Self {
        Replay { lab, position: 0, recorder: Recorder::default() }
    }

    /// A copy duplicates the cluster's backlog, so it is at least one step per item of that backlog
    /// after the previous copy, like a timeline's checkpoint.
    fn is_due_for_saving(&self, previous: Option<&Replay>) -> bool {
        let distance = self.position - previous.map_or(0, |it| it.position);
        self.position.is_multiple_of(SAVE_GAP)
            && self.lab.cluster().is_none_or(|cluster| distance >= cluster.backlog())
    }

    fn advance(&mut self, run: &Timeline, depth: Depth) {
        let input = &run.inputs().get(self.position).expect("the step is recorded");
        self.position += 1;
        let position = self.position;
        let acts_at = |position| run.journal().latest(Topic::Action, position) == Some(position);
        let is_action = *input != Input::Next && acts_at(position);
        let experiments = &mut self.recorder.history.experiments;
        if is_action
            && (experiments.is_empty()
                || !acts_at(position - 1) && Status::of(&self.lab).is_at_rest())
        {
            experiments.push_back(position);
        }
        let events = &self.lab.apply(input);
        let is_quiet = !is_action && run.summary_at(position).kinds.contains(EventKinds::QUIET);
        let (lab, journal) = (&self.lab, run.journal());
        let step = Step { position, input, is_action, is_quiet, events, lab, journal, depth };
        self.recorder.record(&step);
    }
}

/// The history, and what is in progress at its end.
#[derive(Clone, Default)]
struct Recorder {
    history: History,
    fates: Fates,
    effects: Effects,
    repairs: Repairs,
    transfers: Transfers,
    periods: PeriodFinder,
    /// The index of the latest membership change that any node has applied.
    last_change: Index,
    /// The alarming happenings since the last action, one of each kind.
    alarms: Vec<Happening>,
}

impl Recorder {
    fn record(&mut self, step: &Step) {
        let mut happenings = Vec::new();
        if !step.is_quiet {
            happenings.extend(Happening::of_action(step));
            self.fates.read(step, &mut self.history, &mut happenings);
            self.effects.apply_committed(
                step,
                &self.fates.owners,
                &mut self.history,
                &mut happenings,
            );
            happenings.extend(step.events.iter().filter_map(|it| self.new_config(step, it)));
            happenings.extend(role_ends(step));
            happenings.extend(step.events.iter().filter_map(|it| self.outcome(step, it)));
            self.repairs.read(step, &self.fates, &self.history, &mut happenings);
        }
        self.transfers.read(step, &mut happenings);
        self.history.measurements.read(step, &happenings);
        self.periods.read(step, &mut self.history, &mut happenings);
        happenings.retain(|it| {
            !it.is_routine(&self.history) && it.holds_after(step, it.node().as_slice())
        });
        if step.is_action {
            self.alarms.clear();
        }
        if !happenings.is_empty() {
            self.raise_alarms(step.position, &happenings);
            self.history.add_step(step, happenings);
        }
    }

    /// Returns the configuration of a membership change that no other node has applied before.
    fn new_config(&mut self, step: &Step, event: &Event) -> Option<Happening> {
        let Event::Log(LogEvent::ConfChanged { index, config, .. }) = event else {
            return None;
        };
        let last_initial = step.lab.cluster().map_or(0, |it| it.last_bootstrap_index());
        if *index <= self.last_change.max(last_initial) {
            return None;
        }
        self.last_change = *index;
        Some(Happening::Members(Arc::new(config.clone())))
    }

    fn outcome(&self, step: &Step, event: &Event) -> Option<Happening> {
        match event {
            Event::Client(
                ending @ (ClientEvent::RequestAnswered { request, .. }
                | ClientEvent::RequestFailed { request, .. }
                | ClientEvent::RequestUnknown { request, .. }),
            ) => {
                let id = *self.fates.owners.requests.get(request)?;
                if self.history.operation(id).is_read() {
                    Happening::of_read(id, ending)
                } else {
                    None
                }
            }
            _ => Happening::of_event(step, event),
        }
    }

    fn raise_alarms(&mut self, position: usize, happenings: &[Happening]) {
        for happening in happenings.iter().filter(|it| it.is_alarming()) {
            if !self.alarms.iter().any(|earlier| earlier.is_like(happening)) {
                self.alarms.push(happening.clone());
                self.history.alarms.push_back(position);
            }
        }
    }
}

/// Iterates over the ends of campaigns and of leaderships that the journal has for a step.
fn role_ends<'a>(step: &'a Step) -> impl Iterator<Item = Happening> + 'a {
    let topics = [Topic::FailedCampaign, Topic::Leadership].into_iter();
    topics.flat_map(|it| step.journal.of_step(it, step.position)).filter_map(|fact| match *fact {
        Fact::RoleEnded { node, end } => Some(Happening::RoleEnded(node, end)),
        _ => None,
    })
}
