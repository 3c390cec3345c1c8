//! Checks for the sentences with which Follow tells an election. They use the events, raft's log
//! lines and the queues.

use super::{Checks, Judge};
use cluster::event::{NetworkEvent, NodeEvent};
use cluster::view::{HostStage, WalRecordView};
use i18n::keys::*;
use raft_core::{RaftEvent, StateType};

impl Judge<'_> {
    /// Returns whether `node` has queued the message that the arguments describe.
    fn queues_ballot(&self, is_rejection: bool) -> bool {
        let mut queues = self.oracle.queues(self.id("node")).into_iter();
        let wanted = (self.id("peer"), is_rejection);
        self.has_crashed()
            || queues.any(|it| {
                (it.to, it.reject) == wanted && it.kind.to_string() == self.text("message")
            })
    }

    fn has_request_in_msgs(&self) -> bool {
        let mut msgs = self.oracle.lab.outgoing(self.id("node")).iter();
        msgs.any(|it| {
            (it.to, it.term) == (self.id("peer"), self.number("term"))
                && it.msg_type.to_string() == self.text("message")
        })
    }

    fn polls(&self, is_granted: bool) -> bool {
        happened!(self, Node(NodeEvent::Raft { event: RaftEvent::ReceivedVote { id, from, granted, response, .. }, .. })
            if (*id, *from, *granted) == (self.id("node"), self.id("peer"), is_granted)
                && response.to_string().contains("Pre") == (self.text("ballot") == "pre-vote"))
    }

    /// Returns whether a request has arrived whose log `is_behind` that of the voter, or is not.
    fn gets_request(&self, is_behind: bool) -> bool {
        // A later message of the same step can have changed the log.
        let earlier = self.is_batch().then(|| self.before("node").log);
        let logs = || earlier.into_iter().chain([self.node("node").log]);
        self.has_crashed()
            || happened!(self, Network(NetworkEvent::Delivered { message })
            if (message.from, message.to) == (self.id("peer"), self.id("node"))
                && logs().any(|own| {
                    ((message.log_term, message.index) < (own.last_term, own.last)) == is_behind
                }))
    }

    fn starts_campaign(&self) -> bool {
        happened!(self, Node(NodeEvent::Raft { event: RaftEvent::StartingElection { id, .. }, .. })
            if *id == self.id("node"))
    }

    fn ticks(&self) -> bool {
        happened!(self, Node(NodeEvent::Ticked { node }) if *node == self.id("node"))
    }

    fn takes_role(&self, role: StateType) -> bool {
        happened!(self, Node(NodeEvent::RoleChanged { node, to, term, .. })
            if (*node, *to, *term) == (self.id("node"), role, self.number("term")))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_FOLLOW_TIMEOUT], |j| j.starts_campaign() && j.ticks()),
    (&[TOLD_FOLLOW_HUP], |j| j.starts_campaign() && j.state_confirms(!j.ticks())),
    (&[TOLD_FOLLOW_PRE_CANDIDATE], |j| {
        happened!(j, Node(NodeEvent::Raft { event: RaftEvent::BecamePreCandidate { id, .. }, .. })
            if *id == j.id("node"))
    }),
    (&[TOLD_FOLLOW_CANDIDATE], |j| {
        happened!(j, Node(NodeEvent::Raft { event: RaftEvent::BecameCandidate { id, term }, .. })
            if (*id, *term) == (j.id("node"), j.number("term")))
    }),
    (&[TOLD_FOLLOW_OWN_BALLOT], |j| j.id("peer") == j.id("node") && j.queues_ballot(false)),
    (&[TOLD_FOLLOW_REQUESTS, TOLD_FOLLOW_REQUESTS_LATER, TOLD_FOLLOW_GRANTS], |j| {
        j.queues_ballot(false)
    }),
    (&[TOLD_FOLLOW_REQUESTS], |j| j.state_confirms(j.has_crashed() || j.has_request_in_msgs())),
    (&[TOLD_FOLLOW_REQUESTS_LATER], |j| !j.has_request_in_msgs()),
    (&[TOLD_FOLLOW_LOG_CURRENT], |j| j.gets_request(false)),
    (&[TOLD_FOLLOW_LOG_BEHIND], |j| j.gets_request(true)),
    (&[TOLD_FOLLOW_DENIES], |j| j.queues_ballot(true)),
    (&[TOLD_FOLLOW_BALLOT_SENT], |j| {
        happened!(j, Network(NetworkEvent::Sent { message })
            if (message.from, message.to) == (j.id("node"), j.id("peer"))
                && message.kind.to_string() == j.text("message"))
    }),
    (&[TOLD_FOLLOW_VOTE_SAVED], |j| {
        let mut records = j.node("node").host.wal_records.iter().rev();
        let newest = records.find_map(|(record, _)| match *record {
            WalRecordView::HardState { term, vote, .. } => Some((term, vote)),
            _ => None,
        });
        happened!(j, Node(NodeEvent::StageDone { node, stage: HostStage::WalSave, .. }) if *node == j.id("node"))
            && newest == Some((j.number("term"), j.id("peer")))
    }),
    (&[TOLD_FOLLOW_POLLS_OWN], |j| j.id("peer") == j.id("node") && j.polls(true)),
    (&[TOLD_FOLLOW_POLLS_GRANT], |j| j.polls(true)),
    (&[TOLD_FOLLOW_POLLS_DENIAL], |j| j.polls(false)),
    (&[TOLD_FOLLOW_ELECTED], |j| j.takes_role(StateType::Leader)),
];
