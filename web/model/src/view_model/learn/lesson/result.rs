//! The result on the last card of a lesson, an exam or a path, and the buttons that show an earlier
//! result or start again.
use super::OfferVm;
use crate::action::Study;
use crate::i18n::{Locale, args, keys};
use crate::store::study::StudyState;
use crate::store::study::attempt::OpenAttempt;
use crate::store::study::lesson::Lesson;
use crate::store::study::lesson_progress::Solution;
use crate::view_model::Scene;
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

/// Returns the learner's stored solution from an earlier visit, while the goal card is unsolved.
fn earlier_solution<'a>(
    scene: Scene,
    study: &'a StudyState,
    lesson: &Lesson,
) -> Option<&'a Solution> {
    let is_unsolved = lesson.is_on_goal_card() && lesson.task.result.is_none();
    if !is_unsolved || !scene.offers.study.counts_attempts {
        return None;
    }
    study.lesson_progress.solution(&lesson.id, scene.run.setup.seed)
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
    // Opening only the last step of a path also leads to its end.
    let open = finished_attempt(scene, study, lesson)?;
    lesson.is_answered_in(&open.attempt).then(|| scene.text(keys::LESSON_FINISHED_BEFORE))
}

/// Returns the buttons of a finished attempt, which lead to its result and to the next attempt.
pub(super) fn offers(scene: Scene, study: &StudyState, lesson: &Lesson) -> Vec<OfferVm> {
    let Some(open) = finished_attempt(scene, study, lesson) else {
        return Vec::new();
    };
    let result = (!lesson.is_at_end_of_activity()).then(|| OfferVm {
        name: "show-result",
        label: scene.text(keys::LESSON_SHOW_RESULT),
        action: Study::ShowResult.into(),
    });
    let again = start_again(scene, study, open);
    result.into_iter().chain(again).collect()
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
