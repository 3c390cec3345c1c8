//! Finds what a node is waiting for: its disk, or its election timeout.

use cluster::view::{HostStage, HostThread, NodeView, TimersView};
use raft_core::StateType;
use status::Links;
use timeline::lab::Lab;

/// Returns whether a node's host is blocked in an fsync on a stalled disk.
pub(crate) fn waits_for_disk(node: &NodeView) -> bool {
    let host = &node.host;
    let threads = host.threads.iter().map(|thread| thread.stage);
    let mut stages = threads.chain([host.stage]).flatten();
    let uses_disk = |stage: HostStage| stage.uses_disk();
    node.up && host.disk_stalled && stages.any(uses_disk)
}

/// Returns whether a node gets no ticks because the loop that delivers them waits for a stalled
/// disk. That requires synchronous writes.
pub(crate) fn ticks_wait_for_disk(node: &NodeView) -> bool {
    let host = &node.host;
    node.up && host.disk_stalled && !host.is_async() && host.stage.is_some_and(HostStage::uses_disk)
}

/// Returns whether a node's responses to appends are queued behind a write to a stalled disk.
pub(crate) fn responses_wait_for_disk(node: &NodeView) -> bool {
    let mut threads = node.host.threads.iter();
    let append = threads.find(|it| it.thread == HostThread::Append);
    let stage = append.map_or(node.host.stage, |thread| thread.stage);
    node.host.disk_stalled && stage.is_some_and(HostStage::uses_disk)
}

/// Returns the running voter whose election timer expires first among those that do not hear from a
/// leader.
pub(crate) fn first_to_time_out<'a>(lab: &Lab, nodes: &'a [NodeView]) -> Option<&'a NodeView> {
    let links = Links::of(&lab.links());
    let is_running = |node: &&NodeView| status::is_responsive(node) && !ticks_wait_for_disk(node);
    let hears_leader = |node: &NodeView| {
        let mut leaders = nodes.iter().filter(is_running);
        leaders.any(|leader| {
            let is_current = leader.role == StateType::Leader && leader.term >= node.term;
            is_current && links.reaches(leader.id, node.id)
        })
    };
    let waiting = nodes.iter().filter(is_running);
    let waiting = waiting.filter(|node| node.role != StateType::Leader && !hears_leader(node));
    let voters = waiting.filter(|node| node.config.voters.contains(&node.id));
    let counting = voters.filter(|node| remaining_ms(&node.timers) > 0);
    counting.min_by_key(|node| remaining_ms(&node.timers))
}

/// Returns the virtual milliseconds until a node's election timer expires.
fn remaining_ms(timers: &TimersView) -> u64 {
    let timeout = timers.randomized_election_timeout;
    timeout.saturating_sub(timers.election_elapsed) * timers.tick_ms
}
