//! Checks for the sentences about the replication of an entry, and about lost messages.

use super::{ASSERTS_NOTHING, Checks, Judge};
use cluster::event::{LogEvent, LossReason, NetworkEvent, NodeEvent};
use cluster::view::{Durability, HostStage, ProgressView};
use i18n::keys::*;
use raft_core::{Index, MessageType, NodeId, ProgressState};

impl Judge<'_> {
    /// Returns whether `index` is the last index of the entries in `value`.
    fn ends_at(&self, index: Index) -> bool {
        self.entry(|entry| entry.0 == index)
            || self.text("value").starts_with("entr") && self.ids("value").last() == Some(&index)
    }

    fn handles_entries_in(&self, done: HostStage) -> bool {
        happened!(self, Node(NodeEvent::StageDone { node, stage, work })
            if (*node, *stage) == (self.id("node"), done)
                && work.entries.is_some_and(|(_, last)| self.ends_at(last)))
    }

    fn has_durability(&self, durability: Durability) -> bool {
        self.entry(|entry| {
            self.oracle.entry(self.id("node"), entry).is_some_and(|e| e.durability == durability)
        })
    }

    /// Returns whether the leader's `Progress` for `node` changed in a way that satisfies `test`.
    pub(super) fn progress_changed(
        &self,
        test: impl Fn(&ProgressView, &ProgressView) -> bool,
    ) -> bool {
        happened!(self, Log(LogEvent::ProgressChanged { leader, follower, before, after })
            if (*leader, *follower) == (self.id("leader"), self.id("node")) && test(before, after)
                && self.state_confirms(self.progress(|row| row.state == after.state))
                && self.state_confirms(self.progress(|row| row.matched == after.matched)))
    }

    fn lost(&self, test: impl Fn(LossReason) -> bool) -> bool {
        let misses = |to| {
            happened!(self, Network(NetworkEvent::Lost { message, reason })
                if (message.from, message.to) == (self.id("from"), to)
                    && self.names_message(message.kind) && test(*reason))
        };
        !self.ids("to").is_empty() && self.ids("to").into_iter().all(misses)
    }

    /// Returns whether `count` messages of this step carry exactly the entries `first..=last`.
    fn sends_in_parts(&self, to: NodeId, (first, last): (Index, Index), count: u64) -> bool {
        if count == 0 {
            return first == last + 1;
        }
        let starts_range = |(start, end): (Index, Index)| {
            start == first && self.sends_in_parts(to, (end + 1, last), count - 1)
        };
        happened!(self, Network(NetworkEvent::Sent { message: m })
            if (m.from, m.to) == (self.id("leader"), to) && m.entries.is_some_and(starts_range))
    }

    /// Returns whether the leader sent entries to each of `others`, ending at an index that
    /// satisfies `test`.
    fn sends_to_others(&self, test: impl Fn(Index) -> bool) -> bool {
        let receives = |to| {
            happened!(self, Network(NetworkEvent::Sent { message: m })
                if (m.from, m.to, m.kind) == (self.id("leader"), to, MessageType::MsgApp)
                    && m.entries.is_some_and(|(_, last)| test(last)))
        };
        !self.ids("others").is_empty() && self.ids("others").into_iter().all(receives)
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_READY], |j| j.handles_entries_in(HostStage::TakeReady)),
    (&[TOLD_IN_STORAGE], |j| j.handles_entries_in(HostStage::StorageAppend)),
    (&[TOLD_LEAVES_UNSTABLE], |j| j.ends_at(j.node("node").log.unstable_offset - 1)),
    (&[TOLD_MOVES_APPLIED], |j| {
        j.ids("node")
            .into_iter()
            .all(|id| j.oracle.node(id).is_some_and(|it| it.log.applied == j.number("last")))
    }),
    (&[TOLD_LEAVES_UNSTABLE_WHY, TOLD_MOVES_APPLIED_WHY], |j| {
        let is_async = j.oracle.writes_asynchronously.get(&j.id("node")) == Some(&true);
        is_async != (j.text("report") == "Advance")
    }),
    (&[TOLD_MOVES_APPLIED_WHY], |j| j.history("node").applied >= j.number("last")),
    (&[TOLD_APPLIED_AHEAD_WHY], |j| {
        let machine = j.history("node").applied;
        j.oracle.history.is_server
            && machine == j.number("machine")
            && machine < j.node("node").log.applied
    }),
    (&[TOLD_SENDS_BEFORE_FSYNC], |j| {
        let leader = j.id("leader");
        j.oracle.history.is_server
            && j.entries().iter().any(|it| !j.oracle.has_persisted(leader, *it))
    }),
    (&[TOLD_ON_DISKS], |j| {
        let nodes = j.oracle.nodes.iter().map(|node| node.id);
        j.entry(|entry| {
            nodes.clone().filter(|id| j.oracle.has_persisted(*id, entry)).eq(j.ids("holders"))
        })
    }),
    (&[TOLD_REJECTS_AFTER_LOSS], |j| {
        let (first, last) = j.range("carried");
        (first..=last).contains(&(j.number("last") + 1))
            && j.oracle.lost_entries.contains(&(j.id("leader"), j.id("node"), (first, last)))
    }),
    (&[TOLD_READY_WHY], |j| {
        j.state_confirms(j.node("node").host.outbox.len() as u64 == j.number("count"))
    }),
    (&[TOLD_WRITTEN, TOLD_WRITTEN_WHY, TOLD_WRITTEN_NEXT], |j| {
        j.has_durability(Durability::Written)
    }),
    (&[TOLD_ON_DISK, TOLD_ON_DISK_FOLLOWER, TOLD_IN_STORAGE_WHY], |j| {
        j.entry(|entry| j.oracle.has_persisted(j.id("node"), entry))
    }),
    (&[TOLD_ON_DISK_FOLLOWER], |j| {
        j.entry(|entry| !j.oracle.acknowledged_early.contains(&(j.id("node"), entry)))
    }),
    (&[TOLD_ON_DISK_LEADER], |j| {
        j.entry(|entry| {
            !j.oracle.is_quorum(&j.node("node").config, |id| j.oracle.has_persisted(id, entry))
        })
    }),
    (&[TOLD_COUNT_DISKS], |j| {
        j.entry(|entry| j.counts(j.oracle.config(), |id| j.oracle.has_persisted(id, entry)))
    }),
    // The first of several entries can have more copies than the last.
    (&[TOLD_COUNT_DISKS], |j| {
        let names_entry = narration::i18n::Locale::EN.get(TOLD_COUNT_DISKS).contains("%{index}");
        let index = match j.text("value") {
            _ if names_entry => j.number("index"),
            range if range.starts_with("entries ") => j.range("value").0,
            _ => return true,
        };
        j.oracle.entry_at(j.id("node"), index).is_some_and(|it| {
            j.counts(j.oracle.config(), |id| j.oracle.has_persisted(id, (index, it.term)))
        })
    }),
    (&[TOLD_IN_MEMORY], |j| j.has_durability(Durability::Unstable)),
    (&[TOLD_SENDS], |j| {
        // A message cannot contain an entry from a later term than its own.
        let is_possible = j.text("value").starts_with("entr")
            || happened!(j, Network(NetworkEvent::Sent { message: m })
                if m.from == j.id("leader") && j.entry(|entry| entry.1 <= m.term));
        is_possible && j.sends_to_others(|last| j.ends_at(last))
    }),
    (&[TOLD_SENDS_SEVERAL], |j| {
        j.ids("others")
            .into_iter()
            .all(|to| j.sends_in_parts(to, j.range("value"), j.number("count")))
    }),
    (&[TOLD_CONFIRMED], |j| {
        j.progress_changed(|before, after| {
            before.matched < after.matched && j.ends_at(after.matched)
        }) && j.entry(|entry| j.oracle.has_entry(j.id("node"), entry))
    }),
    (&[TOLD_CONFIRMED_WHY], |j| j.entry(|entry| j.counts_acknowledgements(entry.0))),
    (&[TOLD_REPLICATES, TOLD_REPLICATES_WHY], |j| {
        j.progress_changed(|before, after| {
            // Sending the next entries can move it on to Snapshot.
            (before.state, after.matched) == (ProgressState::Probe, j.number("matched"))
                && after.state != ProgressState::Probe
        })
    }),
    (&[TOLD_WINDOW], |j| j.queued_append(|_| true)),
    (&[TOLD_WINDOW], |j| {
        j.state_confirms(j.progress(|row| {
            row.paused
                && row.inflights.full
                && row.inflights.slots.len() as u64 == j.number("count")
        }))
    }),
    (&[TOLD_UNREACHABLE], |j| {
        happened!(j, Node(NodeEvent::UnreachableReported { node, peer })
            if (*node, *peer) == (j.id("leader"), j.id("node")))
    }),
    (&[TOLD_UNREACHABLE_WHY], |j| {
        j.progress_changed(|_, after| {
            (after.state, after.next) == (ProgressState::Probe, j.number("next"))
        })
    }),
    (&[TOLD_LOST], |j| j.lost(|_| true)),
    (&[TOLD_LOST_CUT], |j| {
        let is_cut = |to| j.oracle.lab.cuts().contains(&(j.id("from"), to));
        j.lost(|reason| reason == LossReason::Cut) && j.ids("to").into_iter().all(is_cut)
    }),
    (&[TOLD_LOST_DOWN], |j| j.oracle.node(j.id("to")).is_none_or(|node| !node.up)),
    (&[TOLD_LOST_QUEUE], |j| {
        j.lost(|reason| reason == LossReason::QueueFull) && j.node("to").paused
    }),
    (&[TOLD_LOST_DROPPED], |j| j.lost(|reason| reason == LossReason::Dropped)),
    (&[TOLD_LOST_NETWORK, TOLD_LOST_SOME], |j| j.lost(|reason| reason == LossReason::Chance)),
    (&[TOLD_LOST_ALL], |j| {
        let is_blocked = |to| j.oracle.is_blocked(j.id("from"), to);
        j.lost(|reason| reason == LossReason::Chance) && j.ids("to").into_iter().all(is_blocked)
    }),
    (&[TOLD_LOST_SOME], |j| {
        j.oracle.lab.messages().iter().any(|message| j.names_link_and_type(message))
    }),
    (
        &[
            TOLD_IN_MEMORY_WHY,
            TOLD_MESSAGE_ANSWER,
            TOLD_MESSAGE_HEARTBEAT,
            TOLD_MESSAGE_ORDER,
            TOLD_MESSAGE_READ,
            TOLD_MESSAGE_VALUE,
            TOLD_THE_EMPTY,
            TOLD_THE_EMPTY_OF,
            TOLD_WINDOW_WHY,
        ],
        ASSERTS_NOTHING,
    ),
];
