//! Checks for the sentences about leaders that are elected, step down or transfer leadership.

use super::votes::is_from_leader;
use super::{ASSERTS_NOTHING, Checks, Judge, is_leader, progress};
use crate::oracle::voters;
use cluster::event::NodeEvent;
use i18n::keys::*;
use raft_core::{MessageType, RaftEvent, StateType};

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
    (&[TOLD_ELECTED, TOLD_ELECTED_UNCOUNTED], |j| j.becomes("node", StateType::Leader)),
    (&[TOLD_ELECTED], |j| j.tallies_votes()),
    (&[TOLD_ELECTED_WHY, TOLD_ELECTED_WITH], |j| {
        let last = j.oracle.entry_at(j.id("node"), j.node("node").log.last);
        j.state_confirms(
            last.is_some_and(|entry| entry.text.is_empty() && entry.term == j.number("term")),
        )
    }),
    (&[TOLD_ELECTED_WITH], |j| {
        j.entry(|entry| j.oracle.has_entry(j.id("node"), entry) && j.oracle.is_committed(entry))
    }),
    (&[TOLD_TWO_LEAD, TOLD_TWO_LEAD_WHY, TOLD_TWO_LEAD_NEXT], |j| {
        let (old, new) = (j.node("old"), j.node("new"));
        is_leader(old)
            && is_leader(new)
            && old.term < new.term
            && (old.term, new.term) == (j.number("old_term"), j.number("term"))
    }),
    (&[TOLD_TWO_LEAD], |j| {
        let old = j.node("old");
        let is_in_old_term = |id| j.oracle.node(id).is_some_and(|it| it.term <= old.term);
        let leaders = j.oracle.nodes.iter().filter(|it| is_leader(it));
        leaders.count() as u64 == j.number("other_count") + 1
            && !j.oracle.is_quorum(&old.config, is_in_old_term)
    }),
    (&[TOLD_DEPOSED, TOLD_DEPOSED_VOTE, TOLD_DEPOSED_ANSWER], |j| j.steps_down("old")),
    (&[TOLD_DEPOSED], |j| j.learns_term("old", "from", is_from_leader)),
    (&[TOLD_DEPOSED_VOTE], |j| j.learns_term("old", "from", |m| m.kind == MessageType::MsgVote)),
    (&[TOLD_DEPOSED_ANSWER], |j| {
        j.learns_term("old", "from", |_| true) && j.before("old").term < j.number("term")
    }),
    (&[TOLD_REPLY_TO_OLD_TERM], |j| {
        let (old, from) = (j.id("old"), j.id("from"));
        let is_stale = |it: &crate::oracle::Sent| {
            it.is_on(old, from)
                && it.end.is_some()
                && !it.is_lost
                && it.message.term < j.number("term")
                && matches!(it.message.kind, MessageType::MsgHeartbeat | MessageType::MsgApp)
        };
        j.delivered("from", "old", |m| m.kind == MessageType::MsgAppResp && m.index == 0)
            && j.oracle.history.sent.values().any(is_stale)
    }),
    (&[TOLD_LEASE_ONLY_VOTES], |j| j.oracle.lab.config().is_some_and(|it| it.check_quorum)),
    (&[TOLD_NO_QUORUM, TOLD_STOPS_LEADING], |j| j.steps_down("node")),
    (&[TOLD_NO_QUORUM, TOLD_NO_QUORUM_WHY], |j| {
        let leader = j.before("node");
        let is_active =
            |id| id == leader.id || progress(leader, id).is_some_and(|row| row.recent_active);
        j.describes_quorum(&leader.config) && !j.oracle.is_quorum(&leader.config, is_active)
    }),
    (&[TOLD_HANDS_OVER, TOLD_PREPARES, TOLD_TRANSFER_DROPS], |j| {
        logged!(j, RaftEvent::TransferStarted { to, .. }
            | RaftEvent::TimeoutNowAfterAppend { to, .. } if *to == j.id("peer"))
            && j.state_confirms(j.node("leader").lead_transferee == j.id("peer"))
    }),
    (&[TOLD_HANDS_OVER], |j| {
        j.state_confirms(j.queued("leader", "peer", MessageType::MsgTimeoutNow))
    }),
    (&[TOLD_HANDS_OVER_WHY], |j| j.state_confirms(j.peer_is_current())),
    (&[TOLD_PREPARES_WHY], |j| j.state_confirms(!j.peer_is_current())),
    (&[TOLD_TRANSFER_FORWARDED], |j| j.queued("node", "leader", MessageType::MsgTransferLeader)),
    (&[TOLD_TRANSFER_IGNORED], |j| {
        j.state_confirms(
            [0, j.before("node").lead_transferee].contains(&j.node("node").lead_transferee),
        )
    }),
    (&[TOLD_TRANSFER_LEARNER], |j| j.node("node").config.learners.contains(&j.id("peer"))),
    (&[TOLD_TRANSFER_NOT_MEMBER], |j| {
        let config = &j.node("node").config;
        voters(config, |id| id == j.id("peer")).is_empty()
            && !config.learners.contains(&j.id("peer"))
    }),
    (&[TOLD_TRANSFER_REPEATED], |j| {
        j.state_confirms(j.before("node").lead_transferee == j.id("peer"))
    }),
    (&[TOLD_TRANSFER_NO_LEADER], |j| j.state_confirms(j.node("node").lead == 0)),
    (&[TOLD_TRANSFER_STALE], |j| {
        // A follower that forwards the request leaves the target of the transfer in `From`.
        let node = j.node("node");
        j.oracle
            .delivered_messages()
            .any(|m| (m.text.message().from, m.to) == (j.id("peer"), node.id) && m.term < node.term)
    }),
    (&[TOLD_TRANSFER_ABORTED], |j| {
        j.state_confirms(
            j.before("leader").lead_transferee == j.id("peer")
                && j.node("leader").lead_transferee != j.id("peer"),
        )
    }),
    (&[TOLD_TRANSFER_LATE], |j| {
        let timeout = j.oracle.lab.config().map(|config| config.election_tick);
        Some(j.before("leader").timers.election_elapsed + 1) >= timeout
    }),
    (
        &[TOLD_TRANSFER_REPLACED],
        |j| logged!(j, RaftEvent::TransferAborted { to, .. } if *to == j.id("peer")),
    ),
    (&[TOLD_TRANSFER_REMOVED], |j| {
        voters(&j.node("leader").config, |id| id == j.id("peer")).is_empty()
    }),
    (&[TOLD_DEPOSED_VOTE_WHY, TOLD_ELECTED_NEXT], ASSERTS_NOTHING),
];
