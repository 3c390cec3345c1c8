//! Checks for the sentences about a proposal that a node appends, forwards or drops.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader, progress};
use crate::oracle::voters;
use cluster::HostKind;
use cluster::event::{LogEvent, NodeEvent};
use cluster::view::{Durability, EntryView};
use i18n::keys::*;
use raft_core::{ConfChangeRefusal, MessageType, NodeId, RaftEvent};

impl Judge<'_> {
    /// Returns whether `node` has appended an entry at `index` that satisfies `test`.
    pub(super) fn appended(&self, test: impl Fn(&EntryView) -> bool) -> bool {
        let (id, index) = (self.id("node"), self.number("index"));
        happened!(self, Log(LogEvent::Appended { node, first, last })
            if *node == id && (*first..=*last).contains(&index))
            && self.state_confirms(self.oracle.entry_at(id, index).is_some_and(test))
    }

    fn receives_forwarded_proposal(&self) -> bool {
        let mut delivered = self.oracle.delivered_messages();
        delivered.any(|m| (m.to, m.kind) == (self.id("node"), MessageType::MsgProp))
    }

    fn refused_change(&self, test: impl Fn(ConfChangeRefusal) -> bool) -> bool {
        logged!(self, RaftEvent::IgnoringConfChange(ignored)
            if ignored.id == self.id("node") && test(ignored.reason))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_TAKES, TOLD_TAKES_ALONE], |j| {
        j.appended(|entry| j.entries().contains(&(entry.index, entry.term)))
    }),
    (&[TOLD_TAKES_WHY, TOLD_TAKES_NEXT], |j| {
        j.appended(|entry| entry.durability == Durability::Unstable)
    }),
    (&[TOLD_TAKES_ALONE], |j| !j.oracle.reaches_quorum(j.node("node"))),
    (&[TOLD_TAKES_DUPLICATE], |j| {
        let request_at = |name| {
            let entry = j.oracle.lab.cluster()?.entry(j.id("node"), j.number(name))?;
            cluster::input::RequestId::of_write(entry)
        };
        j.number("earlier") < j.number("index")
            && request_at("index").is_some()
            && request_at("earlier") == request_at("index")
    }),
    (&[TOLD_TAKES_ALONE_WHY], |j| j.counts_reachable(j.node("node"))),
    (&[TOLD_RESPONSES_BLOCKED], |j| {
        let leader = j.node("leader");
        let hears = |id| {
            let is_running = j.oracle.node(id).is_some_and(|node| node.up && !node.paused);
            is_running && !j.oracle.is_blocked(leader.id, id)
        };
        j.oracle.is_quorum(&leader.config, hears) && !j.oracle.reaches_quorum(leader)
    }),
    (&[TOLD_TAKES_STALLED], |j| {
        let leader = j.node("node");
        let is_stalled = |id| j.oracle.node(id).is_some_and(|node| node.host.disk_stalled);
        j.ids("nodes").into_iter().all(is_stalled)
            && j.counts(&leader.config, |id| j.oracle.can_respond(leader, id) && !is_stalled(id))
    }),
    (&[TOLD_FORWARDS], |j| {
        let mut queued = j.oracle.lab.outgoing(j.id("node")).iter();
        queued.any(|m| (m.msg_type, m.to) == (MessageType::MsgProp, j.id("leader")))
    }),
    (&[TOLD_FORWARDS_LOST], |j| {
        j.node("node").lead == j.id("leader") && !j.can_reach("node", "leader")
    }),
    (&[TOLD_FORWARDS_DEPOSED], |j| {
        j.node("node").lead == j.id("leader") && !is_leader(j.node("leader"))
    }),
    (
        &[
            TOLD_REFUSED,
            TOLD_REFUSED_LEADERLESS,
            TOLD_REFUSED_NOT_LEADING,
            TOLD_REFUSED_QUOTA,
            TOLD_REFUSED_TRANSFER,
        ],
        |j| j.state_confirms(j.node("node").log.last == j.before("node").log.last),
    ),
    (&[TOLD_LEADER_REMOVED, TOLD_REPLACE_LEADER], |j| {
        let node = j.node("node");
        let is_member = !voters(&node.config, |id| id == node.id).is_empty()
            || node.config.learners.contains(&node.id);
        j.state_confirms(is_leader(node) && !is_member)
    }),
    (&[TOLD_REFUSED], |j| {
        let node = j.before("node");
        is_leader(node)
            && progress(node, node.id).is_none()
            && voters(&node.config, |id| id == node.id).is_empty()
    }),
    (&[TOLD_REFUSED_LEADERLESS], |j| {
        logged!(j, RaftEvent::NoLeaderForProposal { .. })
            && j.state_confirms(j.node("node").lead == 0)
    }),
    (&[TOLD_REFUSED_NOT_LEADING], |j| {
        j.oracle.lab.config().is_some_and(|config| config.disable_proposal_forwarding)
            && j.state_confirms(!is_leader(j.node("node")))
    }),
    (&[TOLD_REFUSED_QUOTA], |j| {
        logged!(j, RaftEvent::UncommittedLimit { .. })
            && j.state_confirms(j.node("node").uncommitted_size > 0)
    }),
    (&[TOLD_REFUSED_TRANSFER], |j| {
        logged!(j, RaftEvent::ProposalDuringTransfer { transferee, .. }
            if *transferee == j.id("peer"))
            && j.state_confirms(j.node("node").lead_transferee == j.id("peer"))
    }),
    (&[TOLD_REFUSED_TOLD], |j| {
        happened!(j, Node(NodeEvent::ProposalDropped { .. }))
            || happened!(j, Log(LogEvent::ConfChangeDropped { .. }))
    }),
    (&[TOLD_REFUSED_UNTOLD], |j| j.receives_forwarded_proposal()),
    (&[TOLD_CHANGE], |j| j.appended(|entry| entry.conf_change)),
    (&[TOLD_CHANGE_REFUSED], |j| {
        j.refused_change(|_| true)
            && j.appended(|entry| !entry.conf_change && entry.text.is_empty())
    }),
    (&[TOLD_CHANGE_PENDING, TOLD_CHANGE_NOT_ADVANCED], |j| {
        let (pending, applied) = (j.number("pending"), j.number("applied"));
        let node = j.before("node");
        j.refused_change(|reason| {
            reason == ConfChangeRefusal::PossiblyUnapplied { pending, applied }
        }) && j.state_confirms((node.pending_conf_index, node.log.applied) == (pending, applied))
    }),
    (&[TOLD_CHANGE_NOT_ADVANCED], |j| j.node("node").log.machine >= j.number("pending")),
    (&[TOLD_STILL_JOINT], |j| !j.node("node").config.voters_outgoing.is_empty()),
    (&[TOLD_NO_JOINT], |j| j.node("node").config.voters_outgoing.is_empty()),
    (&[TOLD_CHANGE_UNTOLD], |j| !happened!(j, Log(LogEvent::ConfChangeDropped { .. }))),
    (&[TOLD_BLOCKED], |j| {
        let (now, before) = (j.node("node"), j.before("node"));
        happened!(j, Node(NodeEvent::ProposalBlocked { node, .. }) if *node == now.id)
            && j.state_confirms(now.host.blocked_proposals > 0 && now.log.last == before.log.last)
    }),
    (&[TOLD_BLOCKED_LEADERLESS], |j| j.node("node").lead == 0),
    (&[TOLD_BLOCKED_REMOVED], |j| {
        // A node that is a member again accepts proposals once its leader changes.
        let node = j.node("node");
        let is_member = voters(&node.config, |id| id == node.id).len() == 1 || node.is_learner;
        j.history("node").was_removed && (node.lead != 0 || !is_member)
    }),
    (&[TOLD_BLOCKED_BEHIND], |j| j.state_confirms(j.before("node").host.blocked_proposals > 0)),
    (&[TOLD_UNBLOCKED], |j| {
        let (now, before) = (j.node("node"), j.before("node"));
        before.lead != 0 && now.host.blocked_proposals < before.host.blocked_proposals
    }),
    (&[TOLD_CANCELLED, TOLD_CANCELLED_WHY], |j| {
        j.oracle.lab.config().is_some_and(|config| config.host == HostKind::EtcdServer)
            && happened!(j, Node(NodeEvent::ProposalCancelled { node, .. }) if *node == j.id("node"))
    }),
    (&[TOLD_STILL_BLOCKED], |j| {
        let has_write = |node: &NodeId| {
            let cluster = j.oracle.lab.cluster().expect("only a cluster blocks proposals");
            cluster.blocked_proposals(*node).any(|it| it.to_string() == j.text("value"))
        };
        !j.ids("waiting").is_empty() && j.ids("waiting").iter().all(has_write)
    }),
    (
        &[
            TOLD_IMPLIED_COMMIT,
            TOLD_IMPLIED_COMMIT_WHY,
            TOLD_COMMIT_LIMITED,
            TOLD_COMMIT_LIMITED_WHY,
        ],
        |j| {
            let (node, index) = (j.node("node"), j.number("index"));
            let is_change =
                |at| j.oracle.entry_at(node.id, at).is_some_and(|entry| entry.conf_change);
            let later_changes = (index + 1..=node.log.last).filter(|at| is_change(*at)).count();
            j.state_confirms(node.log.committed == index && is_change(index) && later_changes == 1)
        },
    ),
    (&[TOLD_FORWARDS_WHY, TOLD_FORWARDS_NEXT, TOLD_CHANGE_WHY], ASSERTS_NOTHING),
];
