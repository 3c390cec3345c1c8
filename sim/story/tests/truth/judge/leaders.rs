//! Checks for the sentences about leaders that are elected, step down or transfer leadership.

use super::votes::is_from_leader;
use super::{ASSERTS_NOTHING, Checks, Judge, is_leader, progress};
use crate::oracle::voters;
use cluster::event::NodeEvent;
use raft_core::{MessageType, RaftEvent, StateType};
use story::Sentence as S;

impl Judge<'_> {
    fn steps_down(&self, name: &str) -> bool {
        happened!(self, Node(NodeEvent::RoleChanged { node, from: StateType::Leader, .. })
            if *node == self.id(name))
            && self.state_confirms(!is_leader(self.node(name)))
    }

    /// Returns whether `peer` has acknowledged the whole log of `leader`.
    fn peer_is_current(&self) -> bool {
        let leader = self.node("leader");
        progress(leader, self.id("peer")).is_some_and(|row| row.matched == leader.log.last)
    }

    fn queued(&self, from: &str, to: &str, kind: MessageType) -> bool {
        let mut messages = self.oracle.lab.outgoing(self.id(from)).iter();
        messages.any(|message| (message.to, message.msg_type) == (self.id(to), kind))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[S::Elected, S::ElectedUncounted], |j| {
        j.becomes("node", StateType::Leader)
    }),
    (&[S::Elected], |j| j.tallies_votes()),
    (&[S::ElectedWhy, S::ElectedWith], |j| {
        let last = j.oracle.entry_at(j.id("node"), j.node("node").log.last);
        j.state_confirms(
            last.is_some_and(|entry| entry.text.is_empty() && entry.term == j.number("term")),
        )
    }),
    (&[S::ElectedWith], |j| {
        j.entry(|entry| j.oracle.has_entry(j.id("node"), entry) && j.oracle.is_committed(entry))
    }),
    (&[S::TwoLead, S::TwoLeadWhy, S::TwoLeadNext], |j| {
        let (old, new) = (j.node("old"), j.node("new"));
        is_leader(old)
            && is_leader(new)
            && old.term < new.term
            && (old.term, new.term) == (j.number("old_term"), j.number("term"))
    }),
    (&[S::Deposed, S::DeposedVote, S::DeposedAnswer], |j| {
        j.steps_down("old")
    }),
    (&[S::Deposed], |j| {
        j.learns_term("old", "from", is_from_leader)
    }),
    (&[S::DeposedVote], |j| {
        j.learns_term("old", "from", |m| m.kind == MessageType::MsgVote)
    }),
    (&[S::DeposedAnswer], |j| {
        j.learns_term("old", "from", |_| true) && j.before("old").term < j.number("term")
    }),
    (&[S::NoQuorum, S::StopsLeading], |j| j.steps_down("node")),
    (&[S::NoQuorum, S::NoQuorumWhy], |j| {
        let leader = j.before("node");
        let is_active =
            |id| id == leader.id || progress(leader, id).is_some_and(|row| row.recent_active);
        j.describes_quorum(&leader.config) && !j.oracle.is_quorum(&leader.config, is_active)
    }),
    (&[S::HandsOver, S::Prepares, S::TransferDrops], |j| {
        logged!(j, RaftEvent::TransferStarted { to, .. }
            | RaftEvent::TimeoutNowAfterAppend { to, .. } if *to == j.id("peer"))
            && j.state_confirms(j.node("leader").lead_transferee == j.id("peer"))
    }),
    (&[S::HandsOver], |j| {
        j.state_confirms(j.queued("leader", "peer", MessageType::MsgTimeoutNow))
    }),
    (&[S::HandsOverWhy], |j| {
        j.state_confirms(j.peer_is_current())
    }),
    (&[S::PreparesWhy], |j| {
        j.state_confirms(!j.peer_is_current())
    }),
    (&[S::TransferForwarded], |j| {
        j.queued("node", "leader", MessageType::MsgTransferLeader)
    }),
    (&[S::TransferIgnored], |j| {
        j.state_confirms(
            [0, j.before("node").lead_transferee].contains(&j.node("node").lead_transferee),
        )
    }),
    (&[S::TransferLearner], |j| {
        j.node("node").config.learners.contains(&j.id("peer"))
    }),
    (&[S::TransferNotMember], |j| {
        let config = &j.node("node").config;
        voters(config, |id| id == j.id("peer")).is_empty()
            && !config.learners.contains(&j.id("peer"))
    }),
    (&[S::TransferRepeated], |j| {
        j.state_confirms(j.before("node").lead_transferee == j.id("peer"))
    }),
    (&[S::TransferNoLeader], |j| {
        j.state_confirms(j.node("node").lead == 0)
    }),
    (&[S::TransferStale], |j| {
        j.delivered("peer", "node", |m| m.term < j.node("node").term)
    }),
    (&[S::TransferAborted], |j| {
        j.state_confirms(
            j.before("leader").lead_transferee == j.id("peer")
                && j.node("leader").lead_transferee != j.id("peer"),
        )
    }),
    (&[S::TransferLate], |j| {
        let timeout = j.oracle.lab.config().map(|config| config.election_tick);
        Some(j.before("leader").timers.election_elapsed + 1) >= timeout
    }),
    (
        &[S::TransferReplaced],
        |j| logged!(j, RaftEvent::TransferAborted { to, .. } if *to == j.id("peer")),
    ),
    (&[S::TransferRemoved], |j| {
        voters(&j.node("leader").config, |id| id == j.id("peer")).is_empty()
    }),
    (&[S::DeposedVoteWhy, S::ElectedNext], ASSERTS_NOTHING),
];
