//! Picks the steps at which playback of a backoff stops: four for each rejection.

use crate::store::run::playback::Waypoint;
use cluster::event::{Event, LogEvent, NetworkEvent};
use raft_core::{Index, MessageType, NodeId};

/// A rehearsed step.
pub(super) struct Step {
    pub at_ms: u64,
    pub events: Vec<Event>,
}

/// The parts of a rejection, in order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    AppendSent,
    Rejected,
    ResponseSent,
    NextLowered,
}

impl Phase {
    const ALL: [Phase; 4] =
        [Phase::AppendSent, Phase::Rejected, Phase::ResponseSent, Phase::NextLowered];

    /// Returns the phase of a rejection by the follower `node` that `event` could represent, and
    /// the `Index` of the `MsgApp` concerned.
    fn from_event(event: &Event, node: NodeId) -> Option<(Phase, Index)> {
        match event {
            Event::Network(NetworkEvent::Sent { message }) => match message.kind {
                MessageType::MsgApp if message.to == node => {
                    Some((Phase::AppendSent, message.index))
                }
                MessageType::MsgAppResp if message.from == node && message.reject => {
                    Some((Phase::ResponseSent, message.index))
                }
                _ => None,
            },
            Event::Log(LogEvent::AppRejected { follower, index, .. }) if *follower == node => {
                Some((Phase::Rejected, *index))
            }
            Event::Log(LogEvent::RejectHandled { follower, rejected, stale: false, .. })
                if *follower == node =>
            {
                Some((Phase::NextLowered, *rejected))
            }
            _ => None,
        }
    }
}

/// Returns the four stops of each rejection by `follower` that lies entirely within `steps`.
/// Repeated probes and stale responses get no stops.
pub(super) fn rejection_stops(steps: &[Step], follower: NodeId) -> Vec<Waypoint> {
    let (mut stops, mut seen) = (Vec::new(), Vec::new());
    for (number, step) in (1..).zip(steps) {
        for event in &step.events {
            let Some((phase, index)) = Phase::from_event(event, follower) else {
                continue;
            };
            let stop = Waypoint { steps: number, at_ms: step.at_ms, subject: Some(event.clone()) };
            seen.push((phase, index, stop));
            if phase == Phase::NextLowered {
                let mut rest = seen.drain(..);
                let mut find = |wanted| rest.find(|it| (it.0, it.1) == (wanted, index));
                let whole = Phase::ALL.iter().map(|phase| Some(find(*phase)?.2));
                stops.extend(whole.collect::<Option<Vec<_>>>().unwrap_or_default());
            }
        }
    }
    stops
}
