//! What a node waits for, and how far that has come. *Why* words it for one variable, and the
//! history for the writes of a bad period.

use crate::exchange::{Place, reaches};
use crate::{Status, voters};
use cluster::input::RequestId;
use cluster::view::{MessageView, NodeView};
use raft_core::MessageType::{self, *};
use raft_core::{Index, NodeId, Term};

/// A node that needs a message from some others.
pub struct Wait {
    pub node: NodeId,
    /// The term of the exchange.
    pub term: Term,
    pub awaited: Awaited,
    pub missing: Vec<NodeId>,
}

#[derive(Clone, Copy)]
pub enum Awaited {
    /// The forwarded proposal of a write.
    Proposal(RequestId),
    Acknowledgement(Index),
    /// The news that `index` is committed. The leader can have compacted an entry that the node
    /// lacks.
    Commit {
        index: Index,
        is_compacted: bool,
    },
    /// Any response that resumes a probe.
    ProbeResponse,
    /// The acknowledgement of this index, which resumes a full window or ends a snapshot.
    Room(Index),
    Vote,
    PreVote,
    /// The request for a vote from the target of a transfer.
    Campaign,
    /// Any message from the leader of a later term.
    LaterTerm,
}

/// The message in progress that is nearest to ending a wait.
pub enum Leg<'a> {
    /// A leader acknowledges to itself when its own write has finished.
    OwnWrite,
    Response(Place, &'a MessageView),
    Request(Place, &'a MessageView),
}

impl Status<'_> {
    /// Returns what a leader needs before it can commit `index`.
    pub fn wait_to_commit(&self, leader: &NodeView, index: Index) -> Wait {
        let has_acknowledged = |id: &NodeId| {
            leader.progress.iter().any(|row| row.follower == *id && row.matched >= index)
        };
        let missing = voters(leader).into_iter().filter(|id| !has_acknowledged(id)).collect();
        let awaited = Awaited::Acknowledgement(index);
        Wait { node: leader.id, term: leader.term, awaited, missing }
    }

    /// Returns what a follower needs before it knows that `index` is committed.
    pub fn wait_to_learn(&self, node: &NodeView, leader: &NodeView, index: Index) -> Wait {
        let is_compacted = node.log.last < index && index < leader.log.first;
        let awaited = Awaited::Commit { index, is_compacted };
        Wait { node: node.id, term: leader.term, awaited, missing: vec![leader.id] }
    }
}

impl Wait {
    /// Finds among some [messages in progress](Status::messages_in_progress) how far the exchange
    /// with `peer` is. Returns `None` if no message can end the wait.
    pub fn leg<'a>(&self, peer: NodeId, messages: &'a [(Place, MessageView)]) -> Option<Leg<'a>> {
        if peer == self.node {
            return Some(Leg::OwnWrite);
        }
        let on_link =
            |from, to| messages.iter().filter(move |(_, it)| (it.from, it.to) == (from, to));
        // Of two messages in one place, the response to the request says more than a heartbeat's.
        let distance = |(place, it): &&(Place, MessageView)| {
            (*place, !self.awaited.kinds().contains(&it.kind))
        };
        let responses = on_link(peer, self.node).filter(|(_, it)| self.is_ended_by(it));
        if let Some((place, response)) = responses.min_by_key(distance) {
            return Some(Leg::Response(*place, response));
        }
        let mut requests = on_link(self.node, peer).filter(|(_, it)| self.is_request(it));
        let (place, request) = requests.find(|(_, it)| reaches(it, self.requested_index()))?;
        Some(Leg::Request(*place, request))
    }

    /// Returns whether a message asks for the awaited one, even if it ends before the entry.
    pub fn is_request(&self, message: &MessageView) -> bool {
        self.awaited.request_kinds().contains(&message.kind) && message.term == self.term
    }

    /// Returns the index that a request must reach, or 0.
    pub fn requested_index(&self) -> Index {
        if let Awaited::Acknowledgement(index) = self.awaited { index } else { 0 }
    }

    fn is_ended_by(&self, message: &MessageView) -> bool {
        let MessageView { kind, term, .. } = *message;
        match self.awaited {
            Awaited::Proposal(write) => {
                let mut entries = message.text.message().entries.iter();
                kind == MsgProp && entries.any(|it| RequestId::of_write(it) == Some(write))
            }
            Awaited::Campaign => kind == MsgVote && term > self.term,
            Awaited::LaterTerm => term > self.term && !matches!(kind, MsgVote | MsgPreVote),
            _ if term != self.term => false,
            Awaited::Acknowledgement(index) | Awaited::Room(index) => {
                kind == MsgAppResp && !message.reject && message.index >= index
            }
            Awaited::Commit { index, is_compacted } => {
                // An append from before the compaction can still bring the entry.
                let leaves_gap = is_compacted && message.index >= index;
                let tells = matches!(kind, MsgApp | MsgHeartbeat) && message.commit >= index;
                tells && !leaves_gap || kind == MsgSnap
            }
            Awaited::ProbeResponse => matches!(kind, MsgAppResp | MsgHeartbeatResp),
            Awaited::Vote | Awaited::PreVote => self.awaited.kinds().contains(&kind),
        }
    }
}

impl Awaited {
    /// Returns the types that such a message usually has.
    pub fn kinds(self) -> &'static [MessageType] {
        match self {
            Self::Proposal(_) => &[MsgProp],
            Self::Acknowledgement(_) | Self::ProbeResponse | Self::Room(_) => &[MsgAppResp],
            Self::Commit { .. } | Self::LaterTerm => &[MsgApp, MsgHeartbeat, MsgSnap],
            Self::Vote => &[MsgVoteResp],
            Self::PreVote => &[MsgPreVoteResp],
            Self::Campaign => &[MsgVote],
        }
    }

    /// Returns the types of the message that asks for it, the usual one first. There are none if it
    /// is sent unasked.
    pub fn request_kinds(self) -> &'static [MessageType] {
        match self {
            Self::Proposal(_) | Self::Commit { .. } | Self::LaterTerm => &[],
            Self::Acknowledgement(_) | Self::ProbeResponse | Self::Room(_) => &[MsgApp, MsgSnap],
            Self::Vote => &[MsgVote],
            Self::PreVote => &[MsgPreVote],
            Self::Campaign => &[MsgTimeoutNow],
        }
    }
}
