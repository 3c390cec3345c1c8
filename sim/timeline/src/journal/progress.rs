//! Records each transition of a leader's `Progress` for a follower.
//!
//! One step can take two transitions, and `ProgressChanged` has only the states at its ends. The
//! lines that raft logs tell the states in between.
use super::{Fact, Recorder, Topic};
use cluster::event::{Event, LogEvent, NodeEvent};
use raft_core::ProgressState::{self, Probe, Replicate, Snapshot};
use raft_core::{Index, NodeId, RaftEvent};
use std::sync::Arc;

/// A `Progress` has entered a state, or has backed off within Probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transition {
    /// `None` for a new `Progress`.
    pub from: Option<ProgressState>,
    pub to: ProgressState,
    pub cause: TransitionCause,
}

/// Why a `Progress` has taken a transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransitionCause {
    /// The leader has won an election.
    Elected,
    /// A membership change has added the follower.
    Added,
    /// The follower has acknowledged an index from which the leader's log continues.
    Acknowledged,
    Rejected {
        next_before: Index,
        next_after: Index,
    },
    Unreachable,
    /// The leader has compacted the entry at `Next`.
    Compacted {
        index: Index,
    },
    SnapshotReported {
        has_arrived: bool,
    },
}

impl Recorder<'_> {
    pub(super) fn record_progress(&mut self, event: &Event) {
        match *event {
            Event::Node(NodeEvent::Raft { node, ref event }) => self.record_line(node, event),
            Event::Log(LogEvent::ConfChanged { node, .. }) if self.lab.is_leader(node) => {
                self.track_members(node, TransitionCause::Added);
            }
            Event::Log(LogEvent::ProgressChanged { leader, follower, ref after, .. }) => {
                self.catch_up(leader, follower, after.state);
            }
            _ => {}
        }
    }

    fn record_line(&mut self, leader: NodeId, line: &RaftEvent) {
        match *line {
            RaftEvent::BecameLeader { .. } => self.track_members(leader, TransitionCause::Elected),
            RaftEvent::AppendRejected { from, next_before, next_after, stale: false, .. }
                if self.state(leader, from) != Some(Snapshot) =>
            {
                let cause = TransitionCause::Rejected { next_before, next_after };
                self.enter(leader, from, Probe, cause);
            }
            RaftEvent::Unreachable { to, .. } if self.state(leader, to) == Some(Replicate) => {
                self.enter(leader, to, Probe, TransitionCause::Unreachable);
            }
            RaftEvent::SentSnapshot { to, ref progress, .. } => {
                self.catch_up(leader, to, progress.state);
                let cause = TransitionCause::Compacted { index: progress.next };
                self.enter(leader, to, Snapshot, cause);
            }
            RaftEvent::SnapshotReported { to, succeeded, .. } => {
                let cause = TransitionCause::SnapshotReported { has_arrived: succeeded };
                self.enter(leader, to, Probe, cause);
            }
            RaftEvent::RecoveredFromSnapshot { to, .. } => {
                self.enter(leader, to, Probe, TransitionCause::Acknowledged);
            }
            _ => {}
        }
    }

    /// Records the two changes that raft does not log, given that the `Progress` is now in `state`:
    /// an acknowledgement ends Probe, and one membership change can remove a learner and add it.
    fn catch_up(&mut self, leader: NodeId, follower: NodeId, state: ProgressState) {
        match (self.state(leader, follower), state) {
            (Some(Probe), Replicate) => {
                self.enter(leader, follower, Replicate, TransitionCause::Acknowledged);
            }
            (Some(Replicate | Snapshot), Probe) => {
                self.create(leader, follower, TransitionCause::Added);
            }
            _ => {}
        }
    }

    /// Ends the record of each `Progress` that the leader has discarded, and starts one for each
    /// that it has created. An election replaces all of them.
    fn track_members(&mut self, leader: NodeId, cause: TransitionCause) {
        let rows = self.lab.node_summary(leader).into_iter().flat_map(|node| node.progress);
        let followers = Vec::from_iter(rows.map(|row| row.follower).filter(|id| *id != leader));
        for follower in self.tracked_followers(leader) {
            if cause == TransitionCause::Elected || !followers.contains(&follower) {
                self.add(Topic::Progress { leader, follower }, Fact::ProgressDiscarded);
            }
        }
        for follower in followers {
            if self.state(leader, follower).is_none() {
                self.create(leader, follower, cause);
            }
        }
    }

    fn tracked_followers(&self, id: NodeId) -> Vec<NodeId> {
        let followers = self.journal.notes.keys().filter_map(|topic| match *topic {
            Topic::Progress { leader, follower } if leader == id => Some(follower),
            _ => None,
        });
        followers.filter(|follower| self.state(id, *follower).is_some()).collect()
    }

    /// Returns the state that the recorded transitions have led to.
    fn state(&self, leader: NodeId, follower: NodeId) -> Option<ProgressState> {
        match self.facts(Topic::Progress { leader, follower }).next()? {
            Fact::Transition(transition) => Some(transition.to),
            _ => None,
        }
    }

    fn create(&mut self, leader: NodeId, follower: NodeId, cause: TransitionCause) {
        let transition = Transition { from: None, to: Probe, cause };
        self.add(Topic::Progress { leader, follower }, Fact::Transition(Arc::new(transition)));
    }

    fn enter(
        &mut self,
        leader: NodeId,
        follower: NodeId,
        to: ProgressState,
        cause: TransitionCause,
    ) {
        if let Some(from) = self.state(leader, follower) {
            let transition = Transition { from: Some(from), to, cause };
            self.add(Topic::Progress { leader, follower }, Fact::Transition(Arc::new(transition)));
        }
    }
}
