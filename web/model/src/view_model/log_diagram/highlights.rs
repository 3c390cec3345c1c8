//! The highlights that a lesson adds to the diagram: the subject of a card, and the answers to its
//! question.
use crate::store::study::StudyState;
use crate::store::study::lesson::{focused_entry, takes_nodes};
use crate::store::study::predict::QuestionCard;
use diagram::request::highlights::{Highlight, Highlights};
use script::{AnswerKind, Datum};
use timeline::Timeline;

/// Returns the highlights of the current card; empty outside a lesson.
pub(super) fn of_lesson(study: &StudyState, timeline: &Timeline) -> Highlights {
    let mut highlights = Highlights::default();
    let Some(lesson) = &study.lesson else {
        return highlights;
    };
    highlights.focus = focused_entry(lesson.pictured());
    let Some(question) = lesson.question() else {
        return highlights;
    };
    let Some(given) = lesson.given_answer() else {
        highlights.asks_index = lesson.asks_for_index();
        let picked = lesson.picked_nodes.iter();
        highlights.nodes = picked.map(|node| (*node, Highlight::Picked)).collect();
        return highlights;
    };
    highlights.has_asked_index = question.kind == AnswerKind::Index && lesson.shows_premise();
    if !lesson.shows_answer(timeline) {
        return highlights;
    }
    let right = match &question.right {
        Some(Datum::Node(number) | Datum::Number(number)) => std::slice::from_ref(number),
        Some(Datum::Nodes(nodes)) => nodes,
        _ => &[],
    };
    let mut answers = Vec::from_iter(right.iter().map(|it| (*it, Highlight::Correct)));
    for given in script::parse_node_set(given).unwrap_or_default() {
        if !right.contains(&given) {
            answers.push((given, Highlight::Incorrect));
        }
    }
    if question.kind == AnswerKind::Index {
        highlights.columns = answers;
    } else if takes_nodes(question) {
        highlights.nodes = answers;
    }
    highlights
}

/// Returns the highlights for a Predict question. Once it is answered, they include the entry that
/// the explanation names.
pub(super) fn of_question(card: &QuestionCard) -> Highlights {
    let question = &card.question;
    let named = question.explanation.entry.filter(|_| card.reply.is_some());
    Highlights {
        asks_index: card.reply.is_none() && card.takes_index(),
        has_asked_index: card.takes_index(),
        focus: named.map(|index| (question.node, index)),
        ..Highlights::default()
    }
}
