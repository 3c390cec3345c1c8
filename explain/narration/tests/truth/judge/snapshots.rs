//! Checks for the sentences about snapshots and compaction.

use super::{Checks, Judge, progress};
use cluster::event::{LogEvent, NodeEvent};
use cluster::view::ProgressView;
use i18n::keys::*;
use raft_core::{Index, MessageType, ProgressState, RaftEvent, Snapshot};

impl Judge<'_> {
    pub(super) fn snapshot_reported(&self, sender: &str, receiver: &str, outcome: bool) -> bool {
        let named = (self.id(sender), self.id(receiver), outcome);
        happened!(self, Node(NodeEvent::SnapshotReported { node, peer, arrived })
            if (*node, *peer, *arrived) == named)
    }

    /// Returns whether the leader's `Progress` for `node` satisfies `test` after the step.
    pub(super) fn progress(&self, test: impl Fn(&ProgressView) -> bool) -> bool {
        progress(self.node("leader"), self.id("node")).is_some_and(test)
    }

    /// Returns whether the leader has queued a snapshot for `node` whose index satisfies `test`.
    pub(super) fn queued_snapshot(&self, test: impl Fn(Index) -> bool) -> bool {
        let mut queued = self.history("leader").queued_snapshots.iter();
        queued.any(|(to, index)| *to == self.id("node") && test(*index))
    }

    /// Returns the first and the last index in an argument that names entries.
    fn bounds(&self, name: &str) -> (Index, Index) {
        let numbers = self.ids(name);
        let bounds = numbers.first().copied().zip(numbers.last().copied());
        self.require(bounds, (0, 0))
    }

    /// Returns whether `node` received a snapshot at `index` that satisfies `test`.
    fn received_snapshot(&self, test: impl Fn(&Snapshot) -> bool) -> bool {
        let received = self.oracle.delivered_messages().filter(|m| m.to == self.id("node"));
        let mut snapshots = received.filter_map(|m| m.text.message().snapshot.as_ref());
        snapshots.any(|snapshot| snapshot.id().index == self.number("index") && test(snapshot))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_SNAPSHOT], |j| {
        j.node("node").host.snapshots.iter().any(|file| file.index == j.number("index"))
    }),
    (&[TOLD_COMPACTED, TOLD_COMPACTION_STARTS], |j| {
        let (start, end) = j.bounds("entries");
        j.state_confirms(j.history("node").compaction_starts.contains(&start))
            && happened!(j, Log(LogEvent::Compacted { node, first, last })
                if (*node, *last) == (j.id("node"), end) && start <= *first)
    }),
    (&[TOLD_COMPACTION_STARTS_WHY], |j| j.oracle.will_compact(j.id("node"), j.bounds("entries").1)),
    (&[TOLD_COMPACTION_COVERED, TOLD_COMPACTION_KEEPS], |j| {
        let index = j.number("index");
        j.history("node").snapshots.contains(&index) && j.bounds("entries").1 <= index
    }),
    (&[TOLD_COMPACTION_KEEPS], |j| {
        let (first, last) = j.bounds("kept");
        (first, last) == (j.bounds("entries").1 + 1, j.number("index"))
            && (first..=last).all(|index| j.oracle.entry_at(j.id("node"), index).is_some())
    }),
    (&[TOLD_QUEUED_EARLIER, TOLD_STALE_DURING_SNAPSHOT], |j| {
        let awaited = &j.history("leader").awaited_snapshots;
        j.state_confirms(awaited.contains_key(&j.id("node")))
    }),
    (&[TOLD_NEEDS_SNAPSHOT, TOLD_BACK_SNAPSHOT], |j| {
        logged!(j, RaftEvent::SentSnapshot { to, .. } if *to == j.id("node"))
            && j.state_confirms(j.progress(|row| row.state == ProgressState::Snapshot))
    }),
    (&[TOLD_NEEDS_SNAPSHOT_MOVES], |j| {
        logged!(j, RaftEvent::SentSnapshot { to, snapshot, .. }
            if (*to, snapshot.index + 1) == (j.id("node"), j.number("after")))
            && j.number("stored") + 1 == j.number("after")
            && j.state_confirms(j.progress(|row| row.next == j.number("after")))
    }),
    (&[TOLD_NEEDS_SNAPSHOT_WHY, TOLD_BACK_SNAPSHOT_WHY], |j| {
        j.number("next") < j.number("first") && j.node("leader").log.first == j.number("first")
    }),
    (
        &[TOLD_SNAPSHOT_WITHHELD],
        |j| logged!(j, RaftEvent::SnapshotToInactive { to } if *to == j.id("node")),
    ),
    (&[TOLD_SNAPSHOT_WITHHELD_WHY], |j| {
        j.state_confirms(
            j.progress(|row| !row.recent_active && row.next < j.node("leader").log.first),
        )
    }),
    (&[TOLD_SNAPSHOT_SENT], |j| j.sent("leader", "node", MessageType::MsgSnap, |_| true)),
    (&[TOLD_SNAPSHOT_LOST], |j| j.snapshot_reported("leader", "node", false)),
    (&[TOLD_SNAPSHOT_LOST_WHY], |j| {
        j.state_confirms(j.progress(|row| row.state == ProgressState::Probe && row.paused))
    }),
    (&[TOLD_SNAPSHOT_RESTORED], |j| {
        j.received_snapshot(|_| true)
            && j.state_confirms(j.node("node").log.first == j.number("index") + 1)
    }),
    (&[TOLD_SNAPSHOT_RESTORED_WHY], |j| {
        j.received_snapshot(|snapshot| {
            let last = (snapshot.id().index, snapshot.id().term);
            j.state_confirms(
                j.oracle.removed_from(j.id("node")).all(|entry| (entry.index, entry.term) != last),
            )
        })
    }),
    (&[TOLD_SNAPSHOT_IGNORED], |j| {
        j.received_snapshot(|_| true)
            && j.state_confirms(j.node("node").log.first == j.before("node").log.first)
    }),
    (&[TOLD_SNAPSHOT_MATCHES], |j| {
        j.received_snapshot(|snapshot| {
            j.oracle.entry(j.id("node"), (snapshot.id().index, snapshot.id().term)).is_some()
        }) && j.state_confirms(j.node("node").log.committed == j.number("index"))
    }),
    (&[TOLD_SNAPSHOT_OUTDATED], |j| {
        j.number("committed") >= j.number("index")
            && j.state_confirms(j.before("node").log.committed == j.number("committed"))
    }),
    (
        &[TOLD_SNAPSHOT_FOREIGN],
        |j| logged!(j, RaftEvent::NotInConfState { id, .. } if *id == j.id("node")),
    ),
    (&[TOLD_INSTALLED, TOLD_INSTALLED_WHY], |j| {
        happened!(j, Log(LogEvent::SnapshotInstalled { node, index, .. })
            if (*node, *index) == (j.id("node"), j.number("index")))
    }),
    (&[TOLD_INSTALLED_WHY, TOLD_SNAPSHOT_APPLIED], |j| {
        j.state_confirms(j.node("node").log.machine == j.number("index"))
    }),
];
