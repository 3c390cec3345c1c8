//! What a leader sends to each follower after it has appended a proposal.
use super::step::Step;
use crate::Misconception::{IgnoresPause, Resends, StopAndWait};
use crate::{Choice, Depth, Kind, Question};
use cluster::view::ProgressView;
use raft_core::MessageType;

pub(super) fn questions(step: &Step<'_>) -> Vec<Question> {
    let leader = &step.before;
    let mut found = Vec::new();
    // A node that wins an election in this step has no `Progress` yet, so its no-op is not asked.
    for progress in &leader.progress {
        let is_compacted = progress.next < leader.log.first;
        if step.view == Depth::Etcd && progress.follower != leader.id && !is_compacted {
            found.push(question(step, progress));
        }
    }
    found
}

fn question(step: &Step<'_>, progress: &ProgressView) -> Question {
    let leader = step.before.id;
    let already_queued = step.lab_before.outgoing(leader).len();
    let mut queued = step.lab_after.outgoing(leader).iter().skip(already_queued);
    let sent = queued.find(|it| it.to == progress.follower && it.msg_type == MessageType::MsgApp);
    let answer = sent.map_or(Choice::Nothing.alone(), |it| Choice::Append.at(it.index));
    let mut question = step.ask(Kind::Send, answer);
    question.peer = Some(progress.follower);
    question.consider(IgnoresPause, Choice::Append.at(progress.next - 1));
    if !progress.paused && !progress.inflights.slots.is_empty() {
        question.consider(Resends, Choice::Append.at(progress.matched));
        question.consider(StopAndWait, Choice::Nothing.alone());
    }
    question
}
