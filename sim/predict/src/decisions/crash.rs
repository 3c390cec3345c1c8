//! The entries that survive a crash.
use super::step::Step;
use crate::Misconception::{MemorySurvives, OnlyCommitted, StorageIsDisk, WrittenIsDurable};
use crate::{Answer, Kind, Question};

pub(super) fn question(step: &Step<'_>) -> Option<Question> {
    let (lab, node) = (step.lab_before, &step.before);
    // A torn tail is random, and during an installation the diagram does not show the log on disk.
    if lab.config()?.torn_tail || lab.internals(node.id)?.unstable.snapshot.is_some() {
        return None;
    }
    let mut question = step.ask(Kind::Crash, Answer::at(step.after.log.last));
    question.consider(MemorySurvives, Answer::at(node.log.last));
    question.consider(WrittenIsDurable, Answer::at(node.host.wal_last));
    question.consider(StorageIsDisk, Answer::at(lab.storage(node.id)?.last));
    question.consider(OnlyCommitted, Answer::at(node.log.committed));
    Some(question)
}
