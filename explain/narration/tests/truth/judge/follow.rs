//! Checks for the sentences of Follow. Their values come from the recorded calls, so these checks
//! use only the events and the logs.

use super::{Checks, Judge, numbers_in};
use crate::oracle::{EntryId, voters};
use cluster::event::{LogEvent, MachineEvent, NodeEvent, TruncateReason};
use cluster::view::{HostStage, MessageView, NodeView};
use i18n::keys::*;
use raft_core::MessageType::{MsgApp, MsgAppResp, MsgProp};
use raft_core::{Index, NodeId, Rule};

impl Judge<'_> {
    fn followed(&self) -> EntryId {
        (self.number("entry"), self.number("entry_term"))
    }

    fn covers_followed(&self, (first, last): (Index, Index)) -> bool {
        (first..=last).contains(&self.number("entry"))
    }

    /// Returns whether `node` has the entry under its name, or has lost it in this step.
    fn holds_followed(&self) -> bool {
        let (node, entry) = (self.id("node"), self.followed());
        let mut removed = self.oracle.removed_from(node);
        let view = self
            .oracle
            .entry(node, entry)
            .or_else(|| removed.find(|it| (it.index, it.term) == entry));
        let name = self.text("name").trim_end_matches('…');
        view.map_or(self.node("node").log.first > entry.0, |it| {
            it.text.starts_with(name) || name == format!("entry {}", entry.0)
        })
    }

    fn carries_followed(&self, message: &MessageView) -> bool {
        message.text.entries().iter().any(|it| (it.index, it.term) == self.followed())
    }

    /// Iterates over the entries of each queued `MsgApp` that the arguments describe.
    fn queued_appends(&self) -> impl Iterator<Item = Option<(Index, Index)>> {
        let named = (MsgApp, self.id("peer"), self.number("index"), self.number("theirs"));
        let queues = self.oracle.queues(self.id("node")).into_iter();
        queues
            .filter(move |it| (it.kind, it.to, it.index, it.log_term) == named)
            .map(|it| it.entries)
    }

    fn appends_followed(&self) -> bool {
        self.holds_followed()
            && happened!(self, Log(LogEvent::Appended { node, first, last })
                if *node == self.id("node") && self.covers_followed((*first, *last)))
    }

    fn finishes(&self, wanted: HostStage) -> bool {
        self.holds_followed()
            && happened!(self, Node(NodeEvent::StageDone { node, stage, work })
                if (*node, *stage) == (self.id("node"), wanted)
                    && work.entries.is_some_and(|it| self.covers_followed(it)))
    }

    /// A Ready can have several acknowledgements of the leader to itself, which Advance handles.
    fn has_several_calls(&self) -> bool {
        let is_update = |it: &&raft_core::calls::Call| it.name() == causes::function::MaybeUpdate;
        self.is_batch() || self.oracle.calls.iter().filter(is_update).count() > 1
    }

    pub(super) fn has_crashed(&self) -> bool {
        happened!(self, Machine(MachineEvent::Crashed { node, .. }) if *node == self.id("node"))
    }

    fn blocks_proposal(&self) -> bool {
        happened!(self, Node(NodeEvent::ProposalBlocked { node, .. }) if *node == self.id("node"))
    }

    fn receives_proposal(&self) -> bool {
        let id = self.id("node");
        happened!(self, Node(NodeEvent::Proposed { node, .. } | NodeEvent::ProposalDropped { node, .. }) if *node == id)
            || happened!(self, Log(LogEvent::ConfChangeProposed { node, .. } | LogEvent::ConfChangeDropped { node, .. }) if *node == id)
            || self.oracle.delivered_messages().any(|it| (it.kind, it.to) == (MsgProp, id))
    }

    /// Returns whether a value of `node` has moved from `old` to `new` in this step. A step with
    /// several calls can move it further.
    fn moves_marker(&self, value: fn(&NodeView) -> Index) -> bool {
        let (before, after) = (value(self.before("node")), value(self.node("node")));
        let (old, new) = (self.number("old"), self.number("new"));
        self.holds_followed()
            && ((before, after) == (old, new)
                || self.is_batch() && before <= old && (new <= after || self.has_crashed()))
    }

    fn removes_followed(&self, is_reason: fn(&TruncateReason) -> bool) -> bool {
        happened!(self, Log(LogEvent::Truncated { node, removed, reason })
            if *node == self.id("node")
                && is_reason(reason)
                && removed.iter().any(|it| (it.index, it.term) == self.followed()))
    }

    fn applies_followed(&self, has_command: bool) -> bool {
        self.holds_followed()
            && happened!(self, Log(LogEvent::Applied { node, index, text, .. })
                if (*node, *index) == (self.id("node"), self.number("entry"))
                    && (self.text("name") == format!("entry {index}") || text.is_empty()) != has_command)
    }

    /// Returns the quoted value of the argument `key` before and after the step.
    fn key_values(&self) -> [Option<String>; 2] {
        [self.before("node"), self.node("node")].map(|node| {
            let mut pairs = node.kv.iter();
            pairs.find(|(key, _)| **key == *self.text("key")).map(|(_, it)| format!("\"{it}\""))
        })
    }

    fn shows_value(&self, name: &str, value: Option<&String>) -> bool {
        value.is_some_and(|it| it.starts_with(self.text(name).trim_end_matches("…\"")))
    }

    /// Returns the values in the argument `matches`.
    fn listed_matches(&self) -> Vec<(NodeId, Index)> {
        numbers_in(self.text("matches")).chunks(2).map(|it| (it[0], it[1])).collect()
    }

    /// Returns whether `matched` can be what the leader knew about `voter` during this step. From
    /// its election on, a leader counts itself for the entries that it has inherited.
    fn is_match_of(&self, voter: NodeId, matched: Index) -> bool {
        let (before, after) = (self.history_before("node"), self.history("node"));
        let inherited =
            self.oracle.entry_at(voter, matched).is_none_or(|it| it.term < self.number("term"));
        matched == after.acknowledged_by(voter)
            || self.has_several_calls() && before.acknowledged_by(voter) <= matched
            || voter == self.id("node") && after.acknowledged_by(voter) == 0 && inherited
    }

    /// Returns whether the leader has committed up to the argument `index` in this step.
    fn commits_index(&self) -> bool {
        let index = self.number("index");
        happened!(self, Log(LogEvent::Committed { node, from, to })
            if *node == self.id("node") && *from < index && (*to == index || self.has_several_calls() && *to > index))
    }

    /// Returns whether the arguments `own` and `term` are those of the entry at `index`, and of the
    /// leader.
    fn names_terms(&self) -> bool {
        let entry = self.oracle.entry_at(self.id("node"), self.number("index"));
        self.state_confirms(entry.is_some_and(|it| it.term == self.number("own")))
            && self.history_before("node").term == self.number("term")
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_FOLLOW_TAKEN, TOLD_FOLLOW_FORWARDED, TOLD_FOLLOW_DROPPED], |j| j.receives_proposal()),
    (&[TOLD_FOLLOW_SERVED], |j| j.receives_proposal() || j.blocks_proposal()),
    (
        &[TOLD_FOLLOW_CANCELLED],
        |j| happened!(j, Node(NodeEvent::ProposalCancelled { node, .. }) if *node == j.id("node")),
    ),
    (&[TOLD_FOLLOW_CRASH_ENDS_WAIT], |j| {
        j.has_crashed() && j.before("node").host.blocked_proposals > 0
    }),
    (&[TOLD_FOLLOW_BLOCKED], |j| j.blocks_proposal()),
    (&[TOLD_FOLLOW_FORWARDED], |j| {
        j.state_confirms(!j.history("node").leads())
            && (j.has_crashed()
                || j.oracle
                    .queues(j.id("node"))
                    .iter()
                    .any(|it| (it.kind, it.to) == (MsgProp, j.id("peer"))))
    }),
    (&[TOLD_FOLLOW_DROPPED], |j| j.state_confirms(!happened!(j, Log(LogEvent::Appended { .. })))),
    (&[TOLD_FOLLOW_APPENDED], |j| {
        let leader = j.history("node");
        j.appends_followed()
            && j.state_confirms(leader.leads() && leader.term == j.number("entry_term"))
    }),
    (&[TOLD_FOLLOW_QUEUED, TOLD_FOLLOW_CARRIED, TOLD_FOLLOW_NOT_CARRIED], |j| {
        j.number("next") == j.number("index") + 1
            && (j.has_crashed() || j.queued_appends().next().is_some())
    }),
    (&[TOLD_FOLLOW_CARRIED], |j| {
        j.has_crashed() || j.queued_appends().any(|it| it.is_some_and(|it| j.covers_followed(it)))
    }),
    (&[TOLD_FOLLOW_NOT_CARRIED], |j| {
        j.has_crashed() || j.queued_appends().any(|it| !it.is_some_and(|it| j.covers_followed(it)))
    }),
    (&[TOLD_FOLLOW_NEVER_SENT], |j| j.has_crashed()),
    (&[TOLD_FOLLOW_IN_READY], |j| j.finishes(HostStage::TakeReady)),
    (&[TOLD_FOLLOW_SAVED], |j| j.finishes(HostStage::WalSave)),
    (&[TOLD_FOLLOW_IN_STORAGE], |j| j.finishes(HostStage::StorageAppend)),
    (&[TOLD_FOLLOW_SENT], |j| j.sent("node", "peer", MsgApp, |m| j.carries_followed(m))),
    (&[TOLD_FOLLOW_STABLE], |j| j.moves_marker(|node| node.log.unstable_offset)),
    (&[TOLD_FOLLOW_MATCHES], |j| {
        let previous = (j.number("index"), j.number("theirs"));
        j.delivered("peer", "node", |m| (m.kind, (m.index, m.log_term)) == (MsgApp, previous))
            && (previous.0 == 0
                || j.state_confirms(
                    j.follower_term("node", previous.0).is_none_or(|it| it == previous.1),
                ))
    }),
    (&[TOLD_FOLLOW_HINT], |j| {
        let rejection = (true, j.id("leader"), j.number("hint"), j.number("hint_term"));
        let mut queues = j.oracle.queues(j.id("node")).into_iter();
        j.has_crashed()
            || queues.any(|it| (it.reject, it.to, it.reject_hint, it.log_term) == rejection)
    }),
    (&[TOLD_FOLLOW_ACCEPTED], |j| {
        j.appends_followed() && j.oracle.delivered_messages().any(|it| j.carries_followed(it))
    }),
    (&[TOLD_FOLLOW_ACK_QUEUED], |j| {
        let mut queues = j.oracle.queues(j.id("node")).into_iter();
        let acknowledgement = (MsgAppResp, j.id("peer"), false);
        j.has_crashed() || queues.any(|it| (it.kind, it.to, it.reject) == acknowledgement)
    }),
    (&[TOLD_FOLLOW_ACKNOWLEDGED], |j| {
        j.holds_followed()
            && j.sent("node", "peer", MsgAppResp, |m| !m.reject && m.index >= j.number("entry"))
    }),
    (&[TOLD_FOLLOW_AFTER_APPEND], |j| j.oracle.has_persisted(j.id("node"), j.followed())),
    (&[TOLD_FOLLOW_MATCHED], |j| {
        j.delivered("peer", "node", |m| {
            (m.kind, m.reject, m.index) == (MsgAppResp, false, j.number("new"))
        })
    }),
    (&[TOLD_FOLLOW_OWN_MATCH], |j| {
        j.id("peer") == j.id("node")
            && happened!(j, Log(LogEvent::ProgressChanged { leader, follower, after, .. })
                if leader == follower && after.matched >= j.number("new"))
    }),
    (&[TOLD_FOLLOW_MATCHED, TOLD_FOLLOW_OWN_MATCH], |j| {
        let row = super::progress(j.before("node"), j.id("peer"));
        j.holds_followed()
            && j.covers_followed((j.number("old") + 1, j.number("new")))
            && (j.has_several_calls() || row.is_some_and(|it| it.matched == j.number("old")))
    }),
    (&[TOLD_FOLLOW_COUNTS], |j| {
        let (config, listed, index) =
            (&j.history("node").config, j.listed_matches(), j.number("index"));
        let reaches = |index| {
            j.oracle.is_quorum(config, |id| listed.iter().any(|it| it.0 == id && it.1 >= index))
        };
        voters(config, |_| true).into_iter().eq(listed.iter().map(|it| it.0))
            && listed.iter().all(|(voter, matched)| j.is_match_of(*voter, *matched))
            && reaches(index)
            && !reaches(index + 1)
    }),
    (&[TOLD_FOLLOW_TOO_LOW], |j| {
        j.number("index") < j.number("entry")
            && (j.has_several_calls() || j.history("node").commit < j.number("entry"))
    }),
    (&[TOLD_FOLLOW_WRONG_TERM], |j| {
        j.names_terms()
            && j.number("own") < j.number("term")
            && j.state_confirms(!j.commits_index())
    }),
    (&[TOLD_FOLLOW_COMMITS], |j| {
        j.names_terms() && j.number("own") == j.number("term") && j.commits_index()
    }),
    (&[TOLD_FOLLOW_COMMITS_UNCHECKED], |j| {
        j.names_terms()
            && j.number("own") < j.number("term")
            && j.commits_index()
            && !j.rule_holds(Rule::OwnTermCommit)
    }),
    (&[TOLD_FOLLOW_COMMITS_INHERITED], |j| {
        j.holds_followed()
            && j.commits_index()
            && j.number("entry") < j.number("index")
            && j.number("entry_term") < j.history_before("node").term
    }),
    (&[TOLD_FOLLOW_LEARNED], |j| {
        j.moves_marker(|node| node.log.committed)
            && j.oracle.delivered_messages().any(|it| it.to == j.id("node"))
    }),
    (&[TOLD_FOLLOW_APPLIED], |j| j.applies_followed(false)),
    (&[TOLD_FOLLOW_STORED], |j| j.applies_followed(true)),
    (&[TOLD_FOLLOW_STORED], |j| {
        let receiver = if j.text("channel") == "applyc" { "applyAll" } else { "readCommits" };
        j.oracle.calls.iter().any(|call| call.function.etcd == receiver)
    }),
    (&[TOLD_FOLLOW_KEY_KEPT], |j| matches!(j.key_values(), [old, new] if old == new)),
    (
        &[TOLD_FOLLOW_KEY_CREATED],
        |j| matches!(j.key_values(), [None, new] if j.shows_value("new", new.as_ref())),
    ),
    (
        &[TOLD_FOLLOW_KEY_DELETED],
        |j| matches!(j.key_values(), [old, None] if j.shows_value("old", old.as_ref())),
    ),
    (&[TOLD_FOLLOW_KEY_CHANGED], |j| {
        let [old, new] = j.key_values();
        old != new && j.shows_value("old", old.as_ref()) && j.shows_value("new", new.as_ref())
    }),
    (&[TOLD_FOLLOW_ADVANCED], |j| {
        j.moves_marker(|node| node.log.applied) && j.history("node").applied >= j.number("entry")
    }),
    (&[TOLD_FOLLOW_ADVANCED_EARLY], |j| {
        j.moves_marker(|node| node.log.applied) && j.history("node").applied < j.number("entry")
    }),
    (&[TOLD_FOLLOW_OVERWRITTEN], |j| {
        j.removes_followed(|it| matches!(it, TruncateReason::Conflict { .. }))
    }),
    (&[TOLD_FOLLOW_REPLACED], |j| {
        j.removes_followed(|it| matches!(it, TruncateReason::Snapshot { .. }))
    }),
    (&[TOLD_FOLLOW_LOST_IN_CRASH], |j| {
        j.removes_followed(|_| true) && j.oracle.entry(j.id("node"), j.followed()).is_none()
    }),
    (&[TOLD_FOLLOW_GONE], |j| {
        j.oracle.nodes.iter().all(|it| j.oracle.entry(it.id, j.followed()).is_none())
    }),
];
