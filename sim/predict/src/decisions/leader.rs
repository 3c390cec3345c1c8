//! A leader's decisions on a `MsgAppResp`: the follower's `Next`, and the commit index.
use super::step::Step;
use crate::Misconception::{
    CountsOldTerms, Decrements, OneAck, StaysInProbe, TrustsHint, WaitsForAck, WaitsForAll,
};
use crate::{Answer, Choice, Depth, Kind, Question};
use cluster::view::{MessageView, ProgressView};
use raft_core::ProgressState::{Probe, Replicate, Snapshot};
use raft_core::{Index, ProbeStrategy};

pub(super) fn next(step: &Step<'_>, response: &MessageView) -> Option<Question> {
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
        return next_in_paper(step, before, after);
    }
    let mut question = step.ask(Kind::Next, position(after));
    question.consider(Decrements, Choice::Probe.at(before.next - 1));
    question.consider(TrustsHint, Choice::Probe.at(response.reject_hint + 1));
    Some(question)
}

/// No misconception applies, because the paper has no hint and allows decrementing `nextIndex`.
fn next_in_paper(step: &Step<'_>, before: &ProgressView, after: &ProgressView) -> Option<Question> {
    (after.state == Probe && after.next < before.next).then(|| Question {
        also_right: before.matched + 1..before.next,
        ..step.ask(Kind::Next, Answer::at(after.next))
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
        let mut question = step.ask(Kind::Next, position(after));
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

pub(super) fn commit(step: &Step<'_>, response: &MessageView) -> Option<Question> {
    let leader = &step.before;
    let (before, after) = step.progress(response.from)?;
    let config = &leader.config;
    let counts = config.voters.contains(&response.from) && config.voters_outgoing.is_empty();
    if !counts || after.matched <= before.matched {
        return None;
    }
    let mut matches = vec![response.index];
    for progress in &leader.progress {
        if progress.follower != response.from && config.voters.contains(&progress.follower) {
            matches.push(progress.matched);
        }
    }
    matches.sort_unstable();
    let (on_all, on_majority) = (matches[0], matches[(matches.len() - 1) / 2]);
    let advance_to = |index: Index| Answer::at(index.max(leader.log.committed));
    let if_own_term = |index| {
        let is_own = step.term_at(leader, index) == Some(leader.term);
        advance_to(if is_own { index } else { 0 })
    };
    let mut question = step.ask(Kind::Commit, Answer::at(step.after.log.committed));
    question.consider(CountsOldTerms, advance_to(on_majority));
    question.consider(WaitsForAll, if_own_term(on_all));
    question.consider(OneAck, if_own_term(response.index));
    Some(question)
}
