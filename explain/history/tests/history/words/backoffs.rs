//! The rules for the lettered lines of a backoff. Their step is the one in which `Next` moves.

use super::pattern::{Rules, Said};
use super::record::Step;
use causes::evidence::{Evidence, Query};
use cluster::event::{Event, LogEvent, NetworkEvent};
use cluster::view::{MessageView, ProgressView};
use narration::format::Depth;
use narration::i18n::Locale;
use raft_core::{Index, MessageType, ProbeStrategy, ProgressState, Term};
use sentences::speaker::Speaker;
use std::ops::RangeInclusive;
use timeline::{EventKinds, Timeline};

/// Returns the lines of the current step. Those of a node that resumes are left out, because the
/// rules compare the states before and after one delivery.
pub(super) fn lines(run: &Timeline, depth: Depth) -> Vec<String> {
    let is_delivery =
        matches!(run.events().first(), Some(Event::Network(NetworkEvent::Delivered { .. })));
    if !is_delivery || !run.summary_at(run.position()).kinds.contains(EventKinds::REJECT) {
        return Vec::new();
    }
    let step = narration::describe_step(run.lab(), run.events(), depth);
    let evidence = Evidence::find(run, &Query::of_step(run, &step.subject));
    let speaker = Speaker::new(run.lab(), Locale::EN, depth);
    let Some(backoff) = evidence.rejection_handled_at(run.position()) else {
        return Vec::new();
    };
    let lines = backoff.explanation(&speaker);
    assert_eq!(lines.len(), backoff.parts().len(), "a letter has no line: {lines:?}");
    lines.into_iter().map(|(_, line)| line).collect()
}

#[rustfmt::skip]
pub(super) const RULES: Rules = &[
    ("{n} lacked entry {#}, which the append checked", |s| s.is_check() && s.rejects(|terms| terms(s.numbers[0]).is_none())),
    ("The check failed: {n}’s entry {#} had term {#}, not {#}", |s| {
        s.is_check()
            && s.rejects(|terms| terms(s.numbers[0]) == Some(s.numbers[1]))
            && s.leader_term(s.numbers[0]).is_none_or(|it| it == s.numbers[2])
    }),
    ("Its hint is 0: it has no entry that can match", |s| s.rejection().reject_hint == 0),
    ("Its hint is {#}: no later entry can match", |s| s.rejection().reject_hint == s.numbers[0]),
    ("Its hint is entry {#}, of term {#}", |s| [s.rejection().reject_hint, s.rejection().log_term] == s.numbers[..]),
    ("Earlier term is no higher", |s| s.rejects(|terms| (1..s.rejection().reject_hint).all(|it| terms(it) <= Some(s.rejection().log_term)))),
    ("It skipped entry {t}, whose term is too high", |s| {
        let limit = s.leader_term(s.rejection().index).unwrap_or(0);
        *s.range().start() == s.rejection().reject_hint + 1 && s.rejects(|terms| s.range().all(|it| terms(it) > Some(limit)))
    }),
    ("{n}’s entry {t} cannot match: its term is above {#}", |s| {
        let rejection = s.rejection();
        (rejection.to, rejection.reject_hint, rejection.log_term) == (s.node(0), *s.range().end(), s.numbers[0])
            && s.range().all(|it| s.leader_term(it) > Some(s.numbers[0]))
    }),
    ("{n} has acknowledged entry {#}, so {t} returns from {#} to {#}", |s| {
        let before = s.progress(s.at - 1);
        s.node(0) == s.rejection().from && [before.matched, before.next, before.matched + 1] == s.numbers[..]
    }),
    ("The hint is not used", |s| s.progress(s.at - 1).state == ProgressState::Replicate),
    ("{t} stops at {#}, because it must stay above {t}", |s| s.progress(s.at - 1).matched + 1 == s.numbers[0]),
    ("{t} moves back from {#} to {#}", |s| s.progress(s.at - 1).next == s.numbers[0] && s.numbers[1] < s.numbers[0]),
    ("The retry sends the log from entry 1", |s| s.queues_retry(0)),
    ("The paper’s own rule goes back by only one", |s| s.run.depth == Depth::Paper && s.now().cluster.probe() != ProbeStrategy::Decrement),
    ("The leader uses no hint", |s| s.now().cluster.probe() == ProbeStrategy::Decrement),
    ("The retry checks entry {#}, and sends from {#}", |s| s.numbers[0] + 1 == s.numbers[1] && s.queues_retry(s.numbers[0])),
    ("{n} has compacted entry {#}, so a snapshot moves {t} on to {#}", |s| {
        s.numbers[0] < s.now().node(s.node(0)).log.first && s.progress(s.at).next == s.numbers[1]
    }),
    ("The Progress is now in Snapshot", |s| s.progress(s.at).state == ProgressState::Snapshot),
];

impl Said<'_> {
    fn rejection(&self) -> &MessageView {
        match &self.now().events[0] {
            Event::Network(NetworkEvent::Delivered { message }) => message,
            other => panic!("{other} is not a delivery"),
        }
    }

    fn is_check(&self) -> bool {
        (self.node(0), self.numbers[0]) == (self.rejection().from, self.rejection().index)
    }

    /// Returns whether the terms in the follower's log satisfied `test` when it rejected the index.
    fn rejects(&self, test: impl Fn(&dyn Fn(Index) -> Option<Term>) -> bool) -> bool {
        let MessageView { from, index: rejected, .. } = *self.rejection();
        let rejects = |step: &&Step| {
            step.events.iter().any(|it| {
                matches!(it, Event::Log(LogEvent::AppRejected { follower, index, .. }) if (*follower, *index) == (from, rejected))
            })
        };
        let mut steps = self.steps().iter().filter(rejects);
        steps.any(|step| test(&|index| Some(step.cluster.entry(from, index)?.term)))
    }

    fn leader_term(&self, index: Index) -> Option<Term> {
        self.now().term_at(self.rejection().to, index)
    }

    fn progress(&self, step: usize) -> &ProgressView {
        let rows = &self.run.steps[step].node(self.rejection().to).progress;
        rows.iter().find(|it| it.follower == self.rejection().from).unwrap()
    }

    fn range(&self) -> RangeInclusive<Index> {
        let (first, last) =
            self.texts[0].split_once('–').unwrap_or((&self.texts[0], &self.texts[0]));
        first.parse().unwrap()..=last.parse().unwrap()
    }

    fn queues_retry(&self, previous: Index) -> bool {
        let MessageView { from, to, .. } = *self.rejection();
        let last = self.now().cluster.outgoing(to).iter().rfind(|it| it.to == from);
        last.is_some_and(|it| (it.msg_type, it.index) == (MessageType::MsgApp, previous))
    }
}
