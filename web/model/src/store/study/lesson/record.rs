//! Records the learner's work on the open lesson in the progress. Its attempt has the answers.
use super::Lesson;
use crate::store::study::StudyState;
use crate::store::study::part::Part;
use crate::store::study::path::PathPosition;
use course::lesson::Kind;

/// How far the learner is in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    card_index: usize,
    answer_count: usize,
}

impl StudyState {
    /// Adds a newly solved challenge to the progress.
    pub(in crate::store) fn record_solution(&mut self, seed: u64) {
        let is_own_challenge = |it: &&mut Lesson| it.kind == Kind::Challenge && !it.is_linked();
        if let Some(lesson) = self.lesson.as_mut().filter(is_own_challenge)
            && let Some(result) = lesson.task.take_new_result()
        {
            self.lesson_progress.record_solution(&lesson.id, seed, result);
        }
    }

    /// Adds a newly shown card to the progress. A new answer can also have finished the lesson.
    pub(in crate::store) fn record_card(&mut self) {
        let is_shown = self.own_slide.is_none();
        let Some(lesson) = self.lesson.as_mut().filter(|it| is_shown && !it.is_linked()) else {
            return;
        };
        let place = lesson.place();
        let left = lesson.recorded_place.replace(place);
        if left != Some(place) {
            let part = lesson.part();
            // After a reset of the progress, the card that was on screen is not recorded yet.
            for place in left.into_iter().chain([place]) {
                self.lesson_progress.record_card(&part, place.card_index);
            }
        }
    }
}

impl Lesson {
    pub(super) fn place(&self) -> Place {
        let answer_count = self.attempt.as_ref().map_or(0, |open| open.attempt.answers().len());
        Place { card_index: self.card_index, answer_count }
    }

    /// Returns the cards that are open, which are those of an excerpt on some paths.
    pub(in crate::store) fn part(&self) -> Part<'_> {
        let names = self.cues.iter().map(|cues| cues.anchor.name.as_str());
        let all = Vec::from_iter(names.map(|name| (name, self.question_on(name).is_some())));
        let step = self.path_position.as_ref().and_then(PathPosition::step);
        Part::new(&self.id, step.map_or_default(|step| step.cards), &all)
    }
}
