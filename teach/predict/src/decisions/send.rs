//! What a leader sends to each follower after it has appended a proposal.
use super::step::Step;
use crate::Misconception::{IgnoresPause, Resends, StopAndWait};
use crate::explanation::fact;
use crate::{Choice, Depth, Explanation, Kind, Question};
use cluster::view::ProgressView;
use raft_core::{MessageType, ProgressState};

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
    let mut question = step.ask(Kind::Send, answer, explain(progress));
    question.peer = Some(progress.follower);
    question.consider(IgnoresPause, Choice::Append.at(progress.next - 1));
    if !progress.paused && !progress.inflights.slots.is_empty() {
        question.consider(Resends, Choice::Append.at(progress.matched));
        question.consider(StopAndWait, Choice::Nothing.alone());
    }
    question
}

fn explain(progress: &ProgressView) -> Explanation {
    let (next, count) = (progress.next, progress.inflights.slots.len() as u64);
    let paused = match progress.state {
        _ if !progress.paused => {
            let index = next - 1;
            let in_flight = fact!("in-flight", entries = (progress.matched + 1, index));
            let facts = [fact!("sends-from-next", next, index)].into_iter();
            let facts = facts.chain((count > 0).then_some(in_flight));
            return Explanation::new("send", facts).about(index);
        }
        ProgressState::Probe => fact!("paused-in-probe"),
        ProgressState::Replicate => fact!("paused-when-full", count),
        ProgressState::Snapshot => fact!("paused-in-snapshot", index = progress.pending_snapshot),
    };
    Explanation::new("pause", [paused])
}
