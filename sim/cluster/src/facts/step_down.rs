//! Why a leader has stepped down.

use crate::event::{Event, NetworkEvent, NodeEvent};
use raft_core::{NodeId, RaftEvent, Term};

/// Why a leader has become a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepDown {
    /// CheckQuorum has found too few active voters.
    NoQuorum,
    /// It has received a message of a later term.
    LaterTerm {
        /// The sender of the message.
        from: NodeId,
        /// The term that the former leader is in now.
        term: Term,
    },
    /// It has applied a membership change after which it is not a voter.
    NotVoter,
}

impl StepDown {
    /// Returns why `leader` has become a follower in `term`, given the events of that one
    /// [call](Event::starts_call). A trace need not record the reason.
    pub fn of(call: &[Event], leader: NodeId, term: Term) -> Option<Self> {
        let has_logged = |test: fn(&RaftEvent) -> bool| {
            call.iter()
                .any(|it| matches!(it, Event::Node(NodeEvent::Raft { event, .. }) if test(event)))
        };
        if has_logged(|it| matches!(it, RaftEvent::SteppedDown { .. })) {
            return Some(Self::NoQuorum);
        }
        if let Some(Event::Network(NetworkEvent::Delivered { message })) = call.first()
            && message.to == leader
            && message.term >= term
        {
            return Some(Self::LaterTerm {
                from: message.from,
                term,
            });
        }
        has_logged(|it| matches!(it, RaftEvent::SwitchedConfig { .. })).then_some(Self::NotVoter)
    }
}
