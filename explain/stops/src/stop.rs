//! What the outline says of a step that is told.

use crate::narrated_key_step::completes_split_vote;
use narration::format::Depth;
use narration::{Move, Narrator, Stage, StepReports};
use raft_core::NodeId;
use timeline::Timeline;

/// How much a stop matters to someone who watches the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// A duplicate, a side effect or a summary of other followers.
    Detail,
    /// A part of every ordinary write, which is worth seeing once.
    Routine(Routine),
    Notable,
    /// A request or its result.
    Outcome,
    /// The point of an episode, which also needs its reason.
    Important,
}

/// The parts of an ordinary write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Routine {
    Sent,
    OnQuorum,
    Leader(Stage),
    Follower(Stage),
}

/// A process that lasts for several steps. The steps of different episodes can alternate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Episode {
    Writes,
    Read,
    Election,
    /// The repair of this follower's log.
    Repair(NodeId),
    /// A fault, its end, or another change that the user makes to the cluster.
    Fault,
    /// The cluster has done what it can for now. The stop says what it is waiting for.
    Rest,
    /// All is quiet, and no fault or request is going to change that.
    Settled,
}

/// A step that is told.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    pub position: usize,
    /// The virtual time.
    pub at_ms: u64,
    pub importance: Importance,
    pub episode: Episode,
    /// Whether it is a [key step](timeline::is_key_step), or completes a split vote.
    pub is_key: bool,
    /// The first of the steps that it sums up, or else its own position.
    pub since: usize,
    /// The earlier steps whose reports it sums up.
    pub skipped: Vec<usize>,
    /// The moves that it tells in place of the step's own reports about their stages.
    pub(crate) moves: Vec<Move>,
}

impl Stop {
    /// Returns a stop that tells only the step which has led to the position of `run`.
    pub(crate) fn new(run: &Timeline, importance: Importance, episode: Episode) -> Self {
        Stop {
            position: run.position(),
            at_ms: run.lab().now_ms(),
            importance,
            episode,
            is_key: timeline::is_key_step(run.lab(), run.events()) || completes_split_vote(run),
            since: run.position(),
            skipped: Vec::new(),
            moves: Vec::new(),
        }
    }

    /// Makes this stop also tell what an `earlier` one, or another one of its step, tells.
    pub(crate) fn include(&mut self, mut earlier: Stop) {
        if earlier.importance > self.importance {
            (self.importance, self.episode) = (earlier.importance, earlier.episode);
        }
        self.since = self.since.min(earlier.since);
        earlier.skipped.append(&mut self.skipped);
        earlier.moves.append(&mut self.moves);
        (self.skipped, self.moves) = (earlier.skipped, earlier.moves);
    }

    /// Completes `step`, the description of the stop's own step. `run` must be at the stop.
    pub fn tell(&self, run: &Timeline, depth: Depth, mut step: StepReports) -> StepReports {
        if let Some(first) = self.skipped.first() {
            let mut past = run.clone();
            past.seek(*first);
            let describe = |position: &usize| {
                while past.position() < *position && past.step() {}
                narration::describe_step(past.lab(), past.events(), depth)
            };
            step = Narrator::sum_up(run, depth, self.skipped.iter().map(describe).collect(), step);
        }
        let mut moves = self.moves.clone();
        if self.since == self.position && step.is_event {
            // The step's own reports have more reasons. They tell all stages but these two.
            moves.retain(|it| matches!(it.stage, Stage::Stable | Stage::Applied));
        }
        if moves.is_empty() { step } else { Narrator::tell_moves(run, depth, &moves, step) }
    }
}
