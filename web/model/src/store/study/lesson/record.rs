//! Records the learner's work on the open lesson in the progress.
use super::Lesson;
use crate::store::study::StudyState;
use crate::store::study::lesson_progress::LessonProgress;
use crate::store::study::path::{self, PathPosition};

/// How far the learner is in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    card_index: usize,
    has_open_question: bool,
}

impl StudyState {
    /// Adds a newly shown card, a new answer and a newly reached goal to the progress.
    pub(in crate::store) fn record_lesson(&mut self, seed: u64) {
        let Some(lesson) = self.lesson.as_mut().filter(|it| !it.is_linked()) else {
            return;
        };
        let progress = &mut self.lesson_progress;
        let place = Some(lesson.place());
        if std::mem::replace(&mut lesson.recorded_place, place) != place {
            lesson.record_place(progress);
        }
        if let Some(result) = lesson.task.take_new_result() {
            progress.record_goal(&lesson.id, result.inputs);
            progress.record_solution(&lesson.id, seed, result);
        }
    }
}

impl Lesson {
    pub(super) fn place(&self) -> Place {
        Place { card_index: self.card_index, has_open_question: self.has_open_question() }
    }

    /// Records the answers and the current card. An excerpt does not count as reading the lesson,
    /// so on a built-in path its cards have a record of their own.
    fn record_place(&self, progress: &mut LessonProgress) {
        for answer in self.answers() {
            let is_right = answer.is_right && !self.revealed_answers.contains(answer.card);
            progress.record_answer(&self.id, answer.card, is_right);
        }
        let position = self.path_position.as_ref().filter(|it| it.is_built_in());
        if let Some(position) = position {
            position.record(progress);
        }
        if !self.is_excerpt {
            self.record_card(progress, &self.id);
        } else if let Some(step) = position.and_then(PathPosition::step) {
            self.record_card(progress, &path::excerpt_name(&step));
        }
    }

    /// Records the current card under `name`, unless a link has skipped a question on the way to
    /// it. The last card counts only once its own question is answered.
    fn record_card(&self, progress: &mut LessonProgress, name: &str) {
        let answers = progress.get(&self.id).map(|record| &record.answers);
        let is_open = |card: &String| {
            self.question_on(card).is_some() && !answers.is_some_and(|it| it.contains_key(card))
        };
        let from = progress.get(name).map_or(0, |record| record.furthest_card.saturating_sub(1));
        let has_skipped = (from..self.card_index).any(|at| is_open(&self.anchors[at].name));
        let card = if has_skipped {
            1
        } else if self.is_on_last_card() && self.has_open_question() {
            self.card_index
        } else {
            self.card_index + 1
        };
        progress.record_card(name, card, self.card_count());
    }
}
