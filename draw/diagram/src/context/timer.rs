//! A node's running election timer.
use cluster::view::{NodeView, TimersView};
use raft_core::StateType;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Timer(TimersView);

impl Timer {
    /// Returns `None` if the node has no running election timer.
    pub(crate) fn of(node: &NodeView) -> Option<Self> {
        let has_timeout = node.timers.randomized_election_timeout > 0;
        (node.up && node.role != StateType::Leader && has_timeout).then_some(Timer(node.timers))
    }

    /// Returns the elapsed part of the timeout at a virtual time, from 0 to 1. It grows evenly
    /// between two ticks.
    pub(crate) fn elapsed_part(self, at_ms: f64) -> f64 {
        let Timer(timers) = self;
        let tick = timers.tick_ms.max(1) as f64;
        let part_of_tick =
            timers.last_tick_ms.map_or(0.0, |last| ((at_ms - last as f64) / tick).clamp(0.0, 1.0));
        let elapsed = timers.election_elapsed as f64 + part_of_tick;
        (elapsed / timers.randomized_election_timeout as f64).min(1.0)
    }
}
