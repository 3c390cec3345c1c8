//! Finds the backoff to compare, and remembers its comparison for the following steps.

use super::BackoffComparison;
use raft_core::NodeId;
use std::rc::Rc;
use timeline::journal::{Fact, Rejection, Topic};
use timeline::{Inputs, Timeline};

/// The number of steps after the recorded ones in which an upcoming backoff is searched.
const LOOKAHEAD: usize = 500;
/// The number of backoffs that a search tries. It passes over those that the leader has ignored.
const MAX_TRIES: usize = 8;
/// The number of comparisons that are remembered.
const MEMORY: usize = 64;

/// Where to look for a backoff.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
    /// The latest one that has ended by the current position.
    Finished,
    /// The latest one that has started by the current position.
    Latest,
    /// The first one that starts after the current position.
    Upcoming,
}

/// Finds backoffs in one run. What it remembers never changes a result.
#[derive(Default)]
pub struct Finder {
    /// The run, continued without further actions.
    ahead: Option<Timeline>,
    compared: Vec<Compared>,
}

struct Compared {
    /// The follower and the position of the first rejection.
    start: (NodeId, usize),
    /// The inputs of the branch that has this backoff.
    inputs: Inputs,
    comparison: Option<Rc<BackoffComparison>>,
}

/// The first rejection of a backoff.
struct Start<'a> {
    follower: NodeId,
    position: usize,
    rejection: &'a Rejection,
}

impl Finder {
    /// Finds a backoff of one of `followers`, and compares the strategies on it.
    pub fn find(
        &mut self,
        run: &Timeline,
        search: Search,
        followers: &[NodeId],
    ) -> Option<Rc<BackoffComparison>> {
        let mut bound = run.position();
        let is_upcoming = search == Search::Upcoming;
        let timeline = if is_upcoming { look_ahead(&mut self.ahead, run) } else { run };
        for _ in 0..MAX_TRIES {
            let start = if is_upcoming {
                let next = followers.iter().filter_map(|it| next_rejection(timeline, *it, bound));
                let (position, follower) = next.min().filter(|it| it.0 <= run.len() + LOOKAHEAD)?;
                bound = position;
                latest_start(timeline, follower, bound, Search::Latest)?
            } else {
                let starts =
                    followers.iter().filter_map(|it| latest_start(run, *it, bound, search));
                let start = starts.max_by_key(|it| it.position)?;
                bound = start.position - 1;
                start
            };
            if let Some(comparison) = compare(&mut self.compared, timeline, &start) {
                return Some(comparison);
            }
        }
        None
    }
}

/// Makes `ahead` a continuation of `run`, and returns it.
fn look_ahead<'a>(ahead: &'a mut Option<Timeline>, run: &Timeline) -> &'a Timeline {
    ahead.take_if(|it| {
        let (own, inputs) = (it.inputs(), run.inputs());
        own.common_prefix(inputs) < run.len() || own.actions().len() > inputs.actions().len()
    });
    let ahead = ahead.get_or_insert_with(|| run.clone());
    ahead.seek(ahead.len());
    while ahead.len() < run.len() + LOOKAHEAD && ahead.step() {}
    ahead
}

/// Returns the position of a follower's first rejection after `position`, with the follower.
fn next_rejection(run: &Timeline, follower: NodeId, position: usize) -> Option<(usize, NodeId)> {
    let notes = run.journal().until(Topic::Repair(follower), run.len());
    let later = notes.take_while(|note| note.position > position);
    let first = later.filter(|note| matches!(note.fact, Fact::Rejected(_))).last()?;
    Some((first.position, follower))
}

/// Returns the start of a follower's latest backoff up to `position`.
fn latest_start(
    run: &Timeline,
    follower: NodeId,
    position: usize,
    search: Search,
) -> Option<Start<'_>> {
    let mut has_ended = false;
    let mut start = None;
    for note in run.journal().until(Topic::Repair(follower), position) {
        match &note.fact {
            Fact::Rejected(rejection) if has_ended || search != Search::Finished => {
                start = Some(Start { follower, position: note.position, rejection });
            }
            Fact::Rejected(_) | Fact::BackedOff(_) => {}
            _ if start.is_some() => break,
            _ => has_ended = true,
        }
    }
    start
}

/// Returns the comparison for a backoff from `memory`, or else computes it.
fn compare(
    memory: &mut Vec<Compared>,
    run: &Timeline,
    start: &Start,
) -> Option<Rc<BackoffComparison>> {
    let Start { follower, position, rejection } = *start;
    let is_same = |it: &&Compared| {
        it.start == (follower, position) && it.inputs.common_prefix(run.inputs()) >= position
    };
    if let Some(known) = memory.iter().find(is_same) {
        return known.comparison.clone();
    }
    let (checkpoint, lab) = run.checkpoint(position);
    let mut lab = lab.clone();
    for at in checkpoint..position {
        lab.apply(&run.inputs().get(at)?);
    }
    let comparison =
        BackoffComparison::new(lab.cluster()?, follower, rejection, position).map(Rc::new);
    if memory.len() == MEMORY {
        memory.remove(0);
    }
    let (start, inputs) = ((follower, position), run.inputs().clone());
    memory.push(Compared { start, inputs, comparison: comparison.clone() });
    comparison
}
