//! Notices when a cluster comes to rest.

use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, NodeView};
use raft_core::StateType::{Follower, Leader};
use status::Status;
use timeline::lab::Lab;

/// Whether something has happened that has not come to rest yet.
#[derive(Default)]
pub(crate) struct Activity {
    is_unfolding: bool,
    /// Whether the cluster has done anything that the narration tells.
    has_stirred: bool,
    /// The virtual time of the last progress.
    progress_ms: u64,
    /// Of the elections that have no winner, only the first counts.
    has_campaigned: bool,
}

impl Activity {
    /// Starts with whatever `lab` is doing.
    pub(crate) fn new(lab: &Lab) -> Self {
        let campaigns = |node: &NodeView| node.up && !matches!(node.role, Follower | Leader);
        let status = Status::of(lab);
        Activity {
            is_unfolding: status.is_busy(),
            has_stirred: false,
            progress_ms: lab.now_ms(),
            has_campaigned: status.nodes.iter().any(campaigns),
        }
    }

    /// Takes note of a step that is not an action.
    pub(crate) fn observe(&mut self, lab: &Lab, events: &[Event], is_told: bool) {
        self.has_stirred |= is_told;
        for event in events {
            if self.is_progress(event) {
                (self.is_unfolding, self.has_stirred) = (true, true);
                self.progress_ms = lab.now_ms();
            }
        }
    }

    /// Returns `true` once, as soon as only heartbeats and timers are left, or the cluster has been
    /// busy for an election timeout without any progress.
    pub(crate) fn comes_to_rest(&mut self, lab: &Lab, events: &[Event]) -> bool {
        let is_within_ready = matches!(events.first(), Some(Event::Node(NodeEvent::StageDone { stage, .. }))
            if !matches!(stage, HostStage::Advance | HostStage::Respond));
        let timeout_ms = lab.config().map_or(0, |it| it.election_tick * it.tick_ms);
        let is_stuck = lab.now_ms() > self.progress_ms + timeout_ms;
        let rests =
            self.is_unfolding && !is_within_ready && (is_stuck || !Status::of(lab).is_busy());
        if rests {
            self.is_unfolding = false;
        }
        rests && self.has_stirred
    }

    fn is_progress(&mut self, event: &Event) -> bool {
        match *event {
            Event::Client(_) | Event::Log(LogEvent::Appended { .. } | LogEvent::Applied { .. }) => {
                true
            }
            // A follower that catches up from a snapshot appends and applies no entry.
            Event::Log(LogEvent::ProgressChanged { ref before, ref after, .. }) => {
                before.matched < after.matched
            }
            Event::Node(NodeEvent::RoleChanged { from: Follower, .. }) => {
                !std::mem::replace(&mut self.has_campaigned, true)
            }
            Event::Node(NodeEvent::RoleChanged { from, to, .. }) => from == Leader || to == Leader,
            _ => false,
        }
    }
}
