//! The bad periods of a run: the stretches in which steady writes fail or are slow.
//!
//! The cause of a period is a condition that has held while its writes were open. [`PeriodFinder`]
//! samples those from `status`. It names no fault that could be left out.

mod finder;
mod laggards;
mod moment;
mod outages;
mod words;

pub use words::PeriodText;

pub(super) use finder::PeriodFinder;
pub(super) use words::waits_for;

use crate::Period;
use crate::versions::Versions;
use raft_core::NodeId;
use status::faults::Blockage;
use status::slowness::{SLOW_MS, SlowPart, Slowness};
use timeline::journal::RoleEnd;

/// Stretches with the same cause are one period, unless they are further apart than this.
const MAX_GAP_MS: u64 = 1_000;

/// The most periods that can go on at once. A write fails at once but is slow only later, so the
/// writes of two causes can take turns.
const MAX_OVERLAPPING: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct BadPeriod {
    /// The times at which its first and its last write were sent.
    pub sent: Period,
    /// The step in which its first write was sent.
    pub start: usize,
    /// The writes that have succeeded late.
    pub slow: usize,
    pub failed: usize,
    /// The writes that are overdue, and so will be slow or fail.
    pub waiting: usize,
    /// The longest time to a successful response.
    pub slowest_ms: u64,
    pub(super) cause: Cause,
    leaderless: Leaderless,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Cause {
    Slow(Slowness),
    Client(NodeId, Trouble),
    /// The client's node does not follow the leader yet.
    Uninformed(NodeId, Trouble, Obstacle),
    /// The leadership transfer to this node.
    Transfer(NodeId),
    /// The time of its start tells two blockages apart that are otherwise the same.
    Blocked(Blockage, u64),
    /// There is no leader, since the last one has left if there was one.
    NoLeader(Option<Departure>),
    Unclear,
}

/// The step in which a leader has crashed or stepped down.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Departure {
    position: usize,
    leader: NodeId,
    end: RoleEnd,
}

/// What else has happened to some writes while there was no leader.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Leaderless {
    /// Whether a candidate has timed out with its votes in flight.
    has_late_votes: bool,
    /// The node to which one of them was forwarded in a message that was lost.
    forwarded_to: Option<NodeId>,
}

/// What is wrong with the client's own node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Trouble {
    Down,
    Paused,
    CutOff,
    Removed,
    StaleLeader,
    Leaderless,
    NotForwarding,
}

/// What keeps a node from following the leader.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Obstacle {
    /// The leader's messages are slow to reach it.
    Slow(Vec<SlowPart>),
    /// The first campaign after the leader's term, which has moved the node on too.
    Campaign { candidate: NodeId, position: usize },
}

impl Cause {
    /// Returns whether the leader's next message ends it, with nothing in its way.
    fn is_passing(&self) -> bool {
        matches!(self, Cause::Client(_, Trouble::StaleLeader | Trouble::Leaderless))
    }
}

impl BadPeriod {
    /// Returns `false` if its text only says what was seen.
    pub fn has_cause(&self) -> bool {
        match &self.cause {
            Cause::Slow(Slowness { parts, faults, client, .. }) => {
                let is_repair = |it: &SlowPart| matches!(it, SlowPart::Repair(_));
                !parts.iter().all(is_repair) || !faults.is_empty() || client.is_some()
            }
            cause => *cause != Cause::Unclear,
        }
    }

    pub(super) fn has_late_votes(&self) -> bool {
        self.leaderless.has_late_votes
    }
}

/// Returns whether a write that was sent at some time is slow, given that it is open at `now_ms` or
/// has its response then.
pub(crate) fn is_slow(sent_ms: u64, now_ms: u64) -> bool {
    now_ms > sent_ms + SLOW_MS
}

/// Each period after every step that has changed it, in the order in which they were found.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BadPeriods(Vec<Versions<BadPeriod>>);

impl BadPeriods {
    /// Iterates over the periods as they were known at `position`.
    pub fn until(&self, position: usize) -> impl DoubleEndedIterator<Item = &BadPeriod> {
        let count = self.0.partition_point(|versions| versions.at(position).is_some());
        (0..count).filter_map(move |number| self.get(number, position))
    }

    /// Iterates over the periods of all recorded steps.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &BadPeriod> {
        self.until(usize::MAX)
    }

    pub(super) fn get(&self, number: usize, position: usize) -> Option<&BadPeriod> {
        self.0[number].at(position)
    }

    /// Finds among the last few periods the latest one with this cause, if a write that was sent at
    /// `sent_ms` would continue it.
    fn continued_by(&self, cause: &Cause, sent_ms: u64) -> Option<usize> {
        let continues = |number: &usize| {
            let period = self.get(*number, usize::MAX);
            period.is_some_and(|it| it.cause == *cause && sent_ms <= it.sent.1 + MAX_GAP_MS)
        };
        (0..self.0.len()).rev().take(MAX_OVERLAPPING).find(continues)
    }

    /// Returns the number of the new period.
    fn add(&mut self, position: usize, period: BadPeriod) -> usize {
        let mut versions = Versions::default();
        versions.push(position, period);
        self.0.push(versions);
        self.0.len() - 1
    }

    fn change(&mut self, number: usize, position: usize, change: impl FnOnce(&mut BadPeriod)) {
        let versions = &mut self.0[number];
        let before = versions.at(position).expect("the period has started");
        let mut period = before.clone();
        change(&mut period);
        if period != *before {
            versions.push(position, period);
        }
    }
}
