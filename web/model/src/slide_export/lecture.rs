//! The pictures of a prepared lecture: one for each press of the clicker.
use super::Advance;
use crate::action::{Direction, Study, Time};
use crate::store::Store;
use crate::store::effect::Effect;
use crate::store::path;
use crate::store::slides::Status;
use crate::view_model::lesson::card;
use crate::view_model::share::slides::card_picture;

pub(super) struct LectureSlides {
    lesson_count: usize,
    /// What the last action on the copy has asked for.
    effects: Vec<Effect>,
    is_finished: bool,
    count: usize,
}

impl LectureSlides {
    /// Opens the lecture with this name in `copy`.
    pub(super) fn new(name: &str, copy: &mut Store) -> Self {
        LectureSlides {
            lesson_count: path::steps(name).map_or(1, |steps| steps.len()),
            effects: copy.reduce(Study::OpenPath { path: name.to_owned(), step: Some(0) }),
            is_finished: false,
            count: 0,
        }
    }

    /// Returns the picture of the current card, and presses the clicker.
    pub(super) fn advance(&mut self, copy: &mut Store) -> Advance {
        if self.is_finished {
            return Advance::Finished(Status::Done { count: self.count, next_event: None });
        }
        if let Some(Effect::FetchLesson(location)) = self.effects.pop() {
            return Advance::Fetch(location);
        }
        // A lesson that was fetched but did not open leaves a notice.
        let Some(card) = card(copy).filter(|_| copy.view.notices.list().is_empty()) else {
            return Advance::Finished(Status::Failed);
        };
        self.count += 1;
        let picture = card_picture(copy, self.count, &card);
        self.is_finished = card.next.is_none() && !card.can_show_solution;
        self.effects = copy.reduce(Time::Clicker(Direction::Next));
        Advance::Picture(Box::new(picture))
    }

    /// Returns the share of the lessons that are done.
    pub(super) fn progress(&self, copy: &Store) -> Status {
        let done = copy.study.path_position.as_ref().map_or(0, |it| it.step_index);
        Status::Running { count: self.count, percent: 100 * done / self.lesson_count }
    }
}
