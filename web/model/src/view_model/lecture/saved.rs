//! The list of the user's lectures in the library.
use super::list::slide_count;
use crate::action::Lecture;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::lectures::saved::SavedLecture;
use crate::store::lectures::saved_name;
use crate::view_model::share::presenting_query;
use activity::lecture::Deck;

/// A lecture that this browser stores.
#[derive(Clone, Debug, PartialEq)]
pub struct SavedLectureVm {
    pub name: String,
    /// The number of slides, or a warning that the lecture is unsaved or unreadable.
    pub note: String,
    pub open: Lecture,
    /// The URL that presents the lecture; `None` if it has no slides.
    pub url: Option<String>,
}

/// Builds the list. Returns `None` if the current mode does not offer saved lectures.
pub fn saved_lectures(store: &Store) -> Option<Vec<SavedLectureVm>> {
    let lectures = &store.lectures;
    let item = |saved: &SavedLecture| {
        let link = saved.link();
        let deck = Deck::read(&link, &lectures.files);
        SavedLectureVm {
            name: saved_name(&deck.name, saved.id, store.locale()),
            note: if lectures.collection.is_unsaved(saved.id) {
                store.text(keys::LECTURE_UNSAVED)
            } else if link.is_fully_readable() {
                slide_count(store, deck.slides.len())
            } else {
                store.text(keys::LECTURE_UNREADABLE)
            },
            open: Lecture::OpenSaved(saved.id, 0),
            url: (!deck.slides.is_empty()).then(|| presenting_query(&link, store.locale())),
        }
    };
    store
        .offers()
        .lecture
        .has_saved_lectures
        .then(|| lectures.collection.all().iter().map(item).collect())
}
