//! Checks for the sentences about the client's side of a request.

use super::{ASSERTS_NOTHING, Checks, Judge, Prediction, is_leader};
use crate::oracle::{EntryId, forwarded_request, request_name};
use cluster::HostKind;
use cluster::event::{ClientEvent, LogEvent, NodeEvent, RetryReason, UnknownReason};
use cluster::input::{ReadMode, Request, RequestId};
use cluster::kv::Reply;
use cluster::view::{RequestOutcome, RequestView};
use i18n::keys::*;

impl Judge<'_> {
    /// Returns whether a request with the text in `value` satisfies `test`. Only requests that are
    /// open or have ended in this step count.
    pub(super) fn request(&self, test: impl Fn(&RequestView) -> bool) -> bool {
        let lab = &self.oracle.lab;
        let mut requests = lab.open_requests();
        // While the order of a batch is judged, the oracle has only the events of one input.
        let has_ended = |view: &RequestView| self.oracle.ended_requests().any(|id| id == view.id);
        let finished = lab.finished_requests(self.oracle.ended_request_count);
        requests.extend(finished.into_iter().filter(has_ended));
        requests.iter().any(|view| {
            request_name(&view.request.to_string()) == self.text("value")
                && view.node == self.id("node")
                && test(view)
        })
    }

    /// Like [`request`](Self::request), for a request that has ended in this step.
    fn outcome(&self, test: impl Fn(RequestId, &RequestOutcome) -> bool) -> bool {
        self.request(|view| view.ending.as_ref().is_some_and(|end| test(view.id, &end.outcome)))
    }

    /// Returns whether the entries of a request that has ended in this step satisfy `test`.
    fn write_entries(&self, test: impl Fn(&[EntryId]) -> bool) -> bool {
        self.outcome(|id, _| test(&self.oracle.requests.for_request(id)))
    }

    fn is_committed_write(&self) -> bool {
        self.write_entries(|entries| {
            let is_named = |entry: &EntryId| entry.0 == self.number("index");
            entries.iter().any(|entry| is_named(entry) && self.oracle.is_committed(*entry))
        })
    }

    /// Returns whether the entry that `index` and `old` name belongs to the request, is not
    /// known to be committed, and is in exactly the logs of `holders`.
    fn is_held_write(&self) -> bool {
        let entry = (self.number("index"), self.number("old"));
        let holders = self.oracle.nodes.iter().map(|node| node.id);
        self.write_entries(|entries| entries.contains(&entry))
            && self.oracle.lab.committed_entry(entry.0).is_none_or(|(term, _)| term != entry.1)
            && holders.filter(|id| self.oracle.entry(*id, entry).is_some()).eq(self.ids("holders"))
    }

    fn is_being_forwarded(&self, request: RequestId) -> bool {
        let lab = &self.oracle.lab;
        let mut views = lab.messages();
        let mut messages = Vec::new();
        for node in &self.oracle.nodes {
            views.extend(node.host.inbox.iter().chain(&node.host.outbox).cloned());
            messages.extend(lab.outgoing(node.id));
        }
        messages.extend(views.iter().map(|view| view.text.message()));
        messages.into_iter().any(|message| forwarded_request(message) == Some(request))
    }

    /// Returns whether the state machine of `node` has the value in `reply` for the key of a read.
    fn serves_reply(&self) -> bool {
        self.request(|view| {
            let mut pairs = self.node("node").kv.iter();
            let value = pairs.find(|(key, _)| key == view.request.key()).map(|pair| pair.1.clone());
            let reply =
                narration::events::reply_text(narration::i18n::Locale::EN, &Reply::Value(value));
            view.ending.is_some() && reply == self.text("reply")
        })
    }

    fn has_installed_write(&self) -> bool {
        happened!(self, Log(LogEvent::SnapshotInstalled { node, index, .. })
            if *node == self.id("node") && *index >= self.number("index"))
    }

    /// Returns whether the node that a retry names as the previous one has ever crashed.
    fn names_crashed_node(&self) -> bool {
        let has_crashed =
            |_| self.oracle.lab.cluster().unwrap().replay(self.id("crashed")).is_some();
        self.optional_text("crashed").is_none_or(has_crashed)
    }

    fn was_retried(&self, cause: RetryReason) -> bool {
        happened!(self, Client(ClientEvent::RequestRetried { reason, .. }) if *reason == cause)
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_READ_ASKED], |j| {
        j.request(|view| view.attempts == 1 && view.asked_ms == j.oracle.lab.now_ms())
    }),
    (&[TOLD_READ_RESENT], |j| {
        j.request(|view| {
            view.ending.is_none()
                && happened!(j, Node(NodeEvent::ReadResent { node, request })
                    if (*node, *request) == (j.id("node"), view.id))
        })
    }),
    (&[TOLD_READ_KEPT], |j| {
        j.oracle.lab.config().is_some_and(|config| config.host == HostKind::EtcdServer)
            && j.request(|view| view.ending.is_none())
    }),
    (&[TOLD_READ_ABORTED], |j| {
        j.request(|view| {
            happened!(j, Node(NodeEvent::ReadAborted { node, request, .. })
                if (*node, *request) == (j.id("node"), view.id))
        })
    }),
    (&[TOLD_READ_NEW_LEADER], |j| j.before("node").lead != 0),
    (&[TOLD_READ_TIMED_OUT], |j| j.request(|view| j.oracle.lab.now_ms() > view.asked_ms + 5_000)),
    (&[TOLD_RETRY], |j| j.request(|view| view.attempts > 1)),
    (&[TOLD_RETRY_REFUSED], |j| j.was_retried(RetryReason::Dropped)),
    (&[TOLD_RETRY_LATE], |j| j.was_retried(RetryReason::TimedOut)),
    (&[TOLD_RETRY_CRASHED], |j| j.was_retried(RetryReason::Crashed) && j.names_crashed_node()),
    (&[TOLD_RETRY_ONCE], |j| j.request(|view| view.request.command().is_some())),
    (&[TOLD_REQUEST_PAUSED], |j| j.node("node").paused),
    (&[TOLD_REQUEST_DOWN], |j| !j.node("node").up),
    (&[TOLD_PENDING], |j| j.request(|view| view.ending.is_none())),
    (&[TOLD_PENDING_RETRY], |j| {
        let (_, retries) = j.require(j.oracle.lab.retry_policy(), (0, 0));
        j.request(|view| view.ending.is_none() && view.attempts <= retries)
    }),
    (&[TOLD_PENDING_APPLY], |j| {
        j.node("node").log.machine == j.number("applied") && j.number("applied") < j.number("index")
    }),
    (&[TOLD_DONE], |j| j.outcome(|_, outcome| matches!(outcome, RequestOutcome::Answered { .. }))),
    (&[TOLD_DONE_WHY, TOLD_NOT_SWAPPED_WHY, TOLD_GAVE_UP_COMMITTED, TOLD_WRITE_ON_QUORUM], |j| {
        // With a rule off, a node can apply an entry other than the committed one.
        j.is_committed_write() || !j.oracle.is_unmodified && j.write_entries(|all| !all.is_empty())
    }),
    (&[TOLD_DONE_WHY], |j| j.node("node").log.machine >= j.number("index") || !j.node("node").up),
    (&[TOLD_DONE_WHY], |j| !j.has_installed_write()),
    (&[TOLD_DONE_IN_SNAPSHOT], |j| j.has_installed_write()),
    (&[TOLD_DONE_NEXT], |j| is_leader(j.node("leader"))),
    (&[TOLD_NOT_SWAPPED], |j| {
        j.outcome(|_, outcome| {
            matches!(
                outcome,
                RequestOutcome::Answered { reply: Reply::Swapped { swapped: false }, .. }
            )
        })
    }),
    (&[TOLD_READ, TOLD_STALE, TOLD_READ_OLD], |j| j.serves_reply()),
    (&[TOLD_STALE], |j| j.text("reply") != j.text("newest")),
    (&[TOLD_STALE, TOLD_READ_OLD], |j| {
        j.outcome(|_, outcome| matches!(outcome, RequestOutcome::Answered { stale: Some(_), .. }))
    }),
    (&[TOLD_READ_WHY, TOLD_STALE_WHY], |j| j.node("node").log.machine == j.number("index")),
    (&[TOLD_STALE_WHY], |j| {
        j.number("index") < j.number("committed")
            && j.oracle.lab.committed() >= Some(j.number("committed"))
    }),
    (&[TOLD_READ_LOCAL, TOLD_STALE_NEXT], |j| {
        j.request(|view| matches!(view.request, Request::Get { mode: ReadMode::Local, .. }))
    }),
    (&[TOLD_FAILED], |j| j.outcome(|_, outcome| *outcome == RequestOutcome::Failed)),
    (&[TOLD_FAILED_WHY], |j| {
        j.outcome(|id, _| {
            j.oracle.requests.for_request(id).is_empty() && j.predict(Prediction::NeverApplied(id))
        })
    }),
    (&[TOLD_GAVE_UP], |j| {
        j.outcome(|_, outcome| matches!(outcome, RequestOutcome::Unknown { .. }))
    }),
    (&[TOLD_GAVE_UP_LATE], |j| {
        j.outcome(|_, outcome| {
            *outcome == RequestOutcome::Unknown { reason: UnknownReason::TimedOut }
        })
    }),
    (&[TOLD_GAVE_UP_UNKNOWN], |j| j.request(|view| view.request.command().is_some())),
    (&[TOLD_GAVE_UP_HELD, TOLD_GAVE_UP_REPLACED], |j| j.is_held_write()),
    (&[TOLD_GAVE_UP_REPLACED], |j| {
        j.oracle.is_committed((j.number("committed"), j.number("term")))
            && j.predict(Prediction::NeverCommitted(vec![(j.number("index"), j.number("old"))]))
    }),
    (&[TOLD_GAVE_UP_ABSENT], |j| {
        // With two leaders in a term, a different entry can have the same index and term.
        let is_held = |entry: &EntryId| {
            let mut copies =
                j.oracle.nodes.iter().filter_map(|node| j.oracle.entry(node.id, *entry));
            copies.any(|copy| *copy.text == *j.text("value"))
                || j.oracle.is_unmodified && j.oracle.is_committed(*entry)
        };
        j.write_entries(|entries| !entries.iter().any(is_held))
    }),
    (&[TOLD_GAVE_UP_FORWARDING_LOST], |j| {
        j.oracle.history.sent.values().any(|sent| {
            let entries = &sent.message.text.message().entries;
            let has_write = |id| entries.iter().any(|it| RequestId::of_write(it) == Some(id));
            sent.is_lost
                && sent.is_on(j.id("from"), j.id("to"))
                && sent.message.kind == raft_core::MessageType::MsgProp
                && j.request(|view| has_write(view.id))
        })
    }),
    (&[TOLD_GAVE_UP_IN_FLIGHT], |j| j.request(|view| j.is_being_forwarded(view.id))),
    (&[TOLD_THE_CHANGE_AT, TOLD_CHANGE_TEXT], ASSERTS_NOTHING),
];
