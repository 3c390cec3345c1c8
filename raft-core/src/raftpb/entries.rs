//! A cheaply cloned list of entries that does not allocate for a single entry.

use super::Entry;
use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

/// The entries of a message. Clones share the entries, and the type dereferences to a slice.
///
/// A leader sends the same entries to many followers, usually one entry at a time. So a single
/// entry is stored inline, and longer lists are reference-counted.
#[derive(Clone, Default)]
pub struct Entries(Repr);

#[derive(Clone, Default)]
enum Repr {
    #[default]
    None,
    One(Entry),
    Many(Arc<[Entry]>),
}

impl Entries {
    /// Returns the entries as a slice.
    pub fn as_slice(&self) -> &[Entry] {
        match &self.0 {
            Repr::None => &[],
            Repr::One(entry) => std::slice::from_ref(entry),
            Repr::Many(entries) => entries,
        }
    }

    /// Returns whether the list is empty and owns nothing that needs dropping.
    pub(crate) fn is_none(&self) -> bool {
        matches!(self.0, Repr::None)
    }

    /// Returns the entries for modification, cloning them first if they are shared.
    pub(crate) fn make_mut(&mut self) -> &mut [Entry] {
        match &mut self.0 {
            Repr::None => &mut [],
            Repr::One(entry) => std::slice::from_mut(entry),
            Repr::Many(entries) => Arc::make_mut(entries),
        }
    }
}

/// Appends clones of `entries` to `log`, with a fast path for the common case of one entry.
#[cfg_attr(not(target_arch = "wasm32"), inline(always))]
pub(crate) fn extend_cloned(log: &mut Vec<Entry>, entries: &[Entry]) {
    match entries {
        [entry] => log.push(entry.clone()),
        entries => log.extend_from_slice(entries),
    }
}

impl Deref for Entries {
    type Target = [Entry];

    fn deref(&self) -> &[Entry] {
        self.as_slice()
    }
}

impl fmt::Debug for Entries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_slice().fmt(f)
    }
}

impl Eq for Entries {}

impl PartialEq for Entries {
    fn eq(&self, other: &Self) -> bool {
        self.as_slice() == other.as_slice()
    }
}

impl From<Entry> for Entries {
    fn from(entry: Entry) -> Self {
        Self(Repr::One(entry))
    }
}

impl From<&[Entry]> for Entries {
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn from(entries: &[Entry]) -> Self {
        match entries {
            [] => Self::default(),
            [entry] => entry.clone().into(),
            many => Self(Repr::Many(many.into())),
        }
    }
}

impl From<Vec<Entry>> for Entries {
    fn from(mut entries: Vec<Entry>) -> Self {
        match entries.len() {
            0 | 1 => entries.pop().map(Self::from).unwrap_or_default(),
            _ => Self(Repr::Many(entries.into())),
        }
    }
}

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut entries = entries.into_iter();
        match (entries.size_hint(), entries.next()) {
            (_, None) => Self::default(),
            ((_, Some(1)), Some(entry)) => entry.into(),
            (_, Some(first)) => Self(Repr::Many(std::iter::once(first).chain(entries).collect())),
        }
    }
}

impl<'a> IntoIterator for &'a Entries {
    type Item = &'a Entry;
    type IntoIter = std::slice::Iter<'a, Entry>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raftpb::{EntryType, entries_size, entries_size_upper_bound, payloads_size};

    fn entries(count: u64) -> Vec<Entry> {
        let entry = |index| Entry {
            index,
            ..Entry::normal("x")
        };
        (1..=count).map(entry).collect()
    }

    #[test]
    fn every_conversion_preserves_the_entries() {
        for count in 0..4 {
            let list = entries(count);
            assert_eq!(*Entries::from(list.clone()), list);
            assert_eq!(*Entries::from(&list[..]), list);
            assert_eq!(*list.iter().cloned().collect::<Entries>(), list);
        }
    }

    #[test]
    fn modifying_a_clone_leaves_the_original_intact() {
        let original = Entries::from(entries(3));
        let mut copy = original.clone();
        copy.make_mut()[0].term = 9;
        assert_eq!((original[0].term, copy[0].term), (0, 9));
    }

    #[test]
    fn the_upper_bound_is_never_below_the_exact_size() {
        let huge = Entry {
            term: u64::MAX,
            index: u64::MAX,
            ..Entry::with_type(EntryType::EntryConfChangeV2, vec![0; 300])
        };
        for list in [entries(0), entries(3), vec![huge.clone()], vec![huge; 5]] {
            assert!(entries_size_upper_bound(&list, payloads_size(&list)) >= entries_size(&list));
        }
    }
}
