//! The result on the last card of a lesson, an exam or a path.
use crate::i18n::{Locale, args, keys};
use crate::store::lesson::{Lesson, StudyState};
use crate::store::view::ViewState;
use course::lesson::{Block, Inline, Text};

/// A score, and what to read again.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScoreVm {
    /// The score of the whole path or the number of the attempt, where that is not obvious.
    pub context: Vec<String>,
    /// The score, such as `10 of 12 correct`.
    pub count: String,
    /// The topic of each wrong answer, with a link to the lesson that teaches it.
    pub wrong: Vec<(String, Inline)>,
}

impl ScoreVm {
    pub(in crate::view_model) fn new(
        locale: Locale,
        (right, all): (usize, usize),
        wrong: Vec<(String, Inline)>,
    ) -> Self {
        let key = if right == all && all > 1 {
            keys::LESSON_EXAM_ALL
        } else {
            keys::LESSON_EXAM
        };
        ScoreVm {
            context: Vec::new(),
            count: locale.format(key, args![right, all]),
            wrong,
        }
    }
}

/// Returns the score of the lesson. Within a path and in a lecture only an exam has one. An exam is
/// a lesson whose explanations link to the cards that teach the answers.
pub(super) fn score(
    locale: Locale,
    study: &StudyState,
    view: &ViewState,
    lesson: &Lesson,
    text: &Text,
) -> Option<ScoreVm> {
    let attempt = study.current_attempt()?;
    let review = |name: &str| {
        let card = text.card(name)?;
        let mut explanations = card.answers.iter().flat_map(|answer| &answer.text);
        Some((
            card.title.clone(),
            explanations.find_map(Block::link)?.clone(),
        ))
    };
    let is_right = |name: &&str| (attempt.answer(&lesson.id, name)).is_some_and(|it| it.is_right);
    let (right, wrong): (Vec<_>, Vec<_>) = lesson.question_names().partition(is_right);
    let counts = (right.len(), right.len() + wrong.len());
    let is_exam = lesson.question_names().any(|name| review(name).is_some());
    let is_handed_in = lesson.is_at_end_of_activity() && !view.presentation.presenting;
    let mut vm = ScoreVm::new(
        locale,
        counts,
        wrong.into_iter().filter_map(review).collect(),
    );
    let path = study.attempt_score();
    if let Some(path) = path.filter(|_| is_handed_in && lesson.path_position.is_some()) {
        let args = args![right = path.right, all = path.count];
        vm.context
            .push(locale.format(keys::LESSON_PATH_SCORE, args));
    }
    if is_handed_in && attempt.number > 1 {
        let args = args![number = attempt.number];
        vm.context
            .insert(0, locale.format(keys::LESSON_ATTEMPT, args));
    }
    (is_exam || is_handed_in && (counts.1 > 0 || !vm.context.is_empty())).then_some(vm)
}

/// Returns the link to hand in: that of a solved challenge, or else that of a finished attempt.
pub(super) fn link(study: &StudyState, view: &ViewState, lesson: &Lesson) -> Option<String> {
    if lesson.is_at_end_of_activity() && study.current_attempt().is_some() {
        return study
            .attempt_link()
            .filter(|_| !view.presentation.presenting);
    }
    let solved = lesson
        .goal_result
        .as_ref()
        .filter(|_| lesson.is_on_goal_card());
    solved?.link.clone()
}
