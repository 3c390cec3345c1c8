//! The assignments that changed a value in a call.

use raft_core::calls::{Call, Note, NoteKind, Value};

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

/// Returns a call's change of the node's role, or else its last change. Of several assignments in a
/// row it returns the first, because that is the decision and the others follow from it.
pub(crate) fn main_change(call: &Call) -> Option<Change<'_>> {
    let sets_role = |change: &Change| {
        call.target(change.after) == Some("self.state") && !super::is_method_of_progress(call)
    };
    if let Some(change) = Change::among(&call.notes).find(sets_role) {
        return Some(change);
    }
    let is_other = |note: &Note| !matches!(note.kind, NoteKind::Before | NoteKind::After);
    let mut runs = call.notes.rsplit(is_other);
    runs.find_map(|run| Change::among(run).next())
}

/// The [main change](main_change) of a call, as its caller sees it.
pub struct NetChange<'a> {
    /// The target in the source, such as `self.next`.
    pub target: &'static str,
    pub before: &'a Value,
    pub after: &'a Value,
}

impl<'a> NetChange<'a> {
    /// Returns `None` if the call changed nothing, or only restored what it had overwritten.
    /// `field_name` gives the name of a target's field in a recorded struct.
    pub fn of(call: &'a Call, field_name: impl Fn(&str) -> String) -> Option<Self> {
        let Change { before, after } = main_change(call)?;
        let target = call.target(after)?;
        let (owner, field) = target.rsplit_once('.')?;
        let changes = Change::all(&call.notes);
        let earlier = changes.take_while(|it| !std::ptr::eq(it.after, after));
        let overwritten =
            earlier.filter_map(|change| match (call.target(change.after)?, &change.before.value) {
                (whole, Value::Struct(fields)) if whole.strip_prefix('*') == Some(owner) => {
                    let name = field_name(field);
                    fields.iter().find(|it| it.0 == name).map(|it| &it.1)
                }
                _ => None,
            });
        let (before, after) = (overwritten.last().unwrap_or(&before.value), &after.value);
        (before != after).then_some(NetChange { target, before, after })
    }
}
