//! Checks for the sentences about a leader's flow control.

use super::{ASSERTS_NOTHING, BLOCKED_HORIZON_MS, Checks, Judge, progress};
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::view::ProgressView;
use i18n::keys::*;
use raft_core::ProgressState::{self, Probe, Replicate, Snapshot};
use raft_core::{Message, MessageType, RaftEvent};

impl Judge<'_> {
    /// Returns whether the leader's `Progress` for `node` satisfied `test` before the step.
    fn progress_was(&self, test: impl Fn(&ProgressView) -> bool) -> bool {
        self.state_confirms(progress(self.before("leader"), self.id("node")).is_some_and(test))
    }

    fn progress_is(&self, test: impl Fn(&ProgressView) -> bool) -> bool {
        self.state_confirms(self.progress(test))
    }

    fn moves(&self, from: ProgressState, to: ProgressState) -> bool {
        self.progress_changed(|before, after| (before.state, after.state) == (from, to))
    }

    /// Returns whether the last `MsgApp` that the leader has queued for `node` satisfies `test`.
    pub(super) fn queued_append(&self, test: impl Fn(&Message) -> bool) -> bool {
        let mut queued = self.oracle.lab.outgoing(self.id("leader")).iter();
        let last = queued.rfind(|m| (m.to, m.msg_type) == (self.id("node"), MessageType::MsgApp));
        self.state_confirms(last.is_some_and(test))
    }

    /// Returns whether the leader `node` has paused each follower in the argument, in `state`.
    pub(super) fn has_paused(&self, followers: &str, state: ProgressState) -> bool {
        // No event shows the first probe of a `Progress`.
        let is_paused = |id| match self.history("node").rows.get(&id) {
            Some(row) => row.paused && row.state == state,
            None => state == Probe && self.history("node").has_member(id),
        };
        self.state_confirms(self.ids(followers).into_iter().all(is_paused))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_RESUMES, TOLD_HEARTBEAT_PROMPTS, TOLD_REFILLS], |j| {
        j.delivered("node", "leader", |m| j.names_message(m.kind))
    }),
    (&[TOLD_RESUMES], |j| {
        j.progress_was(|row| row.paused && row.state != Snapshot)
            && j.progress_is(|row| !row.paused)
    }),
    (&[TOLD_REFILLS, TOLD_STILL_FULL], |j| {
        j.progress_was(|row| row.inflights.full) && j.progress_is(|row| row.inflights.full)
    }),
    (&[TOLD_REFILLS], |j| {
        j.progress_changed(|before, after| {
            before.matched < after.matched && before.next < after.next
        })
    }),
    (&[TOLD_STILL_PROBING], |j| {
        let is_paused = |row: &ProgressView| row.paused && row.state == Probe;
        j.progress_was(is_paused) && j.progress_is(is_paused)
    }),
    (
        &[TOLD_HEARTBEAT_PROMPTS],
        |j| happened!(j, Log(LogEvent::Resumed { follower, .. }) if *follower == j.id("node")),
    ),
    (&[TOLD_MATCH_BEHIND], |j| {
        let (matched, last) = (j.number("matched"), j.number("last"));
        matched < last
            && j.state_confirms(j.history("leader").acknowledged_by(j.id("node")) == matched)
            && j.state_confirms(j.oracle.last_index(j.id("leader")) == last)
    }),
    (&[TOLD_SENDS_FROM, TOLD_STILL_PROBING], |j| {
        j.queued_append(|m| m.entries.first().is_some_and(|it| it.index == j.number("first")))
    }),
    (&[TOLD_SENDS_EMPTY, TOLD_STILL_FULL], |j| {
        j.queued_append(|m| m.entries.is_empty() && m.index == j.number("index"))
    }),
    (&[TOLD_PROBE_PAUSES], |j| j.progress_changed(|before, after| !before.paused && after.paused)),
    (&[TOLD_PROBE_PAUSES, TOLD_PROBE_PAUSES_AGAIN], |j| {
        j.progress_is(|row| row.paused && row.state == Probe)
            && j.queued_append(|m| !m.entries.is_empty())
    }),
    (&[TOLD_HEARTBEAT_KEEPS_PAUSE], |j| {
        let link = (j.id("leader"), j.id("node"));
        let resumes = |event: &Event| {
            matches!(event, Event::Log(LogEvent::ProgressChanged { leader, before, after, .. })
                if (*leader, after.follower) == link
                    && (before.state, before.paused, after.paused) == (Probe, true, false))
        };
        let is_response = |event: &Event| {
            matches!(event, Event::Network(NetworkEvent::Delivered { message: m })
                if (m.to, m.from) == link)
        };
        !j.oracle.happens_within(BLOCKED_HORIZON_MS, |_, events| {
            events.iter().any(resumes) && !events.iter().any(is_response)
        })
    }),
    (&[TOLD_ALREADY_QUEUED], |j| {
        j.ids("queued").into_iter().all(|to| {
            j.oracle.has_queued(j.id("node"), |m| (m.to, m.kind) == (to, MessageType::MsgApp))
        })
    }),
    (&[TOLD_ALREADY_QUEUED], |j| {
        let mut queued = j.oracle.queues(j.id("node"));
        queued.retain(|m| m.kind == MessageType::MsgApp && j.ids("queued").contains(&m.to));
        queued.len() as u64 == j.number("queued_count")
    }),
    (&[TOLD_WINDOW_HOLDS_BACK], |j| {
        let (first, last) = j.range("unsent");
        let followers = j.ids(if j.optional_text("others").is_some() { "others" } else { "node" });
        let is_full = |id| {
            let window = j.history("leader").rows.get(id).map(|row| &row.inflights);
            window.is_some_and(|it| it.full && it.slots.last() == Some(&(first - 1)))
        };
        followers.iter().all(is_full) && last == j.oracle.last_index(j.id("leader"))
    }),
    (&[TOLD_ONE_PER_MESSAGE], |j| {
        let ((first, last), leader) = (j.range("unsent"), j.node("leader"));
        let carries_more = |event: &Event| {
            matches!(event, Event::Network(NetworkEvent::Sent { message: m })
                if (m.from, m.term) == (leader.id, leader.term)
                    && m.entries.is_some_and(|it| it.0 == first && it.1 > first))
        };
        let is_limited = j.oracle.lab.config().is_some_and(|it| it.max_size_per_msg < u64::MAX);
        first < last && is_limited && !j.happens_soon(carries_more)
    }),
    (&[TOLD_SNAPSHOT_KEEPS_NEXT], |j| {
        j.number("next") <= j.number("index")
            && j.queued_snapshot(|stored| stored + 1 == j.number("next"))
    }),
    (&[TOLD_LATE_REJECTION], |j| {
        let acknowledged = j.history("leader").acknowledged_by(j.id("node"));
        j.delivered("node", "leader", |m| m.reject && m.index == j.number("index"))
            && j.state_confirms(acknowledged >= j.number("index"))
    }),
    (&[TOLD_WINDOW_BYTES], |j| j.queued_append(|_| true)),
    (&[TOLD_WINDOW_BYTES], |j| {
        j.number("count") < j.number("limit")
            && j.number("bytes") > 0
            && j.progress_is(|row| {
                let held = (row.inflights.slots.len() as u64, row.inflights.bytes);
                row.paused && row.inflights.full && held == (j.number("count"), j.number("bytes"))
            })
    }),
    (&[TOLD_ENTERS_PROBE, TOLD_FIRST_ENTERS_PROBE], |j| {
        happened!(j, Log(LogEvent::RejectHandled { follower, state: Replicate, stale: false, .. })
            if *follower == j.id("node"))
    }),
    (
        &[TOLD_ENTERS_SNAPSHOT],
        |j| logged!(j, RaftEvent::PausedReplication { to, .. } if *to == j.id("node")),
    ),
    (&[TOLD_SNAPSHOT_ARRIVED], |j| {
        happened!(j, Node(NodeEvent::SnapshotReported { node, peer, arrived: true })
            if (*node, *peer) == (j.id("leader"), j.id("node")))
    }),
    (&[TOLD_SNAPSHOT_ARRIVED_WHY], |j| {
        j.moves(Snapshot, Probe) && j.progress_is(|row| row.paused && row.next == j.number("next"))
    }),
    (&[TOLD_SNAPSHOT_ACKNOWLEDGED], |j| {
        j.moves(Snapshot, Replicate)
            && j.delivered("node", "leader", |m| m.index == j.number("matched"))
    }),
    (&[TOLD_SNAPSHOT_UNNECESSARY], |j| {
        let (matched, pending) = (j.number("matched"), j.number("pending"));
        let awaited = &j.history_before("leader").awaited_snapshots;
        j.delivered("node", "leader", |m| !m.reject && m.index == matched)
            && matched < pending
            && j.state_confirms(awaited.get(&j.id("node")) == Some(&pending))
            && j.state_confirms(j.oracle.entry_at(j.id("leader"), matched + 1).is_some())
    }),
    (&[TOLD_STARTS_PROBING], |j| {
        let mut rows = j.node("node").progress.iter();
        let is_probed = |row: &ProgressView| row.state == Probe && row.paused && row.matched == 0;
        j.state_confirms(rows.all(|row| row.follower == j.id("node") || is_probed(row)))
    }),
    (&[TOLD_PAUSED_PROBING], |j| j.has_paused("probed", Probe)),
    (&[TOLD_PAUSED_FULL], |j| j.has_paused("full", Replicate)),
    (&[TOLD_PAUSED_SNAPSHOT], |j| j.has_paused("restoring", Snapshot)),
    (&[TOLD_WINDOW_BYTES_WHY], ASSERTS_NOTHING),
];
