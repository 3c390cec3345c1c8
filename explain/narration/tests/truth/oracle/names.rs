//! Reads the English name of an entry, such as `x=1 (index 4)`, back into the entries it fits.

use super::{EntryId, Oracle};
use cluster::observe::entry_view;
use cluster::view::{Durability, EntryView};
use raft_core::{Entry, Index, Term};

/// A name without the index and the term that may follow it.
pub(crate) struct Name<'a> {
    pub text: &'a str,
    index: Option<Index>,
    term: Option<Term>,
}

impl<'a> Name<'a> {
    pub(crate) fn parse(value: &'a str) -> Self {
        let split = value.strip_suffix(')').and_then(|it| it.rsplit_once(" ("));
        let number = |label| {
            let mut parts = split?.1.split(", ");
            parts.find_map(|part| part.strip_prefix(label)?.parse().ok())
        };
        let (index, term) = (number("index "), number("term "));
        let text = split.filter(|_| index.or(term).is_some());
        Name { text: text.map_or(value, |it| it.0), index, term }
    }

    /// Returns whether the index and the term in the name, if it has them, are those of `entry`.
    pub(crate) fn allows(&self, (index, term): EntryId) -> bool {
        self.index.is_none_or(|it| it == index) && self.term.is_none_or(|it| it == term)
    }

    /// Returns the last index of a name that consists of indexes.
    fn last_index(&self) -> Option<Index> {
        let prefixes = ["entries ", "entry ", "the membership change at index "];
        let range = prefixes.iter().find_map(|it| self.text.strip_prefix(it))?;
        range.rsplit('–').next()?.parse().ok()
    }

    fn fits(&self, view: &EntryView) -> bool {
        let is_no_op = view.text.is_empty() && !view.conf_change;
        let no_op_term = self.text.strip_prefix("the no-op entry of term ");
        let fits_text = match (self.last_index(), no_op_term) {
            (Some(last), _) => last == view.index,
            (_, Some(term)) => is_no_op && term == view.term.to_string(),
            _ if self.text == "the no-op entry" => is_no_op,
            _ => view.text.chars().take(40).eq(self.text.chars()),
        };
        fits_text && self.allows((view.index, view.term))
    }

    /// Like [`fits`](Self::fits), but also reads the nodes in the name of a membership change.
    pub(crate) fn fits_contents(&self, entry: &Entry) -> bool {
        let Some(words) = self.text.strip_prefix("the membership change “") else {
            return self.fits(&entry_view(entry, Durability::Stored));
        };
        let named =
            words.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse::<u64>().ok());
        let change = entry.conf_change().ok().flatten();
        change.is_some_and(|change| change.changes.iter().map(|it| it.node_id).eq(named))
    }

    fn entries_among<'e>(&self, views: impl Iterator<Item = &'e EntryView>) -> Vec<EntryId> {
        let views = views.filter(|view| self.fits(view));
        let mut found = Vec::from_iter(views.map(|view| (view.index, view.term)));
        found.sort_unstable();
        found.dedup();
        found
    }
}

impl Oracle {
    /// Returns the entries that the text of a `%{value}` placeholder can refer to.
    pub(crate) fn entries_named(&self, value: &str) -> Vec<EntryId> {
        let views = self.logs.values().flatten().chain(&self.replaced);
        let removed = self.nodes.iter().flat_map(|n| self.removed_from(n.id));
        Name::parse(value).entries_among(views.chain(removed))
    }

    /// Returns whether `value` names an entry by its contents, and fits two entries in the logs.
    pub(crate) fn is_ambiguous(&self, value: &str) -> bool {
        let name = Name::parse(value);
        name.last_index().is_none() && name.entries_among(self.logs.values().flatten()).len() > 1
    }
}
