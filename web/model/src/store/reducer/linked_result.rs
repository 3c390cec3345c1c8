//! Handles a result from a link, which is shown but is not the user's work.

use crate::action::Study;
use crate::store::Store;

impl Store {
    /// Replaces a result from a link with the same activity, as the library would open it.
    pub(super) fn open_own_attempt(&mut self) {
        if let Some(practice) = &self.study.practice {
            self.open_practice(practice.link.unanswered());
            return self.resume_practice();
        }
        // The next step of a path would otherwise continue the linked attempt.
        if let Some(lecture) = &mut self.lectures.open {
            lecture.attempt = None;
        }
        let Some(lesson) = self.study.lesson.take() else {
            return;
        };
        self.reduce_study(match (lesson.path_position, lesson.custom_files) {
            (Some(position), _) => Study::OpenPath { path: position.path, step: None },
            (None, Some(files)) => Study::OpenLinked(Box::new((*files).clone())),
            (None, None) => Study::Open(lesson.id),
        });
    }
}
