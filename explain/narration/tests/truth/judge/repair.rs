//! Checks for the sentences about rejected appends, the leader's search and conflicting entries.

use super::{Checks, Judge, is_leader, progress};
use cluster::event::{Event, LogEvent, NetworkEvent};
use cluster::view::{MessageView, ProgressView};
use i18n::keys::*;
use raft_core::{Index, MessageType, ProbeStrategy, ProgressState, Term};

impl Judge<'_> {
    /// Returns whether the leader's search went back from `hint` over entries with later terms than
    /// `hint_term`, and stopped at `search`.
    pub(super) fn search_skips_later_terms(&self) -> bool {
        let (search, limit) = (self.number("search"), self.number("hint_term"));
        let term = |index| self.oracle.entry_at(self.id("leader"), index).map(|entry| entry.term);
        (search + 1..=self.number("hint")).filter_map(term).all(|term| term > limit)
            && (limit == 0 || term(search).is_none_or(|term| term <= limit))
    }

    /// Returns the term of the follower's entry at `index`, which can be the last compacted one.
    pub(super) fn follower_term(&self, name: &str, index: Index) -> Option<Term> {
        let (node, snapshot) = (self.id(name), self.node(name).log.snapshot);
        let entry = self.oracle.entry_at(node, index).map(|entry| entry.term);
        entry.or((snapshot.0 == index).then_some(snapshot.1))
    }

    fn has_named_previous_entry(&self, append: &MessageView) -> bool {
        (append.kind, append.index, append.log_term)
            == (MessageType::MsgApp, self.number("index"), self.number("theirs"))
    }

    /// Returns whether the leader's `Progress` for `node` satisfied `test` before the step.
    fn progress_before(&self, test: impl Fn(&ProgressView) -> bool) -> bool {
        self.state_confirms(progress(self.before("leader"), self.id("node")).is_some_and(test))
    }

    fn discarded_committed_entry(&self) -> bool {
        self.entry(|(index, term)| {
            let mut removed = self.oracle.removed_from(self.id("node"));
            removed.any(|e| {
                e.index >= self.number("index")
                    && e.index <= index
                    && e.term <= term
                    && self.oracle.is_committed((e.index, e.term))
            })
        })
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_DROPS, TOLD_DROPS_UNCHECKED], |j| {
        let index = j.number("index");
        let carries = |m: &MessageView| {
            m.text.entries().iter().any(|e| (e.index, e.term) == (index, j.number("theirs")))
        };
        j.delivered("leader", "node", carries)
            && j.oracle
                .removed_from(j.id("node"))
                .any(|e| (e.index, e.term) == (index, j.number("own")))
    }),
    (&[TOLD_DROPS], |j| j.number("own") != j.number("theirs")),
    (&[TOLD_DROPS_UNCHECKED], |j| j.number("own") == j.number("theirs")),
    (&[TOLD_DROPS_WHY, TOLD_DROPS_ALL_WHY], |j| !j.discarded_committed_entry()),
    (&[TOLD_DROPS_COMMITTED_WHY], |j| j.discarded_committed_entry()),
    (&[TOLD_DROPS_WITHOUT_BACKOFF], |j| j.progress(|row| row.rejections == 0)),
    (&[TOLD_PROBE_SENT, TOLD_PROBE_WHY], |j| {
        j.sent("leader", "node", MessageType::MsgApp, |m| j.has_named_previous_entry(m))
    }),
    (&[TOLD_PROBE_CARRIES], |j| {
        j.sent("leader", "node", MessageType::MsgApp, |m| {
            j.has_named_previous_entry(m) && m.entries == Some(j.range("carried"))
        })
    }),
    (&[TOLD_QUEUED_BEFORE_BACKOFF], |j| j.progress(|row| row.next <= j.number("index"))),
    (&[TOLD_PROBE_BEFORE_NEXT], |j| {
        j.progress(|row| row.next == j.number("after") && row.next == j.number("index") + 1)
    }),
    (&[TOLD_REFUSES_APPEND, TOLD_REFUSES_APPEND_WHY, TOLD_TOO_SHORT, TOLD_TOO_SHORT_WHY], |j| {
        j.delivered("leader", "node", |m| j.has_named_previous_entry(m))
    }),
    (&[TOLD_REFUSES_APPEND], |j| {
        j.number("own") != j.number("theirs")
            && j.state_confirms(j.follower_term("node", j.number("index")) == Some(j.number("own")))
    }),
    (&[TOLD_TOO_SHORT, TOLD_TOO_SHORT_WHY], |j| {
        j.number("last") < j.number("index")
            && j.state_confirms(j.node("node").log.last == j.number("last"))
    }),
    (&[TOLD_HINT], |j| {
        let (hint, theirs) = (j.number("hint"), j.number("theirs"));
        let mut skipped =
            (hint + 1..=j.number("index")).filter_map(|index| j.follower_term("node", index));
        j.number("hint_term") <= theirs
            && j.state_confirms(
                skipped.all(|term| term > theirs)
                    && j.follower_term("node", hint) == Some(j.number("hint_term")),
            )
    }),
    (&[TOLD_REJECTION_WAITS], |j| {
        j.node("node").host.disk_stalled
            && !j.happens_soon(|event| {
                matches!(event, Event::Network(NetworkEvent::Sent { message: m })
                    if (m.from, m.kind, m.reject) == (j.id("node"), MessageType::MsgAppResp, true))
            })
    }),
    (&[TOLD_HINT_LAST], |j| j.number("last") == j.number("hint")),
    (
        &[
            TOLD_REJECTION_SENT,
            TOLD_REJECTION_SENT_PAPER,
            TOLD_REJECTION_HINT,
            TOLD_REJECTION_HINT_INDEX,
        ],
        |j| {
            let hint = (j.number("hint"), j.number("hint_term"));
            j.sent("node", "leader", MessageType::MsgAppResp, |m| {
                m.reject && (m.reject_hint, m.log_term) == hint
            })
        },
    ),
    (&[TOLD_REJECTION_NO_HINT], |j| {
        j.oracle.lab.probe() == ProbeStrategy::Decrement && j.number("hint") == 0
    }),
    (&[TOLD_REFUSES_NEXT], |j| is_leader(j.node("leader")) && j.can_reach("node", "leader")),
    (
        &[
            TOLD_BACK,
            TOLD_BACK_NONE,
            TOLD_BACK_ONE,
            TOLD_BACK_SNAPSHOT,
            TOLD_BACK_STALE,
            TOLD_BACK_SURE,
        ],
        |j| {
            let next = (j.number("before"), j.number("next"));
            j.delivered("node", "leader", |m| {
                m.reject && (m.index, m.reject_hint) == (j.number("index"), j.number("hint"))
            }) && j.progress_before(|row| row.next == next.0)
                && happened!(j, Log(LogEvent::RejectHandled { next_before, next_after, .. })
                    if (*next_before, *next_after) == next)
        },
    ),
    (&[TOLD_BACK, TOLD_BACK_ONE, TOLD_BACK_SURE], |j| {
        j.number("next") < j.number("before")
            && j.state_confirms(j.progress(|row| row.next == j.number("next")))
    }),
    (&[TOLD_PAPER_BY_ONE], |j| j.number("next") + 1 < j.number("before")),
    (&[TOLD_BACK_ONE], |j| j.number("next") + 1 == j.number("before")),
    (&[TOLD_BACK_NONE, TOLD_BACK_STALE], |j| j.number("next") == j.number("before")),
    (&[TOLD_BACK_SURE, TOLD_BACK_SURE_WHY, TOLD_BACK_LIMITED], |j| {
        j.number("next") == j.number("matched") + 1
            && j.progress_before(|row| row.matched == j.number("matched"))
    }),
    (&[TOLD_BACK_SURE_WHY], |j| j.progress_before(|row| row.state == ProgressState::Replicate)),
    (&[TOLD_BACK_HINT], |j| j.number("next") == j.number("hint") + 1),
    (&[TOLD_BACK_SEARCHED], |j| {
        j.search_skips_later_terms() && j.number("next") == j.number("search") + 1
    }),
    (&[TOLD_BACK_ONE_WHY], |j| j.number("hint") + 1 >= j.number("index")),
    (&[TOLD_BACK_ONE_PAPER], |j| j.oracle.lab.probe() == ProbeStrategy::Decrement),
    (&[TOLD_BACK_STALE_WHY], |j| {
        let awaited = &j.history_before("leader").awaited_snapshots;
        j.number("index") + 1 != j.number("next")
            && j.state_confirms(!awaited.contains_key(&j.id("node")))
    }),
    (&[TOLD_BACK_TO_START], |j| {
        j.delivered("node", "leader", |m| m.reject && m.reject_hint == 0) && j.number("next") == 1
    }),
    (&[TOLD_LOG_EMPTY], |j| j.oracle.last_index(j.id("node")) == 0),
    (&[TOLD_HINT_ZERO], |j| {
        j.oracle.lab.probe() != ProbeStrategy::Decrement
            && j.sent("node", "leader", MessageType::MsgAppResp, |m| m.reject && m.reject_hint == 0)
    }),
    (&[TOLD_BACK_STALE_MATCHED], |j| j.progress_before(|row| row.matched >= j.number("index"))),
    // These reasons describe a search, which a leader suspends while it waits for a snapshot.
    (
        &[
            TOLD_BACK_HINT,
            TOLD_BACK_SEARCHED,
            TOLD_BACK_ONE_WHY,
            TOLD_BACK_ONE_PAPER,
            TOLD_BACK_TO_START,
        ],
        |j| {
            j.state_confirms(
                !j.history_before("leader").awaited_snapshots.contains_key(&j.id("node")),
            )
        },
    ),
];
