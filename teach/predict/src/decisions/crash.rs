//! The entries that survive a crash.
use super::step::Step;
use crate::Misconception::{MemorySurvives, OnlyCommitted, StorageIsDisk, WrittenIsDurable};
use crate::explanation::fact;
use crate::{Answer, Explanation, Kind, Question};
use cluster::view::Durability;

pub(super) fn question(step: &Step<'_>) -> Option<Question> {
    let (lab, node) = (step.lab_before, &step.before);
    // A torn tail is random, and during an installation the diagram does not show the log on disk.
    if lab.config()?.torn_tail || lab.internals(node.id)?.unstable.snapshot.is_some() {
        return None;
    }
    // A member that has persisted nothing creates its first entries again.
    if step.after.log.last == 0 && lab.cluster()?.config().bootstrap {
        return None;
    }
    let mut question = step.ask(Kind::Crash, Answer::at(step.after.log.last), explain(step));
    question.consider(MemorySurvives, Answer::at(node.log.last));
    question.consider(WrittenIsDurable, Answer::at(node.host.wal_last));
    question.consider(StorageIsDisk, Answer::at(lab.storage(node.id)?.last));
    question.consider(OnlyCommitted, Answer::at(node.log.committed));
    Some(question)
}

fn explain(step: &Step<'_>) -> Explanation {
    let (log, synced) = (step.before.log, step.after.log.last);
    let entries = step.lab_before.entries(step.before.id, log.first..=log.last);
    let lost = entries.iter().find(|it| it.durability != Durability::Stored);
    let kept = match synced {
        0 => fact!("nothing-synced"),
        _ => fact!("synced", synced),
    };
    let lost = lost.map(|first| fact!("not-synced", entries = (first.index, log.last)));
    Explanation::new("fsync", [kept].into_iter().chain(lost)).about(synced)
}
