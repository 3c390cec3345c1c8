//! Starts the search for a function, a channel or a field.

#[cfg(test)]
mod tests;

use super::Inspector;
use causes::search::Search;

/// The maximum length of a query.
const MAX_QUERY_CHARS: usize = 200;

impl Inspector<'_> {
    pub(in crate::store) fn search(&mut self, query: Option<String>) {
        self.open_source();
        if let Some(query) = query {
            self.selection.source.query = query.chars().take(MAX_QUERY_CHARS).collect();
        }
        let run = &mut *self.player.run;
        let query = &self.selection.source.query;
        run.panels.calls.search =
            Some(Search::new(&run.timeline, query, self.player.locale, run.user.has_input));
    }

    /// Repeats the open search, because the query may have been typed before the tables of names
    /// and the source were fetched.
    pub(in crate::store) fn restart_search(&mut self) {
        let run = &mut *self.player.run;
        if let Some(search) = &mut run.panels.calls.search {
            let is_submitted = search.is_submitted;
            *search = Search::new(
                &run.timeline,
                &self.selection.source.query,
                self.player.locale,
                run.user.has_input,
            );
            search.is_submitted = is_submitted;
        }
    }
}
