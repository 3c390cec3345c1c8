//! Tracks why a leader's Progress for a follower changed state, as inferred from the events.
use crate::i18n::{Key, keys};
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use litemap::LiteMap;
use raft_core::{MessageType, ProgressState, StateType};

/// One change of a follower's Progress state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProgressChange {
    /// The position after the step that changed the state.
    pub position: usize,
    pub from: ProgressState,
    pub to: ProgressState,
    /// The locale key of the explanation.
    pub cause_key: Key,
}

/// The state changes for each `(leader, follower)` pair, ordered by position.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ProgressChanges(LiteMap<(u64, u64), Vec<ProgressChange>>);

impl ProgressChanges {
    /// Records the changes in the step that led to `position`. Discards changes from that position
    /// on, because a rewind or a new branch has made them invalid.
    pub(crate) fn record(&mut self, position: usize, events: &[Event]) {
        for (_, changes) in &mut self.0 {
            changes.retain(|change| change.position < position);
        }
        for event in events {
            if let Event::Log(LogEvent::ProgressChanged { leader, follower, before, after }) = event
                && before.state != after.state
            {
                let change = ProgressChange {
                    position,
                    from: before.state,
                    to: after.state,
                    cause_key: explain_change(
                        events,
                        *leader,
                        *follower,
                        before.state,
                        after.state,
                    ),
                };
                self.0.entry((*leader, *follower)).or_default().push(change);
            }
        }
    }

    /// Returns the most recent recorded change of the leader's Progress for the follower.
    pub fn last(&self, leader: u64, follower: u64) -> Option<ProgressChange> {
        self.0.get(&(leader, follower))?.last().copied()
    }
}

/// Returns the locale key that explains a state change, given the events of its step.
fn explain_change(
    events: &[Event],
    leader: u64,
    follower: u64,
    from: ProgressState,
    to: ProgressState,
) -> Key {
    let reported = events.iter().find_map(|event| match event {
        Event::Node(NodeEvent::RoleChanged { node, to: StateType::Leader, .. })
            if *node == leader =>
        {
            Some(keys::CAUSE_ELECTED)
        }
        Event::Log(LogEvent::RejectHandled {
            leader: at, follower: peer, stale: false, ..
        }) if (*at, *peer) == (leader, follower) => Some(keys::CAUSE_REJECTED),
        Event::Node(NodeEvent::SnapshotReported { node, peer, arrived })
            if (*node, *peer) == (leader, follower) =>
        {
            Some(match arrived {
                true => keys::CAUSE_SNAPSHOT_ARRIVED,
                false => keys::CAUSE_SNAPSHOT_FAILED,
            })
        }
        Event::Node(NodeEvent::UnreachableReported { node, peer })
            if (*node, *peer) == (leader, follower) =>
        {
            Some(keys::CAUSE_UNREACHABLE)
        }
        _ => None,
    });
    let is_acknowledged = events.iter().any(|event| {
        matches!(event, Event::Network(NetworkEvent::Delivered { message })
            if message.kind == MessageType::MsgAppResp && message.from == follower && message.to == leader && !message.reject)
    });
    reported.unwrap_or(match (from, to) {
        (_, ProgressState::Snapshot) => keys::CAUSE_COMPACTED,
        (ProgressState::Snapshot, _) if is_acknowledged => keys::CAUSE_SNAPSHOT_APPLIED,
        _ if is_acknowledged => keys::CAUSE_ACKNOWLEDGED,
        _ => keys::CAUSE_OTHER,
    })
}
