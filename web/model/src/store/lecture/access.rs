//! Reads the saved lectures, if this instance of the app has access to them.

use crate::action::Lecture;
use crate::store::screen::Screen;
use crate::store::storage::{Storage, lectures};

impl Screen<'_> {
    /// Returns the action that delivers the stored lectures, if they have changed. The store needs
    /// it before each action and after each write.
    pub fn changed_lectures(&self, storage: &impl Storage) -> Option<Lecture> {
        let stored = self.offers.lecture.has_saved_lectures.then(|| lectures::load_all(storage))?;
        (stored != self.study.lectures.shelf.stored).then_some(Lecture::Stored(stored))
    }
}
