//! The facts that several checks of the detail view share.

use crate::judge::{Judge, progress};
use crate::oracle::request_name;
use cluster::event::{ClientEvent, LossReason, NetworkEvent, NodeEvent, RetryReason};
use cluster::input::{Input, NodeInput, RequestId};
use cluster::view::{HostStage, MessageView, ProgressView, RequestOutcome, RequestView};
use raft_core::{Index, StateType};
use std::ops::RangeInclusive;

impl Judge<'_> {
    /// Returns the indexes in the argument `entries`.
    pub(super) fn indexes(&self) -> RangeInclusive<Index> {
        let bounds = self.ids("entries");
        self.require(bounds.first(), &0).to_owned()..=*self.require(bounds.last(), &0)
    }

    pub(super) fn has_role(&self, role: StateType) -> bool {
        (self.node("node").role, self.node("node").term) == (role, self.number("term"))
    }

    /// Returns whether `node` finished `stage` with the entries, messages and snapshot that the
    /// sentence names.
    pub(super) fn finished(&self, stage: HostStage) -> bool {
        let entries = self.optional_text("entries").map(|_| self.indexes().into_inner());
        happened!(self, Node(NodeEvent::StageDone { node, stage: done, work })
            if (*node, *done) == (self.id("node"), stage)
                && entries.is_none_or(|named| work.entries == Some(named))
                && self.agrees("count", work.messages as u64)
                && self.agrees("index", work.snapshot.unwrap_or(0)))
    }

    /// Returns whether the step removed exactly the named entries from the log of `node`.
    pub(super) fn removed_named_entries(&self) -> bool {
        let removed = self.oracle.removed_from(self.id("node"));
        removed.map(|entry| entry.index).eq(self.indexes())
    }

    pub(super) fn names(&self, message: &MessageView) -> bool {
        (message.from, message.to) == (self.id("from"), self.id("to"))
            && self.text("kind") == format!("{:?}", message.kind)
    }

    pub(super) fn is_in_flight(&self, test: fn(&MessageView) -> bool) -> bool {
        self.oracle.lab.messages().iter().any(|m| self.names(m) && test(m))
    }

    pub(super) fn lost_by(&self, cause: LossReason) -> bool {
        happened!(self, Network(NetworkEvent::Lost { message, reason })
            if self.names(message) && *reason == cause)
    }

    /// Applies `test` to the leader's `Progress` for the follower before and after the step.
    pub(super) fn progress_change(
        &self,
        test: impl Fn(&ProgressView, &ProgressView) -> bool,
    ) -> bool {
        let row = |leader| progress(leader, self.id("follower"));
        let rows = row(self.before("leader")).zip(row(self.node("leader")));
        rows.is_some_and(|(before, after)| test(before, after))
    }

    /// Applies `test` to the client's own record of the named request.
    pub(super) fn request_record(&self, test: impl Fn(&RequestView) -> bool) -> bool {
        let lab = &self.oracle.lab;
        let mut records = lab.open_requests();
        records.extend(lab.finished_requests(self.oracle.events.len()));
        let id = RequestId(self.number("request"));
        records.iter().any(|record| {
            (record.id, record.node) == (id, self.id("node"))
                && request_name(&record.request.to_string()) == self.text("text")
                && test(record)
        })
    }

    pub(super) fn request_ended(&self, test: impl Fn(&RequestOutcome) -> bool) -> bool {
        self.request_record(|record| record.ending.as_ref().is_some_and(|end| test(&end.outcome)))
    }

    pub(super) fn retried_because(&self, cause: RetryReason) -> bool {
        self.request_record(|record| record.attempts > 1)
            && happened!(self, Client(ClientEvent::RequestRetried { reason, .. })
                if *reason == cause)
    }

    pub(super) fn input_is(&self, input: NodeInput) -> bool {
        *self.oracle.input() == Input::Node(self.id("node"), input)
    }

    /// Returns whether the leader had the named `Next` and received the named rejection.
    pub(super) fn handled_rejection(&self) -> bool {
        let is_named = |m: &MessageView| {
            m.reject
                && m.index == self.number("rejected")
                && self.agrees("hint", m.reject_hint)
                && self.agrees("hint_term", m.log_term)
        };
        self.delivered("follower", "leader", is_named)
            && self.progress_change(|before, _| self.agrees("before", before.next))
    }

    pub(super) fn link_is_held(&self) -> bool {
        let (links, named) = (self.oracle.lab.links(), (self.id("from"), self.id("to")));
        links.iter().any(|link| (link.from, link.to) == named && link.held)
    }
}
