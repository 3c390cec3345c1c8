//! Keeps a history up to date with a run that grows and branches.

use super::fates::Fates;
use super::happening::Happening;
use super::repairs::Repairs;
use super::{History, rest};
use crate::version::Version;
use cluster::event::{Event, LogEvent};
use cluster::input::Input;
use raft_core::Index;
use story::format::Depth;
use timeline::journal::Topic;
use timeline::lab::Lab;
use timeline::{EventKinds, Inputs, Timeline};

/// The number of steps between two saved replays.
const SAVE_GAP: usize = 1_000;
/// The number of saved replays. A branch before the oldest is read from the start.
const MAX_SAVED: usize = 8;

/// Reads each recorded step of a run once. It has its own simulator, because a seek would give
/// plain proposals new identities.
#[derive(Default)]
pub struct HistoryReader {
    version: Option<Version>,
    /// The inputs of the branch that has been read.
    inputs: Inputs,
    current: Option<Replay>,
    /// Oldest first.
    saved: Vec<Replay>,
}

impl HistoryReader {
    /// Returns the number of recorded steps that have not been read.
    pub fn backlog(&mut self, run: &Timeline, depth: Depth) -> usize {
        let version = Version::of(run, depth);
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
            if replay.position.is_multiple_of(SAVE_GAP) {
                if self.saved.len() == MAX_SAVED {
                    self.saved.remove(0);
                }
                self.saved.push(replay.clone());
            }
        }
        &replay.history
    }
}

/// One step, and the simulator after it.
pub(super) struct Step<'a> {
    pub position: usize,
    pub input: &'a Input,
    pub is_action: bool,
    pub events: &'a [Event],
    pub lab: &'a Lab,
    pub depth: Depth,
}

#[derive(Clone)]
struct Replay {
    lab: Lab,
    position: usize,
    history: History,
    fates: Fates,
    repairs: Repairs,
    /// The index of the latest membership change that any node has applied.
    last_change: Index,
}

impl Replay {
    fn new(lab: Lab) -> Self {
        let (history, fates, repairs) = Default::default();
        Replay { lab, position: 0, history, fates, repairs, last_change: 0 }
    }

    fn advance(&mut self, run: &Timeline, depth: Depth) {
        let input = &run.inputs().get(self.position).expect("the step is recorded");
        self.position += 1;
        let position = self.position;
        let acts_at = |position| run.journal().latest(Topic::Action, position) == Some(position);
        let is_action = *input != Input::Next && acts_at(position);
        if is_action
            && (self.history.experiments.is_empty()
                || !acts_at(position - 1) && rest::is_at_rest(&self.lab))
        {
            self.history.experiments.push_back(position);
        }
        let events = &self.lab.apply(input);
        if !is_action && run.summary_at(position).kinds.contains(EventKinds::QUIET) {
            return;
        }
        let step = &Step { position, input, is_action, events, lab: &self.lab, depth };
        if is_action && let Some(action) = Happening::of_action(step) {
            self.history.add(position, action);
        }
        self.fates.read(step, &mut self.history);
        for event in events {
            if let Event::Log(LogEvent::ConfChanged { index, .. }) = *event {
                if index <= self.last_change {
                    continue;
                }
                self.last_change = index;
            }
            let repair = self.repairs.read(step, event, &self.fates).map(Happening::Repair);
            for outcome in Happening::of_event(step, event).into_iter().chain(repair) {
                self.history.add(position, outcome);
            }
        }
    }
}
