//! Checks for the outcomes of delivered messages and of commands.

use super::{ASSERTS_NOTHING, Checks, Judge};
use cluster::event::{LogEvent, NetworkEvent, NodeEvent};
use cluster::view::MessageView;
use i18n::keys::*;
use raft_core::MessageType::{self, MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp};
use raft_core::{Index, ProgressState, RaftEvent, StateType};

impl Judge<'_> {
    /// Returns whether `node` received the named message from `from`, and it satisfies `test`.
    fn received(&self, kind: MessageType, test: impl Fn(&MessageView) -> bool) -> bool {
        self.delivered("from", "node", |m| m.kind == kind && self.names_message(kind) && test(m))
    }

    /// Returns the first and the last index in an argument such as `entries 2–3`.
    pub(super) fn range(&self, name: &str) -> (Index, Index) {
        let indexes = self.ids(name);
        self.require(indexes.first().copied().zip(indexes.last().copied()), (0, 0))
    }

    fn has_named_role(&self, role: StateType) -> bool {
        self.text("role")
            == match role {
                StateType::Follower => "a follower",
                StateType::PreCandidate => "a pre-candidate",
                StateType::Candidate => "a candidate",
                StateType::Leader => "a leader",
            }
    }

    /// Returns whether the step has no event besides the delivery and what raft logs.
    fn changes_nothing(&self) -> bool {
        self.state_confirms(
            !happened!(self, Log(_))
                && !happened!(
                    self,
                    Node(NodeEvent::RoleChanged { .. } | NodeEvent::TermChanged { .. })
                ),
        )
    }

    /// Returns the index up to which `from` had acknowledged the log of `node` before the step.
    fn acknowledged_before(&self) -> Index {
        self.history_before("node").acknowledged_by(self.id("from"))
    }

    fn lost_append(&self, test: impl Fn(&MessageView) -> bool) -> bool {
        happened!(self, Network(NetworkEvent::Lost { message: m, .. })
            if m.kind == MsgApp && self.names_link_and_type(m) && test(m))
    }

    fn returns_to_probe(&self) -> bool {
        happened!(self, Log(LogEvent::ProgressChanged { follower, before, after, .. })
            if *follower == self.id("node")
                && (before.state, after.state) == (ProgressState::Replicate, ProgressState::Probe))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_WRONG_ROLE], |j| {
        j.delivered("from", "node", |m| j.names_message(m.kind))
            && j.changes_nothing()
            && j.state_confirms(j.has_named_role(j.history("node").role))
    }),
    (&[TOLD_SENDER_NOT_MEMBER], |j| {
        j.delivered("from", "node", |m| j.names_message(m.kind))
            && j.changes_nothing()
            && !j.history("node").has_member(j.id("from"))
    }),
    (&[TOLD_APPEND_EXTENDS], |j| {
        j.received(MsgApp, |_| true)
            && happened!(j, Log(LogEvent::Appended { node, first, last })
                if (*node, (*first, *last)) == (j.id("node"), j.range("carried")))
    }),
    (&[TOLD_APPEND_KNOWN], |j| {
        let has_all = |m: &MessageView| {
            let mut entries = m.text.entries().into_iter();
            entries.all(|it| j.oracle.has_entry(j.id("node"), (it.index, it.term)))
        };
        j.received(MsgApp, |m| {
            m.entries == Some(j.range("carried")) && j.state_confirms(has_all(m))
        }) && j.state_confirms(!happened!(j, Log(LogEvent::Appended { .. })))
    }),
    (&[TOLD_APPEND_EMPTY], |j| {
        j.received(MsgApp, |m| m.entries.is_none() && m.index == j.number("index"))
            && j.state_confirms(j.oracle.has_queued(j.id("node"), |m| {
                (m.kind, m.reject, m.index) == (MsgAppResp, false, j.number("index"))
            }))
    }),
    (&[TOLD_KEEPS_LATER], |j| {
        j.state_confirms(j.oracle.last_index(j.id("node")) == j.number("last"))
            && j.range("carried").1 < j.number("last")
    }),
    (&[TOLD_HEARTBEAT_RESETS], |j| {
        j.received(MsgHeartbeat, |m| j.state_confirms(m.term == j.history("node").term))
            && j.state_confirms(j.node("node").timers.election_elapsed == 0)
    }),
    (&[TOLD_COMMIT_STAYS], |j| {
        let commits = [j.history_before("node").commit, j.history("node").commit];
        j.received(MsgHeartbeat, |m| m.commit == j.number("commit"))
            && j.state_confirms(commits == [j.number("committed"); 2])
    }),
    (&[TOLD_MATCH_RAISED], |j| {
        j.received(MsgAppResp, |m| !m.reject && m.index == j.number("index"))
            && j.number("matched") < j.number("index")
            && j.state_confirms(j.acknowledged_before() == j.number("matched"))
    }),
    (&[TOLD_PROBE_CONFIRMED], |j| {
        j.received(MsgAppResp, |m| !m.reject && m.index == j.number("index"))
            && happened!(j, Log(LogEvent::ProgressChanged { after, .. })
                if (after.state, after.matched) == (ProgressState::Replicate, j.number("index")))
    }),
    (&[TOLD_MATCH_UNCHANGED, TOLD_NOT_COUNTED_AGAIN], |j| {
        j.received(MsgAppResp, |m| !m.reject && m.index == j.number("index"))
            && j.number("index") <= j.number("matched")
            && j.state_confirms(j.acknowledged_before() == j.number("matched"))
            && j.state_confirms(!happened!(j, Log(LogEvent::Committed { .. })))
    }),
    (&[TOLD_PROMPTS_RETRY], |j| {
        j.received(MsgHeartbeatResp, |_| true)
            && happened!(j, Log(LogEvent::Resumed { leader, follower })
                if (*leader, *follower) == (j.id("node"), j.id("from")))
    }),
    (&[TOLD_ACKNOWLEDGED_ONLY, TOLD_NOTHING_TO_SEND], |j| {
        j.state_confirms(j.acknowledged_before() == j.number("matched"))
            && j.state_confirms(j.oracle.last_index(j.id("node")) == j.number("last"))
    }),
    (&[TOLD_ACKNOWLEDGED_ONLY], |j| j.number("matched") < j.number("last")),
    (&[TOLD_NOTHING_TO_SEND], |j| j.number("matched") >= j.number("last")),
    (&[TOLD_NOTHING_TO_SEND, TOLD_AWAITS_SNAPSHOT], |j| {
        j.state_confirms(!happened!(j, Log(LogEvent::Resumed { .. })))
    }),
    (&[TOLD_AWAITS_SNAPSHOT], |j| {
        j.state_confirms(j.history("node").awaited_snapshots.contains_key(&j.id("from")))
    }),
    (&[TOLD_PEER_ACTIVE], |j| {
        let is_active = || {
            let row = super::progress(j.node("node"), j.id("from"));
            row.is_some_and(|row| row.recent_active)
        };
        j.delivered("from", "node", |m| m.kind.is_response() && j.names_message(m.kind))
            && j.state_confirms(is_active())
    }),
    (&[TOLD_CAMPAIGNS], |j| {
        let node = j.history("node");
        j.has_named_role(node.role) && node.term == j.number("term")
    }),
    (&[TOLD_SENDS_DUPLICATE], |j| {
        j.entry(|entry| j.ids("others").into_iter().all(|id| j.oracle.has_entry(id, entry)))
    }),
    (&[TOLD_LOST_ENTRIES], |j| j.lost_append(|m| m.entries == Some(j.range("carried")))),
    (&[TOLD_LOWER_COMMIT], |j| {
        let mut appends =
            j.oracle.delivered_messages().filter(|m| (m.kind, m.to) == (MsgApp, j.id("node")));
        let commits = [j.history_before("node").commit, j.history("node").commit];
        appends.any(|m| m.commit == j.number("commit") && m.commit < j.number("committed"))
            && j.state_confirms(commits == [j.number("committed"); 2])
    }),
    (&[TOLD_LOST_ONLY_COMMIT], |j| {
        j.lost_append(|m| m.entries.is_none() && m.commit == j.number("commit"))
    }),
    (&[TOLD_UNREACHABLE_CHECKS], |j| {
        j.returns_to_probe() && j.progress(|row| !row.paused && row.next == j.number("next"))
    }),
    (&[TOLD_UNREACHABLE_IGNORED], |j| {
        !j.returns_to_probe()
            && !logged!(j, RaftEvent::Unreachable { progress, .. }
                if progress.state == ProgressState::Replicate)
    }),
    (
        &[
            TOLD_ONLY_CANDIDATE_COUNTS,
            TOLD_ONLY_LEADER_HANDLES,
            TOLD_ONLY_FOLLOWER_HANDLES,
            TOLD_NO_RETRY_TIMER,
            TOLD_VOTE_COUNTS_ONCE,
        ],
        ASSERTS_NOTHING,
    ),
];
