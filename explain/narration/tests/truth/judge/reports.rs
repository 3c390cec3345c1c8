//! Checks for the sentences of the group `report` that are not about flow control.

use super::{ASSERTS_NOTHING, Checks, Judge};
use crate::oracle::{NodeHistory, voters};
use cluster::event::{Event, LogEvent, MachineEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NodeInput};
use i18n::keys::*;
use raft_core::{Index, MessageType, RaftEvent};

impl Judge<'_> {
    /// Returns the node that was asked to forget its leader, and did not forget one.
    fn node_that_ignored_forget(&self) -> Option<&NodeHistory> {
        let Input::Node(node, NodeInput::ForgetLeader) = self.oracle.input() else {
            return None;
        };
        let forgets = happened!(
            self,
            Node(NodeEvent::Raft { event: RaftEvent::ForgettingLeader { .. }, .. })
        );
        self.oracle.history.nodes.get(node).filter(|_| !forgets)
    }

    /// Returns the indexes at which `leader` commits a write whose client has given up.
    fn abandoned_commits(&self) -> Vec<Index> {
        let oracle = self.oracle;
        let first_copies = oracle.history.abandoned.iter().filter_map(|request| {
            let copies = oracle.requests.for_request(*request).into_iter();
            let first = copies.filter(|it| oracle.is_committed(*it)).min()?;
            oracle.entry(self.id("leader"), first)
        });
        let mut indexes = Vec::from_iter(first_copies.map(|entry| entry.index));
        indexes.retain(|index| {
            happened!(self, Log(LogEvent::Committed { node, from, to })
                if (*node, *to) == (self.id("leader"), self.number("last")) && (from + 1..=*to).contains(index))
        });
        indexes.sort_unstable();
        indexes
    }

    fn refuses_to_forget(&self) -> bool {
        happened!(self, Node(NodeEvent::Raft { event: RaftEvent::ForgetLeaderRefused, .. }))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_OLD_APPEND], |j| {
        j.delivered("leader", "node", |m| m.index == j.number("index"))
            && j.number("index") < j.number("committed")
    }),
    (&[TOLD_OLD_APPEND_WHY], |j| {
        j.state_confirms(j.history_before("node").commit == j.number("committed"))
    }),
    (&[TOLD_OLD_WRITE], |j| {
        logged!(j, RaftEvent::LowerTermAppendIgnored { term, msg_term, .. }
            if (*term, *msg_term) == (j.number("term"), j.number("old")))
    }),
    (&[TOLD_EARLY_ACKNOWLEDGEMENT], |j| {
        j.entry(|entry| {
            !j.oracle.has_persisted(j.id("node"), entry)
                && happened!(j, Network(NetworkEvent::Sent { message: m })
                    if m.kind == MessageType::MsgAppResp
                        && (m.from, m.index) == (j.id("node"), entry.0))
        })
    }),
    (&[TOLD_STALLED_SENDS_FIRST], |j| {
        let is_synchronous = j.oracle.lab.config().is_some_and(|it| !it.async_writes);
        j.history("node").is_stalled && is_synchronous && !j.persists_before_sending()
    }),
    (&[TOLD_SURVIVES_CRASHES], |j| {
        let config = &j.node("leader").config;
        j.oracle.acknowledged_early.is_empty()
            && j.entry(|entry| j.oracle.is_quorum(config, |id| j.oracle.has_persisted(id, entry)))
    }),
    (&[TOLD_SENT_BEFORE_CRASH], |j| {
        let mut delivered = j.oracle.delivered_messages();
        j.history_before("sender").is_down && delivered.any(|m| m.from == j.id("sender"))
    }),
    (&[TOLD_REJECTED_EMPTY], |j| {
        j.delivered("leader", "node", |m| {
            m.index == j.number("index") && m.text.message().entries.is_empty()
        })
    }),
    (&[TOLD_ALREADY_COMMITTED, TOLD_ALREADY_ON_QUORUM], |j| {
        j.entry(|entry| j.oracle.is_committed(entry))
    }),
    (&[TOLD_COMMIT_BEYOND_LOG], |j| {
        j.delivered("leader", "node", |m| m.commit == j.number("commit"))
            && j.oracle.entry_at(j.id("node"), j.number("commit")).is_none()
    }),
    (&[TOLD_QUOTA_RESTARTS], |j| j.state_confirms(j.node("node").uncommitted_size == 0)),
    (&[TOLD_SNAPSHOT_DISCARDS], |j| {
        let removed = Vec::from_iter(j.oracle.removed_from(j.id("node")).map(|it| it.index));
        j.ids("discarded").iter().all(|index| removed.contains(index))
    }),
    (&[TOLD_SNAPSHOT_DISCARDS_TAIL], |j| {
        let (tail, discarded) = (j.ids("tail"), j.ids("discarded"));
        tail[0] > j.number("index") && tail.last() == discarded.last()
    }),
    (&[TOLD_SNAPSHOT_REFRESHED], |j| {
        j.sent("leader", "node", MessageType::MsgSnap, |m| {
            let snapshot = m.text.message().snapshot.as_ref();
            snapshot.is_some_and(|it| it.metadata.index == j.number("index"))
        }) && j.queued_snapshot(|stored| {
            (stored + 1..=j.number("index")).contains(&j.history("leader").last_change)
        })
    }),
    (
        &[TOLD_CRASHES],
        |j| happened!(j, Machine(MachineEvent::Crashed { node, .. }) if *node == j.id("node")),
    ),
    (&[TOLD_CRASH_TEARS], |j| {
        let restart = Input::Node(j.id("node"), NodeInput::Restart);
        let events = j.oracle.lab.clone().apply(&restart);
        let is_cut = |it: &Event| matches!(it, Event::Machine(MachineEvent::TornTailCut { .. }));
        events.iter().any(is_cut)
    }),
    (&[TOLD_CRASH_REPLACED], |j| {
        let was_armed = |id| j.oracle.history.before.get(&id)?.armed_crash;
        happened!(j, Machine(MachineEvent::CrashArmed { node, stage, .. })
            if was_armed(*node).is_some_and(|earlier| earlier != *stage))
    }),
    (&[TOLD_TERM_LOST, TOLD_VOTE_LOST], |j| {
        let (at_crash, term) = (j.oracle.at_crash.get(&j.id("node")), j.node("node").term);
        term == j.number("term")
            && at_crash.is_some_and(|(old, _)| *old == j.number("old") && term < *old)
    }),
    (&[TOLD_VOTE_LOST], |j| {
        j.oracle.at_crash.get(&j.id("node")) == Some(&(j.number("old"), j.id("candidate")))
    }),
    (&[TOLD_ALSO_ABSENT], |j| {
        let leader = j.node("node");
        let absent = voters(&leader.config, |id| !j.oracle.can_respond(leader, id));
        absent.into_iter().eq(j.ids("absent"))
    }),
    (&[TOLD_REQUESTS_WAIT], |j| {
        j.history("node").is_stalled
            && !j.happens_soon(|event| {
                matches!(event, Event::Network(NetworkEvent::Sent { message: m })
                    if m.kind == MessageType::MsgVote
                        && (m.from, m.term) == (j.id("node"), j.number("term")))
            })
    }),
    (&[TOLD_WRITE_IN_APPEND], |j| {
        let in_flight = j.oracle.history.in_flight.values();
        let appends = in_flight.filter(|m| m.kind == MessageType::MsgApp);
        let entries = appends.flat_map(|m| m.text.message().entries.iter());
        let carried = Vec::from_iter(entries.map(|entry| (entry.index, entry.term)));
        j.request(|view| {
            let own = j.oracle.requests.for_request(view.id);
            own.iter().any(|entry| carried.contains(entry))
        })
    }),
    (&[TOLD_JOINT_ELECTION_LOST], |j| {
        let deniers = j.ids("deniers");
        deniers.len() as u64 == j.number("denied")
            && !j.oracle.is_quorum(&j.node("node").config, |id| !deniers.contains(&id))
    }),
    (&[TOLD_GROUP_CONNECTED], |j| {
        let (side, cuts) = (j.ids("side"), j.oracle.lab.cuts());
        !cuts.iter().any(|(from, to)| side.contains(from) && side.contains(to))
    }),
    (&[TOLD_FORGET_LEASE], |j| j.node_that_ignored_forget().is_some() && j.refuses_to_forget()),
    (&[TOLD_FORGET_LEADER], |j| j.node_that_ignored_forget().is_some_and(NodeHistory::leads)),
    (&[TOLD_FORGET_NOTHING], |j| {
        j.node_that_ignored_forget().is_some_and(|it| !it.leads()) && !j.refuses_to_forget()
    }),
    (&[TOLD_COMMITTED_AFTER_ALL], |j| {
        j.abandoned_commits().first() == Some(&j.number("write_index"))
            && j.oracle
                .entry_at(j.id("leader"), j.number("write_index"))
                .is_some_and(|entry| *entry.text == *j.text("write"))
    }),
    (&[TOLD_MORE_AFTER_ALL], |j| j.abandoned_commits().len() as u64 == j.number("more") + 1),
    (&[TOLD_LEARNER_VOTES], |j| j.history("node").config.learners.contains(&j.id("node"))),
    (&[TOLD_COUNTED_AS_VOTER], |j| {
        !voters(&j.history("from").config, |id| id == j.id("node")).is_empty()
    }),
    (&[TOLD_NEEDS_NEW_QUORUM], |j| {
        let (leader, open) = (j.history("node"), j.ids("open"));
        let has_entry = |index| j.oracle.entry_at(j.id("node"), index).is_some();
        leader.leads()
            && open.first() == Some(&(leader.commit + 1))
            && open.last().is_some_and(|last| has_entry(*last) && !has_entry(last + 1))
    }),
    (
        &[
            TOLD_COMMIT_SURVIVES,
            TOLD_NAME_WITH_BOTH,
            TOLD_NAME_WITH_INDEX,
            TOLD_NAME_WITH_TERM,
            TOLD_OLD_WRITE_WHY,
        ],
        ASSERTS_NOTHING,
    ),
];
