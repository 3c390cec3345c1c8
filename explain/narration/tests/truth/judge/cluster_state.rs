//! Checks for the sentences about the state of the cluster, and what it is waiting for.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader, progress};
use crate::oracle::voters;
use cluster::event::{Event, NodeEvent};
use cluster::view::{HostStage, NodeView};
use i18n::keys::*;
use raft_core::{Index, MessageType, ProgressState};

impl Judge<'_> {
    /// Returns whether the log of every member that satisfies `test` ends like that of `leader`.
    fn members_are_current(&self, test: impl Fn(&NodeView) -> bool) -> bool {
        let leader = self.node("leader");
        let members = voters(&leader.config, |_| true)
            .into_iter()
            .chain(leader.config.learners.iter().copied());
        let last = |node: &NodeView| (node.log.last, node.log.last_term);
        let nodes = members.filter_map(|id| self.oracle.node(id));
        let is_current = |node: &NodeView| {
            let matched = progress(leader, node.id).map(|row| row.matched);
            last(node) == last(leader) && matched == Some(node.log.last)
        };
        is_leader(leader) && nodes.filter(|node| test(node)).all(is_current)
    }

    /// Returns whether `leader` has sent `node` the entry at `index` in its current term.
    fn has_sent(&self, index: Index) -> bool {
        let (from, to, term) = (self.id("leader"), self.id("node"), self.history("leader").term);
        self.oracle.history.sent.values().rev().any(|sent| {
            sent.is_on(from, to)
                && (sent.message.kind, sent.message.term) == (MessageType::MsgApp, term)
                && sent.message.entries.is_some_and(|(first, last)| (first..=last).contains(&index))
        })
    }

    /// Returns whether the last entry of `leader` is persisted on a quorum.
    fn last_entry_is_on_quorum(&self) -> bool {
        let NodeView { config, log, .. } = self.node("leader");
        self.oracle.is_quorum(config, |id| self.oracle.has_persisted(id, (log.last, log.last_term)))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_SCRIPT], |j| j.oracle.lab.is_script()),
    (&[TOLD_SCRIPT_LEADER], |j| {
        let leader = j.node("leader");
        (leader.term, leader.log.committed) == (j.number("term"), j.number("committed"))
    }),
    (&[TOLD_TRACE], |j| j.oracle.lab.recording().is_some()),
    (&[TOLD_TRACE_RUN], |j| {
        let recording = j.oracle.lab.recording();
        recording.is_some_and(|it| it.run_boundary().is_some())
    }),
    (&[TOLD_NOBODY, TOLD_TOO_FEW], |j| j.oracle.leader().is_none()),
    (&[TOLD_NO_MEMBERS], |j| {
        j.oracle.leader().is_none()
            && !j.happens_later(|it| matches!(it, Event::Node(NodeEvent::RoleChanged { .. })))
    }),
    (&[TOLD_TOO_FEW], |j| {
        let is_up = |id| j.oracle.node(id).is_some_and(|node| node.up);
        j.counts(j.oracle.config(), is_up) && !j.oracle.is_quorum(j.oracle.config(), is_up)
    }),
    (&[TOLD_LEADS], |j| is_leader(j.node("leader")) && j.node("leader").term == j.number("term")),
    (&[TOLD_QUIET], |j| j.members_are_current(|_| true)),
    (&[TOLD_QUIET_RUNNING], |j| {
        j.members_are_current(|node| node.up) && j.oracle.lab.violations().is_empty()
    }),
    (&[TOLD_PROPOSAL_TRAVELS], |j| {
        let wanted = (MessageType::MsgProp, j.id("from"), j.id("to"));
        let arrived = j.oracle.history.in_flight.values().chain(&j.node("to").host.inbox);
        let arrived = arrived.map(|it| (it.kind, it.from, it.to));
        let queued = j.oracle.queues(j.id("from")).into_iter();
        arrived.chain(queued.map(|it| (it.kind, j.id("from"), it.to))).any(|it| it == wanted)
    }),
    (&[TOLD_QUIET_WHY], |j| {
        let leader = j.node("leader");
        !leader.paused && voters(&leader.config, |id| j.oracle.is_blocked(leader.id, id)).is_empty()
    }),
    (&[TOLD_RESTART_ANY_NEXT, TOLD_STUCK_NEXT], |j| {
        j.oracle.history.nodes.values().any(|node| node.is_down)
    }),
    (&[TOLD_DISKS_STALLED_NEXT], |j| j.oracle.history.nodes.values().any(|node| node.is_stalled)),
    (&[TOLD_UNDER_WAY], |j| {
        j.entry(|entry| j.counts(&j.node("leader").config, |id| j.oracle.has_persisted(id, entry)))
    }),
    (&[TOLD_UNDER_WAY_WHY], |j| !j.last_entry_is_on_quorum()),
    (&[TOLD_UNDER_WAY_ACKS], |j| {
        j.last_entry_is_on_quorum() && j.node("leader").log.committed < j.node("leader").log.last
    }),
    (&[TOLD_STUCK], |j| {
        j.counts_reachable(j.node("leader")) && !j.oracle.reaches_quorum(j.node("leader"))
    }),
    (&[TOLD_STUCK], |j| {
        let leader = j.id("leader");
        let mut others = j.oracle.nodes.iter().filter(|it| it.up && it.id != leader);
        j.number("other_count") > 0 || others.all(|it| j.oracle.is_blocked(it.id, leader))
    }),
    (&[TOLD_STUCK_WHY], |j| {
        j.entry(|entry| {
            j.oracle.has_entry(j.id("leader"), entry) && entry.0 > j.node("leader").log.committed
        })
    }),
    (&[TOLD_DISKS_STALLED], |j| {
        let stalled = j.oracle.nodes.iter().filter(|node| node.up && node.host.disk_stalled);
        stalled.map(|node| node.id).eq(j.ids("nodes"))
    }),
    (&[TOLD_DISKS_STALLED_WHY], |j| {
        j.counts(j.oracle.config(), |id| {
            j.oracle.node(id).is_some() && !j.ids("nodes").contains(&id)
        })
    }),
    (&[TOLD_WAITS_PAUSED], |j| j.node("node").paused),
    (&[TOLD_WAITS_DISK], |j| {
        let host = &j.node("node").host;
        let stages = host.threads.iter().filter_map(|thread| thread.stage);
        host.disk_stalled && stages.chain(host.stage).any(HostStage::uses_disk)
    }),
    (&[TOLD_TICKS_STOPPED, TOLD_TICKS_STOPPED_LEADS], |j| {
        let NodeView { id, up, host, .. } = j.node("blocked");
        *up && host.disk_stalled
            && !j.happens_soon(
                |event| matches!(event, Event::Node(NodeEvent::Ticked { node }) if node == id),
            )
    }),
    (&[TOLD_TICKS_STOPPED_LEADS], |j| is_leader(j.node("blocked"))),
    (&[TOLD_WAITS_TIMER], |j| {
        let NodeView { timers, up, paused, .. } = j.node("waiting");
        *up && !paused
            && !is_leader(j.node("waiting"))
            && (timers.election_elapsed, timers.randomized_election_timeout)
                == (j.number("elapsed"), j.number("timeout"))
    }),
    (&[TOLD_WAITS_LINK], |j| {
        let state =
            |name| (j.node(name).log.last, j.node(name).log.last_term, j.node(name).log.machine);
        !j.are_connected(j.id("leader"), j.id("node"))
            && (state("node") != state("leader") || j.node("node").log.machine < j.number("last"))
    }),
    (&[TOLD_WAITS_ACK], |j| {
        let last = j.number("last");
        j.history("leader").acknowledged_by(j.id("node")) < last && j.has_sent(last)
    }),
    (&[TOLD_WAITS_PROBING, TOLD_WAITS_SNAPSHOT, TOLD_WAITS_UNSENT], |j| {
        j.history("leader").acknowledged_by(j.id("node")) < j.oracle.last_index(j.id("leader"))
    }),
    (&[TOLD_WAITS_PROBING], |j| {
        // No event shows that a `Progress` starts in Probe.
        let row = j.history("leader").rows.get(&j.id("node"));
        row.is_none_or(|row| row.state == ProgressState::Probe)
    }),
    (&[TOLD_WAITS_SNAPSHOT], |j| j.history("leader").awaited_snapshots.contains_key(&j.id("node"))),
    (&[TOLD_WAITS_UNSENT], |j| {
        let (leader, node) = (j.id("leader"), j.id("node"));
        j.progress(|row| row.next <= j.oracle.last_index(leader))
            || j.oracle.has_queued(leader, |m| m.to == node && m.entries.is_some())
    }),
    (&[TOLD_WAITS_COMMIT], |j| {
        j.node("node").log.committed < j.number("last")
            && j.node("leader").log.committed >= j.number("last")
    }),
    (&[TOLD_WAITS_APPLY], |j| j.node("node").log.machine < j.number("last")),
    (
        &[
            TOLD_FORWARD,
            TOLD_FROM_START_NEXT,
            TOLD_NEEDED_OF_BOTH,
            TOLD_ON_NEXT,
            TOLD_PLAY_NEXT,
            TOLD_QUIET_NEXT,
            TOLD_SCRIPT_NEXT,
            TOLD_TOO_FEW_WHY,
            TOLD_TRACE_NEXT,
        ],
        ASSERTS_NOTHING,
    ),
];
