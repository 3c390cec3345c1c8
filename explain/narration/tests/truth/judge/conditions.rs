//! Checks for the conditions that Why gives for a changed value.

use super::{Checks, Judge};
use crate::oracle::voters;
use cluster::event::{LogEvent, NodeEvent};
use cluster::view::{HostStage, MessageView};
use i18n::keys::*;
use raft_core::MessageType::{MsgApp, MsgAppResp, MsgHeartbeat, MsgSnap};
use raft_core::{NodeId, RaftEvent};

impl Judge<'_> {
    /// Returns whether `node` handled the named message, and whether that satisfies `test`.
    fn handled(&self, test: impl Fn(&MessageView) -> bool) -> bool {
        self.delivered("from", "node", |m| self.names_message(m.kind) && test(m))
    }

    /// Returns whether `holders` and the counts describe the voters of `node` that satisfy `test`,
    /// and whether those are a quorum.
    fn holders_are_quorum(&self, test: impl Fn(NodeId) -> bool) -> bool {
        let config = &self.history("node").config;
        self.counts(config, &test)
            && voters(config, &test).into_iter().eq(self.ids("holders"))
            && self.oracle.is_quorum(config, &test)
    }

    fn election_ticks(&self) -> u64 {
        self.oracle.lab.config().map_or(0, |it| it.election_tick)
    }

    /// Returns whether the last reported `Next` of `node` for `peer` is the argument `next`.
    fn names_next(&self) -> bool {
        let row = self.history("node").rows.get(&self.id("peer"));
        row.is_some_and(|row| row.next == self.number("next"))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_APPLIED_ADVANCES], |j| {
        happened!(j, Node(NodeEvent::StageDone {
            node, stage: HostStage::Advance | HostStage::Respond, ..
        }) if *node == j.id("node"))
            && j.number("old") < j.number("index")
            && if j.oracle.history.is_server {
                j.number("index") == j.node("node").log.applied
            } else {
                j.number("index") <= j.history("node").applied
            }
    }),
    (&[TOLD_ENTRY_CREATED], |j| {
        let index = j.number("index");
        j.history_before("node").leads() | logged!(j, RaftEvent::BecameLeader { .. })
            && happened!(j, Log(LogEvent::Appended { node, first, last })
                if *node == j.id("node") && (*first..=*last).contains(&index))
    }),
    (&[TOLD_LINK_NEEDED], |j| {
        let history = &j.oracle.history;
        let latest = history.sent.values().rfind(|it| it.is_on(j.id("from"), j.id("to")));
        let has_started = j.history_before("to").is_down && !j.history("to").is_down;
        latest.is_some_and(|it| it.is_lost || it.end.is_none())
            && (has_started || !j.is_cut("from", "to"))
    }),
    (&[TOLD_TIMER_EXPIRED], |j| {
        let (elapsed, timeout) = (j.number("elapsed"), j.number("timeout"));
        happened!(j, Node(NodeEvent::Ticked { node }) if *node == j.id("node"))
            && logged!(j, RaftEvent::StartingElection { .. })
            && (j.election_ticks()..2 * j.election_ticks()).contains(&timeout)
            && (timeout..=j.history_before("node").ticks_in_role + 1).contains(&elapsed)
    }),
    (&[TOLD_LATER_TERM], |j| {
        j.handled(|m| m.term == j.number("term"))
            && j.history_before("node").term == j.number("old")
            && j.number("old") < j.number("term")
    }),
    (&[TOLD_OWN_TERM_MESSAGE], |j| {
        j.handled(|m| {
            m.term == j.number("term") && [MsgApp, MsgHeartbeat, MsgSnap].contains(&m.kind)
        }) && j.history_before("node").term == j.number("term")
    }),
    (&[TOLD_VOTES_REACH_QUORUM], |j| {
        j.holders_are_quorum(|id| match j.history_before("node").votes.get(&id) {
            Some(granted) => *granted,
            None => logged!(j, RaftEvent::ReceivedVote { from, granted: true, .. } if *from == id),
        })
    }),
    (&[TOLD_QUORUM_INACTIVE], |j| {
        let leader = j.history_before("node");
        let is_recent = |tick: &u64| tick + j.election_ticks() > leader.ticks_in_role;
        let is_silent = |id: NodeId| !leader.last_responses.get(&id).is_some_and(is_recent);
        let missing = j.ids("missing");
        logged!(j, RaftEvent::SteppedDown { .. })
            && missing.iter().copied().all(is_silent)
            && j.counts(&leader.config, |id| !missing.contains(&id))
            && !j.oracle.is_quorum(&leader.config, |id| !missing.contains(&id))
    }),
    (&[TOLD_SNAPSHOT_COMMITS], |j| {
        logged!(j, RaftEvent::RestoredSnapshot { snapshot, .. } if snapshot.index == j.number("last"))
            && j.history_before("node").commit == j.number("old")
    }),
    (&[TOLD_MATCH_REACHES_QUORUM], |j| {
        let (leader, last) = (j.history("node"), j.number("last"));
        // A leader starts with its own `Match` at the end of the log that it was elected with.
        let node = j.node("node");
        let is_inherited = j.oracle.entry_at(node.id, last).is_some_and(|it| it.term < node.term);
        let has_it = |id| leader.acknowledged_by(id) >= last || id == node.id && is_inherited;
        leader.commit == last && j.holders_are_quorum(has_it)
    }),
    (&[TOLD_SNAPSHOT_APPLIES], |j| {
        let last = j.number("last");
        j.history("node").installed == last && j.number("old") < last
    }),
    (&[TOLD_LEADER_COMPACTED], |j| {
        let (leader, first) = (j.id("leader"), j.number("first"));
        j.oracle.entry_at(leader, first - 1).is_none()
            && (j.oracle.entry_at(leader, first).is_some() || j.oracle.last_index(leader) < first)
            && j.number("old") + 1 < first
    }),
    (&[TOLD_STATE_MACHINE_DONE, TOLD_APPLY_DUE], |j| {
        j.history("node").commit == j.number("commit")
    }),
    (&[TOLD_STATE_MACHINE_DONE], |j| j.number("last") <= j.history("node").applied),
    (&[TOLD_APPLY_DUE], |j| {
        j.history_before("node").applied == j.number("old") && j.number("old") < j.number("commit")
    }),
    (&[TOLD_NO_PREVIOUS], |j| j.handled(|m| (m.kind, m.index) == (MsgApp, 0))),
    (&[TOLD_PREVIOUS_MATCHES], |j| {
        let previous = (j.number("index"), j.number("theirs"));
        j.handled(|m| (m.kind, (m.index, m.log_term)) == (MsgApp, previous))
            && j.follower_term("node", previous.0) == Some(previous.1)
    }),
    (&[TOLD_LEADER_SETS_TERM], |j| {
        let (leader, term) = (j.history("node"), j.number("term"));
        leader.leads()
            && leader.term == term
            && happened!(j, Log(LogEvent::Appended { node, last, .. })
                if *node == j.id("node") && j.oracle.entry(*node, (*last, term)).is_some())
    }),
    (&[TOLD_PROGRESS_STARTS], |j| {
        let has_no_op = happened!(j, Log(LogEvent::Appended { .. }));
        let inherited = j.oracle.last_index(j.id("node")) - u64::from(has_no_op);
        logged!(j, RaftEvent::BecameLeader { .. })
            && (j.number("matched"), j.number("next")) == (0, inherited + 1)
    }),
    (&[TOLD_ACKNOWLEDGES], |j| {
        j.delivered("peer", "node", |m| {
            (m.kind, m.reject, m.index) == (MsgAppResp, false, j.number("matched"))
        })
    }),
    (&[TOLD_NEXT_FOLLOWS_MATCH], |j| {
        let acknowledged = j.history("node").acknowledged_by(j.id("peer"));
        (j.number("matched"), j.number("next")) == (acknowledged, acknowledged + 1)
            && j.names_next()
    }),
    (&[TOLD_NEXT_PASSES_QUEUED], |j| {
        let last = j.number("last");
        j.history("node").acknowledged_by(j.id("peer")) < last
            && j.oracle.has_queued(j.id("node"), |m| {
                (m.kind, m.to) == (MsgApp, j.id("peer")) && m.entries.is_some_and(|it| it.1 == last)
            })
    }),
];
