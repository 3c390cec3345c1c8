//! Finds the entries of one class list that belong to the same student.
use super::{IdKind, Identity, Student, identity};
use std::collections::BTreeMap;

/// The student to whom an entry of a class list belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Author {
    /// All entries of one student have the same number.
    Student(usize),
    /// The entry at this index has the same mail address or ID, but a different name.
    SharesKeyWith(usize),
    /// The entry has no mail address or ID, and several students have its name.
    OneOfNamesakes,
}

impl Author {
    /// Returns the number of the student, unless the student is in doubt.
    pub(crate) fn number(self) -> Option<usize> {
        match self {
            Self::Student(number) => Some(number),
            Self::SharesKeyWith(_) | Self::OneOfNamesakes => None,
        }
    }
}

/// Returns the author of each entry. Entries belong together if they share a mail address or an ID.
/// An entry that has neither goes by its name.
pub(crate) fn authors(entries: &[Student]) -> Vec<Author> {
    let identities = Vec::from_iter(entries.iter().map(Identity::new));
    let mut by_key: BTreeMap<&String, Vec<usize>> = BTreeMap::new();
    let mut by_name: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    // An entry without an address could be the earlier submission of any of its namesakes.
    let has_addresses = entries.iter().all(|entry| value(entry, IdKind::Address).is_some());
    let kind = if has_addresses { IdKind::Address } else { IdKind::CanvasUser };
    let name = |at: usize| (&identities[at].words, value(&entries[at], kind));
    for (at, identity) in identities.iter().enumerate() {
        for key in &identity.keys {
            by_key.entry(key).or_default().push(at);
        }
        by_name.entry(name(at)).or_default().push(at);
    }
    let sharing = |at: usize| identities[at].keys.iter().flat_map(|key| &by_key[key]);
    let mut numbers = Vec::new();
    for at in 0..entries.len() {
        let earlier = sharing(at).find(|other| **other < at);
        numbers.push(earlier.map_or(at, |other| numbers[*other]));
    }
    let author = |(at, identity): (usize, &Identity)| {
        if let Some(other) = sharing(at).find(|it| identity.has_other_name(&identities[**it])) {
            return Author::SharesKeyWith(*other);
        }
        if identity.has_keys() || identity.words.is_empty() {
            return Author::Student(numbers[at]);
        }
        let namesakes = by_name[&name(at)].iter().copied();
        let (known, unknown): (Vec<_>, Vec<_>) =
            namesakes.partition(|it| identities[*it].has_keys());
        let number = known.first().map_or(unknown[0], |first| numbers[*first]);
        if known.iter().all(|it| numbers[*it] == number) {
            Author::Student(number)
        } else {
            Author::OneOfNamesakes
        }
    };
    identities.iter().enumerate().map(author).collect()
}

/// Returns a value that is not a key but separates namesakes, such as the ID in a Canvas export.
fn value(entry: &Student, kind: IdKind) -> Option<String> {
    let id = entry.identifiers.iter().find(|it| it.kind == kind)?;
    Some(identity::normalize(&id.value))
}
