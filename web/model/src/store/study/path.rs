//! The learner's position on a path. [`activity::path`] has the syntax.
#[cfg(test)]
mod tests;

use super::StudyState;
use super::lesson_progress::{LessonProgress, LessonRecord};
use crate::store::base::catalogue;
pub use activity::path::{PathStep, lectures, names, split_query};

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

    /// Returns whether the path is one of those in the library.
    pub(super) fn is_built_in(&self) -> bool {
        names().any(|name| name == self.path)
    }

    /// Records in `progress` that this step was opened.
    pub(super) fn record(&self, progress: &mut LessonProgress) {
        let count = catalogue::path_steps(&self.path).map_or(1, |steps| steps.len());
        progress.record_card(&record_name(&self.path), self.step_index + 1, count);
    }

    /// Returns the index of the path's last step that is not a script.
    pub(in crate::store) fn last_lesson_step(&self) -> Option<usize> {
        let steps = catalogue::path_steps(&self.path).ok()?;
        steps.iter().rposition(|step| step.lesson_id().is_some())
    }
}

/// Returns the index of the step at which a learner continues, which is the first unfinished one.
pub(crate) fn next_step(
    progress: &LessonProgress,
    path: &str,
    steps: &[PathStep],
) -> Option<usize> {
    (0..steps.len()).find(|at| !is_step_finished(progress, path, *at, &steps[*at]))
}

/// Returns whether the learner has finished the lesson or the excerpt of a built-in path's step.
pub(crate) fn is_step_finished(
    progress: &LessonProgress,
    path: &str,
    index: usize,
    step: &PathStep,
) -> bool {
    let is_finished = |name: &str| progress.get(name).is_some_and(LessonRecord::is_finished);
    // Of an excerpt, earlier releases recorded only the answers, and that the learner had gone on.
    let was_worked_through = || {
        let (record, lesson) = (progress.get(&step.target)?, catalogue::lesson(&step.target)?);
        let has_gone_on = progress.get(&record_name(path))?.furthest_card > index + 1;
        Some(has_gone_on && lesson.questions(step).all(|card| record.answers.contains_key(card)))
    };
    let is_excerpt_finished =
        || is_finished(&excerpt_name(step)) || was_worked_through() == Some(true);
    is_finished(&step.target) || !step.cards.is_empty() && is_excerpt_finished()
}

/// Returns the ID under which the excerpt of a path's step is recorded in the lesson progress.
pub(super) fn excerpt_name(step: &PathStep) -> String {
    format!("excerpt-{step}")
}

/// Returns the ID under which a path is recorded in the lesson progress.
pub(crate) fn record_name(path: &str) -> String {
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
