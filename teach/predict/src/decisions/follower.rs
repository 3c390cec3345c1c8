//! A follower's decisions on a `MsgApp`: whether to accept it, the hint, and the commit index.
use super::step::{Step, node_view};
use crate::Misconception::{
    AlwaysTruncates, CopiesCommit, IndexOnly, KeepsTail, LastIndex, OneBack, RejectsConflict,
    SeesLeaderLog,
};
use crate::explanation::fact;
use crate::question::end_of;
use crate::{Answer, Choice, Depth, Explanation, Kind, Question};
use cluster::event::{Event, LogEvent};
use cluster::view::MessageView;
use raft_core::{Index, ProbeStrategy, StateType, Term};

pub(super) fn questions(step: &Step<'_>, message: &MessageView) -> Vec<Question> {
    let reaches_maybe_append = message.term == step.after.term
        && step.after.role == StateType::Follower
        && message.index >= step.before.log.committed;
    if !reaches_maybe_append {
        return Vec::new();
    }
    let sent_hint = step.events.iter().find_map(|event| match event {
        Event::Log(LogEvent::AppRejected { hint, .. }) => Some(*hint),
        _ => None,
    });
    let Some(sent_hint) = sent_hint else {
        let accepted = Choice::Accept.at(step.after.log.last);
        return vec![append(step, message, accepted), commit(step, message)];
    };
    let mut found = vec![append(step, message, Choice::Reject.alone())];
    if step.view == Depth::Etcd && step.lab_before.probe() == ProbeStrategy::TermHint {
        found.push(hint(step, message, sent_hint));
    }
    found
}

fn append(step: &Step<'_>, message: &MessageView, answer: Answer) -> Question {
    let node = &step.before;
    let (last, end) = (node.log.last, end_of(message));
    let conflicts = first_conflict(step, message).is_some();
    let mut question = step.ask(Kind::Append, answer, explain_append(step, message));
    match step.term_at(node, message.index) {
        Some(term) if term != message.log_term => {
            let new_last = if conflicts { end } else { last.max(end) };
            question.consider(IndexOnly, Choice::Accept.at(new_last));
        }
        Some(_) if message.entries.is_some() => {
            question.consider(AlwaysTruncates, Choice::Accept.at(end));
            question.consider(KeepsTail, Choice::Accept.at(last.max(end)));
            if conflicts {
                question.consider(RejectsConflict, Choice::Reject.alone());
            }
        }
        _ => {}
    }
    question
}

/// Returns the first index at which the node's log and the message have different terms, with those
/// terms.
fn first_conflict(step: &Step<'_>, message: &MessageView) -> Option<(Index, Term, Term)> {
    let indexes = message.index + 1..=end_of(message);
    let own_entries = step.lab_before.entries(step.before.id, indexes);
    let mut pairs = own_entries.iter().zip(message.text.message().entries.iter());
    let (own, sent) = pairs.find(|(own, sent)| own.term != sent.term)?;
    Some((own.index, own.term, sent.term))
}

fn explain_append(step: &Step<'_>, message: &MessageView) -> Explanation {
    let (index, theirs) = (message.index, message.log_term);
    let (last, end) = (step.before.log.last, end_of(message));
    let rejection = |fact| Explanation::new("previous-entry", [fact]).about(index);
    let check = match step.term_at(&step.before, index) {
        None => return rejection(fact!("too-short", index, last)),
        Some(own) if own != theirs => return rejection(fact!("other-term", theirs, index, own)),
        Some(_) if index == 0 => fact!("no-previous"),
        Some(_) => fact!("matches", index, theirs),
    };
    let (rule, outcome, entry) = match first_conflict(step, message) {
        Some((at, own, new)) => ("conflict", fact!("conflicts", at, own, new, end), at),
        None if end > last => {
            ("previous-entry", fact!("extends", entries = (last + 1, end)), index)
        }
        None if end > index => {
            ("no-conflict", fact!("has-all", entries = (index + 1, end), last), index)
        }
        None => ("no-conflict", fact!("has-none", last), index),
    };
    Explanation::new(rule, [check, outcome]).about(entry)
}

fn explain_hint(step: &Step<'_>, message: &MessageView, hint: Index) -> Explanation {
    let (index, theirs, last) = (message.index, message.log_term, step.before.log.last);
    let start = index.min(last);
    let facts = [
        (last < index).then(|| fact!("too-short", index, last)),
        (hint < start).then(|| fact!("hint-skips", entries = (hint + 1, start), theirs)),
        match step.term_at(&step.before, hint) {
            _ if hint == 0 => Some(fact!("hint-zero")),
            own => own.map(|own| fact!("hint-stops", hint, own, theirs)),
        },
    ];
    Explanation::new("hint", facts.into_iter().flatten()).about(hint)
}

fn hint(step: &Step<'_>, message: &MessageView, sent_hint: Index) -> Question {
    let mut question =
        step.ask(Kind::Hint, Answer::at(sent_hint), explain_hint(step, message, sent_hint));
    question.consider(LastIndex, Answer::at(step.before.log.last));
    question.consider(OneBack, Answer::at(message.index.saturating_sub(1)));
    if let Some(index) = last_agreement(step, message) {
        question.consider(SeesLeaderLog, Answer::at(index));
    }
    question
}

/// Returns the last index up to the message's at which the sender's log agrees with the node's, or
/// `None` if that index is compacted.
fn last_agreement(step: &Step<'_>, message: &MessageView) -> Option<Index> {
    let (node, sender) = (&step.before, &node_view(step.lab_before, message.from)?);
    let lowest = node.log.snapshot.0.max(sender.log.snapshot.0);
    let highest = message.index.min(node.log.last).min(sender.log.last);
    (lowest..=highest).rfind(|index| step.term_at(node, *index) == step.term_at(sender, *index))
}

fn commit(step: &Step<'_>, message: &MessageView) -> Question {
    let (commit, committed, end) = (message.commit, step.before.log.committed, end_of(message));
    let (rule, fact) = match () {
        () if commit <= committed => ("never-back", fact!("commit-not-ahead", commit, committed)),
        () if commit > end => ("follower-commit", fact!("commit-capped", commit, end)),
        () => ("follower-commit", fact!("commit-follows", commit, end)),
    };
    let new = step.after.log.committed;
    let explanation = Explanation::new(rule, [fact]).about(new);
    let mut question = step.ask(Kind::Commit, Answer::at(new), explanation);
    let copied = committed.max(commit);
    question.consider(CopiesCommit, Answer::at(copied));
    question
}
