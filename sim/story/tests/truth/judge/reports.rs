//! Checks for the sentences of the group `report` that are not about flow control.

use super::{ASSERTS_NOTHING, Checks, Judge};
use crate::oracle::voters;
use cluster::event::{Event, MachineEvent, NetworkEvent, NodeEvent};
use cluster::view::NodeView;
use i18n::keys::*;
use raft_core::{MessageType, RaftEvent, StateType};

impl Judge<'_> {
    /// Returns the node that was asked to forget its leader, before and after the step.
    fn forgetful_node(&self) -> Option<(&NodeView, &NodeView)> {
        let Event::Node(NodeEvent::ForgetAsked { node }) = self.oracle.events.first()? else {
            return None;
        };
        self.oracle.node_before(*node).zip(self.oracle.node(*node))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[REPORT_OLD_APPEND], |j| {
        j.delivered("leader", "node", |m| m.index == j.number("index"))
            && j.number("index") < j.number("committed")
    }),
    (&[REPORT_OLD_APPEND_WHY], |j| {
        j.state_confirms(j.before("node").log.committed == j.number("committed"))
    }),
    (&[REPORT_OLD_WRITE], |j| {
        logged!(j, RaftEvent::LowerTermAppendIgnored { term, msg_term, .. }
            if (*term, *msg_term) == (j.number("term"), j.number("old")))
    }),
    (&[REPORT_EARLY_ACKNOWLEDGEMENT], |j| {
        j.entry(|entry| {
            !j.oracle.has_persisted(j.id("node"), entry)
                && happened!(j, Network(NetworkEvent::Sent { message: m })
                    if m.kind == MessageType::MsgAppResp
                        && (m.from, m.index) == (j.id("node"), entry.0))
        })
    }),
    (&[REPORT_STALLED_SENDS_FIRST], |j| {
        let host = &j.node("node").host;
        host.disk_stalled && host.threads.is_empty() && !j.persists_before_sending()
    }),
    (&[REPORT_SURVIVES_CRASHES], |j| {
        let config = &j.node("leader").config;
        j.oracle.acknowledged_early.is_empty()
            && j.entry(|entry| {
                j.oracle
                    .is_quorum(config, |id| j.oracle.has_persisted(id, entry))
            })
    }),
    (&[REPORT_SENT_BEFORE_CRASH], |j| {
        let mut delivered = j.oracle.delivered_messages();
        !j.before("sender").up && delivered.any(|m| m.from == j.id("sender"))
    }),
    (&[REPORT_REJECTED_EMPTY], |j| {
        j.delivered("leader", "node", |m| {
            m.index == j.number("index") && m.text.message().entries.is_empty()
        })
    }),
    (&[REPORT_ALREADY_COMMITTED], |j| {
        j.entry(|entry| j.oracle.is_committed(entry))
    }),
    (&[REPORT_COMMIT_BEYOND_LOG], |j| {
        j.delivered("leader", "node", |m| m.commit == j.number("commit"))
            && j.node("node").log.last < j.number("commit")
    }),
    (&[REPORT_QUOTA_RESTARTS], |j| {
        j.state_confirms(j.node("node").uncommitted_size == 0)
    }),
    (&[REPORT_SNAPSHOT_DISCARDS], |j| {
        let removed = Vec::from_iter(j.oracle.removed_from(j.id("node")).map(|it| it.index));
        j.ids("discarded")
            .iter()
            .all(|index| removed.contains(index))
    }),
    (&[REPORT_SNAPSHOT_DISCARDS_TAIL], |j| {
        let (tail, discarded) = (j.ids("tail"), j.ids("discarded"));
        tail[0] > j.number("index") && tail.last() == discarded.last()
    }),
    (&[REPORT_SNAPSHOT_REFRESHED], |j| {
        j.sent("leader", "node", MessageType::MsgSnap, |m| {
            let snapshot = m.text.message().snapshot.as_ref();
            snapshot.is_some_and(|it| it.metadata.index == j.number("index"))
        }) && j.node("leader").log.snapshot.0 < j.number("index")
    }),
    (
        &[REPORT_CRASHES],
        |j| happened!(j, Machine(MachineEvent::Crashed { node, .. }) if *node == j.id("node")),
    ),
    (&[REPORT_CRASH_TEARS], |j| j.node("node").host.wal_torn),
    (&[REPORT_CRASH_REPLACED], |j| {
        let was_armed = |id| j.oracle.node_before(id)?.host.crash_after;
        happened!(j, Machine(MachineEvent::CrashArmed { node, stage, .. })
            if was_armed(*node).is_some_and(|earlier| earlier != *stage))
    }),
    (&[REPORT_TERM_LOST, REPORT_VOTE_LOST], |j| {
        let (at_crash, term) = (j.oracle.at_crash.get(&j.id("node")), j.node("node").term);
        term == j.number("term")
            && at_crash.is_some_and(|(old, _)| *old == j.number("old") && term < *old)
    }),
    (&[REPORT_VOTE_LOST], |j| {
        j.oracle.at_crash.get(&j.id("node")) == Some(&(j.number("old"), j.id("candidate")))
    }),
    (&[REPORT_ALSO_ABSENT], |j| {
        let leader = j.node("node");
        let absent = voters(&leader.config, |id| !j.oracle.can_respond(leader, id));
        absent.into_iter().eq(j.ids("absent"))
    }),
    (&[REPORT_REQUESTS_WAIT], |j| {
        j.node("node").host.disk_stalled
            && !j.happens_soon(|event| {
                matches!(event, Event::Network(NetworkEvent::Sent { message: m })
                    if m.kind == MessageType::MsgVote
                        && (m.from, m.term) == (j.id("node"), j.number("term")))
            })
    }),
    (&[REPORT_WRITE_IN_APPEND], |j| {
        let in_flight = j.oracle.lab.messages();
        let appends = in_flight.iter().filter(|m| m.kind == MessageType::MsgApp);
        let entries = appends.flat_map(|m| m.text.message().entries.iter());
        let carried = Vec::from_iter(entries.map(|entry| (entry.index, entry.term)));
        j.request(|view| {
            let own = j.oracle.requests.for_request(view.id);
            own.iter().any(|entry| carried.contains(entry))
        })
    }),
    (&[REPORT_JOINT_ELECTION_LOST], |j| {
        let deniers = j.ids("deniers");
        deniers.len() as u64 == j.number("denied")
            && !j
                .oracle
                .is_quorum(&j.node("node").config, |id| !deniers.contains(&id))
    }),
    (&[REPORT_GROUP_CONNECTED], |j| {
        let (side, cuts) = (j.ids("side"), j.oracle.lab.cuts());
        !cuts
            .iter()
            .any(|(from, to)| side.contains(from) && side.contains(to))
    }),
    (&[REPORT_FORGET_LEASE], |j| {
        j.forgetful_node()
            .is_some_and(|(was, is)| was.lead == is.lead)
    }),
    (&[REPORT_FORGET_LEADER], |j| {
        j.forgetful_node()
            .is_some_and(|(_, is)| is.role == StateType::Leader)
    }),
    (&[REPORT_FORGET_NOTHING], |j| {
        j.forgetful_node().is_some_and(|(was, _)| was.lead == 0)
    }),
    (&[REPORT_OLD_WRITE_WHY], ASSERTS_NOTHING),
];
