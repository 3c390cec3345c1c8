//! Why a leader's Progress for a follower last changed its state, as far as events show it.
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use raft_core::{MessageType, ProgressState, StateType};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The position after the step.
    pub position: usize,
    pub from: ProgressState,
    pub to: ProgressState,
    /// The key of the text that says why.
    pub cause: &'static str,
}

/// Changes by leader and follower, in order of position.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Causes(BTreeMap<(u64, u64), Vec<Change>>);

impl Causes {
    /// Adds the changes of a step and drops those after it, which time going back or a fork made invalid.
    pub fn record(&mut self, position: usize, events: &[Event]) {
        for changes in self.0.values_mut() {
            changes.retain(|change| change.position < position);
        }
        for event in events {
            if let Event::Log(LogEvent::ProgressChanged {
                leader,
                follower,
                before,
                after,
            }) = event
                && before.state != after.state
            {
                let change = Change {
                    position,
                    from: before.state,
                    to: after.state,
                    cause: cause(events, *leader, *follower, before.state, after.state),
                };
                self.0.entry((*leader, *follower)).or_default().push(change);
            }
        }
    }

    /// The last change that was seen.
    pub fn last(&self, leader: u64, follower: u64) -> Option<Change> {
        self.0.get(&(leader, follower))?.last().copied()
    }
}

fn cause(
    events: &[Event],
    leader: u64,
    follower: u64,
    from: ProgressState,
    to: ProgressState,
) -> &'static str {
    let reported = events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::RoleChanged {
            node,
            to: StateType::Leader,
            ..
        }) if *node == leader => Some("cause.elected"),
        Event::Log(LogEvent::RejectHandled {
            leader: at,
            follower: peer,
            stale: false,
            ..
        }) if (*at, *peer) == (leader, follower) => Some("cause.rejected"),
        Event::Node(NodeEvent::SnapshotReported {
            node,
            peer,
            arrived,
        }) if (*node, *peer) == (leader, follower) => Some(match arrived {
            true => "cause.snapshot_arrived",
            false => "cause.snapshot_failed",
        }),
        Event::Node(NodeEvent::UnreachableReported { node, peer })
            if (*node, *peer) == (leader, follower) =>
        {
            Some("cause.unreachable")
        }
        _ => None,
    });
    let answered = events.iter().any(|event| {
        matches!(event, Event::Network(NetworkEvent::Delivered { message })
            if message.kind == MessageType::MsgAppResp && message.from == follower && message.to == leader && !message.reject)
    });
    reported.unwrap_or(match (from, to) {
        (_, ProgressState::Snapshot) => "cause.compacted",
        (ProgressState::Snapshot, _) if answered => "cause.snapshot_applied",
        _ if answered => "cause.acknowledged",
        _ => "cause.other",
    })
}
