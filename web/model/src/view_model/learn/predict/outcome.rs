//! The state that the diagram shows once a question is closed. It is the state after the step, but
//! without the changes that would give away the answers to the step's later questions.
use crate::store::study::predict::QuestionCard;
use cluster::event::{Event, LogEvent};
use diagram::request::moment::Outcome;
use predict::{Kind, Question};
use timeline::lab::Lab;

/// Returns the outcome of a closed question. `before` is the simulator before its step.
pub(crate) fn outcome<'a>(before: &Lab, card: &'a QuestionCard) -> Option<Outcome<'a>> {
    let (lab, events) = card.outcome.as_ref()?;
    let (mut nodes, id) = (lab.nodes(), card.question.node);
    let old = before.node_summaries().into_iter().find(|it| it.id == id)?;
    let node = nodes.iter_mut().find(|it| it.id == id)?;
    for later in &card.later {
        match later.kind {
            Kind::Commit => node.log.committed = old.log.committed,
            Kind::Send => {
                let rows = node.progress.iter_mut().zip(&old.progress);
                for (row, old) in rows.filter(|(row, _)| Some(row.follower) == later.peer) {
                    row.clone_from(old);
                }
            }
            _ => {}
        }
    }
    let is_spoiler = |event| card.later.iter().any(|later| answers(event, later));
    let shown = events.iter().position(is_spoiler).unwrap_or(events.len());
    Some(Outcome { lab, nodes, events: &events[..shown] })
}

/// Returns whether `event` shows the answer to `question`.
fn answers(event: &Event, question: &Question) -> bool {
    match (event, question.kind) {
        (Event::Log(LogEvent::Committed { .. }), Kind::Commit)
        | (Event::Log(LogEvent::AppRejected { .. }), Kind::Hint) => true,
        (Event::Log(LogEvent::ProgressChanged { follower, .. }), Kind::Send) => {
            Some(*follower) == question.peer
        }
        _ => false,
    }
}
