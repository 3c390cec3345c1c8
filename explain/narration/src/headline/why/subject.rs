//! Finds the event of a step that a row of the Why panel is about.

use cluster::event::{Event, LogEvent, MachineEvent, NodeEvent};
use cluster::view::{HostStage, MessageView};
use raft_core::{MessageType, NodeId, RaftEvent};
use timeline::Variable;

/// How directly an event explains a value. Of several events, the most direct one is chosen.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Bearing {
    /// The event can change the value without another event showing it.
    Possible,
    /// The event is the change.
    Change,
    /// The event is the decision that led to the change.
    Decision,
    /// The event is a rejection, whose report includes the decisions that follow from it.
    Rejection,
    /// The node's memory is replaced by the contents of its disk.
    Disk,
}

/// Returns the position of the event that best explains the new value of a variable of `node`.
pub(super) fn of_change(events: &[Event], node: NodeId, variable: Variable) -> Option<usize> {
    let bearing = |event: &Event| match event {
        Event::Machine(
            MachineEvent::Crashed { node: id, .. }
            | MachineEvent::Restarted { node: id, .. }
            | MachineEvent::DiskLost { node: id }
            | MachineEvent::NodeAdded { node: id },
        ) => (*id == node).then_some(Bearing::Disk),
        Event::Node(event) => bearing_of_node_event(event, node, variable),
        Event::Log(event) => bearing_of_log_event(event, node, variable),
        _ => None,
    };
    let bearings = events.iter().enumerate();
    let (_, at) = bearings.filter_map(|(at, event)| Some((bearing(event)?, at))).max()?;
    Some(at)
}

/// Returns the follower that a variable describes, if it is part of a `Progress`.
pub(super) fn follower_of(variable: Variable) -> Option<NodeId> {
    match variable {
        Variable::Match(id) | Variable::Next(id) | Variable::State(id) => Some(id),
        _ => None,
    }
}

/// Returns whether `variable` is `Next` or the state of the `Progress` of `follower`.
fn is_flow_to(variable: Variable, follower: NodeId) -> bool {
    [Variable::Next(follower), Variable::State(follower)].contains(&variable)
}

fn bearing_of_node_event(event: &NodeEvent, owner: NodeId, variable: Variable) -> Option<Bearing> {
    use Variable::{Applied, Committed, Entry, Role, Term};
    let (node, bearing) = match (event, variable) {
        (NodeEvent::RoleChanged { node, .. }, Role)
        | (NodeEvent::TermChanged { node, .. }, Term)
        | (
            NodeEvent::StageDone { node, stage: HostStage::Advance | HostStage::Respond, .. },
            Applied,
        ) => (node, Bearing::Change),
        (NodeEvent::StageDone { node, stage: HostStage::Apply, work }, Variable::LastApplied)
            if work.snapshot.is_some() =>
        {
            (node, Bearing::Change)
        }
        (NodeEvent::RoleChanged { node, .. }, _) if follower_of(variable).is_some() => {
            (node, Bearing::Decision)
        }
        (
            NodeEvent::SnapshotReported { node, peer, .. },
            Variable::Next(id) | Variable::State(id),
        ) if id == *peer => (node, Bearing::Possible),
        (NodeEvent::Raft { node, event }, _) => match (event, variable) {
            (RaftEvent::RestoredSnapshot { .. }, Role) => (node, Bearing::Possible),
            (RaftEvent::RestoredSnapshot { .. }, Committed | Entry(_)) => (node, Bearing::Decision),
            (RaftEvent::SentSnapshot { to, .. }, _) if is_flow_to(variable, *to) => {
                (node, Bearing::Decision)
            }
            _ => return None,
        },
        _ => return None,
    };
    (*node == owner).then_some(bearing)
}

fn bearing_of_log_event(event: &LogEvent, owner: NodeId, variable: Variable) -> Option<Bearing> {
    use Variable::{Committed, Entry, LastApplied, Role};
    let (node, bearing) = match (event, variable) {
        (LogEvent::Committed { node, .. }, Committed)
        | (
            LogEvent::Applied { node, .. } | LogEvent::SnapshotInstalled { node, .. },
            LastApplied,
        ) => (node, Bearing::Change),
        (
            LogEvent::Appended { node, first, last } | LogEvent::Compacted { node, first, last },
            Entry(index),
        ) if (*first..=*last).contains(&index) => (node, Bearing::Change),
        (LogEvent::Truncated { node, removed, .. }, Entry(index))
            if removed.iter().any(|entry| entry.index == index) =>
        {
            (node, Bearing::Decision)
        }
        (LogEvent::ConfChanged { node, .. }, _)
            if variable == Role || follower_of(variable).is_some() =>
        {
            (node, Bearing::Possible)
        }
        (LogEvent::ProgressChanged { leader, after, .. }, _)
            if follower_of(variable) == Some(after.follower) =>
        {
            (leader, Bearing::Change)
        }
        (LogEvent::RejectHandled { leader, follower, stale: false, .. }, _)
            if is_flow_to(variable, *follower) =>
        {
            (leader, Bearing::Rejection)
        }
        _ => return None,
    };
    (*node == owner).then_some(bearing)
}

/// Returns the position of the event that made `sender` queue `message`, if the step can have a
/// more important one.
pub(super) fn of_message(events: &[Event], sender: NodeId, message: &MessageView) -> Option<usize> {
    use MessageType::{MsgAppResp, MsgPreVoteResp, MsgVoteResp};
    events.iter().position(|event| match (event, message.kind) {
        (
            Event::Node(NodeEvent::Raft {
                event: RaftEvent::CastVote(request) | RaftEvent::RejectedVote(request),
                ..
            }),
            MsgVoteResp | MsgPreVoteResp,
        ) => (request.id, request.from) == (sender, message.to),
        (Event::Log(LogEvent::AppRejected { follower, index, .. }), MsgAppResp) => {
            message.reject && (*follower, *index) == (sender, message.index)
        }
        (Event::Log(LogEvent::Appended { node, last, .. }), MsgAppResp) => {
            !message.reject && (*node, *last) == (sender, message.index)
        }
        _ => false,
    })
}
