//! Takes back a change to a lecture, without taking back those that other tabs have made since.
use super::editor::Editor;
use super::shelf::Shelf;
use crate::action::{Direction, Run};
use crate::i18n::{Key, args, keys};
use crate::store::notice::Offer;
use crate::store::storage::lectures::LectureId;
use activity::lecture::{Deck, LectureLink};

/// A change to one lecture. A version is its link, or `None` if the lecture does not exist. That
/// before a deletion is the whole stored value, which this release might not understand.
#[derive(Clone)]
pub(in crate::store) struct Change {
    pub(super) id: LectureId,
    pub(super) before: Option<String>,
    pub(super) after: Option<String>,
    /// The text that names the change, and the heading or name that it quotes.
    pub(super) name: Key,
    pub(super) title: String,
}

fn link(version: &str) -> LectureLink {
    LectureLink::parse(version.lines().next().unwrap_or_default())
}

impl Change {
    pub(in crate::store) fn directly_precedes(&self, next: &Change) -> bool {
        self.id == next.id && self.after == next.before
    }

    /// `remembers` is that of [`Shelf::set_link`].
    pub(super) fn apply(&self, shelf: &mut Shelf, remembers: bool) {
        match &self.after {
            Some(text) if link(text).to_url("") == *text => {
                shelf.set_link(self.id, &link(text), remembers)
            }
            whole_value => shelf.set_text(self.id, whole_value.clone()),
        }
    }
}

impl Editor<'_> {
    /// Undoes or redoes this tab's last change to a lecture, and names it.
    pub(super) fn undo(&mut self, direction: Direction) -> Option<()> {
        let (order, change) = self.history.edits(direction).pop()?;
        let (opposite, mut key, offer) = match direction {
            Direction::Previous => {
                (Direction::Next, keys::NOTICE_UNDONE, Offer::new(keys::KEYS_REDO, Run::Redo))
            }
            Direction::Next => {
                (Direction::Previous, keys::LECTURE_REDONE, Offer::new(keys::KEYS_UNDO, Run::Undo))
            }
        };
        let action = self.locale.format(change.name, args![title = change.title]);
        let inverse = match self.inverse(&change) {
            Some(inverse) => inverse,
            None if change.before.is_none() => {
                self.notices.inform(keys::LECTURE_KEPT, Vec::new());
                return None;
            }
            None => {
                key = keys::LECTURE_UNDONE_IN_COPY;
                let id = self.lectures.shelf.unused_id();
                Change { id, before: None, after: change.before.clone(), ..change }
            }
        };
        inverse.apply(&mut self.lectures.shelf, true);
        self.history.edits(opposite).push((order, inverse));
        self.save();
        self.outcome.notice = Some((key, args![action].to_vec(), offer));
        Some(())
    }

    /// Returns the change that takes `change` back, unless it would affect another tab's work.
    fn inverse(&self, change: &Change) -> Option<Change> {
        let (saved, files) = (self.lectures.shelf.get(change.id), &self.lectures.files);
        let (current, expected) = (saved.map(|it| it.link()), change.after.as_deref().map(link));
        if current == expected {
            let (before, after) = (change.after.clone(), change.before.clone());
            return Some(Change { before, after, ..change.clone() });
        }
        let (current, expected) = (current?, expected?);
        if !saved?.had(&expected) || !current.is_fully_readable() {
            return None;
        }
        let (ours, theirs) =
            (Deck::read(&link(change.before.as_ref()?), files), Deck::read(&current, files));
        let merged = Deck::read(&expected, files).merge(&ours, &theirs)?.write(files).ok()?;
        Some(Change {
            before: Some(current.to_url("")),
            after: Some(merged.to_url("")),
            ..change.clone()
        })
    }
}
