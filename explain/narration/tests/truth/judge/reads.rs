//! Checks for the sentences about ReadIndex. Each branch is recognized by its effect: a read index
//! that is ready, a heartbeat round, a deferred read or a forwarded one.

use super::{Checks, Judge, is_leader};
use crate::oracle::voters;
use cluster::view::Internals;
use i18n::keys::*;
use raft_core::{Index, MessageType, NodeId, ReadOnlyOption, Rule};

impl Judge<'_> {
    fn internals(&self, name: &str, test: impl Fn(&Internals) -> bool) -> bool {
        self.oracle.lab.internals(self.id(name)).as_ref().is_some_and(test)
    }

    /// Returns whether `node` has released a read index that satisfies `test`.
    fn releases_read_index(&self, test: impl Fn(Index) -> bool) -> bool {
        self.internals("node", |node| {
            let mut responses =
                node.msgs.iter().filter(|m| m.kind == MessageType::MsgReadIndexResp);
            node.read_states.iter().any(|read| test(read.index)) || responses.any(|m| test(m.index))
        })
    }

    /// Returns the nodes whose reads `from` has delivered to `node` in this step.
    fn readers(&self) -> Vec<NodeId> {
        let read = (MessageType::MsgReadIndex, self.id("from"), self.id("node"));
        let reads = self.oracle.delivered_messages().filter(|m| (m.kind, m.from, m.to) == read);
        reads.map(|m| m.text.message().from).collect()
    }

    /// Returns whether a leader has committed an entry of its own term.
    fn has_own_commit(&self, name: &str) -> bool {
        let leader = self.node(name);
        let entry = self.oracle.entry_at(leader.id, leader.log.committed);
        entry.map_or(leader.log.snapshot.1, |entry| entry.term) == leader.term
    }
}

fn has_acknowledged(leader: &Internals, voter: NodeId, read: u64) -> bool {
    leader.read_only.acks.iter().any(|(id, latest)| *id == voter && *latest >= read)
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_READ_ARRIVES], |j| {
        j.delivered("from", "node", |m| m.kind == MessageType::MsgReadIndex)
    }),
    (&[TOLD_READ_INDEX_ARRIVES], |j| {
        j.delivered("from", "node", |m| {
            (m.kind, m.index) == (MessageType::MsgReadIndexResp, j.number("index"))
        })
    }),
    (&[TOLD_READ_RETURNED], |j| {
        let response = (MessageType::MsgReadIndexResp, j.number("index"));
        let mut queued = j.oracle.lab.outgoing(j.id("node")).iter();
        queued.any(|m| (m.msg_type, m.index) == response && j.readers().contains(&m.to))
    }),
    (&[TOLD_READ_AWAITS_ROUND], |j| {
        is_leader(j.node("node"))
            && j.internals("node", |it| {
                let mut reads = it.read_only.unconfirmed.iter();
                reads.any(|read| j.readers().contains(&read.0))
            })
    }),
    (&[TOLD_READ_INTERRUPTED, TOLD_READ_DISCARDED], |j| {
        is_leader(j.before("node")) && !is_leader(j.node("node"))
    }),
    (&[TOLD_READ_DISCARDED], |j| j.internals("node", |it| it.read_only.unconfirmed.is_empty())),
    (&[TOLD_READ_LEADERLESS], |j| j.state_confirms(j.node("node").lead == 0)),
    (&[TOLD_READ_TOO_EARLY], |j| is_leader(j.node("node")) && !j.has_own_commit("node")),
    (&[TOLD_READ_DEFERRED], |j| {
        !j.has_own_commit("leader")
            && j.internals("leader", |it| !it.pending_read_index_messages.is_empty())
    }),
    (&[TOLD_READ_FORWARDED], |j| {
        let mut queued = j.oracle.lab.outgoing(j.id("node")).iter();
        queued.any(|m| (m.msg_type, m.to) == (MessageType::MsgReadIndex, j.id("leader")))
    }),
    (&[TOLD_READ_LEASE, TOLD_READ_SOLE_VOTER, TOLD_READ_UNCHECKED], |j| {
        j.releases_read_index(|index| index == j.number("index"))
    }),
    (&[TOLD_READ_LEASE], |j| {
        j.internals("node", |it| it.read_only.option == ReadOnlyOption::LeaseBased)
    }),
    (&[TOLD_READ_SOLE_VOTER], |j| {
        j.ids("voters").len() == 1
            && voters(&j.node("node").config, |_| true).into_iter().eq(j.ids("voters"))
    }),
    (&[TOLD_READ_NOT_VOTER], |j| j.ids("voters") != [j.id("node")]),
    (&[TOLD_READ_UNCHECKED], |j| !j.rule_holds(Rule::ReadQuorumRound)),
    (&[TOLD_READ_ASKED_WHY], |j| {
        j.node("node").log.committed == j.number("index")
            && j.internals("node", |it| {
                let has_peers =
                    j.node("node").progress.iter().any(|row| row.follower != j.id("node"));
                let is_recorded =
                    it.read_only.unconfirmed.last().is_some_and(|read| read.1 == j.number("index"));
                is_recorded
                    && (!has_peers || it.msgs.iter().any(|m| m.kind == MessageType::MsgHeartbeat))
            })
    }),
    (&[TOLD_READ_ASKED_ALONE], |j| {
        j.counts_reachable(j.node("node")) && !j.oracle.reaches_quorum(j.node("node"))
    }),
    (&[TOLD_READ_CONFIRMED], |j| {
        j.delivered("from", "node", |m| m.kind == MessageType::MsgHeartbeatResp)
            && j.releases_read_index(|_| true)
    }),
    (&[TOLD_READ_CONFIRMED_WHY], |j| {
        let holders = j.ids("holders");
        j.oracle.is_quorum(&j.node("node").config, |id| holders.contains(&id))
            && j.internals("node", |it| {
                holders.iter().all(|id| has_acknowledged(it, *id, it.read_only.confirmed))
            })
    }),
    (&[TOLD_PENDING_READ_INDEX], |j| j.request(|view| view.request.command().is_none())),
    (&[TOLD_PENDING_ROUND], |j| {
        j.internals("leader", |it| {
            let mut reads =
                (1..=it.read_only.unconfirmed.len() as u64).map(|at| it.read_only.confirmed + at);
            reads
                .any(|read| j.counts(&j.node("leader").config, |id| has_acknowledged(it, id, read)))
        })
    }),
];
