//! The user's lectures: those in storage, with this tab's unsaved changes applied.
use super::saved::{LectureId, LectureWrite, SavedLecture};
use activity::lecture::LectureLink;
use sorting::SortWithKey;

/// The list of lectures.
#[derive(Clone, Default)]
pub(crate) struct LectureCollection {
    /// The lectures in storage when it was last read.
    pub(in crate::store) stored: Vec<SavedLecture>,
    /// The changes that are not in storage yet. Every save retries all of them.
    pub(super) unsaved: Vec<LectureWrite>,
    /// `stored` with `unsaved` applied, ordered by ID.
    lectures: Vec<SavedLecture>,
}

impl LectureCollection {
    pub(crate) fn all(&self) -> &[SavedLecture] {
        &self.lectures
    }

    pub(crate) fn get(&self, id: LectureId) -> Option<&SavedLecture> {
        self.lectures.iter().find(|it| it.id == id)
    }

    pub(crate) fn is_unsaved(&self, id: LectureId) -> bool {
        self.unsaved.iter().any(|it| it.id == id)
    }

    /// Returns the matching lecture that was opened or changed last.
    pub(crate) fn latest(&self, matches: &dyn Fn(&SavedLecture) -> bool) -> Option<&SavedLecture> {
        self.lectures.iter().filter(|it| matches(it)).max_by_key(|it| it.last_use())
    }

    pub(super) fn unused_id(&self) -> LectureId {
        let ids = self.stored.iter().map(|it| it.id).chain(self.unsaved.iter().map(|it| it.id));
        ids.max().unwrap_or(0).saturating_add(1)
    }

    /// Sets the link of a new or existing lecture, and marks the lecture as most recently used. If
    /// `remembers` is set, records the previous link so that it is recognized as outdated.
    pub(super) fn set_link(&mut self, id: LectureId, link: &LectureLink, remembers: bool) {
        let mut lecture = self.get(id).cloned().unwrap_or(SavedLecture { id, text: String::new() });
        // A lecture that outgrows a URL loses its link key in storage. Record the old link, so that
        // a tab that still reads that key recognizes the link as a version of this lecture.
        let outgrows_url = lecture.link().fits_url() && !link.fits_url();
        if (remembers || outgrows_url) && !lecture.text.is_empty() {
            lecture.remember_link();
        }
        let last_use = self.latest(&|_| true).map_or(0, SavedLecture::last_use);
        lecture.update(link, last_use.saturating_add(1));
        self.set_text(id, Some(lecture.text));
    }

    /// Replaces the whole stored text of a lecture, or deletes the lecture if `text` is `None`.
    pub(super) fn set_text(&mut self, id: LectureId, text: Option<String>) {
        self.unsaved.retain(|it| it.id != id);
        let expected = self.stored_text(id);
        if expected != text {
            // The newest write comes first, because a deletion makes room for the others.
            self.unsaved.insert(0, LectureWrite { id, expected, text });
        }
        self.combine();
    }

    /// Replaces `stored` with the lectures just read from storage. If another tab has changed a
    /// lecture that also has unsaved changes here, this tab's version becomes a new lecture.
    pub(super) fn take_stored(&mut self, stored: Vec<SavedLecture>) {
        self.stored = stored;
        let mut conflicts = Vec::new();
        for write in std::mem::take(&mut self.unsaved) {
            let text = self.stored_text(write.id);
            if text == write.expected {
                self.unsaved.push(write);
            } else if text != write.text {
                conflicts.extend(write.text);
            }
        }
        for text in conflicts {
            self.set_text(self.unused_id(), Some(text));
        }
        self.combine();
    }

    fn stored_text(&self, id: LectureId) -> Option<String> {
        self.stored.iter().find(|it| it.id == id).map(|it| it.text.clone())
    }

    fn combine(&mut self) {
        let unchanged = self.stored.iter().filter(|it| !self.is_unsaved(it.id)).cloned();
        let changed = |it: &LectureWrite| Some(SavedLecture { id: it.id, text: it.text.clone()? });
        self.lectures = unchanged.chain(self.unsaved.iter().filter_map(changed)).collect();
        self.lectures.sort_with_key(|it| it.id);
    }
}
