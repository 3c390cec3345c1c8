//! The entries that a headline names, which the diagram keeps in view.

use super::StepDescription;
use crate::arg::Arg;
use i18n::Locale;
use raft_core::Index;

/// The placeholders in which a headline has the index of an entry.
const INDEX_ARGS: [&str; 4] = ["index", "last", "own_index", "their_index"];

impl StepDescription {
    /// Returns the index of the entry that the headline names, or of the last of several.
    #[doc(hidden)]
    pub fn entry_index(&self) -> Option<Index> {
        self.entry_span().map(|(_, last)| last)
    }

    /// Returns the indexes that the headline names. Of a range, these are the two ends.
    #[doc(hidden)]
    pub fn named_indexes(&self, locale: Locale) -> Vec<Index> {
        let template = locale.get(self.headline_key);
        let used = INDEX_ARGS.into_iter().filter(|name| template.contains(&format!("%{{{name}}}")));
        let ends = self.entry_span().into_iter().flat_map(|(first, last)| [first, last]);
        ends.chain(used.filter_map(|name| self.index_arg(name))).collect()
    }

    fn index_arg(&self, name: &str) -> Option<Index> {
        match self.arg(name)? {
            Arg::Text(index) => index.parse().ok(),
            _ => None,
        }
    }

    fn entry_span(&self) -> Option<(Index, Index)> {
        match self.arg("value")? {
            Arg::Entries(entries) => Some((entries.first()?.index, entries.last()?.index)),
            Arg::Namesake(entry, _) => Some((entry.index, entry.index)),
            Arg::Indexes(first, last) => Some((*first, *last)),
            Arg::Request(_) => self.index_arg("index").map(|index| (index, index)),
            _ => None,
        }
    }
}
