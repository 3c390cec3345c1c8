//! The result on the last card of a lesson, an exam or a path, and the buttons that show an earlier
//! result or start again.
use super::OfferVm;
use crate::action::Study;
use crate::i18n::{Locale, args, keys};
use crate::store::study::StudyState;
use crate::store::study::attempt::OpenAttempt;
use crate::store::study::lesson::Lesson;
use crate::store::study::lesson_progress::Solution;
use crate::store::study::path::PathPosition;
use crate::view_model::Scene;
use activity::Attempt;
use course::lesson::{Block, Inline, Text};

/// A score, and what to read again.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScoreVm {
    /// Additional lines: the number of a repeated attempt, and the score of the whole path.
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
        let key = if right == all && all > 1 { keys::LESSON_EXAM_ALL } else { keys::LESSON_EXAM };
        ScoreVm { context: Vec::new(), count: locale.format(key, args![right, all]), wrong }
    }

    /// Adds the attempt's number as the first line of `context`, unless this is the first attempt.
    pub(in crate::view_model) fn with_attempt(
        mut self,
        locale: Locale,
        open: &OpenAttempt,
    ) -> Self {
        let key = if open.is_linked { keys::LESSON_LINKED_ATTEMPT } else { keys::LESSON_ATTEMPT };
        let number = open.attempt.number;
        if number > 1 {
            self.context.insert(0, locale.format(key, args![number]));
        }
        self
    }
}

/// Returns the score of the lesson. In a presentation, and after a few cards within a lecture, only
/// an exam has a score. An exam is a lesson whose explanations link to the cards that teach the
/// answers.
pub(super) fn score(scene: Scene, lesson: &Lesson, text: &Text) -> Option<ScoreVm> {
    let open = lesson.attempt.as_ref()?;
    let (attempt, locale) = (&open.attempt, scene.locale);
    if !attempt.is_complete && is_own_work(scene, open) && open_in_lesson(lesson, attempt) > 0 {
        return None;
    }
    let review = |name: &str| {
        let card = text.card(name)?;
        let mut explanations = card.answers.iter().flat_map(|answer| &answer.text);
        Some((card.title.clone(), explanations.find_map(Block::link)?.clone()))
    };
    let is_right = |name: &&str| attempt.answer(&lesson.id, name).is_some_and(|it| it.is_right);
    let (right, wrong): (Vec<_>, Vec<_>) = lesson.question_names().partition(is_right);
    let counts = (right.len(), right.len() + wrong.len());
    let is_exam = lesson.question_names().any(|name| review(name).is_some());
    let is_handed_in = lesson.is_at_end_of_activity() && scene.offers.study.records_attempts;
    // An embed opens a single lesson as a path with one step.
    let follows_others = lesson.path_position.as_ref().is_some_and(|it| it.step_index > 0);
    let ends_path = is_handed_in && follows_others;
    let path = ends_path.then(|| lesson.score_of(attempt));
    // If the path's last lesson has no questions, only the score of the path is shown.
    let (counts, path) = match path {
        Some(path) if counts.1 == 0 => ((path.right, path.count), None),
        path => (counts, path),
    };
    let mut vm = ScoreVm::new(locale, counts, wrong.into_iter().filter_map(review).collect());
    if let Some(path) = path {
        let args = args![right = path.right, all = path.count];
        vm.context.push(locale.format(keys::LESSON_PATH_SCORE, args));
    }
    if is_handed_in {
        vm = vm.with_attempt(locale, open);
    }
    let is_within_lecture = lesson.is_excerpt && scene.slide.is_some() && !is_handed_in;
    let is_scored = scene.offers.study.records_attempts && !is_within_lecture;
    (is_exam || is_scored && counts.1 > 0).then_some(vm)
}

/// Returns whether the learner is working on the attempt, instead of presenting or viewing it.
fn is_own_work(scene: Scene, open: &OpenAttempt) -> bool {
    scene.offers.study.records_attempts && !open.is_linked
}

/// Counts the questions of the lesson itself that have no answer in `attempt`.
fn open_in_lesson(lesson: &Lesson, attempt: &Attempt) -> usize {
    lesson.question_names().filter(|name| attempt.answer(&lesson.id, name).is_none()).count()
}

/// Returns the result link of a finished attempt, or else of a solved challenge.
pub(super) fn link(scene: Scene, study: &StudyState, lesson: &Lesson) -> Option<String> {
    if let Some(attempt) = study.current_attempt().filter(|_| lesson.is_at_end_of_activity()) {
        return if scene.offers.study.records_attempts { lesson.link_to(attempt) } else { None };
    }
    let solved = lesson.task.result.as_ref();
    match solved.filter(|_| lesson.is_on_goal_card()) {
        Some(solved) => solved.link.clone(),
        None => Some(earlier_solution(scene, study, lesson)?.link.clone()),
    }
}

/// Returns the learner's best solution from an earlier visit, while the goal card is unsolved.
fn earlier_solution<'a>(
    scene: Scene,
    study: &'a StudyState,
    lesson: &Lesson,
) -> Option<&'a Solution> {
    let is_unsolved = lesson.is_on_goal_card() && lesson.task.result.is_none();
    if !is_unsolved || !scene.offers.study.counts_attempts {
        return None;
    }
    study.lesson_progress.solutions(&lesson.id, scene.run.setup.seed).first()
}

/// Returns the learner's own finished attempt, on the first and the last card.
fn finished_attempt<'a>(
    scene: Scene,
    study: &StudyState,
    lesson: &'a Lesson,
) -> Option<&'a OpenAttempt> {
    let is_shown = lesson.card_index == 0 || lesson.is_at_end_of_activity();
    let open = lesson.attempt.as_ref().filter(|_| is_shown)?;
    let is_finished = open.attempt.is_complete && open.is_stored(&study.lesson_progress);
    (is_finished && scene.offers.study.counts_attempts).then_some(open)
}

/// Returns a note that the learner has an earlier result, unless the card already shows a score or
/// a reached goal.
pub(super) fn earlier_result(scene: Scene, study: &StudyState, lesson: &Lesson) -> Option<String> {
    if lesson.is_at_end_of_activity() && lesson.attempt.is_some() {
        return None;
    }
    if let Some(solution) = earlier_solution(scene, study, lesson) {
        return Some(scene.fill(keys::LESSON_SOLVED_BEFORE, args![inputs = solution.inputs]));
    }
    // In an earlier release, opening only the last step of a path also finished the attempt.
    let open = finished_attempt(scene, study, lesson)?;
    (lesson.open_questions(&open.attempt) == 0).then(|| scene.text(keys::LESSON_FINISHED_BEFORE))
}

/// Returns the buttons that lead to skipped questions, to the result and to the next attempt.
pub(super) fn offers(scene: Scene, study: &StudyState, lesson: &Lesson) -> Vec<OfferVm> {
    let finished = finished_attempt(scene, study, lesson);
    let has_result = finished.is_some() || has_caught_up(scene, lesson);
    let result = (has_result && !lesson.is_at_end_of_activity()).then(|| OfferVm {
        name: "show-result",
        label: scene.text(keys::LESSON_SHOW_RESULT),
        action: Study::ShowResult.into(),
    });
    let again = finished.and_then(|open| start_again(scene, study, open));
    [skipped_questions(scene, lesson), result, again].into_iter().flatten().collect()
}

/// Returns the button on a lesson's last card that leads to the questions that were skipped. At the
/// end of a path, those include the questions of its other lessons.
fn skipped_questions(scene: Scene, lesson: &Lesson) -> Option<OfferVm> {
    let attempt = &lesson.attempt.as_ref().filter(|open| is_own_work(scene, open))?.attempt;
    let count = if lesson.is_on_last_card_of_activity() {
        lesson.open_questions(attempt)
    } else if lesson.is_on_last_card() && !lesson.has_open_question() {
        open_in_lesson(lesson, attempt)
    } else {
        0
    };
    (count > 0).then(|| OfferVm {
        name: "open-question",
        label: scene.fill(keys::LESSON_OPEN_QUESTIONS, args![count]),
        action: Study::ShowOpenQuestion.into(),
    })
}

/// Returns whether the learner has been at the last step of a path and has since answered all
/// skipped questions, so that only the result is left. Only the first and the last card say so.
fn has_caught_up(scene: Scene, lesson: &Lesson) -> bool {
    let is_answered = |open: &OpenAttempt| {
        is_own_work(scene, open)
            && !open.attempt.is_complete
            && lesson.open_questions(&open.attempt) == 0
    };
    (lesson.card_index == 0 || lesson.is_on_last_card())
        && lesson.path_position.as_ref().is_some_and(PathPosition::ends_with_questions)
        && lesson.attempt.as_ref().is_some_and(is_answered)
}

/// Returns the button that starts the next attempt.
pub(in crate::view_model) fn start_again(
    scene: Scene,
    study: &StudyState,
    open: &OpenAttempt,
) -> Option<OfferVm> {
    let has_answers = !open.attempt.answers().is_empty() && open.is_stored(&study.lesson_progress);
    let number = open.attempt.number.saturating_add(1);
    (has_answers && scene.offers.study.counts_attempts).then(|| OfferVm {
        name: "start-again",
        label: scene.fill(keys::LESSON_START_AGAIN, args![number]),
        action: Study::StartAgain.into(),
    })
}
