//! A follower's decisions on a `MsgApp`: whether to accept it, the hint, and the commit index.
use super::step::{Step, node_view};
use crate::Misconception::{
    AlwaysTruncates, CopiesCommit, IndexOnly, KeepsTail, LastIndex, OneBack, RejectsConflict,
    SeesLeaderLog,
};
use crate::question::end_of;
use crate::{Answer, Choice, Depth, Kind, Question};
use cluster::event::{Event, LogEvent};
use cluster::view::MessageView;
use raft_core::{Index, ProbeStrategy, StateType};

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
    let own_entries = step.lab_before.entries(node.id, message.index + 1..=end);
    let mut pairs = own_entries
        .iter()
        .zip(message.text.message().entries.iter());
    let conflicts = pairs.any(|(own, sent)| own.term != sent.term);
    let mut question = step.ask(Kind::Append, answer);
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

fn hint(step: &Step<'_>, message: &MessageView, sent_hint: Index) -> Question {
    let mut question = step.ask(Kind::Hint, Answer::at(sent_hint));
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
    let mut question = step.ask(Kind::Commit, Answer::at(step.after.log.committed));
    let copied = step.before.log.committed.max(message.commit);
    question.consider(CopiesCommit, Answer::at(copied));
    question
}
