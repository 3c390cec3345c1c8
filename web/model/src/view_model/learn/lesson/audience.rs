//! Adapts a card for the audience of a presentation. The audience does not operate the app, so
//! hints about the controls are removed.
use super::{Block, CardVm};
use crate::i18n::{Locale, keys};
use crate::store::study::lesson::Lesson;

/// Returns the task of a goal card, which is its first paragraph with any list or code after it.
/// The other paragraphs say which controls to use.
pub(in crate::view_model) fn task(body: &[Block]) -> &[Block] {
    let next = body.iter().skip(1).position(|it| matches!(it, Block::Paragraph(_)));
    next.map_or(body, |at| &body[..=at])
}

/// Removes the parts of a card that help only a learner who works alone, such as the sources.
pub(super) fn remove_hints(card: &mut CardVm, lesson: &Lesson, locale: Locale) {
    card.left_out.clear();
    card.sources = None;
    if let Some(score) = &mut card.score {
        score.wrong.clear();
    }
    // A custom lesson keeps its whole text, because it might state its task in a later paragraph.
    if lesson.is_on_goal_card() && lesson.custom_files.is_none() {
        card.body = task(&card.body).to_vec();
    }
    if let Some(question) = &mut card.question
        && lesson.asks_for_index()
    {
        question.input_prompt = Some(locale.get(keys::LESSON_INDEX_SHORT).into_owned());
    }
}
