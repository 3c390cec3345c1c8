//! The entries that a headline names, which the diagram keeps in view.

use super::StepDescription;
use crate::arg::Arg;
use i18n::Locale;
use raft_core::Index;

/// The placeholders in which a headline has the index of an entry as a plain number.
const INDEX_ARGS: [&str; 4] = ["index", "last", "own_index", "their_index"];

impl StepDescription {
    /// Returns the index of the entry that the headline names, or of the last of several.
    #[doc(hidden)]
    pub fn entry_index(&self) -> Option<Index> {
        self.span_of("value").map(|[_, last]| last)
    }

    /// Returns the indexes that the headline names. Of a range, these are the two ends.
    #[doc(hidden)]
    pub fn named_indexes(&self, locale: Locale) -> Vec<Index> {
        let template = locale.get(self.headline_key);
        let names = self.args.iter().map(|(name, _)| *name);
        let used = names.filter(|name| template.contains(&format!("%{{{name}}}")));
        used.filter_map(|name| self.span_of(name)).flatten().collect()
    }

    /// Returns the first and the last index in a placeholder.
    fn span_of(&self, name: &str) -> Option<[Index; 2]> {
        match self.arg(name)? {
            Arg::Entries(entries) => Some([entries.first()?.index, entries.last()?.index]),
            Arg::Namesake(entry, _) => Some([entry.index; 2]),
            Arg::Indexes(first, last) => Some([*first, *last]),
            Arg::Request(_) => self.span_of("index"),
            Arg::Text(index) if INDEX_ARGS.contains(&name) => Some([index.parse().ok()?; 2]),
            _ => None,
        }
    }
}
