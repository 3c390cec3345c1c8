//! Undoes a change to a lecture, while keeping the changes that other tabs have made since.
use super::collection::LectureCollection;
use super::editor::Editor;
use super::saved::LectureId;
use crate::action::{Direction, Run};
use crate::i18n::{Key, args, keys};
use crate::store::base::notice::Offer;
use crate::store::run::undo::Order;
use activity::lecture::{Deck, LectureLink};

/// A change to one lecture. `before` and `after` are its link, or `None` if it does not exist. For
/// a deletion, `before` is the whole stored text, because this release might not be able to parse
/// it.
#[derive(Clone)]
pub(super) struct Change {
    pub(super) id: LectureId,
    pub(super) before: Option<String>,
    pub(super) after: Option<String>,
    /// The locale key of the change's name. `title` is the heading or lecture name that it quotes.
    pub(super) name: Key,
    pub(super) title: String,
}

/// Maximum number of edits that can be undone.
const MAX_EDITS: usize = 100;

/// This tab's changes to lectures, oldest first.
#[derive(Clone, Default)]
pub(in crate::store) struct EditHistory {
    done: Vec<(Order, Change)>,
    undone: Vec<(Order, Change)>,
}

impl EditHistory {
    pub(super) fn record(&mut self, order: Order, change: Change) {
        self.done.push((order, change));
        if self.done.len() > MAX_EDITS {
            self.done.remove(0);
        }
        self.forget_undone();
    }

    pub(in crate::store) fn forget_undone(&mut self) {
        self.undone.clear();
    }

    /// Removes the last edit if `next` continues it, so that the two can be recorded as one.
    pub(super) fn take_edit_before(&mut self, next: &Change) -> Option<Change> {
        Some(self.done.pop_if(|(_, last)| last.directly_precedes(next))?.1)
    }

    /// Returns whether the last edit has appended slides to this lecture.
    pub(super) fn ends_with_append(&self, id: LectureId) -> bool {
        let last = self.done.last();
        last.is_some_and(|(_, it)| it.id == id && it.name == keys::LECTURE_CHANGE_APPEND)
    }

    /// Returns the sequence number of the edit that would be undone or redone next.
    pub(in crate::store) fn next_order(&self, direction: Direction) -> Option<Order> {
        let edits = if direction == Direction::Previous { &self.done } else { &self.undone };
        edits.last().map(|(order, _)| *order)
    }

    /// Returns the undo stack for `Previous`, or the redo stack for `Next`.
    pub(super) fn stack(&mut self, direction: Direction) -> &mut Vec<(Order, Change)> {
        match direction {
            Direction::Previous => &mut self.done,
            Direction::Next => &mut self.undone,
        }
    }
}

fn link(version: &str) -> LectureLink {
    LectureLink::parse(version.lines().next().unwrap_or_default())
}

impl Change {
    fn directly_precedes(&self, next: &Change) -> bool {
        self.id == next.id && self.after == next.before
    }

    /// Applies the change to the saved lectures. `remembers` is passed to
    /// [`LectureCollection::set_link`].
    pub(super) fn apply(&self, collection: &mut LectureCollection, remembers: bool) {
        match &self.after {
            Some(text) if link(text).to_url("") == *text => {
                collection.set_link(self.id, &link(text), remembers)
            }
            whole_value => collection.set_text(self.id, whole_value.clone()),
        }
    }
}

impl Editor<'_> {
    /// Undoes or redoes this tab's last change to a lecture, and describes it in a notice.
    pub(super) fn undo(&mut self, direction: Direction) -> Option<()> {
        let (order, change) = self.lectures.edits.stack(direction).pop()?;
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
                let id = self.lectures.collection.unused_id();
                Change { id, before: None, after: change.before.clone(), ..change }
            }
        };
        inverse.apply(&mut self.lectures.collection, true);
        self.lectures.edits.stack(opposite).push((order, inverse));
        self.save();
        self.outcome.notice = Some((key, args![action].to_vec(), offer));
        Some(())
    }

    /// Returns the change that reverts `change`, or `None` if it conflicts with another tab's
    /// edits.
    fn inverse(&self, change: &Change) -> Option<Change> {
        let (saved, files) = (self.lectures.collection.get(change.id), &self.lectures.files);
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
