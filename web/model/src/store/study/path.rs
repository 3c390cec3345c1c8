//! The learner's position on a path. [`activity::path`] has the syntax.
#[cfg(test)]
mod tests;

use super::StudyState;
use super::lesson_progress::LessonProgress;
use super::part::Part;
use crate::store::base::catalogue;
pub use activity::path::{PathStep, lectures, names, split_query};
use activity::{Attempt, Coursework};

/// A position on a path: a step and a card within it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathPosition {
    /// The name of a built-in path, or the list of steps.
    pub path: String,
    pub step_index: usize,
    /// The name of the card that was shown last. `None` if the step has not shown a card.
    pub card: Option<String>,
}

impl PathPosition {
    /// Returns the step at this position, or `None` if the path has no such step.
    pub(in crate::store) fn step(&self) -> Option<PathStep> {
        catalogue::path_steps(&self.path).ok()?.into_iter().nth(self.step_index)
    }

    /// Returns whether the path's last step is a built-in lesson with questions.
    pub(crate) fn ends_with_questions(&self) -> bool {
        let last = catalogue::path_steps(&self.path).unwrap_or_default().pop();
        last.and_then(|step| Part::of_step(&step)).is_some_and(|it| it.questions().count() > 0)
    }

    /// Returns the index of the path's last step that is not a script.
    pub(in crate::store) fn last_lesson_step(&self) -> Option<usize> {
        let steps = catalogue::path_steps(&self.path).ok()?;
        steps.iter().rposition(|step| step.lesson_id().is_some())
    }
}

/// Returns the learner's current attempt at a path.
pub(crate) fn attempt<'a>(progress: &'a LessonProgress, path: &str) -> Option<&'a Attempt> {
    progress.attempt(&Coursework::Path(path.to_owned()))
}

/// Returns the index of the step at which a learner continues a built-in path. That is the first
/// one that is unfinished, or that has a question which the path has yet to ask. After those, an
/// unfinished attempt continues at the last step, which has the result.
pub(crate) fn next_step(
    progress: &LessonProgress,
    path: &str,
    steps: &[PathStep],
) -> Option<usize> {
    let attempt = attempt(progress, path);
    // The answers from releases without attempts cannot be graded. The path asks those questions
    // last, so that the learner first goes on where that release left off.
    let is_asked_now = |part: Part| {
        let open = part.first_open_question(attempt);
        open.is_some_and(|at| progress.is_answered(part.lesson(), part.cards[at].name))
    };
    let is_due = |at: &usize| {
        !is_step_finished(progress, path, *at, &steps[*at])
            || Part::of_step(&steps[*at]).is_some_and(is_asked_now)
    };
    let result = || attempt.filter(|it| !it.is_complete).and(steps.len().checked_sub(1));
    let question = || Some(first_open_question(attempt, steps)?.0);
    (0..steps.len()).find(is_due).or_else(question).or_else(result)
}

/// Returns the indexes of the step and the card with the first question of a built-in lesson that
/// has no answer in `attempt`.
pub(in crate::store) fn first_open_question(
    attempt: Option<&Attempt>,
    steps: &[PathStep],
) -> Option<(usize, usize)> {
    let mut steps = steps.iter().enumerate();
    steps.find_map(|(at, step)| Some((at, Part::of_step(step)?.first_open_question(attempt)?)))
}

/// Returns whether the learner has finished the lesson or the excerpt of a built-in path's step.
pub(crate) fn is_step_finished(
    progress: &LessonProgress,
    path: &str,
    index: usize,
    step: &PathStep,
) -> bool {
    let Some(part) = Part::of_step(step) else {
        return false;
    };
    // Of an excerpt, earlier releases recorded only the answers, and that the learner had gone on.
    let was_worked_through = || {
        let has_gone_on = progress.get(&record_name(path))?.furthest_card > index + 1;
        let answers = &progress.get(&step.target)?.answers;
        Some(has_gone_on && part.questions().all(|card| answers.contains_key(card)))
    };
    progress.reading(&part).is_finished
        || !step.cards.is_empty() && was_worked_through() == Some(true)
}

/// Returns whether the learner has begun a path.
pub(crate) fn is_started(progress: &LessonProgress, path: &str) -> bool {
    attempt(progress, path).is_some() || progress.get(&record_name(path)).is_some()
}

/// Returns the ID under which earlier releases recorded the furthest step of a path.
fn record_name(path: &str) -> String {
    format!("path-{path}")
}

impl StudyState {
    /// Returns the current path position and step if that step refers to this lesson.
    pub(super) fn path_step_for(&self, lesson: &str) -> Option<(PathPosition, PathStep)> {
        let current = self.path_position.clone().filter(|current| current.path != lesson)?;
        let step = current.step()?;
        let is_lesson = |url: &str| url.trim_end_matches('/').rsplit('/').next() == Some(lesson);
        (is_lesson(split_query(&step.target).0) || is_lesson(&step.target))
            .then_some((current, step))
    }

    /// Returns the position and the step that follow the current step of the path.
    pub(crate) fn next_path_step(&self, is_loading: bool) -> Option<(PathPosition, PathStep)> {
        let current = match &self.lesson {
            Some(lesson) => lesson.path_position.as_ref(),
            None => self.path_position.as_ref(),
        }?;
        // Skip a step that failed to open. Such a step has not shown a card.
        let failed = self
            .path_position
            .as_ref()
            .filter(|tried| tried.path == current.path && tried.card.is_none() && !is_loading);
        let next = PathPosition {
            step_index: current.step_index.max(failed.map_or(0, |tried| tried.step_index)) + 1,
            card: None,
            ..current.clone()
        };
        let step = next.step()?;
        Some((next, step))
    }
}
