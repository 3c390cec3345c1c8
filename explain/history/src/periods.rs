//! The bad periods of a run: the stretches in which steady writes fail or are slow.
//!
//! The cause of a period is what its writes have waited for, which [`PeriodFinder`] samples while
//! they are open, and why they have needed that. It names no fault that could be left out.

mod faults;
mod finder;
mod laggards;
mod moment;
mod outages;
mod slowness;
mod words;

pub use words::PeriodText;

pub(super) use finder::PeriodFinder;
pub(super) use outages::Outage;
pub(super) use slowness::{SlowPart, Slowness};

use crate::Period;
use crate::versions::Versions;
use faults::Fault;
use outages::Election;
use raft_core::NodeId;

/// A write is slow if it takes longer than this. With the default settings, even a forwarded write
/// takes half as long.
pub(crate) const SLOW_MS: u64 = 500;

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
    /// The election that ends the outage in its cause.
    election: Election,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Cause {
    Slow(Slowness),
    Client(NodeId, Trouble),
    /// The leadership transfer to this node.
    Transfer(NodeId),
    /// There was no leader when the steady writes started.
    NoLeader,
    /// This leader has crashed.
    Crash(NodeId),
    /// This leader is no longer a member.
    Removed(NodeId),
    SteppedDown(NodeId),
    /// The leader cannot commit, but another node could.
    Blocked {
        leader: NodeId,
        faults: Vec<Fault>,
    },
    NoQuorum {
        has_leader: bool,
        faults: Vec<Fault>,
    },
    /// The `rival` has started an election. Any `faults` have kept the heartbeats from it.
    Timeout {
        leader: NodeId,
        rival: NodeId,
        faults: Vec<Fault>,
    },
    /// The `rival` has a later term, and can reach the leader again.
    Return {
        leader: NodeId,
        rival: NodeId,
    },
    Unclear,
}

/// What is wrong with the client's own node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Trouble {
    Down,
    Paused,
    CutOff,
    Removed,
    Leaderless,
    NotForwarding,
}

impl Cause {
    fn faults(&self) -> &[Fault] {
        match self {
            Cause::Slow(Slowness { faults, .. })
            | Cause::Blocked { faults, .. }
            | Cause::NoQuorum { faults, .. }
            | Cause::Timeout { faults, .. } => faults,
            _ => &[],
        }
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
