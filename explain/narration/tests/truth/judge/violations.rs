//! Checks for the sentences about violated invariants and their causes.

use super::{ASSERTS_NOTHING, Checks, Judge, is_leader};
use crate::oracle::Name;
use cluster::event::{Event, LabEvent, LogEvent};
use cluster::input::{Input, NodeInput, Setting};
use cluster::rule::Rule;
use cluster::view::RequestOutcome;
use i18n::keys::*;
use raft_core::{Index, Term};
use timeline::lab::Lab;

impl Judge<'_> {
    /// Returns whether `replay` avoids an invariant that this step has violated.
    fn is_avoided_in(&self, replay: &Lab) -> bool {
        self.oracle.events.iter().any(|event| {
            matches!(event, Event::Lab(LabEvent::Violated { violation })
                if replay.violations().iter().all(|other| other.invariant != violation.invariant))
        })
    }

    /// Returns whether the committed entry in `value`, which might be in no log, satisfies `test`.
    fn committed_value(&self, test: impl Fn(Index, Term) -> bool) -> bool {
        let (lab, value) = (&self.oracle.lab, Name::parse(self.text("value")));
        (1..=lab.committed().unwrap_or(0)).any(|index| {
            let entry = lab.cluster().and_then(|it| it.checker().ledger().log_entry(index));
            entry.is_some_and(|it| value.fits_contents(&it) && test(index, it.term))
        })
    }
}

pub(super) const CHECKS: Checks = &[
    (&[TOLD_BROKEN, TOLD_QUIET_BROKEN], |j| {
        j.oracle.lab.violations().iter().any(|violation| {
            let key = narration::invariant_key(violation.invariant);
            key.map_or(violation.invariant.into(), |key| narration::i18n::Locale::EN.get(key))
                == j.text("rule")
        })
    }),
    (&[TOLD_BROKEN_CAUSE], |j| {
        Rule::ALL.into_iter().filter(|rule| rule.name() == j.text("cause")).any(|rule| {
            let switch = |on| Input::Set(Setting::Rule { rule, on });
            j.is_avoided_in(&j.oracle.replay(&[switch(true)], |input| *input != switch(false)))
        })
    }),
    (&[TOLD_BROKEN_DISK], |j| {
        let loss = Input::Node(j.id("cause"), NodeInput::LoseDisk);
        j.is_avoided_in(&j.oracle.replay(&[], |input| *input != loss))
    }),
    (&[TOLD_BROKEN_START], |j| j.oracle.lab.config().is_some_and(|it| !it.disks.is_empty())),
    (&[TOLD_LOST_APPLIED], |j| {
        happened!(j, Log(LogEvent::Applied { node, index, .. })
            if *node == j.id("node") && j.committed_value(|at, _| at == *index))
    }),
    (&[TOLD_LOST_APPLIED, TOLD_LOST_COMMIT, TOLD_LOST_PROMISE], |j| {
        j.committed_value(|index, term| {
            let other = j.oracle.lab.cluster().and_then(|it| it.entry(j.id("node"), index));
            other.is_some_and(|other| {
                let is = |name| Name::parse(j.text(name)).fits_contents(other);
                is("other") && (other.term != term || !is("value"))
            })
        })
    }),
    (&[TOLD_LOST_PROMISE], |j| {
        j.oracle.lab.finished_requests(usize::MAX).into_iter().any(|view| {
            view.request.to_string() == Name::parse(j.text("value")).text
                && view
                    .ending
                    .is_some_and(|end| matches!(end.outcome, RequestOutcome::Answered { .. }))
        })
    }),
    (&[TOLD_SAME_TERM], |j| {
        let leads = |name| is_leader(j.node(name)) && j.node(name).term == j.number("term");
        j.id("a") != j.id("b") && leads("a") && leads("b")
    }),
    (&[TOLD_TOO_FEW_DISKS], |j| {
        j.committed_value(|index, term| {
            j.counts(j.oracle.config(), |id| j.oracle.has_persisted(id, (index, term)))
        })
    }),
    (&[TOLD_LEADS_WITHOUT], |j| {
        let node = j.node("node");
        is_leader(node)
            && node.term == j.number("term")
            && j.committed_value(|index, term| !j.oracle.has_entry(node.id, (index, term)))
    }),
    (&[TOLD_SAME_PLACE], |j| {
        let at = |name, index| j.oracle.entry_at(j.id(name), index).map(|e| (e.term, &e.text));
        let index = j.number("index");
        at("a", index).zip(at("b", index)).is_some_and(|(a, b)| a.0 == b.0)
            && (1..=index)
                .any(|index| at("a", index).zip(at("b", index)).is_some_and(|(a, b)| a != b))
    }),
    (&[TOLD_BELIEVES], |j| {
        let entry = j.oracle.entry_at(j.id("leader"), j.number("matched"));
        j.progress(|row| row.matched == j.number("matched"))
            && entry
                .is_some_and(|entry| !j.oracle.has_entry(j.id("node"), (entry.index, entry.term)))
    }),
    (
        &[
            TOLD_BELIEVES_WHY,
            TOLD_BROKEN_NEXT,
            TOLD_LEADS_WITHOUT_WHY,
            TOLD_QUIET_BROKEN_NEXT,
            TOLD_SAME_PLACE_WHY,
            TOLD_SAME_TERM_WHY,
            TOLD_TOO_FEW_DISKS_WHY,
        ],
        ASSERTS_NOTHING,
    ),
];
