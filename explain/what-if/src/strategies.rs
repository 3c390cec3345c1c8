//! Replays one backoff of a run under each probe strategy.

use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::input::{Input, Setting};
use raft_core::{Index, NodeId, ProbeStrategy, ProgressState, Term};
use timeline::lab::Lab;
use timeline::{EventKinds, SEARCH_LIMIT, Timeline};

/// Maximum number of inputs that a strategy gets to find the matching entry.
const MAX_REPLAY_INPUTS: usize = 20_000;
/// Maximum number of steps with a rejection that are searched for the start of a backoff.
const MAX_REJECTION_STEPS: usize = 1_000;

/// One backoff, replayed under all probe strategies.
#[derive(Clone, Debug, PartialEq)]
pub struct BackoffComparison {
    pub leader: NodeId,
    pub follower: NodeId,
    /// The index and term of the leader's entries in the probed range, before the first rejection.
    pub leader_log: Vec<(Index, Term)>,
    /// The index and term of the follower's entries in the same range, at the same time.
    pub follower_log: Vec<(Index, Term)>,
    /// The lowest index that any strategy probes, and the highest value of `Next`.
    pub probed_range: (Index, Index),
    /// The strategy that the run itself used.
    pub actual: ProbeStrategy,
    pub replays: Vec<Replay>,
}

/// The course of a backoff under one probe strategy.
#[derive(Clone, Debug, PartialEq)]
pub struct Replay {
    pub probe: ProbeStrategy,
    /// For each rejection that moved `Next`, the rejected index and `Next` before and after.
    pub rejections: Vec<(Index, [Index; 2])>,
    pub ending: Ending,
}

/// How a replayed backoff ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The follower accepted a probe, this many virtual milliseconds after the first rejection.
    Accepted { ms: u64 },
    /// The leader had compacted the entries, and sent a snapshot.
    Snapshot,
    /// The leader stepped down, or never heard from the follower.
    Unfinished,
}

/// Where to look for the backoff to compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
    /// The latest rejection up to the current position, optionally by one follower.
    Latest(Option<NodeId>),
    /// The first rejection after the current position, optionally by one follower.
    Upcoming(Option<NodeId>),
}

/// Identifies a series of backoffs. Its rejections all happen while `Match` stays the same in one
/// term.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Probing {
    leader: NodeId,
    follower: NodeId,
    term: Term,
    matched: Index,
}

/// Finds a backoff in `run` and replays it from the moment before its first rejection.
pub fn compare(run: &Timeline, search: Search) -> Option<BackoffComparison> {
    let mut timeline = run.clone();
    let follower = match search {
        Search::Latest(follower) => follower,
        Search::Upcoming(follower) => {
            (0..SEARCH_LIMIT)
                .find(|_| timeline.step() && rejection(&timeline, follower).is_some())?;
            follower
        }
    };
    let (backoff, position) = first_rejection(&mut timeline, follower)?;
    let delivery = timeline.inputs().get(position - 1)?;
    timeline.seek(position - 1);
    let lab = timeline.lab();
    let replays = ProbeStrategy::ALL.map(|probe| replay(lab, &delivery, backoff, probe));
    let moves = || replays.iter().flat_map(|replay| &replay.rejections);
    let low = moves().map(|(_, [_, after])| after - 1).min().unwrap_or(backoff.matched);
    let high = moves().map(|(rejected, [before, _])| *before.max(rejected)).max().unwrap_or(low);
    let log = |node| {
        let entries = lab.entries(node, low.max(1)..=high.max(1));
        let entries = entries.iter().filter(|entry| entry.index <= high);
        entries.map(|entry| (entry.index, entry.term)).collect()
    };
    Some(BackoffComparison {
        leader: backoff.leader,
        follower: backoff.follower,
        leader_log: log(backoff.leader),
        follower_log: log(backoff.follower),
        probed_range: (low, high),
        actual: lab.probe(),
        replays: replays.into(),
    })
}

/// Returns the latest backoff up to the timeline's position, and the position after its first
/// rejection. Moves the timeline.
fn first_rejection(timeline: &mut Timeline, follower: Option<NodeId>) -> Option<(Probing, usize)> {
    let summaries = timeline.summaries().clone();
    let has_rejection = |at: &usize| summaries.at(*at).kinds.contains(EventKinds::REJECT);
    let positions = (1..=timeline.position()).rev().filter(has_rejection);
    let mut found: Option<(Probing, usize)> = None;
    for position in positions.take(MAX_REJECTION_STEPS) {
        timeline.seek(position);
        let latest = found.map(|(backoff, _)| backoff);
        match rejection(timeline, latest.map(|it| it.follower).or(follower)) {
            Some(backoff) if latest.is_none_or(|it| it == backoff) => {
                found = Some((backoff, position));
            }
            Some(_) => break,
            None => {}
        }
    }
    found
}

/// Returns the backoff to which the current step's rejection belongs. If `only` is set, ignores
/// other followers. Also ignores a rejection at or below `Match`, because the leader has already
/// found the matching entry.
fn rejection(timeline: &Timeline, only: Option<NodeId>) -> Option<Probing> {
    timeline.events().iter().find_map(|event| {
        let Event::Log(LogEvent::AppRejected { follower, leader, index, .. }) = *event else {
            return None;
        };
        let nodes = timeline.lab().nodes();
        let sender = nodes.iter().find(|node| node.id == leader)?;
        let row = sender.progress.iter().find(|row| row.follower == follower)?;
        (only.is_none_or(|id| id == follower) && index > row.matched).then_some(Probing {
            leader,
            follower,
            term: sender.term,
            matched: row.matched,
        })
    })
}

/// Switches a copy of `lab` to one strategy, applies the input that delivers the first rejected
/// message, and lets virtual time pass until the backoff ends.
fn replay(lab: &Lab, delivery: &Input, backoff: Probing, probe: ProbeStrategy) -> Replay {
    let mut lab = lab.clone();
    for input in [&Input::Set(Setting::Probe(probe)), delivery, &Input::SetClock { on: true }] {
        lab.apply(input);
    }
    let (start_ms, mut rejections) = (lab.now_ms(), Vec::new());
    let pair = (backoff.leader, backoff.follower);
    let mut ending = None;
    for _ in 0..MAX_REPLAY_INPUTS {
        if ending.is_some() || lab.peek().is_none() {
            break;
        }
        for event in lab.apply(&Input::Next) {
            match event {
                Event::Log(LogEvent::RejectHandled {
                    leader,
                    follower,
                    rejected,
                    next_before,
                    next_after,
                    stale: false,
                    ..
                }) if (leader, follower) == pair => {
                    rejections.push((rejected, [next_before, next_after]));
                }
                Event::Log(LogEvent::ProgressChanged { leader, follower, before, after })
                    if (leader, follower) == pair && before.state != after.state =>
                {
                    let ms = lab.now_ms() - start_ms;
                    ending = ending.or(match after.state {
                        ProgressState::Replicate => Some(Ending::Accepted { ms }),
                        ProgressState::Snapshot => Some(Ending::Snapshot),
                        ProgressState::Probe => None,
                    });
                }
                Event::Node(NodeEvent::RoleChanged { node, .. }) if node == backoff.leader => {
                    ending = Some(Ending::Unfinished);
                }
                _ => {}
            }
        }
    }
    Replay { probe, rejections, ending: ending.unwrap_or(Ending::Unfinished) }
}
