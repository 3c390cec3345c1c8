//! Decides whether an instance of the app has access to the saved lectures, and reads them.
use crate::action::Lecture;
use crate::store::screen::Screen;
use crate::store::storage::{Storage, lectures};

impl Screen<'_> {
    /// Returns whether this instance reads and writes lectures. An embed or a package never does.
    pub fn has_my_lecture(&self) -> bool {
        self.view.is_standalone && !self.view.embed.is_embedded && !self.view.embed.is_packaged
    }

    /// Returns whether the slide list would show the cards of a lesson instead of a lecture.
    pub(crate) fn can_list_cards(&self) -> bool {
        self.has_my_lecture()
            && self.study.lesson.is_some()
            && self.study.current_slide(self.run).is_none()
    }

    /// Returns the action that delivers the stored lectures, if they have changed. The store needs
    /// it before each action and after each write.
    pub fn changed_lectures(&self, storage: &impl Storage) -> Option<Lecture> {
        let stored = self.has_my_lecture().then(|| lectures::load_all(storage))?;
        (stored != self.study.lectures.shelf.stored).then_some(Lecture::Stored(stored))
    }
}
