//! The assignments that changed a value in a call.

use raft_core::calls::{Call, Note, NoteKind};

/// An assignment, as the notes of its target before and after it.
#[derive(Clone, Copy)]
pub struct Change<'a> {
    pub before: &'a Note,
    pub after: &'a Note,
}

impl<'a> Change<'a> {
    /// Returns the assignments among `notes`, in order.
    pub fn all(notes: &'a [Note]) -> impl DoubleEndedIterator<Item = Self> {
        notes.windows(2).filter_map(|pair| {
            let (before, after) = (&pair[0], &pair[1]);
            let is_assignment = (before.kind, after.kind) == (NoteKind::Before, NoteKind::After);
            is_assignment.then_some(Change { before, after })
        })
    }

    /// Returns the assignments among `notes` that changed their target, in order.
    pub fn among(notes: &'a [Note]) -> impl DoubleEndedIterator<Item = Self> {
        Self::all(notes).filter(|change| change.before.value != change.after.value)
    }
}

/// Returns the last change of a call. Of several assignments in a row it returns the first, because
/// that is the decision and the others follow from it.
pub fn main_change(call: &Call) -> Option<Change<'_>> {
    let is_other = |note: &Note| !matches!(note.kind, NoteKind::Before | NoteKind::After);
    let mut runs = call.notes.rsplit(is_other);
    runs.find_map(|run| Change::among(run).next())
}
