//! A follower's `Next` and `Progress` state after its `MsgAppResp`.
use super::step::Step;
use crate::Misconception::{Decrements, StaysInProbe, TrustsHint, WaitsForAck};
use crate::explanation::fact;
use crate::{Answer, Choice, Depth, Explanation, Kind, Question};
use cluster::event::{Event, LogEvent};
use cluster::view::{MessageView, ProgressView};
use raft_core::ProbeStrategy;
use raft_core::ProgressState::{Probe, Replicate, Snapshot};
use status::BackoffCase;

pub(super) fn question(step: &Step<'_>, response: &MessageView) -> Option<Question> {
    let (before, after) = step.progress(response.from)?;
    if response.term != step.before.term || before.state == Snapshot {
        return None;
    }
    if !response.reject {
        return next_after_acceptance(step, response, before, after);
    }
    if step.lab_before.probe() != ProbeStrategy::TermHint {
        return None;
    }
    if step.view == Depth::Paper {
        return next_in_paper(step, response, before, after);
    }
    let explanation = explain_rejection(step, response, before, after)?;
    let mut question = step.ask(Kind::Next, position(after), explanation);
    question.consider(Decrements, Choice::Probe.at(before.next - 1));
    question.consider(TrustsHint, Choice::Probe.at(response.reject_hint + 1));
    question.rule_out_below(before.matched + 1);
    Some(question)
}

fn explain_rejection(
    step: &Step<'_>,
    response: &MessageView,
    before: &ProgressView,
    after: &ProgressView,
) -> Option<Explanation> {
    let (search, next, case) = step.events.iter().find_map(|event| match event {
        Event::Log(handled @ LogEvent::RejectHandled { search, next_after, .. }) => {
            Some((*search, *next_after, BackoffCase::of_event(handled)?))
        }
        _ => None,
    })?;
    let (index, hint, matched) = (response.index, response.reject_hint, before.matched);
    let mut explanation = match case {
        BackoffCase::Stale if before.state == Probe => {
            Explanation::new("stale", [fact!("stale-probe", index, next)])
        }
        BackoffCase::Stale => Explanation::new("stale", [fact!("stale-matched", index, matched)]),
        BackoffCase::ToMatch => {
            Explanation::new("leave-replicate", [fact!("was-replicating", matched, next)])
                .about(matched)
        }
        _ => {
            let theirs = response.log_term;
            let searched = if search < hint {
                fact!("search-skips", hint, theirs, entries = (search + 1, hint))
            } else {
                fact!("search-stays", hint)
            };
            let outcome = match case {
                BackoffCase::AboveMatch => fact!("next-above-match", matched, next),
                BackoffCase::ByOne if next <= search => fact!("next-at-rejected", index),
                _ => fact!("next-after", search, next),
            };
            Explanation::new("backoff", [searched, outcome]).about(search)
        }
    };
    if after.state == Snapshot {
        let first = step.before.log.first;
        explanation.facts.push(fact!("compacted", first));
        explanation.rule = "snapshot";
    }
    Some(explanation)
}

/// No misconception applies, because the paper has no hint and allows decrementing `nextIndex`.
fn next_in_paper(
    step: &Step<'_>,
    response: &MessageView,
    before: &ProgressView,
    after: &ProgressView,
) -> Option<Question> {
    let (index, old, matched) = (response.index, before.next, before.matched);
    (after.state == Probe && after.next < old).then(|| {
        let facts = [
            fact!("must-lower", index, old),
            fact!("any-lower", matched, low = matched + 1, high = old - 1),
        ];
        let explanation = Explanation::new("lower", facts).about(index);
        Question {
            also_right: matched + 1..old,
            ..step.ask(Kind::Next, Answer::at(after.next), explanation)
        }
    })
}

/// Asks only if the leader sends all remaining entries, because `Next` otherwise depends on their
/// size in bytes, which the diagram does not show.
fn next_after_acceptance(
    step: &Step<'_>,
    response: &MessageView,
    before: &ProgressView,
    after: &ProgressView,
) -> Option<Question> {
    let last = step.before.log.last;
    let starts_replicating = before.state == Probe && after.state == Replicate;
    let sends_the_rest = response.index < last && after.next == last + 1;
    (step.view == Depth::Etcd && starts_replicating && sends_the_rest).then(|| {
        let facts = [
            fact!("accepted", matched = response.index),
            fact!("sends-rest", entries = (response.index + 1, last), next = after.next),
        ];
        let explanation = Explanation::new("replicate", facts).about(last);
        let mut question = step.ask(Kind::Next, position(after), explanation);
        question.consider(WaitsForAck, Choice::Replicate.at(response.index + 1));
        question.consider(StaysInProbe, Choice::Probe.at(response.index + 1));
        question
    })
}

fn position(progress: &ProgressView) -> Answer {
    match progress.state {
        Probe => Choice::Probe.at(progress.next),
        Replicate => Choice::Replicate.at(progress.next),
        Snapshot => Choice::Snapshot.alone(),
    }
}
