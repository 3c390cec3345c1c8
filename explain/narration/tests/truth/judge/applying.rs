//! Checks for the sentences about entries that are applied, or that wait to be committed or
//! applied.

use super::{BLOCKED_HORIZON_MS, Checks, Judge};
use crate::oracle::NodeHistory;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, HostThread};
use i18n::keys::*;
use raft_core::{ConfChangeType, Index};

impl Judge<'_> {
    /// Returns whether `node` applies every entry in the argument `applied` in this step.
    fn applies_range(&self) -> bool {
        let (first, last) = self.range("applied");
        (first..=last).all(|wanted| {
            happened!(self, Log(LogEvent::Applied { node, index, .. })
                if (*node, *index) == (self.id("node"), wanted))
        })
    }

    fn writes_asynchronously(&self) -> bool {
        self.oracle.writes_asynchronously.get(&self.id("node")) == Some(&true)
    }

    /// Returns the last index that the host of `node` has received to apply, and has yet to report.
    fn last_received(&self) -> Index {
        let node = self.node("node");
        let mut threads = node.host.threads.iter();
        let queue = threads.find(|it| it.thread == HostThread::Apply).map(|it| &it.queue);
        let queued = queue.into_iter().flatten().flatten().map(|(_, last)| *last).max();
        let internals = self.oracle.lab.internals(node.id);
        let ready = internals.and_then(|it| it.ready).filter(|it| it.stages_done > 0);
        let in_ready = ready.and_then(|it| it.committed_entries).map(|(_, last)| last);
        queued.max(in_ready).unwrap_or(0).max(self.history("node").applied)
    }

    /// Returns whether raft has yet to learn that `node` has persisted the entry at `index`.
    fn is_unstable(&self) -> bool {
        self.node("node").log.unstable_offset <= self.number("index")
    }

    /// Returns whether `leader` is the running leader with the highest term, which `node` accepts.
    fn has_current_leader(&self) -> bool {
        let (leader, node) = (self.history("leader"), self.history("node"));
        let is_later = |it: &NodeHistory| it.leads() && it.term > leader.term;
        leader.leads()
            && leader.term >= node.term
            && leader.commit == self.number("known")
            && !self.oracle.history.nodes.values().any(is_later)
    }

    /// Returns whether neither `node` nor its leader has the committed entry at `index` in its log.
    pub(super) fn lacks_compacted_entry(&self) -> bool {
        let lacks = |name| self.oracle.entry_at(self.id(name), self.number("index")).is_none();
        lacks("node") && lacks("leader")
    }

    fn has_leaders_entry(&self) -> bool {
        let term_on = |name| Some(self.oracle.entry_at(self.id(name), self.number("index"))?.term);
        term_on("node").is_some_and(|own| term_on("leader").is_none_or(|term| term == own))
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_APPLIES_AGAIN], |j| {
        j.applies_range() && j.range("applied").1 <= j.history("node").applied_before_crash
    }),
    (&[TOLD_APPLIES_NEW_TOO], |j| {
        let node = j.history("node");
        node.applied == j.number("last") && node.applied > node.applied_before_crash
    }),
    (&[TOLD_APPLIES_FIRST], |j| {
        let leader = j.history("leader");
        j.applies_range() && leader.leads() && leader.applied < j.range("applied").0
    }),
    (&[TOLD_APPLIES_FIRST_WHY], |j| j.history("leader").applied == j.number("behind")),
    (&[TOLD_HOLDS_BACK], |j| {
        happened!(j, Node(NodeEvent::StageDone { node, stage: HostStage::TakeReady, .. })
            if *node == j.id("node"))
            && j.history("node").commit == j.number("committed")
            && j.last_received() == j.number("taken")
            && j.number("taken") < j.number("committed")
    }),
    (&[TOLD_APPLY_LIMITED], |j| {
        let is_limited = j.oracle.lab.config().is_some_and(|it| {
            it.max_committed_size_per_ready > 0 || (1..u64::MAX).contains(&it.max_size_per_msg)
        });
        is_limited && !(j.writes_asynchronously() && j.is_unstable())
    }),
    (&[TOLD_APPLY_UNSTABLE], |j| j.writes_asynchronously() && j.is_unstable()),
    (&[TOLD_WAITS_TO_APPLY], |j| {
        let (node, done) = (j.history("node"), j.number("done"));
        node.commit == j.number("committed")
            && done < node.commit
            && [node.applied, j.node("node").log.applied].contains(&done)
    }),
    (&[TOLD_APPLY_UNREPORTED], |j| {
        j.history("node").applied == j.number("machine") && j.number("done") < j.number("machine")
    }),
    (&[TOLD_APPLY_AFTER_SNAPSHOT], |j| {
        let (node, snapshot) = (j.id("node"), j.number("snapshot"));
        j.history("node").applied < snapshot && j.oracle.entry_at(node, snapshot).is_none()
    }),
    (&[TOLD_APPLY_TAKEN], |j| {
        (j.history("node").applied + 1..=j.last_received()).contains(&j.number("index"))
    }),
    (&[TOLD_APPLY_AFTER_READY, TOLD_APPLY_NEXT_READY], |j| {
        j.last_received() + 1 == j.number("index")
    }),
    (&[TOLD_APPLY_AFTER_READY], |j| j.node("node").host.stage.is_some()),
    (&[TOLD_APPLY_AWAITS_FSYNC], |j| {
        let leader = j.id("leader");
        let mut has_synced = false;
        let takes_ready_first = j.oracle.happens_within(BLOCKED_HORIZON_MS, |_, events| {
            events.iter().any(|event| match *event {
                Event::Node(NodeEvent::StageDone { node, stage, .. }) if node == leader => {
                    has_synced |= stage == HostStage::WalSync;
                    !has_synced && stage == HostStage::TakeReady
                }
                _ => false,
            })
        });
        !takes_ready_first && j.last_received() < j.number("last") && !j.writes_asynchronously()
    }),
    (&[TOLD_APPLY_STALLED], |j| j.history("node").is_stalled),
    (&[TOLD_WAITS_FOR_LEADER, TOLD_WAITS_FOR_LEADERS_COMMIT, TOLD_WAITS_TO_LEARN], |j| {
        let commit = j.history("node").commit;
        (commit, commit + 1) == (j.number("committed"), j.number("index"))
    }),
    (&[TOLD_WAITS_FOR_LEADER], |j| {
        let mut nodes = j.oracle.history.nodes.values();
        j.history("node").term == j.number("term")
            && !nodes.any(|it| it.leads() && it.term >= j.number("term"))
    }),
    (&[TOLD_WAITS_FOR_LEADERS_COMMIT], |j| {
        j.has_current_leader() && j.number("known") < j.number("index")
    }),
    (&[TOLD_WAITS_TO_LEARN], |j| j.has_current_leader() && j.number("known") >= j.number("index")),
    (&[TOLD_NOT_LEADERS_MEMBER], |j| !j.history("leader").has_member(j.id("node"))),
    (&[TOLD_LACKS_COMMITTED], |j| !j.has_leaders_entry() && !j.lacks_compacted_entry()),
    (&[TOLD_LACKS_COMPACTED], |j| j.lacks_compacted_entry()),
    (&[TOLD_HEARTBEAT_CANNOT_TELL], |j| {
        j.history("leader").acknowledged_by(j.id("node")) == j.number("matched")
            && j.number("matched") < j.number("index")
    }),
    (&[TOLD_NEXT_MESSAGE_TELLS], |j| {
        j.has_leaders_entry()
            && j.history("leader").acknowledged_by(j.id("node")) >= j.number("index")
    }),
    (&[TOLD_WAITS_FOR_PROMOTION], |j| {
        let (id, node, index) = (j.id("node"), j.history("node"), j.number("change"));
        let promotes = |owner: &u64| {
            let entry = j.oracle.lab.cluster().and_then(|it| it.entry(*owner, index));
            let change = entry.and_then(|it| it.conf_change().ok()?).unwrap_or_default();
            let mut singles = change.changes.iter();
            singles
                .any(|it| it.node_id == id && it.change_type == ConfChangeType::ConfChangeAddNode)
        };
        node.config.learners.contains(&id)
            && node.applied < index
            && j.oracle.history.nodes.keys().any(promotes)
    }),
];
